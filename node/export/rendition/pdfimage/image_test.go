package pdfimage

import (
	"bytes"
	"image"
	"image/jpeg"
	"slices"
	"testing"

	"golang.org/x/image/ccitt"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

func TestGroup4RoundTrip(t *testing.T) {
	random := testenv.Rand(t, 1, 2)
	for _, width := range []int{1, 7, 64, 1728, 6000} {
		img := image.NewGray(image.Rect(0, 0, width, 60))
		for i, colour := 0, byte(0); i < len(img.Pix); colour = ^colour {
			for end := min(len(img.Pix), i+1+random.IntN(1<<random.IntN(14))); i < end; i++ {
				img.Pix[i] = colour
			}
		}
		got := image.NewGray(img.Rect)
		if err := ccitt.DecodeIntoGray(got, bytes.NewReader(encodeGroup4(img)), ccitt.MSB, ccitt.Group4, nil); err != nil || !bytes.Equal(got.Pix, img.Pix) {
			t.Errorf("width %d: the decoded image differs: %v", width, err)
		}
	}
}

func encodeStrip(t testing.TB, height int, shade byte) []byte {
	var b bytes.Buffer
	strip := &image.RGBA{Pix: bytes.Repeat([]byte{shade, shade, shade, 255}, 40*height), Stride: 160, Rect: image.Rect(0, 0, 40, height)}
	if err := jpeg.Encode(&b, strip, nil); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestJoinJPEGs(t *testing.T) {
	var strips [][]byte
	for i := range 10 {
		strips = append(strips, encodeStrip(t, 16-i/9*5, byte(20*i)))
	}
	img, err := jpeg.Decode(bytes.NewReader(joinJPEGs(strips)))
	if err != nil || img.Bounds().Dy() != 155 {
		t.Fatalf("got an error or another height: %v", err)
	}
	for i := range strips {
		if r, _, _, _ := img.At(30, 16*i+3).RGBA(); int(r>>8) < 20*i-2 || int(r>>8) > 20*i+2 {
			t.Errorf("strip %d has the shade %d", i, r>>8)
		}
	}
	if joinJPEGs([][]byte{strips[9], strips[9]}) != nil {
		t.Error("joined strips that end within a coded unit")
	}
}

func FuzzWrap(f *testing.F) {
	f.Add(encodeStrip(f, 16, 0), encodeStrip(f, 8, 0))
	f.Fuzz(func(t *testing.T, a, b []byte) {
		for _, encoding := range []decode.Encoding{decode.EncodingJPEG, decode.EncodingPNG, decode.EncodingJPEG2000} {
			for _, strips := range [][][]byte{{a}, {a, b}} {
				if img := Wrap(decode.StoredImage{Encoding: encoding, Strips: strips}); img != nil && len(img.Data) > len(a)+len(b)+6 {
					t.Errorf("the image has %d bytes", len(img.Data))
				}
			}
		}
	})
}

func TestStripJPEG_KeepsOnlyTheImage(t *testing.T) {
	plain := encodeStrip(t, 16, 0xff)
	segment := func(marker byte, body string) []byte {
		return append([]byte{0xff, marker, 0, byte(len(body) + 2)}, body...)
	}
	colours, end := segment(markerICC, "ICC_PROFILE\x00\x01\x01"), len(plain)-2
	photo := slices.Concat(plain[:2], segment(0xe1, "Exif\x00\x00\xff\xd9"), colours, segment(0xe2, "MPF\x00"), segment(0xed, "Photoshop"),
		plain[2:end], segment(0xfe, "after the scan"), plain[end:], plain[:2], segment(0xe1, "Exif of a second image"))
	if got := stripJPEG(photo); !bytes.Equal(got, slices.Concat(plain[:2], colours, plain[2:])) {
		t.Errorf("got %q", got)
	}
}

func TestStripJPEG2000(t *testing.T) {
	const header, codes = "\x00\x00\x00\x0ajp2hab", "\x00\x00\x00\x00jp2ccodes"
	if got := stripJPEG2000([]byte(header + "\x00\x00\x00\x0buuidGPS" + codes)); string(got) != header+codes {
		t.Errorf("got %q", got)
	}
}

package decode_test

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/png"
	"io"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/decode"
)

// cutPDF is a PDF of three pages whose lists stand at its end, as most have them.
func cutPDF(share float64) []byte {
	var pages []page
	for i := range 3 {
		pages = append(pages, page{text: strings.Replace(visible, "4711", fmt.Sprint(4711+i), 1)})
	}
	b := pdf(pages...)
	return b[:int(float64(len(b))*share)]
}

func TestPartOfADamagedFileIsDamaged(t *testing.T) {
	whole, fax := cutPDF(1), fixture(t, "fax.tif")
	brokenFax := bytes.Clone(fax) // the first directory links to a further page beyond the end of the file
	order := map[byte]binary.ByteOrder{'I': binary.LittleEndian, 'M': binary.BigEndian}[fax[0]]
	directory := order.Uint32(fax[4:])
	order.PutUint32(brokenFax[directory+2+12*uint32(order.Uint16(fax[directory:])):], 1<<24)
	for name, tt := range map[string]struct {
		b    []byte
		kind decode.Kind
		want int
	}{
		"intact PDF":   {whole, decode.KindPDF, 0},
		"cut-off PDF":  {whole[:bytes.Index(whole, []byte("18 0 obj"))], decode.KindPDF, 1},
		"intact TIFF":  {fax, decode.KindTIFF, 0},
		"cut-off TIFF": {brokenFax, decode.KindTIFF, 1},
	} {
		in := decode.Input{R: bytes.NewReader(tt.b), Size: int64(len(tt.b))}
		r, err := decode.PagesOf(in, tt.kind, decode.Limits{}, port{engine}, "part.pdf", []int{1}).Open()
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		part, err := io.ReadAll(r)
		if err = errors.Join(err, r.Close()); err != nil {
			t.Fatal(err)
		}
		if f := open(t, part); f.NumPages != 1 || len(f.Warnings) != tt.want {
			t.Errorf("%s: the part has %d pages and the warnings %q, want 1 page and %d warnings", name, f.NumPages, f.Warnings, tt.want)
		}
	}
}

func TestWholePagesOfADamagedPDFAreRead(t *testing.T) {
	whole := cutPDF(1)
	for name, tt := range map[string]struct {
		b     []byte
		pages int
	}{
		"its end is missing":         {cutPDF(0.9), 3},
		"the last page is missing":   {whole[:bytes.Index(whole, []byte("18 0 obj"))], 2},
		"the list is overwritten":    {bytes.Replace(whole, []byte("/Type /Pages"), []byte("\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00"), 1), 3},
		"its beginning is not a PDF": {append([]byte("junk of a mail gateway\r\n"), whole...), 3},
	} {
		f := open(t, tt.b)
		if f.NumPages != tt.pages {
			t.Errorf("%s: %d pages, want %d", name, f.NumPages, tt.pages)
			continue
		}
		for n := range tt.pages {
			p, err := f.Page(context.Background(), n+1)
			if want := fmt.Sprintf("Invoice number %d Total 119,00", 4711+n); err != nil || texts(p) != want {
				t.Errorf("%s: page %d: %v", name, n+1, err)
			}
		}
	}
	if f := open(t, cutPDF(0.9)); len(f.Warnings) != 1 {
		t.Errorf("nobody is told: %q", f.Warnings)
	}
}

// card is a picture with a dark block in its upper half and one in its lower half.
func card() *image.Gray {
	img := image.NewGray(image.Rect(0, 0, 400, 300))
	for y := range 300 {
		for x := range 400 {
			img.SetGray(x, y, color.Gray{255})
			if x > 100 && x < 200 && (y > 40 && y < 60 || y > 250 && y < 280) {
				img.SetGray(x, y, color.Gray{0})
			}
		}
	}
	return img
}

func TestDamagedPNGIsReadAsFarAsItGoes(t *testing.T) {
	var whole bytes.Buffer
	if err := png.Encode(&whole, card()); err != nil {
		t.Fatal(err)
	}
	wrong := bytes.Clone(whole.Bytes())
	wrong[bytes.Index(wrong, []byte("IEND"))-5] ^= 0xff // of the checksum of the pixels
	p := firstPage(t, wrong)
	img, err := p.Image(context.Background())
	if err != nil || img.At(150, 265).(color.Gray).Y != 0 || len(p.Warnings) != 0 {
		t.Errorf("wrong checksum: %v, %q", err, p.Warnings)
	}
	cut := whole.Bytes()[:whole.Len()*3/5]
	p = firstPage(t, cut)
	img, err = p.Image(context.Background())
	if err != nil || img.At(150, 50).(color.Gray).Y != 0 || img.At(150, 265).(color.Gray).Y != 255 || len(p.Warnings) != 1 {
		t.Errorf("cut off: %v, %q", err, p.Warnings)
	}
}

// planarTIFF is a TIFF of a red picture with a white corner whose colours, or inks, are
// stored one after the other.
func planarTIFF(order binary.AppendByteOrder, mark string, photometric uint16, planes ...[]byte) []byte {
	const side = 16
	n := len(planes)
	b := order.AppendUint32([]byte(mark), 8)
	entries := [][4]uint32{{256, 3, 1, side}, {257, 3, 1, side}, {258, 3, 1, 8}, {259, 3, 1, 1}, {262, 3, 1, uint32(photometric)}, {273, 4, uint32(n), 0}, {277, 3, 1, uint32(n)}, {278, 3, 1, side}, {279, 4, uint32(n), 0}, {284, 3, 1, 2}}
	behind := uint32(8 + 2 + 12*len(entries) + 4)
	b = order.AppendUint16(b, uint16(len(entries)))
	for _, e := range entries {
		b = order.AppendUint16(order.AppendUint16(b, uint16(e[0])), uint16(e[1]))
		b = order.AppendUint32(b, e[2])
		switch {
		case e[0] == 273:
			b = order.AppendUint32(b, behind)
		case e[0] == 279:
			b = order.AppendUint32(b, behind+4*uint32(n))
		case e[1] == 3:
			b = order.AppendUint16(order.AppendUint16(b, uint16(e[3])), 0)
		}
	}
	b = order.AppendUint32(b, 0)
	for i := range n {
		b = order.AppendUint32(b, behind+8*uint32(n)+uint32(i*side*side))
	}
	for range n {
		b = order.AppendUint32(b, side*side)
	}
	return append(b, bytes.Join(planes, nil)...)
}

func TestTIFFOfSeparateColours(t *testing.T) {
	plane := func(corner, rest byte) []byte {
		b := bytes.Repeat([]byte{rest}, 16*16)
		b[0] = corner
		return b
	}
	for name, b := range map[string][]byte{
		"light": planarTIFF(binary.LittleEndian, "II*\x00", 2, plane(255, 255), plane(255, 0), plane(255, 0)),
		"inks":  planarTIFF(binary.BigEndian, "MM\x00*", 5, plane(0, 0), plane(0, 255), plane(0, 255), plane(0, 0)),
	} {
		p := firstPage(t, b)
		img, err := p.Image(context.Background())
		if err != nil {
			t.Fatal(err)
		}
		if r, g, _, _ := img.At(8, 8).RGBA(); r != 0xffff || g != 0 {
			t.Errorf("%s: the picture is not red: %x %x", name, r, g)
		}
		if r, g, _, _ := img.At(0, 0).RGBA(); r != 0xffff || g != 0xffff {
			t.Errorf("%s: its corner is not white: %x %x", name, r, g)
		}
	}
}

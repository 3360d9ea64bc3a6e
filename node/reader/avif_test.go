package reader

import (
	"bytes"
	"context"
	"errors"
	"image"
	"image/jpeg"
	"os"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
)

// The fixtures store a white image of 64 by 32 pixels whose top left corner is black.
func TestAVIF(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	render := func(file []byte) ([]byte, error) {
		return r.PageImage(t.Context(), extract.Input{Name: "photo", R: bytes.NewReader(file), Size: int64(len(file))}, 1, 0, 0)
	}
	for name, want := range map[string]struct{ size, black image.Point }{
		"corner.avif":              {image.Pt(64, 32), image.Pt(3, 3)},
		"corner-turned-10bit.avif": {image.Pt(32, 64), image.Pt(3, 60)},
	} {
		file, err := os.ReadFile("testdata/" + name)
		if err != nil {
			t.Fatal(err)
		}
		page, err := render(file)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		img, err := jpeg.Decode(bytes.NewReader(page))
		if err != nil {
			t.Fatal(err)
		}
		corner, _, _, _ := img.At(want.black.X, want.black.Y).RGBA()
		centre, _, _, _ := img.At(want.size.X/2, want.size.Y/2).RGBA()
		if img.Bounds().Size() != want.size || corner > 0x4000 || centre < 0xc000 {
			t.Errorf("%s: size %v, corner %#x, centre %#x", name, img.Bounds().Size(), corner, centre)
		}

		pixels := bytes.Index(file, []byte("mdat")) + len("mdat")
		zeroed := append(bytes.Clone(file[:pixels]), make([]byte, len(file)-pixels)...)
		huge := bytes.Clone(file)
		copy(huge[bytes.Index(huge, []byte("ispe"))+8:], "\x00\x00\x30\x00\x00\x00\x30\x00") // 12,288 pixels square
		for i, c := range []struct {
			file   []byte
			detail string
		}{{file[:pixels+4], doc.DetailDamaged}, {zeroed, doc.DetailDamaged}, {huge, doc.DetailTooManyPx}} {
			if _, err := render(c.file); doc.DetailOf(err) != c.detail {
				t.Errorf("%s, bad file %d: got %v, want %s", name, i, err, c.detail)
			}
		}
	}
}

func TestAVIFStopsWhenCancelled(t *testing.T) {
	t.Parallel()
	file, err := os.ReadFile("testdata/corner.avif")
	if err != nil {
		t.Fatal(err)
	}
	photos := newPhotoReader(defaultEngineDir())
	t.Cleanup(func() { _ = photos.Close() })
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if _, err := photos.DecodeAVIF(ctx, file, func(int, int) error { cancel(); return nil }); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want the cancellation", err)
	}
}

func FuzzAVIF(f *testing.F) {
	file, err := os.ReadFile("testdata/corner-turned-10bit.avif")
	if err != nil {
		f.Fatal(err)
	}
	f.Add(file)
	r, err := Open(Config{Parallel: 1})
	if err != nil {
		f.Fatal(err)
	}
	f.Cleanup(func() { _ = r.Close() })
	f.Fuzz(func(t *testing.T, file []byte) {
		page, err := r.PageImage(t.Context(), extract.Input{Name: "photo", R: bytes.NewReader(file), Size: int64(len(file))}, 1, 0, 0)
		if err == nil && len(page) == 0 {
			t.Error("neither an image nor an error")
		}
	})
}

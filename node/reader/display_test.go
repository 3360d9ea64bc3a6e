package reader_test

import (
	"bytes"
	"image"
	"image/color"
	"image/jpeg"
	"testing"
)

// displayed returns the first page of file as people see it.
func displayed(t *testing.T, file []byte, turned, width int) image.Image {
	t.Helper()
	data, err := openReader(t).DisplayImage(t.Context(), input(file), 1, turned, width)
	if err != nil {
		t.Fatal(err)
	}
	img, err := jpeg.Decode(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	return img
}

func TestDisplayImageHasTheGeometryOfTheReading(t *testing.T) {
	t.Parallel()
	const corner, sentence = "0 742 100 100 re f\n", "Invoice 4711 of 13 November 2026"
	for name, c := range map[string]struct {
		content  string
		rotation int
	}{
		"upright":              {textAt(200, 400, 12, sentence), 0},
		"sideways":             {stampText(sentence, "0 0 0", 12, 90, 300, 300), 90},
		"hidden text sideways": {textAt(200, 400, 12, "Invoice") + stampText(sentence, "1 1 1", 12, 90, 300, 450), 0},
	} {
		file := onePagePDF{content: corner + c.content}.bytes(t)
		page, _ := firstPageOf(t, openReader(t), file)
		if page.Rotation != c.rotation {
			t.Fatalf("%s: the page was turned by %d degrees", name, page.Rotation)
		}
		for _, view := range []struct{ turned, width int }{{0, 0}, {0, 400}, {90, 400}} {
			want := image.Pt(page.Width, page.Height)
			if view.turned != 0 {
				want.X, want.Y = want.Y, want.X
			}
			if view.width != 0 {
				want = image.Pt(view.width, want.Y*view.width/want.X)
			}
			img := displayed(t, file, view.turned, view.width)
			black := []image.Point{{9, 9}, {want.X - 9, 9}, {want.X - 9, want.Y - 9}}[(c.rotation+view.turned)/90]
			if grey, ok := img.(*image.Gray); !ok || grey.Rect.Size() != want || grey.GrayAt(black.X, black.Y).Y > 50 {
				t.Errorf("%s, %v: got a %T of %v; want a grey one of %v that is black at %v", name, view, img, img.Bounds(), want, black)
			}
		}
	}
}

func TestDisplayImageKeepsASpotOfColour(t *testing.T) {
	t.Parallel()
	img := displayed(t, onePagePDF{content: textAt(200, 400, 12, "Invoice") + "1 0 0 rg 585 0 10 10 re f"}.bytes(t), 0, 400)
	if c := color.RGBAModel.Convert(img.At(398, img.Bounds().Dy()-2)).(color.RGBA); int(c.R) < int(c.G)+100 {
		t.Errorf("the red corner is %v", c)
	}
}

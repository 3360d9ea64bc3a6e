package pdfium

import (
	"image"
	"slices"
	"testing"
)

func TestRenderRegionEqualsPartOfThePage(t *testing.T) {
	d := openDocument(t, sharedEngine, pdf(1, hello))
	region := image.Rect(33, 71, 131, 113)
	for _, gray := range []bool{true, false} {
		whole, err := d.Render(t.Context(), 0, 400, 200, gray)
		if err != nil {
			t.Fatal(err)
		}
		part, err := d.RenderRegion(t.Context(), 0, 400, 200, region, gray)
		if err != nil {
			t.Fatal(err)
		}
		if part.Bounds() != region || dark(part, region) == 0 {
			t.Fatalf("grey %v: bounds %v with %d dark pixels", gray, part.Bounds(), dark(part, region))
		}
		for i := range region.Dx() * region.Dy() {
			if x, y := region.Min.X+i%region.Dx(), region.Min.Y+i/region.Dx(); part.At(x, y) != whole.At(x, y) {
				t.Fatalf("grey %v: pixel %d, %d is %v, want %v", gray, x, y, part.At(x, y), whole.At(x, y))
			}
		}
	}
	if _, err := d.RenderRegion(t.Context(), 0, 400, 200, image.Rect(390, 0, 410, 10), true); err == nil {
		t.Error("a region beyond the page was rendered")
	}
}

func openDocument(t *testing.T, e *Engine, src Source) *Document {
	t.Helper()
	d, err := e.Open(t.Context(), src)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := d.Close(); err != nil {
			t.Error(err)
		}
	})
	return d
}

func TestLayersAndShift(t *testing.T) {
	d := openDocument(t, sharedEngine, pdf(2, hello))
	page := image.Rect(0, 0, 400, 200)
	render := func(i int, v View) image.Image {
		v.Width, v.Height, v.Region = 400, 200, page
		img, err := d.RenderView(t.Context(), i, v)
		if err != nil {
			t.Fatal(err)
		}
		return img
	}
	for i := range 2 { // parks the first page
		if _, err := d.Page(t.Context(), i); err != nil {
			t.Fatal(err)
		}
	}
	ink := dark(render(0, View{}), page)
	if left := dark(render(0, View{Layer: Graphics}), page); ink == 0 || left != 0 {
		t.Errorf("%d dark pixels with text and %d without", ink, left)
	}
	if mask := render(0, View{Layer: Text}).(*image.Alpha); slices.Max(mask.Pix) < 128 || mask.Pix[0] != 0 {
		t.Error("the text layer does not show the text alone")
	}
	render(1, View{})
	if again := dark(render(0, View{}), page); again != ink {
		t.Errorf("%d dark pixels after rendering layers, and %d before", again, ink)
	}
	plain, shifted := render(0, View{}), render(0, View{ShiftX: 3, ShiftY: 2})
	for i := range 390 * 190 {
		if x, y := i%390, i/390; plain.At(x, y) != shifted.At(x+3, y+2) {
			t.Fatalf("pixel %d, %d is not shifted", x, y)
		}
	}
}

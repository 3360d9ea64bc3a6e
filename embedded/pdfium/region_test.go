package pdfium

import (
	"image"
	"testing"
)

func TestRenderRegionEqualsPartOfThePage(t *testing.T) {
	d := openDocument(t, pdf(1, hello))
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

func openDocument(t *testing.T, src Source) *Document {
	t.Helper()
	d, err := start(t, Config{}).Open(t.Context(), src)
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

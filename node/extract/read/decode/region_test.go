package decode

import (
	"context"
	"image"
	"image/color"
	"testing"
)

func TestRegionIsRenderedOnceForOCRAndBarcodes(t *testing.T) {
	renders, dot, red := 0, image.Pt(150, 120), color.RGBA{R: 255, A: 255}
	p := &Page{Width: 1000, Height: 1000, renderRegion: func(_ context.Context, bounds image.Rectangle, _ bool) (image.Image, error) {
		renders++
		img := image.NewRGBA(bounds)
		img.Set(dot.X, dot.Y, red)
		return img, nil
	}}
	logo := image.Rect(100, 100, 300, 200)
	for i, tc := range []struct {
		bounds  image.Rectangle
		gray    bool
		renders int
	}{{logo, false, 1}, {logo.Inset(-2), true, 1}, {logo.Inset(-50), true, 2}} {
		img, err := p.Region(t.Context(), tc.bounds, tc.gray)
		if err != nil {
			t.Fatal(err)
		}
		if img.Bounds() != tc.bounds || img.At(dot.X, dot.Y) != red || renders != tc.renders {
			t.Errorf("region %d: bounds %v, dot %v after %d renderings", i, img.Bounds(), img.At(dot.X, dot.Y), renders)
		}
		img.(*image.RGBA).Set(dot.X, dot.Y, color.White) // must not reach the next region
	}
}

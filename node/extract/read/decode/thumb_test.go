package decode

import (
	"image"
	"image/color"
	"testing"

	"golang.org/x/image/draw"
)

// A smaller picture is what averaging exactly gives, whatever part of a larger one it is of.
func TestThumb_AveragesWhatAPixelCovers(t *testing.T) {
	t.Parallel()
	large := image.NewRGBA(image.Rect(0, 0, 34, 24))
	for y := range 24 {
		for x := range 34 {
			large.SetRGBA(x, y, color.RGBA{uint8(7*x + y), uint8(x * y), uint8(255 - 9*y), 255})
		}
	}
	part := large.SubImage(image.Rect(2, 3, 32, 23)).(*image.RGBA) // 30 x 20
	got := Thumb(part, 20)
	if got.Bounds() != image.Rect(0, 0, 20, 13) {
		t.Fatalf("it is %v", got.Bounds())
	}
	// The same by counting: each pixel of part as 20 x 13 small ones, 30 x 20 of them for a new one.
	fine := image.NewRGBA(image.Rect(0, 0, 600, 260))
	draw.NearestNeighbor.Scale(fine, fine.Rect, part, part.Rect, draw.Src, nil)
	for y := range 13 {
		for x := range 20 {
			var sum [3]int
			for v := y * 20; v < (y+1)*20; v++ {
				for u := x * 30; u < (x+1)*30; u++ {
					c := fine.RGBAAt(u, v)
					sum[0], sum[1], sum[2] = sum[0]+int(c.R), sum[1]+int(c.G), sum[2]+int(c.B)
				}
			}
			want := color.RGBA{uint8((sum[0] + 300) / 600), uint8((sum[1] + 300) / 600), uint8((sum[2] + 300) / 600), 255}
			if c := got.At(x, y); c != want {
				t.Fatalf("at %d, %d: %v, want %v", x, y, c, want)
			}
		}
	}
}

func BenchmarkThumb(b *testing.B) {
	page := image.NewGray(image.Rect(0, 0, 1654, 2339))
	for b.Loop() {
		Thumb(page, 1200)
	}
}

package decode

import (
	"image"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// TestRules holds the lines that are found against looking at each pixel alone.
func TestRules(t *testing.T) {
	for n := range 200 {
		r := testenv.Rand(t, 1, uint64(n))
		ink := image.NewGray(image.Rect(0, 0, 1+r.IntN(150), 1+r.IntN(150)))
		w, h := ink.Rect.Dx(), ink.Rect.Dy()
		for range r.IntN(40) {
			x, y, long, thick := r.IntN(w), r.IntN(h), 1+r.IntN(70), 1+r.IntN(3)
			if r.IntN(2) == 0 {
				long, thick = thick, long
			}
			stroke := image.Rect(x, y, x+long, y+thick).Intersect(ink.Rect)
			for y := stroke.Min.Y; y < stroke.Max.Y; y++ {
				for x := stroke.Min.X; x < stroke.Max.X; x++ {
					ink.Pix[y*ink.Stride+x] = 1
				}
			}
		}
		run := func(x, y, dx, dy int) (long int) {
			for image.Pt(x, y).In(ink.Rect) && ink.Pix[y*ink.Stride+x] == 1 {
				x, y, long = x+dx, y+dy, long+1
			}
			return long
		}
		ruled := map[image.Point]bool{}
		for _, b := range append(rulesAcross(ink), rulesDown(ink)...) {
			for y := b.Min.Y; y < b.Max.Y; y++ {
				for x := b.Min.X; x < b.Max.X; x++ {
					ruled[image.Pt(x, y)] = true
				}
			}
		}
		for y := range h {
			for x := range w {
				want := run(x, y, 1, 0)+run(x, y, -1, 0) > rule || run(x, y, 0, 1)+run(x, y, 0, -1) > rule
				if ruled[image.Pt(x, y)] != want {
					t.Fatalf("picture %d: %d, %d is in a ruled line: %v", n, x, y, !want)
				}
			}
		}
	}
}

// A place is shaded where a logo or photograph stands, and not where a code does, however
// small its modules are painted.
func TestShaded(t *testing.T) {
	v := &view{img: image.NewGray(image.Rect(0, 0, 300, 100)), scale: 1}
	place := doc.Box{0, 0, 100, 100}
	fill := func(shade func(x, y int) uint8) {
		for y := range 100 {
			for x := range 300 {
				v.img.Pix[y*v.img.Stride+x] = shade(x, y)
			}
		}
	}
	for name, c := range map[string]struct {
		want  bool
		shade func(x, y int) uint8
	}{
		"paper":      {false, func(int, int) uint8 { return 255 }},
		"logo":       {true, func(x, y int) uint8 { return uint8(100 + x/10) }},
		"half of it": {true, func(x, _ int) uint8 { return uint8(255 - x/50*120) }},
		"code":       {false, func(x, y int) uint8 { return uint8((x/3*7 + y/3*5 + x*y/9) % 2 * 255) }},
		"tiny code":  {false, func(x, y int) uint8 { return uint8(100 + (x*7+y*5+x*y)%3*40) }},
	} {
		fill(c.shade)
		if got := v.shaded(place, 1); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

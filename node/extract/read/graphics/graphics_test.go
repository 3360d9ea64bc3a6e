package graphics

import (
	"image"
	"image/draw"
	"math"
	"testing"
)

type canvas struct{ *image.Gray }

func newCanvas() canvas {
	c := canvas{image.NewGray(image.Rect(0, 0, 595, 842))}
	draw.Draw(c, c.Rect, image.White, image.Point{}, draw.Src)
	return c
}

func (c canvas) fill(r image.Rectangle, luma uint8) {
	for y := r.Min.Y; y < r.Max.Y; y++ {
		for x := r.Min.X; x < r.Max.X; x++ {
			c.Pix[y*c.Stride+x] = luma
		}
	}
}

// stamp draws a smooth ring around (cx, cy), with a slanted bar if isCrossed is true.
func (c canvas) stamp(cx, cy, radius float64, isCrossed bool) {
	for y := int(cy - radius - 4); y < int(cy+radius+4); y++ {
		for x := int(cx - radius - 4); x < int(cx+radius+4); x++ {
			dx, dy := float64(x)-cx, float64(y)-cy
			distance := math.Abs(math.Hypot(dx, dy) - radius)
			if isCrossed && math.Hypot(dx, dy) < radius {
				distance = min(distance, math.Abs(dx-dy)/math.Sqrt2)
			}
			if distance < 2.5 {
				c.Pix[y*c.Stride+x] = uint8(255 - 180*min(1, 2.5-distance))
			}
		}
	}
}

func TestFind_IgnoresTables(t *testing.T) {
	t.Parallel()
	for name, dash := range map[string]int{"solid": 1000, "dotted": 1, "dashed": 3, "widely dashed": 8} {
		c := newCanvas()
		c.fill(image.Rect(50, 200, 541, 220), 60)
		c.fill(image.Rect(50, 240, 541, 260), 225)
		for y := 200; y <= 400; y += 20 {
			for x := 50; x < 540; x += 2 * dash {
				c.fill(image.Rect(x, y, min(x+dash, 540), y+1), 0)
			}
		}
		for x := 50; x <= 540; x += 98 {
			for y := 200; y < 400; y += 2 * dash {
				c.fill(image.Rect(x, y, x+1, min(y+dash, 400)), 0)
			}
		}
		if got := Find(c.Gray, nil, nil); len(got) > 0 {
			t.Errorf("a %s table has %d graphics, the first at %v", name, len(got), got[0].Bounds)
		}
	}
}

func TestFind_ComparesStamps(t *testing.T) {
	t.Parallel()
	c := newCanvas()
	c.stamp(100, 100, 40, false)
	c.stamp(300.4, 300.6, 40, false)
	c.stamp(100, 500, 40, true)
	c.stamp(400, 700, 10, true)
	note := image.Rect(500, 20, 520, 40)
	got := Find(c.Gray, []image.Rectangle{image.Rect(380, 680, 420, 720)}, []image.Rectangle{note, image.Rect(60, 60, 140, 140)})
	if len(got) != 4 || got[3].Bounds != note || !got[0].Bounds.In(image.Rect(55, 55, 145, 145)) || got[0].Bounds.Dx() < 78 {
		t.Fatalf("got %v, want three stamps and the note", got)
	}
	if !IsAlike(got[0].Pattern, got[1].Pattern) || IsAlike(got[0].Pattern, got[2].Pattern) {
		t.Error("want the moved stamp to be alike, and the crossed one to differ")
	}
}

func TestFindInScan_FindsARingButNoSkewedRuleOrDirt(t *testing.T) {
	t.Parallel()
	c := canvas{image.NewGray(image.Rect(0, 0, 1654, 2339))}
	c.fill(c.Rect, 240)
	for x := 100; x < 1500; x++ {
		c.fill(image.Rect(x, 400+x/60, x+1, 403+x/60), 20)
	}
	c.fill(image.Rect(300, 700, 306, 706), 0)
	c.stamp(500, 1500, 140, true)
	got := FindInScan(c.Gray, nil)
	for _, r := range got {
		if !r.In(image.Rect(350, 1350, 650, 1650)) {
			t.Errorf("got a graphic at %v", r)
		}
	}
	if len(got) == 0 {
		t.Error("the ring was not found")
	}
}

package ticks

import (
	"image"
	"iter"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Any area of ink has the four sides of a box: a logo's stroke, a shaded cell, a chart's marker. This file tells such
// areas from boxes that were filled in, heavily crossed, or drawn with a white tick on a colour.

const (
	solidInk    = 0.7 // minimum fraction of ink in a solid box, including its sides
	touchingInk = 0.5 // maximum fraction of ink along the outside of each side of a solid box
	black       = 64  // maximum brightness of a box that was blacked out
	markedBy    = 48  // minimum difference in brightness between a mark and the rest of its box
)

// isSolid reports whether b is mostly ink.
func (p *inkMap) isSolid(b doc.Box) bool { return p.isTicked(b) && p.inkFraction(b) >= solidInk }

// solidArea is a solid box in its greyscale image. The inkMap alone does not show where a large area ends, because it
// takes the inside of the area for background.
type solidArea struct {
	ink        *inkMap
	img        *image.Gray
	box        doc.Box
	brightness int // median
}

// newSolidArea extends b downwards to the end of its ink, because every row of a solid box resembles its bottom side.
func newSolidArea(p *inkMap, img *image.Gray, b doc.Box) solidArea {
	a := solidArea{ink: p, img: img, box: b}
	a.brightness = a.medianBrightness()
	for 10*a.box.H() < 12*b.W() && a.darkFraction(doc.Box{b[0], a.box[3], b[2], a.box[3] + 1}) > touchingInk {
		a.box[3]++
	}
	return a
}

// pixels yields the brightness of the pixels of b that are in the image.
func (a solidArea) pixels(b doc.Box) iter.Seq[int] {
	return func(yield func(int) bool) {
		for y := max(b[1], 0); y < min(b[3], a.ink.h); y++ {
			for x := max(b[0], 0); x < min(b[2], a.ink.w); x++ {
				if !yield(int(a.img.Pix[y*a.img.Stride+x])) {
					return
				}
			}
		}
	}
}

// medianBrightness returns the Median of the pixels of the area, without sorting them.
func (a solidArea) medianBrightness() (median int) {
	var counts [256]int
	all := 0
	for v := range a.pixels(a.box) {
		counts[v]++
		all++
	}
	for upTo := counts[0]; upTo <= all/2 && upTo < all; upTo += counts[median] {
		median++
	}
	return median
}

// darkFraction returns the fraction of b that is ink, or about as dark as the area.
func (a solidArea) darkFraction(b doc.Box) float64 {
	dark := 0
	for v := range a.pixels(b) {
		if darker*float64(v) <= float64(a.brightness) {
			dark++
		}
	}
	return max(a.ink.inkFraction(b), float64(dark)/float64(b.W()*b.H()))
}

// surroundings returns the darkFraction of the lines at distance d to the left, right, top and bottom of the area.
func (a solidArea) surroundings(d int) (left, right, top, bottom float64) {
	b := a.box
	column := func(x int) float64 { return a.darkFraction(doc.Box{x, b[1], x + 1, b[3]}) }
	row := func(y int) float64 { return a.darkFraction(doc.Box{b[0], y, b[2], y + 1}) }
	return column(b[0] - d - 1), column(b[2] + d), row(b[1] - d - 1), row(b[3] + d)
}

// isSquare reports whether the ink ends at all four sides. A tick or a neighbouring box may touch them.
func (a solidArea) isSquare() bool {
	left, right, top, bottom := a.surroundings(0)
	left2, right2, top2, bottom2 := a.surroundings(2)
	return max(min(left, left2), min(right, right2), min(top, top2), min(bottom, bottom2)) <= touchingInk
}

// isBoxByItself reports whether the area is a ticked box even without other boxes on the page: it stands apart, unlike
// a letter or a point of a curve, and it is black or holds a mark, unlike a sample in a chart's legend.
func (a solidArea) isBoxByItself() bool {
	if left, right, _, _ := a.surroundings(max(2, a.box.W()/4)); left > someInk || right > inkBehind {
		return false
	}
	if inside := slices.Collect(a.pixels(innerHalf(a.box))); slices.Max(inside)-slices.Min(inside) >= markedBy {
		return true
	}
	left, right, top, bottom := a.surroundings(1)
	return a.brightness <= black && max(left, right, top, bottom) <= someInk
}

// dropSolidShapes removes the solid boxes that neither have the size of an outlined box on the page nor are boxes by
// themselves.
func (p *inkMap) dropSolidShapes(img *image.Gray, found []doc.Tick) []doc.Tick {
	outlined := slices.DeleteFunc(slices.Clone(found), func(t doc.Tick) bool { return p.isSolid(t.Box) })
	return slices.DeleteFunc(found, func(t doc.Tick) bool {
		hasSameSize := func(o doc.Tick) bool { return 4*max(o.Box.W(), t.Box.W()) <= 5*min(o.Box.W(), t.Box.W()) }
		return !slices.ContainsFunc(outlined, hasSameSize) && !newSolidArea(p, img, t.Box).isBoxByItself()
	})
}

package ink

import (
	"image"
	"math"
	"slices"
)

// Window returns the part of an image within r, in the coordinates of that image.
type Window func(r image.Rectangle) *image.Gray

// line is a straight line across a word.
type line struct {
	x, y, slope float64 // a point, and pixels down for each pixel right
	waver       int     // pixels by which the ink may lie above or below
}

// IsStruck reports whether an unbroken straight line crosses the middle of the word at box and, unlike a ruling, ends
// near the word. It is false for a word that is too short to judge, such as a single digit, or so small that its
// characters run together.
func IsStruck(window Window, box image.Rectangle) bool {
	const minHeight, minAspect, minRulingCover, rulingHeights = 10, 1.5, 0.9, 4
	if box.Dy() < minHeight || float64(box.Dx()) < minAspect*float64(box.Dy()) {
		return false
	}
	img := window(box.Inset(-box.Dy() / 4))
	level := strokeLevel(img, box)
	lines := findLines(img, box, level)
	if len(lines) == 0 {
		return false
	}
	reach := rulingHeights * box.Dy()
	img = window(box.Inset(-reach))
	return !slices.ContainsFunc(lines, func(l line) bool {
		return l.isInked(img, level, box.Min.X-reach, box.Min.X, minRulingCover) || l.isInked(img, level, box.Max.X, box.Max.X+reach, minRulingCover)
	})
}

// findLines returns the lines through the middle of box that are darker than level from end to end.
func findLines(img *image.Gray, box image.Rectangle, level uint8) (found []line) {
	const minCover, maxOffset, maxRise = 0.94, 0.2, 0.8 // the offset from the middle and the rise are in heights
	w, h := float64(box.Dx()), float64(box.Dy())
	waver, inset := 0, 0
	if w >= 2*h { // with this tolerance, a line fits through the characters of a shorter word by chance
		waver, inset = (box.Dy()/18+1)/2, box.Dy()/10
	}
	step := max(1, h/40, float64(waver))
	for offset := -maxOffset * h; offset <= maxOffset*h; offset += step {
		for rise := -maxRise * h; rise <= maxRise*h; rise += step {
			l := line{float64(box.Min.X) + w/2, float64(box.Min.Y) + h/2 + offset, rise / w, waver}
			if l.isInked(img, level, box.Min.X+inset, box.Max.X-inset, minCover) {
				found = append(found, l)
			}
		}
	}
	return found
}

// strokeLevel returns the brightness below which a pixel near box belongs to a stroke.
func strokeLevel(img *image.Gray, box image.Rectangle) uint8 {
	const darkness = 0.45 // relative to the darkest print
	darkest, paper := percentile(img, box, 1, 5), percentile(img, img.Rect, 1, 90)
	return uint8(float64(paper) - darkness*float64(paper-darkest))
}

// isInked reports whether at least the given share of the pixels of l between the columns from and to is darker than level.
func (l line) isInked(img *image.Gray, level uint8, from, to int, share float64) bool {
	isDark := func(x, y int) bool { return image.Pt(x, y).In(img.Rect) && img.Pix[img.PixOffset(x, y)] < level }
	allowed := int((1 - share) * float64(to-from))
	for x := from; x < to && allowed >= 0; x++ {
		y := int(math.Floor(l.y + l.slope*(float64(x)-l.x)))
		if !isDark(x, y) && !isDark(x, y-l.waver) && !isDark(x, y+l.waver) {
			allowed--
		}
	}
	return allowed >= 0
}

// percentile returns the brightness that the given per cent of the pixels in r do not exceed. It samples every step pixels.
func percentile(img *image.Gray, r image.Rectangle, step, perCent int) int {
	var histogram [256]int
	r, n := r.Intersect(img.Rect), 0
	for y := r.Min.Y; y < r.Max.Y; y += step {
		row := img.Pix[img.PixOffset(r.Min.X, y):][:r.Dx()]
		for x := 0; x < len(row); x += step {
			histogram[row[x]]++
			n++
		}
	}
	left := n * perCent / 100
	for v, count := range histogram {
		if left -= count; left < 0 {
			return v
		}
	}
	return math.MaxUint8
}

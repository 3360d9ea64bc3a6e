// Package graphics finds the images and drawings on a rendered page, and compares them. It reads nothing.
//
// A pixel is a bend if the brightness changes there in a way that no horizontal or vertical edge explains. Rules, frames and
// shaded bands have bends only at their corners, whereas stamps, logos and signatures consist of bends.
package graphics

import (
	"image"
	"math/bits"
	"slices"

	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
)

// DPI is the resolution for which the lengths in this package are chosen.
const DPI = 72

const (
	minBend    = 20 // brightness levels
	thin       = 5  // pixels: the extent of a rule's corner or of a dotted line
	minSide    = 12 // pixels of a graphic's longer side
	partGap    = 2  // pixels between the bends of one part
	graphicGap = 16 // pixels between the parts of one graphic; a ring has no bends where it is level or upright
	side       = 16 // cells of a pattern in each direction
)

// Graphic is a connected group of bends.
type Graphic struct {
	Bounds  image.Rectangle
	Pattern []byte // see doc.Graphic
}

// Find returns the graphics on img from top to bottom. It ignores the areas in words. The origin of img is (0, 0). Each of
// annotations is a graphic or overlaps one, whatever it shows.
func Find(img *image.Gray, words, annotations []image.Rectangle) (out []Graphic) {
	m := findBends(img)
	for _, r := range words {
		r = r.Intersect(img.Rect)
		for y := r.Min.Y; y < r.Max.Y; y++ {
			clear(m.set[y*m.w+r.Min.X : y*m.w+r.Max.X])
		}
	}
	m.eraseDottedLines(m.h, m.w, m.w, 1)
	m.eraseDottedLines(m.w, m.h, 1, m.w)
	var kept []image.Point
	for _, part := range m.takeGroups(partGap) {
		if b := boundsOf(part); min(b.Dx(), b.Dy()) > thin {
			kept = append(kept, part...)
		}
	}
	for _, points := range groupByCells(kept, m.w, m.h) {
		if b := boundsOf(points); max(b.Dx(), b.Dy()) >= minSide {
			out = append(out, Graphic{b, patternOf(points, b)})
		}
	}
	for _, r := range annotations {
		if !r.Empty() && !slices.ContainsFunc(out, func(g Graphic) bool { return g.Bounds.Overlaps(r) }) {
			out = append(out, Graphic{r, patternOf(nil, r)})
		}
	}
	return out
}

// FindInScan is like Find for a scan of any resolution. It returns only the bounds, and only those of graphics that are
// too large to be dirt or a misread word.
func FindInScan(img *image.Gray, words []image.Rectangle) (out []image.Rectangle) {
	const longSide, minScanSide = 842, 18 // pixels of A4 at DPI
	step := max(1, (max(img.Rect.Dx(), img.Rect.Dy())+longSide/2)/longSide)
	small := image.NewGray(image.Rectangle{Max: img.Rect.Size().Div(step)})
	sums := make([]int, small.Rect.Dx())
	for y := range small.Rect.Dy() {
		clear(sums)
		for dy := range step {
			row := img.Pix[(y*step+dy)*img.Stride:]
			for x := range sums {
				for _, luma := range row[x*step:][:step] {
					sums[x] += int(luma)
				}
			}
		}
		for x, sum := range sums {
			small.Pix[y*small.Stride+x] = uint8(sum / (step * step))
		}
	}
	var known []image.Rectangle
	for _, r := range words {
		known = append(known, image.Rectangle{r.Min.Div(step), r.Max.Div(step)}.Inset(-2))
	}
	for _, g := range Find(small, known, nil) {
		if min(g.Bounds.Dx(), g.Bounds.Dy()) >= minScanSide {
			out = append(out, image.Rectangle{g.Bounds.Min.Mul(step), g.Bounds.Max.Mul(step)})
		}
	}
	return out
}

// IsAlike reports whether two patterns show the same graphic, apart from the differences of another rendering.
func IsAlike(a, b []byte) bool {
	const tolerance = 6 // one in so many set cells may differ
	if len(a) != len(b) {
		return false
	}
	differing, set := 0, 0
	for i := range a {
		differing, set = differing+bits.OnesCount8(a[i]^b[i]), set+bits.OnesCount8(a[i]|b[i])
	}
	return tolerance*differing <= set
}

// mask marks pixels, row by row.
type mask struct {
	w, h int
	set  []bool
}

func findBends(img *image.Gray) mask {
	w, h := img.Rect.Dx(), img.Rect.Dy()
	m := mask{w, h, make([]bool, w*h)}
	for y := range h - 1 {
		row, below := img.Pix[y*img.Stride:][:w], img.Pix[(y+1)*img.Stride:][:w]
		for x := max(0, min(grey.SkipWhite(row, 0), grey.SkipWhite(below, 0))-1); x < w-1; x++ {
			if d := int(row[x]) - int(row[x+1]) - int(below[x]) + int(below[x+1]); d > minBend || d < -minBend {
				m.set[y*w+x] = true
			}
		}
	}
	return m
}

// eraseDottedLines erases the long runs of bends that have next to none on either side, so that the dotted rules of a
// table do not form one large graphic. The mask has the given number of lines, each of length pixels. across and along are the
// distances of neighbouring pixels in m.set.
func (m mask) eraseDottedLines(lines, length, across, along int) {
	const minLength, maxGap, clearance, maxShare = 24, 4, 4, 6
	count := func(line, from, to int) (n int) {
		for i := from; i < to && line >= 0 && line < lines; i++ {
			if m.set[line*across+i*along] {
				n++
			}
		}
		return n
	}
	for line := range lines {
		for from := 0; from < length; from++ {
			if !m.set[line*across+from*along] {
				continue
			}
			to := from + 1
			for i := to; i < min(length, to+maxGap); i++ {
				if m.set[line*across+i*along] {
					to = i + 1
				}
			}
			if to-from >= minLength && maxShare*(count(line-clearance, from, to)+count(line+clearance, from, to)) < to-from {
				for i := from; i < to; i++ {
					m.set[line*across+i*along] = false
				}
			}
			from = to
		}
	}
}

// takeGroups clears m, and returns its pixels in groups whose members are at most gap pixels apart.
func (m mask) takeGroups(gap int) (groups [][]image.Point) {
	for first, isSet := range m.set {
		if !isSet {
			continue
		}
		m.set[first] = false
		group := []image.Point{{first % m.w, first / m.w}}
		for i := 0; i < len(group); i++ {
			p := group[i]
			for y := max(0, p.Y-gap); y <= min(m.h-1, p.Y+gap); y++ {
				for x := max(0, p.X-gap); x <= min(m.w-1, p.X+gap); x++ {
					if m.set[y*m.w+x] {
						m.set[y*m.w+x], group = false, append(group, image.Pt(x, y))
					}
				}
			}
		}
		groups = append(groups, group)
	}
	return groups
}

// groupByCells groups the points of a w by h image that are about graphicGap apart.
func groupByCells(points []image.Point, w, h int) (groups [][]image.Point) {
	const cell = 2
	cells := mask{w: w/cell + 1, h: h/cell + 1}
	cells.set = make([]bool, cells.w*cells.h)
	indexOf := func(c image.Point) int { return c.Y*cells.w + c.X }
	for _, p := range points {
		cells.set[indexOf(p.Div(cell))] = true
	}
	owners := map[int]int{}
	for i, group := range cells.takeGroups(graphicGap / cell) {
		for _, c := range group {
			owners[indexOf(c)] = i
		}
		groups = append(groups, nil)
	}
	for _, p := range points {
		i := owners[indexOf(p.Div(cell))]
		groups[i] = append(groups[i], p)
	}
	return groups
}

func boundsOf(points []image.Point) (b image.Rectangle) {
	for _, p := range points {
		b = b.Union(image.Rectangle{p, p.Add(image.Pt(1, 1))})
	}
	return b
}

// patternOf returns the cells of b that lie within a pixel of any of points. That margin hides a shift by a part of a pixel.
func patternOf(points []image.Point, b image.Rectangle) []byte {
	pattern := make([]byte, side*side/8)
	span := func(at, size int) (from, to int) { return max(0, (at-1)*side/size), min(side-1, (at+2)*side/size) }
	for _, p := range points {
		left, right := span(p.X-b.Min.X, b.Dx())
		top, bottom := span(p.Y-b.Min.Y, b.Dy())
		for y := top; y <= bottom; y++ {
			for x := left; x <= right; x++ {
				pattern[(y*side+x)/8] |= 1 << (x % 8)
			}
		}
	}
	return pattern
}

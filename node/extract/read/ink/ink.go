// Package ink finds what a pen has left on a scan and OCR has not read: unread writing, and strokes through numbers. It only
// measures, and judges no value.
package ink

import (
	"cmp"
	"image"
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// MaxAreas is the largest number of areas that Find returns.
const MaxAreas = 100

// Limits of the time and memory for a large page of noise.
const (
	maxPieces = 1000
	maxCells  = 9 << 20
)

// Sizes in text heights.
const (
	minHeight   = 0.6 // of a piece of writing, unlike speckle, dots and dashes
	maxHeight   = 12
	minWidth    = 0.4
	minFragment = 0.35 // height of a piece that only extends the writing beside it
	maxFragment = 2
	wordMargin  = 0.2 // around a word, within which ink belongs to the word
	maxGap      = 1.5 // between the pieces of one area
	minAcross   = 4   // length of a horizontal ruling
	minDown     = 3   // length of a vertical ruling
	minEdge     = 0.7 // length of a bar, or of the edge of a box
)

// Page describes what is known about an image.
type Page struct {
	Explained  []doc.Box // words, and whatever else is not writing
	Discarded  []doc.Box // writing that OCR found but could not read, however pale it is
	TextHeight int       // the usual height of a word, in pixels; 0 if there are none
	Skew       float64   // see doc.Page.Skew
}

// Find returns the areas of img that look like writing and that p does not explain, from top to bottom. img is upright, and
// its origin is (0, 0). If there are more than MaxAreas, Find returns the largest.
func Find(img *image.Gray, p Page) []doc.Box {
	const linesPerPage, minTextHeight, cellsPerHeight = 100, 8, 11
	height := max(minTextHeight, cmp.Or(p.TextHeight, max(img.Rect.Dx(), img.Rect.Dy())/linesPerPage))
	minStep := 1 + int(math.Sqrt(float64(img.Rect.Dx()*img.Rect.Dy())/maxCells))
	g := newGrid(img, max(minStep, height/cellsPerHeight), height)
	defer g.release()
	g.markRuns(p.Skew)
	for _, b := range p.Explained {
		g.erase(image.Rect(b[0], b[1], b[2], b[3]).Inset(-int(wordMargin * float64(height))))
	}
	pieces, fragments := g.findWriting()
	for _, b := range p.Discarded {
		if float64(b.H()) >= minHeight*float64(height) && float64(b.W()) >= minWidth*float64(height) {
			pieces = append(pieces, b)
		}
	}
	pieces = keepLargest(pieces, maxPieces)
	areas := join(slices.Concat(pieces, keepLargest(fragments, maxPieces)), int(maxGap*float64(height)))
	areas = slices.DeleteFunc(areas, func(a doc.Box) bool {
		return !slices.ContainsFunc(pieces, func(piece doc.Box) bool { return a.Union(piece) == a })
	})
	areas = keepLargest(areas, MaxAreas)
	slices.SortFunc(areas, func(a, b doc.Box) int { return cmp.Or(cmp.Compare(a[1], b[1]), slices.Compare(a[:], b[:])) })
	return areas
}

// keepLargest returns the n largest of boxes, which it may reorder.
func keepLargest(boxes []doc.Box, n int) []doc.Box {
	if len(boxes) <= n {
		return boxes
	}
	slices.SortStableFunc(boxes, func(a, b doc.Box) int { return cmp.Compare(b.W()*b.H(), a.W()*a.H()) })
	return boxes[:n]
}

// join returns the unions of the pieces that follow one another on a line, at most gap pixels apart.
func join(pieces []doc.Box, gap int) (areas []doc.Box) {
	const maxRatio = 4 // of their heights, so that a frame or a picture does not swallow the lines beside it
	slices.SortStableFunc(pieces, func(a, b doc.Box) int { return cmp.Compare(a[0], b[0]) })
	for _, p := range pieces {
		i := slices.IndexFunc(areas, func(a doc.Box) bool {
			low, high := min(a.H(), p.H()), max(a.H(), p.H())
			return a.Union(p) == a || p[0]-a[2] <= gap && 2*(min(a[3], p[3])-max(a[1], p[1])) > low && high <= maxRatio*low
		})
		if i < 0 {
			areas = append(areas, p)
		} else {
			areas[i] = areas[i].Union(p)
		}
	}
	return areas
}

package decode

import (
	"bytes"
	"image"
	"slices"
)

// Visible text that is missing from the text layer shows up as ink that no word covers: a letterhead or totals
// drawn as an image or as curves, or typed annotations. Only ink that may be text counts: runs of marks that are
// as high as a line and wider than high.
const (
	markGap          = 5   // maximum gap between characters, in low-resolution pixels
	minInkLineHeight = 4   // minimum height of a text line
	maxInkLineHeight = 34  // maximum height of a text line
	minInkLineWidth  = 14  // minimum width of a text line
	linesApart       = 10  // lines up to this far apart are read together
	wordsApart       = 30  // the same for words on a line
	maxInkLines      = 600 // an image with more lines is not text
	minInkDensity    = 0.10
	maxInkDensity    = 0.80
)

// inkRun is a horizontal run of dark pixels (ink) in one row of an image. x0 and x1 are its ends, and ink counts
// its dark pixels. component identifies the group of touching runs that it belongs to.
type inkRun struct{ x0, x1, ink, component int }

// findTextLines returns the bounding boxes of the ink that looks like lines of text, in pixels of the
// low-resolution image. It returns nil if there are more than maxInkLines.
func findTextLines(ink *image.Gray) []image.Rectangle {
	var boxes []image.Rectangle
	var filled, parent []int
	find := func(i int) int {
		for parent[i] != i {
			parent[i] = parent[parent[i]]
			i = parent[i]
		}
		return i
	}
	var above []inkRun
	for y := range ink.Rect.Dy() {
		row := findInkRuns(ink.Pix[y*ink.Stride:][:ink.Rect.Dx()])
		for i := range row {
			s := &row[i]
			s.component = -1
			for _, a := range above {
				if a.x0 > s.x1 || a.x1 < s.x0 {
					continue
				}
				if a := find(a.component); s.component < 0 {
					s.component = a
				} else if a != find(s.component) {
					to := find(s.component)
					parent[a] = to
					boxes[to], filled[to] = boxes[to].Union(boxes[a]), filled[to]+filled[a]
				}
			}
			if s.component < 0 {
				s.component = len(parent)
				parent, boxes, filled = append(parent, s.component), append(boxes, image.Rectangle{}), append(filled, 0)
			}
			s.component = find(s.component)
			boxes[s.component] = boxes[s.component].Union(image.Rect(s.x0, y, s.x1, y+1))
			filled[s.component] += s.ink
		}
		above = row
	}
	var out []image.Rectangle
	for i, b := range boxes {
		share := float64(filled[i]) / float64(max(1, b.Dx()*b.Dy()))
		if parent[i] == i && b.Dy() >= minInkLineHeight && b.Dy() <= maxInkLineHeight && b.Dx() >= minInkLineWidth && 2*b.Dx() >= 3*b.Dy() && share >= minInkDensity && share <= maxInkDensity {
			out = append(out, b)
		}
	}
	if len(out) > maxInkLines {
		return nil
	}
	return out
}

// A word in large type at the top of a page is a logo, which is not worth the cost of OCR. Longer text may be the
// sender's full name, which may appear nowhere else.
const (
	logoHigh = 14 // minimum height, in low-resolution pixels
	logoHead = 4  // a logo lies in the top 1/logoHead of the page
	logoWide = 6  // maximum ratio of width to height
)

// withoutLogo removes from lines, the bounding boxes of text lines, the large isolated text at the top of the page
// that is probably a logo.
func withoutLogo(lines []image.Rectangle, pageHeight int) []image.Rectangle {
	for _, place := range mergeNearbyBoxes(slices.Clone(lines)) {
		if logoHead*place.Max.Y > pageHeight || place.Dy() < logoHigh || place.Dy() > maxInkLineHeight || place.Dx() > logoWide*place.Dy() {
			continue
		}
		in := func(l image.Rectangle) bool { return l.In(place) }
		if !slices.ContainsFunc(lines, func(l image.Rectangle) bool { return in(l) && 2*l.Dy() < place.Dy() }) {
			lines = slices.DeleteFunc(lines, in)
		}
	}
	return lines
}

// findInkRuns returns the runs of ink in a row of pixels, bridging gaps of up to markGap.
func findInkRuns(row []uint8) (out []inkRun) {
	last := -markGap - 1
	for x := 0; ; x++ {
		next := bytes.IndexByte(row[x:], 1)
		if next < 0 {
			return out
		}
		x += next
		if x-last > markGap {
			out = append(out, inkRun{x0: x})
		}
		s := &out[len(out)-1]
		s.x1, last = x+1, x
		s.ink++
	}
}

// areSeparateBlocks reports whether a and b are both several lines high and have a gap between them. They are read
// separately, so that a new advertisement does not cause its unchanged neighbour to be read again.
func areSeparateBlocks(a, b image.Rectangle) bool {
	const minHeight, minGap = 2 * maxInkLineHeight, 5
	return min(a.Dy(), b.Dy()) >= minHeight && !a.Inset(-minGap).Overlaps(b)
}

// mergeNearbyBoxes merges boxes that are close to each other. It modifies boxes in place.
func mergeNearbyBoxes(boxes []image.Rectangle) []image.Rectangle {
	for joined := true; joined; {
		joined = false
		for i := 0; i < len(boxes); i++ {
			for j := i + 1; j < len(boxes); j++ {
				near := boxes[i].Inset(-linesApart)
				near.Min.X, near.Max.X = near.Min.X-wordsApart+linesApart, near.Max.X+wordsApart-linesApart
				if !near.Overlaps(boxes[j]) || areSeparateBlocks(boxes[i], boxes[j]) {
					continue
				}
				boxes[i] = boxes[i].Union(boxes[j])
				boxes = slices.Delete(boxes, j, j+1)
				joined = true
				j--
			}
		}
	}
	return boxes
}

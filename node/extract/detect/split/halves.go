package split

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Limits for dividing a page into two documents.
const (
	minHalfWords = 8
	minGap       = 3 // in word heights
	gapsPerAxis  = 2 // only the widest gaps are tried
)

// Halves returns the ways to divide p into two parts that may be separate documents, such as receipts that were
// scanned together. A wide horizontal or vertical gap without any word separates the parts, and each part has a date.
func Halves(p doc.Page) [][2]doc.Page {
	if len(p.Words) < 2*minHalfWords {
		return nil
	}
	heights := make([]int, len(p.Words))
	for i, w := range p.Words {
		heights[i] = w.Box.H()
	}
	slices.Sort(heights)
	var out [][2]doc.Page
	for axis := range 2 {
		for _, at := range findWidestGaps(p.Words, axis, minGap*heights[len(heights)/2]) {
			before, after := p, p
			before.Words = slices.DeleteFunc(slices.Clone(p.Words), func(w doc.Word) bool { return w.Box[axis] >= at })
			after.Words = slices.DeleteFunc(slices.Clone(p.Words), func(w doc.Word) bool { return w.Box[axis] < at })
			if containsDate(before.Words) && containsDate(after.Words) {
				out = append(out, [2]doc.Page{before, after})
			}
		}
	}
	return out
}

// findWidestGaps returns the coordinates at which the widest gaps between words end, widest first. axis is 0 for x
// and 1 for y. A gap is at least minWidth pixels wide and has at least minHalfWords words on each side.
func findWidestGaps(words []doc.Word, axis, minWidth int) []int {
	type gap struct{ end, width int }
	sorted := slices.SortedFunc(slices.Values(words), func(a, b doc.Word) int { return cmp.Compare(a.Box[axis], b.Box[axis]) })
	var gaps []gap
	reach := 0
	for i, w := range sorted {
		if width := w.Box[axis] - reach; width >= minWidth && i >= minHalfWords && len(sorted)-i >= minHalfWords {
			gaps = append(gaps, gap{w.Box[axis], width})
		}
		reach = max(reach, w.Box[axis+2])
	}
	slices.SortStableFunc(gaps, func(a, b gap) int { return cmp.Compare(b.width, a.width) })
	var ends []int
	for _, g := range gaps[:min(len(gaps), gapsPerAxis)] {
		ends = append(ends, g.end)
	}
	return ends
}

// containsDate reports whether words, in reading order, contain a date.
func containsDate(words []doc.Word) bool {
	texts := make([]string, len(words))
	for i, w := range words {
		texts[i] = w.Text
	}
	return len(value.FindDates(strings.Join(texts, " "), value.Hints{})) > 0
}

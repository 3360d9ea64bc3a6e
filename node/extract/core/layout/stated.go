package layout

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// findStatedBorders returns, in ascending order, the left edges of the cells of blocks at the height of a row of words.
func findStatedBorders(blocks []doc.Block, words []doc.Word) (borders []int) {
	if len(blocks) == 0 || len(words) < 2 {
		return nil
	}
	var row doc.Box
	for _, w := range words {
		row = row.Union(w.Box)
	}
	y := (row[1] + row[3]) / 2
	for _, b := range blocks {
		for _, cells := range b.Rows {
			for i := range cells {
				if box := &cells[i].Box; box[1] <= y && y < box[3] {
					borders = append(borders, box[0])
				}
			}
		}
	}
	slices.Sort(borders)
	return borders
}

// countBeforeBorder returns how many of words, which are ordered from left to right, precede the next of borders.
func countBeforeBorder(words []doc.Word, borders []int) int {
	centre := func(w doc.Word) int { return (w.Box[0] + w.Box[2]) / 2 }
	next, _ := slices.BinarySearch(borders, centre(words[0])+1)
	if next < len(borders) {
		if n := slices.IndexFunc(words, func(w doc.Word) bool { return centre(w) >= borders[next] }); n > 0 {
			return n
		}
	}
	return len(words)
}

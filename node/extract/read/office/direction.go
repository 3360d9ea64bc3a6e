package office

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/direction"
)

// placeRightToLeft moves the words of a line, which were placed from left to right in reading order, to where they are
// printed. The first letter decides the direction of the line.
func placeRightToLeft(line []Word) {
	if !slices.ContainsFunc(line, func(w Word) bool { return direction.HasRightToLeft(w.Text) }) {
		return
	}
	first := slices.IndexFunc(line, func(w Word) bool { return strings.ContainsFunc(w.Text, unicode.IsLetter) })
	rightToLeft := direction.HasRightToLeft(line[first].Text)
	printed, gaps := make([]*Word, len(line)), make([]float64, len(line))
	for i := range line {
		if printed[i] = &line[i]; i > 0 {
			gaps[i-1] = line[i].X - line[i-1].X - line[i-1].Width
		}
	}
	if rightToLeft {
		slices.Reverse(gaps[:len(line)-1])
	}
	x := line[0].X
	direction.Reorder(printed, func(w *Word) string { return w.Text }, rightToLeft)
	for i, w := range printed {
		w.X, x = x, x+w.Width+gaps[i]
	}
}

package induction

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// A stroke through a whole row does not mark its words as struck out, because it may be a line of the form. The examples
// decide which it is.

// areJoined reports whether a ruling runs from the word a to the word b at about half their height. Rulings are often
// interrupted within words, so only the gap is tested.
func areJoined(a, b doc.Box, rulings []doc.Box) bool {
	both := a.Union(b)
	reach, margin := both.H()/2, both.H()/5
	return slices.ContainsFunc(rulings, func(r doc.Box) bool {
		y := (r[1] + r[3]) / 2
		return both[1]+margin < y && y < both[3]-margin && r.W() > r.H() && r[0] <= a[2]+reach && r[2] >= b[0]-reach
	})
}

// findStruckRows returns the main lines that a ruling crosses, unless most examples have answered such rows.
func findStruckRows(mains []*line, tables []*tableSample) []*line {
	usual := count(tables, func(t *tableSample) bool {
		return slices.ContainsFunc(t.rows, func(r *row) bool { return r.main.isCrossed })
	})
	if 2*usual > len(tables) {
		return nil
	}
	return filter(mains, func(l *line) bool { return l.isCrossed })
}

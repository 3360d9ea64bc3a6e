package induction

import "slices"

// A stroke through a whole row does not mark its words as struck out, because it may be a line of the form. The examples
// decide which it is.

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

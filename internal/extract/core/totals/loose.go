package totals

import "github.com/recto-edge/recto/node/doc"

// LineAt returns the line with which the calculation of r counts the loose amount a, or a zero line.
func LineAt(r *doc.Result, a doc.LooseAmount) doc.TotalLine {
	for _, l := range r.Totals {
		if l.Box != nil && a.IsAt(l.Page, *l.Box) && l.Role != doc.TotalUnexplained && l.Role != doc.TotalNote {
			return l
		}
	}
	return doc.TotalLine{}
}

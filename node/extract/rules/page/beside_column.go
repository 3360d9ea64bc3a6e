package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
)

// columnBelow returns the candidates of type ft in the label's column, from the nearest row below that has any.
func (r *Page) columnBelow(m LabelMatch, ft doc.FieldType) []Candidate {
	lb, h := m.Row.BoxOf(m.At), r.Layout.Heights[m.Row.Page]
	for _, b := range r.rowsInReach(m, 4) {
		out := slices.DeleteFunc(r.inColumn(b, ft, doc.Box{lb[0] - h, 0, lb[2] + h, 0}), func(c Candidate) bool { return c.Box[1] < lb[1] })
		if len(out) > 0 {
			return out
		}
	}
	return nil
}

// rowsInReach returns those of the n rows below the label m that are close enough (Reach word heights) to hold its
// value.
func (r *Page) rowsInReach(m LabelMatch, n int) []*layout.Row {
	rows, end := r.Layout.Below(m.Row, n), m.Row.BoxOf(m.At)[3]+Reach*r.Layout.Heights[m.Row.Page]
	if i := slices.IndexFunc(rows, func(b *layout.Row) bool { return b.Box[1] > end }); i >= 0 {
		return rows[:i]
	}
	return rows
}

// inColumn returns the candidates of type ft in rw that overlap box horizontally.
func (r *Page) inColumn(rw *layout.Row, ft doc.FieldType, box doc.Box) []Candidate {
	return slices.DeleteFunc(r.CandidatesOnRow(rw.Index, ft), func(c Candidate) bool { return !layout.InColumn(c.Box, box) })
}

// maxColumnRows is the number of rows for which a column is followed.
const maxColumnRows = 40

// findColumnTotal finds the document's total at the bottom of a column of amounts. m is the column's heading, and
// first is its top amount. An amount in a row labelled as a total is preferred. Totals are often unlabelled, so it
// otherwise takes an amount that the ones above roughly add up to. The result has at most one element. It is nil
// unless spec defines the document's total.
func (r *Page) findColumnTotal(m LabelMatch, spec doc.FieldSpec, first Candidate) (total []Candidate) {
	if spec.Type != doc.Money || spec.Role() != doc.RoleTotal {
		return nil
	}
	above, n := first.Minor(), 1
	for _, b := range r.Layout.Below(r.Layout.Rows[first.Row], maxColumnRows) {
		for _, c := range r.inColumn(b, doc.Money, first.Box.Union(m.Row.BoxOf(m.At))) {
			switch cents := c.Minor(); {
			case !c.hasCents():
				continue
			case locale.HasPrefix("sums", b.Text):
				return []Candidate{c}
			case n >= minColumnAmounts && cents <= above && 100*cents >= minTotalPercent*above:
				total = []Candidate{c}
			}
			above, n = above+c.Minor(), n+1
		}
	}
	return total
}

// An unlabelled column total needs at least minColumnAmounts amounts above it, and must be at least
// minTotalPercent percent of their sum. It can be less than the sum because cancelled lines are printed but not
// counted.
const (
	minColumnAmounts = 3
	minTotalPercent  = 75
)

// extremeDateInColumn finds the start or end of an overall period in a column of dates, as on an advertising order
// with one line per booking. It searches the unbroken column below the date first. If spec defines a start date,
// it returns the earliest date; for an end date, the latest. The result has one element. It is nil if first is
// already the earliest or latest, or if spec is neither kind of field.
func (r *Page) extremeDateInColumn(spec doc.FieldSpec, first Candidate) (out []Candidate) {
	end, best := rangeEnd(spec), first.Value
	if end == 0 {
		return nil
	}
	for _, b := range r.Layout.Below(r.Layout.Rows[first.Row], maxColumnRows) {
		dates := slices.DeleteFunc(r.inColumn(b, doc.Date, first.Box), func(c Candidate) bool { return c.Range != first.Range })
		if len(dates) == 0 {
			break
		}
		for _, c := range dates {
			if end == 1 && c.Value < best || end == 2 && c.Value > best {
				out, best = []Candidate{c}, c.Value
			}
		}
	}
	return out
}

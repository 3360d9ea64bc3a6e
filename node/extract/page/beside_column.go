package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
)

// columnBelow gives candidates in the label's column, nearest row first, up to
// the first row that has one.
func (r *Page) columnBelow(m LabelMatch, ft doc.FieldType) []Candidate {
	lb, h := m.Row.BoxOf(m.At), r.Layout.Heights[m.Row.Page]
	for _, b := range r.inReach(m, 4) {
		out := slices.DeleteFunc(r.inColumn(b, ft, doc.Box{lb[0] - h, 0, lb[2] + h, 0}), func(c Candidate) bool { return c.Box[1] < lb[1] })
		if len(out) > 0 {
			return out
		}
	}
	return nil
}

// inReach gives those of the next n rows under a label in which its value may stand.
func (r *Page) inReach(m LabelMatch, n int) []*layout.Row {
	rows, end := r.Layout.Below(m.Row, n), m.Row.BoxOf(m.At)[3]+Reach*r.Layout.Heights[m.Row.Page]
	if i := slices.IndexFunc(rows, func(b *layout.Row) bool { return b.Box[1] > end }); i >= 0 {
		return rows[:i]
	}
	return rows
}

// inColumn gives the candidates of a type on a row that stand over or under a box.
func (r *Page) inColumn(rw *layout.Row, ft doc.FieldType, box doc.Box) []Candidate {
	return slices.DeleteFunc(r.OnRow(rw.Index, ft), func(c Candidate) bool { return !layout.InColumn(c.Box, box) })
}

// longestColumn is how many rows a column is followed.
const longestColumn = 40

// columnSum gives the sum of the column of amounts that a heading stands over: the amount in a row of
// totals, or else one that the amounts above it come to, for many print no word beside it.
func (r *Page) columnSum(m LabelMatch, spec doc.FieldSpec, first Candidate) (wordless []Candidate) {
	if spec.Type != doc.Money || spec.Hint != "largest" {
		return nil
	}
	above, n := first.Minor(), 1
	for _, b := range r.Layout.Below(r.Layout.Rows[first.Row], longestColumn) {
		for _, c := range r.inColumn(b, doc.Money, first.Box.Union(m.Row.BoxOf(m.At))) {
			switch cents := c.Minor(); {
			case !c.hasCents():
				continue
			case locale.Begins("sums", b.Text):
				return []Candidate{c}
			case n >= leastSummed && cents <= above && 100*cents >= stillSummed*above:
				wordless = []Candidate{c}
			}
			above, n = above+c.Minor(), n+1
		}
	}
	return wordless
}

// A column has so many amounts at least above a sum without a word, which is so many hundredths of
// them at least: lines that were cancelled are printed and not counted.
const (
	leastSummed = 3
	stillSummed = 75
)

// outermost gives the earliest date, or for the end of a range the last, of a column that goes on
// below its first dates without a gap: the lines of an order run within its flight.
func (r *Page) outermost(spec doc.FieldSpec, first Candidate) (out []Candidate) {
	end, best := rangeEnd(spec), first.Value
	if end == 0 {
		return nil
	}
	for _, b := range r.Layout.Below(r.Layout.Rows[first.Row], longestColumn) {
		days := slices.DeleteFunc(r.inColumn(b, doc.Date, first.Box), func(c Candidate) bool { return c.Range != first.Range })
		if len(days) == 0 {
			break
		}
		for _, c := range days {
			if end == 1 && c.Value < best || end == 2 && c.Value > best {
				out, best = []Candidate{c}, c.Value
			}
		}
	}
	return out
}

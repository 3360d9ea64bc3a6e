package sums

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
)

const (
	columnEdge    = 3  // tolerance for right alignment, in character heights
	maxColumnRows = 40 // maximum rows of a table that is summed
)

// lastAmountOnRow returns the rightmost amount on the row with the given index, or false if it has none.
func (r *Reader) lastAmountOnRow(row int) (last page.Candidate, ok bool) {
	for _, c := range r.page.CandidatesOnRow(row, doc.Money) {
		if c.At.To > last.At.To {
			last, ok = c, true
		}
	}
	return last, ok
}

// inColumn reports whether two amounts are right-aligned with each other.
func (r *Reader) inColumn(a, b page.Candidate) bool {
	return value.Abs(a.Box[2]-b.Box[2]) <= columnEdge*r.page.Layout.Heights[a.Page]
}

// applyTotalsRow sets the net, tax and gross fields from the totals row of a table with net, tax and gross
// columns. A row counts as the totals row only if the rows above add up to it. That check is needed because net
// plus tax equals gross on ordinary rows too.
func (r *Reader) applyTotalsRow() {
	chosen := r.gross.best().Row
	for row := len(r.page.ByRow) - 1; row >= chosen && len(r.gross.list) > 0; row-- {
		last := r.totalsOnRow(row)
		if last == nil {
			continue
		}
		if first := r.firstSummedRow(last, row); first < 0 || chosen < first { // the current total belongs to something else
			continue
		}
		for i, f := range []*amountField{r.tax, r.net, r.gross} {
			r.setFromParts(f, last[i])
			f.proven = true
		}
		return
	}
}

// totalsOnRow looks for a tax, a net amount and their sum on the row with the given index. It returns them in the
// order tax, net, gross, or nil if the amounts do not add up. The only other amounts allowed on the row are parts
// of the tax, printed between the net amount and the total tax.
func (r *Reader) totalsOnRow(row int) []page.Candidate {
	on := taxes.WithCents(r.page.ByRow[row])
	if n := len(on); n > 4 && taxes.Sum(on[1:n-2]) == on[n-2].Minor() && r.taxes.HasKeywordNear(row, maxColumnRows) {
		on = []page.Candidate{on[0], on[n-2], on[n-1]}
	}
	slices.SortStableFunc(on, func(a, b page.Candidate) int { return cmp.Compare(a.Minor(), b.Minor()) })
	if len(on) != 3 || on[0].Minor() <= 0 || taxes.Sum(on[:2]) != on[2].Minor() {
		return nil
	}
	return on
}

// firstSummedRow checks that a table's totals row is the sum of the rows above it. row is the index of the totals
// row, and totals holds its tax, net and gross amounts. It returns the index of the topmost row included in the
// sum, or -1 if the columns do not add up. The tax column is not checked if it holds only rates.
func (r *Reader) firstSummedRow(totals []page.Candidate, row int) int {
	var sums [3]int64
	for i := row - 1; i >= max(0, row-maxColumnRows) && r.page.Layout.Rows[i].Page == totals[0].Page; i-- {
		above := r.page.CandidatesOnRow(i, doc.Money)
		for k, c := range totals {
			if at := slices.IndexFunc(above, func(a page.Candidate) bool { return value.Abs(a.Box[2]-c.Box[2]) <= c.Box.H() }); at >= 0 {
				sums[k] += above[at].Minor()
			}
		}
		if (sums[0] == 0 || sums[0] == totals[0].Minor()) && sums[1] == totals[1].Minor() && sums[2] == totals[2].Minor() {
			return i
		}
	}
	return -1
}

package sums

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

const (
	mostTaxes     = 4  // by rate, under a net sum
	mostBetween   = 3  // other rows between that sum and the total: what was rounded, the total in words
	columnEdge    = 3  // heights of letters by which the ends of the amounts of a column differ at most
	maxColumnRows = 40 // of a table that is added up
)

// settleColumn takes for the total of an invoice what a net sum and the taxes right under it come to, whatever their captions: the sum
// of the items before a discount is called a total, too. It changes nothing where the page sums up several times, or has a larger total.
func (r *Reader) settleColumn() {
	if r.checks.Tax < 0 || r.page.FieldHinted("payable") < 0 {
		return
	}
	var found [][]page.Candidate
	for _, rw := range r.page.Layout.Rows {
		if column := r.taxedFrom(rw); column != nil {
			found = append(found, column)
		}
	}
	if len(found) != 1 || r.gross.minor() > found[0][0].Minor() {
		return
	}
	r.put(r.gross, found[0][0])
	r.put(r.net, found[0][1])
	r.put(r.tax, found[0][2:]...)
	r.net.proven, r.tax.proven, r.gross.proven = true, true, true
}

// taxedFrom gives the total that stands under a net sum on a row and its taxes, then that sum and these taxes.
func (r *Reader) taxedFrom(first *layout.Row) []page.Candidate {
	net, ok := r.lastOn(first.Index)
	if !ok || net.Minor() <= 0 {
		return nil
	}
	column := []page.Candidate{net}
	for _, rw := range r.page.Layout.Below(first, mostTaxes+mostBetween+1) {
		c, ok := r.lastOn(rw.Index)
		switch {
		case !ok, locale.Has("rounding", rw.Text) && slices.Contains(r.page.RoundedBy, c.Minor()):
			continue
		case c.Minor() <= 0 || !r.inColumn(net, c):
			return nil
		case len(column) > 1 && slices.Contains(r.page.Roundings(taxes.Sum(column)), c.Minor()):
			return append([]page.Candidate{c}, column...)
		case !taxes.Possible(c.Minor(), net.Minor()) || !r.taxes.Near(rw.Index, 0) || taxes.Exempt.MatchString(rw.Text):
			return nil
		}
		column = append(column, c)
	}
	return nil
}

// lastOn gives the last amount on a row.
func (r *Reader) lastOn(row int) (last page.Candidate, ok bool) {
	for _, c := range r.page.OnRow(row, doc.Money) {
		if c.At.To > last.At.To {
			last, ok = c, true
		}
	}
	return last, ok
}

func (r *Reader) inColumn(a, b page.Candidate) bool {
	return value.Abs(a.Box[2]-b.Box[2]) <= columnEdge*r.page.Layout.Heights[a.Page]
}

// under gives the amounts with cents below c in its column, nearest first.
func (r *Reader) under(c page.Candidate) (out []page.Candidate) {
	for _, rw := range r.page.Layout.Below(r.page.Layout.Rows[c.Row], len(r.page.Layout.Rows)) {
		out = append(out, taxes.WithCents(r.page.ByRow[rw.Index])...)
	}
	return slices.DeleteFunc(out, func(o page.Candidate) bool { return !r.inColumn(c, o) })
}

// totalsInColumns answers net, tax and gross where they are the last row of a table that has a column
// for each: the rows above come to them. The first of these rows adds up just as well, and is no total.
func (r *Reader) totalsInColumns() {
	chosen := r.gross.best().Row
	for row := len(r.page.ByRow) - 1; row >= chosen && len(r.gross.list) > 0; row-- {
		last := r.sumsOn(row)
		if last == nil {
			continue
		}
		if first := r.addedUp(last, row); first < 0 || chosen < first { // that total is of something else
			continue
		}
		for i, f := range []*field{r.tax, r.net, r.gross} {
			r.putParts(f, last[i])
			f.proven = true
		}
		return
	}
}

// sumsOn gives the tax, net and gross amounts of a row: it has no others, but for the parts of the tax between the net
// amount and their sum.
func (r *Reader) sumsOn(row int) []page.Candidate {
	on := taxes.WithCents(r.page.ByRow[row])
	if n := len(on); n > 4 && taxes.Sum(on[1:n-2]) == on[n-2].Minor() && r.taxes.Near(row, maxColumnRows) {
		on = []page.Candidate{on[0], on[n-2], on[n-1]}
	}
	slices.SortStableFunc(on, func(a, b page.Candidate) int { return cmp.Compare(a.Minor(), b.Minor()) })
	if len(on) != 3 || on[0].Minor() <= 0 || taxes.Sum(on[:2]) != on[2].Minor() {
		return nil
	}
	return on
}

// addedUp gives the first of the rows above one that come to its tax, net and gross amounts; -1 when none do. Over the tax
// rates may stand alone.
func (r *Reader) addedUp(last []page.Candidate, row int) int {
	var sums [3]int64
	for i := row - 1; i >= max(0, row-maxColumnRows) && r.page.Layout.Rows[i].Page == last[0].Page; i-- {
		above := r.page.OnRow(i, doc.Money)
		for k, c := range last {
			if at := slices.IndexFunc(above, func(a page.Candidate) bool { return value.Abs(a.Box[2]-c.Box[2]) <= c.Box.H() }); at >= 0 {
				sums[k] += above[at].Minor()
			}
		}
		if (sums[0] == 0 || sums[0] == last[0].Minor()) && sums[1] == last[1].Minor() && sums[2] == last[2].Minor() {
			return i
		}
	}
	return -1
}

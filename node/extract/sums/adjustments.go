package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
)

// adjustment is a row that takes something off the sum of the line items, or adds to it: a
// discount, freight. Its amount has no sign.
type adjustment struct {
	page.Candidate
	added    bool
	carriage bool
}

// maxAdjustments is how many such rows are tried.
const maxAdjustments = 12

// deriveAdjustments answers the sums of what was taken off and added between the line items
// and the net total (EN 16931, BT-106 to BT-109), where a page prints each discount and charge on
// a row of its own, or the sum of the line items nowhere. Nothing is derived that does not
// come to the net total: then open is the field for the sum of the line items, of which is only
// known that it is another one. rows are those of the discounts and charges that a sum has proven.
func (r *Reader) deriveAdjustments() (open *field, rows map[int]bool) {
	if r.checks.Base < 0 {
		return nil, nil
	}
	r.dropParts()
	defer func() {
		if len(r.adjusted.list) > 0 && r.adjusted.minor() >= 0 && r.taken.minor() < 0 {
			r.taken.negate() // what is taken off has a minus only where the net total has one
		}
	}()
	items := r.itemAmounts()
	if len(items) < len(r.items.Entries()) {
		items = nil
	}
	if n := r.added.minor(); n != 0 && n == taxes.Sum(items) { // "Total charges" are all items
		r.base.push(r.added.best())
		r.added.list = nil
	}
	all := slices.DeleteFunc(r.adjustments(), func(a adjustment) bool {
		return a.carriage && slices.ContainsFunc(items, func(c page.Candidate) bool { return c.Row == a.Row })
	})
	printed, bases := r.adjusted.sure(), r.bases(items, all)
	for k, net := range r.netWorths() {
		if base, changes := adjustmentsByWord(net, bases, all); base != nil {
			rows = r.takeAdjustments(base, changes)
			if (k > 0 || !printed) && !r.promote(r.adjusted, net) {
				r.adjusted.list = nil // what was thought of is another amount
			}
			return nil, rows
		}
	}
	if total := r.gross.minor(); printed && (len(all) > 0 || total != r.adjusted.minor() && total == taxes.Sum(items)) { // shops print their prices with the tax
		return r.base, nil
	}
	return nil, nil
}

// dropParts takes from the sum of the line items what is taxed at one of several rates, and from it and what is
// taken off or added numbers of something else: they have no decimals, as amounts have, and no caption in the column of the total.
func (r *Reader) dropParts() {
	ts := r.taxes.Find()
	r.base.drop(func(c page.Scored) bool {
		return len(ts) > 1 && slices.ContainsFunc(ts, func(t taxes.Row) bool { return t.Rate.Row == c.Row && t.Basis.Row == c.Row })
	})
	for _, f := range []*field{r.base, r.taken, r.added} {
		f.drop(func(c page.Scored) bool {
			captioned := c.Relation == page.RightOf && c.Edge && c.Label == 1 && r.inColumn(c.Candidate, r.gross.best().Candidate)
			return c.Decimals == 0 && c.Currency == "" && r.page.Largest > 0 && !captioned
		})
	}
}

// netWorths gives what the net total may be: the one that is printed; the total without its tax, which
// America does not print, and others only before freight; and where no tax is found, the total itself.
func (r *Reader) netWorths() (out []int64) {
	if r.adjusted.sure() {
		out = append(out, r.adjusted.minor())
	}
	if r.gross.sure() && !r.tax.answered() {
		out = append(out, r.gross.minor())
	} else if r.gross.sure() && r.taxSaid() {
		out = append(out, r.gross.minor()-r.tax.minor())
	}
	return out
}

// adjustmentsByWord finds the longest run of adjustments that changes one of bases to the net total.
func adjustmentsByWord(net int64, bases [][]page.Candidate, all []adjustment) (base []page.Candidate, changes []adjustment) {
	for n := len(all); n > 0; n-- {
		for from := 0; from+n <= len(all); from++ {
			changes = all[from : from+n]
			taken, added := amountsOf(changes)
			for _, base := range bases {
				if taxes.Sum(base)-taxes.Sum(taken)+taxes.Sum(added) == net {
					return base, changes
				}
			}
		}
	}
	return nil, nil
}

func amountsOf(changes []adjustment) (taken, added []page.Candidate) {
	for _, a := range changes {
		if a.added {
			added = append(added, a.Candidate)
		} else {
			taken = append(taken, a.Candidate)
		}
	}
	return taken, added
}

// adjustments gives the rows of which a cell begins with a word for what is taken off or
// added, and that end in an amount, top to bottom.
func (r *Reader) adjustments() (out []adjustment) {
	for _, rw := range r.page.Layout.Rows {
		amount, _ := r.lastOn(rw.Index)
		if amount.Minor() == 0 || amount.Decimals != 2 || len(out) == maxAdjustments {
			continue
		}
		for _, cell := range rw.Cells {
			text := rw.TextOf(cell)
			carriage := taxes.Carriage(text) || taxes.Carriage(rw.Tokens[cell.To-1].Text) // a note may stand close before it
			added := carriage || taxes.AddedStart.MatchString(text)
			bracketed := strings.HasPrefix(text, "(") // then it tells what was taken off a price
			if (added || taxes.TakenStart.MatchString(text)) && !bracketed && cell.From < amount.At.From {
				out = append(out, adjustment{unsigned(amount), added, carriage})
				break
			}
		}
	}
	return out
}

// itemAmounts gives the amounts that those of the line items were read from.
func (r *Reader) itemAmounts() (out []page.Candidate) {
	type place struct {
		page  int
		box   doc.Box
		value string
	}
	at := map[place]int{}
	for k, c := range slices.Backward(r.page.Candidates) {
		if c.Type == doc.Money {
			at[place{r.page.PageNumber(c.Page), c.Box, c.Value}] = k
		}
	}
	for _, row := range r.items.Entries() {
		if cell := check.Cell(row, "line_total"); cell != nil && cell.Box != nil {
			if k, ok := at[place{cell.Page, *cell.Box, cell.Value}]; ok {
				out = append(out, r.page.Candidates[k])
			}
		}
	}
	return out
}

// dropItems takes amounts of line items from those of the sums that nothing has proven: the head of
// their column, or a word in their text, only looks like the label of a sum.
func (r *Reader) dropItems() {
	on := map[int]bool{}
	for _, c := range r.itemAmounts() {
		on[c.Row] = true
	}
	for i, spec := range r.page.Fields {
		if f := &r.fields[i]; spec.Type == doc.Money && spec.Hint != "largest" && !f.proven && len(on) > 1 { // the amount of one item may stand for the sum
			f.drop(func(c page.Scored) bool { return on[c.Row] && (c.Relation == page.Below || c.Label < 1) })
		}
	}
}

// bases gives what may be the sum of the line items: amounts that are printed as such, and
// the amounts of the items themselves, which the adjustments are none of.
func (r *Reader) bases(items []page.Candidate, but []adjustment) (out [][]page.Candidate) {
	for _, c := range r.base.tried() {
		if c.Decimals == 2 {
			out = append(out, []page.Candidate{c.Candidate})
		}
	}
	items = slices.DeleteFunc(slices.Clone(items), func(c page.Candidate) bool {
		return slices.ContainsFunc(but, func(a adjustment) bool { return a.Row == c.Row })
	})
	if len(items) > 0 {
		out = append(out, items)
	}
	return out
}

// takeAdjustments answers the fields of a check whose sum holds, and gives the rows of its parts.
func (r *Reader) takeAdjustments(base []page.Candidate, changes []adjustment) map[int]bool {
	r.put(r.base, base...)
	r.base.proven, r.adjusted.proven = true, true
	taken, added := amountsOf(changes)
	for i, parts := range [][]page.Candidate{taken, added} {
		if f := []*field{r.taken, r.added}[i]; len(parts) > 0 && (!f.proven || f.minor() != taxes.Sum(parts)) { // printed as a sum too
			r.putParts(f, parts...)
			f.proven = true
		}
	}
	rows := map[int]bool{}
	for _, a := range changes {
		rows[a.Row] = true
	}
	return rows
}

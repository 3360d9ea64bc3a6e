package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
)

// adjustment is a row that reduces or increases the line item total, such as a discount or freight. Its amount is
// unsigned.
type adjustment struct {
	page.Candidate
	added    bool
	carriage bool
}

// maxAdjustments is the maximum number of adjustment rows considered.
const maxAdjustments = 12

// deriveAdjustments derives the discount and surcharge totals between the line items and the net total (EN 16931,
// BT-106 to BT-109), for documents that print each discount and charge on its own row or omit the line item total.
// It derives nothing that does not add up to the net total. If the line item total is known only to differ from
// the net total, that field is returned as unresolved. rows holds the indexes of the discount and charge rows that
// a sum confirmed.
func (r *Reader) deriveAdjustments() (unresolved *amountField, rows map[int]bool) {
	if r.checks.Base < 0 {
		return nil, nil
	}
	r.dropFalseAdjustments()
	defer func() {
		if len(r.adjusted.list) > 0 && r.adjusted.minor() >= 0 && r.taken.minor() < 0 {
			r.taken.negate() // allowances are negative only if the net total is
		}
	}()
	items := r.itemAmounts()
	if len(items) < len(r.items.Entries()) {
		items = nil
	}
	if n := r.added.minor(); n != 0 && n == taxes.Sum(items) { // "Total charges" is the total of all items
		r.base.pushFront(r.added.best())
		r.added.list = nil
	}
	all := slices.DeleteFunc(r.findAdjustments(), func(a adjustment) bool {
		return a.carriage && slices.ContainsFunc(items, func(c page.Candidate) bool { return c.Row == a.Row })
	})
	printed, bases := r.adjusted.isConfident(), r.possibleLineTotals(items, all)
	for k, net := range r.possibleNetTotals() {
		if base, adjustments := matchAdjustments(net, bases, all); base != nil {
			rows = r.applyAdjustments(base, adjustments)
			if (k > 0 || !printed) && !r.promoteAmount(r.adjusted, net) {
				r.adjusted.list = nil // the previous candidate is a different amount
			}
			return nil, rows
		}
	}
	if total := r.gross.minor(); printed && (len(all) > 0 || total != r.adjusted.minor() && total == taxes.Sum(items)) { // shops print prices including tax
		return r.base, nil
	}
	return nil, nil
}

// dropFalseAdjustments removes implausible candidates. From the line item total it removes the taxable amount of a
// single one of several tax rates. From that field and the discount and surcharge totals it removes numbers that
// are not amounts: those with no decimals and no label in the total's column.
func (r *Reader) dropFalseAdjustments() {
	ts := r.taxes.Find()
	r.base.removeCandidates(func(c page.Scored) bool {
		return len(ts) > 1 && slices.ContainsFunc(ts, func(t taxes.Row) bool { return t.Rate.Row == c.Row && t.Basis.Row == c.Row })
	})
	for _, f := range []*amountField{r.base, r.taken, r.added} {
		f.removeCandidates(func(c page.Scored) bool {
			labelled := c.Relation == page.RightOf && c.Edge && c.Label == 1 && r.inColumn(c.Candidate, r.gross.best().Candidate)
			return c.Decimals == 0 && c.Currency == "" && r.page.Largest > 0 && !labelled
		})
	}
}

// possibleNetTotals returns the possible net totals in hundredths: the printed one; the gross total minus tax,
// which US invoices omit and others print only before freight; and, if no tax was found, the gross total.
func (r *Reader) possibleNetTotals() (out []int64) {
	if r.adjusted.isConfident() {
		out = append(out, r.adjusted.minor())
	}
	if r.gross.isConfident() && !r.tax.hasValue() {
		out = append(out, r.gross.minor())
	} else if r.gross.isConfident() && r.hasUsableTax() {
		out = append(out, r.gross.minor()-r.tax.minor())
	}
	return out
}

// matchAdjustments returns the longest run of the discounts and charges in all that turns the sum of one of bases,
// the possible line item totals, into net (in hundredths). It also returns that base. Both are nil if there is no
// such run.
func matchAdjustments(net int64, bases [][]page.Candidate, all []adjustment) (base []page.Candidate, adjustments []adjustment) {
	for n := len(all); n > 0; n-- {
		for from := 0; from+n <= len(all); from++ {
			adjustments = all[from : from+n]
			deducted, added := splitAdjustments(adjustments)
			for _, base := range bases {
				if taxes.Sum(base)-taxes.Sum(deducted)+taxes.Sum(added) == net {
					return base, adjustments
				}
			}
		}
	}
	return nil, nil
}

// splitAdjustments separates adjustments into the amounts deducted and the amounts added.
func splitAdjustments(adjustments []adjustment) (deducted, added []page.Candidate) {
	for _, a := range adjustments {
		if a.added {
			added = append(added, a.Candidate)
		} else {
			deducted = append(deducted, a.Candidate)
		}
	}
	return deducted, added
}

// findAdjustments returns, top to bottom, the rows that have a cell starting with a discount or charge keyword and
// that end in an amount.
func (r *Reader) findAdjustments() (out []adjustment) {
	for _, rw := range r.page.Layout.Rows {
		amount, _ := r.lastAmountOnRow(rw.Index)
		if amount.Minor() == 0 || amount.Decimals != 2 || len(out) == maxAdjustments {
			continue
		}
		for _, cell := range rw.Cells {
			text := rw.TextOf(cell)
			carriage := taxes.Carriage(text) || taxes.Carriage(rw.Tokens[cell.To-1].Text) // a note may precede the keyword in its cell
			added := carriage || taxes.AddedStart.MatchString(text)
			bracketed := strings.HasPrefix(text, "(") // a note on a discount already in the price
			if (added || taxes.TakenStart.MatchString(text)) && !bracketed && cell.From < amount.At.From {
				out = append(out, adjustment{withoutSign(amount), added, carriage})
				break
			}
		}
	}
	return out
}

// itemAmounts returns the candidates from which the line items' totals were read.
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

// dropLineItemAmounts removes line item amounts from the candidates of unconfirmed totals. A column heading or a
// word in an item's description may merely look like the label of a total.
func (r *Reader) dropLineItemAmounts() {
	on := map[int]bool{}
	for _, c := range r.itemAmounts() {
		on[c.Row] = true
	}
	for i, spec := range r.page.Fields {
		if f := &r.fields[i]; spec.Type == doc.Money && spec.Hint != "largest" && !f.proven && len(on) > 1 { // a single item's amount may serve as the total
			f.removeCandidates(func(c page.Scored) bool { return on[c.Row] && (c.Relation == page.Below || c.Label < 1) })
		}
	}
}

// possibleLineTotals returns the sets of amounts that may make up the line item total: each printed candidate for
// it, and the item amounts without the discount and charge rows in except.
func (r *Reader) possibleLineTotals(items []page.Candidate, except []adjustment) (out [][]page.Candidate) {
	for _, c := range r.base.topCandidates() {
		if c.Decimals == 2 {
			out = append(out, []page.Candidate{c.Candidate})
		}
	}
	items = slices.DeleteFunc(slices.Clone(items), func(c page.Candidate) bool {
		return slices.ContainsFunc(except, func(a adjustment) bool { return a.Row == c.Row })
	})
	if len(items) > 0 {
		out = append(out, items)
	}
	return out
}

// applyAdjustments sets and confirms the line item total from base, and the discount and surcharge totals from
// adjustments, once these are known to add up to the net total. It returns the set of the adjustments' row
// indexes.
func (r *Reader) applyAdjustments(base []page.Candidate, adjustments []adjustment) map[int]bool {
	r.setToSum(r.base, base...)
	r.base.proven, r.adjusted.proven = true, true
	taken, added := splitAdjustments(adjustments)
	for i, parts := range [][]page.Candidate{taken, added} {
		if f := []*amountField{r.taken, r.added}[i]; len(parts) > 0 && (!f.proven || f.minor() != taxes.Sum(parts)) { // the total may also be printed
			r.setFromParts(f, parts...)
			f.proven = true
		}
	}
	rows := map[int]bool{}
	for _, a := range adjustments {
		rows[a.Row] = true
	}
	return rows
}

package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// adjustment is a row that reduces or increases the line item total, such as a discount or freight. Its amount is
// unsigned.
type adjustment struct {
	page.Candidate
	// added is true for a surcharge and false for a discount.
	added bool
	// carriage is true for a freight charge.
	carriage bool
}

// maxAdjustments is the maximum number of adjustment rows considered.
const maxAdjustments = 12

// deriveAdjustments calculates an invoice's total discount and total surcharge, which lead from the line item
// total to the net total (EN 16931, BT-106 to BT-109). It serves documents that print each discount and charge on
// its own row, or omit the line item total. It sets nothing unless the amounts add up to the net total.
//
// rows is the set of indexes of the discount and charge rows that were used. unresolved is normally nil. It is the
// line item total's field if that total is known to differ from the net total but could not be calculated.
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
		return r.discountsAfterTax().contains(a.Candidate) ||
			a.carriage && slices.ContainsFunc(items, func(c page.Candidate) bool { return c.Row == a.Row })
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

// dropFalseAdjustments removes implausible candidates for the line item total, the discount total, the surcharge
// total and an unconfirmed prepayment: numbers that have no decimals, no currency and no label in the column of the
// totals. If the document has several tax rates, it also rejects the taxable amount of a single rate as the
// line item total.
func (r *Reader) dropFalseAdjustments() {
	ts := r.taxes.Find()
	r.base.removeCandidates(func(c page.Scored) bool {
		return len(ts) > 1 && slices.ContainsFunc(ts, func(t taxes.Row) bool { return t.Rate.Row == c.Row && t.Basis.Row == c.Row })
	})
	for _, f := range []*amountField{r.base, r.taken, r.added, r.paid} {
		f.removeCandidates(func(c page.Scored) bool {
			labelled := c.Relation == page.RightOf && c.Edge && c.Label == 1 && r.inColumn(c.Candidate, r.gross.best().Candidate)
			return c.Decimals == 0 && c.Currency == "" && r.page.Largest > 0 && !labelled && (f != r.paid || !f.proven && c.Method != page.Derived)
		})
	}
}

// possibleNetTotals returns the amounts that may be the invoice's net total, in hundredths. The printed net total
// comes first, if there is one. Next is the gross total minus the tax, or the gross total itself if no tax was
// found. That calculation is needed because US invoices omit the net total, and others print it only before
// freight.
func (r *Reader) possibleNetTotals() (out []int64) {
	if r.adjusted.isConfident() {
		out = append(out, r.adjusted.minor())
	}
	if r.gross.isConfident() && !r.tax.hasValue() {
		out = append(out, r.gross.minor())
	} else if r.gross.isConfident() && r.hasUsableTax() {
		out = append(out, r.gross.minor()-r.tax.minor()-r.discountsAfterTax().sum())
	}
	return out
}

// matchAdjustments looks for the discounts and charges that explain the difference between the line item total and
// the net total. net is the net total in hundredths. Each element of bases is a set of amounts that may sum to the
// line item total. found holds the document's discounts and charges. It returns the element of bases and the
// longest consecutive part of found that together add up to net. Both results are nil if nothing adds up.
func matchAdjustments(net int64, bases [][]page.Candidate, found []adjustment) (base []page.Candidate, adjustments []adjustment) {
	for n := len(found); n > 0; n-- {
		for from := 0; from+n <= len(found); from++ {
			adjustments = found[from : from+n]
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
			carriage := taxes.IsFreight(text) || taxes.IsFreight(rw.Tokens[cell.To-1].Text) // a note may precede the keyword in its cell
			added := carriage || taxes.AddedStart.MatchString(text) || isNamedFee(text) && r.followsLineItems(amount)
			bracketed := strings.HasPrefix(text, "(") // a note on a discount already in the price
			taken := taxes.TakenStart.MatchString(text) || taxes.IsNamedDiscount(text) && r.followsLineItems(amount)
			added = added || !taken && amount.Minor() > 0 && r.taxes.IsRatedBesideZeroTax(rw) && r.followsLineItems(amount)
			if (added || taken) && !bracketed && cell.From < amount.At.From {
				out = append(out, adjustment{withoutSign(amount), added, carriage})
				break
			}
		}
	}
	return out
}

// followsLineItems reports whether an invoice has line items, and the amount c is below the last.
func (r *Reader) followsLineItems(c page.Candidate) bool {
	items := r.itemAmounts()
	return r.isInvoice() && len(items) > 0 && items[len(items)-1].Row < c.Row
}

// itemAmounts returns the candidates from which the line items' totals were read.
func (r *Reader) itemAmounts() (out []page.Candidate) {
	if len(r.items.Entries()) == 0 {
		return nil
	}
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
		if cell := validate.Cell(row, "line_total"); cell != nil && cell.Box != nil {
			if k, ok := at[place{cell.Page, *cell.Box, cell.Value}]; ok {
				out = append(out, r.page.Candidates[k])
			}
		}
	}
	return out
}

// dropItemsAsAdjustments removes the figures of line items from the candidates of the discount and the charge, because
// any last item leads from the other items to the net total. deriveAdjustments finds the discounts and charges that are
// only printed like items, and takes their rows out of the table.
func (r *Reader) dropItemsAsAdjustments() {
	if len(r.taken.list)+len(r.added.list) == 0 {
		return
	}
	isItem := map[int]bool{}
	for _, c := range r.itemAmounts() {
		isItem[c.Row] = true
	}
	for _, f := range []*amountField{r.taken, r.added} {
		f.removeCandidates(func(c page.Scored) bool { return isItem[c.Row] })
	}
}

// dropLineItemAmounts removes line item amounts from the candidates of unconfirmed totals. A column heading or a
// word in an item's description may merely look like the label of a total.
func (r *Reader) dropLineItemAmounts() {
	on := map[int]bool{}
	for _, c := range r.itemAmounts() {
		on[c.Row] = true
	}
	for i, spec := range r.page.Fields {
		if f := &r.fields[i]; spec.Type == doc.Money && spec.Role() != doc.RoleTotal && !f.proven && len(on) > 1 { // a single item's amount may serve as the total
			f.removeCandidates(func(c page.Scored) bool { return on[c.Row] && (c.Relation == page.Below || c.Label < 1) })
		}
	}
}

// possibleLineTotals returns the alternatives for the total of an invoice's line items. Each alternative is a set
// of amounts to add up. Every printed candidate for that total forms a set of one. The last set holds the amounts
// in items, leaving out those on the rows of the discounts and charges in except.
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

// applyAdjustments stores amounts that are known to add up to the net total, and marks their fields as confirmed.
// The sum of base becomes the line item total. The sums of adjustments become the discount total and the surcharge
// total. It returns the set of row indexes on which the adjustments are printed.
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

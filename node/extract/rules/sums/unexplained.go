package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// This file tests an invoice's final amounts against the page by arithmetic and position, whichever reader chose them.

// restWithin is the maximum number of amounts between a total and the remaining amount due.
const restWithin = 5

// UnpricedAmounts returns the amounts that lead from the priced line items of an invoice without tax to its total, in
// hundredths, and that no label explains. Each may be a lump sum, or arrears. If the page shows a smaller total with
// tax, the result is that total.
func (r *Reader) UnpricedAmounts(total int64) []page.Candidate {
	var priced, unpriced block
	for _, c := range r.itemAmounts() {
		if r.IsLineItem(c) {
			priced = append(priced, entry{Candidate: c})
		} else {
			unpriced = append(unpriced, r.entryAt(c))
		}
	}
	rest := total - priced.sum()
	if r.isTaxed(total) {
		return nil
	}
	if taxed := r.findSmallerTaxedTotal(total); taxed != nil || len(priced) == 0 || rest < leastPaid {
		return taxed
	}
	if unpriced.sum() != rest {
		unpriced = slices.DeleteFunc(slices.Concat(r.findBlocks()...), func(e entry) bool {
			return e.Minor() != rest || e.label == "" || r.IsLineItem(e.Candidate) || r.isInTable(e)
		})
		if slices.ContainsFunc(unpriced, func(e entry) bool { return r.isCharge(e, false) }) {
			return nil
		}
	}
	return slices.DeleteFunc(unpriced, func(e entry) bool { return r.isCharge(e, false) }).candidates()
}

// findSmallerTaxedTotal returns an amount shortly above total, in hundredths, that is a net amount with its tax, or nil.
func (r *Reader) findSmallerTaxedTotal(total int64) []page.Candidate {
	places := r.page.Places(doc.Money, r.page.FormatAmount(total))
	for _, at := range places[max(0, len(places)-restWithin):] {
		for row := max(0, at.Row-maxTerms); row < at.Row; row++ {
			if c, ok := r.lastAmountOnRow(row); ok && c.Minor() > 0 && c.Minor() <= total-leastPaid && r.isTaxed(c.Minor()) {
				return []page.Candidate{c}
			}
		}
	}
	return nil
}

// entryAt returns c with its label, if it has one.
func (r *Reader) entryAt(c page.Candidate) entry {
	for _, e := range r.entriesOn(r.page.Layout.Rows[c.Row]) {
		if samePosition(e.Candidate, c) {
			return e
		}
	}
	return entry{Candidate: c}
}

// subtraction is an amount with the deductions that follow it in its column, and the remainder below them.
type subtraction struct {
	from, rest page.Candidate
	deductions []page.Candidate
}

// findSubtractions returns the columns in which amount, in hundredths, is followed by deductions and a smaller
// remainder. Line items, instalments and cash discounts are parts of the amount, and no deductions.
func (r *Reader) findSubtractions(amount int64) (out []subtraction) {
	issued := r.fieldWithRole(doc.RoleIssueDate).best().Value
	isPart := func(c page.Candidate) bool {
		text := r.rowText(c)
		return r.IsLineItem(c) || r.Account.Explains(c) || r.LaterThan(issued, c) || mentionsCashDiscount(text) || r.discounted[c.Value] ||
			locale.Has("thereof", text)
	}
	places := r.page.Places(doc.Money, r.page.FormatAmount(amount))
	for _, from := range places[max(0, len(places)-maxDetails):] {
		rest, column := amount, r.columnBelow(from)
		for k, c := range column {
			if isPart(c) {
				break
			}
			if k > 0 && c.Minor() == rest && rest <= amount-leastPaid {
				out = append(out, subtraction{from, c, column[:k]})
				break
			}
			rest -= value.Abs(c.Minor())
		}
	}
	return out
}

// PossibleReductions returns the deductions that lead from total to due, both in hundredths, and that may reduce the
// price: no label names a payment or a withheld amount, and total is not a net amount with its tax.
func (r *Reader) PossibleReductions(total, due int64) (out []page.Candidate) {
	if due <= 0 || due >= total || r.isTaxed(total) {
		return nil
	}
	for _, s := range r.findSubtractions(total) {
		for _, c := range s.deductions {
			text := r.rowText(c)
			paid := isPayment(text) || r.language.MayHave("paid stamps", text) || paymentMethod.MatchString(text)
			if s.rest.Minor() == due && !paid && !MentionsWithholding(text) {
				out = append(out, c)
			}
		}
	}
	return out
}

// columnBelow returns up to restWithin amounts other than zero that follow from in its column without a gap.
func (r *Reader) columnBelow(from page.Candidate) (out []page.Candidate) {
	bottom := from.Box[3]
	for _, rw := range r.page.Layout.Below(r.page.Layout.Rows[from.Row], maxDetails) {
		if len(out) == restWithin || rw.Box[1]-bottom > maxBlockGap*r.page.Layout.Heights[from.Page] {
			break
		}
		on := r.page.CandidatesOnRow(rw.Index, doc.Money)
		if k := slices.IndexFunc(on, func(c page.Candidate) bool {
			return r.inColumn(from, c) && (c.Decimals == 2 || c.Decimals == from.Decimals)
		}); k >= 0 {
			if bottom = on[k].Box[3]; on[k].Minor() != 0 {
				out = append(out, on[k])
			}
		}
	}
	return out
}

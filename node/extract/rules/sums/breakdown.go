package sums

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
)

const (
	maxTotalsTried = 12   // possible totals for which a tax breakdown is sought
	minLabelMatch  = 0.85 // a label with one extra word or misread letter
)

// isInvoice reports whether the document type is of the kind invoice and has a tax.
func (r *Reader) isInvoice() bool {
	return r.checks.Tax >= 0 && r.page.Type.IsInvoice()
}

// LabelledDue returns the amounts that directly follow a label of the amount due, in page order. It omits numbers
// of days and amounts after an early payment discount. It is valid after Reconcile.
func (r *Reader) LabelledDue() []page.Scored {
	return slices.DeleteFunc(r.labelled(r.checks.Due), func(c page.Scored) bool {
		return c.Between > 0 || c.Label < 1 || r.isDayCount(c) || r.discounted[c.Value] || r.isDebtItem(c)
	})
}

// labelled returns the amounts to the right of a label of the field at the given index, in page order.
func (r *Reader) labelled(field int) (out []page.Scored) {
	for _, m := range r.page.Matches {
		if m.Field == field && m.Sim >= minLabelMatch {
			out = append(out, r.page.CandidatesBeside(m, r.page.Fields[field])...)
		}
	}
	return slices.DeleteFunc(out, func(c page.Scored) bool { return c.Relation != page.RightOf || c.Type != doc.Money })
}

// findTaxedTotal returns the amount that is most likely an invoice's total, among those that the printed net amounts
// and taxes add up to. An amount directly after a label precedes others, and a larger amount precedes a smaller one.
// Pages after lastPage are ignored: they follow an amount due that adds up, so they hold attachments or examples.
func (r *Reader) findTaxedTotal() (total page.Scored, lastPage int, ok bool) {
	dues, lastPage := r.LabelledDue(), len(r.page.Layout.Pages)
	dues = dues[:min(len(dues), maxTotalsTried)]
	if k := slices.IndexFunc(dues, r.breaksDown); k >= 0 {
		lastPage = dues[k].Page
	}
	labelled := r.labelled(r.checks.Gross)
	direct := slices.DeleteFunc(slices.Concat(dues, labelled), func(c page.Scored) bool { return !r.isSoleAmount(c) })
	for _, totals := range [][]page.Scored{direct, slices.Concat(dues, labelled, r.largestWithCurrency())} {
		totals = slices.DeleteFunc(totals, func(c page.Scored) bool { return c.Page > lastPage })
		slices.SortStableFunc(totals, func(a, b page.Scored) int { return cmp.Compare(b.Minor(), a.Minor()) })
		totals = slices.CompactFunc(totals, func(a, b page.Scored) bool { return a.Value == b.Value })
		for _, c := range totals[:min(len(totals), maxTotalsTried)] {
			if !r.isAdvance(c) && r.breaksDown(c) {
				return c, lastPage, true
			}
		}
	}
	return total, lastPage, false
}

// isSoleAmount reports whether c is the only amount after its label, unlike an amount in a row of a table.
func (r *Reader) isSoleAmount(c page.Scored) bool {
	return c.Between == 0 && !slices.ContainsFunc(r.page.CandidatesOnRow(c.Row, doc.Money), func(o page.Candidate) bool {
		return o.At.From >= c.At.To && (o.Decimals > 0 || o.Currency != "")
	})
}

// ContradictsTotal reports whether an invoice has a total other than the given one, in hundredths, that is alone
// after its label and adds up, while the given total is printed at no such label. It is valid after Reconcile.
func (r *Reader) ContradictsTotal(total int64) bool {
	if !r.isInvoice() {
		return false
	}
	direct := slices.DeleteFunc(r.labelled(r.checks.Gross), func(c page.Scored) bool { return !r.isSoleAmount(c) })
	isSame := func(c page.Scored) bool { return value.Abs(c.Minor()-total) < leastPaid }
	return !slices.ContainsFunc(slices.Concat(direct, r.LabelledDue()), isSame) && slices.ContainsFunc(direct[:min(len(direct), maxTotalsTried)], r.breaksDown)
}

// applyDueAsTotal uses the amount due as the total of an invoice without tax whose total has no label of its own,
// provided that no amount is larger. A column heading such as "Total" otherwise makes a line item the total.
func (r *Reader) applyDueAsTotal() {
	if !r.isInvoice() || r.total.best().Relation == page.RightOf || r.total.best().Recalled || r.totalsAddUp() {
		return
	}
	for _, c := range r.LabelledDue() {
		if c.Largest && c.Minor() >= value.Abs(r.total.minor()) && c.Minor() > 0 && (c.Decimals == 2 || c.Currency != "") && !r.breaksDown(c) {
			r.setTotal(c)
			return
		}
	}
}

// setTotal makes c the best candidate for the total, with a score that lets it confirm other amounts.
func (r *Reader) setTotal(c page.Scored) {
	if c.Value != r.gross.best().Value {
		r.gross.proven, r.paid.proven, r.due.proven = false, false, false
	}
	c.Score = max(c.Score, summedScore)
	r.gross.removeCandidates(func(o page.Scored) bool { return o.Value == c.Value })
	r.gross.pushFront(c)
}

// applyBreakdown corrects an invoice's net amount, tax and total if they do not add up, or if they are only one
// row of a table. It keeps a larger total, which may include untaxed amounts, unless that is an advance payment
// or the balance of the account, or belongs to an attachment.
func (r *Reader) applyBreakdown() {
	if !r.isInvoice() {
		return
	}
	total, lastPage, ok := r.findTaxedTotal()
	if !ok {
		return
	}
	current := r.gross.best()
	b, _ := r.taxes.BreakDown(total.Minor())
	same := r.gross.hasValue() && r.sameAfterRounding(taxes.Sum(b.Nets)+taxes.Sum(b.Taxes), current.Minor())
	inAttachment := !slices.ContainsFunc(r.page.Places(doc.Money, current.Value), func(c page.Candidate) bool { return c.Page <= lastPage }) && current.Page > lastPage
	larger := value.Abs(current.Minor()) > total.Minor() && (r.gross.isConfident() || r.totalsAddUp()) && !inAttachment && !r.isAdvance(current) &&
		!r.isAccountBalance(current, total)
	// A printed net amount and tax that add up exactly take precedence over those of a line item that need rounding.
	moreExact := len(b.Nets) == 1 && b.Nets[0].Minor()+b.Taxes[0].Minor() == current.Minor() && r.net.minor()+r.tax.minor() != current.Minor()
	if same && r.totalsAddUp() && !moreExact || !same && larger {
		return
	}
	if !same {
		r.setTotal(total)
	}
	r.gross.list[0].Score = max(r.gross.best().Score, summedScore)
	r.setExactly(r.net, b.Nets...)
	r.setExactly(r.tax, b.Taxes...)
	r.gross.proven = true
	if r.due.minor() != total.Minor() && (r.due.best().Page > lastPage || r.due.best().Relation == page.NoLabel) {
		r.due.list = nil // chosen to match the previous total
	}
}

// isAdvance reports whether the amount c is printed only after words for an advance payment.
func (r *Reader) isAdvance(c page.Scored) bool {
	places := r.page.Places(doc.Money, c.Value)
	return len(places) > 0 && !slices.ContainsFunc(places, func(o page.Candidate) bool { return !MentionsAdvance(r.textBefore(o)) })
}

// setExactly makes the sum of parts the confirmed value of f, at the position of parts.
func (r *Reader) setExactly(f *amountField, parts ...page.Candidate) {
	f.removeCandidates(func(c page.Scored) bool { return c.Minor() == taxes.Sum(parts) })
	r.setFromParts(f, parts...)
	f.proven = true
}

// breaksDown reports whether printed net amounts and taxes add up to total.
func (r *Reader) breaksDown(total page.Scored) bool {
	_, ok := r.taxes.BreakDown(total.Minor())
	return ok
}

// totalsAddUp reports whether the best net amount and tax add up to the best total, exactly or after rounding.
func (r *Reader) totalsAddUp() bool {
	return (r.net.hasValue() || r.net.proven) && (r.tax.hasValue() || r.tax.proven) && r.tax.minor() != 0 &&
		taxes.IsPlausible(r.tax.minor(), r.net.minor()) && r.sameAfterRounding(r.net.minor()+r.tax.minor(), r.gross.minor())
}

// sameAfterRounding reports whether rounded equals exact or is its rounded form. Both are in hundredths.
func (r *Reader) sameAfterRounding(exact, rounded int64) bool {
	return exact == rounded || r.page.IsRounding(exact, rounded)
}

// largestWithCurrency returns the largest amount that is printed with a currency, or nil if there is none.
func (r *Reader) largestWithCurrency() []page.Scored {
	var largest page.Candidate
	for _, c := range r.page.Candidates {
		if c.Type == doc.Money && c.Currency != "" && c.Minor() > largest.Minor() {
			largest = c
		}
	}
	if largest.Value == "" {
		return nil
	}
	return []page.Scored{{Candidate: largest, Features: r.page.FeaturesOf(largest), Method: "sum"}}
}

// applyRoundedDue sets an invoice's amount due to a labelled amount that is the total after rounding.
func (r *Reader) applyRoundedDue() {
	dues := r.LabelledDue()
	isRemainder := func(c page.Scored) bool { return c.Minor() <= r.total.minor()-leastPaid }
	if !r.isInvoice() || !r.total.isConfident() || r.due.isConfident() && isRemainder(r.due.best()) || slices.ContainsFunc(dues, isRemainder) {
		return
	}
	for _, c := range dues {
		if r.page.IsRounding(r.total.minor(), c.Minor()) {
			c.Score = max(c.Score, summedScore)
			r.due.removeCandidates(func(o page.Scored) bool { return o.Value == c.Value })
			r.due.pushFront(c)
			r.paid.removeCandidates(func(o page.Scored) bool { return o.Minor() != 0 }) // everything is due
			return
		}
	}
}

// applyDeductedAdvance handles a final invoice whose last line item deducts an advance payment in full, so that
// its totals row holds only zeros. The totals are then zero, not those of the advance or of another line item.
func (r *Reader) applyDeductedAdvance() {
	dues := r.LabelledDue()
	if !r.isInvoice() || len(dues) == 0 || slices.ContainsFunc(dues, func(c page.Scored) bool { return c.Minor() != 0 }) {
		return
	}
	deducted := false
	for _, rw := range r.page.Layout.Rows {
		on := taxes.WithCents(r.page.ByRow[rw.Index])
		switch {
		case slices.ContainsFunc(on, func(c page.Candidate) bool { return c.Minor() < 0 }):
			deducted = deducted || MentionsAdvance(rw.Text)
		case len(on) == 0 || !locale.HasPrefix("sums", rw.Text):
		case taxes.Sum(on) != 0:
			return // the totals before the deduction are printed
		case deducted && len(on) == 3:
			for i, f := range []*amountField{r.net, r.tax, r.gross} {
				r.setExactly(f, on[i])
			}
			r.setExactly(r.due, dues[0].Candidate)
			r.paid.list = nil
			return
		}
	}
}

// isAccountBalance reports whether larger, the best candidate for the total, is the balance of the customer's whole
// account. That is so if total, which net amount and tax add up to, is labelled both as the total and as due, and no
// printed amounts lead from one to the other.
func (r *Reader) isAccountBalance(larger, total page.Scored) bool {
	same := func(c page.Scored) bool { return c.Value == total.Value && c.Row < larger.Row }
	difference := larger.Minor() - total.Minor()
	return slices.ContainsFunc(r.LabelledDue(), same) && slices.ContainsFunc(r.labelled(r.checks.Gross), same) && !r.totalsAddUp() &&
		r.page.LastAmount(difference) == nil && r.page.LastAmount(-difference) == nil
}

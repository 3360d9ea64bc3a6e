package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
)

const (
	maxCashDiscount   = 10 * 100 // highest early payment discount, in hundredths of a percent
	maxDiscountOffers = 8        // rows of payment terms that are examined
)

// dropDiscountedAmounts removes the amounts that are payable only on early payment from the candidates for an
// invoice's amount due and total, and the discounts from those for the prepaid amount. Such an amount often has the
// same label as the full amount, so it is recognised by its difference from the full amount.
func (r *Reader) dropDiscountedAmounts() {
	if !r.isInvoice() {
		return
	}
	offers := r.findDiscountOffers()
	if len(offers) == 0 {
		return
	}
	amounts := slices.Concat(r.total.topCandidates(), r.due.topCandidates())
	dues := r.LabelledDue()
	amounts = append(amounts, dues[:min(len(dues), maxTotalsTried)]...)
	discounts := map[int64]bool{}
	for _, full := range amounts {
		for _, c := range amounts {
			if slices.ContainsFunc(offers, func(rw *layout.Row) bool { return r.isDiscountedFrom(full.Minor(), c.Candidate, rw) }) && !r.breaksDown(c) {
				r.discounted[c.Value], discounts[full.Minor()-c.Minor()] = true, true
			}
		}
	}
	isDiscounted := func(c page.Scored) bool { return r.discounted[c.Value] }
	if isDiscounted(r.due.best()) {
		r.due.proven, r.paid.proven = false, false
	}
	r.due.removeCandidates(isDiscounted)
	r.total.removeCandidates(isDiscounted)
	isDiscount := func(c page.Scored) bool { return discounts[value.Abs(c.Minor())] }
	r.due.removeCandidates(isDiscount)
	r.paid.removeCandidates(isDiscount)
}

// findDiscountOffers returns the rows that may offer an early payment discount. Such a row names the discount, or
// sets a deadline for a percentage, a discount or an amount to pay.
func (r *Reader) findDiscountOffers() (out []*layout.Row) {
	for _, rw := range r.page.Layout.Rows {
		if len(r.page.ByRow[rw.Index]) == 0 || len(out) == maxDiscountOffers {
			continue
		}
		rated := len(r.page.CandidatesOnRow(rw.Index, doc.Percent)) > 0
		if mentionsCashDiscount(rw.Text) || locale.Has("payment deadlines", rw.Text) && !MentionsWithholding(rw.Text) && !MentionsAdvance(rw.Text) &&
			(rated && !taxes.HasKeyword(rw.Text) || locale.Has("discounts", rw.Text)) {
			out = append(out, rw)
		}
	}
	return out
}

// isDiscountedFrom reports whether c is the amount full, in hundredths, less the discount that the row offer
// grants. The offer may state a percentage of the full or net amount, the discount, or c itself.
func (r *Reader) isDiscountedFrom(full int64, c page.Candidate, offer *layout.Row) bool {
	discount := full - c.Minor()
	if c.Minor() <= 0 || discount <= page.MaxTwin || discount > (full+1)/(taxes.Whole/maxCashDiscount)+1 || r.page.IsRounding(full, c.Minor()) {
		return false
	}
	if r.isOtherDeduction(discount) {
		return false
	}
	return slices.ContainsFunc(r.page.ByRow[offer.Index], func(o page.Candidate) bool {
		if o.Type == doc.Percent {
			rate := value.Hundredths(o.Value)
			return value.Abs(full*rate/taxes.Whole-discount) <= 1 || value.Abs(r.net.minor()*rate/taxes.Whole-discount) <= 1
		}
		return o.Type == doc.Money && (o.Decimals > 0 && value.Abs(o.Minor()) == discount ||
			o.Value == c.Value && !locale.Has("whole sum", r.textBefore(o)) && !r.isPrintedElsewhere(o))
	})
}

// isOtherDeduction reports whether amount, in hundredths, is printed as a payment or a withheld amount.
func (r *Reader) isOtherDeduction(amount int64) bool {
	places := slices.Concat(r.page.Places(doc.Money, r.page.FormatAmount(amount)), r.page.Places(doc.Money, r.page.FormatAmount(-amount)))
	return slices.ContainsFunc(places, func(c page.Candidate) bool {
		text := r.textBefore(c)
		return !mentionsCashDiscount(text) && !locale.Has("payment deadlines", text) && (MentionsAdvance(text) || MentionsWithholding(text) || r.language.MayHave("paid stamps", text))
	})
}

// HasDiscountedDue reports whether an amount after an early payment discount is labelled as the amount due, on a
// row that does not name the discount. The buyer may then be expected to pay either amount. It is valid after
// Reconcile.
func (r *Reader) HasDiscountedDue() bool {
	return slices.ContainsFunc(r.labelled(r.checks.Due), func(c page.Scored) bool {
		return r.discounted[c.Value] && !mentionsCashDiscount(r.rowText(c.Candidate))
	})
}

// isPrintedElsewhere reports whether the amount c also appears on a row that offers no early payment discount.
func (r *Reader) isPrintedElsewhere(c page.Candidate) bool {
	return slices.ContainsFunc(r.page.Places(doc.Money, c.Value), func(o page.Candidate) bool { return o.Row != c.Row && !mentionsCashDiscount(r.rowText(o)) })
}

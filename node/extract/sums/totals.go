package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// totalsBlock holds the amounts that lead from an invoice's subtotal to its total, in whatever order they are printed.
type totalsBlock struct {
	// subtotal is the printed subtotal, or the line items if there is none.
	subtotal block
	// adjustments are discounts and surcharges, withheld are payments and other deductions that reduce only the amount
	// due, and rated are amounts that are labelled only with a name and a percentage.
	adjustments, taxes, rated, withheld block
}

// applyTotalsBlock sets the net amount and the tax of an invoice whose amounts do not add up yet, from the rows between
// its subtotal and its total. There, freight may follow the tax, and taxes may be named only by place and rate.
func (r *Reader) applyTotalsBlock() {
	if !r.isInvoice() || !r.gross.hasValue() || r.totalsAddUp() && (r.tax.minor() < 0) == (r.net.minor() < 0) {
		return
	}
	for _, b := range r.findBlocks() {
		for k, e := range b {
			isTotal := e.Value == r.gross.best().Value
			if !isTotal && e.Value != r.due.best().Value {
				r.applyTaxesAfterTotal(b[:k], e)
				continue
			}
			if t, ok := r.readTotalsBlock(b[:k], e.Minor()); ok && (isTotal || len(t.withheld) > 0) {
				r.setTotals(t, e)
				return
			}
		}
	}
}

// applyTaxesAfterTotal makes closing the total if the amount that was taken for the total is only the subtotal from
// which the entries in above lead to closing: "Total", "CGST", "SGST", "Net amount".
func (r *Reader) applyTaxesAfterTotal(above block, closing entry) {
	isTotal := func(e entry) bool { return e.Value == r.gross.best().Value }
	if closing.Minor() <= r.gross.minor() || closing.label == "" || !slices.ContainsFunc(above, isTotal) {
		return
	}
	if t, ok := r.readTotalsBlock(above, closing.Minor()); ok && len(t.withheld) == 0 && len(t.taxes) > 0 && t.subtotal.sum() == r.gross.minor() {
		r.setExactly(r.gross, closing.Candidate)
		r.setTotals(t, closing)
	}
}

// readTotalsBlock classifies the entries at the end of above until it reaches the subtotal that they lead from to
// total, in hundredths. It returns false if an entry is unexplained, or none is a tax.
func (r *Reader) readTotalsBlock(above block, total int64) (t totalsBlock, ok bool) {
	zeroTax, slack := block(nil), int64(0)
	for k := len(above) - 1; k >= max(0, len(above)-maxTerms); k-- {
		e, into, deduction := above[k], &t.adjustments, false
		if len(t.taxes)+len(t.rated) == 0 && len(t.adjustments) > 0 {
			t.taxes = zeroTax
		}
		switch taxed := len(t.taxes)+len(t.rated) > 0; {
		case value.Abs(e.Minor()-total) <= slack && taxed:
			t.subtotal = block{e}
			return t, r.isConsistent(t)
		case e.Minor() == 0:
			if taxes.HasKeyword(e.label) {
				zeroTax = block{e}
			}
			continue
		case len(t.taxes) > 0 && r.isPriced(e) && !taxes.HasKeyword(e.label) && above[:k+1].tailWithSum(total) != nil:
			t.subtotal = above[:k+1].tailWithSum(total)
			return t, r.isConsistent(t)
		case !taxed && r.page.IsRounding(total, total-e.Minor()) && locale.Has("rounding", e.label):
			total, slack = total-e.Minor(), 1 // the rounding may be that of unrounded taxes
			continue
		case r.isPriced(e), locale.Has("tax free", e.label):
			return t, false
		case taxes.HasKeyword(e.label) && !MentionsWithholding(e.label) && !locale.Has("with or without", e.label):
			into, deduction = &t.taxes, locale.HasPrefix("less", e.label)
		case taxes.TakenStart.MatchString(e.label):
			deduction = true
		case taxes.IsFreight(e.label) || taxes.AddedStart.MatchString(e.label) || isNamedFee(e.label):
		case MentionsWithholding(e.label):
			into, deduction = &t.withheld, true
		case len(r.page.CandidatesOnRow(e.Row, doc.Percent)) == 1 && e.Minor() > 0 && !taxes.IsServiceCharge(e.label):
			into = &t.rated
		case e.Minor() < 0 && (taxed || zeroTax != nil) && !isPayment(e.label): // a discount under any name precedes the tax
		case len(t.taxes)+len(t.rated)+len(t.adjustments) == 0 && (e.Minor() < 0 || isPayment(e.label) || locale.HasPrefix("less", e.label)):
			into, deduction = &t.withheld, true
		default:
			return t, false
		}
		if deduction && e.Minor() > 0 {
			e = e.negated()
		}
		*into, total = slices.Insert(*into, 0, e), total-e.Minor()
	}
	return t, false
}

// isNamedFee reports whether label names a surcharge on this invoice. A fee for late payment concerns an earlier one.
func isNamedFee(label string) bool {
	return taxes.EndsInFee(label) && !locale.Has("late fees", label) && !locale.Has("overdue", label) &&
		!locale.Has("other invoices", label) && !locale.Has("left to pay", label) && !locale.Has("sums", label) && !isPayment(label)
}

// isPayment reports whether label names a payment or an advance.
func isPayment(label string) bool { return MentionsAdvance(label) || locale.Has("payments", label) }

// isConsistent reports whether the taxes of t are plausible for its net amount. An amount that only has a percentage
// must be that share of the subtotal or net amount, and counts as a tax only beside another.
func (r *Reader) isConsistent(t totalsBlock) bool {
	net, tax := t.subtotal.sum()+t.adjustments.sum(), t.taxes.sum()+t.rated.sum()
	return net > 0 && tax >= 0 && taxes.IsPlausible(tax, net) && (len(t.rated) == 0 || len(t.rated)+len(t.taxes) > 1) &&
		!slices.ContainsFunc(t.rated, func(e entry) bool {
			rate := r.page.CandidatesOnRow(e.Row, doc.Percent)[0]
			return !taxes.IsTaxOn(rate, net, e.Minor()) && !taxes.IsTaxOn(rate, t.subtotal.sum(), e.Minor())
		})
}

// setTotals sets the amount fields from t, which adds up to closing. Withheld amounts reduce only the amount due.
func (r *Reader) setTotals(t totalsBlock, closing entry) {
	net, tax := slices.Concat(t.subtotal, t.adjustments), slices.Concat(t.taxes, t.rated)
	r.setExactly(r.base, t.subtotal.candidates()...)
	r.base.proven = false // until deriveAdjustments has added up the discounts and charges
	r.setExactly(r.net, net.candidates()...)
	r.setExactly(r.tax, tax.candidates()...)
	r.gross.list[0].Score, r.gross.proven = max(r.gross.best().Score, summedScore), true
	if len(t.withheld) > 0 {
		if tax.sum() == 0 {
			tax = nil
		}
		r.setExactly(r.gross, slices.Concat(net, tax).candidates()...)
		r.setExactly(r.due, closing.Candidate)
		r.due.proven = false
		if paid := slices.DeleteFunc(slices.Clone(t.withheld), func(e entry) bool { return !isPayment(e.label) }); len(paid) > 0 {
			r.setExactly(r.paid, paid.negated().candidates()...)
		}
	}
	if len(t.rated) > 0 && (len(t.taxes) > 0 || slices.ContainsFunc(t.rated, r.namesPlace)) {
		r.LocalTaxes = tax.sum()
	}
}

// namesPlace reports whether the label of e is the town of an address in the document, as in "Chicago (1.25%)" and
// "Chicago, IL 60638".
func (r *Reader) namesPlace(e entry) bool {
	const postcodeDigits = 5
	names := func(town string) bool { return len(town) > 3 && strings.Contains(value.Squash(e.label), town) }
	return slices.ContainsFunc(r.page.Layout.Rows[:min(e.Row, maxDetails)], func(rw *layout.Row) bool {
		return slices.ContainsFunc(rw.Cells, func(c layout.Span) bool {
			town, rest, _ := strings.Cut(rw.TextOf(c), ",")
			digits, _ := value.Counts(rest)
			return digits >= postcodeDigits && names(value.Squash(town))
		})
	})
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

package fields

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/learned/template"
	"github.com/recto-edge/recto/internal/extract/rules/page"
	"github.com/recto-edge/recto/internal/extract/rules/validate"
	"github.com/recto-edge/recto/node/doc"
)

// currencyUnit is one unit of a currency in hundredths. Smaller differences are rounding.
const currencyUnit = 100

// doubtTotal records on the total of an invoice that another amount may be the total. It returns the terms of the total
// that may be arrears, which the final check treats as loose amounts. fs are the final fields, and reading is nil if no
// template was used.
func (r *reader) doubtTotal(fs []doc.Field, reading *template.Reading) []page.Candidate {
	i := slices.IndexFunc(fs, func(f doc.Field) bool { return isTotal(r.specOf(f)) })
	if i < 0 || !r.isInvoice() {
		return nil
	}
	r.found = fs
	total := fs[i]
	var near []template.Amount
	if reading != nil && !reading.AmountsYielded {
		near = r.match.AmountsNear(total.Value, r.extractedField(r.checks.Due).Value)
	}
	if r.ignoresDeduction(total, near) || r.ignoresLargerTotal(total, reading) ||
		slices.ContainsFunc(r.possibleReductions(total), func(c page.Candidate) bool { return !isKnownAmount(c, near) }) {
		accept.Record(&fs[i], accept.OtherAmountDue)
	}
	return r.findOpenTerms(total, near, reading)
}

// isKnownAmount reports whether a confirmed invoice had an amount under the label of c, which is among near.
func isKnownAmount(c page.Candidate, near []template.Amount) bool {
	return slices.ContainsFunc(near, func(a template.Amount) bool { return a.Known && a.Row == c.Row && a.At.Overlaps(c.At) })
}

// ignoresDeduction reports whether the page continues the amount due with a deduction and a remainder. A label
// does not count if the supplier's confirmed invoices had it and were due in full.
func (r *reader) ignoresDeduction(total doc.Field, near []template.Amount) bool {
	due := r.extractedField(r.checks.Due)
	if due.Name == "" {
		due = total
	}
	return slices.ContainsFunc(r.sums.DeductionsBelow(minorUnits(due), r.isExtractedAmount), func(c page.Candidate) bool {
		return !isKnownAmount(c, near) || slices.ContainsFunc(r.match.Samples, func(s *template.Sample) bool {
			return s.Value(due.Name) != "" && value.Hundredths(s.Value(total.Name))-value.Hundredths(s.Value(due.Name)) >= currencyUnit
		})
	})
}

// possibleReductions returns the deductions between total and the amount due that may be discounts or commissions. The
// amount due would then be the total.
func (r *reader) possibleReductions(total doc.Field) []page.Candidate {
	return r.sums.PossibleReductions(minorUnits(total), minorUnits(r.extractedField(r.checks.Due)))
}

// ignoresLargerTotal reports whether an amount that exceeds total, and that no field or sum accounts for, stands where
// the confirmed invoices had their total or their amount due. reading is nil if no template was used.
func (r *reader) ignoresLargerTotal(total doc.Field, reading *template.Reading) bool {
	return reading != nil && slices.ContainsFunc(reading.Payable, func(amount int64) bool {
		return value.Abs(amount) >= value.Abs(minorUnits(total))+currencyUnit && !r.isExtractedAmount(amount) &&
			amount != minorUnits(r.extractedField(r.checks.Due)) && !r.isDiscountedItem(amount, total)
	})
}

// isDiscountedItem reports whether amount, in hundredths, is printed only as a line item of an invoice whose net amount
// and tax add up to total. Such an item exceeds the total if another item is a discount.
func (r *reader) isDiscountedItem(amount int64, total doc.Field) bool {
	net, tax, _ := r.netTaxGross()
	places := r.page.Places(doc.Money, r.page.FormatAmount(amount))
	return minorUnits(tax) != 0 && minorUnits(net)+minorUnits(tax) == minorUnits(total) && !r.isTaxSumCircular() && len(places) > 0 &&
		!slices.ContainsFunc(places, func(c page.Candidate) bool { return !r.sums.IsLineItem(c) })
}

// isExtractedAmount reports whether amount, in hundredths and with either sign, is in the tax table or is the value of
// a field that has passed a check.
func (r *reader) isExtractedAmount(amount int64) bool {
	is := func(n int64) bool { return value.Abs(value.Abs(n)-value.Abs(amount)) < currencyUnit }
	for _, x := range r.taxes.Find() {
		if is(x.Basis.Minor()) || is(x.Amount.Minor()) || is(x.Basis.Minor()+x.Amount.Minor()) {
			return true
		}
	}
	return slices.ContainsFunc(r.found, func(f doc.Field) bool {
		checked := isTotal(r.specOf(f)) || isConfirmed(f) || slices.Contains(f.Checks, validate.Sum)
		return f.Type == doc.Money && checked && is(minorUnits(f))
	})
}

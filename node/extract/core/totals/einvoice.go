package totals

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// The flat fields that only e-invoices have.
const (
	fieldSplitPayment     = "split_payment_total"
	fieldGrossAdjustment  = "gross_adjustment"
	fieldGrossWithholding = "gross_withholding"
	fieldDueAdjustment    = "due_adjustment"
	fieldRounding         = "rounding"
	fieldThirdParty       = "third_party_total"
	fieldPayments         = "paid_total"
)

// statedGrossTerms returns the terms by which an e-invoice explains its total: an amount such as stamp duty, and then
// the withheld tax.
func (v invoice) statedGrossTerms() ([]term, bool) {
	adjustment, withheld := v.amount(fieldGrossAdjustment), -v.amount(fieldGrossWithholding)
	if adjustment == 0 {
		return nil, false
	}
	if v.Field(fieldGrossWithholding) == nil {
		withheld, _ = v.parse(v.Inferred.GrossWithholding)
		withheld = -withheld
	}
	other := term{doc.TotalChargeAfterTax, fieldGrossAdjustment, adjustment - withheld}
	if value.Abs(other.amount) <= MaxRounding {
		other.role = doc.TotalRounding
	} else if other.amount*v.sign < 0 {
		other.role = doc.TotalDiscountAfterTax
	}
	return []term{other, {doc.TotalWithholding, FieldWithholding, withheld}}, true
}

// withoutWithheld returns terms without the part of the withheld tax that the total has deducted already.
func withoutWithheld(terms []term, deducted int64) []term {
	if i := slices.IndexFunc(terms, func(t term) bool { return t.role == doc.TotalWithholding }); i >= 0 {
		if value.Abs(terms[i].amount) <= value.Abs(deducted) {
			return slices.Delete(terms, i, i+1)
		}
		terms[i].amount -= deducted
	}
	return terms
}

// statedDueTerms returns the terms by which an e-invoice explains the part rest of its amount due. It returns false if
// the e-invoice has no such terms, or if they no longer lead to the amount due.
func (v invoice) statedDueTerms(rest int64) ([]term, bool) {
	rounding, adjustment := v.amount(fieldRounding), v.amount(fieldDueAdjustment)+v.amount(fieldThirdParty)
	addsUp := v.gross-v.amount(FieldPaid)+rounding+adjustment == v.amount(FieldDue)
	if rounding == 0 && adjustment == 0 || !addsUp {
		return nil, false
	}
	other, payments := term{doc.TotalCredit, fieldDueAdjustment, rest - rounding}, v.deduction(fieldPayments)
	switch {
	case other.amount*v.sign > 0: // such as an amount that the supplier collects for a third party
		other.role = doc.TotalUnknown
	case payments != 0 && value.Abs(other.amount) >= value.Abs(payments):
		other.role = doc.TotalPayment
	case v.lacksLines() && other.amount == v.deduction(FieldTax): // a split payment
		other.role = doc.TotalWithholding
	}
	return []term{{doc.TotalRounding, fieldRounding, rounding}, other}, true
}

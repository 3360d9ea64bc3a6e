package booking

import (
	"github.com/recto-edge/recto/node/doc"
)

// deduction classifies what an invoice deducts from its total. Withholding tax and split payment VAT are no deduction,
// because the buyer still pays them.
type deduction int

const (
	noDeduction deduction = iota
	// itemised is an amount that an e-invoice lists apart from payments, such as a retention or a credit balance. It is
	// not declared as a deposit, but may be one if the supplier has invoiced a deposit.
	itemised
	partPaid
	fullyPaid
)

// deductionOf returns what the invoice v deducts. booked is its total before withheld taxes, in cents.
func deductionOf(v Invoice, booked int64) deduction {
	cents := func(name string) int64 {
		n, _ := doc.Cents(v.FieldOrZero(name).Value)
		return n
	}
	stated, _ := doc.Cents(v.Facts.Gross)
	withholding, split, adjustment := cents("withholding_total"), cents("split_payment_total"), cents("due_adjustment")
	withheld := max(withholding+split-(booked-stated), 0) // the taxes that the stated total does not deduct

	paid := max(cents("prepaid_total"), -cents("prepaid_total"))
	if due, ok := doc.Cents(v.FieldOrZero("due_total").Value); paid == 0 && ok && v.FieldOrZero("due_total").Accepted {
		if payments := cents("paid_total"); payments > 0 && stated-due >= payments {
			adjustment = 0 // it includes these payments
		}
		if gap := stated + adjustment + cents("previous_balance") - due; gap > maxRounding {
			paid = gap
		}
	}
	if adjustment == 0 && withheld > 0 && (paid == withheld || booked == stated && (paid == withholding || paid == split)) {
		return noDeduction // EN 16931 has no withholding tax, so issuers state it as a prepayment
	}
	// Version 0.9.0 did not store the split payment, which usually is all of the VAT.
	switch other := -adjustment - withheld; {
	case paid != 0 && (paid == stated || paid == stated-withheld):
		return fullyPaid
	case paid != 0:
		return partPaid
	case other > maxRounding && other != cents("tax_total"):
		return itemised
	}
	return noDeduction
}

package booking

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/internal/derive"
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

// settle divides the total into what is withheld, prepaid and due. A stated amount due takes precedence, because a
// prepayment is not always printed. If the supplier rounded that amount instead of the total, the total follows it.
func (b *Booking) settle(v Invoice) {
	sign := int64(1)
	if b.Total < 0 {
		sign = -1
	}
	withheld, inTotal := v.size("withholding_total")+v.size("split_payment_total"), int64(0)
	if stated, ok := v.parse(v.Facts.Gross); ok {
		inTotal = abs(b.Total) - abs(stated)
		withheld = max(withheld, inTotal)
	}
	b.Withheld, b.Prepaid = sign*withheld, sign*v.size("prepaid_total")
	due, hasDue := v.statedDue()
	if hasDue {
		if sign < 0 {
			due = -abs(due)
		}
		d := due - b.Due()
		isRounding := b.Rounding == 0 && (due != 0 || b.Prepaid != 0) && v.size("due_adjustment") == 0 || abs(d) == v.size("rounding")
		if abs(d) <= maxRounding && isRounding && b.Problem == "" {
			b.Total, b.Rounding = b.Total+d, b.Rounding+d
		}
		b.Withheld = sign * min(withheld, max(sign*(b.Total-due), 0)) // some amounts due do not deduct the withheld tax
		b.Prepaid = b.Total - b.Withheld - due
	}
	if sign > 0 {
		b.deducted = b.classifyPrepaid(v, b.Withheld-inTotal)
	}
}

// classifyPrepaid returns what b.Prepaid consists of. withheld is the tax that only the amount due deducts.
func (b *Booking) classifyPrepaid(v Invoice, withheld int64) deduction {
	var other int64 // the part that an e-invoice lists apart from payments
	adjustment, _ := v.parse(v.Value("due_adjustment"))
	if payments := v.size("paid_total"); adjustment != 0 && (payments == 0 || b.Prepaid < payments) {
		other = -adjustment - withheld
	}
	// A stated prepayment counts even if the amount due ignores it. EN 16931 has no withholding tax, so issuers state
	// that as a prepayment.
	stated := v.size("prepaid_total")
	isStated := stated != 0 && (adjustment != 0 || stated != withheld)
	switch paid := b.Prepaid - other; {
	case paid > 0 && paid == b.Total-b.Withheld, isStated && stated == b.Total:
		return fullyPaid
	case paid > maxRounding, isStated:
		return partPaid
	case other > maxRounding && other != v.size("tax_total"): // version 0.9.0 did not store the split payment, which usually is all of the VAT
		return itemised
	}
	return noDeduction
}

// size returns the amount of a field without its sign.
func (v Invoice) size(field string) int64 { return abs(v.Amount(field)) }

// statedDue returns the amount due that the invoice states, without the balance of earlier invoices, which are payable
// on their own. A derived amount states nothing, unless it is zero because the invoice is marked as paid.
func (v Invoice) statedDue() (int64, bool) {
	due, ok := v.parse(v.Value("due_total"))
	if !ok || due != 0 && derive.IsDerived(v.FieldOrZero("due_total")) || v.HasSupersededDue() {
		return 0, false
	}
	balance, _ := v.parse(v.Value("previous_balance"))
	return due - balance, true
}

// HasSupersededDue reports whether the amount due repeats a total that a reviewer has corrected, and nothing explains
// the difference. A lower amount due may follow a prepayment. A slightly different one is rounded if both are printed.
func (v Invoice) HasSupersededDue() bool {
	gross, due := v.FieldOrZero("gross_total"), v.FieldOrZero("due_total")
	isFormerTotal := slices.ContainsFunc(gross.Alternatives, func(a doc.Alternative) bool { return a.Value == due.Value })
	if gross.Source != doc.FromPerson || !isFormerTotal || due.Source == doc.FromXML || v.size("due_total") == 0 || v.size("previous_balance") != 0 {
		return false
	}
	excess := v.size("due_total") - v.size("gross_total")
	return excess > maxRounding || excess != 0 && abs(excess) <= maxRounding && gross.Box == nil && due.Source != doc.FromPerson
}

package booking

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/invoicekind"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// An invoice that deducts a payment is booked in full, and the accounting system settles the payment against it. If the
// payment had an invoice of its own, that would book its expense and its tax twice. This file finds such invoices.

// deductsInvoice reports whether the label of a payment on v names another invoice.
func deductsInvoice(v Invoice) bool {
	return slices.ContainsFunc(v.Totals, func(l doc.TotalLine) bool {
		has := func(list locale.Kind) bool { return locale.Has(list, l.Label) }
		return l.Role == doc.TotalPayment && (has("advance invoices") || has("part invoices") || has("billed before") ||
			has("invoices") && value.HasDigit(l.Label) && !strings.Contains(l.Label, v.Facts.Number))
	})
}

// partPaymentsOf returns paid, the sum of the payments on v, followed by each printed payment.
func partPaymentsOf(v Invoice, paid int64) []int64 {
	amounts := []int64{paid}
	for _, l := range v.Totals {
		if cents, ok := doc.Cents(l.Amount); ok && l.Role == doc.TotalPayment {
			amounts = append(amounts, value.Abs(cents))
		}
	}
	return amounts
}

// deposit identifies the invoices of a supplier that may have billed a payment: those with a total of cents or, if cents
// is 0, all advance invoices.
type deposit struct {
	supplier string
	cents    int64
}

// billedDeposits returns the deposits that e may be the invoice for. Many are headed like any other invoice.
func (e *Entry) billedDeposits() []deposit {
	switch {
	case e.kind == invoicekind.Advance:
		return []deposit{{e.Supplier, 0}}
	case e.kind == invoicekind.Invoice && e.cents > 0:
		return []deposit{{e.Supplier, e.cents}}
	}
	return nil
}

// deductedDeposits returns the deposits that e may deduct.
func (e *Entry) deductedDeposits() (deposits []deposit) {
	if !e.prepaid || e.kind == invoicekind.Advance {
		return nil
	}
	for _, cents := range e.partPayments {
		deposits = append(deposits, deposit{e.Supplier, cents})
	}
	return append(deposits, deposit{e.Supplier, 0})
}

// checkDeposits leaves out the invoices that deduct a payment which their supplier may have invoiced, and the deposits
// that an exported invoice of the same or a later date may already include.
func checkDeposits(entries []*Entry) {
	isBilled, lastDeducted := map[deposit]bool{}, map[deposit]string{}
	for _, e := range entries {
		for _, d := range e.billedDeposits() {
			isBilled[d] = true
		}
		for _, d := range e.deductedDeposits() {
			if e.exported {
				lastDeducted[d] = max(lastDeducted[d], e.issued)
			}
		}
	}
	for _, e := range entries {
		if slices.ContainsFunc(e.deductedDeposits(), func(d deposit) bool { return isBilled[d] }) {
			e.LeaveOut(DepositDeducted)
		}
		for _, d := range e.billedDeposits() {
			if date, ok := lastDeducted[d]; ok && e.issued <= date {
				e.LeaveOut(FinalExported)
			}
		}
	}
}

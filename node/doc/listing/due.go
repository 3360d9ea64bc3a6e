package listing

import (
	"cmp"

	"github.com/recto-edge/recto/node/doc"
)

// reducedAmountDue returns the amount due that r states, if part or all of payable is settled, and otherwise "". An
// amount due above the total includes earlier invoices, which count on their own.
func reducedAmountDue(r *doc.Result, payable string) string {
	total, ok := doc.Thousandths(payable)
	var stated string
	switch {
	case !ok:
		return ""
	case r.Payment != nil && r.Payment.Amount != "":
		stated = r.Payment.Amount
	case r.Field("due_total") != nil: // reports also estimate unverified and older invoices
		stated = r.Field("due_total").Value
	}
	switch due, ok := doc.Thousandths(stated); {
	case !ok:
		return ""
	case due == 0 || due < 0 && total > 0:
		return "0.00"
	case due > 0 && due < total:
		return stated
	}
	return ""
}

// Outstanding returns the amount that remains to be paid according to the document, negative for a credit note. It
// returns "" if the document is not payable, states that nothing is due, or was decided without its payment questions.
func (e Entry) Outstanding() string {
	amount := cmp.Or(e.AmountDue, e.Payable)
	if n, ok := doc.Thousandths(amount); ok && n == 0 || e.PaymentUnchecked {
		return ""
	}
	return amount
}

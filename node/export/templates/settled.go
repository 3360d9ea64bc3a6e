package templates

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/result/booking"
)

// Settled is the reason why a file of open bills leaves out a bill that is paid or collected by direct debit.
const Settled booking.Reason = accounting.ReasonSettled

// SeparatesSettled reports whether t keeps settled bills in a file of their own. It does if its destination imports
// bills, but no column can show that a bill must not be transferred.
func SeparatesSettled(t accounting.ExportTemplate) bool {
	return HasBillLines(t) && t.Destination != "" && !slices.ContainsFunc(t.Columns, func(c accounting.TemplateColumn) bool {
		return c.Source == amountDueSource || c.Source == methodSource
	})
}

// IsSettled reports whether r is a finished invoice that nobody is to transfer.
func IsSettled(r doc.Record) bool {
	p := booking.PaymentOf(r, false)
	return r.State == doc.StateDone && p != nil && p.Method != doc.PayByTransfer
}

// CheckBills returns an error unless t can write the selected bills. Errors: Invalid.
func CheckBills(t accounting.ExportTemplate, bills doc.Bills) error {
	switch {
	case bills != "" && bills != doc.BillsOpen && bills != doc.BillsSettled:
		return doc.Errorf(doc.Invalid, "unknown selection of bills %q: use open or settled", bills)
	case bills == doc.BillsSettled && !SeparatesSettled(t):
		return doc.Errorf(doc.Invalid, "this export has no separate file of settled bills: use a template such as xero, or omit the selection of bills")
	}
	return nil
}

// BillsFileStem is like FileStem for the file with the selected bills.
func BillsFileStem(t accounting.ExportTemplate, bills doc.Bills) string {
	if bills == doc.BillsSettled {
		return FileStem(t) + "-" + string(bills)
	}
	return FileStem(t)
}

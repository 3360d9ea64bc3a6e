package templates

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/result/booking"
)

// The reasons why the file of open bills leaves out a bill.
const (
	Settled booking.Reason = accounting.ReasonSettled // paid, or collected by direct debit
	Manual  booking.Reason = accounting.ReasonManual  // another amount is due, or another account is to be paid
)

func hasColumn(t accounting.ExportTemplate, source string) bool {
	return slices.ContainsFunc(t.Columns, func(c accounting.TemplateColumn) bool { return c.Source == source })
}

// SeparatesBills reports whether t divides its bills among several files. It does if its destination imports bills, but
// its columns cannot show both what to transfer and to which account.
func SeparatesBills(t accounting.ExportTemplate) bool {
	return HasBillLines(t) && t.Destination != "" && !(hasColumn(t, amountDueSource) && hasColumn(t, accountSource))
}

// FileOf returns the file of t in which r belongs. A finished invoice is an open bill only if it is right to pay its total
// to the supplier's usual account, or a column of t shows the difference.
func FileOf(t accounting.ExportTemplate, r doc.Record) doc.Bills {
	p := booking.PaymentOf(r, false)
	if !SeparatesBills(t) || r.State != doc.StateDone || p == nil {
		return doc.BillsOpen
	}
	showsAmount := hasColumn(t, amountDueSource)
	switch {
	case p.Method != doc.PayByTransfer && (showsAmount || hasColumn(t, methodSource)):
		return doc.BillsOpen
	case p.Method != doc.PayByTransfer:
		return doc.BillsSettled
	case !showsAmount && booking.Of(booking.NewInvoice(r.Result)).HasOtherAmount(), !hasColumn(t, accountSource) && booking.HasOtherPayee(r):
		return doc.BillsManual
	}
	return doc.BillsOpen
}

// FindManual returns the bills among decided that are manual for t because of another bill, whatever FileOf returns.
func FindManual(t accounting.ExportTemplate, decided []*booking.Entry) map[doc.ID]bool {
	if !SeparatesBills(t) || hasColumn(t, accountSource) {
		return nil
	}
	return booking.FindChangedAccounts(decided)
}

// ReasonForFile returns the reason why the file of open bills leaves out a bill of the given file, or "".
func ReasonForFile(file doc.Bills) booking.Reason {
	return map[doc.Bills]booking.Reason{doc.BillsSettled: Settled, doc.BillsManual: Manual}[file]
}

// CheckBills returns an error unless t can write the selected bills. Errors: Invalid.
func CheckBills(t accounting.ExportTemplate, bills doc.Bills) error {
	switch {
	case bills == "" || bills == doc.BillsOpen:
	case ReasonForFile(bills) == "":
		return doc.Errorf(doc.Invalid, "unknown selection of bills %q: use open, settled or manual", bills)
	case !SeparatesBills(t):
		return doc.Errorf(doc.Invalid, "this export has no separate files of bills: use a template such as xero, or omit the selection of bills")
	}
	return nil
}

// BillsFileStem is like FileStem for the file with the selected bills.
func BillsFileStem(t accounting.ExportTemplate, bills doc.Bills) string {
	if ReasonForFile(bills) != "" {
		return FileStem(t) + "-" + string(bills)
	}
	return FileStem(t)
}

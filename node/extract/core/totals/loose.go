package totals

import "github.com/recto-edge/recto/node/doc"

// LineAt returns the line with which the calculation of r counts the loose amount a, or a zero line.
func LineAt(r *doc.Result, a doc.LooseAmount) doc.TotalLine {
	for _, l := range r.Totals {
		if l.Box != nil && a.IsAt(l.Page, *l.Box) && l.Role != doc.TotalUnexplained && l.Role != doc.TotalNote {
			return l
		}
	}
	return doc.TotalLine{}
}

// RolesInsteadOf returns the roles that can replace the assumed role of the loose amount a of r. There are none if the
// total or the tax is negative, because a sign then does not show whether the amount is added or deducted.
func RolesInsteadOf(r *doc.Result, a doc.LooseAmount) []doc.TotalRole {
	switch {
	case newInvoice(r).gross <= 0 || a.AssumedRole == doc.TotalTax && a.Negative:
		return nil
	case a.AssumedRole == doc.TotalTax:
		return []doc.TotalRole{doc.TotalCharge, doc.TotalArrears}
	case a.AssumedRole == doc.TotalDiscount:
		return []doc.TotalRole{doc.TotalPayment, doc.TotalCredit}
	case a.Negative:
		return []doc.TotalRole{doc.TotalPayment, doc.TotalCredit, doc.TotalDiscountAfterTax}
	}
	return []doc.TotalRole{doc.TotalCharge}
}

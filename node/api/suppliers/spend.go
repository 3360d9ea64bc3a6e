package suppliers

import (
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/ui"
)

// SpendReader adds up the finished invoices of a supplier.
type SpendReader interface {
	// Spend returns the totals by currency and the latest invoice date, or "".
	Spend(id string) (totals []listing.Total, lastIssued string)
}

// spendView returns the number, totals and latest date of a supplier's finished invoices.
func (h handlers) spendView(id string) ui.SupplierSpend {
	totals, lastIssued := h.books.Spend(id)
	view := ui.SupplierSpend{LastIssued: lastIssued}
	for _, t := range totals {
		view.Invoices += t.Documents
		view.Totals = append(view.Totals, ui.Money{Amount: t.Amount, Currency: t.Currency})
	}
	return view
}

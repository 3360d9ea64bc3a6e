package suppliers

import "github.com/recto-edge/recto/node/doc/listing"

// Spend adds up the finished invoices and credit notes of a supplier by currency, and returns the latest invoice date,
// or "". Documents that request no payment, such as pro forma invoices, are left out, as in the totals of a list.
func (b *Service) Spend(id string) (totals []listing.Total, lastIssued string) {
	type payment struct{ amount, currency string }
	var payments []payment
	b.read(b.known.Load(), func(d *directory) {
		for _, p := range d.profilesOf(d.resolve(id)) {
			for _, invoice := range p.invoices {
				if invoice.payable != "" {
					payments, lastIssued = append(payments, payment{invoice.payable, p.currency}), max(lastIssued, invoice.issued)
				}
			}
		}
	})
	var sum listing.Totals
	for _, p := range payments { // outside the lock, which delays applying the document log
		sum.Add(p.amount, p.currency)
	}
	return sum.List(), lastIssued
}

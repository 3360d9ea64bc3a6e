package invoicetest

import (
	"math/rand/v2"
	"slices"
)

// The features of a Sequence. All but PrintsDue are a sentence below the totals.
const (
	PaidInFull     Feature = "paid in full"
	PaidByCard     Feature = "paid by card"
	CashOnDelivery Feature = "cash on delivery"
	OffersPayPal   Feature = "offers PayPal"
	NotYetPaid     Feature = "not yet paid"
	EarlierPaid    Feature = "earlier invoice paid"
	PrintsDue      Feature = "total repeated as the amount due"
)

var (
	paidFeatures   = []Feature{PaidInFull, PaidByCard, CashOnDelivery}
	unpaidFeatures = []Feature{Plain, OffersPayPal, NotYetPaid, EarlierPaid}
)

// IsPaid reports whether v states that it is settled without a transfer.
func (v *Invoice) IsPaid() bool { return slices.ContainsFunc(paidFeatures, v.Has) }

// Sequence returns four invoices of supplier n in one layout, all with its bank account. The first two have the feature
// first. A paid and an unpaid invoice follow in random order.
func Sequence(random *rand.Rand, n int, first Feature) (invoices []*Invoice) {
	s := NewSupplier(random, n)
	s.cellFormat, s.labels["closing"] = "#,##0.00", "" // a closing may request a transfer
	layout := pick(random, nil, []Feature{PrintsDue}, []Feature{PrintsDue})
	later := []Feature{pick(random, paidFeatures...), pick(random, unpaidFeatures...)}
	k := random.IntN(2)
	for _, f := range []Feature{first, first, later[k], later[1-k]} {
		invoices = append(invoices, s.issue(random, &Invoice{Features: append([]Feature{f}, layout...)}))
	}
	return invoices
}

// addSettlement adds to c the sentence about whether v is paid, if v has one.
func (v *Invoice) addSettlement(c *content) {
	for _, f := range slices.Concat(paidFeatures, unpaidFeatures) {
		if sentence := v.Supplier.wording.Sentences[f]; v.Has(f) && sentence != "" {
			c.notes = append(c.notes, sentence)
		}
	}
}

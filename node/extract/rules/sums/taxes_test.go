package sums

import (
	"testing"

	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/rules/items"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
)

// TestNetSumSmallerThanItsTax: where discounts and charges have come to an amount by chance that the tax cannot be of, the net sum
// is what the tax leaves of the total.
func TestNetSumSmallerThanItsTax(t *testing.T) {
	t.Parallel()
	invoice := fixturetest.Type(t, "invoice")
	p := page.New(fixturetest.Lines("Surcharge|1.00", "Goods|100.00", "VAT|4.90", "Total|104.90"), invoice, nil, false)
	ts := taxes.New(p)
	r := New(p, ts, items.New(p, ts))
	r.initFields(invoice, make([][]page.Scored, len(invoice.Fields)))
	for f, n := range map[*amountField]int64{r.net: 100, r.tax: 490, r.gross: 10490} {
		f.proven = r.promoteAmount(f, n)
	}
	if r.deriveTaxes(); r.net.minor() != 10000 || r.tax.minor() != 490 {
		t.Errorf("net %d, tax %d; want 10000 and 490", r.net.minor(), r.tax.minor())
	}
}

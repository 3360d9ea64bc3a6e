package final

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestRivalCurrency(t *testing.T) {
	for text, want := range map[string]bool{
		"Total $240.00":                              true,
		"Total $240.00\nWe also invoice in EUR":      true,
		"Total SGD 240.00\nEquivalent to USD 180.00": true,
		"Total $240.00\nPayable in U.S. funds":       false,
		"Total 240.00\nPrices in US$\nGST in SGD":    false,
	} {
		pages := fixturetest.Pages(text).Pages
		gross := doc.Field{Name: grossField, Value: "240.00", Page: 1, Box: &pages[0].Words[1].Box}
		currency := doc.Field{Name: currencyField, Value: "SGD", Source: doc.FromText}
		accept.Record(&currency, accept.UsualCurrency)
		v := newInvoice(fixturetest.Type(t, "invoice"), doc.Result{Fields: []doc.Field{gross, currency}}, pages)
		if got := v.isCurrencyConfirmed(currency); got != want {
			t.Errorf("%q: confirmed is %t, want %t", text, got, want)
		}
	}
}

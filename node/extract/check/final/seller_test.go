package final

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestCheckSeller(t *testing.T) {
	t.Parallel()
	const listed = accept.MethodSupplier
	for _, c := range []struct {
		name, page, raw, method string
		fails                   bool
	}{
		{"printed", "Specimen Platform Limited", "", "", false},
		{"wrapped, other legal form", "SPECIMEN\nPLATFORM Ltd", "", "", false},
		{"misread", "Specirnen Platform", "Specirnen Platform", listed, false},
		{"VAT ID", "VAT IE9999901S", "IE9999901S", listed, false},
		{"domain", "www.spl.example", "spl.example", listed, false},
		{"another company", "Probe 24 GmbH", "Probe 24 GmbH", listed, true},
		{"invented", "Probe GmbH\nVAT IE9999901S", "", "", true},
	} {
		pages := textPages(c.page)
		res := doc.Result{Type: types.Invoice, Fields: []doc.Field{{
			Name: "seller_name", Type: doc.Name, Value: "Specimen Platform Limited", Raw: c.raw, Method: c.method,
			Source: doc.FromText, Accepted: true, Page: 1, Box: &pages[0].Words[0].Box,
		}}}
		got := Check(fixturetest.Type(t, types.Invoice), res, pages)
		if fails := len(got) > 0 && got[0].Warning.Code == doc.WarnSellerNotPrinted; fails != c.fails {
			t.Errorf("%s: failures %v, want a failure: %v", c.name, got, c.fails)
		}
	}
}

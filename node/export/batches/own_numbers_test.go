package batches

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

func TestInvoiceBookedWithOwnNumber(t *testing.T) {
	t.Parallel()
	const ownVAT, ownNumber = "seller_vat_id=CZ79994130", "seller_tax_no=79994130"
	masterData := masterdata.New([]masterdata.Company{{Identity: masterdata.Identity{Name: "Vltava", VAT: []string{"CZ79994130", "FR40303265045"}}}}, nil).
		WithSharedNumbers([]string{"45274649"})
	inBothReleases(t, func(t *testing.T, create func(fixture)) {
		for _, c := range []struct {
			first, second string
			repeated      bool
		}{
			{ownVAT, "seller_vat_id=CZ25999311", true},
			{ownNumber, "seller_tax_no=25999311", true},
			{ownNumber, "seller_tax_no=25999311 seller_name=Reiher", true},
			{ownNumber, ownNumber + " gross_total=5.00", true},
			{ownNumber, ownNumber + " gross_total=5.00 seller_name=Reiher", false},
			{"seller_vat_id=CZ26999528", "seller_vat_id=CZ25999311", false},

			// A correction has another total.
			{ownVAT, "seller_vat_id=CZ25999311 gross_total=5.00", true},
			{ownNumber, "seller_vat_id=CZ25999311 gross_total=5.00", true},
			{ownVAT, "gross_total=5.00", true},
			{ownVAT, "seller_vat_id=CZ25999311 gross_total=5.00 seller_name=Reiher", false},
			{ownVAT, "seller_vat_id=CZ25999311 gross_total=5.00 invoice_number=RE-2026-0078", false},
			{"seller_vat_id=CZ26999528", "seller_vat_id=CZ25999311 gross_total=5.00", false},

			// Other forms of the buyer's number, with a misread name.
			{"seller_tax_no=0079994130 seller_name=Logo", "seller_tax_no=25999311", true},
			{"seller_tax_no=303.265.045 seller_name=Logo", "seller_vat_id=FR83404833048", true},
			{"seller_tax_no=45274649 seller_name=Logo", "seller_tax_no=25999311", true},
			{"seller_vat_id=CZ45274649", "seller_vat_id=CZ25999311 gross_total=5.00", true},
			{"seller_vat_id=CZ29999642", "seller_vat_id=CZ25999311 buyer_vat_id=CZ29999642 gross_total=5.00", true},
		} {
			f := newFixture(t, numbered("a", strings.Fields(c.first)...))
			create(f)
			f.erase("a")
			f.cfg.MasterData = func() *masterdata.MasterData { return masterData }
			f.docs.put(numbered("b", strings.Fields(c.second)...))
			f.expectNext(fmt.Sprint(c), map[bool]string{true: "b:original_exported", false: "b"}[c.repeated])
		}
	})
}

func TestCorrectionAmongSuppliersBookedWithOwnNumber(t *testing.T) {
	t.Parallel()
	const ownVAT = "seller_vat_id=CZ79994130"
	f := newFixture(t, numbered("a", ownVAT), numbered("b", ownVAT, "seller_name=Reiher", "gross_total=7.00"))
	f.create(newCSV)
	f.erase("a")
	f.erase("b")
	f.cfg.MasterData = func() *masterdata.MasterData {
		return masterdata.New([]masterdata.Company{{Identity: masterdata.Identity{Name: "Vltava", Numbers: []string{"79994130"}, Country: "CZ"}}}, nil)
	}
	f.docs.put(numbered("c", "seller_vat_id=CZ25999311", "gross_total=5.00"))
	f.docs.put(numbered("d", "seller_vat_id=CZ26999528", "gross_total=6.00", "seller_name=Storch"))
	f.expectNext("three suppliers use one invoice number", "d c:original_exported")
}

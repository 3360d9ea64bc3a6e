package extract

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// soleTraderInvoice prints the buyer's numbers first, and outside the buyer's address.
const soleTraderInvoice = `
Faktura 2018-0002
IČO: BUYER
DIČ: CZ79994130

Dodavatel:                                  Odběratel:
Jan Kovář                                   Vltava Media s.r.o.
Lipová 12                                   Šafářova 19
602 00 Brno                                 130 00 Praha
IČO: 25999311

Datum vystavení   14.03.2018
Datum splatnosti  28.03.2018

Grafické práce                              4 000,00 Kč
Celkem k úhradě                             4 000,00 Kč
`

var vltava = masterdata.New([]masterdata.Company{{Identity: masterdata.Identity{Name: "Vltava Media s.r.o.", VAT: []string{"CZ79994130"}, Country: "CZ"}}}, nil)

func TestSellerTaxNumberIsNotTheBuyers(t *testing.T) {
	shared := masterdata.New(nil, nil).WithSharedNumbers([]string{"79994130"})
	for _, masterData := range []*masterdata.MasterData{vltava, shared} {
		for _, form := range []string{"79994130", "799 94 130", "0079994130"} {
			reading := printedFrom(doc.FromText, strings.Replace(soleTraderInvoice, "BUYER", form, 1))
			taught := &lesson.Memory{}
			taught.Remember(fixturetest.Type(t, "invoice"), lesson.Lesson{
				ID: "first", Reading: reading, Labels: map[string]string{"seller_name": "Jan Kovář", "seller_tax_no": form},
			})
			for _, m := range []*lesson.Memory{nil, taught} {
				q := Question{Type: "invoice", Types: types.Shipped(), Site: masterData, Knowledge: Known{"invoice": {Memory: m}}}
				out, err := New(Config{OCR: noOCR{}}).Answer(WordsFromPages(reading), q)
				if err != nil {
					t.Fatal(err)
				}
				if f := lookup.FieldOrZero(out.Result.Fields, "seller_tax_no"); f.Value != "25999311" || len(f.FailedChecks) > 0 {
					t.Errorf("buyer's number %q, %d companies, template %t: the seller's tax number is %q, with the failed checks %v",
						form, len(masterData.Companies()), m != nil, f.Value, f.FailedChecks)
				}
			}
		}
	}
}

func TestOwnNumberSelectsNoTemplate(t *testing.T) {
	first := strings.NewReplacer("BUYER", "79994130", "IČO: 25999311", "").Replace(soleTraderInvoice)
	m := &lesson.Memory{}
	m.Remember(fixturetest.Type(t, "invoice"), lesson.Lesson{
		ID: "first", Reading: printedFrom(doc.FromText, first),
		Labels: map[string]string{"seller_name": "Jan Kovář", "invoice_number": "2018-0002"},
	})
	other := layout.Arrange(printedFrom(doc.FromText, strings.Replace(first, "Jan Kovář", "Eva Malá ", 1)))
	if m.Match(other).Supplier == "" {
		t.Fatal("the fixture's sample lacks the buyer's number")
	}
	if got := m.MatchWithMasterData(other, vltava).Supplier; got != "" {
		t.Errorf("another trader's invoice gets the template of %s", got)
	}
	if got := m.MatchWithMasterData(layout.Arrange(printedFrom(doc.FromText, first)), vltava); !got.Certain {
		t.Errorf("the same trader's invoice matches %q without certainty", got.Supplier)
	}
}

func TestOwnTaxNumberWithoutAVATFormat(t *testing.T) {
	for _, tc := range []struct{ country, own, sellers string }{
		{"AR", "30-71234567-1", "30-50001091-2"},
		{"CL", "76.086.428-K", "96.806.980-2"},
		{"CO", "900.373.115-3", "860.002.964-4"},
		{"VN", "0101243150", "0300588569"},
	} {
		company, err := masterdata.Company{Identity: masterdata.Identity{Name: "Vltava Media s.r.o.", VAT: []string{tc.own}, Country: tc.country}}.Clean()
		if err != nil {
			t.Fatal(err)
		}
		text := strings.NewReplacer("IČO: BUYER\nDIČ: CZ79994130", "Tax ID: "+tc.own, "IČO: 25999311", "Tax ID: "+tc.sellers)
		q := Question{Type: "invoice", Types: types.Shipped(), Site: masterdata.New([]masterdata.Company{company}, nil)}
		out, err := New(Config{OCR: noOCR{}}).Answer(WordsFromPages(printedFrom(doc.FromText, text.Replace(soleTraderInvoice))), q)
		if err != nil {
			t.Fatal(err)
		}
		if got := out.Result.Facts().TaxID; !masterdata.SameNumber(got, tc.sellers) {
			t.Errorf("%s: the seller's tax number is %q, want %s", tc.country, got, tc.sellers)
		}
	}
}

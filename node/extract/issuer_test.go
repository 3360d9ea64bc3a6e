package extract

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

const millInvoice = `
Tarn Mühle GmbH
Am Wehr 3
24103 Kiel
Tel. 0431 5550123
post@tarngruppe.example
USt-IdNr. DE136695976

Rechnungsempfänger:                         Rechnung
Nordlicht Backwaren AG                      Rechnungsnummer   RE-4410
Kai 2                                       Rechnungsdatum    14.03.2026
20457 Hamburg                               Zahlbar bis       13.04.2026
                                            Bestellnummer     B-77120
                                            Wiegeschein       WS-3301

Bezeichnung                   Menge         Betrag
Roggenmehl                    1             400,00 EUR

                              Nettobetrag   400,00 EUR
                              MwSt. 19 %     76,00 EUR
                              Gesamtbetrag  476,00 EUR
...
Tarn Mühle GmbH
Amtsgericht Kiel HRB 4471
`

var (
	laterMillInvoice = strings.NewReplacer("RE-4410", "RE-4452", "14.03.", "17.04.", "13.04.", "18.05.", "B-77120", "B-77301", "WS-3301", "WS-3388",
		"400,00", "600,00", "476,00", "714,00", " 76,00", "114,00").Replace(millInvoice)
	millValues = map[string]string{
		"seller_name": "Tarn Mühle GmbH", "invoice_number": "RE-4410", "invoice_date": "2026-03-14", "currency": "EUR",
		"net_total": "400.00", "tax_total": "76.00", "gross_total": "476.00",
	}
	bakery = masterdata.Company{Identity: masterdata.Identity{Name: "Nordlicht Backwaren AG", VAT: []string{"DE811907980"}, Country: "DE"}}
	mill   = masterdata.Supplier{Identity: masterdata.Identity{Name: "Tarn Mühle GmbH", VAT: []string{"DE136695976"}, Postcode: "24103"}}
)

func answerAtBakery(t *testing.T, m *lesson.Memory, reading doc.Reading, suppliers ...masterdata.Supplier) doc.Result {
	t.Helper()
	q := Question{Type: "invoice", Types: types.Shipped(), Knowledge: Known{"invoice": {Memory: m}}, Site: masterdata.New([]masterdata.Company{bakery}, suppliers)}
	out, err := New(Config{OCR: noOCR{}}).Answer(WordsFromPages(reading), q)
	if err != nil {
		t.Fatal(err)
	}
	return out.Result
}

// reviewMillInvoice returns the memory after reviews of the mill's first invoice, all with the given corrections.
func reviewMillInvoice(t *testing.T, source doc.Source, reviews int, corrections map[string]string) *lesson.Memory {
	t.Helper()
	l := lesson.Lesson{Reading: printedFrom(source, millInvoice), Read: millValues, Labels: maps.Clone(millValues)}
	maps.Copy(l.Labels, corrections)
	m := &lesson.Memory{}
	for range reviews {
		l.ID += "x"
		m.Remember(fixturetest.Type(t, "invoice"), l)
	}
	return m
}

func TestTemplateRequiresTheSupplierInItsPlace(t *testing.T) {
	t.Parallel()
	const name = "Tarn Mühle GmbH"
	m := reviewMillInvoice(t, doc.FromText, 1, nil)
	for title, c := range map[string]struct {
		old, edited string
		finishes    bool
	}{
		"unchanged":                 {"Roggenmehl", "Weizenmehl", true},
		"advertising above":         {name, "Neu im Sortiment: Dinkel!\n" + name, true},
		"sister company":            {name, "Tarn Logistik GmbH", false},
		"name without a legal form": {name, "Weiher Kontor", false},
		"new name above the old":    {name, "Weiher Handels KG\n" + name, false},
		"another VAT ID":            {"DE136695976", "DE129273398", false},
	} {
		got := answerAtBakery(t, m, printedFrom(doc.FromText, strings.Replace(laterMillInvoice, c.old, c.edited, 1)), mill)
		seller := fixturetest.Field(got.Fields, "seller_name")
		if finishes := got.Route == doc.RouteLocal; finishes != c.finishes || accept.Has(seller, accept.OtherIssuer) == c.finishes {
			t.Errorf("%s: route %s, warnings %v, seller %+v", title, got.Route, got.Warnings, seller)
		}
	}
}

func TestTemplateDoesNotRenameASisterCompanyOnAScan(t *testing.T) {
	t.Parallel()
	record := outcomes.OpenByName(t)
	m := reviewMillInvoice(t, doc.FromOCR, 1, nil)
	for _, name := range []string{"Tarn Logistik GmbH", "Tarn Mühle Vermietung und Verpachtung GmbH"} {
		text := strings.ReplaceAll(laterMillInvoice, "Tarn Mühle GmbH", name) + "Ein Unternehmen der\nTarn Mühle GmbH"
		for _, suppliers := range [][]masterdata.Supplier{nil, {mill}} {
			got := answerAtBakery(t, m, printedFrom(doc.FromOCR, text), suppliers...)
			record.Check(t, fmt.Sprintf("%s, %d suppliers on file", name, len(suppliers)), outcomes.DescribeField(got.Field("seller_name"), name))
			if seller := fixturetest.Field(got.Fields, "seller_name"); seller.Accepted && seller.Value != name {
				t.Errorf("%s, %d suppliers on file: %+v", name, len(suppliers), seller)
			}
		}
	}
}

func TestSupplierListDoesNotRenameASisterCompany(t *testing.T) {
	t.Parallel()
	text := strings.ReplaceAll(laterMillInvoice, "Tarn Mühle GmbH", "Tarn Logistik GmbH") + "Ein Unternehmen der\nTarn Mühle GmbH"
	got := answerAtBakery(t, nil, printedFrom(doc.FromText, text), mill)
	if seller := fixturetest.Field(got.Fields, "seller_name"); seller.Value != "Tarn Logistik GmbH" || got.Supplier != nil {
		t.Errorf("seller %+v, supplier %+v", seller, got.Supplier)
	}
}

func TestOutgoingInvoiceWaits(t *testing.T) {
	t.Parallel()
	outgoing := strings.NewReplacer("Tarn Mühle GmbH", "Nordlicht Backwaren AG", "Nordlicht Backwaren AG", "Tarn Mühle GmbH       ",
		"DE136695976", "DE811907980", "tarngruppe", "backstube").Replace(laterMillInvoice)
	unlabelled := strings.Replace(outgoing, "Rechnungsempfänger:", strings.Repeat(" ", 19), 1)
	letterheadOnly, _, _ := strings.Cut(unlabelled, "...")
	for title, text := range map[string]string{"labelled customer": outgoing, "no label": unlabelled, "no footer": letterheadOnly} {
		for _, m := range []*lesson.Memory{nil, reviewMillInvoice(t, doc.FromText, 1, nil)} {
			got := answerAtBakery(t, m, printedFrom(doc.FromText, text), mill)
			seller := fixturetest.Field(got.Fields, "seller_name")
			if seller.Value != bakery.Name || seller.Accepted || !slices.ContainsFunc(got.WarningDetails, doc.NewWarning(doc.WarnOwnInvoice, bakery.Name).Equal) {
				t.Errorf("%s, learned %v: warnings %v, seller %+v", title, m != nil, got.Warnings, seller)
			}
		}
	}
}

func TestRefutedCorrectionNeverSpreads(t *testing.T) {
	t.Parallel()
	want := map[string]string{
		"seller_name": "Tarn Mühle GmbH", "invoice_number": "RE-4452", "invoice_date": "2026-04-17", "currency": "EUR",
		"net_total": "600.00", "tax_total": "114.00",
	}
	for title, mistake := range map[string]map[string]string{
		"currency":     {"currency": "CHF"},
		"swapped":      {"net_total": "76.00", "tax_total": "400.00"},
		"own company":  {"seller_name": bakery.Name},
		"order number": {"invoice_number": "B-77120"},
		"due date":     {"invoice_date": "2026-04-13"},
	} {
		for _, source := range []doc.Source{doc.FromText, doc.FromOCR} {
			for _, reviews := range []int{1, 3} {
				got := answerAtBakery(t, reviewMillInvoice(t, source, reviews, mistake), printedFrom(source, laterMillInvoice))
				for name, value := range want {
					if f := fixturetest.Field(got.Fields, name); f.Value != value {
						t.Errorf("%s, %s, %d reviews: %s is %q with route %s, want %q", title, source, reviews, name, f.Value, got.Route, value)
					}
				}
			}
		}
	}
}

func TestDisputedCorrectionNeedsTwoReviews(t *testing.T) {
	t.Parallel()
	for reviews, want := range map[int]doc.Route{1: doc.RouteReview, 2: doc.RouteLocal} {
		// An approval confirms the type code too. Here it must, because the new number's label does not say "invoice".
		m := reviewMillInvoice(t, doc.FromText, reviews, map[string]string{"invoice_number": "WS-3301", "type_code": "380"})
		got := answerAtBakery(t, m, printedFrom(doc.FromText, laterMillInvoice))
		if f := fixturetest.Field(got.Fields, "invoice_number"); f.Value != "WS-3388" || f.Accepted != (reviews == 2) || got.Route != want {
			t.Errorf("%d reviews: route %s, warnings %v, number %+v", reviews, got.Route, got.Warnings, f)
		}
	}
}

func TestOwnCompanyAsSellerDoesNotReachOtherSuppliers(t *testing.T) {
	t.Parallel()
	m := reviewMillInvoice(t, doc.FromText, 1, map[string]string{"seller_name": bakery.Name})
	other := strings.NewReplacer("Tarn Mühle", "Elbe Hefe", "5550123", "7770456", "tarngruppe", "elbehefe", "DE136695976", "DE129273398").Replace(laterMillInvoice)
	got := answerAtBakery(t, m, printedFrom(doc.FromText, other))
	if seller := fixturetest.Field(got.Fields, "seller_name"); seller.Value != "Elbe Hefe GmbH" || !seller.Accepted {
		t.Errorf("route %s, seller %+v", got.Route, seller)
	}
}

func TestSellerDoesNotGetTheBuyersDetails(t *testing.T) {
	t.Parallel()
	text := strings.NewReplacer("Am Wehr 3\n24103 Kiel\n", "", "DE136695976", "ATU13585627",
		"                                            Bestellnummer", "Steuernummer 811907980                      Bestellnummer").Replace(millInvoice)
	got := answerAtBakery(t, nil, printedFrom(doc.FromText, text))
	if number, country := got.Values("seller_tax_no"), got.Values("seller_country"); len(number) > 0 || !slices.Equal(country, []string{"AT"}) {
		t.Errorf("the seller has the tax number %v and the country %v", number, country)
	}
}

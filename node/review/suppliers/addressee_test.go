package suppliers

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
)

func invoiceTo(name, vat string, source doc.Source) doc.Record {
	return doc.Record{Result: &doc.Result{Type: doc.TypeBooked, Fields: []doc.Field{
		{Name: "seller_name", Value: "Nordhafen Bürobedarf GmbH", Source: source},
		{Name: "seller_vat_id", Value: "DE999900024", Source: source},
		{Name: fieldBuyerName, Value: name, Source: source},
		{Name: fieldBuyerVAT, Value: vat, Source: source},
		{Name: "buyer_postcode", Value: "24103", Source: source},
	}}}
}

func TestAddresseeReasons(t *testing.T) {
	const ownVAT, otherVAT = "DE999900016", "DE999121210"
	b, err := New(Config{Ours: []doc.Company{
		{Name: "Klinikum Seeblick gGmbH", Also: []string{"Seeklinik"}, VAT: []string{ownVAT}},
		{Name: "Hafenbau GmbH"},
		{Name: "KWS AG"},
		{Name: "San Mateo PD"},
		{Name: "Müller Söhne Logistik GmbH & Co. KG"},
	}})
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		name, vat string
		source    doc.Source
		field     string // of the expected reason; empty for none
	}{
		{"Klinikum Seeblick gGmbH", ownVAT, doc.FromXML, ""},
		{"KLINIKUM SEEBLICK", "", doc.FromText, ""},
		{"Klinikum Seeblick GmbH", "", doc.FromText, ""},
		{"Klinikurn Seeb1ick gGmbH", "", doc.FromOCR, ""},
		{"Klinikum Seeblick gGmbH, Abt. Einkauf", "", doc.FromText, ""},
		{"Klinikum Seeblick Zentralapotheke", "", doc.FromText, ""},
		{"Einkauf - Klinikum Seeblick", "", doc.FromText, ""},
		{"Firma Hafenbau GmbH", "", doc.FromText, ""},
		{"Seeklinik", "", doc.FromText, ""},
		{"KWS", "", doc.FromText, ""},
		{"Mueller Soehne Logistik", "", doc.FromText, ""},
		{"Müller Söhne", "", doc.FromText, ""},
		{"Station 4", ownVAT, doc.FromXML, ""},
		{"Klinikum Seeblick", "DE999900076", doc.FromOCR, ""},
		{"Klinikum Seeblick", "ATU99999999", doc.FromXML, ""},
		{"Hafenbau GmbH", otherVAT, doc.FromXML, ""},
		{"", "", doc.FromOCR, ""},
		{"14.03.2018", "", doc.FromText, ""},
		{"14. března 2018", "", doc.FromText, ""},
		{"Datum splatnosti 28. 3. 2018", "", doc.FromText, ""},
		{"Variabilní symbol", "", doc.FromText, ""},
		{"Bill To", "", doc.FromText, ""},
		{"Remit to Tischlerei Beispiel GmbH", "", doc.FromText, ""},
		{"Ref— 7QX4K20M9Z", "", doc.FromText, ""},
		{"Způsob dopravy:", "", doc.FromText, ""},
		{"CZ26999528", "", doc.FromText, ""},
		{"IČ: 26999528 DIČ: CZ 269 99 528", "", doc.FromText, ""},
		{"Nordhafen Bürobedarf GmbH", "DE999900024", doc.FromText, ""},
		{"NORDHAFEN BUROBEDARF, GrnbH", "", doc.FromOCR, ""},
		{"Erika Mustermann", "", doc.FromText, ""},
		{"DR. J. D. HECK", "", doc.FromOCR, ""},
		{"Church St. Station", "", doc.FromOCR, ""},
		{"Accounts Payable Services", "", doc.FromText, ""},
		{"Engineering Department", "", doc.FromText, ""},
		{"San Mateo Police Department", "", doc.FromXML, ""},
		{"City of San Mateo PD", "", doc.FromXML, ""},
		{"MSL GmbH & Co. KG", "", doc.FromText, ""},
		{"Klin. Seeblick gGmbH", "", doc.FromText, ""},
		{"Klinikum", "", doc.FromText, ""},

		{"Tischlerei Beispiel GmbH", "", doc.FromText, fieldBuyerName},
		{"Tischlerei Beispiel GmbH", otherVAT, doc.FromXML, fieldBuyerName},
		{"Tischlerei Beispiel GmbH", ownVAT, doc.FromXML, fieldBuyerName},
		{"Erika Mustermann", "", doc.FromPerson, fieldBuyerName},
		{"Erika Mustermann", otherVAT, doc.FromText, fieldBuyerName},
		{"Kunde: Stadtwerke Kiel", "", doc.FromText, fieldBuyerName},
		{"University of Leeds", "", doc.FromText, fieldBuyerName},
		{"St Anne's Hospital", "", doc.FromText, fieldBuyerName},
		{"San Bruno Police Foundation", "", doc.FromText, fieldBuyerName},
		{"Tischlerei Beispiel GmbH, z.Hd. Erika Mustermann", "", doc.FromText, fieldBuyerName},
		{"Kieler Werft GmbH", "", doc.FromText, fieldBuyerName},
		{"Hafen GmbH", "", doc.FromText, fieldBuyerName},
		{"A1 AG", "", doc.FromText, fieldBuyerName},
		{"Hafenbau Süd GmbH", "", doc.FromText, fieldBuyerName},
		{"Neue Hafenbau GmbH", "", doc.FromText, fieldBuyerName},
		{"Klinikum Seeblick Service GmbH", "", doc.FromText, fieldBuyerName},
		{"Klinikum Bergblick gGmbH", "", doc.FromText, fieldBuyerName},
		{"Tischlerei Beispiel GmbH c/o Hafenbau GmbH", "", doc.FromText, fieldBuyerName},
		{"Klinikum Seeblick gGmbH", otherVAT, doc.FromXML, fieldBuyerVAT},
		{"", otherVAT, doc.FromText, fieldBuyerVAT},
	} {
		r := invoiceTo(tc.name, tc.vat, tc.source)
		var want []doc.ReviewReason
		if tc.field != "" {
			want = []doc.ReviewReason{{Code: doc.ReasonOtherCompany, Field: tc.field, Value: r.Result.Field(tc.field).Value}}
		}
		if diff := cmp.Diff(want, b.AddresseeReasons(r)); diff != "" {
			t.Errorf("buyer %q, VAT ID %q (-want +got):\n%s", tc.name, tc.vat, diff)
		}
	}

	order := invoiceTo("Tischlerei Beispiel GmbH", "", doc.FromText)
	order.Result.Type = "order"
	if got := b.AddresseeReasons(order); got != nil {
		t.Errorf("a customer's order has the reasons %v", got)
	}
}

func TestAddresseeReasonsWithoutCompany(t *testing.T) {
	b, err := New(Config{})
	if err != nil {
		t.Fatal(err)
	}
	if got := b.AddresseeReasons(invoiceTo("Tischlerei Beispiel GmbH", "", doc.FromText)); got != nil {
		t.Errorf("got %v, want no reason", got)
	}
}

func TestAddresseeReasonsWithMisreadBuyer(t *testing.T) {
	const own = "Hafenbau Nord AG"
	b, err := New(Config{Ours: []doc.Company{{Name: own}}})
	if err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		change func(*doc.Result)
		held   bool
	}{
		"the page shows our company":  {func(r *doc.Result) { r.Company = own }, false},
		"the text has no address":     {func(r *doc.Result) { r.Fields = r.Fields[:3] }, false},
		"no address, accepted seller": {func(r *doc.Result) { r.Fields, r.Fields[0].Accepted = r.Fields[:3], true }, true},
		"a reviewer entered the name": {func(r *doc.Result) { r.Company, r.Field(fieldBuyerName).Source = own, doc.FromPerson }, true},
		"our own outgoing invoice":    {func(r *doc.Result) { r.Company, r.Field("seller_name").Value = own, own }, true},
	} {
		r := invoiceTo("Stadtwerke Kiel", "", doc.FromText)
		tc.change(r.Result)
		if got := b.AddresseeReasons(r); (len(got) > 0) != tc.held {
			t.Errorf("%s: got %v, want a reason: %v", name, got, tc.held)
		}
	}
}

func TestAddresseeReasonsWithSellerTakenForBuyer(t *testing.T) {
	const own = "Hafenbau Nord AG"
	b, err := New(Config{Ours: []doc.Company{{Name: own, VAT: []string{"DE999900016"}}}})
	if err != nil {
		t.Fatal(err)
	}
	for company, held := range map[string]bool{own: false, "": true} {
		r := invoiceTo("Nordhafen Bürobedarf GmbH", "DE999121210", doc.FromText)
		r.Result.Company = company
		if got := b.AddresseeReasons(r); (len(got) > 0) != held {
			t.Errorf("company on the page %q: got %v, want a reason: %v", company, got, held)
		}
	}
}

package find

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/symbol"
)

// TestOfDocument: a code for payment is believed as far as the page ties it to the document.
func TestOfDocument(t *testing.T) {
	t.Parallel()
	code := func(holder, amount, reference string) []doc.Field {
		return symbol.Fields([]doc.Symbol{{Format: "qr_code", Text: "BCD\n002\n1\nSCT\n\n" + holder + "\nDE89370400440532013000\n" + amount + "\n\n\n" + reference}}, 1)
	}
	page := []doc.Field{{Name: "seller_name", Type: doc.Name, Value: "Elektro Rüegsegger AG"}, {Name: "invoice_number", Type: doc.Identifier, Value: "26-0188"}, {Name: "gross_total", Type: doc.Money, Value: "428.40"}}
	for name, c := range map[string]struct {
		code         []doc.Field
		iban         float64 // least confidence
		seller, paid string
	}{
		"who sells is paid":             {code("Elektro Ruegsegger", "EUR428.40", ""), 0.99, "Elektro Ruegsegger", "428.40"},
		"the amount is the document's":  {code("Factoring Bank", "EUR428.40", ""), 0.99, "", "428.40"},
		"the currency was left out":     {code("Factoring Bank", "428.40", ""), 0.99, "", "428.40"},
		"the reference has its number":  {code("Factoring Bank", "", "Rechnung 26-0188"), 0.99, "", ""},
		"a donation beside the invoice": {code("Berghilfe", "EUR20", "Spende"), 0, "", "20.00"},
	} {
		got := map[string]doc.Field{}
		for _, f := range usableCodeFields(c.code, page) {
			got[f.Name] = f
		}
		if f := got["iban"]; f.Value != "DE89370400440532013000" || f.Confidence < c.iban || c.iban == 0 && f.Confidence > unverifiedConfidence {
			t.Errorf("%s: account %+v", name, f)
		}
		if got["seller_name"].Value != c.seller || got["due_total"].Value != c.paid || c.paid != "" && got["currency"].Value != "EUR" {
			t.Errorf("%s: seller %q, due %q, currency %q", name, got["seller_name"].Value, got["due_total"].Value, got["currency"].Value)
		}
	}
}

// TestWithoutSlip: a slip for something else is no part of an invoice.
func TestWithoutSlip(t *testing.T) {
	t.Parallel()
	box := doc.Box{300, 1000, 530, 1230}
	slip := []doc.Field{{Name: "seller_name", Type: doc.Name, Value: "Berghilfe", Method: "swiss-qr-bill", Page: 1, Box: &box}}
	page := doc.Reading{Pages: []doc.Page{{Number: 1, Words: []doc.Word{{Text: "Rechnung", Box: doc.Box{40, 40, 140, 60}}, {Text: "Zahlteil", Box: doc.Box{300, 930, 400, 950}}, {Text: "Berghilfe", Box: doc.Box{700, 1000, 800, 1020}}}}}}
	if got, left := withoutUnrelatedSlip(page, slip, []doc.Field{{Name: "seller_name", Type: doc.Name, Value: "Elektro AG"}}); !left || len(got.Pages[0].Words) != 1 || len(page.Pages[0].Words) != 3 {
		t.Errorf("left out is %v: %+v", left, got)
	}
	paid := append(slices.Clone(slip), doc.Field{Name: "due_total", Type: doc.Money, Value: "12.00", Method: "swiss-qr-bill", Page: 1, Box: &box})
	if _, left := withoutUnrelatedSlip(page, paid, []doc.Field{{Name: "gross_total", Type: doc.Money, Value: "12.00"}}); left {
		t.Error("the slip of the invoice itself is left out")
	}
}

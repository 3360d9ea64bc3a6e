package extract_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/papertest"
	"github.com/recto-edge/recto/node/extract/types"
)

// answerAs extracts reading as the given type, with the rules alone.
func answerAs(t *testing.T, typeName string, reading doc.Reading) doc.Result {
	t.Helper()
	out, err := extract.New(extract.Config{OCR: noOCR{}}).Answer(extract.WordsFromPages(reading), extract.Question{Type: typeName, Types: types.Shipped()})
	if err != nil {
		t.Fatal(err)
	}
	return out.Result
}

// asksAbout reports whether r has a warning that contains phrase and requires the reviewer to act.
func asksAbout(r doc.Result, phrase string) bool {
	return slices.ContainsFunc(r.Notices(), func(n doc.Notice) bool { return n.Asks && strings.Contains(n.Text, phrase) })
}

func hasAcceptedField(r doc.Result) bool {
	return slices.ContainsFunc(r.Fields, func(f doc.Field) bool { return f.Accepted })
}

func TestUnsupportedScript(t *testing.T) {
	t.Parallel()
	lines := []string{"Etaipeía / Anker Tools Ltd", "", "Tipoóyio / Invoice", "Apiuóç | Invoice number: TNY-0552", "Huepa / Invoice date | 2026-03-14", "",
		"Kaapý / Net total | 100.00", "Popoç / VAT 19 % | 19.00", "Zúvoo / Total | 119.00 EUR"}
	for name, c := range map[string]struct {
		garbled              []string
		numbers              float64 // OCR confidence
		warned, takesNumbers bool
	}{
		"clear scan":                 {nil, 1, false, true},
		"another script":             {[]string{"Etaipeía", "Tipoóyio", "Apiuóç", "Huepa", "Kaapý", "Zúvoo"}, 1, true, false},
		"poor scan":                  {[]string{"Etaipeía", "Tipoóyio", "Huepa", "Kaapý", "Zúvoo"}, 0.93, false, true},
		"only the label of a number": {[]string{"Apiuóç"}, 1, false, false},
	} {
		reading := papertest.Lines(lines...)
		for i := range reading.Pages[0].Words {
			if w := &reading.Pages[0].Words[i]; slices.Contains(c.garbled, w.Text) {
				w.Confidence = 0.5
			} else if strings.HasSuffix(w.Text, ".00") {
				w.Confidence = c.numbers
			}
			reading.Pages[0].Words[i].Line = reading.Pages[0].Words[i].Box[1]
		}
		r := answerAs(t, "invoice", reading)
		if asksAbout(r, "only Latin script") != c.warned || hasAcceptedField(r) == c.warned || r.Field("invoice_number").Accepted != c.takesNumbers {
			t.Errorf("%s: warnings %q, fields %+v", name, r.Warnings, r.Fields)
		}
	}
}

func TestSeveralReceiptsOnOneSheet(t *testing.T) {
	t.Parallel()
	receipt := func(shop, total, date string) []string {
		return []string{shop, "4 Mill Road", "", "Lunch        " + total, "Total        " + total, "Cash         " + total, date + " 10:22"}
	}
	first, gap := receipt("Cafe Lind", "13.50", "14.03.2026"), make([]string, 6)
	beside := receipt("Kiosk Sand", "8.20", "14.03.2026")
	for i := range beside {
		beside[i] = first[i] + strings.Repeat(" ", 50-len(first[i])) + beside[i]
	}
	for name, c := range map[string]struct {
		lines   []string
		several bool
	}{
		"one receipt":             {first, false},
		"side by side":            {beside, true},
		"same total, another day": {slices.Concat(first, gap, receipt("Cafe Lind", "13.50", "15.03.2026")), true},
		"with its card slip":      {slices.Concat(first, gap, first), false},
	} {
		r := answerAs(t, "receipt", papertest.Pages(strings.Join(c.lines, "\n")))
		if asksAbout(r, "several receipts") != c.several || hasAcceptedField(r) == c.several || c.several && r.Route != doc.RouteReview {
			t.Errorf("%s: route %s, warnings %q, fields %+v", name, r.Route, r.Warnings, r.Fields)
		}
	}
}

// TestPayeeIsNotAcceptedAsSeller covers a billing service that collects the money for the issuer of an invoice.
func TestPayeeIsNotAcceptedAsSeller(t *testing.T) {
	t.Parallel()
	const invoice = "Praxis Jana Roth\n\nRechnung Nr. 4711\nRechnungsdatum 14.03.2026\n\nTotal CHF     119.00\n...\n\n\n\n"
	swiss := "SPC\n0200\n1\nCH4431999123000889012\nS\nNordkasse AG\nSeeweg\n1\n8000\nZürich\nCH\n\n\n\n\n\n\n\n119.00\nCHF\n\n\n\n\n\n\n\nQRR\n210000000003139471430009017\n\nEPD"
	for name, c := range map[string]struct{ code, details string }{
		"Swiss QR-bill": {swiss, "Zahlbar an\nNordkasse AG\nSeeweg 1\n8000 Zürich\n\nZahlbar durch\nHafenbau Nord AG\nKaiweg 4\n4057 Basel"},
		"EPC code":      {"BCD\n002\n1\nSCT\n\nNordkasse AG\nDE89370400440532013000\nEUR119.00", "Nordkasse AG\nSeeweg 1\n8000 Zürich"},
	} {
		reading := papertest.Pages(invoice + c.details)
		reading.Pages[0].Symbols = []doc.Symbol{{Format: "qr_code", Text: c.code, Box: doc.Box{600, 1200, 830, 1430}}}
		r := answerAs(t, "invoice", reading)
		if iban := r.Field("iban"); iban == nil || iban.Source != doc.FromBarcode {
			t.Fatalf("%s: the code was not read: %+v", name, r.Fields)
		}
		if seller := r.Field("seller_name"); seller != nil && seller.Accepted && seller.Value != "Praxis Jana Roth" {
			t.Errorf("%s: accepted %+v", name, seller)
		}
	}
}

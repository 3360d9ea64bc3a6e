package extract_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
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

// scannedInvoice returns a clearly read scan of an invoice with the given first line and number.
func scannedInvoice(seller, number string) doc.Reading {
	reading := fixturetest.Lines(seller, "4 Mill Road, York", "VAT number: GB 980 7806 84", "", "Invoice", "Invoice number: "+number,
		"Invoice date | 2026-03-14", "", "Net total | 100.00", "VAT 19 % | 19.00", "Total | 119.00 EUR")
	reading.Pages[0].Source = doc.FromOCR
	for i := range reading.Pages[0].Words {
		reading.Pages[0].Words[i].Confidence = 1
	}
	return reading
}

func TestUnreadScript(t *testing.T) {
	t.Parallel()
	for code, waits := range map[doc.WarningCode]bool{doc.WarnUnsupportedScript: true, doc.WarnScriptSkipped: false} {
		reading := scannedInvoice("Anker Tools Ltd", "2026-0552")
		reading.Pages[0].AddWarnings(doc.NewWarning(code, "Thai", "enter the missing values"))
		if r := answerAs(t, "invoice", reading); asksAbout(r, "Thai script") != waits || hasAcceptedField(r) == waits {
			t.Errorf("%s: warnings %q, fields %+v", code, r.Warnings, r.Fields)
		}
		if r := answerAs(t, "identity", reading); r.HasWarning(code) {
			t.Errorf("%s: an identity document has the warnings %q", code, r.Warnings)
		}
	}
}

func TestNameBesideUnreadWordsIsNotAccepted(t *testing.T) {
	t.Parallel()
	reading := scannedInvoice("Anker Tools Ltd", "2026-0552")
	reading.Pages[0].AddWarnings(doc.NewWarning(doc.WarnScriptSkipped, "Vietnamese", "enter the missing values"))
	reading.Pages[0].Words[0].Confidence = alphabet.BesideUnread
	r := answerAs(t, "invoice", reading)
	if seller := r.Field("seller_name"); seller.Accepted || !accept.Has(*seller, accept.UnreliablePage) {
		t.Errorf("got %+v", seller)
	}
}

func TestLookalikeIdentifiers(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		seller, number string
		confidence     float64
		accepted       bool
	}{
		"Latin page":                  {"Anker Tools Ltd", "TAA-0412", 1, true},
		"Latin look-alikes":           {"Άγκυρα Tools Ltd", "TAA-0412", 1, false},
		"Cyrillic look-alikes":        {"Якорь Tools Ltd", "АВ-1234", 1, false},
		"mixed alphabets":             {"Άγκυρα Tools Ltd", "TΔA-0412", 1, false},
		"Greek, one reader":           {"Άγκυρα Tools Ltd", "ΤΔΑ-0412", 0.8, false},
		"Greek, two readers":          {"Άγκυρα Tools Ltd", "ΤΔΑ-0412", 0.99, true},
		"a letter that is only Latin": {"Άγκυρα Tools Ltd", "INV-0412", 1, true},
		"digits":                      {"Άγκυρα Tools Ltd", "2026-0412", 1, true},
		"a digit like a letter":       {"Якорь Tools Ltd", "2041/3", 1, false},
	} {
		reading := scannedInvoice(c.seller, c.number)
		words := reading.Pages[0].Words
		words[slices.IndexFunc(words, func(w doc.Word) bool { return w.Text == c.number })].Confidence = c.confidence
		r := answerAs(t, "invoice", reading)
		f := r.Field("invoice_number")
		if f == nil || f.Value != c.number || f.Accepted != c.accepted || accept.Has(*f, accept.LookalikeLetters) == c.accepted {
			t.Errorf("%s: got %+v", name, f)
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
		r := answerAs(t, "receipt", fixturetest.Pages(strings.Join(c.lines, "\n")))
		if asksAbout(r, "several receipts") != c.several || hasAcceptedField(r) == c.several || c.several && r.Route != doc.RouteReview {
			t.Errorf("%s: route %s, warnings %q, fields %+v", name, r.Route, r.Warnings, r.Fields)
		}
	}
}

// TestPayeeIsNotAcceptedAsSeller covers a billing service that collects the money for the issuer of an invoice.
func TestPayeeIsNotAcceptedAsSeller(t *testing.T) {
	t.Parallel()
	record := outcomes.OpenByName(t)
	const invoice = "Praxis Jana Roth\n\nRechnung Nr. 4711\nRechnungsdatum 14.03.2026\n\nTotal CHF     119.00\n...\n\n\n\n"
	swiss := "SPC\n0200\n1\nCH4431999123000889012\nS\nNordkasse AG\nSeeweg\n1\n8000\nZürich\nCH\n\n\n\n\n\n\n\n119.00\nCHF\n\n\n\n\n\n\n\nQRR\n210000000003139471430009017\n\nEPD"
	for name, c := range map[string]struct{ code, details string }{
		"Swiss QR-bill": {swiss, "Zahlbar an\nNordkasse AG\nSeeweg 1\n8000 Zürich\n\nZahlbar durch\nHafenbau Nord AG\nKaiweg 4\n4057 Basel"},
		"EPC code":      {"BCD\n002\n1\nSCT\n\nNordkasse AG\nDE89370400440532013000\nEUR119.00", "Nordkasse AG\nSeeweg 1\n8000 Zürich"},
	} {
		reading := fixturetest.Pages(invoice + c.details)
		reading.Pages[0].Symbols = []doc.Symbol{{Format: "qr_code", Text: c.code, Box: doc.Box{600, 1200, 830, 1430}}}
		r := answerAs(t, "invoice", reading)
		if iban := r.Field("iban"); iban == nil || iban.Source != doc.FromBarcode {
			t.Fatalf("%s: the code was not read: %+v", name, r.Fields)
		}
		record.Check(t, name, outcomes.DescribeField(r.Field("seller_name"), "Praxis Jana Roth"))
		if seller := r.Field("seller_name"); seller != nil && seller.Accepted && seller.Value != "Praxis Jana Roth" {
			t.Errorf("%s: accepted %+v", name, seller)
		}
	}
}

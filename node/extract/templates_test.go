package extract

import (
	"context"
	"image"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/template"
)

// traderInvoice is from a sole trader without a VAT ID, whose labels the rules do not know.
const traderInvoice = `
Wren Atelier                                Invoice
Mara Lindqvist                              Our mark          W-0417
4 Kiln Lane                                 Invoice no.       778812
Leeds LS1 4AB                               Penned            14.03.2026

Bill to:
Harbour Works Ltd

Description                   Qty           Amount
Drawings                      1             400.00

                              Workings      400.00
                              Levy           80.00
                              Owing         480.00 EUR
...
IBAN DE89 3704 0044 0532 0130 00
Thank you for your order
`

var nextTraderInvoice = strings.NewReplacer("W-0417", "W-0431", "14.03.2026", "17.04.2026",
	"Drawings                      1             400.00", "Survey                        1             150.00\nModels                        2             500.00",
	"400.00", "650.00", " 80.00", "130.00", "480.00", "780.00").Replace(traderInvoice)

// noOCR is a Recogniser for tests that start from words.
type noOCR struct{}

func (noOCR) Read(context.Context, image.Image) ([]doc.Word, int, error) { return nil, 0, nil }
func (noOCR) Digests() []string                                          { return nil }

func printedFrom(source doc.Source, text string) doc.Reading {
	reading := fixturetest.Pages(text)
	reading.Pages[0].Source = source
	return reading
}

func answerWithMemory(t *testing.T, typ doc.Type, m *lesson.Memory, reading doc.Reading) doc.Result {
	t.Helper()
	q := Question{Type: typ.Name, Types: append(types.Shipped(), typ), Knowledge: Known{typ.Name: {Memory: m}}}
	out, err := New(Config{OCR: noOCR{}}).Answer(WordsFromPages(reading), q)
	if err != nil {
		t.Fatal(err)
	}
	return out.Result
}

// confirmTraderInvoice returns the memory after a reviewer has corrected the trader's first invoice.
func confirmTraderInvoice(t *testing.T, source doc.Source, text string) *lesson.Memory {
	t.Helper()
	invoice, reading := fixturetest.Type(t, "invoice"), printedFrom(source, text)
	l := lesson.Lesson{ID: "first", Reading: reading, Read: map[string]string{}, Labels: map[string]string{
		"seller_name": "Mara Lindqvist", "invoice_number": "W-0417", "invoice_date": "2026-03-14", "currency": "EUR",
		"net_total": "400.00", "tax_total": "80.00", "gross_total": "480.00", "due_total": "480.00", "iban": "DE89370400440532013000",
	}}
	for _, f := range answerWithMemory(t, invoice, nil, reading).Fields {
		l.Read[f.Name] = f.Value
	}
	if l.Read["invoice_number"] != "778812" {
		t.Fatalf("the fixture no longer misleads the rules: %v", l.Read)
	}
	return lesson.NewMemory(invoice, []lesson.Lesson{l})
}

func TestOneCorrectionFixesTheNextInvoice(t *testing.T) {
	t.Parallel()
	m := confirmTraderInvoice(t, doc.FromText, traderInvoice)
	got := answerWithMemory(t, fixturetest.Type(t, "invoice"), m, printedFrom(doc.FromText, nextTraderInvoice))
	for name, want := range map[string]string{
		"seller_name": "Mara Lindqvist", "invoice_number": "W-0431", "invoice_date": "2026-04-17", "currency": "EUR",
		"net_total": "650.00", "tax_total": "130.00", "gross_total": "780.00", "due_total": "780.00",
	} {
		if f := fixturetest.Field(got.Fields, name); f.Value != want || !f.Accepted || !slices.Contains(f.Checks, lesson.FromTemplate) {
			t.Errorf("%s: got %+v, want %s from the template", name, f, want)
		}
	}
	if f := fixturetest.Field(got.Fields, "iban"); f.Value == "" || slices.Contains(f.Checks, lesson.FromTemplate) {
		t.Errorf("the account is missing, or a template vouches for it: %+v", f)
	}
	if got.Route != doc.RouteLocal || !slices.ContainsFunc(got.Models, func(m string) bool { return strings.HasPrefix(m, template.ModelPrefix) }) {
		t.Errorf("route %s, models %v, warnings %v", got.Route, got.Models, got.Warnings)
	}
}

func TestAlteredInvoiceInKnownLayoutWaits(t *testing.T) {
	t.Parallel()
	const footer, owing = "Thank you for your order", "780.00 EUR"
	invoice, m := fixturetest.Type(t, "invoice"), confirmTraderInvoice(t, doc.FromText, traderInvoice)
	for name, change := range map[string][2]string{
		"another account":         {"DE89 3704 0044 0532 0130 00", "DE02 1203 0000 0000 2020 51"},
		"pro forma":               {"   Invoice\n", "   Pro forma invoice\n"},
		"credit note":             {"   Invoice\n", "   Credit note\n"},
		"paid in the footer":      {footer, "This invoice is already paid"},
		"paid in German":          {footer, "Der Betrag wurde bereits bezahlt"},
		"deposit in the footer":   {footer, "A deposit of 200.00 was received"},
		"unknown deduction":       {owing, owing + "\n                              Holdback      200.00"},
		"negative amount":         {"Models ", "Goodwill                      1             -50.00\nModels "},
		"total does not add up":   {owing, "880.00 EUR"},
		"another currency":        {owing, "780.00 CHF\nRate to EUR applies"},
		"tax is missing":          {"Levy          130.00", ""},
		"another seller":          {"Mara Lindqvist", "Ivo Castellan "},
		"new word before the key": {"Our mark          W", "Our draft         W"},
	} {
		text := strings.Replace(nextTraderInvoice, change[0], change[1], 1)
		if text == nextTraderInvoice {
			t.Fatalf("%s: nothing was altered", name)
		}
		if got := answerWithMemory(t, invoice, m, printedFrom(doc.FromText, text)); got.Route != doc.RouteReview {
			t.Errorf("%s: needs no review: %+v", name, got.Fields)
		}
	}
}

func TestLayoutWithoutSupplierAcceptsNothing(t *testing.T) {
	t.Parallel()
	form := doc.Type{Name: "form", Needed: []string{"mark"}, Fields: []doc.FieldSpec{{Name: "mark", Type: doc.Identifier}}}
	m := lesson.NewMemory(form, []lesson.Lesson{{ID: "1", Reading: printedFrom(doc.FromText, traderInvoice), Labels: map[string]string{"mark": "W-0417"}}})
	if f := fixturetest.Field(answerWithMemory(t, form, m, printedFrom(doc.FromText, nextTraderInvoice)).Fields, "mark"); f.Value != "W-0431" || f.Accepted {
		t.Errorf("%+v", f)
	}
}

func TestUsualPhraseHoldsOnlyWhenItChanges(t *testing.T) {
	t.Parallel()
	withDeposit := func(text, amount string) string { return text + "Deposit " + amount + "\n" }
	invoice, m := fixturetest.Type(t, "invoice"), confirmTraderInvoice(t, doc.FromText, withDeposit(traderInvoice, "0.00"))
	for amount, held := range map[string]bool{"0.00": false, "50.00": true} {
		got := answerWithMemory(t, invoice, m, printedFrom(doc.FromText, withDeposit(nextTraderInvoice, amount)))
		if total := fixturetest.Field(got.Fields, "gross_total"); slices.Contains(total.FailedChecks, lesson.NewPaymentPhrase) != held {
			t.Errorf("deposit of %s: %+v", amount, total)
		}
	}
}

func TestCorrectedValueIsNotAcceptedAgainOnScans(t *testing.T) {
	t.Parallel()
	invoice, m := fixturetest.Type(t, "invoice"), confirmTraderInvoice(t, doc.FromOCR, traderInvoice)
	for _, wrong := range []string{"778812", "778990"} { // the same value, and another value in the same place
		got := answerWithMemory(t, invoice, m, printedFrom(doc.FromOCR, strings.Replace(nextTraderInvoice, "778812", wrong, 1)))
		f := fixturetest.Field(got.Fields, "invoice_number")
		if f.Value != "W-0431" && !slices.Contains(f.FailedChecks, lesson.CorrectedBefore) {
			t.Errorf("%s: %+v", wrong, f)
		}
	}
}

func TestCorrectedShopNameIsReplacedOnReceipts(t *testing.T) {
	t.Parallel()
	receipt := fixturetest.Type(t, "receipt")
	slip := func(total string) doc.Reading {
		return fixturetest.Lines("CORNER CAFE LTD", "12 Mill Road, Leeds", "Tel. 0113 496 0123", "VAT No. GB980780684", "Date|14.03.2026", "TOTAL|"+total)
	}
	read := fixturetest.Field(answerWithMemory(t, receipt, nil, slip("4.00")).Fields, "company").Value
	m := lesson.NewMemory(receipt, []lesson.Lesson{{ID: "1", Reading: slip("4.00"), Labels: map[string]string{"company": "Aldous Catering"}, Read: map[string]string{"company": read}}})
	if f := fixturetest.Field(answerWithMemory(t, receipt, m, slip("6.50")).Fields, "company"); read == "" || f.Value != "Aldous Catering" {
		t.Errorf("read %q before the correction, and afterwards %+v", read, f)
	}
}

func TestLayoutTeachesItemColumns(t *testing.T) {
	t.Parallel()
	invoice := fixturetest.Type(t, "invoice")
	page := func(rows ...string) doc.Reading {
		head := "Wren Atelier Ltd\nInvoice no. 778812\nBill to: Harbour Works\n\nLaboro              Kvanto              Unuo                Sumo\n"
		return printedFrom(doc.FromText, head+strings.Join(rows, "\n"))
	}
	first := page("Drawings            2                   2.00                4.00")
	var row []doc.Field
	words := first.Pages[0].Words
	for i, name := range []string{"description", "unit_price", "quantity", "line_total"} { // the unusual order
		w := words[len(words)-4+i]
		row = append(row, doc.Field{Name: name, Value: w.Text, Page: 1, Box: &w.Box})
	}
	m := lesson.NewMemory(invoice, []lesson.Lesson{{ID: "1", Reading: first, Labels: map[string]string{"seller_name": "Wren Atelier Ltd"},
		Tables: []doc.Field{{Name: "line_items", Type: doc.Table, Rows: [][]doc.Field{row}}}}})
	got := answerWithMemory(t, invoice, m, page("Survey              7                   3.00               21.00", "Models              9                   5.00               45.00"))
	items := fixturetest.Field(got.Fields, "line_items")
	if len(items.Rows) != 2 || fixturetest.Field(items.Rows[1], "quantity").Value != "5" || !slices.Contains(items.Checks, lesson.FromTemplate) {
		t.Errorf("%+v", items)
	}
}

package lesson_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

const theirAccount = "DE04999900000000004711"

// bill is an invoice of somebody to Brise Kontor, with these lines under its head and at its foot.
func bill(head, foot []string) doc.Reading {
	return fixturetest.Lines(slices.Concat(head, []string{"", "Brise Kontor GmbH", "Kaispeicher 12", "20457 Hamburg", "", "Rechnung|Rechnungsnummer|2026-0311", "|Datum|11.03.2026", "",
		"Locher|2|180,00|360,00", "Nettobetrag|||360,00", "19 % MwSt|||68,40", "Gesamtbetrag|||428,40 EUR", ""}, foot)...)
}

// TestSuppliersStayApart: our own VAT number stands on the papers of all suppliers, and a factor's account on those of many.
func TestSuppliersStayApart(t *testing.T) {
	t.Parallel()
	invoice := fixturetest.Type(t, "invoice")
	papers := map[string]doc.Reading{
		"Nordlicht Bürobedarf GmbH": bill([]string{"Nordlicht Bürobedarf GmbH", "Am Speicher 4, 20457 Hamburg"}, []string{"Ihre USt-IdNr. DE999907770", "USt-IdNr. DE999900016|IBAN " + theirAccount}),
		"Seidel Metallbau GmbH":     bill([]string{"Seidel Metallbau GmbH", "Werftweg 3, 24103 Kiel"}, []string{"Ihre USt-IdNr. DE999907770", "USt-IdNr. DE136695976|IBAN " + theirAccount}),
	}
	m := &lesson.Memory{}
	for name, r := range papers {
		learned := m.Remember(invoice, lesson.Lesson{ID: name, Reading: r, Labels: map[string]string{"seller_name": name, "iban": theirAccount}})
		if !learned.New {
			t.Errorf("%s was taken for another supplier", name)
		}
	}
	for name, r := range papers {
		fs := fields.PickWith(r, invoice, lesson.Knowledge{Memory: m})
		if f := fixturetest.Field(fs, "seller_name"); f.Value != name {
			t.Errorf("%s is read as %s", name, f.Value)
		}
		if f := fixturetest.Field(fs, "iban"); slices.Contains(f.Checks, lesson.FromVendor) {
			t.Errorf("an account that was confirmed once vouches for itself: %+v", f)
		}
	}
}

// TestHowVendorWrites: what was confirmed of a vendor says which number of a date is its month, and which money
// a sign means; before, a date that can be read both ways is never taken for sure.
func TestHowVendorWrites(t *testing.T) {
	t.Parallel()
	invoice := fixturetest.Type(t, "invoice")
	bill := func(number, day, sum string) doc.Reading {
		return fixturetest.Lines("Harbor Supply Co", "Tel. 555 0100 2000", "sales@harborsupply.example", "Invoice No. "+number, "Invoice date: "+day, "", "Total|"+sum)
	}
	before := fixturetest.Field(fields.PickWith(bill("A-2", "06/05/2024", "12.50"), invoice, lesson.Knowledge{}), "invoice_date")
	if slices.Contains(before.Checks, page.FoundOnPage) {
		t.Errorf("taken for sure: %+v", before)
	}
	m := lesson.NewMemory(invoice, []lesson.Lesson{{ID: "1", Reading: bill("A-1", "04/05/2024", "$ 90.00"), Labels: map[string]string{
		"invoice_number": "A-1", "invoice_date": "2024-04-05", "gross_total": "90.00", "currency": "CAD", "seller_name": "Harbor Supply Co"}}})
	fs := fields.PickWith(bill("A-2", "06/05/2024", "$ 12.50"), invoice, lesson.Knowledge{Memory: m})
	for name, want := range map[string]string{"invoice_date": "2024-06-05", "currency": "CAD"} {
		if f := fixturetest.Field(fs, name); f.Value != want {
			t.Errorf("%s = %q, want %q", name, f.Value, want)
		}
	}
}

package find

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/internal/extract/read/einvoice"
	"github.com/recto-edge/recto/node/doc"
	found "github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/types"
)

// pageOf prints lines under each other; a bar stands for a wide gap.
func pageOf(lines ...string) doc.Page {
	page := doc.Page{Number: 1, Width: 1600, Height: 2200, Source: doc.FromText}
	for i, line := range lines {
		x := 100
		for _, w := range strings.Fields(strings.ReplaceAll(line, "|", " | ")) {
			if w == "|" {
				x += 200
				continue
			}
			page.Words = append(page.Words, doc.Word{Text: w, Box: doc.Box{x, 100 + 40*i, x + 15*len([]rune(w)), 125 + 40*i}, Confidence: 1, Line: i})
			x += 15*len([]rune(w)) + 12
		}
	}
	return page
}

// TestContradictions: what the page of an e-invoice shows otherwise goes to a person.
func TestContradictions(t *testing.T) {
	t.Parallel()
	invoice, err := types.Find(types.Shipped(), "invoice")
	if err != nil {
		t.Fatal(err)
	}
	page := pageOf("Rechnung", "Rechnungsnummer: RE-2025-0815", "Rechnungsdatum: 14.10.2025", "Nettobetrag 100,00 €", "MwSt. 19 % 19,00 €", "Rechnungsbetrag 119,00 €")
	for name, c := range map[string]struct {
		field, value string
		warned       bool
	}{
		"another number":       {"invoice_number", "RE-2025-0999", true},
		"another day":          {"invoice_date", "2025-10-01", true},
		"another total":        {"gross_total", "1119.00", true},
		"a field not compared": {"delivery_date", "2025-10-01", false},
	} {
		data := []doc.Field{{Name: c.field, Value: c.value, Confidence: 1, Source: doc.FromXML}}
		warnings := crossCheckEInvoice(invoice, data, []doc.Page{page})
		if (len(warnings) > 0) != c.warned || slices.Contains(data[0].FailedChecks, found.FoundOnPage) != c.warned {
			t.Errorf("%s: %q, %v", name, warnings, data[0].FailedChecks)
		}
		if data = accept.Decide(invoice, data); data[0].Accepted == c.warned {
			t.Errorf("%s: accepted %v", name, data[0].Accepted)
		}
	}
}

// TestContradictions_AmountDue: a page that names no total is compared by what it asks to be paid.
func TestContradictions_AmountDue(t *testing.T) {
	t.Parallel()
	invoice, err := types.Find(types.Shipped(), "invoice")
	if err != nil {
		t.Fatal(err)
	}
	pages := []doc.Page{pageOf("R-2026-0815", "Paper | 120,00", "Amount due | 99,00")}
	for due, warned := range map[string]bool{"1304.46": true, "99.00": false} {
		data := einvoice.Reconcile([]doc.Field{{Name: "gross_total", Type: doc.Money, Value: "1304.46"}, {Name: "due_total", Type: doc.Money, Value: due}}, pages)
		warnings := crossCheckEInvoice(invoice, data, pages)
		if strings.Contains(strings.Join(doc.WarningTexts(warnings), " "), "99,00") != warned || slices.Contains(data[0].FailedChecks, found.FoundOnPage) != warned {
			t.Errorf("%s is due: %q, %v", due, warnings, data[0].FailedChecks)
		}
	}
}

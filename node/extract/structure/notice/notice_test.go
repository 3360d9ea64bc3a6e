package notice_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/direction"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// headed makes a line of a page as high as a heading.
func headed(r doc.Reading, line int) doc.Reading {
	for i, w := range r.Pages[0].Words {
		if w.Line == line {
			r.Pages[0].Words[i].Box[1] -= w.Box.H()
		}
	}
	return r
}

// TestPaperOf has every word of the country files at the head of a letter about an invoice.
func TestPaperOf(t *testing.T) {
	t.Parallel()
	kinds := map[locale.Kind]string{
		"reminders": "reminder", "statements": "statement", "payment proofs": "proof of payment", "offers": "quote",
		"order confirmations": "order confirmation", "delivery papers": "delivery note",
	}
	n := 0
	for _, e := range locale.All() {
		for k, name := range kinds {
			for _, word := range e.Words[k] {
				n++
				printed := strings.Fields(strings.TrimSuffix(word, "-"))
				if direction.HasRightToLeft(word) { // fixtures are laid out from left to right
					slices.Reverse(printed)
				}
				p, ok := notice.DetectNonInvoice(fixturetest.Columns("Anker Werkzeuge KG", strings.Join(printed, " "),
					"Rechnung | Datum | Betrag", "4711 | 1.3.2026 | 12,00", "Total | 12,00").Pages)
				if !ok || p.Name != name {
					t.Errorf("%s, %q: %q, want %s", e.Name, word, p.Name, name)
				}
			}
		}
	}
	if n < 150 {
		t.Errorf("%d words only", n)
	}
}

// TestProForma finds such an invoice beside its sender's name, and takes a term of payment for none.
func TestProForma(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]bool{"Ravlex Sp. j. | Faktura pro forma": true, "Anker Werkzeuge KG | Proforma-Rechnung": true, "Terms | Proforma": false} {
		if p, ok := notice.DetectNonInvoice(fixturetest.Columns(line, "4711 | 1.3.2026 | 12,00", "Total | 12,00").Pages); ok != want {
			t.Errorf("%s: %+v", line, p)
		}
	}
}

// TestCopyOf: an invoice that calls itself a copy may have been booked, and one that sells copies not.
func TestCopyOf(t *testing.T) {
	t.Parallel()
	for heading, want := range map[string]bool{
		"Rechnungskopie": true, "Rechnung - Kopie": true, "COPY": true, "Copy of invoice 4711": true, "Facture (duplicata)": true, "Factuurkopie": true, "DUPLIKAT": true, "Invoice 4711 DUPLICATE": true,
		"Rechnung": false, "Original / Copy": false, "Copy paper, 500 sheets": false, "Kopien und Druck": false, "Copy shop Miller": false, "Farbkopie A4 | 0,20": false,
	} {
		said, ok := notice.FindCopyMark(fixturetest.Columns("Anker Werkzeuge KG", heading, "Total | 12,00").Pages)
		if ok != want {
			t.Errorf("%s: %q, %v", heading, said, ok)
		}
	}
}

func TestInvoicesNameOtherPapers(t *testing.T) {
	t.Parallel()
	for name, lines := range map[string][]string{
		"beside a number":   {"Anker KG", "Lieferschein: 88123 | Datum: 1.3.2026", "Rechnung", "Menge | Preis"},
		"under the heading": {"Anker KG", "Rechnung 4711", "Lieferschein", "88123"},
		"in a sentence":     {"Anker KG", "Rechnung", "Nach der zweiten Mahnung werden Gebühren von 5 Euro fällig, siehe unten"},
		"both at once":      {"Anker KG", "Rechnung/Lieferschein Nr. 12", "Menge | Preis"},
		"with a number":     {"Anker KG", "Auftragsbestätigung 55-1", "Invoice", "Quantity | Price"},
		"combined":          {"Anker KG", "Lieferschein-Rechnung", "Menge | Preis"},
		"none":              {"Anker KG", "Menge | Preis"},
	} {
		if p, ok := notice.DetectNonInvoice(fixturetest.Columns(lines...).Pages); ok {
			t.Errorf("%s: taken for a %s by %q", name, p.Name, p.Raw)
		}
	}
	if p, ok := notice.DetectNonInvoice(headed(fixturetest.Columns("Anker KG", "2. Mahnung zur Rechnung 4711", "Rechnung | Datum", "4711 | 1.3."), 1).Pages); !ok || p.Name != "reminder" {
		t.Errorf("a second reminder: %+v", p)
	}
}

// TestPapersThatMayBeNoInvoices: a sentence or a stamp speaks against an invoice.
func TestPapersThatMayBeNoInvoices(t *testing.T) {
	t.Parallel()
	letter := func(title, note string) doc.Reading {
		return headed(fixturetest.Columns("Anker Tools Ltd", title, "Invoice number | 4711", "Date | 1.3.2026", "Total | 12.00", note), 1)
	}
	for note, want := range map[string]bool{"This is not a VAT invoice.": true, "Please quote the invoice number.": false} {
		if got := notice.DeniesBeingInvoice(letter("Invoice", note).Pages); got != want {
			t.Errorf("%q says that it is none: %v, want %v", note, got, want)
		}
	}
	stamped := headed(headed(fixturetest.Columns("Anker Tools Ltd", "Invoice", "PRO FORMA", "Invoice number | 4711", "Date | 1.3.2026", "Total | 12.00"), 1), 2)
	if p, ok := notice.DetectNonInvoice(stamped.Pages); !ok || p.Name != "pro forma invoice" {
		t.Errorf("an invoice stamped as pro forma is %+v", p)
	}
}

func TestCopyMarksInOtherScripts(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]bool{
		"請求書（再発行）": true, "請求書(控)": true, "세금계산서 (사본)": true, "ใบกำกับภาษี/ใบแจ้งหนี้ (สำเนา)": true, "ΑΝΤΙΓΡΑΦΟ": true, "העתק": true,
		"請求書の再発行はいたしかねますのでご了承ください": false, "ต้นฉบับ / สำเนา": false,
	} {
		if _, got := notice.FindCopyMark(fixturetest.Columns("Anker Werkzeuge KG", line, "Total | 12,00").Pages); got != want {
			t.Errorf("%s: got %v, want %v", line, got, want)
		}
	}
}

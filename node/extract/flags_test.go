package extract_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// flagFixture is an invoice with places for a heading, a note above the items, a line item and a closing text.
type flagFixture struct{ heading, note, item, closing, currency string }

// answer reads the fixture as the given type. Words that begin with ^ are printed large.
func (f flagFixture) answer(t *testing.T, typeName string) doc.Result {
	t.Helper()
	heading, currency := f.heading, f.currency
	if heading == "" {
		heading = "Invoice"
	}
	if currency == "" {
		currency = "EUR"
	}
	reading := fixturetest.Lines(strings.Split(strings.Join([]string{
		"Anker Tools Ltd", "1 Quay Street", "", "^" + strings.ReplaceAll(heading, " ", " ^"), "", "Invoice number | 4711", "Invoice date | 2026-03-14", "", f.note, "",
		"Description | Quantity | Unit price | Amount", "Hammer | 2 | 30.00 | 60.00", f.item, "Saw | 1 | 40.00 | 40.00", "",
		"Net total | 100.00", "VAT 19 % | 19.00", "Total | 119.00 " + currency, "", f.closing,
	}, "\n"), "\n")...)
	for i := range reading.Pages[0].Words {
		w := &reading.Pages[0].Words[i]
		if text, large := strings.CutPrefix(w.Text, "^"); large {
			w.Text, w.Box[1], w.Box[3] = text, w.Box[1]-8, w.Box[3]+8
		}
	}
	out, err := extract.New(extract.Config{OCR: noOCR{}}).Answer(extract.WordsFromPages(reading), extract.Question{Type: typeName, Types: types.Shipped()})
	if err != nil {
		t.Fatal(err)
	}
	return out.Result
}

// noOCR names no models. Answer reads no image.
type noOCR struct{ extract.Recogniser }

func (noOCR) Digests() []string { return nil }

func checkFlag(t *testing.T, code doc.ReasonCode, want bool, fixtures []flagFixture) {
	t.Helper()
	for i, f := range fixtures {
		typeNames := []string{""}
		if i == 0 {
			typeNames = append(typeNames, "invoice", "receipt", "notice")
		}
		for _, typeName := range typeNames {
			r := f.answer(t, typeName)
			got := slices.ContainsFunc(r.Flags, func(flag doc.ReviewReason) bool { return flag.Code == code && flag.Value != "" })
			if got != want || got && r.Route != doc.RouteReview {
				t.Errorf("%+v as %s: flags %v, route %s; want %s: %v", f, r.Type, r.Flags, r.Route, code, want)
			}
		}
	}
}

func TestCancellationNotes(t *testing.T) {
	t.Parallel()
	checkFlag(t, doc.ReasonCancelled, true, []flagFixture{
		{note: "STORNIERT"}, {note: "storniert! nicht zahlen"}, {note: "ungültig - nicht buchen!"}, {note: "*** VOID ***"},
		{note: "Status: | Cancelled"}, {note: "Storniert am 12.03.2026"}, {note: "FACTURE ANNULÉE"}, {note: "ANULADA"}, {note: "STORNO"},
		{note: "CANCELADO", currency: "BRL"}, {note: "^STORNlERT"}, {heading: "Invoice CANCELLED"}, {heading: "Invoice 4711 (cancelled)"},
		{closing: "This invoice has been cancelled. Please do not pay."}, {closing: "Rechnung Nr. 4711 wurde storniert."},
		{item: "Nails | ^VOID | 0.00 | 0.00"},
	})
	checkFlag(t, doc.ReasonCancelled, false, []flagFixture{
		{}, {closing: "If the order is cancelled, we charge a fee."}, {closing: "Void where prohibited."}, {closing: "Void after 90 days"},
		{closing: "If it is not paid within 30 days, this invoice is void."}, {closing: "Ohne Unterschrift ungültig"},
		{closing: "We charge ten per cent of the price for every order that is\ncancelled."},
		{item: "Cancellation fee | 1 | 0.00 | 0.00"}, {item: "Storno | 1 | 0.00 | 0.00"}, {item: "VOID"}, {item: "Nails | cancelled | 0.00 | 0.00"},
		{closing: "Rechnung 4690 wurde storniert."}, {note: "Cancelled: | No"}, {note: "^CANCELADO", currency: "PEN"},
		{note: "^NEPLAŤTE"}, {note: "^Void ^Design ^Ltd"}, {note: "DO NOT PAY"},
	})
}

func TestRequestNotToPayLeavesTheAmountDueUnverified(t *testing.T) {
	t.Parallel()
	for closing, wantDoubt := range map[string]bool{
		"Please do not pay.": true, "Bitte nicht bezahlen.": true, "Bitte nicht zahlen.": true, "Bitte diese Rechnung nicht bezahlen.": true,
		"Bitte bezahlen Sie die Rechnung.": false,
	} {
		r := flagFixture{closing: closing}.answer(t, "invoice")
		if due := r.Field("due_total"); (due != nil && !due.Accepted) != wantDoubt {
			t.Errorf("%q: the amount due is %+v", closing, due)
		}
	}
}

const bankDetails = "IBAN DE92 9999 0000 0012 3456 01"

func TestAdvancePaymentRequests(t *testing.T) {
	t.Parallel()
	checkFlag(t, doc.ReasonAdvancePayment, true, []flagFixture{
		{heading: "ZÁLOHOVÁ FAKTURA č. 4711"}, {heading: "Výzva k platbě č. 4711"}, {heading: "Výzva k úhradě č. 4711", note: "Toto není daňový doklad."},
		{heading: "Anzahlungsrechnung"}, {heading: "1. Anzahlungsrechnung"}, {heading: "Rechnung über Anzahlung"}, {heading: "Vorkasse-Rechnung"},
		{heading: "Deposit invoice"}, {heading: "Request for advance payment"}, {heading: "Facture d'acompte"}, {heading: "Fattura di acconto"},
		{heading: "Factura de anticipo"}, {heading: "Voorschotfactuur"}, {heading: "Díjbekérő"}, {heading: "Förskottsfaktura"},
		{heading: "Pro forma invoice", closing: bankDetails}, {heading: "Proforma-Rechnung", closing: "Bitte überweisen Sie den Betrag."},
		{heading: "Auftragsbestätigung", note: "Zahlungsart: Vorkasse", closing: bankDetails},
		{closing: "Please pay a deposit of 50.00 EUR before we start."},
	})
	checkFlag(t, doc.ReasonAdvancePayment, false, []flagFixture{
		{closing: bankDetails}, {heading: "Schlussrechnung", closing: "Anzahlungsrechnung Nr. 4690 | -50.00\nAmount due | 69.00"},
		{heading: "Faktura", note: "Zálohová faktura č. 4690"}, {closing: "Less deposit | 50.00\nAmount due | 69.00"},
		{note: "Zahlungsart: Vorkasse", closing: bankDetails}, {heading: "Deposit receipt"}, {heading: "Daňový doklad k přijaté platbě"},
		{heading: "Deposit invoice", note: "^PAID"}, {heading: "Facture d'acompte acquittée"},
		{heading: "Pro forma invoice", closing: "For customs purposes only. No payment is due."},
		{heading: "Výzva k úhradě", note: "Faktura je po splatnosti."}, {heading: "Mahnung", closing: bankDetails},
		{heading: "Angebot", note: "Zahlungsart: Vorkasse", closing: bankDetails},
	})
}

func TestPaymentRequestHasAmountAndAccount(t *testing.T) {
	t.Parallel()
	r := flagFixture{heading: "Výzva k úhradě č. 4711", closing: bankDetails}.answer(t, "")
	got := []string{r.Type}
	for _, name := range []string{"paper", "open_amount", "iban"} {
		got = append(got, fixturetest.Field(r.Fields, name).Value)
	}
	if want := []string{"notice", "pro forma invoice", "119.00", "DE92999900000012345601"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if r := (flagFixture{heading: "Proof of payment", closing: bankDetails}).answer(t, ""); r.Type != "notice" || r.Field("iban") != nil {
		t.Errorf("a proof of payment is a %s with the account %v", r.Type, r.Field("iban"))
	}
}

func TestProFormaHasNumberAndDates(t *testing.T) {
	t.Parallel()
	for heading, number := range map[string]string{
		"Pro forma invoice": "4711", "Pro forma invoice PF-26/0042": "PF-26/0042", "Zálohový list číslo: ZLV-177/2026": "ZLV-177/2026",
		"Pro forma invoice 14.03.2026": "4711",
	} {
		r := flagFixture{heading: heading, note: "Due date | 2026-03-28", closing: bankDetails}.answer(t, doc.TypeNotice)
		want := doc.Facts{Vendor: r.Facts().Vendor, Number: number, Issued: "2026-03-14", Due: "2026-03-28", Currency: "EUR"}
		if got := r.Facts(); got != want {
			t.Errorf("%s: got %+v, want %+v", heading, got, want)
		}
	}
	reminder := flagFixture{heading: "Payment reminder", note: "Due date | 2026-03-28"}.answer(t, "")
	if got := reminder.Facts(); reminder.Type != doc.TypeNotice || got.Number != "" || got.Due != "" {
		t.Errorf("a reminder is a %s with the facts %+v, want no number or due date of its own", reminder.Type, got)
	}
}

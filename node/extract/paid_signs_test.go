package extract

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// settlementOf returns the payment method of an invoice with a note, or "asks".
func settlementOf(t *testing.T, where, note string, hasDueDate bool) string {
	t.Helper()
	if hasDueDate {
		note = "Due date: 13.04.2026\n\n" + note
	}
	got := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, joineryInvoice(where, note))
	if hasDueDate && fixturetest.Field(got.Fields, "due_date").Value != "2026-04-13" {
		t.Errorf("%q: the due date was not read", note)
	}
	if got.HasWarning(doc.WarnPaymentUnconfirmed) || got.HasWarning(doc.WarnDebitUnconfirmed) {
		return "asks"
	}
	return string(payment.Proposed(&got).Method)
}

func TestOnlyAStatementAboutThisInvoiceLeavesNothingToPay(t *testing.T) {
	t.Parallel()
	for note, want := range map[string]string{
		"Title to the goods does not pass to the buyer until they have been\npaid in full.": "transfer",
		"The goods will be sent to the buyer once this invoice is\npaid.":                   "transfer",
		"Already paid        -": "asks", "Invoice paid:        No": "asks", "Paid in full ☐": "asks",
		"Deposit invoice paid": "asks", "Last invoice paid": "asks",
		"Celkem uhrazeno:        £2,400.00": "none",
		"Invoice paid":                      "none", "Paid in full": "none", "Status: paid": "none",
	} {
		if got := settlementOf(t, "below", note, true); got != want {
			t.Errorf("%q: got %s, want %s", note, got, want)
		}
	}
}

func TestDueDateHidesNoSignOfPayment(t *testing.T) {
	t.Parallel()
	for note, want := range map[string]string{
		"Paid 22 March 2026": "asks", "Paid by BACS 22 March 2026": "asks", "The payment was made through PayPal.": "asks",
		"Die Rechnung wurde per Vorkasse beglichen.": "asks", "Die Zahlung erfolgte per PayPal.": "asks",
		"Règlement effectué par carte bancaire le 22/03/2026.": "asks",
		"We accept Visa and PayPal.":                           "transfer", "This invoice must be paid within 30 days.": "transfer",
	} {
		for _, where := range []string{"above", "below"} {
			for _, hasDueDate := range []bool{false, true} {
				if got := settlementOf(t, where, note, hasDueDate); got != want {
					t.Errorf("%q %s, due date %t: got %s, want %s", note, where, hasDueDate, got, want)
				}
			}
		}
	}
}

func TestDueDateOutweighsWordsWithoutContext(t *testing.T) {
	t.Parallel()
	for _, note := range []string{
		"Printed by Master Systems Ltd.", "TVA acquittée sur les encaissements", "Paid-up capital £50,000",
		"Deposits paid are non-refundable.", "Large orders are carriage paid.", "Pay online now\n\nPayPal",
		"All goods remain the property of Dunstead Joinery Ltd until\npaid for in full.",
	} {
		if got := settlementOf(t, "below", note, true); got != "transfer" {
			t.Errorf("%q: got %s, want a transfer", note, got)
		}
	}
}

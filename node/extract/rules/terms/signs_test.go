package terms

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestDepositAsShare(t *testing.T) {
	for want, texts := range map[bool][]string{
		true: {
			"Deposit paid: 50%", "Deposit paid     50%", "Acompte de 30 % versé à la commande", "30 % wurden bereits angezahlt.",
			"Geleistete Anzahlung: 30 %", "50% deposit paid, balance payable within 30 days", "50% paid on order",
			"Aanbetaling van 25% voldaan", "Anticipo del 40 % pagado", "Acconto del 30% versato",
		},
		false: {
			"Deposit paid: 0%", "Deposit paid     50%     600.00", "A 50% deposit must be paid with each order.", "Deposit required: 50%",
			"Acompte de 30 % à verser à la commande", "30 % Anzahlung noch nicht geleistet", "2% discount if paid within 10 days",
			"Invoices paid late incur 8% interest.", "VAT paid 20%", "If you cancel, the 50% deposit paid is lost.",
		},
	} {
		for _, text := range texts {
			if got := readSettlement(text).Status.Raw != ""; got != want {
				t.Errorf("%q: has an open deduction is %t, want %t", text, got, want)
			}
		}
	}
}

func TestServicesAndAlternatives(t *testing.T) {
	for want, texts := range map[bool][]string{
		true: {
			"Zahlungsart: SOFORT Überweisung", "Zahlungsart     Sofort-Überweisung", "Zahlungsart: Klarna Überweisung",
			"Zahlungsart: Überweisung (giropay)", "Zahlungsart: Kredit- oder Debitkarte", "Payment method     Credit or debit card",
			"Payment: cash or card", "Mode de paiement : Zuzzle ou Wizzle", "Payment method: card or cheque",
		},
		false: {
			"Zahlungsart: Überweisung", "Zahlungsart: Überweisung sofort", "Zahlungsart: Kreditkarte oder Überweisung",
			"Zahlungsart: PayPal / Überweisung", "Terms: COD or net 30", "Zahlungsart: Karte oder Rechnung",
		},
	} {
		for _, text := range texts {
			if got := readSettlement(text).Method.Raw != ""; got != want || want && readText(text).StatesTransfer() {
				t.Errorf("%q: names a method is %t, want %t; states a transfer is %t", text, got, want, readText(text).StatesTransfer())
			}
		}
	}
}

func TestAnswerToPaidPeriodIsNotRemembered(t *testing.T) {
	for text, want := range map[string]bool{
		"Your November invoice has been paid.": false, "The invoice for October has been paid.": false,
		"Your invoice of 3 October 2026 has been paid.": false, "Your 3 October 2026 invoice has been paid.": false,
		"Ihre Rechnung Oktober wurde bezahlt.": false,
		"This invoice has been paid.":          true, "This invoice was paid on 3 October 2026.": true, "Invoice paid 3 October 2026": true,
		"Rechnung am 03.10.2026 bezahlt": true,
	} {
		s := readSettlement(text)
		if got := s.IsAnsweredBy(s.Choice(doc.PayNothing), repeats); got != want || s.IsAnsweredBy(s.Choice(doc.PayByTransfer), repeats) || s.Notice.Raw == "" {
			t.Errorf("%q: nothing to pay is remembered is %t, want %t: %+v", text, got, want, s)
		}
	}
}

func TestAnswerDependsOnEInvoiceNotes(t *testing.T) {
	read := func(note string) Settlement {
		return readText("Payment method: Card").Settlement(&doc.Result{Fields: []doc.Field{{Name: "notes", Raw: note, Source: doc.FromXML}}})
	}
	choice := read("").Choice(doc.PayByTransfer)
	for note, want := range map[string]bool{"Thank you for your order.": true, "Already paid.": false, "A 50% deposit has been received.": false} {
		if got := read(note).IsAnsweredBy(choice, repeats); got != want {
			t.Errorf("%q: is answered is %t, want %t", note, got, want)
		}
	}
}

package terms

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func readSettlement(text string) Settlement {
	return readText(text).Settlement(&doc.Result{Type: doc.TypeBooked, Fields: []doc.Field{
		{Name: "gross_total", Type: doc.Money, Value: "1200.00"}, {Name: "invoice_number", Value: "A7213"},
	}})
}

func TestNamedMethods(t *testing.T) {
	for want, texts := range map[bool][]string{
		true: {
			"Zahlungsart: Nachnahme", "Payment method:     Zuzzle", "Zahlungsart: PayPal", "Payment method     Visa xxxx 4411",
			"Payment method     Cash on delivery", "Payment method Cash", "Payment method\nCash", "Payment     Card", "Terms: COD",
			"Forma úhrady: dobírkou", "Forma uhrady     platebni karta", "Způsob platby:     Hotově\nDatum:     3. 5. 2026",
			"Forma ührady:     hotově", "Zahlungsart bar", "Mode de paiement\nEspèces", "Forma de pago     Efectivo", "Pagamento: contrassegno",
			"Betaalwijze contant", "Sposób płatności     gotówka", "Fizetési mód: utánvét", "Способ оплаты: наличные",
			"Τρόπος πληρωμής: Αντικαταβολή", "支払方法 代金引換", "Ödeme şekli     Nakit", "Cash on delivery", "Terms: Cash",
			"Please pay the driver in cash on delivery.", "Shipping method: DHL cash on delivery", "Versandart: DHL Nachnahme",
			"Lieferung per Nachnahme, bitte nicht überweisen.", "Levering onder rembours", "Payment method: ☒ Cash ☐ Card ☐ Transfer",
			"[ ] Transfer     [X] Card", "Payment method: Cash ☒ Transfer ☐", "Zahlungsart: Sofortüberweisung", "Pagamento: POS",
			"Payment method: cash, cheque",
		},
		false: {
			"Payment method: Bank transfer", "Zahlungsart: PayPal oder Überweisung", "Pay online with PayPal", "Forma úhrady: převodem",
			"Zahlungsart: Kauf auf Rechnung", "Payment methods: cash, card", "Terms: 2% cash discount",
			"Graphics card     120.00", "Cod     12.00", "Payment method: Direct Debit", "Forma úhrady: hotově / převodem",
			"We accept cash on delivery.", "Vorkasse, Nachnahme, PayPal", "Keine Lieferung per Nachnahme.", "Montant remboursé",
			"If goods are sent cash on delivery, the buyer bears the cost.", "Payment method: ☐ Cash on delivery ☒ Transfer",
		},
	} {
		for _, text := range texts {
			if got := readSettlement(text).Method.Raw != ""; got != want {
				t.Errorf("%q: names a method is %t, want %t", text, got, want)
			}
		}
	}
}

func TestStatesPaid(t *testing.T) {
	for want, texts := range map[bool][]string{
		true: {
			"This invoice has been paid.", "Do not pay.", "PAID", "Paid by credit card on 3 May 2026.", "Paid with Visa ending 4411",
			"Invoice A7213 has been paid.", "Amount paid     £1,200.00", "Payment received: £1,200.00", "Nothing to pay.",
			"Die Rechnung wurde bereits per PayPal bezahlt.", "Neplaťte, již uhrazeno!", "Facture acquittée", "Fattura già pagata",
			"Uhrazeno 1 200,00 Kč", "Bezahlt am 03.05.2026: 1.200,00 €",
			"Paid     Yes", "Paid     ✓", "Order     Paid\nWeb       14.11.2026", "Paid on     3 May 2026", "Status     Paid", "Invoice     PAID",
		},
		false: {
			"Pay online with PayPal", "Payment method: Visa", "Thank you for your payment.", "Your previous invoice has been paid.",
			"Invoice A7100 has been paid.", "£200.00 has been paid.", "30% has been paid.", "The deposit has been paid.",
			"Paid     0.00", "Paid\n200.00", "Paid     No", "Amount paid", "Freight paid", "This invoice has not been paid.",
			"If already paid, please ignore.", "To be paid by card.", "Do not pay by card.", "Paid 1000 by card", "Partly paid",
			"Paid     -", "Paid     Not yet", "Paid     Partly", "Paid on", "Paid by", "Bezahlt am", "Order     Paid\nWeb", "[ ] Paid by card",
			"ORDER     PAID", "Order     Payment received",
		},
	} {
		for _, text := range texts {
			if got := readSettlement(text).StatesPaid; got != want {
				t.Errorf("%q: states a payment is %t, want %t", text, got, want)
			}
		}
	}
}

func TestStatesTransfer(t *testing.T) {
	for text, want := range map[string]bool{
		"Payment method: bank transfer": true, "Payment method: ☐ Cash ☒ Transfer": true, "Forma úhrady: převodem": true,
		"Payment method: ☒ Cash ☐ Transfer": false, "Payment method: ☐ Cash ☐ Transfer": false, "Zahlungsart: Sofortüberweisung": false,
		"Payment method: transfer, cheque": false, "Forma úhrady: hotově / převodem": false, "Please transfer the total. We accept Visa.": false,
	} {
		if got := readText(text).StatesTransfer(); got != want {
			t.Errorf("%q: states a transfer is %t, want %t", text, got, want)
		}
	}
}

func TestPaymentStatus(t *testing.T) {
	for text, want := range map[string]bool{
		"Payment status: Completed": true, "Payment status     Pending": true, "Zahlungsstatus\nAbgeschlossen": true,
		"Status: Settled": true, "Status     Captured": true, "Terms: Prepaid": true,
		"Date paid: 14.11.2026": true, "Date paid     3 May 2026": true, "A 50% deposit has been received.": true, "Less 10% retention": true,
		"Date paid:": false, "Fecha de pago: 14.11.2026": false, "Work starts once a 50% deposit has been received.": false,
		"Payment status: Unpaid": false, "Payment status     Order\nOpen               Web": false, "Zahlungsstatus: offen": false,
		"Status: Shipped": false, "Freight terms: Prepaid": false, "Prepaid     0.00": false,
	} {
		if got := readSettlement(text).Status.Raw != ""; got != want {
			t.Errorf("%q: has a doubtful status is %t, want %t", text, got, want)
		}
	}
}

// repeats stands for an invoice without new words, so that only the signs and their values decide.
func repeats() bool { return true }

func TestAnswersDependOnValues(t *testing.T) {
	const column, dateColumn = "Order     Paid\nWeb       ", "Order     Date paid\nWeb       "
	const paid, card = "Paid by card\n\n\n\n", "Payment method: Card\n\n\n\n"
	for _, c := range []struct {
		method         doc.PaymentMethod
		answered, same string
		others         []string
	}{
		{doc.PayNothing, column + "14.11.2026", column + "02.12.2026", []string{column, column + "-", column + "200.00"}},
		{doc.PayNothing, "Paid     Yes", "Paid     YES", []string{"Paid", "Paid     -", "Paid     Not yet"}},
		{doc.PayNothing, paid, paid + "Order 17", []string{
			paid + "UNPAID", paid + "Chargeback", paid + "Balance due     1,200.00", paid + "Refunded     1,200.00", "Paid by card     Deposit only",
		}},
		{doc.PayByTransfer, dateColumn, dateColumn + "-", []string{dateColumn + "14.11.2026", dateColumn + "✓"}},
		{doc.PayByTransfer, "Date paid:", "Date paid: ____", []string{"Date paid: 14.11.2026", "Date paid:     3 May 2026"}},
		{doc.PayByTransfer, card + "Status: Open", card + "Status: OPEN", []string{card + "Status: Completed", card}},
		{doc.PayByDirectDebit, card, card + "Order 17", []string{card + "UNPAID"}},
	} {
		choice := readSettlement(c.answered).Choice(c.method)
		for _, text := range append(c.others, c.same) {
			if got := readSettlement(text).IsAnsweredBy(choice, repeats); got != (text == c.same) {
				t.Errorf("%s for %q answers %q: %t", c.method, c.answered, text, got)
			}
		}
	}
}

func TestStatusBelowOtherLabels(t *testing.T) {
	const header = "Invoice number:     A7213\nDue date:           15 December 2026\nPayment status:     "
	for status, want := range map[string]bool{"Completed": true, "Unpaid": false} {
		if got := readSettlement(header+status).Status.Raw != ""; got != want {
			t.Errorf("%s: the status is in question: %t, want %t", status, got, want)
		}
	}
}

func TestAnswerHoldsOnlyForTheSameShare(t *testing.T) {
	answer := readSettlement("Deposit paid: 50%").Choice(doc.PayByTransfer)
	for text, want := range map[string]bool{"Deposit paid: 50%": true, "Deposit paid: 100%": false} {
		if got := readSettlement(text).IsAnsweredBy(answer, repeats); got != want {
			t.Errorf("%q is answered: %t, want %t", text, got, want)
		}
	}
}

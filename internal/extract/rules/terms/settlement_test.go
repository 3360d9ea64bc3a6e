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
		},
		false: {
			"Payment method: Bank transfer", "Zahlungsart: PayPal oder Überweisung", "Pay online with PayPal", "Forma úhrady: převodem",
			"Zahlungsart: Kauf auf Rechnung", "Payment methods: cash, card", "Payment method: cash, cheque", "Terms: 2% cash discount",
			"Graphics card     120.00", "Cod     12.00", "Payment method: Direct Debit", "Forma úhrady: hotově / převodem",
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
		},
		false: {
			"Pay online with PayPal", "Payment method: Visa", "Thank you for your payment.", "Your previous invoice has been paid.",
			"Invoice A7100 has been paid.", "£200.00 has been paid.", "30% has been paid.", "The deposit has been paid.",
			"Paid     0.00", "Paid\n200.00", "Paid     No", "Amount paid", "Freight paid", "This invoice has not been paid.",
			"If already paid, please ignore.", "To be paid by card.", "Do not pay by card.", "Paid 1000 by card", "Partly paid",
		},
	} {
		for _, text := range texts {
			if got := readSettlement(text).StatesPaid; got != want {
				t.Errorf("%q: states a payment is %t, want %t", text, got, want)
			}
		}
	}
}

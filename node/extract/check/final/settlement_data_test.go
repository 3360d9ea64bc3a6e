package final

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestSettlementInEInvoiceData(t *testing.T) {
	const note, terms, means = "notes", "payment_terms", payment.FieldMeansText
	const paid, method = doc.WarnPaymentUnconfirmed, doc.WarnDebitUnconfirmed
	amounts := map[string][2]string{"open": {"0.00", "120.00"}, "part": {"20.00", "100.00"}, "zero": {"120.00", "0.00"}}
	invoice := fixturetest.Type(t, types.Invoice)
	for _, c := range []struct {
		code, balance, field, text string
		want                       doc.WarningCode
	}{
		{"58", "open", note, "Bereits bezahlt per PayPal. Bitte nicht überweisen.", paid},
		{"58", "open", note, "Es gelten unsere allgemeinen Bedingungen bis auf Widerruf\n#PMT#Bezahlt", paid},
		{"58", "open", note, "Die Rechnung wurde per Vorkasse beglichen.", paid},
		{"30", "open", note, "Die Zahlung erfolgte per PayPal.", paid},
		{"30", "open", note, "Acompte de 30 % versé à la commande", paid},
		{"30", "open", note, "Your October invoice has been paid.", paid},
		{"1", "open", terms, "Der Rechnungsbetrag wurde bereits bezahlt.", paid},
		{"1", "open", terms, "Der Betrag wurde bereits bezahlt und muss nicht überwiesen werden.", paid},
		{"1", "open", terms, "Paid", paid},
		{"1", "open", terms, "Der Betrag wird per Lastschrift eingezogen.", method},
		{"58", "open", terms, "Lastschrift", method},
		{"1", "open", terms, "Kreditkarte", method},
		{"ZZZ", "open", means, "Nachnahme", method},
		{"ZZZ", "open", means, "Zuzzle", method},
		{"58", "open", means, "PayPal", method},
		{"68", "open", note, "", method},
		{"20", "open", note, "", method},
		{"97", "part", note, "", method},
		{"58", "open", note, "Anzahlung von 20,00 EUR erhalten.", paid},
		{"58", "open", note, "Bitte überweisen Sie nur den Restbetrag von 100,00 EUR.", paid},
		{"58", "open", note, "Offener Betrag: 0,00 EUR", paid},
		{"58", "open", note, "Bereits gezahlt: 120,00 EUR", paid},
		{"58", "open", note, "Wenn Sie Fragen haben rufen Sie an. Rechnung bereits bezahlt.", paid},

		{"68", "zero", note, "Bereits bezahlt per PayPal. Bitte nicht überweisen.", ""},
		{"58", "part", note, "Eine Anzahlung von 20,00 EUR wurde bereits bezahlt.", ""},
		{"59", "open", terms, "Der Betrag wird per Lastschrift eingezogen.", ""},
		{"31", "open", terms, "30 days net", ""},
		{"58", "open", terms, "Offener Betrag: 120,00 EUR, zu zahlen bis 14.12.2026.", ""},
		{"58", "open", terms, "Bei Zahlung mit 2% Skonto sind 117,60 EUR zu zahlen.", ""},
		{"58", "open", means, "North Star", ""},
		{"ZZZ", "open", means, "Überweisung", ""},
		{"1", "open", means, "Instrument not defined", ""},
		{"58", "open", terms, "Zahlbar innerhalb 30 Tagen netto, 3% Skonto innerhalb 10 Tagen\n#SKONTO#TAGE=10#PROZENT=3.00#", ""},
		{"58", "open", note, "The goods remain ours until they have been\npaid in full.", ""},
		{"58", "open", note, "Falls Sie bereits bezahlt haben, ist dieses Schreiben gegenstandslos.", ""},
		{"58", "open", note, "Die Ware bleibt unser Eigentum, bis sie vollständig bezahlt ist.", ""},
		{"58", "open", terms, "This invoice must be paid in full within 30 days.", ""},
		{"58", "open", note, "You can also pay with PayPal.", ""},
		{"58", "open", note, "Delivery is carriage paid.", ""},
	} {
		res := doc.Result{Type: types.Invoice}
		for name, v := range map[string]string{
			grossField: "120.00", paidField: amounts[c.balance][0], dueField: amounts[c.balance][1], payment.FieldMeansCode: c.code, c.field: c.text,
		} {
			res.Fields = append(res.Fields, doc.Field{Name: name, Value: v, Raw: v, Source: doc.FromXML, Confidence: 1, Accepted: true})
		}
		for range 2 { // a later check asks the same question
			Apply(invoice, &res, nil)
			var got doc.ReviewHold
			for _, h := range res.Holds {
				if payment.IsSettlementQuestion(h) {
					got = h
				}
			}
			if got.Warning != c.want || got.Box != nil || !strings.Contains(c.code+c.text, got.Quote) {
				t.Errorf("%+v: got %+v", c, got)
			}
		}
	}
}

func TestAssignmentInEInvoiceData(t *testing.T) {
	const assigned = "Die Forderung wurde an die ABC Factoring GmbH abgetreten."
	for note, want := range map[string]bool{
		assigned + " Zahlungen nur auf IBAN DE02 1203 0000 0000 2020 51.": true,
		assigned + " Zahlungen nur auf IBAN DE89 3704 0044 0532 0130 00.": false,
		assigned: false, "Weitere Bankverbindung: DE02 1203 0000 0000 2020 51": true,
		"Bankverbindungen: DE02 1203 0000 0000 2020 51, DE89 3704 0044 0532 0130 00":                         false,
		"Our bank details have changed. Pay to NL91ABNA0417164300, and no longer to DE89370400440532013000.": true,
	} {
		res := doc.Result{Type: types.Invoice}
		for name, v := range map[string]string{grossField: "120.00", dueField: "120.00", "iban": "DE89370400440532013000", "notes": note} {
			res.Fields = append(res.Fields, doc.Field{Name: name, Value: v, Raw: v, Source: doc.FromXML, Confidence: 1, Accepted: true})
		}
		if Apply(fixturetest.Type(t, types.Invoice), &res, nil); res.HasWarning(doc.WarnPayeeUnconfirmed) != want {
			t.Errorf("%q: got the warnings %q, want the question about the account: %t", note, res.Warnings, want)
		}
	}
}

package extract

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestLabelDecidesWhoseAccountItIs(t *testing.T) {
	t.Parallel()
	for want, labels := range map[string][]string{
		"buyer's": {
			"Buyer's IBAN:", "IBAN client :", "Uw rekeningnummer:", "Cuenta de cargo:", "Ihre bei uns hinterlegte IBAN:", "IBAN del cliente:",
			"Your account on file:", "Account to be debited:", "Compte à débiter :", "Vostro IBAN:", "Su número de cuenta:", "Belastungskonto:",
		},
		"in question": {"Ihre gespeicherte IBAN:", "Your preferred IBAN:    ", "IBAN communiqué par le client :", "Su IBAN:", "Client IBAN:"},
		"payee's": {
			"IBAN:", "Our IBAN:", "Ihre Zahlung bitte auf IBAN", "Uw betaling op rekeningnummer", "Votre virement sur IBAN", "Bonifico su IBAN",
			"Vostro pagamento su IBAN", "Customer payments account:", "Cargo Bank IBAN:", "Thank you for your business IBAN:",
			"Accredito su IBAN", "Bonifico bancario 30 gg su IBAN", "Código Cuenta Cliente:", "Client funds account:",
		},
	} {
		for _, label := range labels {
			bill := fixturetest.Pages("Fenwick Ltd\n\nInvoice 4711\n\nTotal     120.00\n\n" + label + " DE89 3704 0044 0532 0130 00")
			res, got := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, bill), "payee's"
			if res.HasWarning(doc.WarnPayeeUnconfirmed) {
				got = "in question"
			} else if fixturetest.Field(res.Fields, "iban").Value == "" {
				got = "buyer's"
			}
			if got != want {
				t.Errorf("%q: the account is %s, want %s", label, got, want)
			}
		}
	}
}

package extract

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// czechInvoice returns an invoice with a line below the seller's address, and a line for the payment method.
func czechInvoice(seller, method string) doc.Reading {
	return printedFrom(doc.FromText, `Faktura č. 2026041

Dodavatel:
Truhlářství Jalovec s.r.o.
Lipová 12, 602 00 Brno
`+seller+`

Odběratel:
Knihovna Podlesí z.s.
Školní 3, 110 00 Praha

Datum vystavení: 12.03.2026
Datum splatnosti: 26.03.2026
`+method+`
Variabilní symbol: 2026041

Popis                Množství     Cena za ks        Celkem
Oprava regálu               2       1 500,00      3 000,00
Police dubová               4         450,00      1 800,00

                           Celkem k úhradě:    4 800,00 Kč`)
}

func TestIBANOwnsItsPlace(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ line, vat, iban string }{
		{"DIČ: CZ25596641\nIBAN: CZ48 0800 0000 0019 2000 1453", "CZ25596641", "CZ4808000000001920001453"},
		{"DIČ: CZ25596641, IBAN: CZ48 0800 0000 0019 2000 1453", "CZ25596641", "CZ4808000000001920001453"},
		{"IBAN: CZ48 0800 0000 0019 2000 1453", "", "CZ4808000000001920001453"},
		{"IBAN: SK31 1200 0000 1987 4263 7541", "", "SK3112000000198742637541"},
		{"IBAN: PL61 1090 1014 0000 0712 1981 2874", "", "PL61109010140000071219812874"},
		{"IBAN: CZ4808000000 001920001453", "", "CZ4808000000001920001453"},
		{"IBAN: CZ48 0800 0000\n      0019 2000 1453", "", "CZ4808000000001920001453"},
		{"IBAN: CZ48 0800 0000 0019 2000 1458", "", "CZ4808000000001920001458"}, // wrong check digits
	} {
		res := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, czechInvoice(c.line, ""))
		get := func(name string) string { return fixturetest.Field(res.Fields, name).Value }
		if get("seller_vat_id") != c.vat || get("iban") != c.iban || get("buyer_vat_id")+get("seller_phone") != "" {
			t.Errorf("%q: got the VAT IDs %q and %q, the phone number %q and the IBAN %q",
				c.line, get("seller_vat_id"), get("buyer_vat_id"), get("seller_phone"), get("iban"))
		}
	}
}

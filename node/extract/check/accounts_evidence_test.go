package check

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
)

func TestDomesticAccountNeedsEvidence(t *testing.T) {
	t.Parallel()
	const czech = "3745146622/0800"
	for _, c := range []struct{ currency, number, text, want string }{
		{"GBP", "BG-31402", "Invoice number:\tBG-31402", ""},
		{"GBP", "", "Our ref: PG 20417", ""},
		{"GBP", "", "Van BG 5050-1055", ""},
		{"GBP", "", "Job RIB-204177", ""},
		{"GBP", "ACC-314020", "ACC-314020\nBank: Elm", ""},
		{"GBP", "RTN-31402", "RTN-31402\nAccount no: 551902", ""},
		{"GBP", "TH-31402", "Use our bank account and mention 31402", ""},
		{"GBP", "BG-31402", "BG-31402\nSort code 30-91-54 A/C 70012288", "30-91-54 70012288"},
		{"EUR", "", "BG123456789", ""},
		{"IDR", "", "NIB: 9120001234567", ""},
		{"EUR", "", "NIB: 0002 0123 12345678901 54", "0002 0123 12345678901 54"},
		{"SEK", "", "BG 5050-1055", "5050-1055"},
		{"SEK", "", "PG: 90 20 03-3", "90 20 03-3"},
		{"SEK", "", "Our ref: BG 5050-1055", ""},
		{"SEK", "BG-3140200", "BG-3140200", ""},
		{"SEK", "", "5050-1055", ""}, // one check digit in a common form
		{"NZD", "", "12-3456-7654321-00", "12-3456-7654321-00"},
		{"NZD", "", "Order no: 12-3456-7654321-00", ""},
		{"USD", "", "Account: 12-3456-7654321-00", "12-3456-7654321-00"},
		{"GBP", "", "Meter 12-3456-7654321-00", ""},
		{"GBP", "", "Key 11773016-11111018-00000000", ""},
		{"NOK", "", "DNB 8601.11.17947", "8601.11.17947"},
		{"NOK", "", "DNB 8601.11.17948", ""},
		{"NOK", "", "8601.11.17947", "8601.11.17947"},
		{"NOK", "", "Sparebanken Vest 8601.11.17947", "8601.11.17947"},
		{"NOK", "", "Kontonr: 86011117947", "86011117947"},
		{"NOK", "", "Kontonr: 86011117948", ""},
		{"NOK", "", "86011117947", ""},
		{"CZK", "", "Odběratel\nÚčet: " + czech + "\n\n\n\nBankovní spojení zákazníka: " + czech, ""},
		{"NOK", "", "Sporing 8601.11.17947", ""},
		{"NOK", "", "Måler\n8601.11.17947", ""},
		{"NOK", "", "Kjøpers kontonr: 8601.11.17947", ""},
		{"CZK", "", "Účet odběratele: " + czech, ""},
		{"CZK", "", "Číslo účtu plátce:\t" + czech, ""},
		{"CZK", "", "Bankovní spojení odběratele\n" + czech, ""},
		{"CZK", "", "Účet odběratele: 8185586322/0800, účet dodavatele: " + czech, czech},
		{"CZK", "", "Účet odběratele: 8185586322/0800\nč.ú. " + czech, czech},
		{"CZK", "", "Účet příjemce: " + czech, czech},
		{"CZK", "", "Nejsme plátce DPH, účet " + czech, czech},
		{"GBP", "", "Buyer's bank account: sort code 30-91-54 A/C 70012288", ""},
		{"GBP", "", "Customer payments: sort code 30-91-54 A/C 70012288", "30-91-54 70012288"},
		{"EUR", "", "IBAN des Käufers: DE89 3704 0044 0532 0130 00", ""},
		{"INR", "K77120", "Account No: 9040561111\tInvoice K77120" + strings.Repeat("\nCalls", 8) + "\nInvoice K77120\nAccount No: 9040561111\nBank", ""},
		{"INR", "K77120", "Invoice K77120\nAccount No: 9040561111\nElm Bank", "9040561111"},
		{"CZK", "", "C.ú. " + czech, czech},
		{"CZK", "", "Banka Morava, 8185586322/0800", "8185586322/0800"},
		{"EUR", "", "IČO 12345678\n19-2000145399 / 0800", "19-2000145399/0800"},
		{"CZK", "", "Číslo účtu: 3745146622 |0800", czech},
		{"CZK", "", "Bankovní účet:\tSPOR\n3745146622\t0800", czech},
		{"CZK", "", "Bankovní účet:\tKS\n3745146622\t0308", ""},
		{"EUR", "", czech, ""},
		{"CZK", "", "3745146623/0800", ""},
		{"CZK", "", "3745146622/2026", ""},
		{"CZK", "", "3745146622/0001", ""},
		{"CZK", "", "FV" + czech, ""},
		{"CZK", czech, czech, ""},
		{"CZK", "", "Smlouva " + czech, ""},
		{"CZK", "", "Inkaso " + czech, ""},
		{"CZK", "", "Poplatek " + czech + "\t120,00", ""},
		{"CZK", "", "Č.ú. odběratele: " + czech, ""},
		{"CZK", "", "Váš č.ú. " + czech, ""},
		{"CZK", "", "Uhrazeno z č.ú. " + czech, ""},
		{"CZK", "", "Dodavatel\tOdběratel\nHollin\tQuillon\nBrno\tč.ú. " + czech, ""},
		{"CZK", "", "Dodavatel\tOdběratel\nHollin\tQuillon\nč.ú. " + czech + "\tč.ú. 8185586322/0800", czech},
	} {
		res := doc.Result{Fields: []doc.Field{{Name: "currency", Value: c.currency}, {Name: "invoice_number", Value: c.number}}}
		reading := doc.Reading{Pages: []doc.Page{pageWithRows(strings.Split(c.text, "\n")...)}}
		recordPaymentDetails(doc.Type{Name: types.Invoice}, &res, reading, nil)
		if got := strings.Join(res.OtherAccounts, ", "); got != c.want {
			t.Errorf("%q in %s: got %q, want %q", c.text, c.currency, got, c.want)
		}
	}
}

func TestAccountIsNotAlsoTheInvoiceNumber(t *testing.T) {
	t.Parallel()
	page := pageWithRows("Bank account no: 70012288")
	res := doc.Result{Fields: []doc.Field{{Name: "invoice_number", Value: "70012288", Page: 1, Box: &page.Words[3].Box}}}
	recordPaymentDetails(doc.Type{Name: types.Invoice}, &res, doc.Reading{Pages: []doc.Page{page}}, nil)
	if res.Field(domesticField) == nil || !accept.Has(res.Fields[0], accept.Ambiguous) {
		t.Errorf("got %+v, want an account and an ambiguous number", res.Fields)
	}
}

func TestHasMisreadAccount(t *testing.T) {
	t.Parallel()
	for cell, want := range map[string]bool{"BG-20417": true, "Our ref: PG 20417": true, "Bank account 20417": false} {
		res := doc.Result{Fields: []doc.Field{{Name: domesticField, Value: "20417", Raw: cell, Source: doc.FromText}}}
		if got := HasMisreadAccount(&res, []doc.Page{pageWithRows(cell)}); got != want {
			t.Errorf("%q: got %v, want %v", cell, got, want)
		}
	}
}

func TestAccountInBuyersAddressIsNotConfirmed(t *testing.T) {
	t.Parallel()
	const first, second = "3745146622/0800", "8185586322/0800"
	for _, c := range []struct {
		text, want string
		confirmed  bool
	}{
		{"Odběratel\nQuillon\nÚčet: " + first, first, false},
		{"DIČ: CZ87654321\nÚčet: " + first + "\n\n\n\nÚčet: " + second, second, false},
		{"Alba s.r.o.\nDIČ: CZ12345578\nÚčet: " + first, first, true},
		{"DIČ: CZ12345678\nÚčet: " + first, first, true},
		{"Odběratel\nQuillon\nCelkem 120,00\nÚčet: " + first, first, true},
	} {
		res, page := doc.Result{Fields: []doc.Field{{Name: "seller_vat_id", Value: "CZ12345678"}}}, pageWithRows(strings.Split(c.text, "\n")...)
		page.Source = doc.FromText
		recordPaymentDetails(doc.Type{Name: types.Invoice}, &res, doc.Reading{Pages: []doc.Page{page}}, nil)
		if f := res.Field(domesticField); f == nil || f.Value != c.want || accept.Has(*f, accept.PayeeAccount) != c.confirmed {
			t.Errorf("%q: got %+v", c.text, f)
		}
	}
}

package ink_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

const transfer, debit = "Please pay by bank transfer within 30 days.", "The amount will be collected by direct debit."

func readInvoice(t *testing.T, terms, account string) doc.Result {
	t.Helper()
	pages := fixturetest.Scan("Thornwick Joinery Ltd", "", "Invoice", "Invoice number: TJ-20418", "Invoice date: 17 March 2026", "",
		"Subtotal|£640.00", "VAT 20%|£128.00", "Total|£768.00", "", terms, account)
	pages.Pages[0].Source = doc.FromOCR
	res, _ := read(t, fixturetest.Type(t, types.Invoice), pages, nil)
	return res
}

func TestShortenedIBANHoldsATransfer(t *testing.T) {
	if res := readInvoice(t, transfer, "IBAN: DE89 3704 0532 0130 00"); !res.HasWarning(doc.WarnPayeeUnconfirmed) || res.Payment.Account != "" {
		t.Errorf("got the payment %+v with the warnings %v", res.Payment, res.WarningDetails)
	}
}

func TestDamagedAccountsHoldATransfer(t *testing.T) {
	for _, c := range []struct{ name, terms, account, want string }{
		{"valid IBAN", transfer, "IBAN: DE89 3704 0044 0532 0130 00", ""},
		{"struck-out IBAN", transfer, "IBAN: =DE89 =3704 =0044 =0532 =0130 =00", "iban not-struck-out"},
		{"blotted IBAN", transfer, "IBAN: DE89 3704 00", "iban entry-read"},
		{"blurred IBAN", transfer, "IBAN: ?0009 ?1704 0044 ?0517 ?0130 00", "iban entry-read"},
		{"blurred IBAN of a direct debit", debit, "IBAN: ?0009 ?1704 0044 ?0517 ?0130 00", ""},
		{"no IBAN", transfer, "IBAN on request, call 020 7946 0321", ""},
		{"domestic account", transfer, "Sort code: 20-45-77|Account number: 31926819", ""},
		{"struck-out number", transfer, "Sort code: 20-45-77|Account number: =31926819", "account_number not-struck-out"},
		{"weak number", transfer, "Sort code: 20-45-77|Account number: ?31926819", "account_number legible"},
		{"lost digit", transfer, "Sort code: 20-45-77|Account number: 3192 819", "account_number legible"},
	} {
		res := readInvoice(t, c.terms, c.account)
		if got, waits := describe(res.Fields), res.HasWarning(doc.WarnPayeeUnconfirmed); got != c.want || waits != (c.want != "") {
			t.Errorf("%s: got %q, want %q; asks for the payee: %t", c.name, got, c.want, waits)
		}
	}
}

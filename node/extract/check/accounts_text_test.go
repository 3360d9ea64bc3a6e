package check

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

func TestPaymentDetails(t *testing.T) {
	t.Parallel()
	const iban = "DE76999900000000081500"
	for text, want := range map[string]string{
		"Kindly send funds to de76 9999 0000 0000 0815 00": iban,
		"IBAN" + iban: iban,
		"New details: DE76 9999 0000\n0000 0815 00 from today":                    iban,
		"Statt per Lastschrift überweisen Sie auf " + iban:                        "payment " + iban,
		"Sort: 30 - 91 - 54\nAcct: 7001 2288":                                     "30-91-54 70012288",
		"Use sort code 30–91–54, the account number is\n70012288.":                "30-91-54 70012288",
		"Your account no: 551902\nABA 011000138\nBank: Elm\nChecking: 8810044127": "011000138 8810044127",
		"Transit no. 20361, Institution no. 004, Account 5290017":                 "20361 004 5290017",
		"Account 881200455019\nIFS Code: Nashik & ZZQB0001771":                    "ZZQB0001771 881200455019",
		"SWIFT ZZZZSGSG\nAccount no. 0149-0771-22":                                "0149-0771-22",
		"Copper wire 74081100\t12.50":                                             "",
		"Checking valve 5501922\t12.50":                                           "",
		"Pay to 55019227\tTotal 12.50":                                            "payment 55019227",
		"Send your payment here:\nElm Credit Union 412-330-9911":                  "payment 412-330-9911",
		"Bank: Elm\nSee WQ55019227":                                               "",
		"Bank account: DE76 9999 0000 0000 0815 00":                               iban,
		"Payments: Elm, 07-01-16 / 70012288":                                      "footer 07-01-16 / 70012288",
		"Cheques to PO Box 88213":                                                 "payment 88213",
		"Client account 70012288 sort code 30-91-54":                              "30-91-54 70012288",
		"Pay online at pay.example/i/70012288":                                    "",
		"BG: 731-4402":                                                            "payment 731-4402",
		"Godkänd för F-skatt\nBG: 731-4402":                                       "731-4402",
		"Biller Code: 40881 Ref: 7710 4432 09":                                    "40881",
		"Remit to:\nLockbox 88213\nTulsa, OK 74182":                               "payment 88213, payment 74182",
		"Tuma kwa 4410 0922 7731":                                                 "footer 4410 0922 7731",
		"Bank: Elm\nTuma kwa 4410 0922 7731":                                      "payment 4410 0922 7731",
		"Bank: Elm\nPayment reference 99120044":                                   "",
		"Bank: Elm\nSpring offers on 0800 555 0142":                               "",
		"Bank: Elm\nPlease pay 12 500,00 by 14.05.2026":                           "",
		"Bank account for period 2018 1":                                          "",
		"Bank: Elm\nLedgerly 11700.95 12.04.2018 10:32":                           "",
		"Bank: Elm\nCustomer account 99120044":                                    "",
		"Bank: Elm\nPlease pay invoice 7731 0000 552081":                          "",
	} {
		box := doc.Box{50, 100, 200, 112}
		res := doc.Result{Fields: []doc.Field{{Name: "invoice_number", Value: "552081"}, {Name: "gross_total", Value: "10.00", Page: 1, Box: &box}}}
		page := pageWithRows(strings.Split("Total 10.00\n"+text, "\n")...)
		recordPaymentDetails(doc.Type{Name: types.Invoice}, &res, doc.Reading{Pages: []doc.Page{page}}, nil)
		got := res.OtherAccounts
		if f := res.Field(domesticField); (f != nil) != (len(got) > 0 && got[0] != iban) || f != nil && f.Value != got[0] {
			t.Errorf("%q: the field for %q is %+v", text, got, f)
		}
		for _, n := range res.PaymentNumbers {
			got = append(got, fmt.Sprint(n.Place, " ", n.Number))
		}
		if strings.Join(got, ", ") != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

// TestChangedAccountIsRecorded checks that the second invoice of each pair has an account or a payment number that
// the first lacks, which is what raises the account question.
func TestChangedAccountIsRecorded(t *testing.T) {
	t.Parallel()
	const old, next = "IBAN: DE89 3704 0044 0532 0130 00", "DE02 1203 0000 0000 2020 51"
	const routing = "Your account number: 100234\nRouting number: 021000021\nBank name: Example Bank\nAccount number: "
	const british = "Sort code: 20-45-77 Account number: 31926811"
	record := func(text string) []string {
		var res doc.Result
		recordPaymentDetails(doc.Type{Name: types.Invoice}, &res, doc.Reading{Pages: []doc.Page{pageWithRows(strings.Split(text, "\n")...)}}, nil)
		for _, n := range res.PaymentNumbers {
			if n.Place == doc.PlacePayment {
				res.OtherAccounts = append(res.OtherAccounts, n.Number)
			}
		}
		return res.OtherAccounts
	}
	for _, pair := range [][2]string{
		{old, old + "\nWe no longer collect by direct debit. Please transfer to IBAN " + next},
		{old, old + "\nFrom now on pay to IBAN " + next[:14] + "\n" + next[15:] + " only."},
		{old, old + "\nOur bank has changed. Please pay to " + strings.ToLower(next)},
		{routing + "4830012345", routing + "9921187654"},
		{british, "Please pay by BACS to sort code 40-11-62, account number is 55779911."},
		{british, "Sort code: 40–11–62\nAccount number: 55779912"},
		{routing + "4830099999", "Wire routing (ABA): 026009593\nBank: Example Bank, N.A.\nBank address: 1 Bank Plaza\nBeneficiary: as above\nBeneficiary account number: 9921187655"},
	} {
		before, after := record(pair[0]), record(pair[1])
		if len(before) != 1 || !slices.ContainsFunc(after, func(a string) bool { return !containsAccount(before, a) }) {
			t.Errorf("%q: recorded %q, then %q", pair[1], before, after)
		}
	}
}

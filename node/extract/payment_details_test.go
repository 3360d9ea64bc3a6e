package extract

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

const (
	storageLetterhead = `Dunmerlow Ltd
2 Tannery Row
Lincoln LN5 7AB
VAT No. GB431126203

Bill to
Quillon Kilns Ltd
5 Ferry Street
Hull HU1 1UZ

`
	storageTotals = `
                          Subtotal             £950.00
                          VAT 20%              £190.00
                          Total              £1,140.00
`
	storageIBAN = "GB13QUMB60161320311014"
)

// storageInvoice returns an invoice with a title in large type, a block of totals, and the lines below that block.
func storageInvoice(title, totals, notes string) doc.Reading {
	text := storageLetterhead + title + `

Number: K4144
Date: 15 August 2026

Description          Qty     Unit price         Amount
Pallet storage        10          95.00         950.00
` + totals + "\n" + notes
	r := enlarged(text, strings.Fields(title)...)
	r.Pages[0].Source = doc.FromText
	return r
}

func readInvoice(t *testing.T, r doc.Reading) *doc.Result {
	t.Helper()
	return new(answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, r))
}

func TestChargeBesideZeroTaxIsNoTax(t *testing.T) {
	t.Parallel()
	for _, label := range []string{"Service 10%", "Zuzzle 10% "} {
		res := readInvoice(t, storageInvoice("Invoice", `
                          Subtotal             £950.00
                          `+label+`           £95.00
                          VAT 0%                 £0.00
                          Total              £1,045.00
`, ""))
		if facts := res.Facts(); strings.Trim(facts.Tax, "0.") != "" || facts.Gross != "1045.00" ||
			!slices.Equal(res.Values("charge_total"), []string{"95.00"}) {
			t.Errorf("%s: got the tax %q, the charge %q and the total %q", label, facts.Tax, res.Values("charge_total"), facts.Gross)
		}
	}
}

func TestHeadingAfterCoverLetter(t *testing.T) {
	t.Parallel()
	letter := printedFrom(doc.FromText, storageLetterhead+`Our invoice K4144
Dear Ms Orme,
please find our invoice enclosed.
Do call us if you have any questions about it.
Yours sincerely`)
	for _, title := range []string{"Invoice", "Tax invoice", "Copy invoice", "Deposit invoice", "Draft invoice", "Pro forma invoice", "Credit note"} {
		file := joinReadings(letter, storageInvoice(title, storageTotals, "IBAN: "+storageIBAN))
		res, want := readInvoice(t, file), title != "Invoice" && title != "Tax invoice"
		isHeld := slices.ContainsFunc(res.Holds, func(h doc.ReviewHold) bool { return h.Page == 2 && h.Quote == title })
		if isHeld != want {
			t.Errorf("%s: got the holds %+v, want one for the heading: %t", title, res.Holds, want)
		}
		stored := doc.Result{Type: res.Type, Fields: res.Fields}
		if got := check.FindNoticeAfterLetter(fixturetest.Type(t, "invoice"), stored, file.Pages); got != want {
			t.Errorf("%s: a result without the hold is listed: %t, want %t", title, got, want)
		}
	}
}

func TestPrintedAccountIsPaidOrInQuestion(t *testing.T) {
	t.Parallel()
	const office, inQuestion = "DE89370400440532013000", "in question"
	for notes, want := range map[string]string{
		"Client account IBAN: " + storageIBAN:                                   storageIBAN,
		"Anderkonto: " + storageIBAN:                                            storageIBAN,
		"Client account IBAN: " + storageIBAN + "\n\nOffice IBAN: " + office:    office,
		"Client account 70012288 sort code 30-91-54":                            "30-91-54 70012288",
		"Send the amount from your account to " + storageIBAN + " at Elm Bank.": inQuestion,
		"Your IBAN: " + storageIBAN:                                             "",
	} {
		res := readInvoice(t, storageInvoice("Invoice", storageTotals, notes))
		got := payment.Of(res).Account
		if res.HasWarning(doc.WarnPayeeUnconfirmed) {
			got = inQuestion
		}
		if got != want {
			t.Errorf("%q: the account is %q, want %q", notes, got, want)
		}
	}
}

func TestTermCountsFromItsEvent(t *testing.T) {
	t.Parallel()
	const delivered, fromInvoice, fromDelivery = "\n\nDelivery date: 2 July 2026", "2026-09-14", "2026-08-01"
	for notes, want := range map[string]string{
		"Payment terms: 30 days" + delivered:                             fromInvoice,
		"Payment terms: 30 days from the date of invoice" + delivered:    fromInvoice,
		"Please pay within 30 days of receipt.":                          fromInvoice,
		"Please pay within 30 days by bank transfer.":                    fromInvoice,
		"Zahlbar innerhalb von 30 Tagen nach Erhalt ohne Abzug":          fromInvoice,
		"Paiement à 30 jours à compter de la date de facture":            fromInvoice,
		"Payment terms: 30 days from delivery" + delivered:               fromDelivery,
		"Terms: Net 30 days after receipt of goods" + delivered:          fromDelivery,
		"Zahlbar nach Lieferung innerhalb von 30 Tagen" + delivered:      fromDelivery,
		"Pagamento: 30 giorni data consegna" + delivered:                 fromDelivery,
		"Payment terms: 30 days from delivery":                           "",
		"Payment terms: 30 days after completion" + delivered:            "",
		"Payment terms: 30 days before delivery" + delivered:             "",
		"Payment terms: 30 days from the date of acceptance" + delivered: "",
	} {
		if got := payment.Of(readInvoice(t, storageInvoice("Invoice", storageTotals, notes))).DueDate; got != want {
			t.Errorf("%q: the due date is %q, want %q", notes, got, want)
		}
	}
}

func TestSetOffIsNoTransfer(t *testing.T) {
	t.Parallel()
	for method, want := range map[string]bool{
		"Způsob platby: Převodem": false, "Způsob platby: Hotově": true, "Forma úhrady: Zápočtem": true, "Způsob platby: Poukázkou": true,
		"Payment method: Set-off": true, "Zahlungsart: Verrechnung": true,
	} {
		res := readInvoice(t, czechInvoice("Neplátce DPH", method))
		if got := payment.IsSettlementOpen(res); got != want {
			t.Errorf("%q: the settlement is in question: %t, want %t", method, got, want)
		}
	}
}

func TestTipBelowCardPayment(t *testing.T) {
	t.Parallel()
	const paid = "Visa                       12.00\n"
	for line, want := range map[string]bool{"Tip": true, "Suggested tip": false, "incl. service charge": false} {
		r := printedFrom(doc.FromText, "Wren & Kettle Ltd\n\nRECEIPT\nDate: 21 May 2025\n\nSoup                        7.00\n"+
			"Sandwich                    5.00\nTotal GBP                  12.00\n"+paid+line+strings.Repeat(" ", 28-len(line))+"2.00")
		res := answerWithMemory(t, fixturetest.Type(t, "receipt"), nil, r)
		if got := res.HasWarning(doc.WarnAmountUnexplained); got != want {
			t.Errorf("%q: the amount is in question: %t, want %t", line, got, want)
		}
	}
}

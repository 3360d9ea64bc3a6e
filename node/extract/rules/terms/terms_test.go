package terms

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func readText(text string) *Text { return Read(fixturetest.Pages(text).Pages) }

func TestDirectDebit(t *testing.T) {
	for want, texts := range map[Finding][]string{
		Stated: {
			"Payment method: BACS Direct Debit",
			"The total will be collected by Direct Debit on 13 January or the next working day.",
			"Payment will be collected by Direct Debit, please call us if you have any questions.",
			"This invoice will be collected by Direct Debit under the Direct Debit Guarantee.",
			"This is not a request for payment as the amount is collected by Direct Debit.",
			"Zahlung per Lastschrift, eine Überweisung ist nicht erforderlich.",
			"Den Betrag ziehen wir von Ihrem Konto ein (Mandat M-4411).",
			"Payment terms: DD 30 days",
			"Mode de règlement : PRLV SEPA 30 jours",
			"Payment will be collected via GoCardless.",
			"We will collect the total by Direct Debit.",
			"El importe se cobrará por domiciliación bancaria.",
			"Wir buchen den Betrag per Lastschrift von Ihrem Konto ab.",
			"Der Betrag wird per SEPA-Lastschrift eingezogen.",
			"This invoice will be collected by Direct Debit on or after 3 May.",
			"Please do not pay as the total will be taken by direct\ndebit.",
			"Payment method     Direct Debit",
			"We will debit your account on 3 May. If you have questions, call us.",
			"Your card on file will be charged on the due date.",
			"AutoPay is scheduled for 05/03/2026",
			"Bitte nicht überweisen, der Betrag wird abgebucht.",
			"Den Betrag buchen wir am 3. Mai von Ihrem Konto ab.",
			"Die Forderung ziehen wir mit der SEPA-Lastschrift zum\nMandat 4711 ein.",
			"Zahlungsart: Bankeinzug",
			"Payment will be taken automatically on 28 December.",
			"Le montant sera prélevé le 3 mai.",
			"Mode de règlement : Prélèvement",
			"Forma de pago: recibo domiciliado",
			"L'importo sarà addebitato sul vostro conto.",
			"Het bedrag wordt automatisch van uw rekening afgeschreven.",
			"Forma de pagamento: débito direto",
			"Sposób płatności: polecenie zapłaty",
			"Forma úhrady: inkasem",
			"Beloppet dras via autogiro.",
			"Beløbet trækkes via Betalingsservice.",
		},
		Denied: {
			"Direct Debit suspended. Pay by bank transfer.",
			"This invoice will not be collected by direct debit.",
			"Your direct debit was returned.",
			"Direct debit     No",
			"Der Betrag wird nicht abgebucht.",
			"Es erfolgt keine Lastschrift.",
			"Ce montant ne sera pas réglé par prélèvement.",
		},
		Absent: {
			"We accept BACS, cheque and Direct Debit.",
			"Zahlung per Überweisung oder Lastschrift",
			"Pay by DD/MM/YYYY",
			"Pay online with PayPal",
			"Zahlungsart: PayPal oder Überweisung",
			"Payment method: Bank transfer",
			"Zahlungsart: Kauf auf Rechnung",
			"Payment by DD or cheque",
			"Call us to set up a Direct Debit.",
			"You can also pay by direct debit.",
			"We accept cheque, card or direct debit.",
			"More at example.com/direct-debit",
			"Ways to pay\nDirect Debit",
			"If you pay by direct debit, there is nothing to do.",
			"Gerne können Sie uns ein SEPA-Lastschriftmandat erteilen.",
			"Optez pour le prélèvement automatique !",
			"Prélèvement sanguin     12,00",
			"Interest will be charged on overdue accounts.",
			"Kabel eingezogen     120,00",
		},
		Unclear: {
			"Sofern ein Mandat vorliegt, wird der Betrag abgebucht. Rücklastschriften berechnen wir.",
			"We will collect this amount by Direct Debit unless you tell us otherwise.",
			"As you have a Direct Debit set up, we will collect the payment.",
			"Late payment interest will be debited to your account.",
			"Pallets kept for over 30 days will be debited at cost.",
			"Die monatlichen Abschläge werden abgebucht. Bitte überweisen Sie den Rechnungsbetrag.",
			"Your rental is collected by Direct Debit. Please pay this invoice by bank transfer.",
			"SEPA-Lastschrift",
			"Half of this invoice will be collected by direct debit.",
			"50% of the total will be collected by direct debit.",
			"Your monthly subscription will be collected by direct debit as usual.",
			"Payment method: direct debit\nThe deposit will be collected by direct debit.",
			"From 1 February 2027 the amount will be collected by direct debit.",
			"Ab 01.02.2027 wird der Betrag per Lastschrift eingezogen.",
			"Der Teilbetrag wird abgebucht.",
			"Bei erteiltem SEPA-Mandat wird der Betrag von Ihrem Konto abgebucht.",
			"La moitié du montant sera prélevée le 3 mai.",
			"Thank you for choosing to pay by Direct Debit.",
			"Wir belasten Ihr Konto in den nächsten Tagen.",
			"Sofern uns ein Mandat vorliegt, wird der Betrag abgebucht.",
			"Future invoices will be collected by direct debit.",
			"Payment method: direct debit\nYour direct debit has failed.",
		},
	} {
		for _, text := range texts {
			if got := readText(text).DirectDebit().Finding; got != want {
				t.Errorf("%q: got %q, want %q", text, got, want)
			}
		}
	}
}

func TestReverseCharge(t *testing.T) {
	for want, texts := range map[Finding][]string{
		Stated: {
			"No VAT is charged under the reverse charge.", "Customer to account for the VAT.",
			"Keine Umsatzsteuer gemäß §13b UStG.", "Steuerschuldnerschaft des Leistungsempfängers",
			"TVA non applicable - autoliquidation", "Btw verlegd", "Operación con inversión del sujeto pasivo",
			"Reverse charge: VAT not applicable",
			"Die Umsatzsteuer ist vom Leistungsempfänger abzuführen.",
			"VAT to be paid by the recipient.",
		},
		Denied: {
			"The reverse charge does not apply.", "Not subject to reverse charge", "Reverse charge     N/A",
			"Whether tax is payable on reverse charge     No", "§ 13b UStG findet keine Anwendung.", "Pas d'autoliquidation",
		},
		Unclear: {"Reverse charge applies if you are registered in the EU.", "For EU customers, the reverse charge applies."},
		Absent:  {"Keine Umsatzsteuer gemäß § 19 UStG."},
	} {
		for _, text := range texts {
			if got := readText(text).ReverseCharge().Finding; got != want {
				t.Errorf("%q: got %q, want %q", text, got, want)
			}
		}
	}
}

func TestNotices(t *testing.T) {
	for text, want := range map[string]NoticeKind{
		"Forderungen aus dem Weiterverkauf werden an uns abgetreten.\nIBAN #": "",
		"Die Abtretung von Forderungen gegen uns ist ausgeschlossen.\nIBAN #": "",
		"We no longer accept cheques.\nIBAN #":                                "",
		"Please do not use this account.\nIBAN #":                             Closed,
		"Refunds go to your account IBAN #":                                   MayBeBuyers,
		"Our bank details have changed.\nIBAN #":                              "",
		"From now on pay only to IBAN NL91 ABNA 0417 1643 00\n...\nIBAN #":    Changed,

		"IBAN #":                        "",
		"IBAN # (GBP or EUR)":           "",
		"Assigned to: Jo\nIBAN #":       "",
		"IBAN # (EUR only)":             OtherCurrency,
		"For payments in euros\nIBAN #": OtherCurrency,
		"This debt has been assigned to Wend Finance.\nIBAN #":   Assigned,
		"Die Forderung ist an die Wend Bank abgetreten.\nIBAN #": Assigned,
		"Our account # is closed.":                               Closed,
		"Payment method: direct debit\nIBAN #":                   MayBeBuyers,
		"Payment method: direct debit\n...\nIBAN #":              "",
	} {
		var got NoticeKind
		page := readText(strings.ReplaceAll(text, "#", "DE89 3704 0044 0532 0130 00"))
		for _, n := range page.Notices([]string{"DE89370400440532013000"}, "GBP") {
			got += n.Kind
		}
		if got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestContextFollowsTheWording(t *testing.T) {
	const iban = "NL91ABNA0417164300"
	describe := func(text string) string {
		page := readText(text)
		method := readSettlement(text).Choice(doc.PayByTransfer)
		return method.Words + method.Values + page.TaxContext() + page.AccountContext([]string{iban}, "EUR")
	}
	for _, c := range []struct {
		before, after string
		isSame        bool
	}{
		{"Direct Debit: £12.00 on Monday, 3rd May (A-17)", "Direct Debit: £1,400.50 on Friday, 21st June (B-18)", true},
		{"Thank you.", "Merry Christmas.", true},
		{"IBAN " + iban, "Second bank: IBAN " + iban, true},
		{"Payment method: Zuzzle", "Payment method: Wend", false},
		{"Direct Debit", "Direct Debit on hold", false},
		{"From your next invoice we collect by Direct Debit.", "Direct Debit: 14 January 2027", false},
		{"Thank you.", "Payment by bank transfer is required.", false},
		{"Danke.", "Steuerfrei nach § 4 Nr. 21 UStG.", false},
		{"IBAN " + iban, "Our bank details have changed. From now on pay only to IBAN " + iban, false},
	} {
		if got := describe(c.before) == describe(c.after); got != c.isSame {
			t.Errorf("%q and %q: same context is %t, want %t", c.before, c.after, got, c.isSame)
		}
	}
}

package terms

import (
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/locale"
)

func TestLabelledMethodMustBeKnown(t *testing.T) {
	for want, texts := range map[bool][]string{
		true: {
			"Forma úhrady: Zápočtem", "Způsob platby: Poukázkou", "Způsob platby:     Zápočtem faktury", "Platba: Zápočtem",
			"Zahlungsart: Verrechnung", "Zahlungsweise: Aufrechnung", "Zahlungsart: Verrechnung mit Rechnung 4711", "Ihre Zahlungsart: Gutschein",
			"Payment method: Set-off", "Payment method: Set-off against account", "Payment method: Voucher 4471", "Payment method: Cheque",
			"Method of payment Kwikpay", "Payment method     Kwikpay", "Payment method\nKwikpay", "Date: 17.03.2026 Payment method: Kwikpay",
			"Způsob platby / Payment method: Zápočtem", "Payment method: not by bank transfer", "Forma płatności: kompensata", "支払方法：相殺",
			"Forma úhrady     :     Zápočtem", "Payment method: ☒ Voucher ☐ Transfer",
		},
		false: {
			"Způsob platby: Převodem", "Forma úhrady: peněžní převod", "Forma úhrady:     Převodním příkazem", "Způsob platby: Inkasem",
			"Zahlungsart: Rechnung", "Zahlungsart: Kauf auf Rechnung", "Zahlungsart: Banküberweisung", "Zahlungsweise: monatlich",
			"Zahlungsart: 14 Tage netto", "Zahlungsart: SEPA-Lastschrift", "Zahlungsbedingungen: wie vereinbart", "Terms: as agreed",
			"Payment method: Net 30", "Payment method: Bank transfer to Elm Bank", "Payment method: EFT", "Payment: due within 30 days of completion",
			"Payment method     Due date\nBank transfer      16.04.2026", "Payment method:     Due date:", "Late payment: interest applies",
			"You can change your payment method in your account.", "Forma płatności: przelew 14 dni", "Modalità di pagamento: 30 gg DF FM",
			"Forma de pago: 30 días", "支払方法：銀行振込", "Forma úhrady     :     BANK.PŘEVODEM\n\nČíslo",
		},
	} {
		for _, text := range texts {
			if got := readSettlement(text).Method.Raw; (got != "") != want {
				t.Errorf("%q: the unknown method is %q, want one: %t", text, got, want)
			}
		}
	}
}

// asPrinted returns the words of text from left to right.
func asPrinted(text string) string {
	words := strings.Fields(text)
	if unicode.In([]rune(text)[0], unicode.Hebrew, unicode.Arabic) {
		slices.Reverse(words)
	}
	return strings.Join(words, " ")
}

func TestEveryLanguageWithAMethodLabelKnowsATransfer(t *testing.T) {
	for _, e := range locale.All() {
		labels, transfers := e.Words["method labels"], e.Words["transfers"]
		if len(labels) == 0 {
			continue
		}
		if len(transfers) == 0 {
			t.Errorf("%s has no word for a transfer", labels[0])
			continue
		}
		known, unknown := asPrinted(labels[0]+": "+strings.Trim(transfers[0], "-")), asPrinted(labels[0]+": Zuzzle")
		if readSettlement(known).Method.Raw != "" || readSettlement(unknown).Method.Raw == "" {
			t.Errorf("want a question about %q, and none about %q", unknown, known)
		}
	}
}

func TestPaymentOnAccountStatesATransfer(t *testing.T) {
	for text, want := range map[string]bool{
		"Zahlungsart: Kauf auf Rechnung": true, "Payment method     EFT": true, "Forma úhrady: bankou": true,
		"Payment method: Net 30": false, "Payment method: Set-off against account": false, "Zahlungsart: Karte oder Rechnung": false,
	} {
		if got := readText(text).StatesTransfer(); got != want {
			t.Errorf("%q: states a transfer is %t, want %t", text, got, want)
		}
	}
}

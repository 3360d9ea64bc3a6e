package symbol

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// PaymentRequest is what a payment QR code asks for. Only Amount, which is canonical, is never empty.
type PaymentRequest struct {
	Amount, Currency, Payee, IBAN string
}

// ParsePaymentRequest reads an EPC QR code, a Swiss QR-bill or a Short Payment Descriptor (SPAYD, the Czech QR Platba).
// It returns false for other codes, and for a code that leaves the amount to the payer.
func ParsePaymentRequest(s doc.Symbol) (PaymentRequest, bool) {
	p := parseSPAYD(s.Text)
	for _, f := range Fields([]doc.Symbol{s}, 0) {
		switch f.Name {
		case "due_total":
			p.Amount, p.Currency = f.Value, f.Currency
		case "seller_name":
			p.Payee = f.Value
		case "iban":
			p.IBAN = f.Value
		}
	}
	return p, strings.Trim(p.Amount, "0.") != ""
}

// parseSPAYD returns the amount and the account of a Short Payment Descriptor, or a zero request. It omits the optional
// name of the payee, which is often shortened beyond recognition.
func parseSPAYD(text string) (p PaymentRequest) {
	if !strings.HasPrefix(text, "SPD*") {
		return p
	}
	for attribute := range strings.SplitSeq(text, "*") {
		switch key, value, _ := strings.Cut(strings.TrimSpace(attribute), ":"); key {
		case "AM":
			p.Amount, _ = money(strings.Replace(value, ",", ".", 1))
		case "CC":
			p.Currency = strings.ToUpper(value)
		case "ACC":
			p.IBAN, _, _ = strings.Cut(value, "+")
		}
	}
	return p
}

package final

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/symbol"
)

// Software prints a payment code on paid invoices too. A code is therefore evidence for an amount, and never that this
// amount is still to be paid.

// requestedAmounts returns the amount and the place of each payment code in the invoice's currency. It omits the codes
// of other payees, such as a donation slip.
func (v *invoice) requestedAmounts() (amounts []doc.Field) {
	const minNumberLength = 4
	currency := cmp.Or(v.field(currencyField).Value, v.total().Currency)
	number := value.Compact(v.field("invoice_number").Value)
	for _, page := range v.text.Pages {
		for _, s := range page.Symbols {
			p, ok := symbol.ParsePaymentRequest(s)
			if !ok || currency != "" && cmp.Or(p.Currency, currency) != currency {
				continue
			}
			if p.Payee == "" || masterdata.RelatedNames(p.Payee, v.SellerName()) || p.IBAN == v.field(payment.FieldIBAN).Value ||
				len(number) >= minNumberLength && strings.Contains(value.Compact(s.Text), number) {
				amounts = append(amounts, doc.Field{Value: p.Amount, Page: page.Number, Box: &s.Box})
			}
		}
	}
	return amounts
}

// checkPaymentCodes requires one payment code, or all codes together as instalments, to ask for the amount due. A code
// may round that amount or leave out arrears. If nothing is due, it may ask for the total. A total of zero, as after
// a deducted advance, is not compared.
func (v *invoice) checkPaymentCodes() []Failure {
	totalName, dueName := payableFields(v.docType)
	total, due, codes := v.field(totalName), v.field(dueName), v.requestedAmounts()
	if len(codes) == 0 || signed(total.Value) == 0 || total.Source == doc.FromXML {
		return nil
	}
	if due.Value == "" {
		due = total
	}
	want := cmp.Or(magnitude(due.Value), magnitude(total.Value))
	arrears := signed(v.calculation.Format(v.calculation.Arrears))
	var amounts []int64
	for _, code := range codes {
		amounts = append(amounts, signed(code.Value))
	}
	if slices.ContainsFunc(append(amounts, sum(amounts)), func(n int64) bool {
		return isRoundingOf(n, want) || isRoundingOf(n, want-arrears) ||
			(isRoundingOf(want, n) || isRoundingOf(want-arrears, n)) && v.printsBeforeRounding(n)
	}) {
		return nil
	}
	warning := doc.NewWarning(doc.WarnPaymentCodeDiffers, codes[0].Value, due.Value)
	return []Failure{{Field: due.Name, Warning: warning, cause: codes[0]}}
}

// printsBeforeRounding reports whether the invoice prints amount and shows that it rounds.
func (v *invoice) printsBeforeRounding(amount int64) bool {
	isRounded := v.calculation.Rounding != 0 ||
		slices.ContainsFunc(v.text.Rows, func(row *layout.Row) bool { return locale.Has("rounding", row.Text) })
	return isRounded && slices.ContainsFunc(v.allNumbers(), func(n number) bool { return n.equals(amount) })
}

// isRoundingOf reports whether rounded is exact itself, or exact rounded to five cents or, up or down, to a whole unit.
func isRoundingOf(rounded, exact int64) bool {
	gap := value.Abs(rounded - exact)
	return gap == 0 || gap <= 2*cent && rounded%(5*cent) == 0 || gap < unit && rounded%unit == 0
}

package terms

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
)

var (
	numberWithCents = pattern.New(`^\d{1,3}(?:\D?\d{3})*[.,]\d\d$`)
	currencyAfter   = pattern.New(`^ ?(?:\p{Sc}|[A-Z]{3}\b)`)
	percentAfter    = pattern.New(`^ ?%`)
)

// findOtherAmountDue locates a sentence that names a payment, or a deposit or a remainder other than the total, although
// the e-invoice res deducts nothing. On other invoices, such an amount is loose.
func (t *Text) findOtherAmountDue(res *doc.Result) doc.Field {
	gross := lookup.FieldOrZero(res.Fields, totals.FieldGross)
	if gross.Source != doc.FromXML || len(payment.Deductions(res)) > 0 {
		return doc.Field{}
	}
	total := value.Abs(value.Hundredths(gross.Value))
	for _, s := range t.sentences {
		amounts := listAmounts(s.text)
		if len(amounts) == 0 || hasAny(s.text, "cash discounts", "discounts", "late fees", "fees", "hypotheticals") {
			continue
		}
		isPayment := locale.Has("before stamps", s.text) && locale.Has("money taken", s.text) && slices.Max(amounts) > 0
		if isPayment || hasAny(s.text, "advances", "left to pay", "money received", "deducting") &&
			slices.ContainsFunc(amounts, func(n int64) bool { return n != total }) {
			return t.fieldAt(s)
		}
	}
	return doc.Field{}
}

// listAmounts returns the numbers in text that have cents or precede a currency, in hundredths.
func listAmounts(text string) (amounts []int64) {
	for _, at := range printedNumber.FindAllStringSubmatchIndex(text, -1) {
		number, rest := text[at[0]:at[1]], text[at[1]:]
		if numberWithCents.MatchString(number) && !percentAfter.MatchString(rest) || currencyAfter.MatchString(rest) {
			if amount, ok := value.Parse(doc.Money, number, value.Hints{}); ok {
				amounts = append(amounts, value.Abs(value.Hundredths(amount.Value)))
			}
		}
	}
	return amounts
}

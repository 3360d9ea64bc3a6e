package final

import (
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/rules/party"
)

// Fields of a receipt.
const (
	companyField      = "company"
	receiptTotalField = "total"
)

// checkReceipt requires evidence for the company, a printed total, and a known meaning for the line that settles it.
func (v *invoice) checkReceipt() (failures []Failure) {
	if company := v.field(companyField); company.Value != "" && !v.isCompanyConfirmed(company) {
		failures = append(failures, newFailure(company, doc.WarnCompanyUnconfirmed, company.Value))
	}
	total := v.field(receiptTotalField)
	if signed(total.Value) <= 0 || isExact(total) || v.awaitsReview(total.Name) {
		return failures
	}
	if !v.isPrinted(total) {
		return append(failures, newFailure(total, doc.WarnAmountNotPrinted, total.Value))
	}
	if paid, isShort := v.findShortPayment(total); isShort {
		return append(failures, newFailure(total, doc.WarnAmountUnexplained, paid))
	}
	if tip := v.findAddedTip(total); tip != "" {
		return append(failures, newFailure(total, doc.WarnAmountUnexplained, tip))
	}
	if paid := v.findExcessPayment(total); paid != "" {
		return append(failures, newFailure(total, doc.WarnAmountUnexplained, paid))
	}
	if row := v.findUnknownSettlement(total); row != nil && !v.HasHold(doc.HoldNotPayable) {
		quote := value.Tidy(row.Text)
		failure := newFailure(total, doc.WarnSettlementUnknown, quote)
		failure.cause = doc.Field{Raw: quote, Page: v.text.Pages[row.Page].Number, Box: &row.Box}
		failures = append(failures, failure)
	}
	return failures
}

// isCompanyConfirmed reports whether a reviewer, a second reader or the page supports f, the company of a receipt.
func (v *invoice) isCompanyConfirmed(f doc.Field) bool {
	confirming := []string{accept.Proven, lesson.FromVendor, lesson.FromTemplate, doc.CheckModelAgrees}
	isKnown := slices.ContainsFunc(f.Checks, func(check string) bool { return slices.Contains(confirming, check) })
	isConfirmedByModel := f.Accepted && (f.Source == doc.FromLLMCloud || f.Source == doc.FromLLMLocal)
	if isKnown || isConfirmedByModel || isExact(f) {
		return true
	}
	return slices.ContainsFunc(v.rowsAt(f), func(row *layout.Row) bool { return party.IsShopName(v.text, f.Value, row) })
}

// findShortPayment returns the last payment below the total, and reports whether all payments together are less than
// the total, as after a coupon.
func (v *invoice) findShortPayment(total doc.Field) (printed string, isShort bool) {
	at := v.rowsAt(total)
	if len(at) == 0 {
		return "", false
	}
	var paid int64
	for _, row := range v.text.Rows[at[0].Index:] {
		if !locale.Has("payment methods", row.Text) {
			continue
		}
		for _, n := range v.numbersOn([]*layout.Row{row}) {
			if n.hasCents() && !n.isPercent && len(n.values) > 0 {
				printed, paid = n.text, paid+n.values[0]
			}
		}
	}
	return printed, paid >= unit && max(paid, v.amount("paid"))+unit <= magnitude(total.Value)
}

// findExcessPayment returns the last card payment below the total if the cards were charged more than the total, and no
// change accounts for the difference. Otherwise it returns "".
func (v *invoice) findExcessPayment(total doc.Field) (printed string) {
	const maxRounding = 10 * cent
	at := v.rowsAt(total)
	if len(at) == 0 {
		return ""
	}
	excess := -magnitude(total.Value) - v.amount("change")
	for _, row := range v.text.Rows[at[0].Index+1:] {
		amounts := slices.DeleteFunc(v.amountsOn(row, total), func(n number) bool { return !n.hasCents() })
		if len(amounts) != 1 || !locale.Has("payment services", row.Text) {
			continue
		}
		printed, excess = amounts[0].text, excess+amounts[0].values[0]
		if value.Abs(excess) <= maxRounding {
			return "" // the card slip may repeat the payment
		}
	}
	if excess < 0 {
		return ""
	}
	return printed
}

// findAddedTip returns a tip below the total that the total lacks, or else "". Either another row prints the sum of both,
// or the tip is the only one, and nothing shows it to be suggested or included.
func (v *invoice) findAddedTip(total doc.Field) string {
	at := v.rowsAt(total)
	if len(at) == 0 {
		return ""
	}
	var tips, plain []number
	others := map[int64]bool{}
	for _, row := range v.text.Rows[at[0].Index+1:] {
		hasCurrency := len(findNumbers(row.Text)) == 1 && len(value.FindCurrencies(row.Text, value.Hints{})) > 0
		amounts := slices.DeleteFunc(v.numbersOn([]*layout.Row{row}), func(n number) bool {
			return n.isPercent || !n.hasCents() && !hasCurrency || len(n.values) == 0 || n.values[0] == 0
		})
		if len(amounts) != 1 {
			continue
		}
		if others[amounts[0].values[0]] = true; locale.Has("tips", row.Text) {
			if tips = append(tips, amounts[0]); !strings.Contains(row.Text, "%") && !locale.Has("including", row.Text) &&
				!locale.Has("thereof", row.Text) && !locale.Has("tip suggestions", row.Text) {
				plain = append(plain, amounts[0])
			}
		}
	}
	for _, tip := range tips {
		if others[magnitude(total.Value)+tip.values[0]] {
			return tip.text
		}
	}
	if len(tips) != 1 || len(plain) != 1 {
		return ""
	}
	tip := plain[0].values[0]
	isIncluded := func(row *layout.Row) bool { // the tip, or the subtotal without it, also stands above the total
		return slices.ContainsFunc(v.numbersOn([]*layout.Row{row}), func(n number) bool {
			isSubtotal := locale.Has("sums", row.Text) || locale.Has("subtotals", row.Text)
			return n.equals(tip) && locale.Has("tips", row.Text) || n.equals(magnitude(total.Value)-tip) && isSubtotal
		})
	}
	if slices.ContainsFunc(v.text.Rows[:at[0].Index], isIncluded) {
		return ""
	}
	return plain[0].text
}

// findUnknownSettlement returns the first row below the total that repeats it with an unknown word, and so may pay it
// back. It returns nil if another row shows plainly that the customer paid.
func (v *invoice) findUnknownSettlement(total doc.Field) (unknown *layout.Row) {
	at := v.rowsAt(total)
	if len(at) == 0 {
		return nil
	}
	amount := magnitude(total.Value)
	for _, row := range v.text.Rows[at[0].Index:] {
		numbers := slices.DeleteFunc(v.numbersOn([]*layout.Row{row}), func(n number) bool {
			return n.isPercent || !n.hasCents() && !n.equals(amount)
		})
		if len(numbers) != 1 { // several amounts are a row of the tax table
			continue
		}
		switch isKnown := !slices.ContainsFunc(labelWords(row.Text), isUnknownOnReceipt); {
		case isKnown && locale.Has("payment methods", row.Text):
			return nil
		case !isKnown && unknown == nil && numbers[0].equals(amount):
			unknown = row
		}
	}
	return unknown
}

// labelWords returns the words of text in comparable form, without short abbreviations and masked card numbers.
func labelWords(text string) (words []string) {
	const minBytes = 3
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return !unicode.IsLetter(r) }) {
		if word = value.Squash(word); len(strings.Trim(word, "xX")) >= minBytes {
			words = append(words, word)
		}
	}
	return words
}

func isUnknownOnReceipt(word string) bool {
	_, isCurrency := value.Canonical(doc.Currency, word, value.Hints{})
	return !isCurrency && !purchaseWords()[word]
}

// purchaseWords returns the words of the labels that totals, taxes and payments have on the receipt for a purchase.
var purchaseWords = sync.OnceValue(func() map[string]bool {
	labels := slices.Concat(locale.Words("payment methods"), locale.Words("settlements"))
	receipt, _ := lookup.Type(types.Shipped(), types.Receipt)
	for _, spec := range receipt.Fields {
		if spec.Type == doc.Money && spec.Name != "change" || spec.Name == "payment_method" {
			labels = append(labels, spec.Labels...)
			for _, local := range locale.FieldLabels(types.Receipt) {
				labels = append(labels, local[spec.Name]...)
			}
		}
	}
	words := map[string]bool{}
	for _, label := range labels {
		for _, word := range append(labelWords(label), value.Squash(label)) { // OCR may join the words
			words[word] = true
		}
	}
	return words
})

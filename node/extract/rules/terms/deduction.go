package terms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/value"
)

var (
	percentageOnly = pattern.New(`^\d[\d.,]* ?%$`)
	share          = pattern.New(`\d[\d.,]* ?%|[½¼¾⅓]|\b[1-3]/[2-4]\b`)
	zeroPercent    = pattern.New(`(?:^|[^\d.,])0(?:[.,]0+)? ?%`)
)

// isOpenDeduction reports whether s states a received deposit or a retention without an amount, and res deducts nothing.
func isOpenDeduction(s sentence, res *doc.Result) bool {
	text, next := s.text, beside(s.last, 1)
	if percentageOnly.MatchString(next) && !value.HasDigit(beside(s.last, 2)) {
		text, next = text+" "+next, ""
	}
	var isStated bool
	if fraction.MatchString(text) {
		// Another clause may give the terms of the balance.
		isStated = statesDeductedShare(text) || !locale.Has("hypotheticals", text) && slices.ContainsFunc(splitClauses(text), statesDeductedShare)
	} else {
		isStated = locale.Has("advances", text) && hasAny(text, "money received", "money taken", "settled") &&
			isProse(text) && !value.HasDigit(text) && !hasAny(text, "conditions", "negations")
	}
	return isStated && !value.HasDigit(next) && len(payment.Deductions(res)) == 0
}

// statesDeductedShare reports whether text states that a percentage or a fraction of the total was paid or is retained.
func statesDeductedShare(text string) bool {
	if !fraction.MatchString(text) || zeroPercent.MatchString(text) || hasAny(text, "conditions", "negations") {
		return false
	}
	isPaid := hasAny(text, "paid stamps", "shares paid", "money received", "settled")
	switch {
	case locale.Has("retentions", text):
		return true
	case locale.Has("advances", text):
		return isPaid || locale.Has("money taken", text)
	}
	const maxWords = 10 // a longer sentence without a word for a deposit is a general term
	return isPaid && len(strings.Fields(text)) <= maxWords && !hasAny(text, "taxes", "discounts", "cash discounts", "late fees", "fees", "carriage")
}

// listShares returns the percentages and fractions in s and beside it. An answer about one share does not hold for another.
func listShares(s sentence) string {
	text := s.text + " " + beside(s.last, 1)
	var shares string
	for _, at := range share.FindAllStringIndex(text, -1) {
		shares += text[at[0]:at[1]]
	}
	return shares
}

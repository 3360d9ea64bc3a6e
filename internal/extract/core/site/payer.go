package site

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/internal/extract/core/locale"
)

// EndsInPayersLabel reports whether before, the text that precedes an account, labels the account as the buyer's, as
// "Buyer's IBAN:" does. The label must have no other words: "Customer payments account" is the supplier's.
func EndsInPayersLabel(before string) bool {
	label := strings.ToLower(labelIn(before[strings.LastIndexAny(before, "0123456789")+1:]))
	words := strings.FieldsFunc(label, func(r rune) bool { return !unicode.IsLetter(r) })
	rules := accountForms()
	isPayer := func(word string) bool { return slices.Contains(rules.Payers, word) }
	return slices.ContainsFunc(words, isPayer) && !slices.ContainsFunc(words, func(word string) bool {
		return !isPayer(word) && !slices.Contains(rules.LabelWords, word) && !namesBank(word) &&
			!slices.ContainsFunc([]locale.Kind{"account labels", "bank accounts", "bank codes", "numbers"}, func(k locale.Kind) bool {
				return locale.Is(k, word)
			})
	})
}

// isCustomerNumber reports whether n, which has a plain label such as "Account no", is the buyer's account with the
// supplier. That number accompanies the invoice number wherever it is printed, and a bank only on the payment slip.
func (e AccountEvidence) isCustomerNumber(lines []Line, numbers []printedNumber, n printedNumber) bool {
	const maxRowsToIdentifier = 4
	hasIdentifier := func(text string) bool {
		return slices.ContainsFunc(e.identifiers, func(id string) bool { return len(id) >= leastPaymentDigits && strings.Contains(text, id) })
	}
	isWithoutBank := false
	for _, o := range numbers {
		if o.digits != n.digits {
			continue
		}
		if !hasWordsNear(lines, o.row, maxRowsToIdentifier, hasIdentifier) {
			return false
		}
		isWithoutBank = isWithoutBank || !hasWordsNear(lines, o.row, maxRowsToCode, namesBank)
	}
	return isWithoutBank
}

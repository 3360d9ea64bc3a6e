package masterdata

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/locale"
)

// EndsInPayersLabel reports whether before, the text that precedes an account, labels the account as the buyer's, as
// "Buyer's IBAN:" does. The label must have no other words: "Customer payments account" is the supplier's.
func EndsInPayersLabel(before string) bool {
	label := normaliseLabel(before)
	rest := label
	for _, payer := range accountForms().Payers {
		rest = strings.ReplaceAll(rest, " "+payer+" ", " ")
	}
	isCertain := rest != label && !isPayeesLabel(label) && !slices.Contains(accountForms().UnclearLabels, strings.TrimSpace(label))
	return isCertain && !slices.ContainsFunc(strings.Fields(rest), func(word string) bool {
		return !slices.Contains(accountForms().LabelWords, word) && !namesAccount(word) && !locale.Is("numbers", word)
	})
}

// MayEndInPayersLabel is like EndsInPayersLabel, but allows unknown words, as in "Your preferred IBAN:". The word for the
// buyer must begin or end the label, and no word may direct a payment to the account.
func MayEndInPayersLabel(before string) bool {
	label, rules := normaliseLabel(before), accountForms()
	isAtEdge := func(payer string) bool {
		return strings.HasPrefix(label, " "+payer+" ") || strings.HasSuffix(label, " "+payer+" ")
	}
	directsPayment := func(k locale.Kind) bool { return locale.Has(k, label) }
	return (slices.ContainsFunc(rules.Payers, isAtEdge) || slices.Contains(rules.UnclearLabels, strings.TrimSpace(label))) &&
		slices.ContainsFunc(strings.Fields(label), namesAccount) && !isPayeesLabel(label) &&
		!slices.ContainsFunc([]locale.Kind{"payments", "paying verbs", "transfers", "transfer verbs"}, directsPayment) &&
		!slices.ContainsFunc(rules.PaymentNouns, func(noun string) bool { return strings.Contains(label, noun) })
}

// isPayeesLabel reports whether a normalised label names the supplier's account although it has a word for a customer, as
// a solicitor's client account does.
func isPayeesLabel(label string) bool {
	return slices.ContainsFunc(accountForms().PayeeLabels, func(words string) bool { return strings.Contains(label, " "+words+" ") })
}

// normaliseLabel returns the words of the label at the end of before in lower case, each between spaces.
func normaliseLabel(before string) string {
	label := strings.ToLower(labelIn(before[strings.LastIndexAny(before, "0123456789")+1:]))
	return " " + strings.Join(strings.FieldsFunc(label, func(r rune) bool { return !unicode.IsLetter(r) }), " ") + " "
}

func namesAccount(word string) bool {
	return word == "iban" || namesBank(word) ||
		locale.Is("account labels", word) || locale.Is("bank accounts", word) || locale.Is("bank codes", word)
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

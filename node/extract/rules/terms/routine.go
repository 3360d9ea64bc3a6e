package terms

import (
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file recognises the text that needs no reader although it is no value: labels, contact details and routine phrases.

var (
	courtesy       = locale.NewPattern(`(?i){courtesies}`)
	transferPhrase = locale.NewPattern(`(?i){transfer terms}`)
	emailAddress   = pattern.New(`([\pL\d._%+-]+) ?@[\pL\d.-]+`)
	webLink        = pattern.New(`(?i)(?:https?://(?:www\.)?|\bwww\.)(\S+?)(?:\.[a-z]{2,4})?(?:[/?]\S*)?(?:\s|$)`)
	phoneNumber    = locale.NewPattern(`(?i){contacts}\W{0,3}\+?\d[\d ()/.-]{6,}`)
	streetLine     = locale.NewPattern(`(?i)^\d.*{streets behind}|{streets behind},? ?\d|{streets before}.*\d|\d.*{streets before}|{post boxes} ?\d`)
	townLine       = pattern.New(`(?:^|, ?)\d{3} ?\d{1,2} \p{Lu}\p{Ll}|\p{Ll},? [A-Z]{2} \d{5}\b|\b[A-Z]{1,2}\d[A-Z\d]? \d[A-Z]{2}\b`)
	personLabel    = locale.NewPattern(`(?i)^\W*(?:{attention}|{contact persons}|{cashiers}|{company officers}|{persons})`)
)

// stripAddresses returns line without its email addresses, and with only the host of each web address.
func stripAddresses(line string) string {
	return webLink.ReplaceAllString(emailAddress.ReplaceAllString(line, " "), " $1 ")
}

// isContactLine reports whether line has a postal address, an email address, a telephone number or the label of a person.
func isContactLine(line string) bool {
	return emailAddress.MatchString(line) || phoneNumber.MatchString(line) || streetLine.MatchString(line) || townLine.MatchString(line) ||
		personLabel.MatchString(line)
}

// listNames returns the capitalised words of line, which has contact details. It leaves out a word that begins a sentence.
func listNames(line string) (names []string) {
	words := strings.FieldsFunc(stripAddresses(line), func(r rune) bool { return !unicode.In(r, unicode.L, unicode.N, unicode.M) })
	for i, word := range words {
		beginsSentence := i == 0 && len(words) > 1 && !value.HasDigit(words[1]) && words[1] == strings.ToLower(words[1])
		if isCapitalised(word) && !beginsSentence && !isPaymentWord(word) {
			names = append(names, value.Squash(word))
		}
	}
	return names
}

func isCapitalised(word string) bool {
	first, size := utf8.DecodeRuneInString(word)
	return unicode.IsUpper(first) && word[size:] == strings.ToLower(word[size:])
}

// isPersonName reports whether line consists of two or three capitalised words.
func isPersonName(line string) bool {
	words := strings.Fields(line)
	return (len(words) == 2 || len(words) == 3) && !strings.HasSuffix(line, ".") &&
		!slices.ContainsFunc(words, func(word string) bool { return !isCapitalised(word) })
}

// isPaymentWord reports whether word, which is part of a name or a label, may also say how an invoice is settled.
func isPaymentWord(word string) bool {
	return hasAny(word, "paid stamps", "settled", "payment methods", "payment services", "credit notes", "advances", "negations")
}

// isFormWord reports whether word is a unit, or names a part of a form or of an address.
func isFormWord(word string) bool {
	isListed := func(k locale.Kind) bool { return locale.Is(k, word) }
	return (value.IsUnit(word) || slices.ContainsFunc([]locale.Kind{"contacts", "pages", "signature labels", "addresses", "street"}, isListed)) &&
		!isPaymentWord(word)
}

// isRoutine reports whether line has only a label, a reference or routine phrases, on an invoice with the given method.
// isValue reports whether a word is part of a value.
func isRoutine(line string, method doc.PaymentMethod, isValue func(word string) bool) bool {
	rest := func(text string) string {
		return strings.Join(slices.DeleteFunc(splitWords(text), func(w string) bool { return isValue(w) || isVariable(w) }), "")
	}
	if _, isLabel := plainLabels()[rest(line)]; isLabel || method == doc.PayByDirectDebit && locale.Is("debit means", line) {
		return true
	}
	if len(strings.Fields(line)) <= maxSignatureWords && locale.Has("signature labels", line) && !isProse(line) && !isPaymentWord(line) {
		return true
	}
	if label, reference, ok := strings.Cut(line, ":"); ok && plainLabels()[value.Squash(label)] == "order_reference" {
		return len(listWords(reference)) <= maxReferenceWords && !isPaymentWord(reference)
	}
	if method == doc.PayByTransfer {
		line = transferPhrase.ReplaceAllString(line, " ")
	}
	return !slices.ContainsFunc(splitWords(courtesy.ReplaceAllString(line, " ")), func(w string) bool {
		return !isValue(w) && !isVariable(w) && !isFormWord(w)
	})
}

const (
	maxReferenceWords = 2 // after the label of an order
	maxSignatureWords = 3 // in the label of a place for a signature
)

// plainLabels has the name of the invoice's field for each label, except for the amounts that may change what to pay.
var plainLabels = sync.OnceValue(func() map[string]string {
	labels, plainAmounts := map[string]string{}, []string{"line_total", totals.FieldNet, totals.FieldTax, totals.FieldGross}
	invoice, _ := types.Find(types.Shipped(), types.Invoice) // always shipped
	for _, spec := range invoice.Fields {
		for _, label := range spec.Labels {
			if (spec.Type != doc.Money || slices.Contains(plainAmounts, spec.Name)) && !isPaymentWord(label) {
				labels[value.Squash(label)] = spec.Name
			}
		}
	}
	return labels
})

package terms

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/internal/extract/core/value"
)

// This file judges the value of a label such as "Payment method". Only a known transfer or direct debit passes.

// maxShortMethod is the number of words up to which a text without a colon, or after a bare "Payment:", is a method.
const maxShortMethod = 2

// colons are the characters between a label and its value.
const colons = ":： "

// accountPhrase matches the words of a value that means payment on account: "on invoice", "30 days net", "bank".
var accountPhrase = locale.NewPattern(`(?i){on account}|{advance terms}|{due at once}|{month ends}|{method fillers}`)

// findUnknownMethod returns the payment method that s labels, unless it is a known transfer or direct debit. Otherwise it
// returns "".
func (t *Text) findUnknownMethod(s sentence) string {
	label, rest, ok := cutMethodLabel(s.text)
	if !ok {
		return ""
	}
	hasColon := strings.HasSuffix(label, ":") || strings.HasPrefix(rest, ":") || strings.HasPrefix(rest, "：")
	rest = strings.TrimLeft(rest, colons)
	values := []string{rest}
	if _, own, _ := cutMethodLabel(s.first.Text); methodLabel.MatchString(s.first.Text) && strings.Trim(own, colons) == "" {
		// The label fills its cell, and its colon may stand apart.
		right := cmp.Or(strings.TrimLeft(beside(s.first, 1), colons), beside(s.first, 2))
		values = []string{right, cmp.Or(rest, t.neighbour(s.first, 1))}
	} else if !hasColon && !isShortValue(rest) {
		return ""
	}
	if slices.ContainsFunc(values, isKnownMethod) {
		return ""
	}
	isTerm := func(method string) bool { return !isShortValue(method) || value.HasDigit(method) }
	i := slices.IndexFunc(values, func(method string) bool { return value.HasLetters(method, 2) && !strings.HasSuffix(method, ":") })
	// A bare "Payment:" also introduces terms and amounts.
	if i < 0 || strings.HasSuffix(label, ":") && isTerm(values[i]) || values[i] != rest && strings.Contains(values[i], ":") {
		return ""
	}
	return values[i]
}

// cutMethodLabel returns the last label of a payment method in text, and what follows it. It reports false if there is
// none, or if the label is a part of a sentence, an offer or a heading of terms.
func cutMethodLabel(text string) (label, rest string, ok bool) {
	all := methodLabel.FindAllStringIndex(text, -1)
	if len(all) == 0 {
		return "", "", false
	}
	at := all[len(all)-1]
	label, rest = text[at[0]:at[1]], strings.TrimSpace(text[at[1]:])
	before := text[:all[0][0]]
	before = before[strings.LastIndexAny(before, "0123456789:;|,")+1:]
	isQualified := value.HasLetters(before, 2) && (strings.HasSuffix(label, ":") || !strings.HasPrefix(rest, ":") || !isShortValue(before))
	return label, rest, !isQualified && !locale.Is("term headings", label) && !hasAny(before, "payment options", "hypotheticals")
}

func isShortValue(text string) bool {
	return len(strings.Fields(text)) <= maxShortMethod && !strings.ContainsAny(text, "?!")
}

// isKnownMethod reports whether method names a transfer or a direct debit, or consists only of words for payment on account.
func isKnownMethod(method string) bool {
	first := splitClauses(method)[0]
	if hasAny(method, "transfers", "transfer verbs") && !locale.Has("negations", first) || debitMention.MatchString(": "+method) {
		return true
	}
	if locale.Has("alternatives", method) && locale.Has("on account", method) {
		return true
	}
	if i := strings.Index(first, ":"); i >= 0 { // the label of the next value follows
		first = first[:max(0, strings.LastIndex(first[:i], " "))]
	}
	return accountPhrase.MatchString(first) && !value.HasLetters(accountPhrase.ReplaceAllString(first, " "), 2)
}

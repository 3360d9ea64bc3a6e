package terms

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// AccountContext returns the payment.Choice.Context of a choice among accounts: the currency, the notices, and a digest
// of the sentences that announce a change or direct the payment to an account.
func (t *Text) AccountContext(accounts []string, currency string) string {
	parts := []string{currency}
	for _, n := range t.Notices(accounts, currency) {
		parts = append(parts, string(n.Kind)+":"+n.Account)
	}
	digests := []string{t.digest(announcesChange)}
	for _, account := range accounts {
		if s, ok := t.findAccount(account); ok && hasAny(s.text, "paying verbs", "transfer requests") {
			digests = append(digests, t.digest(func(text string) bool { return text == s.text }), account)
		}
	}
	return strings.Join(parts, ",") + strings.Join(digests, "")
}

// StripDigests returns a context without the digests of its sentences.
func StripDigests(context string) string {
	findings, _, _ := strings.Cut(context, "#")
	return findings
}

// TaxContext returns the payment.Choice.Context of a choice of the tax treatment: the finding, and a digest of the
// sentences on that subject.
func (t *Text) TaxContext() string {
	return string(t.ReverseCharge().Finding) + t.digest(func(text string) bool {
		return hasAny(text, "reverse charge", "tax free", "intra community")
	})
}

// concernsMethod reports whether text may state, limit or take back the way in which an invoice is settled.
func concernsMethod(text string) bool {
	return isProse(text) && hasAny(text, "receivables", "paying verbs") || debitMention.MatchString(text) ||
		serviceOnly.MatchString(text) || hasAny(text, "transfer requests", "transfers", "declined payments", "failed debits")
}

// isProse reports whether text is a full sentence, and not a label or a greeting.
func isProse(text string) bool {
	const minWords = 3
	return strings.TrimRight(text, ".!") != text && len(strings.Fields(text)) >= minWords
}

// HaveSameWording reports whether a and b have words, and differ at most in numbers, months and weekdays.
func HaveSameWording(a, b string) bool {
	words := stripVariables(a)
	return words != "" && words == stripVariables(b)
}

// digest returns a hash of the wording of the relevant sentences in any order, or "" if there are none.
func (t *Text) digest(isRelevant func(string) bool) string {
	var wordings []string
	for _, s := range t.sentences {
		if isRelevant(s.text) {
			wordings = append(wordings, stripVariables(s.text))
		}
	}
	return hashWordings(wordings)
}

func hashWordings(wordings []string) string {
	if len(wordings) == 0 {
		return ""
	}
	slices.Sort(wordings)
	return fmt.Sprintf("#%.8x", sha256.Sum256([]byte(strings.Join(slices.Compact(wordings), "\n"))))
}

// stripVariables returns the letters of text without numbers, references, months and weekdays.
func stripVariables(text string) string {
	words := slices.DeleteFunc(strings.Fields(text), func(word string) bool {
		return value.HasDigit(word) || value.IsMonth(word) || locale.Has("weekdays", word)
	})
	return value.Squash(strings.Join(words, " "))
}

package terms

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

var (
	debitMention   = locale.NewPattern(`(?i){direct debits}|{debit statements}`)
	debitName      = locale.NewPattern(`(?i)\pL*?{direct debits}\pL*`)
	debitPhrase    = locale.NewPattern(`(?i){method labels}|{debit phrases}`)
	fraction       = pattern.New(`[%½¼¾⅓]|(?:^| )[1-3]/[2-4] `)
	debitAside     = locale.NewPattern(`(?i){debit asides}`)
	debitCondition = locale.NewPattern(`(?i){hypotheticals}.*{direct debits}`)
	webAddress     = pattern.New(`\S+\.[a-z]{2,}/\S+`)
	clauseEnd      = locale.NewPattern(`[,;] | [-–—] |[()]| {causes} `)
)

// maxLabelWords is the length up to which a text without a verb is a label or its value.
const maxLabelWords = 6

// DirectDebit returns whether the supplier collects the amount.
func (t *Text) DirectDebit() Statement {
	s := t.combine(t.classifyDebit)
	if s.Finding == Stated && t.RequestsTransfer() {
		s.Finding = Unclear
	}
	isOpenStatement := func(o sentence) bool { return locale.Has("debit statements", o.text) && t.classifyDebit(o) == Unclear }
	if (s.Finding == Stated || s.Finding == Denied) && slices.ContainsFunc(t.sentences, isOpenStatement) {
		s.Finding = Unclear
	}
	return s
}

// RequestsTransfer reports whether the invoice asks for a transfer without a condition.
func (t *Text) RequestsTransfer() bool { return slices.ContainsFunc(t.sentences, requestsTransfer) }

// requestsTransfer reports whether s asks for a transfer without a condition.
func requestsTransfer(s sentence) bool {
	if !locale.Has("transfer requests", s.text) || locale.Has("hypotheticals", s.text) {
		return false
	}
	return slices.ContainsFunc(splitClauses(debitAside.ReplaceAllString(s.text, " ")), func(clause string) bool {
		return locale.Has("transfer requests", clause) && !hasAny(clause, "negations", "direct debits")
	})
}

func hasAny(text string, kinds ...locale.Kind) bool {
	return slices.ContainsFunc(kinds, func(k locale.Kind) bool { return locale.Has(k, text) })
}

func splitClauses(text string) []string {
	return strings.Split(clauseEnd.ReplaceAllString(text, "\n"), "\n")
}

// mention is a sentence that mentions a direct debit.
type mention struct {
	text   string // without asides
	clause string // the clauses with the direct debit, one per line
	lead   string // the labels, and the text up to the end of the last of these clauses

	isStatement    bool // as in "will be debited"
	isAsserted     bool // by a statement, a verb or a label
	hasOtherMethod bool
}

func parseMention(text, labels string) mention {
	m := mention{text: text, isStatement: locale.Has("debit statements", text)}
	if m.isStatement {
		labels = ""
	}
	clauses := splitClauses(text)
	for i, clause := range clauses {
		if debitMention.MatchString(clause) {
			m.clause, m.lead = m.clause+clause+"\n", labels+"\n"+strings.Join(clauses[:i+1], "\n")
		}
		rest := debitMention.ReplaceAllString(clause, " ")
		if hasAny(rest, "transfers", "payment methods", "other methods") && !locale.Has("negations", rest) {
			m.hasOtherMethod = true
		}
	}
	if m.clause == "" { // the mention spans clauses
		m.clause, m.lead = text, text
	}
	m.isAsserted = m.isStatement || locale.Has("debit verbs", text) || locale.Has("method labels", text+"\n"+labels)
	return m
}

// isOffer reports whether the wording presents the direct debit as one way to pay.
func (m mention) isOffer() bool {
	if locale.Has("payment options", m.lead) || strings.ContainsAny(m.text, "☐□?") ||
		m.hasOtherMethod && locale.Has("alternatives", m.text) {
		return true
	}
	return !m.isAsserted && (hasAny(m.lead+"\n"+m.text, "payment options", "offer hints") ||
		m.hasOtherMethod && locale.Has("transfers", m.text))
}

// isPlain reports whether every word of m belongs to the statement that the amount of this invoice is collected, with its
// date, account and mandate. Any other word may limit the debit to a part, to another amount or to a later time.
func (m mention) isPlain() bool {
	if fraction.MatchString(m.text) {
		return false
	}
	rest := debitPhrase.ReplaceAllString(debitName.ReplaceAllString(m.text, " _ "), " ")
	for token := range strings.FieldsSeq(rest) {
		if value.HasDigit(token) {
			continue
		}
		for word := range strings.FieldsFuncSeq(token, func(r rune) bool { return !unicode.IsLetter(r) }) {
			if !locale.Is("debit words", word) && !locale.Is("debit verbs", word) && !locale.Is("weekdays", word) &&
				!value.IsMonth(word) && len(value.FindCurrencies(word, value.Hints{})) == 0 {
				return false
			}
		}
	}
	return true
}

// classifyDebit returns Absent for a mention only if the direct debit itself is offered or is a condition.
func (t *Text) classifyDebit(s sentence) Finding {
	if !debitMention.MatchString(s.text) {
		return Absent
	}
	text, labels := debitAside.ReplaceAllString(webAddress.ReplaceAllString(s.text, ""), " "), ""
	if !debitMention.MatchString(text) {
		return Absent
	}
	if len(strings.Fields(text)) <= maxLabelWords {
		if locale.Is("denials", beside(s.last, 1)) {
			return Denied
		}
		labels = t.labelsOf(s.first)
	}
	return parseMention(text, labels).classify()
}

func (m mention) classify() Finding {
	isConditional := locale.Has("hypotheticals", m.text) || strings.Contains(m.text, "?")
	isDenied := locale.Has("negations", m.clause) || locale.Has("failed debits", m.text)
	switch {
	case isDenied && !isConditional:
		return Denied
	case !m.isStatement && (isDenied || m.isOffer() || debitCondition.MatchString(m.clause)):
		return Absent
	case isConditional, !m.isAsserted, m.isOffer(), locale.Has("offer hints", m.lead),
		!m.isStatement && m.hasOtherMethod, !m.isPlain():
		return Unclear
	}
	return Stated
}

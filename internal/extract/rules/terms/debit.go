package terms

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/internal/extract/core/pattern"
	"github.com/recto-edge/recto/internal/extract/core/value"
)

var (
	debitMention   = locale.NewPattern(`(?i){direct debits}|{debit statements}`)
	debitName      = locale.NewPattern(`(?i)\pL*?{direct debits}\pL*`)
	debitPhrase    = locale.NewPattern(`(?i){method labels}|{debit phrases}`)
	fraction       = pattern.New(`[%½¼¾⅓]|(?:^| )[1-3]/[2-4] `)
	debitAside     = locale.NewPattern(`(?i){debit asides}`)
	debitCondition = locale.NewPattern(`(?i){hypotheticals}.*{direct debits}`)
	// serviceOnly matches a single card or payment service, with an optional label and card number.
	serviceOnly = locale.NewPattern(`(?i)^(?:{method labels})?\PL*{payment services}[\PLx]*$`)
	serviceName = locale.NewPattern(`(?i){payment services}`)
	// serviceNumber matches the last digits of a card or the code of a transaction, at most two words after a service.
	serviceNumber = pattern.New(`^(?: [^\s\d]+){0,2} (?:[*xX•]*\d{4}(?:\.?$| \pL)|\d+[A-Z][A-Z\d]{8,})`)
	webAddress    = pattern.New(`\S+\.[a-z]{2,}/\S+`)
	clauseEnd     = locale.NewPattern(`[,;] | [-–—] |[()]| {causes} `)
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

// namesChosenService reports whether s names one card or service, not as an offer, and ties it to this invoice by a label
// or by the number of a card or a transaction.
func (t *Text) namesChosenService(s sentence) bool {
	at := serviceName.FindAllStringIndex(s.text, 2)
	if len(at) != 1 || hasAny(s.text, "payment options", "offer hints", "alternatives", "hypotheticals", "negations", "transfers", "fees") {
		return false
	}
	isShort := len(strings.Fields(s.text)) <= maxLabelWords && !strings.ContainsAny(s.text, ",/@")
	return serviceNumber.MatchString(s.text[at[0][1]:]) || isShort && locale.Has("method labels", s.text+"\n"+t.labelsOf(s.first))
}

// unknownMethod returns the payment method that s labels, unless the buyer is known to make such a payment. Otherwise it
// returns "".
func unknownMethod(s sentence) string {
	label, method, isLabelled := strings.Cut(s.text, ":")
	if !isLabelled || !locale.Is("method headings", strings.TrimSpace(label)) {
		return ""
	}
	if method == "" {
		method = beside(s.last, 1)
	}
	if !value.HasLetters(method, 2) || value.HasDigit(method) || strings.Contains(method, ":") || debitMention.MatchString(": "+method) ||
		hasAny(method, "transfers", "buyer methods", "alternatives") {
		return ""
	}
	return method
}

// classifyDebit returns Absent for a mention only if the direct debit itself is offered or is a condition.
func (t *Text) classifyDebit(s sentence) Finding {
	if serviceOnly.MatchString(s.text) && locale.Has("method labels", s.text+"\n"+t.labelsOf(s.first)) {
		return Unclear // the supplier may collect the amount through that service
	}
	if !debitMention.MatchString(s.text) {
		if t.namesChosenService(s) || unknownMethod(s) != "" {
			return Unclear
		}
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

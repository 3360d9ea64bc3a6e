package template

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// This file finds the phrases and the currencies that change what is to be paid.

// paymentPhrases are the word lists for documents that are paid, ask for a deposit, are pro forma or give credit.
var paymentPhrases = []locale.Kind{
	"settled", "paid stamps", "advances", "advance invoices", "advance receipts", "proforma", "credit notes",
	"corrected invoices", "no payment due", "disclaimers",
}

var paymentPhrase = locale.NewPattern(func() string {
	lists := make([]string, len(paymentPhrases))
	for i, k := range paymentPhrases {
		lists[i] = "{" + string(k) + "}"
	}
	return "(?i)" + strings.Join(lists, "|")
}())

// maxPhrases bounds the phrases and currencies that are recorded for one document.
const maxPhrases = 200

// mention is one occurrence of a payment phrase.
type mention struct {
	// key covers the phrase, and whether an amount other than zero follows it. So "Deposit 0.00" on every invoice of a
	// supplier does not hide a real deposit. The words around the phrase are compared by package wording.
	key  hash
	row  *layout.Row
	cell layout.Span
}

// minSentenceWords is the number of words from which a cell is a sentence, and no label or stamp.
const minSentenceWords = 4

// findMentions returns the payment phrases anywhere in the document, except for deposits without an amount.
func (p *Page) findMentions() []mention {
	if p.mentions != nil {
		return p.mentions
	}
	p.mentions = []mention{}
	for _, row := range p.text.Rows {
		for rest := row.Text; len(p.mentions) < maxPhrases; {
			at := paymentPhrase.FindStringIndex(rest)
			if at == nil || at[1] == 0 {
				break
			}
			printed, start := rest[at[0]:at[1]], len(row.Text)-len(rest)+at[0]
			phrase := lettersOf(value.Squash(printed)) // some phrases include their amount
			cell := row.CellOf(row.SpanAt(start, start+len(printed)).From)
			rest = rest[at[1]:]
			if heading.LabelKind(phrase) == heading.CreditNote && !heading.HasAmount(rest) || // only the heading makes a credit note
				locale.Is("advances", printed) && p.lacksAmount(row, cell.To-cell.From >= minSentenceWords) {
				continue
			}
			if n := findNumbers(rest); !isZero(printed) || len(n) > 0 && !isZero(rest[n[0][0]:n[0][1]]) {
				phrase += "+"
			}
			p.mentions = append(p.mentions, mention{hashOf(phrase), row, cell})
		}
	}
	return p.mentions
}

// lacksAmount reports whether row states no amount: it is a sentence without any in or next to it, or has only zeros.
func (p *Page) lacksAmount(row *layout.Row, isSentence bool) bool {
	if !isSentence {
		return value.HasDigit(row.Text) && isZero(row.Text)
	}
	return isZero(row.Text) && !slices.ContainsFunc(p.text.Rows[max(0, row.Index-1):min(len(p.text.Rows), row.Index+2)], func(r *layout.Row) bool {
		return heading.HasAmount(r.Text)
	})
}

// findPhrases returns the sorted digests of the document's payment phrases.
func (p *Page) findPhrases() (keys []hash) {
	for _, m := range p.findMentions() {
		keys = append(keys, m.key)
	}
	return sortedSet(keys, maxPhrases)
}

func isZero(number string) bool { return !strings.ContainsAny(number, "123456789") }

// findCurrencies returns the sorted digests of the currency codes and symbols in the document.
func (p *Page) findCurrencies() (out []hash) {
	for _, row := range p.rows {
		for _, c := range value.FindCurrencies(row.Text, value.Hints{}) {
			out = append(out, hashOf(c.Value))
		}
	}
	return sortedSet(out, maxPhrases)
}

// findNewPhrase finds a statement that the document is paid, a deposit, pro forma or a credit, unlike its samples.
func (c *comparison) findNewPhrase() []Change {
	if at := c.newMention(); at != nil {
		return []Change{c.page.changeAt(NewPaymentPhrase, at.row, at.cell).about(c.fieldWithRole(doc.RoleTotal))}
	}
	return nil
}

// newMention returns a payment phrase that none of the samples has, or nil.
func (m *Match) newMention() *mention {
	if len(m.Samples) == 0 {
		return nil
	}
	for _, at := range m.page.findMentions() {
		if !slices.ContainsFunc(m.Samples, func(s *Sample) bool { return slices.Contains(s.Phrases, at.key) }) {
			return &at
		}
	}
	return nil
}

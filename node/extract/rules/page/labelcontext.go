package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// labelsOtherNumber reports whether m, a generic label such as "Number", refers to something other than the
// document's number. This is assumed if another word follows the label, as in "Number of pages".
func labelsOtherNumber(m LabelMatch) bool {
	i := m.At.To
	return !m.Edge && locale.Is("number words", m.Form) && value.HasLetters(m.Row.Tokens[i].Text, 3) && !value.HasDigit(m.Row.Tokens[i].Text)
}

// refersToOtherInvoice reports whether the word before an invoice number or date label makes it refer to another
// invoice: "Next invoice date".
func (r *Page) refersToOtherInvoice(m LabelMatch) bool {
	spec := r.Fields[m.Field]
	own := spec.Type == doc.Identifier && spec.Required || spec.Type == doc.Date && spec.Role() == doc.RoleIssueDate
	return own && m.At.From > m.cell().From && r.Type.IsInvoice() && locale.Is("other invoices", m.Row.Tokens[m.At.From-1].Text)
}

// isStandaloneNumberLabel reports whether the label m, a colon and a value of at most two words are all that a
// cell contains. If colonOptional is true, a value of one word, or of a word and a date, needs no colon.
func isStandaloneNumberLabel(m LabelMatch, colonOptional bool) bool {
	cell := m.cell()
	colon, words := strings.HasSuffix(m.Row.Tokens[m.At.To-1].Text, ":"), 0
	end := cell.To
	if m.At.To == end && end < len(m.Row.Tokens) { // the value is in its own cell
		end = m.Row.CellOf(end).To
	}
	for _, t := range m.Row.Tokens[m.At.To:end] {
		colon = colon || words == 0 && strings.HasPrefix(t.Text, ":")
		if value.HasAlnum(t.Text) && (!colonOptional || words == 0 || !BeginsWithDate(t.Text)) {
			words++
		}
	}
	begins := m.At.From == cell.From || value.HasDigit(m.Row.Tokens[m.At.From-1].Text) // or it follows another label's value
	return begins && (colon && words > 0 && words <= 2 || colonOptional && words == 1)
}

// qualifiesPreviousLabel reports whether the label m is only an addition to the label before it. For example,
// "VAT" in "Total incl. VAT" does not label a tax amount. all holds the label matches to compare with.
func qualifiesPreviousLabel(m LabelMatch, all []LabelMatch) bool {
	return m.followsInclExcl() && m.At.From-1 > m.cell().From && slices.ContainsFunc(all, func(o LabelMatch) bool { return o.Row == m.Row && o.At.To == m.At.From-1 })
}

// beginsNumber reports whether m is the series of a number that has a label of its own, as in "Invoice No: INV 4711".
// all holds the label matches to compare with.
func beginsNumber(m LabelMatch, all []LabelMatch) bool {
	first := m.Row.Tokens[m.At.From]
	return !m.Edge && m.At.To == m.At.From+1 && isSeries(first) && !isNumberMark(first.Text) && slices.ContainsFunc(all, func(o LabelMatch) bool {
		return o.Row == m.Row && o.Field == m.Field && o.Edge && o.At.To == m.At.From && o.At.To > o.At.From+1
	})
}

// FollowsLabel reports whether the company or person name is printed after a field label somewhere in the document.
// Such a label states the party's role, as "Agency" does for the agency that a letter is addressed to.
func (r *Page) FollowsLabel(name string) bool {
	name = value.Squash(name)
	for _, rw := range r.Layout.Rows {
		before := ""
		for _, c := range rw.Cells {
			text := value.Squash(rw.TextOf(c))
			if head, _, ok := strings.Cut(text, name); ok && (r.labels.Exact[head] != nil || head == "" && r.labels.Exact[before] != nil) {
				return true
			}
			before = text
		}
	}
	return false
}

// endBeforeAttachedLabel removes a field label from the end of a name. The name is the token range [from, to) of
// rw, and the result is its new end index. In "Friends of Ash Agency | Media House", "Agency" labels the next cell
// and is removed. Nothing is removed if the next cell starts with a label of its own, as in "Ash Insurance Agency
// | Product".
func (r *Page) endBeforeAttachedLabel(rw *layout.Row, from, to int) int {
	if to >= len(rw.Tokens) || rw.Tokens[to].Cell == rw.Tokens[to-1].Cell || r.beginsWithLabel(rw, rw.CellOf(to)) {
		return to
	}
	for k := max(from+1, to-maxLabelWordsInCell); k < to; k++ {
		if r.isLabel(rw.TextOf(layout.Span{From: k, To: to})) {
			return k
		}
	}
	return to
}

// isLabel reports whether text equals one of the document type's field labels, ignoring case, spaces and
// punctuation. Phrases that the type explicitly excludes as labels, such as "total qty", count too.
func (r *Page) isLabel(text string) bool { return r.labels.Exact[value.Squash(text)] != nil }

// IsExcludedLabel reports whether the document type lists text as a phrase that must not be taken for a field label. For
// example, "Order date" may be listed so that it does not match the label "date".
func (r *Page) IsExcludedLabel(text string) bool {
	return slices.ContainsFunc(r.labels.Exact[value.Squash(text)], func(l Label) bool { return l.Field < 0 })
}

// maxLabelWordsInCell is the maximum number of words at the start or end of a cell that are tested as a label.
const maxLabelWordsInCell = 3

// beginsWithLabel reports whether cell starts with a known label or with words that end in a colon.
func (r *Page) beginsWithLabel(rw *layout.Row, cell layout.Span) bool {
	for k := cell.From + 1; k <= min(cell.To, cell.From+maxLabelWordsInCell); k++ {
		if strings.HasSuffix(rw.Tokens[k-1].Text, ":") || r.isLabel(rw.TextOf(layout.Span{From: cell.From, To: k})) {
			return true
		}
	}
	return false
}

// IsDefinedTerm reports whether label is in parentheses, the way a contract defines a term for a party: "(Company)".
func IsDefinedTerm(label string) bool {
	return strings.HasPrefix(label, "(") && strings.HasSuffix(label, ")")
}

// isOrdinaryWord reports whether m spells an abbreviation such as "PO", but is a word in a sentence: it is not in
// capitals, or neither ends a label nor precedes a number.
func isOrdinaryWord(m LabelMatch) bool {
	if len(m.Form) > maxCapitalLabel || !locale.Is("capital labels", m.Form) {
		return false
	}
	text, rest := m.Row.TextOf(m.At), m.Row.TextOf(layout.Span{From: m.At.To, To: max(m.At.To, m.cell().To)})
	beforeNumber := strings.Contains(text, "#") || strings.HasPrefix(rest, "#") || value.LeadingDigits(rest) >= leastOrderDigits
	return text != strings.ToUpper(text) || !m.Edge && !beforeNumber
}

const (
	maxCapitalLabel  = 3 // letters
	leastOrderDigits = 4
)

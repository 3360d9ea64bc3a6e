package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// labelsOtherNumber reports whether the generic number label m is followed by a word and so refers to another
// number: "Number of pages".
func labelsOtherNumber(m LabelMatch) bool {
	i := m.At.To
	return !m.Edge && locale.Is("number words", m.Form) && value.HasLetters(m.Row.Tokens[i].Text, 3) && !value.HasDigit(m.Row.Tokens[i].Text)
}

// refersToOtherInvoice reports whether the word before an invoice number or date label makes it refer to another
// invoice: "Next invoice date".
func (r *Page) refersToOtherInvoice(m LabelMatch) bool {
	spec := r.Fields[m.Field]
	own := spec.Type == doc.Identifier && spec.Required || spec.Type == doc.Date && spec.Hint == "first"
	return own && m.At.From > m.cell().From && r.FieldHinted("payable") >= 0 && locale.Is("other invoices", m.Row.Tokens[m.At.From-1].Text)
}

// isStandaloneNumberLabel reports whether the label m, a colon and a value of at most two words are all that a
// cell contains.
func isStandaloneNumberLabel(m LabelMatch) bool {
	cell := m.cell()
	colon, words := strings.HasSuffix(m.Row.Tokens[m.At.To-1].Text, ":"), 0
	end := cell.To
	if m.At.To == end && end < len(m.Row.Tokens) { // the value is in its own cell
		end = m.Row.CellOf(end).To
	}
	for _, t := range m.Row.Tokens[m.At.To:end] {
		colon = colon || words == 0 && strings.HasPrefix(t.Text, ":")
		if value.HasAlnum(t.Text) {
			words++
		}
	}
	begins := m.At.From == cell.From || value.HasDigit(m.Row.Tokens[m.At.From-1].Text) // or it follows another label's value
	return begins && colon && words > 0 && words <= 2
}

// qualifiesPreviousLabel reports whether m only qualifies the label before it. In "Gesamtbetrag inkl. USt." the
// tax is not a label.
func qualifiesPreviousLabel(m LabelMatch, all []LabelMatch) bool {
	return m.followsInclExcl() && m.At.From-1 > m.cell().From && slices.ContainsFunc(all, func(o LabelMatch) bool { return o.Row == m.Row && o.At.To == m.At.From-1 })
}

// Captioned reports whether name appears after a field label of the document type. That label then states the
// party's role, such as the agency that a letter is addressed to.
func (r *Page) Captioned(name string) bool {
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

// endBeforeAttachedLabel returns the end of the name in [from, to), without a trailing label that belongs to the
// next cell: "Friends of Ash Agency | Media House". If the next cell starts with a label, the words are part of
// the name: "Ash Insurance Agency | Product".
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

// isLabel reports whether text, once normalised, is exactly a label or negative label of the document type.
func (r *Page) isLabel(text string) bool { return r.labels.Exact[value.Squash(text)] != nil }

// NoCaption reports whether text is a phrase that the document type excludes although it contains a label, as
// "Order date" contains "date".
func (r *Page) NoCaption(text string) bool {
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

// IsTerm reports whether label is written as a defined term, in parentheses: "(Company)".
func IsTerm(label string) bool { return strings.HasPrefix(label, "(") && strings.HasSuffix(label, ")") }

package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// otherNumber says whether a word for a number goes on, and so names another one: "Number of pages".
func otherNumber(m LabelMatch) bool {
	i := m.At.To
	return !m.Edge && locale.Is("number words", m.Form) && value.HasLetters(m.Row.Tokens[i].Text, 3) && !value.HasDigit(m.Row.Tokens[i].Text)
}

// ofOtherInvoice says whether the word before a caption of an invoice's own number or day makes it that of another: "Next invoice date".
func (r *Page) ofOtherInvoice(m LabelMatch) bool {
	spec := r.Fields[m.Field]
	own := spec.Type == doc.Identifier && spec.Required || spec.Type == doc.Date && spec.Hint == "first"
	return own && m.At.From > m.cell().From && r.FieldHinted("payable") >= 0 && locale.Is("other invoices", m.Row.Tokens[m.At.From-1].Text)
}

// ownNumber says whether a word for a number, a colon and one value of two words at most are
// all that stands in a cell.
func ownNumber(m LabelMatch) bool {
	cell := m.cell()
	colon, words := strings.HasSuffix(m.Row.Tokens[m.At.To-1].Text, ":"), 0
	end := cell.To
	if m.At.To == end && end < len(m.Row.Tokens) { // the value has a cell of its own
		end = m.Row.CellOf(end).To
	}
	for _, t := range m.Row.Tokens[m.At.To:end] {
		colon = colon || words == 0 && strings.HasPrefix(t.Text, ":")
		if value.HasAlnum(t.Text) {
			words++
		}
	}
	begins := m.At.From == cell.From || value.HasDigit(m.Row.Tokens[m.At.From-1].Text) // or the value of another label ends
	return begins && colon && words > 0 && words <= 2
}

// qualifies says whether a label only says more about the one before it: "Gesamtbetrag inkl. USt." is no tax.
func qualifies(m LabelMatch, all []LabelMatch) bool {
	return m.qualifying() && m.At.From-1 > m.cell().From && slices.ContainsFunc(all, func(o LabelMatch) bool { return o.Row == m.Row && o.At.To == m.At.From-1 })
}

// Captioned says whether a name stands somewhere beside a caption of the document's type: then that
// says who it is, such as the agency that the letter goes to.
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

// beforeCaption cuts a name where the caption of the next cell stands so close behind it that both
// seem one: "Friends of Ash Agency | Media House". Where another caption follows, the words are the
// name's own: "Ash Insurance Agency | Product".
func (r *Page) beforeCaption(rw *layout.Row, from, to int) int {
	if to >= len(rw.Tokens) || rw.Tokens[to].Cell == rw.Tokens[to-1].Cell || r.beginsWithCaption(rw, rw.CellOf(to)) {
		return to
	}
	for k := max(from+1, to-captionWords); k < to; k++ {
		if r.isCaption(rw.TextOf(layout.Span{From: k, To: to})) {
			return k
		}
	}
	return to
}

func (r *Page) isCaption(text string) bool { return r.labels.Exact[value.Squash(text)] != nil }

// NoCaption says whether a text is a phrase that only contains a caption: "Order date".
func (r *Page) NoCaption(text string) bool {
	return slices.ContainsFunc(r.labels.Exact[value.Squash(text)], func(l Label) bool { return l.Field < 0 })
}

// captionWords is how many words of a cell may be a caption.
const captionWords = 3

func (r *Page) beginsWithCaption(rw *layout.Row, cell layout.Span) bool {
	for k := cell.From + 1; k <= min(cell.To, cell.From+captionWords); k++ {
		if strings.HasSuffix(rw.Tokens[k-1].Text, ":") || r.isCaption(rw.TextOf(layout.Span{From: cell.From, To: k})) {
			return true
		}
	}
	return false
}

// IsTerm says whether a label is given as a defined term: "(Company)".
func IsTerm(label string) bool { return strings.HasPrefix(label, "(") && strings.HasSuffix(label, ")") }

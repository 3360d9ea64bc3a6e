package fields

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// This file finds the text that labels a date, and interprets its words.

// dateLabel is the text before or above a date.
type dateLabel struct {
	layout.Piece
	// own is the label of the document's date in the text, or nil.
	own *page.LabelMatch
	// tail is the text after the last number, which ends the value of another label.
	tail string

	namesOtherDate  bool // it labels another date field, such as the due date
	namesIdentifier bool // it labels a number that looks like a date: "Invoice no. 12/02/2026"
}

// dateFormat matches the format that some labels state: "Date (DD/MM/YYYY)".
var dateFormat = pattern.New(`(?i)\(?\b(?:[dmyjta]{2,4}[./-]){2}[dmyjta]{2,4}\b\)?`)

// readDateLabel returns the label of the date c. field is the index of the document's date field.
func (r *reader) readDateLabel(field int, c page.Candidate) dateLabel {
	row, at := r.dateLabelSpan(c)
	l, from := dateLabel{Piece: layout.Piece{Row: row, At: at, Text: row.TextOf(at)}}, at.To
	for from > at.From && !value.HasDigit(row.Tokens[from-1].Text) {
		from--
	}
	l.tail = row.TextOf(layout.Span{From: from, To: at.To})
	l.namesOtherDate = r.isInvoice() && r.page.IsExcludedLabel(l.Text)
	for _, m := range r.page.LabelsOnRow(row) {
		switch ft := r.page.Fields[m.Field].Type; {
		case !m.At.Overlaps(at):
		case m.Field != field:
			l.namesOtherDate = l.namesOtherDate || ft == doc.Date
			l.namesIdentifier = l.namesIdentifier || ft == doc.Identifier && !value.HasDigit(l.Text)
		case len(m.Form) > maxPrepositionLen && r.isUnqualifiedLabel(row, at, m) && (l.own == nil || !isGenericDateLabel(m)):
			l.own = &m
		}
	}
	return l
}

// isGeneric reports whether l is only a word for a date, which may belong to anything beside it.
func (l dateLabel) isGeneric() bool {
	const maxBytes = 10 // four characters of an East Asian script make a specific label
	return l.own != nil && isGenericDateLabel(*l.own) && len(l.own.Form) <= maxBytes
}

// isGenericDateLabel reports whether m is a label such as "date", "datum" or "fecha".
func isGenericDateLabel(m page.LabelMatch) bool {
	const maxLetters = 5
	return utf8.RuneCountInString(m.Form) <= maxLetters
}

// namesOtherEvent reports whether l has a word for something else than issuing the document: "Job date", "Date paid".
func (l dateLabel) namesOtherEvent() bool { return locale.Has("other events", l.tail) }

// namesInvoiceDate reports whether l is nothing but a label of the date with a word for an invoice or a bill.
func (l dateLabel) namesInvoiceDate() bool {
	return l.own != nil && value.Squash(l.tail) == l.own.Form && (heading.NamesInvoice(l.tail) || locale.Has("bills", l.tail))
}

// namesIssue reports whether l is a short label that is not in the vocabulary, but has a word for issuing a document, or
// words for a bill and for its date: "Bill Dt".
func (l dateLabel) namesIssue() bool {
	first, rest, _ := strings.Cut(strings.Trim(l.Text, ":. "), " ")
	return l.isShort() && (locale.Has("issue words", l.Text) || locale.Is("bills", first) && locale.Is("date words", rest))
}

// isShort reports whether l has the form of a label: a few words without digits.
func (l dateLabel) isShort() bool {
	const maxWords = 4
	words := slices.DeleteFunc(strings.Fields(l.Text), func(w string) bool { return !value.HasAlnum(w) })
	return len(words) <= maxWords && value.HasLetters(l.Text, maxPrepositionLen) && !value.HasDigit(l.Text)
}

// isUnqualifiedLabel reports whether a date label refers to the date of the document itself. span is the text in
// row that contains the label. A specific label, such as "Invoice date", always does. A generic label, such as
// "Date", does not if other words in span name something else, as in "Fecha de pedido" or "Delivery note 12
// dated".
func (r *reader) isUnqualifiedLabel(row *layout.Row, span layout.Span, label page.LabelMatch) bool {
	if !isGenericDateLabel(label) {
		return true
	}
	before, rest := row.TextOf(layout.Span{From: span.From, To: max(span.From, label.At.From)}), ""
	for k := span.From; k < span.To; k++ { // collect the words other than the label, in any language
		word := row.Tokens[k].Text
		if (k < label.At.From || k >= label.At.To) && !slices.Contains(r.page.Fields[label.Field].Labels, value.Squash(word)) &&
			!dateFormat.MatchString(word) {
			rest += " " + word
		}
	}
	issuing := locale.Has("invoices", rest) || locale.Has("issued", rest) // these words denote the document's own date, or add the time
	if labelText := row.TextOf(label.At); documentInitials.MatchString(rest) && labelText != strings.ToUpper(labelText) && !issuing {
		return false
	}
	_, letters := value.Counts(rest)
	standsApart := label.Edge && (value.HasDigit(before) || !value.HasLetters(before, maxPrepositionLen+1)) // "Bill 4711 Date: …"
	return standsApart || letters <= maxPrepositionLen || issuing
}

// documentInitials matches an abbreviation beside a date label that names another document: "PO date", "Data DDT".
var documentInitials = pattern.New(`^\W*(?:[A-Z]\.?){2,3}\W*$`)

// maxPrepositionLen is the maximum length of a word that can introduce any date: "Rechnung 4711 vom", "order of".
const maxPrepositionLen = 3

// dateLabelSpan returns the row and token range of the text that labels the date c. It uses the words before the
// date in the same cell. If there are none, it uses the previous cell, and failing that the text above.
func (r *reader) dateLabelSpan(c page.Candidate) (*layout.Row, layout.Span) {
	rw := r.page.Layout.Rows[c.Row]
	k := rw.Tokens[c.At.From].Cell
	before, above := layout.Span{From: rw.Cells[k].From, To: c.At.From}, r.labelAbove(rw, rw.Cells[k])
	if text := rw.TextOf(before); value.HasAlnum(text) { // the label of ": 14.03.2026" is in the previous cell
		if above != nil && numberBeforeDate.MatchString(text) {
			return above.Row, above.At
		}
		return rw, before
	}
	if k > 0 && !value.HasDigit(rw.TextOf(rw.Cells[k-1])) && !r.labelAboveApplies(above, rw, k) && !r.isOtherBlock(rw, k-1) {
		return rw, rw.Cells[k-1]
	}
	if above != nil {
		return above.Row, above.At
	}
	return rw, layout.Span{From: c.At.From, To: c.At.From}
}

// isOtherBlock reports whether the cell of row with the given index is too far from the next cell to be its label. A
// known label and a label with a colon reach across the page of an invoice.
func (r *reader) isOtherBlock(row *layout.Row, cell int) bool {
	const maxGap = 25 // in word heights
	at := row.Cells[cell]
	text := row.TextOf(at)
	return r.isInvoice() && row.BoxOf(row.Cells[cell+1])[0]-row.BoxOf(at)[2] > maxGap*r.page.Layout.Heights[row.Page] &&
		!strings.HasSuffix(text, ":") && !locale.Has("other events", text) && !locale.Has("date words", text) && !locale.Has("issue words", text) &&
		!slices.ContainsFunc(r.page.LabelsOnRow(row), func(m page.LabelMatch) bool { return m.At.Overlaps(at) })
}

// labelAboveApplies decides which text labels a date that has text both above it and to its left. The date is in
// row, in the cell with the given index. The result is true if the text above is the label. For that, the text to
// the left must not be a date label; it may be a title or an address, for example. The text above must be one
// of a row of labels, or be aligned with the date.
func (r *reader) labelAboveApplies(above *layout.Piece, row *layout.Row, cell int) bool {
	isDateLabel := func(on *layout.Row, at layout.Span) bool {
		return slices.ContainsFunc(r.page.LabelsOnRow(on), func(m page.LabelMatch) bool {
			return m.Sim == 1 && m.At.From >= at.From && m.At.To == at.To && r.page.Fields[m.Field].Type == doc.Date
		})
	}
	if above == nil || !isDateLabel(above.Row, above.At) || isDateLabel(row, row.Cells[cell-1]) {
		return false
	}
	left := row.TextOf(row.Cells[cell-1])
	inGrid := r.isInvoice() && above.Row.Index == row.Index-1 && len(above.Row.Cells) > 2 && !strings.HasSuffix(left, ":")
	return inGrid || r.page.AmountsOn(row) == 0 &&
		value.Abs(above.Row.BoxOf(above.At)[0]-row.BoxOf(row.Cells[cell])[0]) < r.page.Layout.Heights[row.Page]
}

// numberBeforeDate matches a number that precedes a date under a shared label: "Invoice no. / date" above "4711 /
// 14.03.2026".
var numberBeforeDate = pattern.New(`^\S*\d\S*\s*/\s*$`)

// Limits on the text that can label a date from above.
const (
	maxLabelRowsAbove = 3 // rows searched for a label
	stampWords        = 2 // words of a stamp right above a lone date: "RECEIVED"
)

// labelAbove returns the text that labels cell c from above: a known label, a table heading or the words of a
// stamp. It returns nil if there is none.
func (r *reader) labelAbove(row *layout.Row, c layout.Span) *layout.Piece {
	b := row.BoxOf(c)
	for i := row.Index - 1; i >= max(0, row.Index-maxLabelRowsAbove) && r.page.Layout.Rows[i].Page == row.Page; i-- {
		above := r.page.Layout.Rows[i]
		for _, o := range above.Cells {
			x := above.BoxOf(o)
			if !layout.InColumn(x, b) {
				continue
			}
			if r.endsInFootnoteMark(above, o) {
				o.To--
			}
			text := above.TextOf(o)
			isTitle := r.isInvoice() && locale.Is("invoices", text) && (i < row.Index-1 || value.HasLetters(row.TextOf(c), 1))
			if value.HasDigit(text) || isTitle {
				continue
			}
			stamp := r.isInvoice() && o.To-o.From <= stampWords && b[1]-x[3] < r.page.Layout.Heights[row.Page] && !isInvoiceTitle(text)
			near := i == row.Index-1 && (len(row.Cells) > 1 || stamp)
			hasValue := r.isInvoice() && o.To < len(above.Tokens) && strings.HasSuffix(text, ":") && value.HasDigit(above.Tokens[o.To].Text)
			isLabel := slices.ContainsFunc(r.page.LabelsOnRow(above), func(m page.LabelMatch) bool { return m.At.From >= o.From && m.At.To == o.To })
			if near || isLabel && !hasValue {
				return &layout.Piece{Row: above, At: o, Text: text}
			}
		}
	}
	return nil
}

// endsInFootnoteMark reports whether a cell of row consists of the label of a date and one digit: "Bill Date 2".
func (r *reader) endsInFootnoteMark(row *layout.Row, cell layout.Span) bool {
	mark := row.Tokens[cell.To-1].Text
	return len(mark) == 1 && value.HasDigit(mark) && slices.ContainsFunc(r.page.LabelsOnRow(row), func(m page.LabelMatch) bool {
		return m.At == layout.Span{From: cell.From, To: cell.To - 1} && r.page.Fields[m.Field].Type == doc.Date
	})
}

// isInvoiceTitle reports whether text contains a word for "invoice" or "credit note".
func isInvoiceTitle(text string) bool {
	return locale.Has("invoices", text) || locale.Has("credit notes", text)
}

// datesOtherReference reports whether the generic label m belongs to another reference than the document's number. Forms
// print the same label after each reference: "Invoice No. | Dated", "Order No. | Dated".
func (r *reader) datesOtherReference(m page.LabelMatch) bool {
	// follows reports whether the last label of an identifier before label is that of the document's number, or of another one.
	follows := func(label page.LabelMatch, ownNumber bool) bool {
		var last page.LabelMatch
		for _, o := range r.page.LabelsOnRow(label.Row) {
			if r.page.Fields[o.Field].Type == doc.Identifier && o.At.To <= label.At.From && o.At.To > last.At.To {
				last = o
			}
		}
		return last.Row != nil && isNumber(r.page.Fields[last.Field]) == ownNumber
	}
	return follows(m, false) && slices.ContainsFunc(r.page.Matches, func(o page.LabelMatch) bool {
		return o.Field == m.Field && o.Form == m.Form && o.Row != m.Row && follows(o, true)
	})
}

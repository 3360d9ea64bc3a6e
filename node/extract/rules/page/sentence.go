package page

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// minRunningWords is the number of words from which a line may be running text.
const minRunningWords = 7

// isWordOfSentence reports whether m is only a word in a sentence. Words that directly introduce a value with a
// recognisable form still are its label: "is valid until 3 May 2026".
func (r *Page) isWordOfSentence(m LabelMatch) bool {
	spec := r.Fields[m.Field]
	isTicked := spec.Type == doc.Choice || spec.Type == doc.YesNo
	if spec.Role() != doc.RoleNone || isTicked || !InSentence(r.Layout, m.Row, m.At) {
		return false
	}
	const reach = 3 // words from the label to the first figure of its value: "of USD 500"
	next := m.Row.Tokens[m.At.To:min(m.At.To+reach, len(m.Row.Tokens))]
	isValue := func(t layout.Token) bool { return value.HasDigit(t.Text) || strings.Contains(t.Text, "@") }
	switch {
	case len(next) == 0:
		return true
	case spec.Type == doc.Text:
		return !isValue(next[0])
	case spec.Type == doc.Name || spec.Type == doc.Address || spec.Type == doc.Country || spec.Type == doc.Currency:
		return isLowerCaseWord(next[0])
	}
	return !slices.ContainsFunc(next, isValue)
}

// InSentence reports whether the tokens at of row are part of a running sentence, and no colon or gap sets them apart
// as a label.
func InSentence(text *layout.Text, row *layout.Row, at layout.Span) bool {
	cell, last := row.CellOf(at.From), row.Tokens[at.To-1].Text
	hasNext, endsCell := at.To < len(row.Tokens), at.To >= cell.To
	if strings.ContainsAny(last, ":：") || hasNext && (endsCell || strings.HasPrefix(row.Tokens[at.To].Text, ":")) {
		return false
	}
	runsOn := strings.ContainsAny(last, ",;") || hasNext && isLowerCaseWord(row.Tokens[at.To])
	if isRunningText(row.Tokens[cell.From:cell.To]) {
		return at.From > cell.From || runsOn || continuesLineAbove(text, row, cell)
	}
	endsSentence := strings.HasSuffix(row.Tokens[cell.To-1].Text, ".")
	return (runsOn || endsSentence) && continuesLineAbove(text, row, cell)
}

// continuesLineAbove reports whether an unfinished sentence stands directly above a cell of row.
func continuesLineAbove(text *layout.Text, row *layout.Row, cell layout.Span) bool {
	if row.Index == 0 {
		return false
	}
	above := text.Rows[row.Index-1]
	isClose := above.Page == row.Page && row.Box[1]-above.Box[3] <= text.Heights[row.Page]
	return isClose && slices.ContainsFunc(above.Cells, func(c layout.Span) bool {
		isFinished := strings.ContainsAny(above.Tokens[c.To-1].Text, ".:!?")
		return !isFinished && layout.InColumn(above.BoxOf(c), row.BoxOf(cell)) && isRunningText(above.Tokens[c.From:c.To])
	})
}

// isRunningText reports whether words are many, and at least two in five begin with a small letter.
func isRunningText(words []layout.Token) bool {
	small := 0
	for _, w := range words {
		if isLowerCaseWord(w) {
			small++
		}
	}
	return len(words) >= minRunningWords && 5*small >= 2*len(words)
}

func isLowerCaseWord(t layout.Token) bool {
	initial, _ := utf8.DecodeRuneInString(t.Text)
	return unicode.IsLower(initial)
}

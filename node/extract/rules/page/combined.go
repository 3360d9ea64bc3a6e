package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// A combined label names a number and its date: "Invoice No. & Date", "Rechnungsnummer/Datum".

// dateHalf matches the date's half at the end of a combined label.
var dateHalf = locale.NewPattern(`(?i)(?:[&/+]|{conjunctions})\s*{date words}[\s.:]*$`)

// numberHalf matches the number's half at the end of a combined label that names the date first.
var numberHalf = locale.NewPattern(`(?i){date words}\s*(?:[&/+]|{conjunctions})\s*{numbers}[\s.:]*$`)

// maxHalfTokens is the maximum number of tokens in the second half of a combined label.
const maxHalfTokens = 3

// numberLabelsIn reports whether text is a combined label, which must not pass for a misread "Invoice date". If its
// last word joins the two halves, as in "Rechnungsnummer/Datum", it also returns the labels of the first half.
func (x *LabelIndex) numberLabelsIn(text, lastWord string) (labels []Label, combined bool) {
	at := dateHalf.FindStringIndex(text)
	if at == nil || x.Exact[value.Squash(text[:at[0]])] == nil {
		return nil, false
	}
	if value.HasAlnum(text[len(text)-len(lastWord) : max(at[0], len(text)-len(lastWord))]) {
		labels = x.Exact[value.Squash(text[:at[0]])]
	}
	return labels, true
}

// combinedLabelEnd returns the index of the token after the combined label that m begins, or false if m begins none.
func combinedLabelEnd(m LabelMatch) (int, bool) {
	for to := min(m.At.To+maxHalfTokens, m.cell().To); to >= m.At.To; to-- {
		text := m.Row.TextOf(layout.Span{From: m.At.From, To: to})
		if !value.HasDigit(text) && (dateHalf.MatchString(text) || numberHalf.MatchString(text)) {
			return to, true
		}
	}
	return 0, false
}

// numberAtCombinedLabel returns the identifier beside or below a combined label that m begins. spec is the definition
// of m's field. The date may precede or follow the identifier.
func (r *Page) numberAtCombinedLabel(m LabelMatch, spec doc.FieldSpec) (Scored, bool) {
	if spec.Type != doc.Identifier {
		return Scored{}, false
	}
	to, ok := combinedLabelEnd(m)
	if !ok {
		return Scored{}, false
	}
	m.At.To, m.Edge = to, true
	row, at, relation := m.Row, layout.Span{From: to, To: len(m.Row.Tokens)}, RightOf
	if to == len(row.Tokens) || !value.HasDigit(row.TextOf(layout.Span{From: to, To: row.CellOf(to).To})) {
		row, at = r.cellBelow(m)
		relation = Below
	}
	if row == nil {
		return Scored{}, false
	}
	dates := r.CandidatesOnRow(row.Index, doc.Date)
	for at.From < len(row.Tokens) && (!value.HasAlnum(row.Tokens[at.From].Text) || slices.ContainsFunc(dates, func(d Candidate) bool {
		return d.At.From <= at.From && at.From < d.At.To && len(d.Raw) >= len(row.Tokens[at.From].Squash)
	})) {
		at.From++
	}
	if at.From == len(row.Tokens) {
		return Scored{}, false
	}
	at.To = row.CellOf(at.From).To
	for _, d := range dates {
		if d.At.From > at.From {
			at.To = min(at.To, d.At.From)
		}
	}
	c, ok := r.identifierCandidate(row, at, spec)
	return r.Score(spec, c, r.LabelFeatures(m, c, relation, 0)), ok
}

// cellBelow returns the nearest cell below the label m, or a nil row.
func (r *Page) cellBelow(m LabelMatch) (*layout.Row, layout.Span) {
	for _, row := range r.rowsInReach(m, 2) {
		for _, cell := range row.Cells {
			if layout.InColumn(row.BoxOf(cell), m.Row.BoxOf(m.At)) {
				return row, cell
			}
		}
	}
	return nil, layout.Span{}
}

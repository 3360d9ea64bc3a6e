package fill

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/redact"
)

// Limits on the excerpt for a local model. One CPU core reads only 15 to 40 characters a second, so the excerpt
// consists of single cells instead of rows.
const (
	localCandidates    = 2 // for an accepted field; twice as many for an open one
	localHeadRows      = 6 // in which an accepted name is looked for; twice as many for an open one
	localMaxCellRunes  = 70
	localLeadRunes     = 500 // of the document's beginning, shown if a value is missing or unlikely
	unlikelyConfidence = 0.6
	localContextTokens = 3 // words around a value in a long cell
)

// cellSelection is a set of cells of a document.
type cellSelection struct {
	rows []*layout.Row
	// spans holds the selected tokens by row index and cell index.
	spans map[int]map[int]layout.Span
}

// localExcerpt selects the text that a local model reads for the requested fields: the rows in imageRows, the
// best candidates of each field with their labels, the letterhead if a name is requested, and the beginning or
// end of the document if a value is missing. Nothing is redacted.
func (c *fillSession) localExcerpt(requested []doc.FieldSpec, imageRows []int) excerpt {
	text := c.finder.Text()
	selection := cellSelection{text.Rows, map[int]map[int]layout.Span{}}
	for _, row := range imageRows {
		selection.addRow(row, nil)
	}
	for _, s := range requested {
		extracted := c.out.Field(s.Name)
		for _, candidate := range c.candidates(s, extracted) {
			selection.addValue(candidate.Row, candidate.At)
		}
		showLead := s.Type != doc.Money && s.Type != doc.Name && (extracted == nil || extracted.Confidence < unlikelyConfidence)
		for row, runes := 0, 0; row < len(text.Rows); row++ {
			switch runes += len([]rune(text.Rows[row].Text)); {
			case showLead && runes < localLeadRunes:
				selection.addRow(row, nil)
			case s.Type == doc.Name && row < localHeadRows*breadth(extracted):
				selection.addRow(row, mayBeName)
			case s.Type == doc.Money && extracted == nil && row >= len(text.Rows)-2*localHeadRows:
				selection.addRow(row, nil)
			}
		}
	}
	company := value.Squash(c.out.Company) // a small model would give the organisation's own name as the supplier
	if slices.ContainsFunc(requested, func(s doc.FieldSpec) bool {
		return s.Type == doc.Name && !slices.Contains(doc.FactFields("vendor"), s.Name)
	}) {
		company = "" // it may be the answer
	}
	e := excerpt{book: redact.New(), pages: text.Pages}
	for _, row := range slices.Sorted(maps.Keys(selection.spans)) {
		if shown := selection.render(row, company); shown != "" {
			e.lines = append(e.lines, excerptLine{row: text.Rows[row], shown: shown})
		}
	}
	return e
}

// candidates returns the places of the likeliest values of field s, starting with that of extracted, which may be
// nil.
func (c *fillSession) candidates(s doc.FieldSpec, extracted *doc.Field) []fields.Choice {
	var out []fields.Choice
	if extracted != nil && extracted.Box != nil {
		if row, ok := c.finder.Holds(fields.Place{Page: extracted.Page, Box: *extracted.Box}); ok {
			tokens := c.finder.Text().Rows[row].Tokens
			inside := func(t layout.Token) bool { return t.Box[0] < extracted.Box[2] && t.Box[2] > extracted.Box[0] }
			if from := slices.IndexFunc(tokens, inside); from >= 0 {
				to := from + 1
				for to < len(tokens) && inside(tokens[to]) {
					to++
				}
				out = append(out, fields.Choice{Value: extracted.Value, Row: row, At: layout.Span{From: from, To: to}})
			}
		}
	}
	limit := localCandidates * breadth(extracted)
	for _, choice := range c.finder.Best(s.Name, limit+localCandidates) {
		cannotDispute := extracted != nil && extracted.Accepted && (choice.Value == "0.00" || c.belongsToOtherField(s, choice.Value))
		if len(out) < limit && choice.At.To > choice.At.From && !cannotDispute && (len(out) == 0 || !sameValue(s, choice.Value, out[0].Value)) {
			out = append(out, choice)
		}
	}
	return out
}

// breadth returns the factor by which a model sees more of the document for the field f, which may be nil.
func breadth(f *doc.Field) int {
	if f != nil && f.Accepted {
		return 1
	}
	return 2
}

// mayBeName reports whether the text of a cell may be a name, or the label of one.
func mayBeName(text string) bool {
	digits, _ := value.Counts(text)
	return digits < 3 && value.HasLetters(text, 3) && !strings.ContainsAny(text, "@/") && len([]rune(text)) <= localMaxCellRunes
}

// add selects the tokens of span, which lie in one cell, and those between them and any selected before.
func (s cellSelection) add(row int, span layout.Span) {
	if s.spans[row] == nil {
		s.spans[row] = map[int]layout.Span{}
	}
	cell := s.rows[row].Tokens[span.From].Cell
	if old, ok := s.spans[row][cell]; ok {
		span = layout.Span{From: min(span.From, old.From), To: max(span.To, old.To)}
	}
	s.spans[row][cell] = span
}

// addRow selects the cells of a row whose text satisfies keep, or all cells if keep is nil.
func (s cellSelection) addRow(row int, keep func(text string) bool) {
	for _, cell := range s.rows[row].Cells {
		if keep == nil || keep(s.rows[row].TextOf(cell)) {
			s.add(row, cell)
		}
	}
}

// addValue selects the value at a span of a row, together with its label. The label is in the same cell, or else
// in the nearest cell to the left or above.
func (s cellSelection) addValue(row int, at layout.Span) {
	rw := s.rows[row]
	first, last := rw.Tokens[at.From].Cell, rw.Tokens[at.To-1].Cell
	for _, cell := range rw.Cells[first : last+1] {
		if len([]rune(rw.TextOf(cell))) > localMaxCellRunes {
			cell = layout.Span{From: max(cell.From, at.From-2*localContextTokens), To: min(cell.To, at.To+localContextTokens)}
		}
		s.add(row, cell)
	}
	isLabel := func(rw *layout.Row, cell layout.Span) bool {
		digits, letters := value.Counts(rw.TextOf(cell))
		return letters > digits && letters > 1 && digits+letters <= localMaxCellRunes
	}
	if before := (layout.Span{From: rw.Cells[first].From, To: at.From}); before.To > before.From && value.HasLetters(rw.TextOf(before), 2) {
		return
	}
	if first > 0 && isLabel(rw, rw.Cells[first-1]) {
		s.add(row, rw.Cells[first-1])
		return
	}
	if row > 0 && s.rows[row-1].Page == rw.Page {
		above, box := s.rows[row-1], rw.BoxOf(at)
		for _, cell := range above.Cells {
			if b := above.BoxOf(cell); b[0] < box[2] && b[2] > box[0] && isLabel(above, cell) {
				s.add(row-1, cell)
				return
			}
		}
	}
	if first > 0 && isLabel(rw, rw.Cells[0]) { // the heading of a table row
		s.add(row, rw.Cells[0])
	}
}

// render returns the selected text of a row, without the words that spell hidden, which is in the form of
// value.Squash.
func (s cellSelection) render(row int, hidden string) string {
	rw := s.rows[row]
	var cells []string
	for _, cell := range slices.Sorted(maps.Keys(s.spans[row])) {
		var words []string
		for i := s.spans[row][cell].From; i < s.spans[row][cell].To; i++ {
			if to, rest := layout.MatchTokens(rw, i, hidden); hidden != "" && to > i && rest == "" {
				i = to - 1
			} else {
				words = append(words, rw.Tokens[i].Text)
			}
		}
		if text := strings.Join(words, " "); value.HasAlnum(text) {
			cells = append(cells, redact.Clean(text))
		}
	}
	return strings.Join(cells, " | ")
}

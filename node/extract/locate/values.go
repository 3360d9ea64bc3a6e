package locate

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Limits on the extent of one value.
const (
	maxValueWords = 6 // of a date or an amount: 1 January 2026, CHF 1 234 567.50
	maxValueLines = 8 // of a table row
)

// Location is the location of a value on a page.
type Location struct {
	Value string // canonical value, built from the words on the page
	Raw   string // the words as printed
	Page  int    // index in layout.Text
	Row   int    // index in layout.Text of the first line
	Box   doc.Box
	Grade Grade
	// Converted reports that the words give the value only if they are read in another notation or as a date.
	Converted bool
}

func locationOf(lines ...layout.Piece) Location {
	at := Location{Page: lines[0].Row.Page, Row: lines[0].Row.Index}
	for _, line := range lines {
		at.Raw, at.Box = strings.TrimSpace(at.Raw+" "+line.Text), at.Box.Union(line.Row.BoxOf(line.At))
	}
	return at
}

// WholeLine returns the location of all words of a line.
func WholeLine(line *layout.Row) Location {
	return Location{Raw: value.Tidy(line.Text), Page: line.Page, Row: line.Index, Box: line.Box}
}

// IsWithin reports whether a line is one of the lines of the text at p.
func (x *Index) IsWithin(line int, p Location) bool {
	if line >= len(x.text.Rows) {
		return false
	}
	rw := x.text.Rows[line]
	return line == p.Row || rw.Page == p.Page && (rw.Box[1]+rw.Box[3])/2 < p.Box[3]
}

// HasMultipleFormats reports whether values of type t can be written in several formats, so that a model's text
// may differ from the printed text.
func HasMultipleFormats(t doc.FieldType) bool {
	return slices.Contains([]doc.FieldType{doc.Money, doc.Number, doc.Percent, doc.Date, doc.Duration, doc.Currency}, t)
}

// Find returns the locations, top to bottom, of the whole words that print text as a value of type t, in any format:
// 1234.5 is found as 1.234,50. Callers must not modify the result.
func (x *Index) Find(t doc.FieldType, text string) (out []Location) {
	if HasMultipleFormats(t) {
		for hints := x.hints; ; hints.Decimal = '.' {
			if v, ok := value.Canonical(t, text, hints); ok {
				out = x.Values(t)[v]
			}
			if len(out) > 0 || hints.Decimal != ',' {
				return out
			}
		}
	}
	if x.indexWords(); t == doc.Text && value.Squash(text) == "" {
		return x.signs[plainDashes.Replace(strings.TrimSpace(text))]
	}
	key := [2]string{string(t), text}
	if known, ok := x.texts[key]; ok {
		return known
	}
	for _, m := range x.FindText(text) {
		if first := m.Lines[0]; t == doc.Text { // includes the signs beside it, as in "< 5 %"
			m.Lines[0] = NewPiece(first.Row, first.Row.WithSigns(first.At))
		}
		at := locationOf(m.Lines...)
		v, ok := value.Canonical(t, at.Raw, x.hints)
		// Letters and digits alone do not locate a text with other signs, such as "AA-" beside "AA+".
		if at.Value, at.Grade = v, m.Grade; ok && m.Grade != WithinWord && (t != doc.Text || !value.LacksSigns(at.Raw, text)) {
			out = append(out, at)
		}
	}
	x.texts[key] = out
	return out
}

// Values returns the locations of all values of type t, by canonical value. Callers must not modify the result.
func (x *Index) Values(t doc.FieldType) map[string][]Location {
	if x.typed[t] == nil {
		x.typed[t] = map[string][]Location{}
		for _, row := range x.text.Rows {
			for v, pieces := range ValuesIn(row, func(text string) (string, bool) { return value.Canonical(t, text, x.hints) }) {
				for _, p := range pieces {
					x.typed[t][v] = append(x.typed[t][v], Location{Value: v, Raw: p.Text, Page: row.Page, Row: row.Index, Box: row.BoxOf(p.At)})
				}
			}
		}
	}
	return x.typed[t]
}

// ValuesIn returns the shortest runs of words within the cells of row that parse accepts, by their value.
func ValuesIn(row *layout.Row, parse func(text string) (string, bool)) map[string][]layout.Piece {
	out := map[string][]layout.Piece{}
	for last := range row.Tokens {
		for from := last; from >= max(row.CellOf(last).From, last+1-maxValueWords); from-- {
			p := NewPiece(row, layout.Span{From: from, To: last + 1})
			if v, ok := parse(p.Text); ok && (out[v] == nil || !out[v][len(out[v])-1].At.Within(p.At)) {
				out[v] = append(out[v], p)
			}
		}
	}
	return out
}

// TokensIn returns the tokens of row whose centre lies in box, or an empty span.
func TokensIn(row *layout.Row, box doc.Box) (at layout.Span) {
	if !row.Box.Overlaps(box) {
		return at
	}
	for i, t := range row.Tokens {
		if x, y := (t.Box[0]+t.Box[2])/2, (t.Box[1]+t.Box[3])/2; x >= box[0] && x <= box[2] && y >= box[1] && y <= box[3] {
			if at.To == 0 {
				at.From = i
			}
			at.To = i + 1
		}
	}
	return at
}

// NewPiece returns the tokens at of row with their text.
func NewPiece(row *layout.Row, at layout.Span) layout.Piece {
	return layout.Piece{Row: row, At: at, Text: row.TextOf(at)}
}

// FindCurrency returns the first words that name the currency with the given code, also as a sign attached to an amount.
func (x *Index) FindCurrency(code string) (*layout.Row, layout.Span, bool) {
	for _, row := range x.text.Rows {
		for _, c := range value.FindCurrencies(row.Text, x.hints) {
			if c.Value == code {
				return row, row.SpanAt(c.Start, c.End), true
			}
		}
	}
	return nil, layout.Span{}, false
}

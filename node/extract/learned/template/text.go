package template

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
)

// extent describes how far a text value or code reaches from the token at which it begins.
type extent struct {
	Prefix string `json:"prefix,omitempty"` // text before the value within its first token
	Cut    string `json:"cut,omitempty"`    // the separator at which the value ends within its last token
	Tokens int    `json:"tokens,omitempty"` // on the last line
	Lines  int    `json:"lines,omitempty"`  // further lines
	Whole  bool   `json:"whole,omitempty"`  // the value ends with its cell
	Next   hash   `json:"next,omitempty"`   // the token that follows otherwise
	Aside  hash   `json:"aside,omitempty"`  // the shape of that token if it is a number in brackets, which varies
	Digits bool   `json:"digits,omitempty"` // the value has digits
	// OmitsSign means that the sign before the confirmed value was no part of it, as with an arrow.
	OmitsSign bool `json:"omits_sign,omitempty"`
}

// maxTextLines is the number of lines over which a value may continue.
const maxTextLines = 6

// isCode reports whether values of a type have a fixed number of tokens, unlike names and other free text.
func isCode(ft doc.FieldType) bool {
	return ft == doc.Identifier || ft == doc.VATID || ft == doc.IBAN || ft == doc.Email
}

// extentOf returns the extent of the match m, which begins at s, and the digests of the cells that it occupies. ok is
// false if no extent reads m: each line must be in the cell below the last, and a separator must end a partial word.
func (p *Page) extentOf(s *span, m locate.Match) (e extent, cells []hash, ok bool) {
	row, from := s.row, s.at.From
	for _, line := range m.Lines {
		if line.Row != row || !line.At.Within(row.CellOf(from)) || value.HasAlnum(row.TextOf(layout.Span{From: from, To: line.At.From})) {
			return e, nil, false
		}
		cells, e.Tokens = append(cells, cellKey(row, row.CellOf(from))), line.At.To-from
		row, from = p.cellBelow(row, from)
	}
	last := m.Lines[len(m.Lines)-1]
	e.Prefix, e.Cut, e.Lines = m.Prefix, fmt.Sprintf("%.1s", m.Suffix), len(m.Lines)-1
	rest := last.Row.Tokens[last.At.To:last.Row.CellOf(last.At.From).To]
	next := slices.IndexFunc(rest, func(t layout.Token) bool { return t.Squash != "" })
	if e.Whole = next < 0; next >= 0 {
		e.Next, e.Aside = hashOf(rest[next].Squash), asideOf(rest[next].Text)
	}
	return e, cells, e.Lines < maxTextLines && !strings.ContainsAny(strings.TrimSuffix(last.Row.Tokens[last.At.To-1].Text, m.Suffix), e.Cut)
}

// asideOf returns the shape of a token such as "(4711)", or 0 for any other token.
func asideOf(token string) hash {
	if strings.IndexAny(token, "([") != 0 || !value.HasDigit(token) {
		return 0
	}
	return shapeOf(textSpan, token)
}

// isNext reports whether t is like the token that followed the value on the sample.
func (e extent) isNext(t layout.Token) bool {
	return hashOf(t.Squash) == e.Next || e.Aside != 0 && asideOf(t.Text) == e.Aside
}

// cellBelow returns the row and first token of the cell that continues the text beginning at a token, or nil.
func (p *Page) cellBelow(row *layout.Row, token int) (*layout.Row, int) {
	const maxRowsBelow = 3 // rows of a neighbouring column may lie between
	box := row.BoxOf(layout.Span{From: token, To: row.CellOf(token).To})
	for _, next := range p.text.Below(row, maxRowsBelow) {
		for _, cell := range next.Cells {
			if b := next.BoxOf(cell); layout.InColumn(b, box) && b[1]-box[3] < 2*box.H() {
				return next, cell.From
			}
		}
	}
	return nil, 0
}

// read sets the value of c to the text that begins at its span.
func (e extent) read(p *Page, ft doc.FieldType, h value.Hints, c *hit) {
	row, from := c.span.row, c.span.at.From
	var lines []string
	for n := 0; n <= e.Lines; n++ {
		if row == nil {
			c.doubtful = true
			break
		}
		at := layout.Span{From: from, To: row.CellOf(from).To}
		if n == e.Lines {
			var usual bool
			at.To, usual = e.end(row, at, isCode(ft))
			c.doubtful = !usual
		}
		lines, c.box = append(lines, row.TextOf(at)), c.box.Union(row.BoxOf(at))
		row, from = p.cellBelow(row, from)
	}
	text, prefixed := strings.CutPrefix(strings.Join(lines, "\n"), e.Prefix)
	if last := strings.LastIndexAny(text, " \n") + 1; e.Cut != "" {
		kept, _, _ := strings.Cut(text[last:], e.Cut)
		text = text[:last] + kept
	}
	if !prefixed || !utf8.ValidString(text) || isCode(ft) && e.Digits && !value.HasDigit(text) {
		return
	}
	if sign := signBefore(c.span); sign != "" && !e.OmitsSign && ft == doc.Text && e.Prefix == "" {
		text = sign + " " + text
	}
	c.raw = strings.TrimRight(strings.ReplaceAll(text, "\u00ad", "-"), ",;: ")
	if v, ok := value.Canonical(ft, c.raw, h); ok {
		c.value = v
	}
}

// end returns the end of the value on its last line, which occupies at most the tokens rest. usual is false if the
// value does not end as it did on the sample.
func (e extent) end(row *layout.Row, rest layout.Span, code bool) (to int, usual bool) {
	counted := min(rest.To, rest.From+e.Tokens)
	if code {
		more := counted < rest.To && value.HasDigit(row.Tokens[counted].Text)
		return counted, counted-rest.From == e.Tokens && (!e.Whole || !more)
	}
	if e.Whole {
		return rest.To, true
	}
	for k := rest.From + 1; k < rest.To; k++ {
		if e.isNext(row.Tokens[k]) {
			for k > rest.From+1 && row.Tokens[k-1].Squash == "" {
				k--
			}
			return k, true
		}
	}
	return counted, false
}

// textAround returns the text of a cell before and after raw, which begins at s.
func textAround(s *span, raw string) (before, after string) {
	row, from := s.row, s.at.From
	cell := row.CellOf(from)
	before, after, isFound := strings.Cut(row.TextOf(layout.Span{From: from, To: cell.To}), raw)
	if !isFound { // the value continues outside its cell
		before = ""
	}
	return row.TextOf(layout.Span{From: cell.From, To: from}) + " " + before, after
}

// signBefore returns the sign, such as "<=", that precedes s in its cell and belongs to it, or "".
func signBefore(s *span) string {
	before, _ := textAround(s, s.text)
	return value.SignBefore(before, s.text)
}

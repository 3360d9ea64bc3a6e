// Package layout turns the words of a reading into rows of cells, page after page, top to
// bottom, as a person sees them: on crooked pages too, and beside lines that run up the edge.
//
// Of makes the text, which nobody changes afterwards. Each token keeps its box and how surely
// it was read, so that whatever is found can be shown on the page.
package layout

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
)

// Text is a reading as rows of cells, page after page, top to bottom.
type Text struct {
	Pages   []doc.Page
	Rows    []*Row
	Heights []int // median height of the words of each page, pixels
}

// Row is what stands side by side on a page, cut into cells where the gap is
// wider than a blank.
type Row struct {
	Page   int // index of the page
	Index  int // in layout.rows
	Tokens []Token
	Cells  []Span
	Text   string // tokens joined by a blank, cells by a tab
	Starts []int  // byte offset of each token in text
	Box    doc.Box
}

// Token is a word, or a part of one where a label is glued to its value.
type Token struct {
	Text   string
	Squash string // as compared with labels
	Box    doc.Box
	Conf   float64
	Cell   int // index of its cell in the row
}

// Span is tokens [from, to) of a row.
type Span struct{ From, To int }

// Of lays out the words of a reading.
func Of(r doc.Reading) *Text {
	l := &Text{Pages: r.Pages}
	for i, p := range r.Pages {
		h := medianHeight(p.Words)
		l.Heights = append(l.Heights, h)
		level, edge := uprights(p.Words)
		add := func(rw *Row) {
			rw.Index = len(l.Rows)
			l.Rows = append(l.Rows, rw)
		}
		for _, w := range rowsOf(level, h, SourceOf(p) == doc.FromText) {
			add(newRow(i, w, h))
		}
		for _, w := range edge {
			add(uprightRow(i, w, h))
		}
	}
	return l
}

// SourceOf says whether the words of a page were recognised or come from its text layer.
func SourceOf(p doc.Page) doc.Source { return cmp.Or(p.Source, doc.FromOCR) }

func medianHeight(words []doc.Word) int {
	hs := make([]int, 0, len(words))
	for _, w := range words {
		if h := w.Box.H(); h > 0 && len(w.Text) > 1 {
			hs = append(hs, h)
		}
	}
	if len(hs) == 0 {
		return 20
	}
	slices.Sort(hs)
	return hs[len(hs)/2]
}

// Overlap is the share of the lower box's height that both have in common.
func Overlap(a, b doc.Box) float64 {
	common := min(a[3], b[3]) - max(a[1], b[1])
	least := min(a.H(), b.H())
	if common <= 0 || least <= 0 {
		return 0
	}
	return float64(common) / float64(least)
}

// InColumn says whether one box stands over or under a part of the other.
func InColumn(a, b doc.Box) bool { return a[0] < b[2] && b[0] < a[2] }

// Overlaps says whether both have a token in common.
func (s Span) Overlaps(o Span) bool { return s.From < o.To && o.From < s.To }

// Within says whether all tokens of s are of o.
func (s Span) Within(o Span) bool { return o.From <= s.From && s.To <= o.To }

// With is the span from the first to the last token of both.
func (s Span) With(o Span) Span { return Span{min(s.From, o.From), max(s.To, o.To)} }

// TextOf gives the tokens of s, joined by blanks.
func (r *Row) TextOf(s Span) string {
	if s.From >= s.To {
		return ""
	}
	parts := make([]string, 0, s.To-s.From)
	for _, t := range r.Tokens[s.From:s.To] {
		parts = append(parts, t.Text)
	}
	return strings.Join(parts, " ")
}

// BoxOf gives the box around the tokens of s.
func (r *Row) BoxOf(s Span) doc.Box {
	var b doc.Box
	for _, t := range r.Tokens[s.From:s.To] {
		b = b.Union(t.Box)
	}
	return b
}

// ConfOf is how surely the worst of the tokens of s was read.
func (r *Row) ConfOf(s Span) float64 {
	least := 1.0
	for _, t := range r.Tokens[s.From:s.To] {
		least = min(least, t.Conf)
	}
	return least
}

// CertainWords gives the words of a span that were read beyond doubt, in the form of squash.
func (r *Row) CertainWords(s Span) map[string]bool {
	out := map[string]bool{}
	for _, t := range r.Tokens[s.From:s.To] {
		if t.Conf >= value.CertainWord {
			out[t.Squash] = true
		}
	}
	return out
}

// SpanAt gives the tokens that bytes [start, end) of the row's text touch.
func (r *Row) SpanAt(start, end int) Span {
	var s Span
	for i, at := range r.Starts {
		if at < end && at+len(r.Tokens[i].Text) > start {
			if s.To == 0 {
				s.From = i
			}
			s.To = i + 1
		}
	}
	return s
}

// CellOf gives the cell of token i.
func (r *Row) CellOf(i int) Span { return r.Cells[r.Tokens[i].Cell] }

// Below gives the rows of the same page under r, nearest first, at most n.
func (l *Text) Below(r *Row, n int) []*Row {
	var out []*Row
	for i := r.Index + 1; i < len(l.Rows) && l.Rows[i].Page == r.Page && len(out) < n; i++ {
		out = append(out, l.Rows[i])
	}
	return out
}

// TextOver gives the text of the cell right over another one; "" when there is none.
func (l *Text) TextOver(r *Row, c Span) string {
	if r.Index == 0 || l.Rows[r.Index-1].Page != r.Page {
		return ""
	}
	above, b := l.Rows[r.Index-1], r.BoxOf(c)
	for _, o := range above.Cells {
		if InColumn(above.BoxOf(o), b) {
			return above.TextOf(o)
		}
	}
	return ""
}

// Piece is a cell or part of one with its text.
type Piece struct {
	Row  *Row
	At   Span
	Text string
}

// Whole says whether a piece is a cell of its own, not a part of running text.
func (p Piece) Whole() bool { return p.Row.CellOf(p.At.From) == p.At }

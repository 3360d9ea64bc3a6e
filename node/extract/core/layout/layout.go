// Package layout arranges the words of a reading into rows of cells, in page order and from top to bottom. It
// handles skewed pages and vertical text along the margins.
//
// Arrange builds the Text, which is read-only afterwards. Each token keeps its bounding box and OCR confidence, so that
// extracted values can be shown on the page.
package layout

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Text holds the words of a document, arranged into rows and cells. The rows are in page order, from top to
// bottom.
type Text struct {
	Pages   []doc.Page
	Rows    []*Row
	Heights []int // median word height of each page, in pixels
}

// Row is one horizontal line of text on a page, split into cells at gaps wider than a space. The cells are ordered by
// their boxes from left to right, and the tokens of a cell are in reading order.
type Row struct {
	Page   int // index of the page
	Index  int // index in Text.Rows
	Tokens []Token
	Cells  []Span
	Text   string // tokens joined by spaces, cells by tabs
	Starts []int  // byte offset of each token in Text
	Box    doc.Box

	cache *rowCache // nil if the page has no Analysis
}

// Token is a word, or part of a word in which a label and its value run together.
type Token struct {
	Text   string
	Squash string // Text without case, spaces or punctuation, for matching labels
	Box    doc.Box
	// Conf is the OCR confidence.
	Conf float64
	Cell int // index of its cell in the row
	// Attached is true if the token continues the previous one without a space.
	Attached bool
	// Number is that of the spreadsheet cell whose word the token is from; see [doc.Word].
	Number string
}

// Span is the token range [From, To) of a row.
type Span struct{ From, To int }

// Arrange arranges the words of r into rows and cells.
func Arrange(r doc.Reading) *Text {
	l := &Text{Pages: r.Pages}
	for i, p := range r.Pages {
		rows, height := rowsOf(p)
		if l.Heights = append(l.Heights, height); i == 0 {
			l.Rows = slices.Clone(rows)
			continue
		}
		moved := make([]Row, len(rows))
		for k, rw := range rows {
			moved[k] = *rw
			moved[k].Page, moved[k].Index = i, len(l.Rows)
			l.Rows = append(l.Rows, &moved[k])
		}
	}
	return l
}

// arrangePage returns the rows of p, indexed as those of a first page, and its median word height.
func arrangePage(p doc.Page) (rows []*Row, height int) {
	height = medianHeight(p.Words)
	words, vertical := prepareWords(applyStyles(p.Words))
	level, edge := uprights(words)
	order := cellOrder(p)
	for _, w := range groupIntoRows(level, height, SourceOf(p) == doc.FromText) {
		rows = append(rows, newRow(w, height, order, findStatedBorders(p.Blocks, w)))
	}
	for _, w := range append(edge, vertical...) {
		rows = append(rows, uprightRow(w, height))
	}
	for i, rw := range rows {
		rw.Index = i
	}
	return rows, height
}

// SourceOf returns where the words of p come from: its text layer, or OCR by default.
func SourceOf(p doc.Page) doc.Source { return cmp.Or(p.Source, doc.FromOCR) }

// SourceAt returns where the words of p within box come from. It is OCR if OCR read any of them, and the source of p if
// there are none.
func SourceAt(p doc.Page, box doc.Box) doc.Source {
	source := SourceOf(p)
	for i := range p.Words {
		w := &p.Words[i]
		if InColumn(w.Box, box) && Overlap(w.Box, box) > 0.5 {
			if source = cmp.Or(w.Source, p.Source, doc.FromOCR); source == doc.FromOCR {
				break
			}
		}
	}
	return source
}

// medianHeight returns the median height in pixels of the words longer than one byte, or 20 if there are none.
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

// Overlap returns the vertical overlap of two boxes as a fraction of the shorter box's height.
func Overlap(a, b doc.Box) float64 {
	common := min(a[3], b[3]) - max(a[1], b[1])
	minHeight := min(a.H(), b.H())
	if common <= 0 || minHeight <= 0 {
		return 0
	}
	return float64(common) / float64(minHeight)
}

// InColumn reports whether a and b overlap horizontally.
func InColumn(a, b doc.Box) bool { return a[0] < b[2] && b[0] < a[2] }

// Overlaps reports whether s and o share a token.
func (s Span) Overlaps(o Span) bool { return s.From < o.To && o.From < s.To }

// Within reports whether s lies entirely within o.
func (s Span) Within(o Span) bool { return o.From <= s.From && s.To <= o.To }

// Union returns the smallest span that covers s and o.
func (s Span) Union(o Span) Span { return Span{min(s.From, o.From), max(s.To, o.To)} }

// TextOf returns the tokens of s, joined by spaces.
func (r *Row) TextOf(s Span) string {
	if s.From >= s.To {
		return ""
	}
	if s.To-s.From == 1 {
		return r.Tokens[s.From].Text
	}
	if last := &r.Tokens[s.To-1]; last.Cell == r.Tokens[s.From].Cell && len(r.Starts) == len(r.Tokens) {
		return r.Text[r.Starts[s.From] : r.Starts[s.To-1]+len(last.Text)]
	}
	text := make([]byte, 0, 128)
	for i, t := range r.Tokens[s.From:s.To] {
		if i > 0 && !t.Attached {
			text = append(text, ' ')
		}
		text = append(text, t.Text...)
	}
	return string(text)
}

// BoxOf returns the bounding box of the tokens of s.
func (r *Row) BoxOf(s Span) doc.Box {
	var left, top, right, bottom int // as doc.Box.Union, which is several times slower because it copies arrays
	for i := s.From; i < s.To; i++ {
		switch b := &r.Tokens[i].Box; {
		case right <= left || bottom <= top:
			left, top, right, bottom = b[0], b[1], b[2], b[3]
		case b[2] > b[0] && b[3] > b[1]:
			left, top, right, bottom = min(left, b[0]), min(top, b[1]), max(right, b[2]), max(bottom, b[3])
		}
	}
	return doc.Box{left, top, right, bottom}
}

// ConfOf returns the lowest OCR confidence among the tokens of s.
func (r *Row) ConfOf(s Span) float64 {
	lowest := 1.0
	for _, t := range r.Tokens[s.From:s.To] {
		lowest = min(lowest, t.Conf)
	}
	return lowest
}

// CertainWords returns the set of normalised words in s whose confidence is at least value.CertainWord.
func (r *Row) CertainWords(s Span) map[string]bool {
	out := map[string]bool{}
	for _, t := range r.Tokens[s.From:s.To] {
		if t.Conf >= value.CertainWord {
			out[t.Squash] = true
		}
	}
	return out
}

// SpanAt returns the tokens that overlap the bytes [start, end) of r.Text.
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

// datesKey is the key of the results of Dates.
type datesKey struct{ hints value.Hints }

// Dates returns the dates in r.Text. The result must not be modified.
func (r *Row) Dates(h value.Hints) []value.DateSpan {
	return Cached(r, datesKey{h}, func() []value.DateSpan { return value.FindDates(r.Text, h) })
}

// CellOf returns the cell that contains token i.
func (r *Row) CellOf(i int) Span { return r.Cells[r.Tokens[i].Cell] }

// Below returns up to n rows below r on the same page, nearest first.
func (l *Text) Below(r *Row, n int) []*Row {
	var out []*Row
	for i := r.Index + 1; i < len(l.Rows) && l.Rows[i].Page == r.Page && len(out) < n; i++ {
		out = append(out, l.Rows[i])
	}
	return out
}

// TextAbove returns the text of the cell directly above cell c of r, or "" if there is none.
func (l *Text) TextAbove(r *Row, c Span) string {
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

// Piece is a cell, or part of a cell, with its text.
type Piece struct {
	Row  *Row
	At   Span
	Text string
}

// IsWholeCell reports whether p is an entire cell rather than part of a longer text.
func (p Piece) IsWholeCell() bool { return p.Row.CellOf(p.At.From) == p.At }

// RowTexts returns the text of each row.
func (l *Text) RowTexts() []string {
	texts := make([]string, len(l.Rows))
	for i, row := range l.Rows {
		texts[i] = row.Text
	}
	return texts
}

// Package layout turns the words of a reading into rows of cells, page after page, top to
// bottom, as a person sees them: on crooked pages too, and beside lines that run up the edge.
//
// Of makes the text, which nobody changes afterwards. Each token keeps its box and how surely
// it was read, so that whatever is found can be shown on the page.
package layout

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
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
			if len(w) > 0 {
				add(newRow(i, w, h))
			}
		}
		for _, q := range edge {
			add(q.row(i, h))
		}
	}
	return l
}

// SourceOf says whether the words of a page were recognised or come from its text layer.
func SourceOf(p doc.Page) doc.Source {
	if p.Source == "" {
		return doc.FromOCR
	}
	return p.Source
}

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
	return max(hs[len(hs)/2], 1)
}

// segment is a run of words of one text line without a wide gap.
type segment struct {
	words []doc.Word
	box   doc.Box
}

// sameLine says whether both are of one line of the source.
func (s segment) sameLine(o segment) bool { return s.words[0].Line == o.words[0].Line }

// rowsOf joins segments that stand side by side, following the slope of a
// crooked page: each segment is compared with the nearest one of a row, not
// with the row as a whole. lined says that the source knows which words are one line, as a text
// layer does: these stay together. Lines of OCR are pieces of print, and say less.
func rowsOf(words []doc.Word, h int, lined bool) [][]doc.Word {
	segs := segmentsOf(words, h)
	slices.SortStableFunc(segs, func(a, b segment) int { return a.box[0] - b.box[0] })
	page := slopesOf(words, h)
	type open struct {
		segs []segment
		y    int
	}
	var rows []*open
	for _, s := range segs {
		var best *open
		x, y := middle(s.box)
		fall := page.at(y)
		most, off, own := rowOverlap, int64(0), false
		for _, r := range rows {
			last := r.segs[len(r.segs)-1]
			if s.box[0] < last.box[2]-h {
				continue
			}
			from, _ := middle(last.box)
			beside := lowered(last.box, fall, x-from)
			o := Overlap(beside, s.box)
			same := lined && o > rowOverlap && slices.ContainsFunc(r.segs, s.sameLine)
			d := value.Abs(int64(beside[1] + beside[3] - s.box[1] - s.box[3]))
			if same && !own || same == own && (o > most || o == most && d < off) { // what is written by hand reaches over several rows
				best, most, off, own = r, o, d, same
			}
		}
		if best == nil {
			rows = append(rows, &open{[]segment{s}, s.box[1] + s.box[3]})
			continue
		}
		best.segs = append(best.segs, s)
	}
	slices.SortStableFunc(rows, func(a, b *open) int { return a.y - b.y })
	out := make([][]doc.Word, len(rows))
	for i, r := range rows {
		for _, s := range r.segs {
			out[i] = append(out[i], s.words...)
		}
	}
	return besideBoth(out, h)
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

func segmentsOf(words []doc.Word, h int) []segment {
	byLine := map[int][]doc.Word{}
	var order []int
	for _, w := range words {
		if strings.TrimSpace(w.Text) == "" {
			continue
		}
		if _, ok := byLine[w.Line]; !ok {
			order = append(order, w.Line)
		}
		byLine[w.Line] = append(byLine[w.Line], w)
	}
	var out []segment
	for _, n := range order {
		line := byLine[n]
		slices.SortStableFunc(line, func(a, b doc.Word) int { return a.Box[0] - b.Box[0] })
		var cur segment
		for _, w := range line {
			if len(cur.words) > 0 && (w.Box[0]-cur.box[2] > 2*h || Overlap(cur.words[len(cur.words)-1].Box, w.Box) < wordOverlap) {
				out = append(out, cur)
				cur = segment{}
			}
			cur.words = append(cur.words, w)
			cur.box = cur.box.Union(w.Box)
		}
		if len(cur.words) > 0 {
			out = append(out, cur)
		}
	}
	return out
}

func newRow(page int, words []doc.Word, h int) *Row {
	slices.SortStableFunc(words, func(a, b doc.Word) int { return a.Box[0] - b.Box[0] })
	r := &Row{Page: page}
	var b strings.Builder
	end := 0
	for i, w := range words {
		gap := w.Box[0] - end
		wide := i > 0 && gap > max(h, w.Box.H())*blank(words[i-1].Text)/10
		for j, t := range splitWord(w) {
			if len(r.Tokens) == 0 || wide && j == 0 {
				r.Cells = append(r.Cells, Span{len(r.Tokens), len(r.Tokens)})
				if len(r.Tokens) > 0 {
					b.WriteByte('\t')
				}
			} else {
				b.WriteByte(' ')
			}
			t.Cell = len(r.Cells) - 1
			r.Starts = append(r.Starts, b.Len())
			b.WriteString(t.Text)
			r.Tokens = append(r.Tokens, t)
			r.Cells[t.Cell].To = len(r.Tokens)
			r.Box = r.Box.Union(t.Box)
		}
		end = w.Box[2]
	}
	r.Text = b.String()
	return r
}

// blank is how wide the gap behind a word may be within a cell, in tenths of the height of letters:
// with letters of one width, as typewriters have, a comma leaves more room than it takes.
func blank(word string) int {
	if strings.HasSuffix(word, ",") {
		return 16
	}
	return 12
}

// gluedAmount is a word with an amount behind it that has its sign.
var gluedAmount = locale.NewPattern(`^(\p{L}{3,}?)(?:{money signs}|\p{Sc})\d[\d,.]*[.,]\d\d$`)

// gluedRate is a word with a rate in brackets behind it: "GST(6%)".
var gluedRate = regexp.MustCompile(`^(\p{L}{2,})\(@?\d{1,2}([.,]\d+)?%\)`)

// splitWord cuts a word behind a colon, an equals sign or a hash, so that
// "DATE:11/01/2019" is a label and a value, and before an amount with a sign, as in
// "TotalRM21.85", or a rate in brackets. Times and ratios stay whole.
func splitWord(w doc.Word) []Token {
	rs := []rune(w.Text)
	var out []Token
	from := 0
	put := func(to int) {
		if to <= from {
			return
		}
		width := w.Box.W()
		box := doc.Box{w.Box[0] + width*from/len(rs), w.Box[1], w.Box[0] + width*to/len(rs), w.Box[3]}
		text := string(rs[from:to])
		out = append(out, Token{Text: text, Squash: value.Squash(text), Box: box, Conf: w.Confidence})
		from = to
	}
	for i, r := range rs {
		if i == 0 || i == len(rs)-1 {
			continue
		}
		letterBefore := unicode.IsLetter(rs[i-1]) || rs[i-1] == '.' || rs[i-1] == ')' || rs[i-1] == '%'
		switch {
		case (r == ':' || r == '=' || r == '：') && (letterBefore || !value.IsDigit(rs[i+1])):
			if i+2 < len(rs) && rs[i+1] == '/' && rs[i+2] == '/' {
				continue // http://
			}
			put(i + 1)
		case r == '#' && letterBefore:
			put(i + 1)
		}
	}
	if m := gluedAmount.FindStringSubmatch(string(rs[from:])); m != nil {
		put(from + len([]rune(m[1])))
	}
	if m := gluedRate.FindStringSubmatch(string(rs[from:])); m != nil {
		put(from + len([]rune(m[1])))
	}
	put(len(rs))
	return out
}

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
			out[value.Squash(t.Text)] = true
		}
	}
	return out
}

// SpanAt gives the tokens that bytes [start, end) of the row's text touch.
func (r *Row) SpanAt(start, end int) Span {
	s := Span{-1, 0}
	for i, at := range r.Starts {
		if at < end && at+len(r.Tokens[i].Text) > start {
			if s.From < 0 {
				s.From = i
			}
			s.To = i + 1
		}
	}
	if s.From < 0 {
		return Span{}
	}
	return s
}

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
		if x := above.BoxOf(o); x[0] < b[2] && x[2] > b[0] {
			return above.TextOf(o)
		}
	}
	return ""
}

// Shares of their height that things side by side have in common.
const (
	rowOverlap  = 0.5 // pieces of one row: no other row can have more
	wordOverlap = 0.3 // words that the reader gave to one line: less will do
)

package induction

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/read/ocr/ticks"
	"github.com/recto-edge/recto/node/doc"
)

// hash is a digest of text.
type hash uint32

// add returns the FNV-1a digest of h followed by the word s.
func (h hash) add(s string) hash {
	const prime = 16777619
	for i := range len(s) {
		h = (h ^ hash(s[i])) * prime
	}
	return (h ^ ' ') * prime
}

// The digests of no text, within a cell and at its start.
const (
	withinCell hash = 2166136261
	cellStart  hash = 1
)

// numberKey is the key of every number and date, so that text is compared without them.
const numberKey = "#"

// Distances, in thousandths of the width of a page. A line of text is about 18 high.
const (
	xTolerance = 12
	yTolerance = 10
	pageOffset = 100_000 // between the vertical positions of two pages
)

// rect is a position. Y is the top edge.
type rect struct {
	X0 int `json:"l"`
	X1 int `json:"r"`
	Y  int `json:"y"`
}

// isAligned reports whether r and o share their left edge, their right edge or their centre.
func (r rect) isAligned(o rect) bool {
	return min(value.Abs(r.X0-o.X0), value.Abs(r.X1-o.X1), value.Abs(r.X0+r.X1-o.X0-o.X1)/2) <= xTolerance
}

// overlap returns the width that r and o share, or their distance as a negative number.
func (r rect) overlap(o rect) int { return min(r.X1, o.X1) - max(r.X0, o.X0) }

type token struct {
	rect
	layout.Token
	index  int    // in page.tokens
	key    string // the squashed text, or numberKey
	inDate bool
	glued  bool   // continues the previous token without a space
	first  *token // begins the phrase: the cell, or its part after a tick box
	label  hash   // of the phrase up to this token
	cell   *cell
}

func (t *token) isTick() bool { _, ok := ticks.ParseBox(t.Text); return ok }

func (t *token) isWord() bool { return t.key != numberKey && t.Squash != "" && !t.isTick() }

// isAmount reports whether t has a digit other than zero. A model often takes a zero for no value.
func (t *token) isAmount() bool { return strings.ContainsAny(t.Text, "123456789") }

// deduction matches the start of a negative amount, or its end with a minus sign or in brackets. A rounding difference of less
// than one unit does not match.
var deduction = regexp.MustCompile(`^\p{Sc}?[-−–]\p{Sc}?[1-9]|\d\d[.,]\d\d-$|^\(\p{Sc}?[1-9][\d.,']*[.,]\d\d\)$`)

func (t *token) isDeduction() bool {
	return t.key == numberKey && !t.inDate && deduction.MatchString(t.Text)
}

func (t *token) endsLabel() bool {
	return strings.HasSuffix(t.Text, ":") || strings.HasSuffix(t.Text, "：")
}

// rest returns the tokens from t to the end of its cell.
func (t *token) rest() []*token { return t.cell.tokens[t.index-t.cell.tokens[0].index:] }

type cell struct {
	rect
	tokens []*token
	row    *row
	index  int // in the row
}

type row struct {
	cells        []*cell
	tokens       []*token
	index        int // in page.rows
	page, line   int // index of the page, and of the row on that page
	top, bottom  int
	height       int
	key          hash
	isPageHeader bool // repeats a row of an earlier page, as a header or footer does
}

// isClose reports whether r, which has the given gap above it, may continue the line above.
func (r *row) isClose(gap int) bool { return 4*gap <= 5*r.height }

// page is the text of a whole document.
type page struct {
	pages  []doc.Page
	rows   []*row
	tokens []*token
	labels map[hash][]*token // the tokens that end a phrase or a pair of words, by digest
	// transform has straightened the pages. The positions of tokens are straight, and those of fields are not.
	transform layout.Transform
}

func newPage(words doc.Reading) *page {
	words, transform := layout.Deskew(words)
	p := &page{pages: words.Pages, labels: map[hash][]*token{}, transform: transform}
	rows := layout.Arrange(ticks.MergeIntoWords(words)).Rows
	heights := make([][]int, len(words.Pages))
	for _, arranged := range rows {
		heights[arranged.Page] = append(heights[arranged.Page], arranged.Box.H())
	}
	for _, own := range heights {
		slices.Sort(own)
	}
	for _, arranged := range rows {
		if own := heights[arranged.Page]; len(arranged.Tokens) > 0 {
			p.addRow(arranged, own[3*len(own)/4])
		}
	}
	earlier := map[hash][]*row{}
	for _, r := range p.rows {
		r.isPageHeader = slices.ContainsFunc(earlier[r.key], r.repeats)
		if r.line < maxMarginRows || p.rowsAfter(r) < maxMarginRows {
			earlier[r.key] = append(earlier[r.key], r)
		}
	}
	return p
}

// maxMarginRows is the number of rows that the header or the footer of a page may have.
const maxMarginRows = 8

// rowsAfter returns how many rows follow r on its page, at most maxMarginRows.
func (p *page) rowsAfter(r *row) (n int) {
	for n < maxMarginRows && r.index+n+1 < len(p.rows) && p.rows[r.index+n+1].page == r.page {
		n++
	}
	return n
}

// repeats reports whether r has the place and the text of o, which is on an earlier page, apart from the page's number.
func (r *row) repeats(o *row) bool {
	return o.page < r.page && value.Abs(r.top-o.top-(r.page-o.page)*pageOffset) <= yTolerance &&
		slices.EqualFunc(r.tokens, o.tokens, func(a, b *token) bool {
			number, _, _ := strings.Cut(a.Text, "/")
			return a.Text == b.Text || value.DigitsOnly(number) && value.Int(number) == r.page+1
		})
}

// addRow adds a row with at least the page's usual height, which a line without tall letters lacks.
func (p *page) addRow(arranged *layout.Row, usualHeight int) {
	source := p.pages[arranged.Page]
	width := max(1, source.Width)
	if source.DPI > 0 && layout.SourceOf(source) == doc.FromText { // the page of a text file grows with its longest line
		const inchesOfA4 = 8.27
		width = max(1, int(source.DPI*inchesOfA4))
	}
	scale := func(pixels int) int { return pixels * 1000 / width }
	r := &row{index: len(p.rows), page: arranged.Page, height: scale(max(arranged.Box.H(), usualHeight)), key: cellStart}
	r.top = scale(arranged.Box[1]+arranged.Box[3])/2 - r.height/2 + r.page*pageOffset
	if r.bottom = r.top + r.height; r.index > 0 && p.rows[r.index-1].page == r.page {
		r.line = p.rows[r.index-1].line + 1
	}
	for i, word := range arranged.Tokens {
		t := &token{Token: word, index: len(p.tokens), key: cmp.Or(word.Squash, word.Text)}
		t.rect = rect{scale(word.Box[0]), scale(word.Box[2]), r.top}
		if strings.ContainsFunc(word.Text, unicode.IsDigit) {
			t.key = numberKey
		}
		if i == 0 || word.Cell != arranged.Tokens[i-1].Cell {
			r.cells = append(r.cells, &cell{rect: t.rect, row: r, index: len(r.cells)})
		} else if before := arranged.Tokens[i-1].Box; word.Attached || before[2] == word.Box[0] && before[1] == word.Box[1] && before[3] == word.Box[3] {
			t.glued = word.Attached || strings.ContainsAny(arranged.Tokens[i-1].Text, ":=#：")
		}
		t.cell = r.cells[len(r.cells)-1]
		t.cell.tokens, t.cell.X0, t.cell.X1 = append(t.cell.tokens, t), min(t.cell.X0, t.X0), max(t.cell.X1, t.X1)
		r.tokens, p.tokens = append(r.tokens, t), append(p.tokens, t)
	}
	if value.HasDigit(arranged.Text) {
		for _, date := range arranged.Dates(value.Hints{}) {
			span := arranged.SpanAt(date.Start, date.End)
			for _, t := range r.tokens[span.From:span.To] {
				t.key, t.inDate = numberKey, true
			}
		}
	}
	p.rows = append(p.rows, r)
	for _, c := range r.cells {
		r.key = r.key.add("|")
		p.indexLabels(c)
	}
}

// indexLabels computes the digests of the phrases in c.
func (p *page) indexLabels(c *cell) {
	var before *token
	for _, t := range c.tokens {
		if t.isTick() {
			t.first, before = t, nil
			continue
		}
		switch {
		case before == nil:
			t.first, t.label = t, cellStart.add(t.key)
		case before.key == numberKey && t.key == numberKey:
			t.first, t.label = before.first, before.label
		default:
			t.first, t.label = before.first, before.label.add(t.key)
		}
		if before == nil || t.label != before.label {
			c.row.key, p.labels[t.label] = c.row.key.add(t.key), append(p.labels[t.label], t)
		}
		if before != nil && t.isWord() {
			for _, h := range []hash{withinCell.add(t.key), withinCell.add(before.key).add(t.key)} {
				p.labels[h] = append(p.labels[h], t)
			}
		}
		before = t
	}
}

// neighbour returns the nearest cell on the same page that overlaps the column of c, below it if direction is 1 and
// above it if direction is -1, or nil.
func (p *page) neighbour(c *cell, column rect, direction int) *cell {
	for i := c.row.index + direction; i >= 0 && i < len(p.rows) && p.rows[i].page == c.row.page; i += direction {
		for _, o := range p.rows[i].cells {
			if o.overlap(column) > 0 {
				return o
			}
		}
	}
	return nil
}

// tokensAt returns the tokens that have their centre in the box of f.
func (p *page) tokensAt(f doc.Field) (found []*token) {
	for _, t := range p.tokens {
		if f.Box == nil || p.numberOf(t) != f.Page {
			continue
		}
		box := p.originalBox(t)
		if x, y := (box[0]+box[2])/2, (box[1]+box[3])/2; f.Box.Overlaps(doc.Box{x, y, x + 1, y + 1}) {
			found = append(found, t)
		}
	}
	return found
}

// originalBox returns the place of t before its page was straightened.
func (p *page) originalBox(t *token) doc.Box {
	return p.transform.ToOriginal(doc.Place{Page: p.numberOf(t), Box: t.Box}).Box
}

func (p *page) numberOf(t *token) int {
	return cmp.Or(p.pages[t.cell.row.page].Number, t.cell.row.page+1)
}

// textOf returns the printed text of tokens, with lineBreak between their rows.
func textOf(tokens []*token, lineBreak string) string {
	var b strings.Builder
	for i, t := range tokens {
		switch {
		case i > 0 && t.cell.row != tokens[i-1].cell.row:
			b.WriteString(cmp.Or(lineBreak, " "))
		case i > 0 && !t.glued:
			b.WriteByte(' ')
		}
		b.WriteString(t.Text)
	}
	return b.String()
}

// rectOf returns the position of the first line of tokens.
func rectOf(tokens []*token) rect {
	r := tokens[0].rect
	for _, t := range tokens {
		if t.Y == r.Y {
			r.X0, r.X1 = min(r.X0, t.X0), max(r.X1, t.X1)
		}
	}
	return r
}

func mark(used []bool, tokens []*token) {
	for _, t := range tokens {
		used[t.index] = true
	}
}

func anyMarked(used []bool, tokens []*token) bool {
	return slices.ContainsFunc(tokens, func(t *token) bool { return used[t.index] })
}

package induction

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
)

// hash is a digest of text and positions.
type hash uint32

func hashOf(s string) hash {
	h := hash(2166136261) // FNV-1a
	for i := range len(s) {
		h = (h ^ hash(s[i])) * 16777619
	}
	return h
}

// mix returns the digest of h followed by parts.
func (h hash) mix(parts ...hash) hash {
	for _, part := range parts {
		h = (h*31 + 0x9e3779b9 ^ part) * 0x85ebca6b
		h ^= h >> 15
	}
	return h
}

// with is like mix for numbers.
func (h hash) with(numbers ...int) hash {
	for _, n := range numbers {
		h = h.mix(hash(n))
	}
	return h
}

// The kinds of tokens. Each is also the key of the tokens whose text is masked.
const (
	sign hash = iota + 1
	word
	number
	tick
	filler   // the first sign of a cell that has nothing but signs, such as a dash
	calendar // the key of a word that names a month or a weekday
)

// span is a horizontal range.
type span struct{ left, right int }

// overlap returns the width that s and o share, or their distance as a negative number.
func (s span) overlap(o span) int { return min(s.right, o.right) - max(s.left, o.left) }

// token is a number, a word or a sign. One printed word may have several.
type token struct {
	span
	text, squashed string
	kind           hash
	key            hash // the digest of the text, unless that is masked
	flags          byte
	isOpaque       bool // see markOpaqueCodes
	index          int  // in page.tokens
	cell           *cell
}

var weekdays = sync.OnceValue(func() map[string]bool { return squashedWords("weekdays") })

// squashedWords returns the words of the given kinds in all languages.
func squashedWords(kinds ...locale.Kind) map[string]bool {
	set := map[string]bool{}
	for _, kind := range kinds {
		for _, w := range locale.Words(kind) {
			set[value.Squash(w)] = true
		}
	}
	return set
}

func newToken(text string, flags byte) token {
	t := token{text: text, squashed: value.Squash(text), flags: flags}
	switch _, isBox := ticks.ParseBox(text); {
	case isBox:
		t.kind, t.key, t.squashed = tick, tick, ""
	case t.squashed == "":
		t.kind, t.key = sign, hashOf(text)
	case strings.ContainsFunc(text, value.IsDigit):
		t.kind, t.key = number, number
	case t.month() > 0 || len(t.squashed) > 2 && weekdays()[t.squashed]:
		t.kind, t.key = word, calendar
	default:
		t.kind, t.key = word, hashOf(t.squashed)
	}
	return t
}

func (t *token) month() int        { return int(t.flags >> monthShift) }
func (t *token) line() *line       { return t.cell.line }
func (t *token) isAttached() bool  { return t.flags&flagAttached != 0 }
func (t *token) isScanned() bool   { return t.flags&flagScanned != 0 }
func (t *token) isIllegible() bool { return t.flags&flagIllegible != 0 && t.isText() }
func (t *token) isTick() bool      { return t.kind == tick }
func (t *token) isWord() bool      { return t.kind == word }
func (t *token) isNumber() bool    { return t.kind == number }
func (t *token) isText() bool      { return t.kind == word || t.kind == number }

func (t *token) isLowerCase() bool { return t.isWord() && t.text == strings.ToLower(t.text) }

// isAmount reports whether t has a digit other than zero. A model often takes a zero for no value.
func (t *token) isAmount() bool { return strings.ContainsAny(t.text, "123456789") }

// endsLabel reports whether t is a colon, other than that in a time of day.
func (t *token) endsLabel() bool {
	if t.text != ":" && t.text != "：" {
		return false
	}
	before, rest := t.before(), t.rest()
	return len(before) == 0 || !last(before).isNumber() || len(rest) == 1 || !rest[1].isAttached()
}

// before returns the tokens that precede t in its cell, and rest those from t to the cell's end.
func (t *token) before() []*token { return t.cell.tokens[:t.index-t.cell.tokens[0].index] }
func (t *token) rest() []*token   { return t.cell.tokens[t.index-t.cell.tokens[0].index:] }

func (t *token) restOfLine() []*token { return t.line().tokens[t.index-t.line().tokens[0].index:] }

// cell is a run of text within one line.
type cell struct {
	span
	gridPosition
	isCut        bool
	number       string // see cellRecord.Number
	tokens       []*token
	line         *line
	index        int  // in the line
	key          hash // of all words and masked numbers
	words        hash // of the first words, or 0
	above, below *cell
}

// first returns the first token of c that is not a sign.
func (c *cell) first() *token {
	return c.tokens[slices.IndexFunc(c.tokens, func(t *token) bool { return t.kind != sign })]
}

type line struct {
	cells       []*cell
	tokens      []*token
	index, page int
	y, height   int
	key         hash // of the cells' keys
	head        hash // the first words, or 0
	text        *page
	isCrossed   bool // see lineRecord.IsCrossed
}

// isCloseTo reports whether l and o are near enough to belong to one paragraph.
func (l *line) isCloseTo(o *line) bool {
	return l.page == o.page && 4*value.Abs(l.y-o.y) <= 9*min(l.height, o.height)
}

// page is the text of a whole document.
type page struct {
	source      *source // nil in an example
	lines       []*line
	tokens      []*token
	overlays    []hash
	date        string
	fingerprint fingerprint
	vocabulary  map[hash]bool // the keys of the words
	phrases     map[hash]bool // the keys of the cells
	headings    map[hash]bool
	gridCells   map[gridPosition][]*cell
	byText      map[string][]*token // words and numbers, by their squashed text
	numbers     locate.Numbers[*token]
	letters     func() string // the squashed text
	cues        func() *cueIndex
	figures     func() map[hash][]*token // see figuresOf
	month       func() (time.Time, bool)
	dates       func() [][]datePart
	splitDates  func() *locate.Dates[[]datePart]
	wholeDates  func() *locate.Dates[*token]
	monthNames  locate.Dates[*token]
}

func newPage(from transcript) *page {
	p := &page{
		overlays: from.Overlays, date: from.Date, vocabulary: map[hash]bool{}, phrases: map[hash]bool{},
		headings: map[hash]bool{}, gridCells: map[gridPosition][]*cell{},
		byText: map[string][]*token{}, numbers: locate.Numbers[*token]{},
	}
	for i, record := range from.Lines {
		l := &line{index: i, page: record.Page, y: record.Y, height: record.Height, text: p, isCrossed: record.IsCrossed}
		for _, c := range record.Cells {
			p.addCell(l, c)
		}
		p.lines = append(p.lines, l)
	}
	for _, l := range p.lines {
		for _, c := range l.cells {
			c.above, c.below = p.adjacentCell(c, -1), p.adjacentCell(c, 1)
		}
	}
	p.fingerprint = fingerprintOf(p)
	p.letters = sync.OnceValue(func() string { return value.Squash(textOf(p.tokens)) })
	p.dates = sync.OnceValue(p.findDateParts)
	p.splitDates, p.wholeDates = sync.OnceValue(p.indexDateParts), sync.OnceValue(p.indexWholeDates)
	p.month = sync.OnceValues(p.findMonth)
	p.cues = sync.OnceValue(func() *cueIndex { return indexCues(p) })
	p.figures = sync.OnceValue(func() map[hash][]*token { return figuresOf(p) })
	return p
}

func (p *page) addCell(l *line, record cellRecord) {
	const maxHeadWords = 4
	c := &cell{gridPosition: record.gridPosition, number: record.Number, isCut: record.IsCut}
	c.line, c.index = l, len(l.cells)
	c.span = span{slices.Min(record.Edges), slices.Max(record.Edges)}
	tokens, words := make([]token, len(record.Texts)), 0
	for i, text := range record.Texts {
		t := &tokens[i]
		*t = newToken(text, record.Traits[i])
		t.span, t.index, t.cell = span{record.Edges[2*i], record.Edges[2*i+1]}, len(p.tokens), c
		c.tokens, p.tokens = append(c.tokens, t), append(p.tokens, t)
		if t.month() > 0 {
			p.monthNames.Add(t, t.month())
		}
		if !t.isText() {
			continue
		}
		c.key, p.byText[t.squashed] = c.key.mix(t.key), append(p.byText[t.squashed], t)
		if t.isNumber() {
			p.numbers.Add(t, t.figure())
		} else if p.vocabulary[t.key] = true; words < maxHeadWords {
			c.words, words = c.words.mix(t.key), words+1
		}
	}
	if !slices.ContainsFunc(c.tokens, func(t *token) bool { return t.kind != sign }) {
		c.tokens[0].kind = filler
	}
	markOpaqueCodes(c.tokens)
	if c.Table > 0 {
		p.gridCells[c.gridPosition] = append(p.gridCells[c.gridPosition], c)
	}
	p.phrases[c.key], p.headings[c.Heading] = true, true
	l.cells, l.tokens = append(l.cells, c), append(l.tokens, c.tokens...)
	l.key, l.head = l.key.mix(c.key), cmp.Or(l.head, c.words)
}

// adjacentCell returns the nearest cell in the column of c, below it if direction is 1 and above it if that is -1.
func (p *page) adjacentCell(c *cell, direction int) (best *cell) {
	const maxDistance = 6 // lines
	for n := 1; n <= maxDistance && best == nil; n++ {
		i := c.line.index + n*direction
		if i < 0 || i >= len(p.lines) || p.lines[i].page != c.line.page {
			break
		}
		for _, o := range p.lines[i].cells {
			if shared := o.overlap(c.span); shared > 0 && (best == nil || shared > best.overlap(c.span)) {
				best = o
			}
		}
	}
	return best
}

// headOf returns the first words of line i, or 0 if there is no such line.
func (p *page) headOf(i int) hash {
	if i < 0 || i >= len(p.lines) {
		return 0
	}
	return p.lines[i].head
}

// textOf returns the printed text of tokens on one line.
func textOf(tokens []*token) string { return joinTokens(tokens, " ") }

func joinTokens(tokens []*token, lineBreak string) string {
	var b strings.Builder
	for i, t := range tokens {
		switch {
		case i > 0 && t.line() != tokens[i-1].line():
			b.WriteString(lineBreak)
		case i > 0 && !t.isAttached():
			b.WriteByte(' ')
		}
		b.WriteString(t.text)
	}
	return b.String()
}

// keyOf returns the digest of the words and masked numbers among tokens.
func keyOf(tokens []*token) (h hash) {
	for _, t := range tokens {
		if t.isText() {
			h = h.mix(t.key)
		}
	}
	return h
}

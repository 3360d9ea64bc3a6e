package induction

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/coverage"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
	"github.com/recto-edge/recto/node/extract/structure"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// transcript is the text of a document in the form that an example stores. Positions are in thousandths of the page's
// width.
type transcript struct {
	Lines    []lineRecord `json:"lines"`
	Overlays []hash       `json:"overlays,omitempty"`
	// Date is the first complete date. It supplies the year of dates that are printed without one.
	Date string `json:"date,omitempty"`
}

type lineRecord struct {
	Page   int          `json:"p,omitempty"`
	Y      int          `json:"y"`
	Height int          `json:"h"`
	Cells  []cellRecord `json:"c"`
	// IsCrossed means that a ruling runs through the line, which may be struck out.
	IsCrossed bool `json:"x,omitempty"`
}

type cellRecord struct {
	gridPosition
	Texts  []string `json:"s"` // by token
	Edges  []int    `json:"x"` // left and right, by token
	Traits []byte   `json:"f"` // by token
	// IsCut means that only a table's column, and no gap, separates the cell from the next.
	IsCut bool `json:"u,omitempty"`
	// Number is the value that a spreadsheet stores for the cell.
	Number string `json:"n,omitempty"`
}

// gridPosition is the place of a cell in a table of package structure. Table is 0 outside tables.
type gridPosition struct {
	Table   int               `json:"t,omitempty"`
	Row     int               `json:"r,omitempty"`
	Column  int               `json:"c,omitempty"`
	RowKind structure.RowKind `json:"k,omitempty"`
	Heading hash              `json:"h,omitempty"` // see headingsOf
}

// The flags of a token. The upper four bits hold the number of the month that the token names.
const (
	flagAttached = 1 << iota // no space precedes the token
	flagScanned
	flagIllegible
	monthShift = 4
)

// minOCRConfidence is the confidence below which a model may read a word otherwise than OCR.
// Nothing else reveals a misread digit, so a number needs minNumberConfidence.
const minOCRConfidence, minNumberConfidence = 0.9, 0.95

// source is a document's transcript with the way back to its pages.
type source struct {
	transcript
	pages     []doc.Page
	transform layout.Transform
	boxes     []doc.Box // by token: the box of its words on the straightened page
	textRows  []int     // by line: its index in the arranged text
	coverage  func() *coverage.Document
}

// transcribe straightens the pages, and divides their text into lines, cells and tokens.
func transcribe(words doc.Reading) *source {
	words.Pages = pageroles.HeadFirst(words.Pages)
	words, transform := layout.Deskew(words)
	s := &source{pages: words.Pages, transform: transform}
	text := layout.Arrange(ticks.MergeIntoWords(words))
	s.coverage = sync.OnceValue(func() *coverage.Document { return coverage.FromText(text) })
	locate := gridLocator(structure.FindTables(text))
	heights := make([][]int, len(s.pages))
	for _, row := range text.Rows {
		heights[row.Page] = append(heights[row.Page], row.Box.H())
	}
	for i, p := range s.pages {
		slices.Sort(heights[i])
		for _, overlay := range p.Overlays {
			s.Overlays = append(s.Overlays, keysOf(overlay)...)
		}
	}
	for _, row := range text.Rows {
		// A box encloses only the ink, so a line without tall letters gets the page's usual height.
		height := max(row.Box.H(), heights[row.Page][3*len(heights[row.Page])/4])
		l := lineRecord{Page: row.Page, Y: s.scale(row.Page, (row.Box[1]+row.Box[3])/2), Height: s.scale(row.Page, height)}
		for i := 1; i < len(row.Tokens) && !l.IsCrossed; i++ {
			a, b := row.Tokens[i-1], row.Tokens[i]
			l.IsCrossed = a.Cell != b.Cell && layout.AreJoined(a.Box, b.Box, s.pages[row.Page].Rulings)
		}
		for rest := row.Tokens; len(rest) > 0; {
			at, n := locate(row.Page, rest[0].Box), 1
			for n < len(rest) && rest[n].Cell == rest[0].Cell && locate(row.Page, rest[n].Box) == at {
				n++
			}
			if c := s.transcribeCell(row.Page, rest[:n], at); len(c.Texts) > 0 {
				c.IsCut = n < len(rest) && rest[n].Cell == rest[0].Cell
				l.Cells = append(l.Cells, c)
			}
			rest = rest[n:]
		}
		if len(l.Cells) > 0 {
			s.Lines, s.textRows = append(s.Lines, l), append(s.textRows, row.Index)
		}
		if s.Date == "" {
			if dates := row.Dates(value.Hints{}); len(dates) > 0 {
				s.Date = dates[0].Value
			}
		}
	}
	return s
}

func (s *source) scale(page, pixels int) int {
	const inchesOfA4 = 8.27
	p := &s.pages[page]
	if p.DPI > 0 && p.Source == doc.FromText { // the page of a text file grows with its longest line
		return pixels * 1000 / max(1, int(p.DPI*inchesOfA4))
	}
	return pixels * 1000 / max(1, p.Width)
}

// gridLocator returns a function that finds a word in the tables.
func gridLocator(tables *structure.TableSet) func(page int, box doc.Box) gridPosition {
	numbers, headings := map[*structure.Table]int{}, map[*structure.Table][]hash{}
	for i, t := range tables.Tables {
		numbers[t], headings[t] = i+1, headingsOf(t)
	}
	return func(page int, box doc.Box) gridPosition {
		at, ok := tables.At(page, box)
		if !ok {
			return gridPosition{}
		}
		return gridPosition{numbers[at.Table], at.Row, at.Column, at.Table.Rows[at.Row].Kind, headings[at.Table][at.Column]}
	}
}

// headingsOf returns a digest of each column's heading, or 0 if it has none. Headings that differ only in their months
// and numbers are ranked, so that "the latest year" remains the same heading from year to year, wherever it stands.
func headingsOf(t *structure.Table) []hash {
	n := len(t.Columns)
	keys, periods, headings := make([][]hash, n), make([][]int, n), make([]hash, n)
	for i, c := range t.Columns {
		keys[i], periods[i] = keysOf(c.Heading()), periodOf(c.Heading())
	}
	for i, c := range t.Columns {
		later, hasEarlier := 0, false
		for k := range n {
			isComparable := isSubset(keys[i], keys[k]) || isSubset(keys[k], keys[i]) // "2025" and "2026 (preliminary)"
			if order := slices.Compare(periods[k], periods[i]); isComparable && len(periods[i]) > 0 && len(periods[k]) > 0 {
				later, hasEarlier = later+bit(order > 0), hasEarlier || order < 0
			}
		}
		if len(c.Headings) > 0 {
			headings[i] = hash(later).with(bit(later == 0 && hasEarlier)).mix(keys[i]...)
		}
	}
	return headings
}

// periodOf returns the years, months and other numbers of a heading, in that order.
func periodOf(heading string) []int {
	if dates := value.FindDates(heading, value.Hints{}); len(dates) > 0 {
		heading = dates[0].Value
	}
	var years, months, others []int
	for _, text := range tokenPattern.FindAllString(heading, -1) {
		if n, err := strconv.Atoi(text); err == nil && len(text) == len("2006") {
			years = append(years, n)
		} else if err == nil {
			others = append(others, n)
		} else if month := monthOf(text); month > 0 {
			months = append(months, month)
		}
	}
	return slices.Concat(years, months, others)
}

// keysOf returns the keys of the words and numbers in text.
func keysOf(text string) (keys []hash) {
	for _, part := range tokenPattern.FindAllString(text, -1) {
		if t := newToken(part, byte(monthOf(part)<<monthShift)); t.kind != sign {
			keys = append(keys, t.key)
		}
	}
	return keys
}

// monthOf returns the number of the month that a word names, or 0.
func monthOf(word string) int {
	if !value.IsMonth(word) {
		return 0
	}
	iso, _ := value.Canonical(doc.Date, "15 "+word+" 2020", value.Hints{})
	if date, err := time.Parse(time.DateOnly, iso); err == nil {
		return int(date.Month())
	}
	return 0
}

var (
	tokenPattern = regexp.MustCompile(`\d+(?:[.,'’]\d+)*(?:[eE][-+]\d{1,3}\b)?|` +
		`[^\P{L}\p{Han}ºª](?:[^\P{L}\p{Han}]|\p{M})*|\S`)
	// wholeNumber matches the numbers that tokenPattern would divide: "1 250,00" and ".75".
	wholeNumber = regexp.MustCompile(`^(?:[1-9]\d{0,2}(?: \d{3})+(?:[.,]\d+|\b)|\.\d+)`)
)

// splitTokens returns the byte ranges of the numbers, words and signs in text.
func splitTokens(text string) (spans [][]int) {
	end := 0
	for _, span := range tokenPattern.FindAllStringIndex(text, -1) {
		if span[0] < end {
			if end = max(end, span[1]); len(spans) > 0 {
				spans[len(spans)-1][1] = end
			}
			continue
		}
		wordStart := text[strings.LastIndexByte(text[:span[0]], ' ')+1 : span[0]]
		if text[span[0]] <= '9' && !value.HasAlnum(wordStart) && !strings.HasSuffix(wordStart, ".") {
			span[1] = max(span[1], span[0]+len(wholeNumber.FindString(text[span[0]:])))
		}
		spans, end = append(spans, span), span[1]
	}
	return spans
}

// isAttached reports whether no space is printed between two tokens of a row.
func isAttached(before, t layout.Token) bool {
	touches := before.Box[2] == t.Box[0] && before.Box[1] == t.Box[1] && before.Box[3] == t.Box[3]
	return t.Attached || touches && strings.ContainsAny(before.Text, ":=#：")
}

func (s *source) transcribeCell(page int, words []layout.Token, at gridPosition) cellRecord {
	var b strings.Builder
	starts, c := make([]int, len(words)), cellRecord{gridPosition: at}
	words = slices.Clone(words)
	for i, w := range words {
		words[i].Text = strings.Join(strings.Fields(w.Text), " ") // also replaces no-break spaces
		if i > 0 && !isAttached(words[i-1], w) {
			b.WriteByte(' ')
		}
		starts[i], c.Number = b.Len(), cmp.Or(c.Number, w.Number)
		b.WriteString(words[i].Text)
	}
	text := b.String()
	wordAt := func(offset int) int { i, _ := slices.BinarySearch(starts, offset+1); return i - 1 }
	edge := func(i, offset int) int {
		w := words[i]
		share := w.Box.W() * utf8.RuneCountInString(text[starts[i]:offset]) / max(1, utf8.RuneCountInString(w.Text))
		return s.scale(page, w.Box[0]+share)
	}
	for _, span := range splitTokens(text) {
		first, last, own := wordAt(span[0]), wordAt(span[1]-1), text[span[0]:span[1]]
		flags, box := byte(monthOf(own)<<monthShift), words[first].Box.Union(words[last].Box)
		if span[0] > 0 && text[span[0]-1] != ' ' {
			flags |= flagAttached
		}
		conf := min(words[first].Conf, words[last].Conf)
		if conf < 1 && layout.SourceAt(s.pages[page], box) == doc.FromOCR {
			if flags |= flagScanned; conf < minOCRConfidence || conf < minNumberConfidence && value.HasDigit(own) {
				flags |= flagIllegible
			}
		}
		c.Texts, c.Traits, s.boxes = append(c.Texts, own), append(c.Traits, flags), append(s.boxes, box)
		c.Edges = append(c.Edges, edge(first, span[0]), edge(last, span[1]))
	}
	return c
}

// placeOf returns the place of t before its page was straightened.
func (s *source) placeOf(t *token) doc.Place {
	page := t.line().page
	return s.transform.ToOriginal(doc.Place{Page: cmp.Or(s.pages[page].Number, page+1), Box: s.boxes[t.index]})
}

// isWithin reports whether the word of t is in the box of f, or encloses that box.
func (s *source) isWithin(t *token, f doc.Field) bool {
	holdsCentre := func(a, b doc.Box) bool {
		x, y := (b[0]+b[2])/2, (b[1]+b[3])/2
		return a.Overlaps(doc.Box{x, y, x + 1, y + 1})
	}
	at := s.placeOf(t)
	return f.Box != nil && at.Page == f.Page && (holdsCentre(*f.Box, at.Box) || holdsCentre(at.Box, *f.Box))
}

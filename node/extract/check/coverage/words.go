package coverage

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file assigns the printed words to the returned cells, and collects the words that are left over.

// record is a returned row, or an item of a nested list.
type record struct {
	cells   []*cell
	isGroup bool // the row has a nested list
}

func (r *record) has(column string) bool {
	return slices.ContainsFunc(r.cells, func(c *cell) bool { return c.column == column })
}

// cell is a returned cell.
type cell struct {
	column, text string
	record       *record
	isFigure     bool
	isShared     bool              // a merged cell or a group heading, which applies to several records
	box          doc.Box           // around its words
	printed      *structure.Column // nil outside the printed tables
	first        *line             // nil if the cell has no words of its own
	unplaced     string            // the normalised text that is not within its box, such as the part after a page break
}

// line is a printed line with the owners of its words.
type line struct {
	*layout.Row
	cells    []*cell
	words    []word   // one for each token
	free     []phrase // the words of no list
	hasField bool     // a value outside all tables is printed on the line
}

type word struct {
	owner       *cell
	inOtherList bool
}

// phrase is a run of left-over words within one printed cell.
type phrase struct {
	text  string
	box   doc.Box
	at    structure.Position // zero outside the printed tables
	after *cell              // the returned cell whose text the phrase continues, or nil
}

// rowAt returns the printed row at p, or nil.
func rowAt(p structure.Position) *structure.Row {
	if p.Table == nil {
		return nil
	}
	return &p.Table.Rows[p.Row]
}

// isFigure reports whether text is a number, a date or a code, as opposed to words that may contain a digit.
func isFigure(text string) bool {
	digits, letters := value.Counts(text)
	return digits > 0 && 2*digits >= letters
}

func needsDigits(t doc.FieldType) bool {
	return t == doc.Money || t == doc.Number || t == doc.Percent || t == doc.Date
}

func (c *checker) markWords(table doc.Field, fields []doc.Field) {
	for _, row := range c.text.Rows {
		c.lines = append(c.lines, &line{Row: row, words: make([]word, len(row.Tokens))})
	}
	placed := map[doc.Place]*cell{}
	for _, row := range table.Rows {
		own := &record{isGroup: slices.ContainsFunc(row, func(f doc.Field) bool { return len(f.Parts) > 0 })}
		c.records = append(c.records, own)
		for _, f := range row {
			if c.filled[f.Name] = true; len(f.Parts) == 0 {
				c.addCell(own, f.Name, f, placed)
			}
			for i, part := range f.Parts {
				if i == 0 || path.Dir(part.Name) != path.Dir(f.Parts[i-1].Name) {
					c.records = append(c.records, &record{})
				}
				c.addCell(c.records[len(c.records)-1], f.Name+"/"+path.Base(part.Name), part, placed)
			}
		}
	}
	for _, f := range fields {
		if f.Name != c.spec.Name && f.Method != structure.Method { // an open type repeats every table
			c.markField(f, false)
		}
	}
	c.collectPhrases()
}

// wordsIn returns the lines within the box of f, each with the indexes of its tokens there.
func (c *checker) wordsIn(f doc.Field) (lines []*line, tokens [][]int) {
	if f.Box == nil {
		return nil, nil
	}
	box := c.transform.ToStraight(doc.Place{Page: f.Page, Box: *f.Box}).Box
	for n := box[1] / stripHeight; n <= box[3]/stripHeight; n++ {
		for _, row := range c.strips[strip{f.Page, n}] {
			if n != max(box[1], row.Box[1])/stripHeight || !row.Box.Overlaps(box) { // a line is in several strips
				continue
			}
			var inside []int
			for i := range row.Tokens {
				b := &row.Tokens[i].Box
				if 2*(min(b[2], box[2])-max(b[0], box[0])) >= min(b.W(), box.W()) && layout.Overlap(*b, box) > 0.5 {
					inside = append(inside, i)
				}
			}
			if len(inside) > 0 {
				lines, tokens = append(lines, c.lines[row.Index]), append(tokens, inside)
			}
		}
	}
	return lines, tokens
}

// addCell adds f to r and marks its words. A line within its box is left over if the text of f has none of its words.
func (c *checker) addCell(r *record, column string, f doc.Field, placed map[doc.Place]*cell) {
	own := &cell{column: column, text: cmp.Or(f.Raw, f.Value), record: r, isShared: r.isGroup}
	own.isFigure, r.cells = needsDigits(f.Type) || isFigure(own.text), append(r.cells, own)
	if f.Raw == "" { // an assumed value has the place of its whole row
		f.Box = nil
	}
	if f.Box != nil {
		place := doc.Place{Page: f.Page, Box: *f.Box}
		if first := placed[place]; first != nil {
			own.isShared = first.record != r
			first.isShared = first.isShared || own.isShared
			return
		}
		placed[place] = own
	}
	text := value.Squash(own.text)
	own.unplaced = text
	lines, tokens := c.wordsIn(f)
	for n, l := range lines {
		isReturned := func(i int) bool { return strings.Contains(text, l.Tokens[i].Squash) }
		if len(lines) > 2 && n > 0 && n < len(lines)-1 && !slices.ContainsFunc(tokens[n], isReturned) {
			continue
		}
		own.first, l.cells = cmp.Or(own.first, l), append(l.cells, own)
		for _, i := range tokens[n] {
			l.words[i].owner, own.box = own, own.box.Union(l.Tokens[i].Box)
			own.claim(l.Tokens[i].Squash)
		}
		if at, ok := c.tables.At(l.Page, l.Tokens[tokens[n][0]].Box); ok {
			own.printed = &at.Table.Columns[at.Column]
			c.hasHeadings = c.hasHeadings || len(own.printed.Headings) > 0
			c.ownTables[at.Table], c.ownRows[rowAt(at)], c.ownColumns[own.printed] = true, true, true
		}
	}
}

// claim removes the normalised text from the unplaced text of c, and reports whether it was there.
func (c *cell) claim(text string) bool {
	before, after, ok := strings.Cut(c.unplaced, text)
	c.unplaced = before + after
	return ok
}

func (c *checker) markField(f doc.Field, isInList bool) {
	if parts := append(slices.Concat(f.Rows...), f.Parts...); len(parts) > 0 || f.Type == doc.Table {
		for _, part := range parts {
			c.markField(part, true)
		}
		return
	}
	lines, tokens := c.wordsIn(f)
	for n, l := range lines {
		if !isInList {
			l.hasField = l.hasField || f.Type != doc.Currency
			continue
		}
		for _, i := range tokens[n] {
			l.words[i].inOtherList = true
		}
		if at, ok := c.tables.At(l.Page, l.Tokens[tokens[n][0]].Box); ok {
			c.otherTables[at.Table] = true
		}
	}
}

// collectPhrases sets the free phrases of all lines. Text that an adjacent record returns without a place is not free.
func (c *checker) collectPhrases() {
	for _, l := range c.lines {
		l.free = slices.DeleteFunc(c.splitPhrases(l), func(p phrase) bool {
			return !value.HasAlnum(p.text) || locale.Is("empty cells", p.text) || strings.HasPrefix(p.text, "☐")
		})
	}
	var near []*cell
	claimPhrases := func(l *line) {
		if len(l.cells) > 0 {
			near = slices.DeleteFunc(slices.Clone(l.record().cells), func(c *cell) bool { return c.unplaced == "" })
		}
		l.free = slices.DeleteFunc(l.free, func(p phrase) bool {
			return slices.ContainsFunc(near, func(c *cell) bool { return c.claim(value.Squash(p.text)) })
		})
	}
	for _, l := range c.lines {
		claimPhrases(l)
	}
	for _, l := range slices.Backward(c.lines) {
		claimPhrases(l)
	}
}

// record returns the first record that is printed on l, which must have a cell.
func (l *line) record() *record {
	return l.cells[max(0, slices.IndexFunc(l.cells, func(c *cell) bool { return !c.isShared }))].record
}

func (c *checker) splitPhrases(l *line) (phrases []phrase) {
	start := 0
	for i, t := range l.Tokens {
		if l.words[i] != (word{}) {
			continue
		}
		at, _ := c.tables.At(l.Page, t.Box)
		if row := rowAt(at); row != nil && (len(c.linesOf[row]) == 0 || c.linesOf[row][len(c.linesOf[row])-1] != l) {
			c.linesOf[row] = append(c.linesOf[row], l)
		}
		p := phrase{text: t.Text, box: t.Box, at: at}
		if i > 0 && l.Tokens[i-1].Cell == t.Cell {
			if last := len(phrases) - 1; l.words[i-1] == (word{}) && phrases[last].at == at {
				phrases[last].text, phrases[last].box = l.TextOf(layout.Span{From: start, To: i + 1}), phrases[last].box.Union(t.Box)
				continue
			}
			if before, _ := c.tables.At(l.Page, l.Tokens[i-1].Box); before == at || isSpace(l.Tokens[i-1].Box, t.Box) {
				p.after = l.words[i-1].owner
			}
		}
		phrases, start = append(phrases, p), i
	}
	return phrases
}

// isSpace reports whether the word b follows the word a as closely as in running text.
func isSpace(a, b doc.Box) bool { return 3*(b[0]-a[2]) <= 2*max(a.H(), b.H()) }

// Package blocks arranges the words of a page into headings, paragraphs and tables, in reading order.
package blocks

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/layout/columns"
	"github.com/recto-edge/recto/node/extract/rules/heading"
	"github.com/recto-edge/recto/node/extract/value"
)

// Block is a heading, a table or a paragraph.
type Block struct {
	Heading int  // the level of a heading, from 1; otherwise 0
	Table   bool // all lines have the same number of cells, of which some may be empty
	Lines   [][]Cell
}

// Cell is a run of words without a wide gap, in logical order. The words have their boxes on the original page.
type Cell []doc.Word

// Text returns the words, separated by spaces.
func (c Cell) Text() string {
	texts := make([]string, len(c))
	for i, w := range c {
		texts[i] = w.Text
	}
	return strings.Join(texts, " ")
}

// wordKey identifies a word on the straightened page.
type wordKey struct {
	box  doc.Box
	text string
}

// arranger holds a page whose lines are level and run from left to right.
type arranger struct {
	original, straight doc.Page
	index              map[wordKey]int
	tables             []doc.Box // the extents of the result's tables on the straightened page
	values             []doc.Box // the cells of those tables
	size               func([]layout.Token) float64
	height             int // of a typical word
}

// Arrange returns the blocks of a page, which hold each of its words once. Control characters are removed.
// result locates the tables that extraction has found, and may be nil.
func Arrange(page doc.Page, result *doc.Result) []Block {
	page.Words = cleanWords(page.Words)
	straight, transform := layout.Deskew(doc.Reading{Pages: []doc.Page{page}})
	text := layout.Arrange(straight)
	a := arranger{original: page, straight: straight.Pages[0], index: map[wordKey]int{}, size: heading.NewSizer(text.Rows), height: text.Heights[0]}
	for i, w := range a.straight.Words {
		a.index[wordKey{w.Box, w.Text}] = i
	}
	if result != nil {
		a.tables, a.values = locateTables(result.Fields, page.Number, transform)
	}
	return a.arrangeColumns(text.Rows, 0)
}

// SplitWords returns the words of text in valid UTF-8, without control characters.
func SplitWords(text string) []string {
	return strings.FieldsFunc(strings.ToValidUTF8(text, "\ufffd"), func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) })
}

func cleanWords(words []doc.Word) (clean []doc.Word) {
	for _, w := range words {
		if w.Text = strings.Join(SplitWords(w.Text), " "); w.Text != "" {
			clean = append(clean, w)
		}
	}
	return clean
}

func locateTables(fields []doc.Field, page int, transform layout.Transform) (tables, values []doc.Box) {
	for _, f := range fields {
		var extent doc.Box
		for _, row := range f.Rows {
			for _, cell := range row {
				if cell.Page == page && cell.Box != nil {
					box := transform.ToStraight(doc.Place{Page: page, Box: *cell.Box}).Box
					extent, values = extent.Union(box), append(values, box)
				}
			}
		}
		if !extent.Empty() {
			tables = append(tables, extent)
		}
	}
	return tables, values
}

// wordIndexes returns the indexes of the words that tokens were made from. Package layout splits some words into several tokens.
func (a *arranger) wordIndexes(tokens []layout.Token) (indexes []int, complete bool) {
	var key wordKey
	for _, t := range tokens {
		if key.text == "" {
			key.box = t.Box
		} else {
			key.box = doc.Box{min(key.box[0], t.Box[0]), min(key.box[1], t.Box[1]), max(key.box[2], t.Box[2]), max(key.box[3], t.Box[3])}
		}
		key.text += t.Text
		if i, ok := a.index[key]; ok {
			indexes, key = append(indexes, i), wordKey{}
		}
	}
	return indexes, key.text == ""
}

// cells returns the original words of the given spans of row.
func (a *arranger) cells(row *layout.Row, spans []layout.Span) []Cell {
	cells := make([]Cell, len(spans))
	for i, s := range spans {
		indexes, complete := a.wordIndexes(row.Tokens[s.From:s.To])
		if !complete {
			for _, t := range row.Tokens[s.From:s.To] {
				cells[i] = append(cells[i], doc.Word{Text: t.Text, Box: t.Box})
			}
			continue
		}
		for _, k := range indexes {
			cells[i] = append(cells[i], a.original.Words[k])
		}
	}
	return cells
}

// arrangeRows returns the blocks of a single column of text.
func (a *arranger) arrangeRows(rows []*layout.Row) (out []Block) {
	for len(rows) > 0 {
		n := a.knownTableLength(rows)
		if n > 1 {
			if table, _ := a.fitTable(a.separateValues(rows[:n])); len(table.Lines[0]) > 1 {
				out, rows = append(out, table), rows[n:]
				continue
			}
		}
		if a.hasHeading(rows[0]) {
			out, rows = append(out, a.splitHeadings(rows[0])...), rows[1:]
			continue
		}
		for n = 1; n < len(rows) && a.gapAbove(rows, n) < 3*a.height && !a.hasHeading(rows[n]) && a.knownTableLength(rows[n:]) < 2; {
			n++
		}
		out, rows = append(out, a.arrangeBody(rows[:n])...), rows[n:]
	}
	return out
}

// gapAbove returns the vertical distance between row i and the row before it.
func (a *arranger) gapAbove(rows []*layout.Row, i int) int {
	if isVertical(rows[i]) || isVertical(rows[i-1]) {
		return a.straight.Height + 3*a.height
	}
	return rows[i].Box[1] - rows[i-1].Box[3]
}

func isVertical(row *layout.Row) bool { return len(row.Text) > 3 && row.Box.H() > 2*row.Box.W() }

// tableOf returns the index of the known table that row belongs to, or -1.
func (a *arranger) tableOf(row *layout.Row) int {
	return slices.IndexFunc(a.tables, func(t doc.Box) bool {
		return !isVertical(row) && layout.InColumn(t, row.Box) && layout.Overlap(t, row.Box) > 0.5
	})
}

// knownTableLength returns how many of the first rows are a table of the result, with up to two rows of headings.
func (a *arranger) knownTableLength(rows []*layout.Row) int {
	n := 0
	for n < min(2, len(rows)-1) && a.tableOf(rows[n]) < 0 && isTableHeader(rows[n], n == 0) && a.gapAbove(rows, n+1) < 3*a.height {
		n++
	}
	table := a.tableOf(rows[n])
	if table < 0 {
		return 0
	}
	for n < len(rows) && a.tableOf(rows[n]) == table {
		n++
	}
	return n
}

// isTableHeader reports whether row can be the first or a further line of a table's headings.
func isTableHeader(row *layout.Row, first bool) bool {
	figures := slices.DeleteFunc(slices.Clone(row.Cells), func(s layout.Span) bool { return !value.HasDigit(row.TextOf(s)) })
	return 3*len(figures) < len(row.Cells) && (!first || len(row.Cells) > 1)
}

// separateValues returns copies of rows in which no cell holds two values of the result.
func (a *arranger) separateValues(rows []*layout.Row) (out []*layout.Row) {
	for _, row := range rows {
		divided := *row
		divided.Cells = nil
		for _, cell := range row.Cells {
			previous := -1
			for i := cell.From; i < cell.To; i++ {
				b := row.Tokens[i].Box
				x, y := (b[0]+b[2])/2, (b[1]+b[3])/2
				owner := slices.IndexFunc(a.values, doc.Box{x, y, x + 1, y + 1}.Overlaps)
				if owner >= 0 && previous >= 0 && owner != previous && b[0] > row.Tokens[i-1].Box[2] {
					divided.Cells, cell.From = append(divided.Cells, layout.Span{From: cell.From, To: i}), i
				}
				previous = owner
			}
			divided.Cells = append(divided.Cells, cell)
		}
		out = append(out, &divided)
	}
	return out
}

func (a *arranger) fitTable(rows []*layout.Row) (table Block, misfits int) {
	spans, misfits := columns.Fit(rows)
	table.Table = true
	for i, row := range rows {
		table.Lines = append(table.Lines, a.cells(row, spans[i]))
	}
	return table, misfits
}

// arrangeBody returns the paragraphs of rows, and the tables that their alignment shows.
func (a *arranger) arrangeBody(rows []*layout.Row) (out []Block) {
	for i := 0; i < len(rows); {
		run := rows[i : i+columns.TableLength(rows[i:])]
		for len(run) > 1 && len(run[len(run)-1].Cells) < 2 {
			run = run[:len(run)-1]
		}
		if isTabular(run) {
			if table, misfits := a.fitTable(run); 4*misfits <= len(run) {
				out, i = append(out, table), i+len(run)
				continue
			}
		}
		if i == 0 || out[len(out)-1].Table || a.gapAbove(rows, i) > a.height {
			out = append(out, Block{})
		}
		last := &out[len(out)-1]
		last.Lines, i = append(last.Lines, a.cells(rows[i], rows[i].Cells)), i+1
	}
	return out
}

// isTabular reports whether rows have enough cells for a table: two wide rows, or three with several cells.
func isTabular(rows []*layout.Row) bool {
	const maxRows = 500 // limits the cost of trying each row as the first
	wide, divided := 0, 0
	for _, row := range rows {
		if len(row.Cells) >= columns.MinCells {
			wide++
		}
		if len(row.Cells) > 1 {
			divided++
		}
	}
	return (wide > 1 || divided > 2) && 3*divided >= len(rows) && len(rows) <= maxRows
}

// headingLevel returns the level of a cell in large type, or 0. Sizes are estimates, so type that is only slightly larger
// counts only in a text layer, and only for a short phrase that is not part of a sentence.
func (a *arranger) headingLevel(row *layout.Row, cell layout.Span) int {
	const slightlyLarger, larger, title = 1.2, 1.45, 1.7
	const maxWords, minConfidence = 14, 0.7
	text, words := row.TextOf(cell), cell.To-cell.From
	if words > maxWords || isVertical(row) || !value.HasLetters(text, 2) || row.ConfOf(cell) < minConfidence {
		return 0
	}
	isPhrase := 2*words <= maxWords && strings.IndexFunc(text, unicode.IsLower) != 0 && strings.TrimRight(text, ".,;") == text
	switch size := a.size(row.Tokens[cell.From:cell.To]); {
	case size >= title:
		return 1
	case size >= larger, size >= slightlyLarger && isPhrase && a.original.Source == doc.FromText:
		return 2
	}
	return 0
}

// hasHeading reports whether row has a heading. Large type beside an amount is the label of a total.
func (a *arranger) hasHeading(row *layout.Row) bool {
	isFigure := func(s layout.Span) bool { return !value.HasLetters(row.TextOf(s), 4) && value.HasDigit(row.TextOf(s)) }
	return len(row.Cells) < columns.MinCells && !slices.ContainsFunc(row.Cells, isFigure) &&
		slices.ContainsFunc(row.Cells, func(s layout.Span) bool { return a.headingLevel(row, s) > 0 })
}

// splitHeadings returns a block for each cell of row.
func (a *arranger) splitHeadings(row *layout.Row) (out []Block) {
	for i, cell := range a.cells(row, row.Cells) {
		out = append(out, Block{Heading: a.headingLevel(row, row.Cells[i]), Lines: [][]Cell{{cell}}})
	}
	return out
}

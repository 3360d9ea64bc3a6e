package structure

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Alignment holds the columns of printed rows, for readers that work row by row. Without its empty cells, a reader cannot
// tell a debit from a credit.
type Alignment struct {
	// Cells holds one span for each column of a row's table, from left to right, of which some may be empty. A false empty
	// cell misleads more than a missing one, so a row that does not clearly fit the columns is left out.
	Cells map[*layout.Row][]layout.Span
	// IsIrregular reports, by page index, whether an inferred table has empty or merged cells.
	IsIrregular map[int]bool
}

// Align returns the columns of the rows of text. It takes them from stated and ruled tables, and otherwise from white space.
func Align(text *layout.Text) Alignment {
	a := Alignment{map[*layout.Row][]layout.Span{}, map[int]bool{}}
	var previous cuts
	for _, rows := range split(text.Rows, func(a, b *layout.Row) bool { return a.Page != b.Page }) {
		page := rows[0].Page
		for _, t := range LocateTables(text, page) {
			for _, r := range t.Printed {
				if count(r.Cells, func(s layout.Span) bool { return s.To > 0 }) > 1 || r.Cells[0].To == 0 {
					a.Cells[r.Row] = r.Cells
				}
				isSparse := len(r.Row.Cells) >= MinCells && !slices.Equal(r.Cells, r.Row.Cells)
				a.IsIrregular[page] = a.IsIrregular[page] || !t.Stated && len(t.Rows) > 2 && isSparse
			}
			rows = withoutRows(rows, t.Printed)
		}
		for len(rows) > 0 {
			n := countTableRows(rows)
			previous, rows = a.alignRows(rows[:n], previous, float64(text.Heights[page])), rows[n:]
		}
	}
	return a
}

func withoutRows(rows []*layout.Row, printed []PrintedRow) []*layout.Row {
	return filter(rows, func(r *layout.Row) bool {
		_, found := slices.BinarySearchFunc(printed, r.Index, func(p PrintedRow, index int) int { return p.Row.Index - index })
		return !found
	})
}

// countTableRows returns how many of the first rows of a page belong together. A table ends before a single cell that stands
// apart or extends below several cells.
func countTableRows(rows []*layout.Row) int {
	const nearLines = 3
	last := rows[0] // the last row with several cells
	for i := 1; i < len(rows); i++ {
		row, gap := rows[i], value.Abs(rows[i].Box[1]-rows[i-1].Box[3])
		covered := count(last.Cells, func(c layout.Span) bool { return layout.InColumn(last.BoxOf(c), row.Box) })
		if len(last.Cells) < 2 || row.Index != rows[i-1].Index+1 || len(row.Cells) < 2 && (covered > 1 || gap > nearLines*last.Box.H()) {
			return i
		}
		if len(row.Cells) > 1 {
			last = row
		}
	}
	return len(rows)
}

// spacedRow is a row with its cells, which are also divided before each figure that follows more than a space.
type spacedRow struct {
	*layout.Row
	spans   []layout.Span
	phrases []line // each has one word, with the box of its span
}

func newSpacedRow(row *layout.Row) spacedRow {
	r := spacedRow{Row: row}
	for _, cell := range row.Cells {
		for i := cell.From + 1; i < cell.To; i++ {
			if t := row.Tokens[i]; value.HasDigit(t.Text) && t.Box[0]-row.Tokens[i-1].Box[2] > t.Box.H()*3/4 {
				r.spans, cell.From = append(r.spans, layout.Span{From: cell.From, To: i}), i
			}
		}
		r.spans = append(r.spans, cell)
	}
	for _, span := range r.spans {
		w := &word{}
		w.Text, w.Box = row.TextOf(span), row.BoxOf(span)
		r.phrases = append(r.phrases, line{w})
	}
	return r
}

// align returns one span of r for each column, or nil if a cell crosses a cut or two cells share a column.
func (r spacedRow) align(c cuts) []layout.Span {
	spans := make([]layout.Span, len(c)+1)
	for i, p := range r.phrases {
		k, span, slack := c.column(centreX(p[0].Box)), r.spans[i], min(p[0].Box.H(), p[0].Box.W()/2)
		switch {
		case c.column(p.left()+slack) != k || c.column(p.right()-slack) != k:
			return nil
		case spans[k].To == 0:
			spans[k] = span
		case r.Tokens[spans[k].From].Cell == r.Tokens[span.From].Cell:
			spans[k].To = span.To
		default:
			return nil
		}
	}
	return spans
}

// alignRows adds the rows that fit the columns which white space shows. Rows without headings that fit previous, the columns
// of an earlier table, continue that table. alignRows returns the columns that later rows may continue.
func (a Alignment) alignRows(rows []*layout.Row, previous cuts, height float64) cuts {
	if len(rows[0].Cells) < 2 {
		return previous
	}
	spaced, phrases := make([]spacedRow, len(rows)), make([][]line, len(rows))
	for i, row := range rows {
		spaced[i] = newSpacedRow(row)
		phrases[i] = spaced[i].phrases
	}
	wide := filter(spaced, func(r spacedRow) bool { return len(r.Cells) >= MinCells })
	misfits := func(c cuts) int { return count(wide, func(r spacedRow) bool { return r.align(c) == nil }) }
	found := findColumns(phrases, 0, height)
	if n := misfits(found); n > 0 { // the rows with the most cells may agree among themselves
		most := len(slices.MaxFunc(phrases, func(a, b []line) int { return len(a) - len(b) }))
		if other := findColumns(filter(phrases, func(p []line) bool { return 3*len(p) > 2*most }), 0, height); misfits(other) < n {
			found = other
		}
	}
	switch {
	case len(wide) > 0 && len(found) < len(previous) && 2*(len(found)+1) >= len(previous) && value.HasDigit(wide[0].Text) && misfits(previous) == 0:
		found = previous
	case 3*misfits(found) > len(wide): // a form, or several tables
		found = nil
	}
	for _, r := range spaced {
		spans := r.align(found)
		if len(found) == 0 || spans != nil && spans[0].To == len(r.Tokens) && spans[0].From == 0 {
			spans = nil
		}
		if spans != nil {
			a.Cells[r.Row] = spans
		}
		if len(rows) > 2 && len(r.Cells) >= MinCells && !slices.Equal(spans, r.Cells) {
			a.IsIrregular[r.Page] = true
		}
	}
	if len(found) >= len(previous) || len(found)+1 >= MinCells && !value.HasDigit(rows[0].Text) {
		return found
	}
	return previous
}

package coverage

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file describes how the rows that a table lacks compare with its records.

// maxNearbyLines is the greatest distance from a table at which a line counts as nearby.
const maxNearbyLines = 8

// addNearby adds l, a line without a record, to the report if it is in or near the table.
func (c *checker) addNearby(at surroundings, l *line) {
	end := at.lastLine()
	if at.isAbove {
		end = at.lines[0]
	}
	lines := value.Abs(l.Index - end.Index)
	columns := count(l.free, func(p phrase) bool {
		col, _ := at.nearestColumn(p.box)
		return col != nil || p.at.Table != nil && c.ownColumns[&p.at.Table.Columns[p.at.Column]]
	})
	isInTable := slices.ContainsFunc(l.free, func(p phrase) bool { return c.ownTables[p.at.Table] })
	if columns == 0 || !isInTable && !at.isInside && lines > maxNearbyLines {
		return
	}
	f, height := c.newLineFinding(at.block, l, []*line{l}), max(l.Box.H(), end.Box.H(), c.text.Heights[l.Page])
	f.Columns = columns
	f.IsWithin = at.isInside || c.ownTables[l.free[0].at.Table] && l.free[0].isIn(structure.RowData)
	if lines == 1 && l.Page == end.Page {
		f.IsWithin = f.IsWithin || 4*l.distanceTo(end) <= 9*height
		f.IsAtEnd = l.distanceTo(end) <= cmp.Or(at.pitch, 3*height)+height/4
	}
	c.report.Nearby = append(c.report.Nearby, f)
}

// distanceTo returns the vertical distance between the middles of l and o.
func (l *line) distanceTo(o *line) int { return value.Abs(l.Box[1]+l.Box[3]-o.Box[1]-o.Box[3]) / 2 }

// newRowFinding describes a row of a table from which no cell was returned.
func (c *checker) newRowFinding(row *structure.Row) Finding {
	f := c.newFinding(row.Page, row.Box, row.Text())
	if lines := c.linesOf[row]; len(lines) > 0 {
		f.Line = lines[0].Index
		f.Cells = count(row.Cells, func(cell structure.TableCell) bool { return value.HasAlnum(cell.Text) })
	}
	f.IsPartial = f.Cells < 2
	return f
}

// newLineFinding describes l, and compares the lines of its row with the columns that two thirds of b's records fill.
func (c *checker) newLineFinding(b *block, l *line, row []*line) Finding {
	f := c.newFinding(l.Page, l.Box, l.Text)
	usual, marked, lacking := 0, 0, 0
	for _, col := range b.columns {
		if 3*len(col.cells) < 2*b.records {
			continue
		}
		usual++
		words := c.wordsInColumn(col, row)
		hasText := 3*col.figures <= 2*len(col.cells)
		isLike := func(text string) bool { return value.HasDigit(text) || hasText && value.HasAlnum(text) }
		switch {
		case slices.ContainsFunc(words, isLike):
			f.Cells++
		case len(words) > 0 && count(words, isPlaceholder) == len(words):
			marked++
		case len(col.cells) == b.records:
			lacking++
		}
	}
	f.Line = l.Index
	f.IsPartial = f.Cells < 2 || 2*(f.Cells+marked) <= usual || lacking > 1 || lacking == 1 && f.Cells < minDistinctCells
	return f
}

// isPlaceholder reports whether text stands for no value, as a dash or "n/a" does.
func isPlaceholder(text string) bool {
	return !value.HasLetters(text, 3) || locale.Is("empty cells", text)
}

// wordsInColumn returns the words of lines in col.
func (c *checker) wordsInColumn(col *column, lines []*line) (words []string) {
	printed := col.cells[len(col.cells)/2].printed
	isInColumn := func(page int, t *layout.Token) bool {
		if at, _ := c.tables.At(page, t.Box); at.Table != nil && printed == &at.Table.Columns[at.Column] {
			return true
		}
		return 2*col.overlaps(t.Box) >= len(col.cells)
	}
	for _, l := range lines {
		for i := range l.Tokens {
			if isInColumn(l.Page, &l.Tokens[i]) {
				words = append(words, l.Tokens[i].Text)
			}
		}
	}
	return words
}

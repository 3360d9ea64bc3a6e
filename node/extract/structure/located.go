package structure

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file relates tables to the rows and tokens of package layout, which the extraction rules work on.

// PageRows returns the rows of the page of text that has the given index.
func PageRows(text *layout.Text, page int) []*layout.Row {
	find := func(page int) int {
		i, _ := slices.BinarySearchFunc(text.Rows, page, func(r *layout.Row, page int) int { return r.Page - page })
		return i
	}
	return text.Rows[find(page):find(page+1)]
}

type pageKey struct{}

// noBlocks is the arrangement of all pages without words.
var noBlocks = &arrangedPage{}

// arrangeCached returns the blocks of the page of text that has the given index.
func arrangeCached(text *layout.Text, page int) *arrangedPage {
	rows := PageRows(text, page)
	if len(rows) == 0 {
		return noBlocks
	}
	return layout.Cached(rows[0], pageKey{}, func() *arrangedPage { return arrangePage(text.Pages[page], nil) })
}

// PageTables is like Tables for the page of text that has the given index. The result is cached, and must not be modified.
func PageTables(text *layout.Text, page int) []Block {
	return filter(arrangeCached(text, page).blocks, func(b Block) bool { return b.Kind == doc.BlockTable })
}

// LocatedTable is a table with the printed rows that it consists of.
type LocatedTable struct {
	Block
	Printed []PrintedRow // from top to bottom

	isReversed bool // the columns of Block run from right to left
}

// PrintedRow is a printed line of a table.
type PrintedRow struct {
	Row   *layout.Row
	Entry int           // the index in Block.Rows of the row that the line is part of
	Cells []layout.Span // one for each column, from left to right
}

// LocateTables returns the tables whose columns the file states or ruling lines divide, on the page of text that has the
// given index. Printed rows that have text outside the table are left out.
func LocateTables(text *layout.Text, page int) (tables []LocatedTable) {
	if p := text.Pages[page]; p.Blocks == nil && !slices.ContainsFunc(p.Rulings, isVertical) {
		return nil
	}
	for _, b := range PageTables(text, page) {
		if !b.Stated && !b.Ruled || len(b.Rows[0]) < 2 || b.isListed() {
			continue
		}
		t, entry := LocatedTable{Block: b}, 0
		last := columnBox(b.Rows, len(b.Rows[0])-1)
		t.isReversed = !last.Empty() && last[0] < columnBox(b.Rows, 0)[0]
		for _, row := range PageRows(text, page) {
			if !row.Box.Overlaps(b.Box) {
				continue
			}
			for entry+1 < len(b.Rows) && !reaches(b.Rows[entry], centreY(row.Box)) {
				entry++
			}
			if spans := locateCells(row, b.cellsAt(entry)); spans != nil && (b.Stated || !joinsCells(row, spans)) {
				if t.isReversed {
					slices.Reverse(spans)
				}
				t.Printed = append(t.Printed, PrintedRow{row, entry, spans})
			}
		}
		tables = append(tables, t)
	}
	return tables
}

// isListed reports whether the cells of a row are printed below each other, because b is too wide for a page.
func (b Block) isListed() bool {
	return b.Stated && slices.ContainsFunc(b.Rows, func(row []Cell) bool {
		cells := filter(row, func(c Cell) bool { return !c.Box.Empty() })
		return len(cells) >= MinCells && len(split(cells, func(a, b Cell) bool { return b.Box[1] >= a.Box[3] })) == len(cells)
	})
}

// cellsAt returns the cells of row i of b, with the merged cells of an inferred table that extend into that row.
func (b Block) cellsAt(i int) []Cell {
	if !b.RuledRows {
		return b.Rows[i]
	}
	cells := slices.Clone(b.Rows[i])
	for n, row := range b.Rows[:i] {
		for k := range row {
			if n+row[k].Rows > i {
				cells[k] = row[k]
			}
		}
	}
	return cells
}

// joinsCells reports whether one of spans has a wide gap before a figure, so that rulings do not divide all columns of row.
func joinsCells(row *layout.Row, spans []layout.Span) bool {
	return slices.ContainsFunc(spans, func(s layout.Span) bool {
		if s.To == 0 {
			return false
		}
		first, last := row.CellOf(s.From), row.CellOf(s.To-1)
		return first != last && !isCurrencySign(row.TextOf(first)) && value.HasDigit(row.TextOf(last))
	})
}

// reaches reports whether one of cells that is not merged with a cell below it extends down to y.
func reaches(cells []Cell, y int) bool {
	return slices.ContainsFunc(cells, func(c Cell) bool { return c.Rows < 2 && c.Box[3] > y })
}

// locateCells returns the tokens of row that lie in each of cells, or nil unless all tokens lie in cells.
func locateCells(row *layout.Row, cells []Cell) []layout.Span {
	spans := make([]layout.Span, len(cells))
	for i, token := range row.Tokens {
		k := slices.IndexFunc(cells, func(c Cell) bool { return holdsCentre(c.Box, token.Box) })
		if k < 0 || spans[k].To != 0 && spans[k].To != i {
			return nil
		}
		if spans[k].To == 0 {
			spans[k].From = i
		}
		spans[k].To = i + 1
	}
	return spans
}

package grid

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file uses the cells of a table that the file states or that ruling lines divide. If a reading has neither,
// its columns come from the headings.

// knownTable is a table whose cells are known.
type knownTable struct {
	columns   []doc.Box // each encloses the cells of one column, except merged cells
	box       doc.Box
	isStated  bool
	continues bool // the file states that it continues the table on the previous page
}

// knownRow is a printed row of a knownTable.
type knownRow struct {
	table *knownTable
	entry int           // the table row that it is part of
	cells []layout.Span // by column of the table
	// isMerged reports by column whether the cell extends over several columns.
	isMerged []bool
}

// knownRow returns row as part of a table whose cells are known, or nil.
func (f *Finder) knownRow(row *layout.Row) *knownRow {
	known, ok := f.known[row.Page]
	if !ok {
		known = locateRows(f.text, row.Page)
		f.known[row.Page] = known
	}
	return known[row.Index]
}

// locateRows returns the known rows on the page of text with the given index, by their index.
func locateRows(text *layout.Text, page int) map[int]*knownRow {
	out := map[int]*knownRow{}
	for _, t := range structure.LocateTables(text, page) {
		n := len(t.Rows[0])
		table := &knownTable{columns: make([]doc.Box, n), box: t.Box, isStated: t.Stated, continues: t.Continued}
		for _, p := range t.Printed {
			known := &knownRow{table: table, entry: p.Entry, cells: p.Cells, isMerged: make([]bool, n)}
			for k, at := range p.Cells {
				box := p.Row.BoxOf(at)
				known.isMerged[k] = slices.ContainsFunc(t.Rows[p.Entry], func(c structure.Cell) bool { return c.Columns > 1 && c.Box.Overlaps(box) })
				if !known.isMerged[k] {
					table.columns[k] = table.columns[k].Union(box)
				}
			}
			out[p.Row.Index] = known
		}
	}
	return out
}

// cellsOf returns the cells of row, divided further where a known cell begins.
func (f *Finder) cellsOf(row *layout.Row) []layout.Span {
	known := f.knownRow(row)
	if known == nil {
		return row.Cells
	}
	var out []layout.Span
	for _, at := range known.cells {
		out = append(out, cellsWithin(row, at)...)
	}
	slices.SortFunc(out, func(a, b layout.Span) int { return a.From - b.From })
	return out
}

// cellsWithin returns the parts of the cells of row that lie in at.
func cellsWithin(row *layout.Row, at layout.Span) (out []layout.Span) {
	for _, c := range row.Cells {
		if c.Overlaps(at) {
			out = append(out, layout.Span{From: max(c.From, at.From), To: min(c.To, at.To)})
		}
	}
	return out
}

// fitKnown finds the known table that the header is part of, and the heading of each of its columns.
func (h *Header) fitKnown() {
	h.table, h.owners = nil, nil
	if h.Last < 0 || h.Last >= len(h.finder.text.Rows) {
		return
	}
	known := h.finder.knownRow(h.finder.text.Rows[h.Last])
	if known == nil {
		return
	}
	h.table = known.table
	for _, box := range h.table.columns {
		isAbove := func(c Column) bool { return layout.InColumn(c.Box, box) }
		owner := slices.IndexFunc(h.Columns, isAbove)
		if count(h.Columns, isAbove) != 1 || count(h.table.columns, func(b doc.Box) bool { return layout.InColumn(h.Columns[owner].Box, b) }) > 1 {
			owner = -1
		}
		h.owners = append(h.owners, owner)
	}
}

// rowOfTable returns row as a row of the header's known table, also where that continues on a later page, or nil.
func (h *Header) rowOfTable(row *layout.Row) *knownRow {
	if h.table == nil {
		return nil
	}
	known := h.finder.knownRow(row)
	if known == nil || known.table != h.table && (!known.table.continues || len(known.cells) != len(h.owners)) {
		return nil
	}
	return known
}

// splitKnown adds the known cells of a row to line. Cells without exactly one heading are divided by their position.
func (h *Header) splitKnown(known *knownRow, line Line) {
	for k, at := range known.cells {
		for _, cell := range cellsWithin(line.Row, at) {
			if owner := h.owners[k]; owner >= 0 && !known.isMerged[k] {
				line.Cells[owner] = append(line.Cells[owner], Piece(line.Row, cell.From, cell.To))
			} else {
				h.distribute(cell, line)
			}
		}
	}
}

// IsOutside reports whether row lies below the known table that the header is part of, on the same page. Call it
// after Fit.
func (h *Header) IsOutside(row *layout.Row) bool {
	if h.table == nil || row.Page != h.Page {
		return false
	}
	hasBody := h.table.box[3] > h.finder.text.Rows[h.Last].Box[3]+h.height()/2 // lines may divide the headings alone
	return hasBody && row.Box[1] >= h.table.box[3]
}

// Separates reports whether the file states that the rows above and below are in different rows of the table, or a
// ruling line runs between them across most of the table. Call it after Fit.
func (h *Header) Separates(above, below *layout.Row) bool {
	if a, b := h.rowOfTable(above), h.rowOfTable(below); a != nil && b != nil && a.table.isStated {
		return a.table != b.table || a.entry != b.entry
	}
	left, right := h.Columns[0].Box[0], h.Columns[len(h.Columns)-1].Box[2]
	top, bottom := (above.Box[1]+above.Box[3])/2, (below.Box[1]+below.Box[3])/2
	return above.Page == below.Page && slices.ContainsFunc(h.finder.text.Pages[above.Page].Rulings, func(line doc.Box) bool {
		return line[1] > top && line[3] < bottom && 3*(min(line[2], right)-max(line[0], left)) > 2*(right-left)
	})
}

package pages

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

// linesAboveTable is the number of lines above the first row that are searched for an omitted row.
const linesAboveTable = 2

// hasGaps reports whether a model may have omitted a row or a cell of the table whose cells are at rows. In and around
// the table, a line looks like a row if it fills two of the columns. Further away, it must fill all of them.
func (f *Finder) hasGaps(rows [][]*Location) bool {
	columns, occupied := sampleColumns(rows), map[int]bool{}
	first, last := len(f.text.Rows), -1
	for _, row := range rows {
		if f.omitsCell(row, columns) {
			return true
		}
		for _, at := range row {
			for i := 0; at != nil && f.isWithin(at.Row+i, *at); i++ {
				occupied[at.Row+i], first, last = true, min(first, at.Row), max(last, at.Row+i)
			}
		}
	}
	if columns = slices.DeleteFunc(columns, func(at *Location) bool { return at == nil }); len(columns) == 0 {
		return true
	}
	for _, line := range f.text.Rows {
		isHeading := first > 0 && line.Text == f.text.Rows[first-1].Text && !value.HasDigit(line.Text) // repeated on each page
		needed := max(len(columns), 2)
		if line.Index >= first-linesAboveTable && line.Index <= last+continuationLines {
			needed = min(len(columns), 2)
		}
		if !occupied[line.Index] && !isHeading && f.countFilled(line, columns) >= needed {
			return true
		}
	}
	return false
}

// sampleColumns returns the first located cell of each column, or nil for a column without one.
func sampleColumns(rows [][]*Location) (columns []*Location) {
	for _, row := range slices.Backward(rows) {
		if columns == nil {
			columns = make([]*Location, len(row))
		}
		for c, at := range row {
			if at != nil {
				columns[c] = at
			}
		}
	}
	return columns
}

// isWithin reports whether a line is one of the lines of the text at p.
func (f *Finder) isWithin(line int, p Location) bool {
	if line >= len(f.text.Rows) {
		return false
	}
	rw := f.text.Rows[line]
	return line == p.Row || rw.Page == p.Page && (rw.Box[1]+rw.Box[3])/2 < p.Box[3]
}

// omitsCell reports whether the line of a row has further text in a column in which the row has no location.
func (f *Finder) omitsCell(row, columns []*Location) bool {
	index := firstRow(row, len(f.text.Rows))
	for c, at := range row {
		if at != nil || columns[c] == nil || index == len(f.text.Rows) {
			continue
		}
		box, found := f.cellInColumn(f.text.Rows[index], *columns[c])
		if found && !slices.ContainsFunc(row, func(o *Location) bool { return o != nil && o.Box.Overlaps(box) }) {
			return true
		}
	}
	return false
}

// countFilled returns the number of columns in which a line has a cell. A line without digits fills no table that has
// them.
func (f *Finder) countFilled(line *layout.Row, columns []*Location) (n int) {
	for _, sample := range columns {
		if value.HasDigit(sample.Raw) && !value.HasDigit(line.Text) {
			return 0
		}
		if _, found := f.cellInColumn(line, *sample); found {
			n++
		}
	}
	return n
}

// cellInColumn returns the box of the cell of a line that is aligned with sample.
func (f *Finder) cellInColumn(line *layout.Row, sample Location) (doc.Box, bool) {
	edges := columnEdges{sample.Box[0], sample.Box[2], (sample.Box[0] + sample.Box[2]) / 2}
	for _, cell := range line.Cells {
		if box := line.BoxOf(cell); edges.distance(Location{Box: box}) <= f.text.Heights[line.Page] && value.HasAlnum(line.TextOf(cell)) {
			return box, true
		}
	}
	return doc.Box{}, false
}

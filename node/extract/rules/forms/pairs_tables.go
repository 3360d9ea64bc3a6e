package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

const (
	minTableCells = 3 // columns that distinguish a table from a list of labels and values
	minTableRows  = 3
	maxRowsInCell = 4 // rows from one entry of a table to the next, if its cells wrap
)

// takeTable records the table of which header is the first row, and reports whether there is one.
func (f *pairFinder) takeTable(header *layout.Row) bool {
	cells := f.freeCells(header)
	if len(cells) < minTableCells || len(cells) < len(header.Cells) || f.continuesPairs(header) || !isHeaderRow(header) ||
		slices.ContainsFunc(cells, func(l line) bool { return !mayBeColumnTitle(l) }) {
		return false
	}
	rows, last := []*layout.Row{header}, header
	for _, row := range f.text.Below(header, len(f.text.Rows)) {
		gap, h := float64(row.Box[1]-last.Box[3]), float64(f.text.Heights[row.Page])
		isEntry := len(row.Cells) >= minTableCells && slices.ContainsFunc(row.Cells, func(c layout.Span) bool { return isFigure(row.TextOf(c)) })
		if isEntry && gap <= maxValueDistanceBelow*h && !hasColonLabel(row) {
			rows = append(rows, row)
		} else if len(row.Cells) > 1 || gap > wrapGap*h { // otherwise a cell wraps
			break
		}
		last = row
	}
	if len(rows) < minTableRows { // a single entry is read as values below their labels
		return false
	}
	for _, row := range f.text.Rows[header.Index : last.Index+1] {
		f.takeRow(row)
	}
	f.tables = append(f.tables, rows)
	return true
}

func (f *pairFinder) takeRow(row *layout.Row) {
	for _, cell := range row.Cells {
		f.used[line{row, cell}] = true
	}
}

// continuesPairs reports whether row directly follows a row of several pairs, and has as many cells.
func (f *pairFinder) continuesPairs(row *layout.Row) bool {
	if len(f.pairs) == 0 {
		return false
	}
	last := f.pairs[len(f.pairs)-1]
	above := last.label[0].row
	return last.IsOneLine() && above.Index == row.Index-1 && len(above.Cells) == len(row.Cells) && len(row.Cells)%2 == 0 &&
		above.Page == row.Page && row.Box[1]-above.Box[3] <= f.text.Heights[row.Page]
}

// gridRows marks, by index, the rows of tables that are recognised by their entries alone, including the header rows.
// An entry has two figures side by side, which a list of labels and values never has.
func gridRows(text *layout.Text) []bool {
	grid := make([]bool, len(text.Rows))
	var entries []int
	flush := func() {
		if len(entries) >= minTableRows {
			top := entries[0]
			for top > max(0, entries[0]-maxRowsInCell) && isHeaderRow(text.Rows[top-1]) {
				top--
			}
			for i := top; i <= entries[len(entries)-1]; i++ {
				grid[i] = !hasColonLabel(text.Rows[i])
			}
		}
		entries = nil
	}
	for _, row := range text.Rows {
		if n := len(entries); n > 0 && (row.Index-entries[n-1] > maxRowsInCell || isLabelRow(row)) {
			flush()
		}
		if len(row.Cells) >= minTableCells && hasAdjacentFigures(row) && !hasColonLabel(row) {
			entries = append(entries, row.Index)
		}
	}
	flush()
	return grid
}

// mayBeColumnTitle is like mayBeLabel, but allows one digit, as in "CO2 (ppm)".
func mayBeColumnTitle(l line) bool {
	digits, letters := value.Counts(l.text())
	return mayBeLabel(l) || digits == 1 && letters > 1 && l.at.To-l.at.From <= maxLineWords
}

func hasColonLabel(row *layout.Row) bool {
	return slices.ContainsFunc(row.Cells, func(c layout.Span) bool { return containsLabel(line{row, c}) })
}

func hasAdjacentFigures(row *layout.Row) bool {
	for i := 1; i < len(row.Cells); i++ {
		if isFigure(row.TextOf(row.Cells[i-1])) && isFigure(row.TextOf(row.Cells[i])) {
			return true
		}
	}
	return false
}

// isLabelRow reports whether row is a line of labels, as a boxed form has between two lines of values.
func isLabelRow(row *layout.Row) bool {
	return len(row.Cells) >= minTableCells && !slices.ContainsFunc(row.Cells, func(c layout.Span) bool { return !mayBeLabel(line{row, c}) })
}

func isHeaderRow(row *layout.Row) bool {
	return len(row.Cells) > 1 && !strings.Contains(row.Text, ":") && !slices.ContainsFunc(row.Cells, func(c layout.Span) bool { return isFigure(row.TextOf(c)) })
}

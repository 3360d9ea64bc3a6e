package forms

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/find/grid"
	"github.com/recto-edge/recto/internal/extract/find/page"
	"github.com/recto-edge/recto/internal/extract/find/validate"
	"github.com/recto-edge/recto/node/doc"
)

// This file finds a table by its known headings: the goods of orders and delivery notes, and the tables that package
// structure does not recognise from white space alone. table_read.go reads all other tables.

// column is a printed table column, and the column of the document type that it maps to.
type column struct {
	grid.Column
	spec int    // index in the type's columns, or -1
	unit string // unit named in the heading

	isGuessed bool // mapped because it was left over, and not by its heading
}

// table is the header of a printed table, with its columns mapped to the document type.
type table struct {
	*grid.Header
	columns []column
	known   *knownCells // may be nil
	left    *leftOut
}

// newTable maps the columns of h, which may be nil.
func newTable(h *grid.Header) table {
	t := table{Header: h, left: &leftOut{}}
	if h == nil {
		return t
	}
	for k, spec := range h.Assign() {
		t.columns = append(t.columns, newColumn(h.Columns[k], spec))
	}
	return t
}

// newColumn returns the printed column, mapped to the defined column with the index spec.
func newColumn(printed grid.Column, spec int) column {
	c := column{Column: printed, spec: spec}
	for _, text := range c.Lines {
		c.unit = cmp.Or(c.unit, value.UnitFromLabel(text))
	}
	return c
}

// countMapped returns how many of columns are mapped to a column of the document type.
func countMapped(columns []column) int {
	return count(columns, func(c column) bool { return c.spec >= 0 })
}

// hasColumn reports whether one of columns is mapped to the column at specIndex of the table's definition.
func hasColumn(columns []column, specIndex int) bool {
	return slices.ContainsFunc(columns, func(c column) bool { return c.spec == specIndex })
}

// isFigureColumn reports whether the printed table column c holds figures, such as amounts or dates, instead of
// text. spec is the table's definition. The result is false if c is not mapped to any column of spec.
func (c column) isFigureColumn(spec doc.FieldSpec) bool {
	return c.spec >= 0 && !isTextType(spec.Columns[c.spec].Type)
}

// anyFilledColumn reports whether match returns true for the index of any non-empty column. parts holds the text
// of a table row, by column.
func anyFilledColumn(parts [][]line, match func(c int) bool) bool {
	for c := range parts {
		if len(parts[c]) > 0 && match(c) {
			return true
		}
	}
	return false
}

const (
	maxRowGap        = 4.5 // maximum word heights between two rows
	maxEntryGap      = 10  // the same between two rows that are alike, as entries with images are
	maxRowsSkipped   = 2   // rows below a subtotal in which the table may continue
	maxTableOverhang = 4   // text heights beyond the last heading where the table ends
	innerGapRatio    = 0.7 // maximum line gap within a row, relative to the gap above the row
	minLineOverlap   = 0.1 // overlap, in word heights, of a cell centred beside a two-line cell
	maxRowChars      = 400 // a row with more characters is running text
	maxCellLineWords = 7   // a line across columns with more words is running text
)

// startsWithTotalWord reports whether the first cell of row is just a word for "total" or "subtotal".
func startsWithTotalWord(row *layout.Row) bool {
	return locale.Is("sums", row.TextOf(row.Cells[0])) || locale.Is("subtotals", row.TextOf(row.Cells[0]))
}

// qualifiedTotal matches a cell such as "Total materials". An item's name can start in the same way, but an item's
// row has all its cells.
var qualifiedTotal = locale.NewPattern(`(?i)^\W*(?:{sums}|{subtotals})\b[^0-9]{0,30}$`)

// Goods returns the line items of a built-in order or delivery note, which may have no prices. Like package items,
// it finds them by their known headings. The field has no rows if there are none.
func (r Reader) Goods(spec doc.FieldSpec) (doc.Field, []doc.Warning) {
	rows, _ := r.readTables(spec)
	if f, ok := validate.Table(spec, rows, "table", validate.CellSure); ok {
		return f, nil
	}
	return r.Table(spec, nil)
}

// readTables returns the rows below the headers that best match spec, and those headers.
func (r Reader) readTables(spec doc.FieldSpec) (all [][]doc.Field, headers []table) {
	finder := grid.NewFinder(r.Page.Layout, r.Page.Hints, spec.Columns)
	best, consumed := 0, 0 // the rank of the best header, and the end of its rows
	for i := 0; i < len(r.Page.Layout.Rows); i++ {
		t := newTable(finder.HeaderAt(r.Page.Layout.Rows[i]))
		pair, both := r.twoRowHeaderAt(finder, i)
		n := max(countMapped(t.columns), both)
		if n < min(2, len(spec.Columns)) || n == 0 || r.isExcluded(spec, t, i) {
			continue
		}
		if countMapped(t.columns) > 1 {
			mapRemainingColumns(spec, t.columns)
		}
		rank := n + quantityBonus(spec, slices.Concat(t.columns, pair[0].columns, pair[1].columns))
		if rank < best || rank == best && i < consumed {
			continue
		}
		if t.Header != nil {
			t.known = findKnownCells(r.Page.Layout, t)
		}
		var rows [][]doc.Field
		var next int
		if both == n {
			rows, next = r.readTwoRowEntries(spec, pair, i+1)
		}
		if len(rows) == 0 && t.Header != nil {
			rows, next = r.readTableRows(spec, t, finder)
		} else {
			t = pair[0]
		}
		if len(rows) > 0 && rank > best { // a better header than the earlier ones
			best, all, headers = rank, nil, nil
		}
		if len(rows) > 0 {
			headers = append(headers, t)
		}
		if all, consumed = append(all, rows...), max(consumed, next); rank > n || !hasQuantities(spec) {
			i = max(next-1, i) // otherwise the rows may include the real header
		}
	}
	return all, headers
}

// fitColumns sets the edges of the columns of t from the rows below its header.
func (r Reader) fitColumns(spec doc.FieldSpec, t table) {
	last := r.Page.Layout.Rows[t.Last]
	rows := r.Page.Layout.Below(last, grid.MaxSampleRows)
	for i, row := range rows {
		if !r.isCloseBelow(last, last.Box, row, maxRowGap) || i > 0 && r.endsTable(spec, t, row, len(t.columns)) {
			rows = rows[:i]
			break
		}
		last = row
	}
	t.Fit(rows, func(row *layout.Row) bool { return len(row.Cells) > 1 || grid.CountFigures(row) > 1 })
}

// readTableRows reads the rows below the header t, also on the following pages, and returns the cells of each. spec is the
// table's definition. next is the index of the first row after the table.
func (r Reader) readTableRows(spec doc.FieldSpec, t table, finder *grid.Finder) (out [][]doc.Field, next int) {
	r.fitColumns(spec, t)
	for head, from := r.Page.Layout.Rows[t.Last], t.Last+1; ; from = head.Index {
		rows, entry, end := r.readEntries(spec, t, head, from)
		if out, head = append(out, rows...), r.entryOnNextPage(spec, t, finder, entry, end); head == nil {
			return t.dropTitleRows(out), end
		}
	}
}

// readEntries reads the entries of the table t on the page of head, from the row with the index from on. head is the row
// above that row, or that row itself. entry is the first line of the last entry, and next is as for readTableRows.
func (r Reader) readEntries(spec doc.FieldSpec, t table, head *layout.Row, from int) (out [][]doc.Field, entry *layout.Row, next int) {
	columns, h := t.columns, float64(r.Page.Layout.Heights[head.Page])
	last := head.Box
	var cells [][]line           // the current table row, by column
	maxCells, gapAbove := 0, 0.0 // most cells in a row so far; gap above the current row
	flush := func() {
		row := r.parseRowCells(spec, columns, cells)
		if r.reportUnparsed(spec, t, cells, row); len(row) > 0 {
			out, maxCells = append(out, row), max(maxCells, len(row))
		}
		cells = nil
	}
	for next = from; next < len(r.Page.Layout.Rows); next++ {
		row := r.Page.Layout.Rows[next]
		gap := float64(row.Box[1] - last[3])
		parts := t.split(row)
		if row.Page == head.Page && !anyFilledColumn(parts, func(c int) bool { return columns[c].spec >= 0 }) {
			continue // text beside the table
		}
		isSameEntry, isNewEntry := t.known.compareEntries(entry, row)
		if isSameEntry && cells != nil {
			cells, last = appendCells(cells, parts), row.Box
			continue
		}
		isAlike := isNewEntry || entry != nil && r.isCloseBelow(head, last, row, maxEntryGap) && t.isAlike(spec, entry, row)
		if !r.isCloseBelow(head, last, row, maxRowGap) && !isAlike || r.isExcludingTitle(spec, t, row) {
			break
		}
		ends := r.endsTable(spec, t, row, maxCells)
		// A lone phrase that stands a line further away than the entries do is the heading of what follows the table.
		isHeading := maxCells > 1 && !isNewEntry && len(row.Cells) == 1 && !value.HasDigit(row.Text) && gap > gapAbove+h
		if (ends || isHeading) && !r.tableContinues(spec, t, next, max(maxCells, countFilledCells(cells))) ||
			!ends && len(columns) > 1 && gap >= lineGap*h && isLabelledLine(row) {
			break
		}
		// Two lines with figures in the same column are separate rows. Otherwise a line continues the row above if
		// it has fewer cells or overlaps that row vertically.
		twice := cells != nil && anyFilledColumn(parts, func(c int) bool { return len(cells[c]) > 0 && columns[c].isFigureColumn(spec) })
		shorter := countFilledCells(parts) < countFilledCells(cells) && !anyFilledColumn(parts, func(c int) bool { return len(cells[c]) == 0 })
		switch {
		case ends:
			flush() // a subtotal or section title ends the current row
			t.left.skipped.Add(r.Page.PageNumber(row.Page), row.Text)
		case !isNewEntry && cells != nil && gap < lineGap*h && gap < innerGapRatio*gapAbove && r.cellStartsAbove(spec, columns, cells, parts, next),
			!isNewEntry && cells != nil && !twice && (gap < lineGap*h && shorter || gap < -minLineOverlap*h):
			cells = appendCells(cells, parts)
		default:
			flush()
			cells, gapAbove, entry = parts, gap, row
		}
		last = row.Box
	}
	flush()
	return out, entry, next
}

// isAlike reports whether the rows a and b have aligned cells, and a figure in one of the table's columns of figures.
func (t table) isAlike(spec doc.FieldSpec, a, b *layout.Row) bool {
	parts := t.split(b)
	return hasAlignedCells(a, b) &&
		anyFilledColumn(parts, func(c int) bool { return t.columns[c].isFigureColumn(spec) && isFigure(parts[c][0].text()) })
}

// isLabelledLine reports whether row is just a label and its value: "Next visit: 3 May".
func isLabelledLine(row *layout.Row) bool {
	first := row.Tokens[:min(len(row.Tokens), maxInlineLabelWords)]
	i := slices.IndexFunc(first, func(t layout.Token) bool { return strings.HasSuffix(t.Text, ":") })
	return len(row.Cells) == 1 && i >= 0 && i+1 < len(row.Tokens)
}

func isTextType(t doc.FieldType) bool { return t == doc.Text || t == doc.Name || t == doc.Address }

// tableContinues reports whether a table has more entries below the subtotal or section title at rowIndex.
// maxCells is the largest number of cells in any entry so far. The table continues if one of the next rows has at
// least two thirds of that number of cells.
func (r Reader) tableContinues(spec doc.FieldSpec, t table, rowIndex, maxCells int) bool {
	if maxCells < 2 {
		return false
	}
	for _, next := range r.Page.Layout.Below(r.Page.Layout.Rows[rowIndex], maxRowsSkipped) {
		if len(next.Cells) > 2 && !value.HasDigit(next.Text) {
			return false // the header of another table
		}
		if !r.endsTable(spec, t, next, maxCells) && len(r.parseRowCells(spec, t.columns, t.split(next))) >= max(2, maxCells*2/3) {
			return true
		}
	}
	return false
}

// endsTable reports whether row marks the end of a table because it is a form label, a total or running text. spec
// and t describe the table. maxCells is the largest number of cells in any of its rows so far.
func (r Reader) endsTable(spec doc.FieldSpec, t table, row *layout.Row, maxCells int) bool {
	first, columns := row.Cells[0], t.columns
	isTotal := startsWithTotalWord(row) && (len(row.Cells) < len(columns) || hasQuantities(spec)) ||
		len(row.Cells) < maxCells && slices.ContainsFunc(row.Cells, func(c layout.Span) bool { return qualifiedTotal.MatchString(row.TextOf(c)) })
	if isTotal || strings.HasSuffix(row.TextOf(first), ":") {
		return true
	}
	if len(row.Cells) == 1 && len(columns) > 1 && !t.IsSpacedEntry(row) &&
		(row.Box[0] < columns[0].Box[0]-r.Page.Layout.Heights[row.Page] || len(row.Tokens) > maxCellLineWords && row.Box[2] > columns[1].Box[2]) {
		return true
	}
	return slices.ContainsFunc(r.Page.LabelsOnRow(row), func(m page.LabelMatch) bool {
		f := r.Page.Fields[m.Field]
		return f.Name != spec.Name && m.Sim == 1 && m.At.From == first.From && (m.Edge || len(row.Cells) < len(columns))
	})
}

// cellsUnder returns the cells of row that overlap box horizontally.
func cellsUnder(row *layout.Row, box doc.Box) []layout.Span {
	return slices.DeleteFunc(slices.Clone(row.Cells), func(c layout.Span) bool { return !layout.InColumn(row.BoxOf(c), box) })
}

// appendCells appends the text of a further line to that of cells. Both hold text by column.
func appendCells(cells, parts [][]line) [][]line {
	for c := range parts {
		cells[c] = append(cells[c], parts[c]...)
	}
	return cells
}

// countFilledCells returns the number of non-empty columns in parts, which holds the text of a table row by
// column.
func countFilledCells(parts [][]line) int {
	return count(parts, func(p []line) bool { return len(p) > 0 })
}

// count returns the number of elements of list for which match returns true.
func count[T any](list []T, match func(T) bool) (n int) {
	for _, x := range list {
		if match(x) {
			n++
		}
	}
	return n
}

// split distributes the text of row over the columns, apart from the text beside the table.
func (t table) split(row *layout.Row) [][]line {
	if parts, ok := t.known.split(row); ok {
		return parts
	}
	out, last := make([][]line, len(t.columns)), len(t.columns)-1
	var left []line
	for c, pieces := range t.Split(row).Cells {
		for _, p := range pieces {
			switch b := row.BoxOf(row.CellOf(p.At.From)); {
			case b[2] < t.columns[0].Box[0]-b.H():
				left = append(left, line{row, p.At})
			case b[0] <= t.columns[last].Box[2]+maxTableOverhang*b.H() || c < last || len(pieces) == 1 && countFilledCells(out) == last && last > 0:
				out[c] = append(out[c], line{row, p.At})
			}
		}
	}
	if len(left) == 1 && len(out[0]) == 0 && countFilledCells(out) > 0 {
		out[0] = left // the heading is centred over a wide column
	}
	return out
}

// parseRowCells parses the text of one table row into typed cells. parts holds the text by printed column, and
// columns maps the printed columns to the table's definition, spec. Unmapped columns are skipped. The cells are in
// the column order of spec. If one figure of an otherwise complete row cannot be parsed, its cell has no value, so that
// the table is not accepted without it.
func (r Reader) parseRowCells(spec doc.FieldSpec, columns []column, parts [][]line) (out []doc.Field) {
	var unreadable []doc.Field
	for c, col := range columns {
		if col.spec < 0 || c >= len(parts) || len(parts[c]) == 0 {
			continue
		}
		column := spec.Columns[col.spec]
		cell := r.parseCell(column, col.unit, parts[c]...)
		if text := candidateFromLines(column.Type, parts[c]...); cell == nil && value.HasDigit(text.Raw) {
			unreadable = append(unreadable, r.Page.NewCell(column, text, validate.CellDerived, "table"))
		}
		if cell != nil && col.isGuessed {
			recordGuess(column, &cell[0])
		}
		out = append(out, cell...)
	}
	if len(out) > 0 && len(out) == countMapped(columns)-1 {
		out = append(out, unreadable...)
	}
	return validate.SortCells(spec, out)
}

// parseCell parses the text in parts as one table cell of the column col. unit is the default for a number without
// one. It returns a slice with that cell, or nil if the text is not a valid value.
func (r Reader) parseCell(col doc.FieldSpec, unit string, parts ...line) []doc.Field {
	c, l := candidateFromLines(col.Type, parts...), parts[0]
	if hasCheckbox(l.row, l.at) {
		c.Raw = tickedText(l)
	}
	f, ok := r.parseCandidate(col, unit, c, r.Page.Hints)
	if !ok && col.Type == doc.YesNo && isCheckbox(l.row, l.at.From) {
		c.Value = yesOrNo(isChecked(l.row, l.at.From))
		f, ok = r.Page.NewCell(col, c, validate.CellSure, "table"), true
	}
	if !ok {
		return nil
	}
	return []doc.Field{f}
}

// containsValue reports whether text has a value of type t that is not part of a word, a code or a date.
func (r Reader) containsValue(t doc.FieldType, text string) bool {
	return len(value.Find(t, text, r.Page.Hints)) > 0
}

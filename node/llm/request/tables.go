package request

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file relates lines to the tables of package structure, which alone decides what a row or a heading is.

// table is a table of the document.
type table struct {
	*structure.Table
	series *series
	first  *layout.Row   // the first printed row
	header []*layout.Row // the printed rows of the first header
}

// series is a run of tables with the same columns on consecutive pages, such as one table for each account. A list in
// a response usually takes the rows of all of them. Most series have one table.
type series struct {
	first    *structure.Table
	lastPage int      // an index
	fields   []string // the names of the fields that ask for the rows
	isLong   bool     // the rows are asked for, and need more than one part
}

// tableRow is a row of a table. All lines of a wrapped row share one tableRow.
type tableRow struct {
	*structure.Row
	table *table
}

// is reports whether row, which may be nil, has one of the given kinds.
func (row *tableRow) is(kinds ...structure.RowKind) bool {
	return row != nil && slices.Contains(kinds, row.Kind)
}

// findTableRows returns the table row of each printed row that has one. Of tables that stand side by side, the one with
// the most rows counts.
func findTableRows(text *layout.Text) map[*layout.Row]*tableRow {
	rows := map[*layout.Row]*tableRow{}
	var open []*series
	for _, found := range structure.FindTables(text).Tables {
		t := &table{Table: found}
		open = slices.DeleteFunc(open, func(s *series) bool { return s.lastPage+1 < t.Rows[0].Page })
		at := slices.IndexFunc(open, func(s *series) bool { return hasColumnsOf(found, s.first) })
		if at < 0 {
			at, open = len(open), append(open, &series{first: found})
		}
		t.series = open[at]
		t.series.lastPage = max(t.series.lastPage, t.Rows[len(t.Rows)-1].Page)
		t.addRows(text, rows)
	}
	return rows
}

// addRows adds the printed rows of t to rows, and records the first row and the header in t.
func (t *table) addRows(text *layout.Text, rows map[*layout.Row]*tableRow) {
	isHeaderComplete := false
	for i := range t.Rows {
		row := &tableRow{&t.Rows[i], t}
		isHeaderComplete = isHeaderComplete || len(t.header) > 0 && row.is(structure.RowData)
		for _, printed := range row.Printed(text) {
			if t.first == nil {
				t.first = printed
			}
			if row.is(structure.RowHeader) && !isHeaderComplete {
				t.header = append(t.header, printed)
			}
			if other := rows[printed]; other == nil || len(other.table.Rows) < len(t.Rows) {
				rows[printed] = row
			}
		}
	}
}

// hasColumnsOf reports whether t has as many columns as earlier, and either no headings or mostly the same ones.
func hasColumnsOf(t, earlier *structure.Table) bool {
	if len(t.Columns) != len(earlier.Columns) {
		return false
	}
	same := 0
	for i, column := range t.Columns {
		if value.Squash(column.Heading()) == value.Squash(earlier.Columns[i].Heading()) {
			same++
		}
	}
	return !t.HasHeadings() || 2*same > len(t.Columns)
}

// attachTables sets the table row of each line, and estimates what the data rows add to a response.
func (r *reader) attachTables(lines []line) {
	rows, perRow := findTableRows(r.Finder.Text()), tokensOfKeys(r.Fields)
	isCounted := map[*tableRow]bool{}
	for i := range lines {
		l := &lines[i]
		if l.tableRow = rows[l.row]; !l.tableRow.is(structure.RowData) {
			continue
		}
		l.load.tokens = len(l.row.Text) / bytesPerToken
		if !isCounted[l.tableRow] {
			l.load.tokens += perRow
			l.beginsDataRow, isCounted[l.tableRow] = true, true
		}
	}
}

// series returns the series of the table that holds l, or nil.
func (l line) series() *series {
	if l.tableRow == nil {
		return nil
	}
	return l.tableRow.table.series
}

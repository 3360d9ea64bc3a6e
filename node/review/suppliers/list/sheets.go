package list

import (
	"errors"
	"slices"

	"github.com/recto-edge/recto/node/extract/read/office"
)

// maxSheetRows bounds the rows that a cell spans, so that their sums cannot overflow.
const maxSheetRows = 1 << 24

// sheetSet collects the rows of a workbook of any format and enforces the size limits.
type sheetSet struct {
	tables []table
	size   int // of all sheets; a workbook can repeat a string, a row or a sheet, and omits empty cells
	// uses1904 is set, before the first sheet is added, if the workbook counts the days of its dates from 1904.
	uses1904 bool
	// firstOnly is set if only the first sheet with rows is wanted. Each later sheet then keeps one row.
	firstOnly bool
	limits    map[int]*tableLimit // by sheet, if firstOnly is set
}

// errSheetSkipped reports that the other rows of a sheet are not wanted.
var errSheetSkipped = errors.New("the sheet is skipped")

// isSkipped reports whether the sheet with the given index is not wanted.
func (s *sheetSet) isSkipped(sheet int) bool {
	return s.firstOnly && slices.ContainsFunc(s.tables[:sheet], func(t table) bool { return len(t.rows) > 0 })
}

func newSheetSet(firstOnly bool) *sheetSet {
	return &sheetSet{firstOnly: firstOnly, limits: map[int]*tableLimit{}}
}

// addSheet starts a sheet and returns its index.
func (s *sheetSet) addSheet(name string) int {
	s.tables = append(s.tables, table{sheet: name, uses1904: s.uses1904})
	return len(s.tables) - 1
}

// addRow appends r to the sheet with the given index, unless r is empty.
func (s *sheetSet) addRow(sheet int, r row) error {
	if r.countFilled() == 0 {
		return nil
	}
	t := &s.tables[sheet]
	if len(t.rows) > 0 && s.isSkipped(sheet) {
		return errSheetSkipped
	}
	if s.firstOnly && s.limits[sheet] == nil {
		s.limits[sheet] = &tableLimit{}
	}
	if err := s.limits[sheet].add(r); err != nil {
		return err
	}
	if t.rows = append(t.rows, r); len(t.rows) > MaxRows+headingSearchRows { // Read counts the rows below the headings
		return TooManyRowsError()
	}
	if s.size += r.memorySize(); s.size > office.MaxUnpacked {
		return office.ErrLarge
	}
	return nil
}

// filledTables returns the sheets that have rows.
func (s *sheetSet) filledTables() []table {
	return slices.DeleteFunc(s.tables, func(t table) bool { return len(t.rows) == 0 })
}

// setCell stores text in the 0-based column. It ignores empty text and columns beyond maxColumns.
func (r *row) setCell(column int, text string) {
	if text == "" || column >= maxColumns {
		return
	}
	r.cells = append(r.cells, make([]string, max(0, column+1-len(r.cells)))...)
	r.cells[column] = text
}

// setRowsBelow records that the cell in a column spans count further rows.
func (r *row) setRowsBelow(column, count int) {
	if count <= 0 || r.cell(column) == "" {
		return
	}
	if r.rowsBelow == nil {
		r.rowsBelow = map[int]int{}
	}
	r.rowsBelow[column] = min(count, maxSheetRows)
}

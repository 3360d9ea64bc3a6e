package list

import (
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/office"
	"github.com/recto-edge/recto/node/sys/charset"
)

// Table is the content of a text file or of a sheet, for lists whose columns have no predefined meaning.
type Table struct {
	Sheet       string   // "" for a text file
	OtherSheets []string // further visible sheets with rows, which are not read
	Rows        []Row    // without empty rows
	// Encoding is set for a text file that is not in UTF-8, or whose encoding was chosen.
	Encoding *doc.ListEncoding
}

// Row is a row of a Table.
type Row struct {
	Line  int      // 1-based line of the file or row of the sheet
	Cells []string // without the empty cells at the end
	// Excluded is set for a row that is hidden, is struck out or states totals.
	Excluded bool
	// Failed lists the columns whose formulas have an error or no result.
	Failed []int
}

// midnight matches a date that OpenDocument or Excel 2003 XML stores with a time of day.
var midnight = regexp.MustCompile(`^\d{4}-\d\d-\d\dT00:00:00(\.0+)?$`)

// ReadTable returns the first table in the file b, which has one of the formats that Read accepts. Date cells become
// yyyy-mm-dd, and numbers keep the leading zeros of their format. name is used in errors. Errors: Invalid, TooLarge.
func ReadTable(name string, b []byte, encoding charset.Hints) (Table, error) {
	if len(b) > MaxBytes {
		return Table{}, doc.Errorf(doc.TooLarge, "%s is %d MB: the limit for a list is %d MB", name, len(b)>>20, MaxBytes>>20)
	}
	var report Report
	tables, err := parseTables(name, b, encoding, &report)
	if err != nil {
		return Table{}, err
	}
	if len(tables) == 0 || len(tables[0].rows) == 0 {
		return Table{}, doc.Errorf(doc.Invalid, "%s is empty", name)
	}
	report.addEncodingExamples(tables)
	t := tables[0]
	out := Table{Sheet: t.sheet, Encoding: report.Encoding, Rows: make([]Row, len(t.rows))}
	for _, other := range tables[1:] {
		out.OtherSheets = append(out.OtherSheets, other.sheet)
	}
	formatter, usual := office.NewCodeFormatter(t.uses1904), medianFilledCells(t.rows)
	for i, r := range t.rows {
		isSummary := i == len(t.rows)-1 && r.countFilled() < usual && startsWithTotalWord(r.firstFilled())
		out.Rows[i] = Row{Line: r.line, Excluded: r.hidden || isSummary || r.isStruckOut(), Failed: r.failed}
		r.formatCodes(formatter)
		out.Rows[i].Cells = r.cells[:r.trimmedLen()]
	}
	return out, nil
}

// isStruckOut reports whether every filled cell of r is struck out.
func (r row) isStruckOut() bool {
	for k, cell := range r.cells {
		if cell != "" && !r.struck[k].isWhole() {
			return false
		}
	}
	return true
}

// formatCodes replaces the stored form of the dates and the zero-padded numbers in r.
func (r row) formatCodes(formatter *office.CodeFormatter) {
	for _, n := range r.formatted {
		if text, ok := formatter.Format(n.number, n.format); ok && r.cell(n.column) != "" {
			r.cells[n.column] = strings.TrimSpace(text)
		}
	}
	for k, cell := range r.cells {
		if len(cell) > 10 && cell[10] == 'T' && midnight.MatchString(cell) {
			r.cells[k] = cell[:10]
		}
	}
}

// HasLostDigits reports whether a cell holds a long number whose last digits a spreadsheet has lost, such as 1.23457E+15.
func HasLostDigits(cell string) bool {
	return strings.ContainsAny(cell, "+#") && truncatedNumber.MatchString(cell)
}

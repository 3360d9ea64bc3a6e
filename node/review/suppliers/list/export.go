package list

import (
	"math"
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/office"
	"github.com/recto-edge/recto/node/sys/charset"
)

// Table is the content of a text file or of a sheet, for lists whose columns have no predefined meaning.
type Table struct {
	Sheet       string   // "" for a text file
	OtherSheets []string // further visible sheets with rows, which are not read
	Delimiter   rune     // 0 unless it is a text file
	Rows        []Row    // without empty rows
	// Encoding is set for a text file that is not in UTF-8, or whose encoding was chosen.
	Encoding *doc.ListEncoding
}

// Row is a row of a Table.
type Row struct {
	Line  int      // 1-based line of the file or row of the sheet
	Cells []string // without the empty cells at the end
	// Fields is the number of cells in a line of a text file, including the empty ones. HasStrayQuote is set if a
	// quotation mark in that line is never closed, or joins several lines.
	Fields        int
	HasStrayQuote bool
	// HasSpacedCommas is set if a comma and a space follow the first cell, as in a sentence or a name.
	HasSpacedCommas bool
	// Excluded is set for a row that is hidden, is struck out or states totals. Hidden is set if it is only hidden.
	Excluded, Hidden bool
	// Numbers holds the numeric cells of a workbook whose text is not a plain whole number.
	Numbers []NumberCell
	// RowsBelow holds the number of further rows that each merged cell spans, by column.
	RowsBelow map[int]int
	// Failed lists the columns whose formulas have an error or no result.
	Failed []int
}

// NumberCell is the value of a numeric cell, as a plain decimal. A percentage counts hundredths.
type NumberCell struct {
	Column int
	Value  string
}

// midnight matches a date that OpenDocument or Excel 2003 XML stores with a time of day.
var midnight = regexp.MustCompile(`^\d{4}-\d\d-\d\dT00:00:00(\.0+)?$`)

// ReadTable returns the first table in the file b, which has one of the formats that Read accepts. Date cells become
// yyyy-mm-dd, and numbers that are formatted as codes or percentages are as displayed. The limits apply to the unpacked
// table. name is used in errors. Errors: Invalid, TooLarge.
func ReadTable(name string, b []byte, encoding charset.Hints) (Table, error) {
	if len(b) > MaxBytes {
		return Table{}, doc.Errorf(doc.TooLarge, "%s is %d MB: the limit for a list is %d MB", name, len(b)>>20, MaxBytes>>20)
	}
	var report Report
	tables, err := newSheetSet(true).parseTables(name, b, encoding, &report)
	if err != nil {
		return Table{}, err
	}
	if len(tables) == 0 || len(tables[0].rows) == 0 {
		return Table{}, doc.Errorf(doc.Invalid, "%s is empty", name)
	}
	report.addEncodingExamples(tables)
	t := tables[0]
	out := Table{Sheet: t.sheet, Delimiter: t.delimiter, Encoding: report.Encoding, Rows: make([]Row, len(t.rows))}
	for _, other := range tables[1:] {
		out.OtherSheets = append(out.OtherSheets, other.sheet)
	}
	formatter, usual := office.NewDataFormatter(t.uses1904), medianFilledCells(t.rows)
	for i, r := range t.rows {
		isSummary := i == len(t.rows)-1 && r.countFilled() < usual && startsWithTotalWord(r.firstFilled())
		isRemoved, numbers := isSummary || r.isStruckOut(), r.applyFormats(formatter)
		out.Rows[i] = Row{
			Line: r.line, Cells: r.cells[:r.trimmedLen()], Fields: r.fields, HasStrayQuote: r.hasOpenQuote || r.joinsRows, HasSpacedCommas: r.hasSpacedCommas,
			Failed: r.failed, Excluded: r.hidden || isRemoved, Hidden: r.hidden && !isRemoved, Numbers: numbers, RowsBelow: r.rowsBelow,
		}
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

// applyFormats replaces the stored form of the dates, codes and percentages in r, and returns Row.Numbers.
func (r row) applyFormats(formatter *office.DataFormatter) (numbers []NumberCell) {
	for _, n := range r.formatted {
		if isPadded := n.format != "" && strings.Trim(n.format, "0") == "" && n.number == math.Trunc(n.number); isPadded || r.cell(n.column) == "" {
			continue // formatNumberCell has added the zeros
		}
		text, number := formatter.Format(n.number, n.format)
		if text != "" {
			r.cells[n.column] = normaliseCell(text)
		}
		if number != "" && !value.DigitsOnly(r.cells[n.column]) {
			numbers = append(numbers, NumberCell{n.column, number})
		}
	}
	for k, cell := range r.cells {
		if len(cell) > 10 && cell[10] == 'T' && midnight.MatchString(cell) {
			r.cells[k] = cell[:10]
		}
	}
	return numbers
}

// HasLostDigits reports whether a cell holds a long number whose last digits a spreadsheet has lost, such as 1.23457E+15.
func HasLostDigits(cell string) bool {
	return strings.ContainsAny(cell, "+#") && truncatedNumber.MatchString(strings.ToUpper(cell))
}

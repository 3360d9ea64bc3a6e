package list

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/textfile"
)

// table holds the rows of a text file or of one sheet of a workbook.
type table struct {
	sheet string
	rows  []row
	// uses1904 is set if the workbook counts the days of its dates from 1904.
	uses1904  bool
	delimiter rune // of a text file
}

// row is one line of a text file or one row of a sheet.
type row struct {
	line   int // 1-based line in the file
	cells  []string
	hidden bool
	// fields is the number of cells in a line of a text file. hasOpenQuote is set if a quotation mark in that line is
	// never closed, and joinsRows if two such marks join several lines.
	fields                  int
	hasOpenQuote, joinsRows bool
	hasSpacedCommas         bool // see Row
	// struck holds the cells with struck-out text, and rowsBelow the number of further rows that a merged cell spans.
	// Both are by column, and usually nil.
	struck    map[int]struckCell
	rowsBelow map[int]int
	// failed lists the columns whose formulas have an error or no result. Their cells are empty.
	failed []int
	// formatted lists the numeric cells that have a number format or decimals.
	formatted []formattedNumber
}

// formattedNumber is a numeric cell and the code of its number format.
type formattedNumber struct {
	column int
	number float64
	format string
}

// cell returns the text in a column, or "".
func (r row) cell(column int) string {
	if column < len(r.cells) {
		return r.cells[column]
	}
	return ""
}

// countFilled returns the number of non-empty cells.
func (r row) countFilled() int {
	n := 0
	for _, c := range r.cells {
		if c != "" {
			n++
		}
	}
	return n
}

// firstFilled returns the first non-empty cell of the row.
func (r row) firstFilled() string { return cmp.Or(r.cells...) }

// trimmedLen returns the number of cells up to and including the last non-empty cell.
func (r row) trimmedLen() int {
	n := len(r.cells)
	for n > 0 && r.cells[n-1] == "" {
		n--
	}
	return n
}

// parseDelimited returns the table in a CSV or TSV file. It omits rows without letters or digits. limit may be nil.
func parseDelimited(text string, limit *tableLimit) (t table, err error) {
	t.rows = make([]row, 0, min(strings.Count(text, "\n"), MaxRows)+1)
	for record := range textfile.Records(text, maxColumns) {
		if len(record.Fields) > maxColumns {
			return t, doc.Errorf(doc.Invalid, "line %d has more than %d cells: a list may have at most %d columns", record.Line, maxColumns, maxColumns)
		}
		r := row{line: record.Line, cells: record.Fields, fields: len(record.Fields), hasOpenQuote: record.HasOpenQuote(), joinsRows: record.JoinsRows()}
		r.hasSpacedCommas = record.Delimiter == ',' && r.fields > 1 && strings.HasPrefix(record.Fields[1], " ")
		for i, field := range record.Fields {
			record.Fields[i] = normaliseCell(field)
		}
		if slices.ContainsFunc(record.Fields, func(c string) bool { return strings.ContainsFunc(c, value.IsAlnum) }) {
			if n := r.trimmedLen(); limit != nil && n < r.fields/2 { // frees the memory of many empty cells
				r.cells = slices.Clone(r.cells[:n])
			}
			if err := limit.add(r); err != nil {
				return t, err
			}
			t.rows, t.delimiter = append(t.rows, r), record.Delimiter
		}
		if len(t.rows) > MaxRows+headingSearchRows { // Read counts the rows below the headings
			return t, TooManyRowsError()
		}
	}
	return t, nil
}

// countRowsByWidth maps each number of cells to the number of rows that have it.
func countRowsByWidth(rows []row) map[int]int {
	count := map[int]int{}
	for _, r := range rows {
		count[len(r.cells)]++
	}
	return count
}

// normaliseCell returns a cell on one line, without surrounding white space and without the markers that
// spreadsheets use to force text.
func normaliseCell(s string) string {
	plain := true
	for i := 0; i < len(s) && plain; i++ {
		if s[i] == 0xc3 { // U+00C0 to U+00FF, which NFKC leaves as they are
			i++
			continue
		}
		plain = s[i] > ' ' && s[i] < 0x7f || s[i] == ' ' && i > 0 && i+1 < len(s) && s[i-1] != ' '
	}
	if !plain {
		s = norm.NFKC.String(s)
		s = strings.Join(strings.FieldsFunc(s, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) || r == '\ufeff' || r == '\u200b' }), " ")
	}
	return strings.TrimPrefix(textfile.UnwrapText(s), "'")
}

package list

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// table holds the rows of a text file or of one sheet of a workbook.
type table struct {
	sheet string
	rows  []row
	// uses1904 is set if the workbook counts the days of its dates from 1904.
	uses1904 bool
}

// row is one line of a text file or one row of a sheet.
type row struct {
	line   int // 1-based line in the file
	cells  []string
	hidden bool
	// struck holds the cells with struck-out text, and rowsBelow the number of further rows that a merged cell spans.
	// Both are by column, and usually nil.
	struck    map[int]struckCell
	rowsBelow map[int]int
	// failed lists the columns whose formulas have an error or no result. Their cells are empty.
	failed []int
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

// separators lists the supported cell separators. The earlier separator wins a tie.
const separators = ";\t|,"

// separatorSampleRows is the number of rows used to detect the separator.
const separatorSampleRows = 400

// parseDelimited parses delimited text into a table. It uses the separator from a "sep=" line, or else the one
// that gives the most rows the same number of cells.
func parseDelimited(text string) (table, error) {
	text = strings.ReplaceAll(text, "\r\n", "\n")
	text = strings.ReplaceAll(text, "\r", "\n")
	if first, rest, ok := strings.Cut(text, "\n"); ok && len(first) == len("sep=;") && strings.EqualFold(first[:4], "sep=") {
		rows, err := splitRows(rest, first[4], 0, 2)
		return table{rows: rows}, err
	}
	best, bestCount, bestWidth := separators[0], 0, 0 // the default also suits a single-column list
	for _, sep := range []byte(separators) {
		rows, err := splitRows(text, sep, separatorSampleRows, 1)
		if err != nil {
			continue
		}
		for cells, n := range countRowsByWidth(rows) {
			if cells > 1 && (n > bestCount || n == bestCount && cells > bestWidth) {
				best, bestCount, bestWidth = sep, n, cells
			}
		}
	}
	rows, err := splitRows(text, best, 0, 1)
	return table{rows: rows}, err
}

// countRowsByWidth maps each number of cells to the number of rows that have it.
func countRowsByWidth(rows []row) map[int]int {
	count := map[int]int{}
	for _, r := range rows {
		count[len(r.cells)]++
	}
	return count
}

// maxQuotedLines is the maximum number of lines in a quoted value.
const maxQuotedLines = 20

// splitRows splits delimited text at sep into at most limit rows, or all rows if limit is 0. line is the number of
// the first line. It omits rows without letters or digits.
func splitRows(text string, sep byte, limit, line int) ([]row, error) {
	var out []row
	for at := 0; at < len(text) && (limit == 0 || len(out) < limit); {
		r := row{line: line}
		for more := true; more; {
			var cell string
			var n int
			cell, n, more = parseCell(text[at:], sep)
			line += strings.Count(text[at:at+n], "\n")
			at += n
			if r.cells = append(r.cells, normaliseCell(cell)); len(r.cells) > maxColumns {
				return nil, doc.Errorf(doc.Invalid, "line %d has more than %d cells: a list may have at most %d columns", r.line, maxColumns, maxColumns)
			}
		}
		if slices.ContainsFunc(r.cells, func(c string) bool { return strings.ContainsFunc(c, value.IsAlnum) }) {
			out = append(out, r)
		}
		if len(out) > maxRows+headingSearchRows { // Read counts the rows below the headings
			return nil, tooManyRowsError()
		}
	}
	return out, nil
}

// parseCell parses the first cell of s, which is CSV-like text with the separator sep. n is the number of bytes
// consumed, including the separator. more reports whether another cell follows in the same row. A quotation mark
// that is not properly closed is kept as part of the value.
func parseCell(s string, sep byte) (cell string, n int, more bool) {
	open := len(s) - len(strings.TrimLeft(s, " "))
	if strings.HasPrefix(s[open:], `"`) {
		lines := 0
		for i := open + 1; i < len(s) && lines < maxQuotedLines; i++ {
			switch {
			case s[i] == '\n':
				lines++
			case s[i] != '"':
			case i+1 < len(s) && s[i+1] == '"':
				i++
			default:
				end := len(s) - len(strings.TrimLeft(s[i+1:], " "))
				if end == len(s) || s[end] == sep || s[end] == '\n' {
					return strings.ReplaceAll(s[open+1:i], `""`, `"`), min(end+1, len(s)), end < len(s) && s[end] == sep
				}
				lines = maxQuotedLines // the first quotation mark did not open a value
			}
		}
	}
	i := 0
	for i < len(s) && s[i] != sep && s[i] != '\n' {
		i++
	}
	return s[:i], min(i+1, len(s)), i < len(s) && s[i] == sep
}

// normaliseCell returns a cell on one line, without surrounding white space and without the markers that
// spreadsheets use to force text.
func normaliseCell(s string) string {
	plain := true
	for i := 0; i < len(s) && plain; i++ {
		plain = s[i] > ' ' && s[i] < 0x7f || s[i] == ' ' && i > 0 && i+1 < len(s) && s[i-1] != ' '
	}
	if !plain {
		s = norm.NFKC.String(s)
		s = strings.Join(strings.FieldsFunc(s, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) || r == '\ufeff' || r == '\u200b' }), " ")
	}
	if rest, ok := strings.CutPrefix(s, `="`); ok && strings.HasSuffix(rest, `"`) {
		s = rest[:len(rest)-1]
	}
	return strings.TrimPrefix(s, "'")
}

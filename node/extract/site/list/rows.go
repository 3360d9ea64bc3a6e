package list

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
)

// table is a text or the sheet of a workbook as rows of cells.
type table struct {
	sheet string
	rows  []row
}

// row is what stands on a line.
type row struct {
	line   int // of the file, 1 for the first
	cells  []string
	hidden bool
}

func (r row) filled() int {
	n := 0
	for _, c := range r.cells {
		if c != "" {
			n++
		}
	}
	return n
}

// first gives the first cell of a row that is not empty.
func (r row) first() string { return cmp.Or(r.cells...) }

// reach gives how many cells a row has up to the last one that is not empty.
func (r row) reach() int {
	n := len(r.cells)
	for n > 0 && r.cells[n-1] == "" {
		n--
	}
	return n
}

// separators of cells, the one that wins a tie first.
const separators = ";\t|,"

// tried is how many rows tell which separator a text has.
const tried = 400

// rowsOf cuts a text into rows: by the separator that gives most of its rows the same number of cells.
func rowsOf(text string) (table, error) {
	text = strings.ReplaceAll(text, "\r\n", "\n")
	text = strings.ReplaceAll(text, "\r", "\n")
	if first, rest, ok := strings.Cut(text, "\n"); ok && len(first) == len("sep=;") && strings.EqualFold(first[:4], "sep=") {
		rows, err := split(rest, first[4], 0, 2)
		return table{rows: rows}, err
	}
	best, even, wide := separators[0], 0, 0 // for a list of one column, too
	for _, sep := range []byte(separators) {
		rows, err := split(text, sep, tried, 1)
		if err != nil {
			continue
		}
		for cells, n := range widths(rows) {
			if cells > 1 && (n > even || n == even && cells > wide) {
				best, even, wide = sep, n, cells
			}
		}
	}
	rows, err := split(text, best, 0, 1)
	return table{rows: rows}, err
}

// widths counts rows by how many cells they have.
func widths(rows []row) map[int]int {
	count := map[int]int{}
	for _, r := range rows {
		count[len(r.cells)]++
	}
	return count
}

// mostLines is how many lines a value between quotation marks may have.
const mostLines = 20

// split cuts a text into rows, most at most; 0: all. Rows without letters and digits are left out.
func split(text string, sep byte, most, line int) ([]row, error) {
	var out []row
	for at := 0; at < len(text) && (most == 0 || len(out) < most); {
		r := row{line: line}
		for more := true; more; {
			var cell string
			var n int
			cell, n, more = cellAt(text[at:], sep)
			line += strings.Count(text[at:at+n], "\n")
			at += n
			if r.cells = append(r.cells, tidy(cell)); len(r.cells) > maxColumns {
				return nil, doc.Errorf(doc.Invalid, "line %d has more than %d cells: a list may have %d columns", r.line, maxColumns, maxColumns)
			}
		}
		if slices.ContainsFunc(r.cells, func(c string) bool { return strings.ContainsFunc(c, value.IsAlnum) }) {
			out = append(out, r)
		}
		if len(out) > maxRows+headFrom { // Read counts the rows below the headings
			return nil, tooMany()
		}
	}
	return out, nil
}

// cellAt reads the cell at the beginning of a text: how many bytes it takes with the separator behind it, and whether
// another one follows on the row. A quotation mark that does not end before a separator is part of the value.
func cellAt(s string, sep byte) (cell string, n int, more bool) {
	open := len(s) - len(strings.TrimLeft(s, " "))
	if strings.HasPrefix(s[open:], `"`) {
		lines := 0
		for i := open + 1; i < len(s) && lines < mostLines; i++ {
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
				lines = mostLines // it was none that opens a value
			}
		}
	}
	i := 0
	for i < len(s) && s[i] != sep && s[i] != '\n' {
		i++
	}
	return s[:i], min(i+1, len(s)), i < len(s) && s[i] == sep
}

// tidy gives a cell on one line, without blanks at its ends and what spreadsheets put before texts.
func tidy(s string) string {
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

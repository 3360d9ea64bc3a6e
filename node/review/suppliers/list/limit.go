package list

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// MaxCells limits the rows times the columns of a Table.
const MaxCells = 4_000_000

// tableLimit enforces the size limits of a Table while its rows are read.
type tableLimit struct {
	isUsed                      []bool // by column
	columns, rows, cells, bytes int
}

// add counts r, and returns a TooLarge error if the table exceeds a limit. A nil tableLimit has no limits.
func (l *tableLimit) add(r row) error {
	if l == nil {
		return nil
	}
	l.isUsed = append(l.isUsed, make([]bool, max(0, len(r.cells)-len(l.isUsed)))...)
	for k, cell := range r.cells {
		if l.bytes += len(cell); cell != "" && !l.isUsed[k] {
			l.isUsed[k], l.columns = true, l.columns+1
		}
	}
	switch l.rows, l.cells = l.rows+1, l.cells+len(r.cells); {
	case l.bytes > MaxBytes:
		return TooMuchTextError()
	case l.cells > 2*MaxCells: // the empty columns between the others take memory too
		return TooManyCellsError()
	}
	return checkCounts(l.rows, l.rows*l.columns)
}

// checkCounts returns a TooLarge error if a table has too many rows or cells, even without its title and headings.
func checkCounts(rows, cells int) error {
	switch {
	case rows > MaxRows+headingSearchRows:
		return TooManyRowsError()
	case cells > MaxCells+headingSearchRows*maxColumns:
		return TooManyCellsError()
	}
	return nil
}

// checkTextSize returns a TooLarge error if a text file has too many lines for the columns with which it begins. Unlike
// reading its rows, that needs no memory.
func checkTextSize(text string) error {
	const sampleBytes = 256 << 10
	if len(text) <= sampleBytes {
		return nil
	}
	var sample tableLimit
	head, _ := parseDelimited(text[:sampleBytes], nil) // reading the whole text reports an error
	for _, r := range head.rows[:max(0, len(head.rows)-1)] {
		_ = sample.add(r) // only its columns matter
	}
	if lines := strings.Count(text, "\n"); checkCounts(lines, lines*sample.columns) == nil {
		return nil
	}
	rows := countFilledLines(text)
	return checkCounts(rows, rows*sample.columns)
}

// countFilledLines returns the number of lines that have an ASCII letter or digit, without the line breaks between
// quotation marks.
func countFilledLines(text string) (n int) {
	isQuoted, isFilled := false, false
	for i := range len(text) {
		switch c := text[i]; {
		case c == '"':
			isQuoted = !isQuoted
		case c == '\n' && !isQuoted && isFilled:
			n, isFilled = n+1, false
		case c >= '0' && c <= '9', c|0x20 >= 'a' && c|0x20 <= 'z':
			isFilled = true
		}
	}
	return n
}

// TooManyCellsError returns the error for a list with more than MaxCells cells.
func TooManyCellsError() error {
	return doc.Errorf(doc.TooLarge, "the list has more than %d cells: remove the columns that no rule needs", MaxCells)
}

// TooMuchTextError returns the error for a list whose cells hold more than MaxBytes.
func TooMuchTextError() error {
	return doc.Errorf(doc.TooLarge, "the unpacked list is larger than %d MB, or has an overlong cell: remove the columns and sheets that no rule needs", MaxBytes>>20)
}

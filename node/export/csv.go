package export

import (
	"encoding/csv"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
)

// csvWriter writes one table as RFC 4180 CSV in UTF-8, with a header row.
type csvWriter struct {
	out     *csv.Writer
	columns []column
}

// newCSVWriter returns a CSV writer for t and writes the header row.
func newCSVWriter(w io.Writer, t table) (*csvWriter, error) {
	c := &csvWriter{csv.NewWriter(w), t.columns}
	names := make([]string, len(t.columns))
	for i, col := range t.columns {
		names[i] = col.name
	}
	return c, c.out.Write(names)
}

// writeRow writes r as a CSV record, escaping text that a spreadsheet would evaluate as a formula.
func (c *csvWriter) writeRow(_ int, r row) error {
	for i, v := range r.values {
		if k := r.kindAt(i, c.columns); k == kindText || (k == kindNumber || k == kindMoney) && !doc.IsDecimal(v) {
			r.values[i] = escapeFormula(v)
		}
	}
	return c.out.Write(r.values)
}

func (c *csvWriter) close() error {
	c.out.Flush()
	return c.out.Error()
}

// escapeFormula prefixes an apostrophe to text that a spreadsheet would evaluate as a formula, to prevent CSV
// injection.
func escapeFormula(s string) string {
	first, _ := utf8.DecodeRuneInString(s)
	if strings.ContainsRune("=+-@\t\r\n＝＋－＠", first) && s != "" {
		return "'" + s
	}
	return s
}

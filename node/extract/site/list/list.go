// Package list reads lists of suppliers as programs export them and people save them: text in any encoding and with any
// separator, or a workbook, with headings in many languages or none.
//
// What it takes from which column it says, and what it leaves out and why. It guesses nothing that a wrong account or
// number could follow from: a file that can be read in two ways is refused, with what to do.
package list

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/site"
)

// Limits of a list.
const (
	MaxBytes   = 64 << 20
	maxRows    = 200_000
	maxColumns = 1000
)

// Options say what is known before a list is read.
type Options struct {
	Ours []site.Company // companies of the site: rows about them are left out
}

// Report is what was read of a list.
type Report struct {
	Suppliers []site.Supplier `json:"suppliers"`
	Encoding  string          `json:"encoding,omitempty"` // of a text: utf-8, windows-1252 …
	Rows      int             `json:"rows"`               // that have something in them, without headings
	Columns   []Column        `json:"columns"`            // from which something was taken
	Skipped   []Skip          `json:"skipped,omitempty"`  // rows that are no supplier
	Doubts    []Skip          `json:"doubts,omitempty"`   // values of suppliers that were left out, or look wrong
}

// Column says what was taken from a column.
type Column struct {
	Sheet   string `json:"sheet,omitempty"` // of a workbook
	Place   int    `json:"place"`           // 1 for the first
	Heading string `json:"heading,omitempty"`
	Field   Field  `json:"field"`
	Example string `json:"example,omitempty"`
}

// Skip is a row or a value that was left out.
type Skip struct {
	Sheet  string `json:"sheet,omitempty"`
	Line   int    `json:"line"` // of the file, or row of the sheet: 1 for the first
	Value  string `json:"value,omitempty"`
	Reason Reason `json:"reason"`
}

// Read reads a list. name is that of its file, for messages alone. Errors are of code Invalid or TooLarge, and say what
// to do.
func Read(name string, b []byte, o Options) (Report, error) {
	out := Report{Suppliers: []site.Supplier{}, Columns: []Column{}}
	if len(b) > MaxBytes {
		return out, doc.Errorf(doc.TooLarge, "%s has %d MB: a list of suppliers may have %d MB", name, len(b)>>20, MaxBytes>>20)
	}
	tables, err := read(name, b, &out)
	if err != nil {
		return out, err
	}
	t := &taker{Report: &out, ours: site.New(o.Ours, nil), byNumber: map[string]int{}, last: -1}
	for _, x := range tables {
		c, rows, ok := headed(x)
		if !ok {
			continue
		}
		if out.Rows+len(rows) > maxRows {
			return out, tooMany()
		}
		out.Columns = append(out.Columns, c.taken(x.sheet, rows)...)
		t.take(x.sheet, c, rows)
	}
	return out, out.check(name, tables)
}

func read(name string, b []byte, out *Report) ([]table, error) {
	switch head := bytes.TrimLeft(b[:min(len(b), 512)], " \r\n\t\xef\xbb\xbf"); {
	case len(bytes.TrimSpace(b)) == 0:
		return nil, doc.Errorf(doc.Invalid, "%s is empty", name)
	case bytes.HasPrefix(b, []byte("PK")):
		return tablesOf(b)
	case bytes.HasPrefix(b, []byte("\xd0\xcf\x11\xe0")):
		return nil, doc.Errorf(doc.Invalid, "%s is a workbook of an old version of Excel or has a password: save it without one as .xlsx or CSV", name)
	case bytes.HasPrefix(head, []byte("<")), bytes.HasPrefix(head, []byte("%PDF")), bytes.HasPrefix(head, []byte("{")):
		return nil, doc.Errorf(doc.Invalid, "%s is not a table: export the list of suppliers as .xlsx or CSV", name)
	}
	text, encoding := decoded(b)
	out.Encoding = encoding
	if strings.ContainsRune(text[:min(len(text), 4096)], 0) {
		return nil, doc.Errorf(doc.Invalid, "%s is not a table: export the list of suppliers as .xlsx or CSV", name)
	}
	t, err := rowsOf(text)
	return []table{t}, err
}

// taken names the columns of which something was taken.
func (c columns) taken(sheet string, rows []row) []Column {
	var out []Column
	for f, ks := range c.at {
		for _, k := range ks {
			col := Column{Sheet: sheet, Place: k + 1, Field: f, Example: clip(cmp.Or(cellsOf(rows, k)...))}
			if k < len(c.heading) {
				col.Heading = c.heading[k]
			}
			out = append(out, col)
		}
	}
	slices.SortFunc(out, func(a, b Column) int { return a.Place - b.Place })
	return out
}

// badShare is the share of rows, one in so many, that may be shifted before the whole list cannot be trusted.
const badShare = 10

// check refuses a list of which too little can be read, and names the first thing to mend.
func (r *Report) check(name string, tables []table) error {
	count, first := map[Reason]int{}, map[Reason]Skip{}
	for _, s := range slices.Backward(r.Skipped) {
		count[s.Reason], first[s.Reason] = count[s.Reason]+1, s
	}
	if n, s := count[Shifted], first[Shifted]; n > 0 && n*badShare > r.Rows {
		return doc.Errorf(doc.Invalid, "%d of %d rows have more or fewer cells than the others, the first in line %d (%q): export the list again with quotation marks around texts, or as .xlsx",
			n, r.Rows, s.Line, short(s.Value))
	}
	switch {
	case len(r.Suppliers) > 0:
		return nil
	case count[IsCustomer] > 0:
		return doc.Errorf(doc.Invalid, "%s has only customers, such as %q in line %d: export the list of suppliers", name, short(first[IsCustomer].Value), first[IsCustomer].Line)
	case r.Rows > 0 || len(r.Columns) > 0:
		return doc.Errorf(doc.Invalid, "%s has no row with the name of a supplier", name)
	}
	line, said := 1, ""
	if len(tables) > 0 && len(tables[0].rows) > 0 {
		line, said = tables[0].rows[0].line, strings.Join(tables[0].rows[0].cells, " ")
	}
	return doc.Errorf(doc.Invalid, "%s has no headings that name a supplier; line %d says %q: put a row with headings such as Name, VAT number and IBAN over the list", name, line, short(said))
}

// short cuts a text that goes into a message.
func short(s string) string {
	if r := []rune(s); len(r) > 60 {
		return string(r[:60]) + "…"
	}
	return s
}

func tooMany() error {
	return doc.Errorf(doc.TooLarge, "the list has more than %d rows: leave out suppliers from whom no invoices come any more", maxRows)
}

// Package list imports supplier lists as exported by programs or saved by users: delimited text in any encoding
// and with any separator, a workbook (.xlsx, .xls, Excel 2003 XML or .ods) or an HTML table, with headings in many
// languages or none.
//
// It reports which column each field came from, and what it skipped and why. It makes no guess that could produce
// a wrong account or number: an ambiguous file is rejected with advice on how to fix it.
//
// ReadTable gives reference lists access to the same file formats.
package list

import (
	"bytes"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/read/office"
	"github.com/recto-edge/recto/node/extract/read/textfile"
	"github.com/recto-edge/recto/node/sys/charset"
)

// Size limits of a list.
const (
	MaxBytes   = 64 << 20
	MaxRows    = 200_000
	maxColumns = 1000
)

// Options configures Read.
type Options struct {
	Ours []masterdata.Company // the organisation's own companies; their rows are skipped
	// Encoding holds the chosen and the default character encoding of a text file.
	Encoding charset.Hints
	// Columns selects columns of the first table that names suppliers.
	Columns doc.ColumnSelection
	// Statuses holds the meanings that a user has stated for this list, by the keys of the statuses. Remembered holds the
	// Answers of earlier reports.
	Statuses, Remembered map[string]doc.StatusMeaning
}

// Report is the result of reading a supplier list.
type Report struct {
	Suppliers []masterdata.Supplier `json:"suppliers"`
	Rows      int                   `json:"rows"`              // non-empty rows, without headings
	Columns   []Column              `json:"columns"`           // Field is Nothing for those that were not used
	Skipped   []Skip                `json:"skipped,omitempty"` // rows that are not suppliers
	Doubts    []Skip                `json:"doubts,omitempty"`  // supplier values that were dropped or look wrong
	// Encoding is set for a text file that is not in UTF-8, or whose encoding was chosen. If it was guessed, EncodingDoubts
	// has the first cell that depends on it.
	Encoding       *doc.ListEncoding `json:"encoding,omitempty"`
	EncodingDoubts []Skip            `json:"-"`
	// Choices lists the fields that several columns of the first table of suppliers could hold.
	Choices []doc.ColumnChoice `json:"choices,omitempty"`
	// Statuses lists the most frequent statuses, and MoreStatuses counts the others.
	Statuses     []doc.SupplierStatus `json:"statuses,omitempty"`
	MoreStatuses int                  `json:"more_statuses,omitempty"`
	// Answers holds those of Options.Statuses that later lists should follow, under keys that reveal no text.
	Answers map[string]doc.StatusMeaning `json:"-"`
}

// Column describes a column and the field it was mapped to.
type Column struct {
	Sheet   string `json:"sheet,omitempty"` // set for a workbook
	Place   int    `json:"place"`           // 1-based column number
	Heading string `json:"heading,omitempty"`
	Field   Field  `json:"field"`
	Example string `json:"example,omitempty"`
}

// Skip is a row or value that was skipped, with the reason.
type Skip struct {
	Sheet  string `json:"sheet,omitempty"`
	Line   int    `json:"line"` // 1-based line of the file or row of the sheet
	Value  string `json:"value,omitempty"`
	Reason Reason `json:"reason"`
}

// Read parses the supplier list in b. The file name is used only in messages. Errors have the code Invalid or
// TooLarge and explain what to do.
func Read(name string, b []byte, o Options) (Report, error) {
	out := Report{Suppliers: []masterdata.Supplier{}, Columns: []Column{}, Answers: map[string]doc.StatusMeaning{}}
	if len(b) > MaxBytes {
		return out, doc.Errorf(doc.TooLarge, "%s is %d MB: the limit for a list is %d MB", name, len(b)>>20, MaxBytes>>20)
	}
	tables, err := newSheetSet(false).parseTables(name, b, o.Encoding, &out)
	if err != nil {
		return out, err
	}
	t := &rowImporter{Report: &out, ours: masterdata.New(o.Ours, nil), byNumber: map[string]int{}, last: -1, merged: map[int]map[masterdata.Account]bool{}}
	t.tally = newStatusTally(o)
	for _, x := range tables {
		c, rows, ok := detectColumns(x)
		if !ok {
			continue
		}
		if out.Rows+len(rows) > MaxRows {
			return out, TooManyRowsError()
		}
		if len(out.Suppliers) == 0 && c.addsSuppliers() {
			if out.Choices, err = c.choose(o.Columns, rows); err != nil {
				return out, err
			}
		}
		out.Columns = append(out.Columns, c.describeColumns(x.sheet, rows)...)
		doubts := len(out.Doubts)
		t.dates = t.detectDateFormat(x, c, rows)
		t.importTable(x.sheet, c, rows)
		if len(out.Suppliers) > t.earlier { // a sheet that only adds bank accounts has codes and names of its own
			out.Doubts = slices.Insert(out.Doubts, doubts, c.describeAmbiguities(x.sheet)...)
		}
	}
	out.Statuses, out.MoreStatuses = t.tally.summarise()
	out.addEncodingExamples(tables)
	return out, out.validate(name, tables)
}

// parseTables parses the contents b of a supplier list file into tables. The file must be a workbook or delimited
// text, such as CSV. name is the file name, used in error messages. The encoding of a text file is recorded in
// out.
func (s *sheetSet) parseTables(name string, b []byte, encoding charset.Hints, out *Report) ([]table, error) {
	switch {
	case len(bytes.TrimSpace(b)) == 0:
		return nil, doc.Errorf(doc.Invalid, "%s is empty", name)
	case bytes.HasPrefix(b, []byte("PK")):
		return s.parseWorkbook(b)
	case bytes.HasPrefix(b, []byte("\xd0\xcf\x11\xe0")):
		return s.parseXLS(name, b)
	}
	text, err := out.readText(name, b, encoding)
	if err != nil {
		return nil, err
	}
	switch head := strings.TrimLeft(text[:min(len(text), 4096)], " \r\n\t\ufeff"); {
	case strings.HasPrefix(head, "%PDF"), strings.HasPrefix(head, "{"):
		return nil, notTableError(name)
	case strings.ContainsRune(head, 0):
		return nil, doc.Errorf(doc.Invalid, "%s is not a table, because it has NUL characters: export the list as .xlsx or CSV, or, if it is in UTF-16, choose the encoding utf-16le", name)
	case strings.HasPrefix(head, "<") && excelXMLRoot.MatchString(head):
		return s.collectRows(name, func(visit office.RowVisitor) error { return office.ReadExcelXMLRows(text, visit) })
	case strings.HasPrefix(head, "<"):
		return s.parseHTML(name, text)
	}
	text, _ = textfile.Clean(text) // a binary file fails for lack of headings
	var limit *tableLimit
	if s.firstOnly {
		if err := checkTextSize(text); err != nil {
			return nil, err
		}
		limit = &tableLimit{}
	}
	t, err := parseDelimited(text, limit)
	return []table{t}, err
}

// parseHTML returns a table for each non-empty table element. Web applications export such files with the
// extension .xls. name is used in errors.
func (s *sheetSet) parseHTML(name, text string) ([]table, error) {
	var readErr error
	tables, err := s.collectRows(name, func(visit office.RowVisitor) error {
		readErr = office.ReadHTMLRows(text, visit)
		return readErr
	})
	if _, isLimit := errors.AsType[*office.LimitError](readErr); isLimit {
		return nil, doc.Errorf(doc.TooLarge, "%s is too large or too complex for an HTML list: save the list as .xlsx or CSV", name)
	}
	if err == nil && len(tables) == 0 {
		err = notTableError(name)
	}
	return tables, err
}

// excelXMLRoot matches the start tag of an Excel 2003 XML workbook.
var excelXMLRoot = regexp.MustCompile(`<(\w+:)?Workbook[\s>]`)

// notTableError returns the error for a file that is in none of the supported formats.
func notTableError(name string) error {
	return doc.Errorf(doc.Invalid, "%s is not a table: export the list as .xlsx or CSV", name)
}

// describeColumns returns the columns for the report, in column order. It omits unused columns without values.
func (c columns) describeColumns(sheet string, rows []row) []Column {
	var out []Column
	fields := c.fieldsByColumn()
	for k := range c.width(rows) {
		col := Column{Sheet: sheet, Place: k + 1, Field: fields[k]}
		if i := slices.IndexFunc(rows, func(r row) bool { return r.cell(k) != "" }); i >= 0 {
			col.Example = clipValue(rows[i].cell(k))
		}
		if k < len(c.heading) {
			col.Heading = clipValue(c.heading[k])
		}
		if col.Field != Nothing || col.Example != "" {
			out = append(out, col)
		}
	}
	return out
}

// fieldsByColumn returns the field of each column that is used.
func (c columns) fieldsByColumn() map[int]Field {
	fields := map[int]Field{}
	for f, ks := range c.at {
		for _, k := range ks {
			fields[k] = f
		}
	}
	return fields
}

// width returns the number of columns of a table with the given data rows.
func (c columns) width(rows []row) int {
	width := len(c.heading)
	for _, r := range rows {
		width = max(width, len(r.cells))
	}
	return width
}

// describeAmbiguities returns a warning for each pair of columns that could hold the same field.
func (c columns) describeAmbiguities(sheet string) []Skip {
	var out []Skip
	for _, pair := range c.ambiguous {
		out = append(out, Skip{sheet, c.headingLine, abbreviate(c.heading[pair.used]) + " / " + abbreviate(c.heading[pair.other]), pair.reason})
	}
	return out
}

// badShare limits shifted rows: a list is rejected if more than one row in badShare is shifted.
const badShare = 10

// validate returns an error if an imported supplier list is unusable. That is the case if it has no suppliers, or
// if too many rows have the wrong number of cells. The error names the first problem to fix. The file name and the
// file's tables are used only in the error message.
func (r *Report) validate(name string, tables []table) error {
	count, first := map[Reason]int{}, map[Reason]Skip{}
	for _, s := range slices.Backward(r.Skipped) {
		count[s.Reason], first[s.Reason] = count[s.Reason]+1, s
	}
	if n, s := count[Shifted], first[Shifted]; n > 0 && n*badShare > r.Rows {
		return doc.Errorf(doc.Invalid, "%d of %d rows have more or fewer cells than the others, the first in line %d (%q): export the list again with quotation marks around texts, or as .xlsx",
			n, r.Rows, s.Line, abbreviate(s.Value))
	}
	switch {
	case len(r.Suppliers) > 0:
		return nil
	case count[IsCustomer] > 0:
		return doc.Errorf(doc.Invalid, "%s has only customers, such as %q in line %d: export the list of suppliers", name, abbreviate(first[IsCustomer].Value), first[IsCustomer].Line)
	case r.Rows > 0 || len(r.Columns) > 0:
		return doc.Errorf(doc.Invalid, "%s has no row with the name of a supplier", name)
	}
	line, firstLine := 1, ""
	if len(tables) > 0 && len(tables[0].rows) > 0 {
		line, firstLine = tables[0].rows[0].line, strings.Join(tables[0].rows[0].cells, " ")
	}
	return doc.Errorf(doc.Invalid, "%s has no recognised supplier headings; line %d is %q: add a heading row with columns such as Name, VAT number and IBAN", name, line, abbreviate(firstLine))
}

// abbreviate truncates s to 60 characters for use in a message.
func abbreviate(s string) string {
	if r := []rune(s); len(r) > 60 {
		return string(r[:60]) + "…"
	}
	return s
}

// TooManyRowsError returns the error for a list with more than MaxRows rows.
func TooManyRowsError() error {
	return doc.Errorf(doc.TooLarge, "the list has more than %d rows: remove the entries that are no longer needed", MaxRows)
}

package export

import (
	"cmp"
	"encoding/csv"
	"io"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// CellKind is the data type of a Cell.
type CellKind int

// The kinds of cell. Their values are in canonical form, such as 1234.5, 2026-11-23 and 2026-11-23T12:00:00Z.
const (
	Text      = CellKind(kindText)
	Number    = CellKind(kindNumber)
	Money     = CellKind(kindMoney)
	Date      = CellKind(kindDate)
	Timestamp = CellKind(kindTimestamp)
)

// CellKindOf returns the kind of the values of a field.
func CellKindOf(f doc.FieldSpec) CellKind { return CellKind(columnKindOf(f)) }

// Cell is a value in a Sheet. A value that does not have the canonical form of its kind is written as text.
type Cell struct {
	Value      string
	Kind       CellKind
	Unverified bool // highlighted in Excel
}

// Layout describes a CSV or Excel file with a single table.
type Layout struct {
	Format   doc.ExportFormat
	Title    string // name of the Excel sheet
	Note     string // Excel note on unverified values
	Headings []string
	// DateFormat consists of YYYY, YY, MM, M, DD, D and separators. If it is empty, CSV files have YYYY-MM-DD, and Excel
	// shows dates as the reader's locale does.
	DateFormat string

	// The following fields apply only to CSV.

	Separator          rune
	Decimal, Thousands string
	BOM, NoHeadings    bool
}

var goDateLayout = strings.NewReplacer("YYYY", "2006", "YY", "06", "MM", "01", "M", "1", "DD", "02", "D", "2")

// FormatCell returns the text of c in a CSV file, and reports whether it is a formatted number or date.
func (l Layout) FormatCell(c Cell) (text string, formatted bool) {
	switch c.Kind {
	case Date, Timestamp:
		from, to := time.DateOnly, goDateLayout.Replace(cmp.Or(l.DateFormat, "YYYY-MM-DD"))
		if c.Kind == Timestamp {
			from, to = time.RFC3339, to+" "+time.TimeOnly
		}
		if t, err := time.Parse(from, c.Value); err == nil {
			return t.Format(to), true
		}
	case Number, Money:
		if doc.IsDecimal(c.Value) {
			return l.formatNumber(c), true
		}
	}
	return c.Value, false
}

// formatNumber formats a decimal without rounding it. Amounts have at least two decimal places.
func (l Layout) formatNumber(c Cell) string {
	digits, negative := strings.CutPrefix(c.Value, "-")
	whole, fraction, _ := strings.Cut(digits, ".")
	for i := len(whole) - 3; i > 0; i -= 3 {
		whole = whole[:i] + l.Thousands + whole[i:]
	}
	if c.Kind == Money && len(fraction) < 2 {
		fraction = (fraction + "00")[:2]
	}
	if fraction != "" {
		whole += cmp.Or(l.Decimal, ".") + fraction
	}
	if negative {
		return "-" + whole
	}
	return whole
}

// excelStyles returns the style sheet that shows dates in the layout's format.
func (l Layout) excelStyles() string {
	if l.DateFormat == "" {
		return localDateStyles
	}
	code := strings.NewReplacer(".", `\.`, "/", `\/`, "-", `\-`, " ", `\ `).Replace(strings.ToLower(l.DateFormat))
	return strings.ReplaceAll(styleSheet, `yyyy\-mm\-dd`, escapeXML(code))
}

// localDateStyles is the style sheet that formats dates and times in the reader's locale.
var localDateStyles = strings.NewReplacer(`<xf numFmtId="164"`, `<xf numFmtId="14"`, `<xf numFmtId="165"`, `<xf numFmtId="22"`).Replace(styleSheet)

// Translator translates a word into the language of an export. group is a group of the web interface's messages.
type Translator func(group, word string) string

// Sheet streams the rows of a file with a Layout.
type Sheet struct {
	layout Layout
	sink   *detachableWriter
	out    formatWriter
}

// NewSheet starts a file on w. An Excel file has a further worksheet for the title and headings of each of more. The
// caller must call Close or Abort.
func NewSheet(w io.Writer, l Layout, more ...Layout) (*Sheet, error) {
	s := &Sheet{layout: l, sink: &detachableWriter{w}}
	var tables []table
	for _, l := range append([]Layout{l}, more...) {
		t := table{name: "documents", title: l.Title}
		for _, heading := range l.Headings {
			t.columns = append(t.columns, column{heading, kindText})
		}
		tables = append(tables, t)
	}
	var err error
	if l.Format == doc.ExportXLSX {
		s.out, err = newXLSXWriter(s.sink, tables, workbookStyle{styles: l.excelStyles(), note: l.Note, autoFilter: true})
		return s, err
	}
	if l.BOM {
		if _, err := io.WriteString(w, "\uFEFF"); err != nil {
			return nil, err
		}
	}
	out := &csvWriter{csv.NewWriter(s.sink), tables[0].columns}
	out.out.Comma, s.out = cmp.Or(l.Separator, ','), out
	if !l.NoHeadings {
		err = out.writeRow(0, row{values: append([]string(nil), l.Headings...)})
	}
	return s, err
}

// WriteRows appends rows, which have one cell for each heading, to the worksheet with the given index.
func (s *Sheet) WriteRows(worksheet int, rows [][]Cell) error {
	for _, cells := range rows {
		if err := s.writeRow(worksheet, cells); err != nil {
			return err
		}
	}
	return nil
}

func (s *Sheet) writeRow(worksheet int, cells []Cell) error {
	var r row
	for _, c := range cells {
		kind := columnKind(c.Kind)
		if s.layout.Format != doc.ExportXLSX {
			var formatted bool
			if c.Value, formatted = s.layout.FormatCell(c); formatted {
				kind = kindFormatted
			} else {
				kind = kindText
			}
		}
		r.add(c.Value, c.Unverified)
		r.kinds = append(r.kinds, kind)
	}
	return s.out.writeRow(worksheet, r)
}

// Close completes the file.
func (s *Sheet) Close() error { return s.out.close() }

// Abort leaves the file unfinished, so that it cannot be mistaken for a complete export.
func (s *Sheet) Abort() {
	s.sink.Writer = io.Discard
	_ = s.out.close() // only releases buffers
}

// ExtraFields returns the values that documents of type t may have although t does not define them.
func ExtraFields(t doc.Type) []doc.FieldSpec {
	var out []doc.FieldSpec
	for _, c := range trailingColumns(t, nil) {
		if _, defined := t.Field(c.name); defined {
			continue
		}
		f := doc.FieldSpec{Name: c.name, Type: doc.Text}
		if c.kind == kindMoney {
			f.Type = doc.Money
		}
		out = append(out, f)
	}
	return out
}

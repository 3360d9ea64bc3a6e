package templates

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/export/datev"
	"github.com/recto-edge/recto/node/result/booking"
)

// The reasons why a template leaves out a document.
const (
	OtherType     booking.Reason = "other_type"
	MissingValue  booking.Reason = "missing_value"
	RepeatedValue booking.Reason = "repeated_value"
	TooLong       booking.Reason = "too_long"
	CreditNote    booking.Reason = "credit_note"
	NoTaxCode     booking.Reason = "tax_code"
	Sample        booking.Reason = "sample"
	FileFull      booking.Reason = "file_full"
)

// Refusal is the reason why a document is left out, with the heading of the column that it concerns, if any. The zero
// value means that the document is included.
type Refusal struct {
	Reason booking.Reason
	Column string
}

// Omission returns the refusal as an omission of invoice.
func (r Refusal) Omission(invoice accounting.Invoice) accounting.Omission {
	message := map[booking.Reason]string{
		OtherType:     "is not of the template's document type",
		MissingValue:  fmt.Sprintf("has no value for the required column %q", r.Column),
		RepeatedValue: fmt.Sprintf("has the same value as another document in the column %q: export it in another file", r.Column),
		TooLong:       fmt.Sprintf("has a value that is too long for the column %q: post it manually", r.Column),
		CreditNote:    "is a credit note, which the template excludes: post it manually",
		NoTaxCode:     "has a tax rate without a tax code: add the code to the template",
		Settled:       "is paid or debited, and belongs in the file of settled bills (--bills settled, or bills=settled)",
		Manual:        "must not be paid in full to the usual account, and belongs in the file of bills to pay manually (--bills manual, or bills=manual)",
		Sample:        "is a sample document",
		FileFull:      "exceeds the template's maximum number of rows: export it in another file",
	}[r.Reason]
	return accounting.Omission{Invoice: invoice, Reason: string(r.Reason), Column: r.Column, Message: cmp.Or(message, datev.Explain(r.Reason))}
}

// Renderer turns documents into the rows of a template. It is not safe for concurrent use.
type Renderer struct {
	// Template is the template, with the heading of each column filled in.
	Template  accounting.ExportTemplate
	layout    export.Layout
	sources   [][]source // of each column, in order of preference
	translate export.Translator
	suppliers *supplierFinder // nil if no column needs it
	// acceptedOnly treats unverified values as missing.
	acceptedOnly bool
}

// Open returns a renderer for the template with the given ID or name. Errors: NotFound, and those of Prepare.
func (s *Service) Open(ctx context.Context, name, docType string, translate export.Translator) (*Renderer, error) {
	t, err := s.Find(ctx, name, docType, translate)
	if err != nil {
		return nil, err
	}
	if docType != "" && docType != t.Type {
		return nil, doc.Errorf(doc.Invalid, "the template %q exports documents of type %s, not %s: choose another template", t.Name, t.Type, docType)
	}
	return s.Prepare(ctx, t, translate)
}

// Prepare validates t against its document type and returns a renderer. Errors: Invalid, Forbidden.
func (s *Service) Prepare(ctx context.Context, t accounting.ExportTemplate, translate export.Translator) (*Renderer, error) {
	t, err := normalise(t)
	if err != nil {
		return nil, err
	}
	typ, err := s.typeOf(ctx, t)
	if err != nil {
		return nil, err
	}
	x, err := newRenderer(t, s.newCatalogue(t, typ, translate))
	needsSuppliers := slices.ContainsFunc(t.Columns, func(c accounting.TemplateColumn) bool {
		return strings.HasPrefix(c.Source, supplierPrefix) || strings.HasPrefix(c.Fallback, supplierPrefix)
	})
	if err != nil || !needsSuppliers {
		return x, err
	}
	if !accessscope.FromContext(ctx).CoversType(doc.TypeBooked) {
		return nil, doc.Errorf(doc.Forbidden, "the template %q uses the supplier list, which requires access to all invoices", t.Name)
	}
	x.suppliers = &supplierFinder{}
	if s.cfg.MasterData != nil {
		x.suppliers.list = s.cfg.MasterData()
	}
	x.suppliers.datev, err = datev.Settings{State: s.cfg.State, MasterData: s.cfg.MasterData}.Load()
	return x, err
}

// newRenderer returns a renderer that takes the columns of t from all. It fills in the headings of t.
func newRenderer(t accounting.ExportTemplate, all *catalogue) (*Renderer, error) {
	x := &Renderer{Template: t, layout: layoutOf(t), translate: all.translate}
	x.layout.Note = all.translate("excel", "note")
	for i, c := range t.Columns {
		var sources []source
		for _, name := range slices.DeleteFunc([]string{c.Source, c.Fallback}, func(name string) bool { return name == "" }) {
			found, ok := all.find(name)
			if !ok {
				return nil, errNoSource(t, i+1, name)
			}
			sources, t.Columns[i].Heading = append(sources, found), cmp.Or(t.Columns[i].Heading, found.Title)
		}
		x.sources, x.layout.Headings = append(x.sources, sources), append(x.layout.Headings, t.Columns[i].Heading)
	}
	return x, nil
}

// errNoSource returns the error for a column, counted from 1, whose source does not exist.
func errNoSource(t accounting.ExportTemplate, column int, name string) error {
	prefix := name[:strings.Index(name, ".")+1]
	if prefix == linePrefix || (prefix == rowPrefix || prefix == signedRowPrefix) && t.Rows != accounting.RowsTable {
		return doc.Errorf(doc.Invalid, "column %d of the template %q uses %s, which its rows do not have: choose other rows, or another value for the column",
			column, t.Name, name)
	}
	return doc.Errorf(doc.Invalid, "column %d of the template %q uses %s, which the type %s does not have: choose another value for the column",
		column, t.Name, name, t.Type)
}

// Rows returns the rows of a document, of which there is at least one, or the reason why the template cannot represent it.
func (x *Renderer) Rows(r doc.Record) ([][]export.Cell, Refusal) {
	if r.Kind() != x.Template.Type {
		return nil, Refusal{Reason: OtherType}
	}
	return x.render(newDocumentData(r))
}

func (x *Renderer) render(d *documentData) ([][]export.Cell, Refusal) {
	if x.Template.NoCreditNotes && (d.facts.Credit || strings.HasPrefix(d.facts.Gross, "-")) {
		return nil, Refusal{Reason: CreditNote}
	}
	if x.suppliers != nil {
		d.supplier = x.suppliers.find(d)
	}
	data, reason := x.split(d)
	if reason != "" {
		return nil, Refusal{Reason: reason}
	}
	rows := make([][]export.Cell, len(data))
	for i := range data {
		for k, c := range x.Template.Columns {
			cell := x.cell(&data[i], k)
			if cell.Value == "" && (c.Required || c.Unique) {
				return nil, Refusal{MissingValue, c.Heading}
			}
			if c.MaxLength > 0 && utf8.RuneCountInString(cell.Value) > c.MaxLength {
				return nil, Refusal{TooLong, c.Heading}
			}
			rows[i] = append(rows[i], cell)
		}
	}
	return rows, Refusal{}
}

// split returns the data of each row of d.
func (x *Renderer) split(d *documentData) (rows []rowData, refused booking.Reason) {
	if x.Template.Rows == accounting.RowsTable {
		for i, cells := range d.invoice.Rows(x.Template.Table) {
			rows = append(rows, rowData{documentData: d, index: i, cells: cells})
		}
	}
	if HasBillLines(x.Template) {
		lines, reason := billLines(d, x.Template, x.translate)
		if reason != "" {
			return nil, reason
		}
		for i, l := range lines {
			if _, ok := x.Template.TaxCodes[l.taxKey()]; !ok && len(x.Template.TaxCodes) > 0 {
				return nil, NoTaxCode
			}
			rows = append(rows, rowData{documentData: d, index: i, line: l})
		}
	}
	if len(rows) == 0 {
		rows = []rowData{{documentData: d}}
	}
	return rows, ""
}

// cell returns the first value that the sources of a column have, or else the column's constant.
func (x *Renderer) cell(r *rowData, column int) export.Cell {
	for _, s := range x.sources[column] {
		if value, field := s.read(r); value != "" && (!x.acceptedOnly || !r.unverified[field]) {
			return export.Cell{Value: value, Kind: s.kind, Unverified: r.unverified[field]}
		}
		if r.withholds(s.Name) {
			break
		}
	}
	return export.Cell{Value: x.Template.Columns[column].Value}
}

// NewSheet starts a file of the template on w.
func (x *Renderer) NewSheet(w io.Writer) (*export.Sheet, error) { return export.NewSheet(w, x.layout) }

// Footprint is what a document occupies in a file: its number of rows, and digests of its values in unique columns.
type Footprint struct {
	rows   int
	values []uniqueValue
}

type uniqueValue struct {
	column int32
	digest [12]byte
}

// Footprint returns the footprint of a document's rows.
func (x *Renderer) Footprint(rows [][]export.Cell) Footprint {
	f := Footprint{rows: len(rows)}
	for k, c := range x.Template.Columns {
		for i := 0; c.Unique && i < len(rows); i++ {
			sum := sha256.Sum256([]byte(strings.ToLower(rows[i][k].Value)))
			f.values = append(f.values, uniqueValue{int32(k), [12]byte(sum[:12])})
		}
	}
	f.values = slices.Compact(f.values)
	return f
}

// Limits enforces the rules of a template that depend on the other documents of a file.
type Limits struct {
	template accounting.ExportTemplate
	rows     int
	seen     map[uniqueValue]bool
}

// NewLimits returns the limits of an empty file.
func (x *Renderer) NewLimits() *Limits {
	return &Limits{template: x.Template, seen: map[uniqueValue]bool{}}
}

// Admit adds a document to the file, or returns the reason why it does not fit.
func (l *Limits) Admit(f Footprint) Refusal {
	for _, v := range f.values {
		if l.seen[v] {
			return Refusal{RepeatedValue, l.template.Columns[v.column].Heading}
		}
	}
	if l.template.MaxRows > 0 && l.rows+f.rows > l.template.MaxRows {
		return Refusal{Reason: FileFull}
	}
	l.rows += f.rows
	for _, v := range f.values {
		l.seen[v] = true
	}
	return Refusal{}
}

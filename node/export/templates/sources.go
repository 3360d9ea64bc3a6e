package templates

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/doc/invoicekind"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/result/derive"
)

// The prefixes of source names.
const (
	fieldPrefix     = "field."
	signedPrefix    = "signed."
	rowPrefix       = "row."
	signedRowPrefix = "signed_row."
	unitPrefix      = "unit."
	rowUnitPrefix   = "row_unit."
	linePrefix      = "line."
	documentPrefix  = "document."
	supplierPrefix  = "supplier."
	// MetadataPrefix, followed by a key, names a value of a document's metadata.
	MetadataPrefix = "metadata."
)

// printedUnitSource is a row's unit as printed, whereas "row.unit" is its UN/ECE code.
const printedUnitSource = rowUnitPrefix + value.UnitColumn

// hasUnitCode reports whether f is the column that stores a row's unit as a code.
func hasUnitCode(f doc.FieldSpec) bool { return f.Name == value.UnitColumn && f.Type == doc.Text }

// source is a value that a column can show.
type source struct {
	accounting.TemplateSource
	kind export.CellKind
	// read returns the value, and the name under which the result would list the value as unverified.
	read func(r *rowData) (value, field string)
}

// rowData is what one row of a file is made from.
type rowData struct {
	*documentData
	index int         // of the row within its document
	cells []doc.Field // with accounting.RowsTable
	line  billLine    // with bill lines and tax rates
}

// documentData holds what the rows of one document share.
type documentData struct {
	doc.Record
	facts      doc.Facts
	invoice    booking.Invoice
	booked     *booking.Booking // nil until it is needed
	unverified map[string]bool
	judged     *doc.Record // see withVerdict
	supplier   supplier
	superseded bool // a correction in the same file replaces the invoice
}

// newDocumentData prepares r.
func newDocumentData(r doc.Record) *documentData {
	if r.Result == nil {
		r.Result = &doc.Result{Type: r.Type}
	}
	r.Result = derive.WithCurrentTaxes(r.Result) // the stored table may predate a correction of the tax
	invoice := booking.NewInvoice(r.Result)
	d := &documentData{Record: r, facts: invoice.Facts, invoice: invoice, unverified: map[string]bool{}}
	for _, name := range r.Result.UnverifiedFields() {
		d.unverified[name] = true
	}
	return d
}

// value returns a field's value, with the values of a repeated field on separate lines.
func (d *documentData) value(field string) string { return doc.JoinValues(d.Result.Values(field)) }

// booking returns the booking of an invoice.
func (d *documentData) booking() booking.Booking {
	if d.booked == nil {
		d.booked = new(booking.Of(d.invoice))
	}
	return *d.booked
}

// catalogue builds the list of the sources of a template.
type catalogue struct {
	translate export.Translator
	sources   []source
}

// newCatalogue returns the sources that the columns of t can use, except metadata keys.
func (s *Service) newCatalogue(t accounting.ExportTemplate, typ doc.Type, translate export.Translator) *catalogue {
	c := &catalogue{translate: translate}
	if table, ok := typ.Field(t.Table); ok && t.Rows == accounting.RowsTable {
		c.addTable(table)
		c.addUnits(rowUnitPrefix, table.Columns, func(r *rowData) []doc.Field { return r.cells })
		c.addCurrencies(rowUnitPrefix, typ, table.Columns, func(r *rowData) []doc.Field { return r.cells })
	}
	if HasBillLines(t) {
		c.addLines(t.TaxCodes)
	}
	c.addFields(typ)
	c.addUnits(unitPrefix, typ.Fields, func(r *rowData) []doc.Field { return r.Result.Fields })
	c.addCurrencies(unitPrefix, typ, typ.Fields, func(r *rowData) []doc.Field { return r.Result.Fields })
	c.addProperties(typ, s.cfg.DisplayName)
	c.addSupplier()
	return c
}

// find returns the source with the given name.
func (c *catalogue) find(name string) (source, bool) {
	if key, ok := strings.CutPrefix(name, MetadataPrefix); ok && doc.IsMetadataKey(key) {
		return source{accounting.TemplateSource{Name: name, Title: key}, export.Text, func(r *rowData) (string, string) {
			return r.Metadata.Get(key), ""
		}}, true
	}
	if i := slices.IndexFunc(c.sources, func(s source) bool { return s.Name == name }); i >= 0 {
		return c.sources[i], true
	}
	return source{}, false
}

func (c *catalogue) add(name, title string, kind export.CellKind, read func(*rowData) (string, string)) {
	c.sources = append(c.sources, source{accounting.TemplateSource{Name: name, Title: title}, kind, read})
}

// addComputed adds a source that is not an extracted value, and whose title is among the messages of the web interface.
func (c *catalogue) addComputed(name string, kind export.CellKind, read func(*rowData) string) {
	c.addDerived(name, kind, func(r *rowData) (string, string) { return read(r), "" })
}

// addDerived is like addComputed for a source that is unverified if the field that read returns is.
func (c *catalogue) addDerived(name string, kind export.CellKind, read func(*rowData) (value, field string)) {
	c.add(name, c.translate("template_source", strings.ReplaceAll(name, ".", "_")), kind, read)
}

// addPayment adds the sources that say how to pay an invoice.
func (c *catalogue) addPayment() {
	c.addInstruction()
	c.addItemStatus()
	c.addDerived(documentPrefix+"withheld_tax", export.Money, func(r *rowData) (string, string) {
		if withheld := r.booking().Withheld; withheld != 0 {
			return r.booking().Format(withheld), "withholding_total"
		}
		return "", ""
	})
	c.addDerived(documentPrefix+"full_number", export.Text, func(r *rowData) (string, string) { return r.invoice.Number(), r.Result.FactField("number") })
}

func (c *catalogue) title(f doc.FieldSpec) string {
	if f.Title != "" {
		return c.translate("title", f.Title)
	}
	return c.translate("field", f.Name)
}

// hasCreditNotes reports whether documents of a type can be credit notes.
func hasCreditNotes(typ doc.Type) bool {
	_, ok := typ.Field(invoicekind.CodeField)
	return ok
}

func (c *catalogue) addFields(typ doc.Type) {
	fields := slices.Concat(typ.Fields, export.ExtraFields(typ))
	for _, f := range fields {
		if f.Type != doc.Table {
			c.add(fieldPrefix+f.Name, c.title(f), export.CellKindOf(f), func(r *rowData) (string, string) { return r.value(f.Name), f.Name })
		}
	}
	for _, f := range fields {
		if export.CellKindOf(f) == export.Money && hasCreditNotes(typ) {
			c.add(signedPrefix+f.Name, c.title(f), export.Money, func(r *rowData) (string, string) { return r.invoice.Signed(f.Name, r.value(f.Name)), f.Name })
		}
	}
}

// addUnits adds the units of the numbers among specs. fieldsOf returns the fields or the cells that have the numbers.
func (c *catalogue) addUnits(prefix string, specs []doc.FieldSpec, fieldsOf func(*rowData) []doc.Field) {
	for _, f := range types.FieldsWithUnits(specs) {
		title := c.title(f) + " (" + c.translate("excel", "unit") + ")"
		c.add(prefix+f.Name, title, export.Text, func(r *rowData) (string, string) { return export.UnitOf(fieldsOf(r), f.Name), "" })
	}
}

// unverifiedCellsSource lists the unverified cells of a table row.
const unverifiedCellsSource = documentPrefix + "unverified_cells"

func (c *catalogue) addTable(table doc.FieldSpec) {
	read := func(r *rowData, column string) (string, string) {
		if r.unverified[table.Name] {
			return booking.Cell(r.cells, column), table.Name
		}
		return booking.Cell(r.cells, column), fmt.Sprintf("%s[%d].%s", table.Name, r.index, column)
	}
	for _, f := range table.Columns {
		c.add(rowPrefix+f.Name, c.title(f), export.CellKindOf(f), func(r *rowData) (string, string) { return read(r, f.Name) })
	}
	for _, f := range table.Columns {
		if f.Type == doc.Money || f.Type == doc.Number {
			c.add(signedRowPrefix+f.Name, c.title(f), export.CellKindOf(f), func(r *rowData) (string, string) {
				value, field := read(r, f.Name)
				return r.invoice.Signed("", value), field
			})
		}
	}
	c.add(unverifiedCellsSource, c.translate("excel", "in_doubt"), export.Text, func(r *rowData) (string, string) {
		var titles []string
		for _, f := range table.Columns {
			if value, field := read(r, f.Name); value != "" && r.unverified[field] {
				titles = append(titles, c.title(f))
			}
		}
		return strings.Join(titles, ", "), ""
	})
	if i := slices.IndexFunc(table.Columns, hasUnitCode); i >= 0 {
		c.add(printedUnitSource, c.title(table.Columns[i]), export.Text, func(r *rowData) (string, string) {
			_, field := read(r, value.UnitColumn)
			return c.printedUnit(r.cells), field
		})
	}
}

// printedUnit returns the unit of a row as printed. A unit that the page does not print is named in the export's language.
func (c *catalogue) printedUnit(cells []doc.Field) string {
	cell := (&doc.Result{Fields: cells}).Field(value.UnitColumn)
	if cell == nil {
		return ""
	}
	unit, isCode := value.PrintedUnit(*cell)
	if name := c.translate("code", "unit_"+unit); isCode && !strings.HasSuffix(name, unit) { // an unknown key comes back as text
		return name
	}
	return unit
}

func (c *catalogue) addLines(taxCodes map[string]string) {
	c.addComputed(linePrefix+"description", export.Text, func(r *rowData) string { return r.line.description })
	c.addComputed(linePrefix+"article", export.Text, func(r *rowData) string { return r.line.article })
	c.addComputed(linePrefix+"quantity", export.Number, func(r *rowData) string { return r.line.quantity })
	c.addComputed(linePrefix+"unit_price", export.Money, func(r *rowData) string { return booking.FormatCents(r.line.price) })
	c.addComputed(linePrefix+"net", export.Money, func(r *rowData) string { return booking.FormatCents(r.line.Net) })
	c.addComputed(linePrefix+"tax", export.Money, func(r *rowData) string { return booking.FormatCents(r.line.Tax) })
	c.addComputed(linePrefix+"gross", export.Money, func(r *rowData) string { return booking.FormatCents(r.line.Net + r.line.Tax) })
	c.addComputed(linePrefix+"tax_rate", export.Number, func(r *rowData) string { return r.line.Rate })
	c.addComputed(linePrefix+"tax_label", export.Text, func(r *rowData) string { return r.line.taxLabel() })
	c.addComputed(linePrefix+"tax_code", export.Text, func(r *rowData) string { return taxCodes[r.line.taxKey()] })
}

func (c *catalogue) addProperties(typ doc.Type, displayName func(string) string) {
	add := func(name string, kind export.CellKind, read func(*rowData) string) {
		c.addComputed(documentPrefix+name, kind, read)
	}
	if hasCreditNotes(typ) {
		add("kind", export.Text, c.kindOf)
		add("signed_total", export.Money, (*rowData).signedTotal)
	}
	if typ.Name == doc.TypeBooked || typ.Name == "" {
		c.addPayment()
	}
	add("currency", export.Text, func(r *rowData) string { return r.currency() })
	add("company", export.Text, func(r *rowData) string { return r.Result.Company })
	add("file", export.Text, func(r *rowData) string { return r.Name })
	add("status", export.Text, func(r *rowData) string { return c.translate("state", export.StatusWord(r.Record)) })
	add("received_on", export.Date, func(r *rowData) string { return r.ReceivedAt.Local().Format(time.DateOnly) })
	add("received_at", export.Timestamp, func(r *rowData) string { return r.ReceivedAt.Local().Format("2006-01-02T15:04:05") + "Z" })
	add("approved_by", export.Text, func(r *rowData) string {
		names, _ := r.approvers()
		for i, name := range names {
			names[i] = displayName(name)
		}
		return strings.Join(names, ", ")
	})
	add("approved_on", export.Date, func(r *rowData) string {
		if names, at := r.approvers(); len(names) > 0 {
			return at.Local().Format(time.DateOnly)
		}
		return ""
	})
	add("reference", export.Text, func(r *rowData) string { return r.Reference })
	add("tags", export.Text, func(r *rowData) string { return strings.Join(r.Tags, ", ") })
	add("pages", export.Number, func(r *rowData) string { return strconv.Itoa(r.Result.Pages) })
	add("row", export.Number, func(r *rowData) string { return strconv.Itoa(r.index + 1) })
	add("unverified", export.Text, func(r *rowData) string { return c.unverifiedTitles(r, typ.Fields) })
	c.addVerdict(documentPrefix, []doc.Type{typ})
	if typ.OpenKeys {
		c.add(documentPrefix+"other_values", c.translate("excel", "other_values"), export.Text, func(r *rowData) (string, string) { return r.otherValues(typ) })
	}
	add("id", export.Text, func(r *rowData) string { return string(r.ID) })
}

// kindOf returns the translated kind of an invoice, or "".
func (c *catalogue) kindOf(r *rowData) string {
	if kind := invoicekind.Of(r.Result); kind != "" && len(r.Result.Fields) > 0 {
		return c.translate("excel", "kind_"+string(kind))
	}
	return ""
}

// unverifiedTitles lists the titles of those fields that are unverified or have an unverified cell. It marks a table
// whose rows do not add up.
func (c *catalogue) unverifiedTitles(r *rowData, fields []doc.FieldSpec) string {
	var titles []string
	for _, f := range fields {
		for name, unverified := range r.unverified {
			if field, _, _ := strings.Cut(name, "["); unverified && field == f.Name {
				title := c.title(f)
				if table := r.Result.Field(f.Name); table != nil && accept.MissesTotal(*table) {
					title += " (" + c.translate("excel", "rows_sum") + ")"
				}
				titles = append(titles, title)
				break
			}
		}
	}
	return strings.Join(titles, ", ")
}

// currency returns the currency of the document's totals, or else that of its first amount.
func (d *documentData) currency() string {
	currency := d.facts.Currency
	for _, f := range d.Result.Fields {
		if currency == "" {
			currency = f.Currency
		}
	}
	return currency
}

// approvers returns the people who approved a finished document, and the time of the last approval.
func (d *documentData) approvers() (principals []string, at time.Time) {
	if d.State != doc.StateDone || d.Review == nil {
		return nil, at
	}
	for _, approval := range d.Looks {
		if approval.Values == d.Looks[len(d.Looks)-1].Values && !slices.Contains(principals, approval.By) {
			principals, at = append(principals, approval.By), approval.At
		}
	}
	if len(principals) == 0 {
		return []string{d.Review.By}, d.Review.At
	}
	return principals, at
}

// otherValues returns a "key: value" line for each value that typ does not define, and the name of an unverified one.
func (d *documentData) otherValues(typ doc.Type) (values, unverifiedField string) {
	var lines []string
	for _, f := range d.Result.Fields {
		if _, defined := typ.Field(f.Name); !defined && (f.Value != "" || len(f.Rows) > 0) {
			if lines = append(lines, export.KeyValueLines(f)...); d.unverified[f.Name] {
				unverifiedField = f.Name
			}
		}
	}
	return strings.Join(lines, "\n"), unverifiedField
}

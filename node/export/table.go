package export

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// columnKind is the data type of a column. Values of all kinds are held as canonical strings.
type columnKind int

const (
	kindText columnKind = iota
	kindInteger
	kindNumber    // any decimal
	kindMoney     // a decimal with two or three places
	kindDate      // 2026-11-23
	kindTimestamp // RFC 3339, in UTC
	kindNameList  // column and table names, joined by nameSeparator
	kindFormatted // a number or date that already has its final form
)

// column is the name and data type of an exported column.
type column struct {
	name string
	kind columnKind
}

// table defines one table of an export: its columns and how a document yields its rows.
type table struct {
	name    string
	title   string                                               // display name; defaults to name
	nested  bool                                                 // a table field, not the table of documents
	columns []column                                             // one of kind kindNameList lists unverified values
	rows    func(r doc.Record, unverified map[string]bool) []row // the rows for one document
	amounts []doc.FieldSpec                                      // their currencies are in the last columns
}

// row holds the values of a table row, "" for a missing one. finishRow fills the column that lists unverified values.
type row struct {
	values           []string
	unverified       []int    // indexes of the unverified values
	unverifiedTables []string // nested tables that contain unverified values

	fields []doc.Field // the fields or cells from which the values come

	// The caller's own values from the upload. They have no columns, so only JSON Lines has them.
	reference string
	metadata  doc.Metadata
	derived   doc.DerivedMembers // only JSON Lines has them

	kinds []columnKind // of each value; if nil, those of the columns apply
}

// kindAt returns the kind of the value with index i.
func (r *row) kindAt(i int, columns []column) columnKind {
	if r.kinds != nil {
		return r.kinds[i]
	}
	return columns[i].kind
}

// add appends a value to the row. If isUnverified is set, a non-empty value is marked as unverified.
func (r *row) add(value string, isUnverified bool) {
	if isUnverified && value != "" {
		r.unverified = append(r.unverified, len(r.values))
	}
	r.values = append(r.values, value)
}

const nameSeparator = ", "

// finishRow fills the column that lists the unverified values by name; the row may end before that column. If
// omitUnverified is set, finishRow also blanks those values.
func (r *row) finishRow(columns []column, omitUnverified bool) {
	var all []string
	for _, i := range r.unverified {
		all = append(all, columns[i].name)
		if omitUnverified {
			r.values[i] = ""
		}
	}
	if omitUnverified {
		r.unverified = nil
	}
	at := slices.IndexFunc(columns, func(c column) bool { return c.kind == kindNameList })
	if at == len(r.values) {
		r.values = append(r.values, "")
	}
	r.values[at] = strings.Join(append(all, r.unverifiedTables...), nameSeparator)
}

// unverifiedColumn returns the column of a table that lists a row's unverified values. It is named
// "in_doubt", or "values_in_doubt" if an existing column has that name.
func unverifiedColumn(existing []column) column {
	name := "in_doubt"
	if slices.ContainsFunc(existing, func(c column) bool { return c.name == name }) {
		name = "values_in_doubt"
	}
	return column{name, kindNameList}
}

// tagsColumn returns a one-element slice with the export column for a document's tags. The column is named "tags",
// or "document_tags" if existing already has a column named "tags".
func tagsColumn(existing []column) []column {
	name := "tags"
	if slices.ContainsFunc(existing, func(c column) bool { return c.name == name }) {
		name = "document_tags"
	}
	return []column{{name, kindText}}
}

// kindOf returns the column kind for a field type.
func kindOf(t doc.FieldType) columnKind {
	switch t {
	case doc.Money:
		return kindMoney
	case doc.Number, doc.Percent:
		return kindNumber
	case doc.Date:
		return kindDate
	}
	return kindText
}

// columnKindOf returns the kind of the column for f. The values of a repeated field are joined as text.
func columnKindOf(f doc.FieldSpec) columnKind {
	if f.Repeated {
		return kindText
	}
	return kindOf(f.Type)
}

// commonColumns are the metadata columns that every document has.
var commonColumns = []column{
	{"document", kindText}, {"file", kindText}, {"state", kindText}, {"type", kindText}, {"received_at", kindTimestamp}, {"updated_at", kindTimestamp},
	{"pages", kindInteger}, {"confidence", kindNumber}, {"reviewed_by", kindText},
}

// commonValues returns a document's metadata (ID, file name, state, type and so on) in the order of commonColumns.
func commonValues(r doc.Record) []string {
	typ, pages, confidence, reviewer := r.Type, "", "", ""
	if r.Result != nil {
		typ, pages = r.Result.Type, strconv.Itoa(r.Result.Pages)
		if c, ok := minConfidence(r.Result.Fields); ok {
			confidence = strconv.FormatFloat(c, 'f', 3, 64)
		}
	}
	if r.Review != nil {
		reviewer = r.Review.By
	}
	return []string{string(r.ID), r.Name, string(r.State), typ, formatTimestamp(r.ReceivedAt), formatTimestamp(r.UpdatedAt), pages, confidence, reviewer}
}

// formatTimestamp formats t as RFC 3339 in UTC, truncated to milliseconds.
func formatTimestamp(t time.Time) string {
	return t.UTC().Truncate(time.Millisecond).Format(time.RFC3339Nano)
}

// minConfidence returns the lowest confidence among the non-empty fields, and false if there are none.
func minConfidence(fields []doc.Field) (lowest float64, found bool) {
	lowest = 1
	for _, f := range fields {
		if f.Value != "" || len(f.Rows) > 0 {
			lowest, found = min(lowest, f.Confidence), true
		}
	}
	return lowest, found
}

// factTableColumns are the value columns of an export that covers documents of any type.
var factTableColumns = []column{
	{"vendor", kindText}, {"vendor_tax_id", kindText}, {"number", kindText}, {"issued_on", kindDate}, {"due_on", kindDate},
	{"currency", kindText}, {"net", kindMoney}, {"tax", kindMoney}, {"gross", kindMoney},
}

// tablesOf returns the tables for a document type: the table of documents, followed by one table per table field.
func tablesOf(t doc.Type) []table {
	if t.Name == "" {
		return []table{{name: "documents", columns: append(slices.Concat(commonColumns, factTableColumns, tagsColumn(nil), kindColumns(nil)), unverifiedColumn(nil)), rows: factRows}}
	}
	docs := table{name: "documents", columns: slices.Clone(commonColumns)}
	var single []string
	var inner []table
	original, added := SplitAddedFields(t)
	for _, f := range original.Fields {
		if f.Type == doc.Table {
			inner = append(inner, nestedTable(f))
			continue
		}
		docs.columns = append(docs.columns, column{uniqueColumnName(f.Name, commonColumns), columnKindOf(f)})
		single = append(single, f.Name)
	}
	_, hasCurrency := t.Field("currency")
	if !hasCurrency {
		docs.columns = append(docs.columns, column{"currency", kindText})
	}
	if t.OpenKeys {
		docs.columns = append(docs.columns, column{"other_values", kindText})
	}
	docs.columns = append(docs.columns, tagsColumn(docs.columns)...)
	withKind := hasKindColumns(t)
	if withKind {
		docs.columns = append(docs.columns, kindColumns(docs.columns)...)
	}
	docs.columns = append(docs.columns, unverifiedColumn(docs.columns))
	trailing := trailingColumns(t, docs.columns)
	for _, f := range added {
		if uniqueColumnName(f.Name, trailing) == f.Name { // withholding_total had its column before it became a field
			trailing = append(trailing, column{f.Name, columnKindOf(f)})
		}
	}
	numbers := types.FieldsWithUnits(t.Fields)
	docs.columns = appendSuffixColumns(append(docs.columns, trailing...), unitSuffix, numbers, t.Fields)
	docs.rows = func(r doc.Record, unverified map[string]bool) []row {
		out := row{values: commonValues(r)}
		if r.Result != nil {
			out.fields = r.Result.Fields
		}
		for _, name := range single {
			out.add(fieldValue(r.Result, name), unverified[name])
		}
		if !hasCurrency {
			out.add(CurrencyOf(r.Result), false)
		}
		if t.OpenKeys {
			out.add(undeclaredValues(r.Result, t, unverified))
		}
		out.add(strings.Join(r.Tags, ", "), false)
		if withKind {
			out.add(kindCell(r, unverified))
			out.add(signedGrossCell(r, unverified))
		}
		out.add("", false) // filled by finishRow
		for _, c := range trailing {
			out.add(fieldValue(r.Result, c.name), unverified[c.name])
		}
		for _, f := range numbers {
			out.add(fieldUnit(r.Result, f.Name), false)
		}
		for _, in := range inner {
			if unverified[in.name] || unverified[in.name+"["] {
				out.unverifiedTables = append(out.unverifiedTables, in.name)
			}
		}
		return []row{out}
	}
	return append([]table{docs}, inner...)
}

// factRows builds the export row of a document for exports that mix document types. It returns exactly one row,
// with the document's metadata, vendor, number, dates and amounts. unverified holds the names of the document's
// unverified values.
func factRows(r doc.Record, unverified map[string]bool) []row {
	f, out := r.Result.Facts(), row{values: commonValues(r)}
	for i, v := range []string{f.Vendor, f.TaxID, f.Number, f.Issued, f.Due, f.Currency, f.Net, f.Tax, f.Gross} {
		out.add(v, v != "" && len(unverified) > 0 && unverified[r.Result.FactField(factTableColumns[i].name)])
	}
	out.add(strings.Join(r.Tags, ", "), false)
	out.add(kindCell(r, unverified))
	out.add(signedGrossCell(r, unverified))
	return []row{out}
}

// unverifiedNames returns the set of the names of a document's unverified values, such as "gross_total" or
// "items[2].unit_price". A key such as "items[" means that some cell of that table is unverified.
func unverifiedNames(r doc.Record) map[string]bool {
	if r.Result == nil {
		return nil
	}
	out := map[string]bool{}
	for _, name := range r.Result.UnverifiedFields() {
		out[name] = true
		if i := strings.IndexByte(name, '['); i > 0 {
			out[name[:i+1]] = true
		}
	}
	return out
}

// fieldValue returns a field's value, with the values of a repeated field on separate lines. r may be nil.
func fieldValue(r *doc.Result, name string) string {
	if r == nil {
		return ""
	}
	return doc.JoinValues(r.Values(name))
}

// undeclaredValues formats the extracted values that the document type t does not define as fields. It returns one
// "key: value" line for each. unverified holds the names of the document's unverified values. anyUnverified
// reports whether a returned value is among them.
func undeclaredValues(r *doc.Result, t doc.Type, unverified map[string]bool) (values string, anyUnverified bool) {
	if r == nil {
		return "", false
	}
	var out []string
	for _, f := range r.Fields {
		if _, known := t.Field(f.Name); !known && (f.Value != "" || len(f.Rows) > 0) {
			out, anyUnverified = append(out, KeyValueLines(f)...), anyUnverified || unverified[f.Name] || unverified[f.Name+"["]
		}
	}
	return strings.Join(out, "\n"), anyUnverified
}

// KeyValueLines returns "key: value" for a single value, and a line such as "table[0]: test: Glucose; result: 92" for each row
// of a table.
func KeyValueLines(f doc.Field) (lines []string) {
	if len(f.Rows) == 0 {
		return []string{f.Name + ": " + f.Value}
	}
	for i, row := range f.Rows {
		cells := make([]string, len(row))
		for k, cell := range row {
			cells[k] = cell.Name + ": " + cell.Value
		}
		lines = append(lines, f.Name+"["+strconv.Itoa(i)+"]: "+strings.Join(cells, "; "))
	}
	return lines
}

// rowKeyColumns are the columns that identify a row of a nested table: its document and row number.
var rowKeyColumns = []column{{"document", kindText}, {"row", kindInteger}}

// nestedTable returns the export table for a table field, such as line items.
func nestedTable(spec doc.FieldSpec) table {
	t := table{name: spec.Name, nested: true, columns: slices.Clone(rowKeyColumns)}
	for _, c := range spec.Columns {
		t.columns = append(t.columns, column{uniqueColumnName(c.Name, rowKeyColumns), kindOf(c.Type)})
	}
	numbers := types.FieldsWithUnits(spec.Columns)
	t.columns = appendSuffixColumns(append(t.columns, unverifiedColumn(t.columns)), unitSuffix, numbers, nil)
	t.rows = func(r doc.Record, unverified map[string]bool) []row {
		if r.Result == nil {
			return nil
		}
		var out []row
		for _, f := range r.Result.Fields {
			if f.Name != spec.Name {
				continue
			}
			for _, cells := range f.Rows {
				tableRow := row{values: []string{string(r.ID), strconv.Itoa(len(out) + 1)}, fields: cells}
				for _, c := range spec.Columns {
					value := ""
					if i := slices.IndexFunc(cells, func(f doc.Field) bool { return f.Name == c.Name }); i >= 0 {
						value = cells[i].Value
					}
					tableRow.add(value, len(unverified) > 0 && unverified[fmt.Sprintf("%s[%d].%s", f.Name, len(out), c.Name)])
				}
				tableRow.add("", false) // filled by finishRow
				for _, c := range numbers {
					tableRow.add(UnitOf(cells, c.Name), false)
				}
				out = append(out, tableRow)
			}
		}
		return out
	}
	return t
}

// uniqueColumnName returns name, prefixed with "field_" if an existing column has that name.
func uniqueColumnName(name string, existing []column) string {
	if slices.ContainsFunc(existing, func(c column) bool { return c.name == name }) {
		return "field_" + name
	}
	return name
}

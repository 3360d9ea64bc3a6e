package export

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/types"
)

// Lists is the interface through which an export reads documents in the sort order of the document list in the UI.
type Lists interface {
	// List returns a page of the documents that match q, in the order that q specifies.
	List(ctx context.Context, q doc.Query) (doc.List, error)
	// Get returns the latest revision of a document. Errors: NotFound.
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
}

// Translator translates a word into the language of the export. group is "excel_title" for titles of types and
// fields, "excel_field" for names of fields without a title, "type" for type names, "excel_state" for states and
// "excel" for everything else.
type Translator func(group, word string) string

// NewReadable prepares an Excel export meant for people, with translated headings. Supplier, number, dates and
// amounts are the first columns, and Recto's metadata the last. Each line item repeats its document's supplier and
// number. Documents are sorted as in the UI's list, or in the order of req.IDs if given.
func NewReadable(docs Lists, req doc.Export, typ doc.Type, translate Translator) (*File, error) {
	switch {
	case req.Format != doc.ExportXLSX:
		return nil, doc.Errorf(doc.Invalid, "the readable option requires the format xlsx")
	case req.Table != "" || req.After != "":
		return nil, doc.Errorf(doc.Invalid, "a readable export always includes all tables and starts at the first document: omit table and after")
	}
	if err := req.Query.Validate(); err != nil {
		return nil, err
	}
	name := translate("excel", "documents")
	if typ.Name != "" {
		name = translate("excel_title", typ.Title)
	}
	f := &File{request: req, tables: readableTables(name, typ, translate), next: pagerForQuery(docs, req.Query)}
	if len(req.IDs) > 0 {
		f.next = pagerForIDs(docs, req.IDs)
	}
	f.style = workbookStyle{styles: localDateStyles, note: translate("excel", "note"), autoFilter: true}
	f.File = doc.File{Name: name + ".xlsx", Media: mediaTypes[doc.ExportXLSX]}
	return f, nil
}

// localDateStyles is the style sheet that formats dates and times in the reader's locale.
var localDateStyles = strings.NewReplacer(`<xf numFmtId="164"`, `<xf numFmtId="14"`, `<xf numFmtId="165"`, `<xf numFmtId="22"`).Replace(styleSheet)

// pagerForQuery returns a function that fetches the documents matching q page by page, in list order. The function
// takes a cursor ("" for the first page) and returns a page and the next cursor ("" at the end).
func pagerForQuery(docs Lists, q doc.Query) func(context.Context, string) ([]doc.Record, string, error) {
	return func(ctx context.Context, cursor string) ([]doc.Record, string, error) {
		q := q
		q.Cursor, q.Limit, q.CountTo = cursor, pageSize, 1
		list, err := docs.List(ctx, q)
		if err != nil {
			return nil, "", err
		}
		ids := make([]doc.ID, len(list.Documents))
		for i, d := range list.Documents {
			ids[i] = d.ID
		}
		found, err := getRecords(ctx, docs, ids)
		return found, list.Next, err
	}
}

// pagerForIDs returns a function that fetches the given documents as a single page.
func pagerForIDs(docs Lists, ids []doc.ID) func(context.Context, string) ([]doc.Record, string, error) {
	return func(ctx context.Context, _ string) ([]doc.Record, string, error) {
		found, err := getRecords(ctx, docs, ids)
		return found, "", err
	}
}

// getRecords returns the records with the given IDs, skipping those that no longer exist.
func getRecords(ctx context.Context, docs Lists, ids []doc.ID) ([]doc.Record, error) {
	var out []doc.Record
	for _, id := range ids {
		r, err := docs.Get(ctx, id)
		if doc.CodeOf(err) == doc.NotFound {
			continue
		}
		if err != nil {
			return nil, err
		}
		out = append(out, r)
	}
	return out, nil
}

// cellFunc returns a column's value for a document and whether that value is unverified. unverified is the set of
// the names of the document's unverified values.
type cellFunc func(r doc.Record, unverified map[string]bool) (string, bool)

// readableColumn is a column of an Excel export for human readers, with the function that computes its cells.
type readableColumn struct {
	column
	cell cellFunc
}

// leadingFacts are the facts shown in the first columns of a readable export, in order.
var leadingFacts = []column{
	{"vendor", kindText}, {"number", kindText}, {"issued_on", kindDate}, {"due_on", kindDate}, {"net", kindMoney}, {"tax", kindMoney}, {"gross", kindMoney}, {"currency", kindText},
}

// readableTables defines the worksheets of an Excel export meant for people. The first table has one row per
// document and is named title. A further table follows for each table field of the document type t, such as line
// items.
func readableTables(title string, t doc.Type, translate Translator) []table {
	columns := factColumns(translate)
	if t.Name != "" {
		columns = fieldColumns(t, translate)
	}
	head := factColumns(translate)[:2] // vendor and number identify a row's document
	if t.Name == "" {
		columns = append(columns, readableColumn{column{translate("excel", "type"), kindText}, func(r doc.Record, _ map[string]bool) (string, bool) {
			return translate("type", documentTypeOf(r)), false
		}})
	}
	columns = append(columns, metadataColumns(translate)...)
	if hasKindColumns(t) {
		columns = append(columns, readableKindColumns(translate)...)
	}
	_, added := splitAddedFields(t)
	for _, f := range added {
		columns = append(columns, fieldColumn(f, translate))
	}
	out := []table{readableTable(title, columns, t, translate)}
	for _, f := range t.Fields {
		if f.Type != doc.Table {
			continue
		}
		out = append(out, readableNestedTable(f, head, translate))
	}
	return out
}

// factColumns returns the export columns that apply to documents of any type: vendor, number, dates, amounts and
// currency.
func factColumns(translate Translator) []readableColumn {
	values := []func(doc.Facts) string{
		func(f doc.Facts) string { return f.Vendor }, func(f doc.Facts) string { return f.Number }, func(f doc.Facts) string { return f.Issued }, func(f doc.Facts) string { return f.Due },
		func(f doc.Facts) string { return f.Net }, func(f doc.Facts) string { return f.Tax }, func(f doc.Facts) string { return f.Gross }, func(f doc.Facts) string { return f.Currency },
	}
	var out []readableColumn
	for i, c := range leadingFacts {
		out = append(out, readableColumn{column{translate("excel", c.name), c.kind}, func(r doc.Record, unverified map[string]bool) (string, bool) {
			v := values[i](r.Result.Facts())
			return v, v != "" && len(unverified) > 0 && unverified[r.Result.FactField(c.name)]
		}})
	}
	return out
}

// fieldColumns returns an export column for each field of t that is not a table. Vendor, number, dates and amounts
// come first.
func fieldColumns(t doc.Type, translate Translator) []readableColumn {
	var names []string
	original, _ := splitAddedFields(t)
	for _, c := range leadingFacts {
		for _, n := range doc.FactFields(c.name) {
			if _, known := t.Field(n); known && !slices.Contains(names, n) {
				names = append(names, n)
				break
			}
		}
	}
	for _, f := range original.Fields {
		if f.Type != doc.Table && !slices.Contains(names, f.Name) {
			names = append(names, f.Name)
		}
	}
	var out []readableColumn
	for _, n := range names {
		f, _ := t.Field(n)
		out = append(out, fieldColumn(f, translate))
	}
	if _, known := t.Field("currency"); !known {
		out = append(out, readableColumn{column{translate("excel", "currency"), kindText}, func(r doc.Record, _ map[string]bool) (string, bool) { return r.Result.Facts().Currency, false }})
	}
	if t.OpenKeys {
		out = append(out, readableColumn{column{translate("excel", "other_values"), kindText}, func(r doc.Record, unverified map[string]bool) (string, bool) {
			return undeclaredValues(r.Result, t, unverified)
		}})
	}
	return out
}

// fieldColumn returns the export column for the field f.
func fieldColumn(f doc.FieldSpec, translate Translator) readableColumn {
	return readableColumn{column{fieldTitle(f, translate), columnKindOf(f)}, func(r doc.Record, unverified map[string]bool) (string, bool) {
		return fieldValue(r.Result, f.Name), unverified[f.Name]
	}}
}

// metadataColumns returns the columns for a document's state, reviewer, tags, file name, arrival time and ID.
func metadataColumns(translate Translator) []readableColumn {
	newColumn := func(name string, k columnKind, value func(r doc.Record) string) readableColumn {
		return readableColumn{column{translate("excel", name), k}, func(r doc.Record, _ map[string]bool) (string, bool) { return value(r), false }}
	}
	return []readableColumn{
		newColumn("state", kindText, func(r doc.Record) string { return translate("excel_state", StatusWord(r)) }),
		newColumn("reviewed_by", kindText, func(r doc.Record) string {
			if r.Review == nil {
				return ""
			}
			_, name, _ := strings.Cut(r.Review.By, ":")
			return name
		}),
		newColumn("tags", kindText, func(r doc.Record) string { return strings.Join(r.Tags, ", ") }),
		newColumn("file", kindText, func(r doc.Record) string { return r.Name }),
		newColumn("received", kindTimestamp, func(r doc.Record) string { return wallClock(r.ReceivedAt) }),
		newColumn("document", kindText, func(r doc.Record) string { return string(r.ID) }),
	}
}

// wallClock formats t in the node's local time but with a Z suffix, so that Excel shows the local time unchanged.
func wallClock(t time.Time) string { return t.Local().Format("2006-01-02T15:04:05") + "Z" }

// documentTypeOf returns the type in a document's result, or the requested type if there is no result.
func documentTypeOf(r doc.Record) string {
	if r.Result != nil {
		return r.Result.Type
	}
	return r.Type
}

// fieldTitle returns the translated heading of a field.
func fieldTitle(f doc.FieldSpec, translate Translator) string {
	if f.Title != "" {
		return translate("excel_title", f.Title)
	}
	return translate("excel_field", f.Name)
}

// readableTable returns the main table of an Excel export for human readers, with one row per document and a last
// column that lists the unverified values.
func readableTable(sheetTitle string, columns []readableColumn, t doc.Type, translate Translator) table {
	out := table{name: "documents", title: sheetTitle}
	for _, c := range columns {
		out.columns = append(out.columns, c.column)
	}
	out.columns = append(out.columns, column{translate("excel", "in_doubt"), kindNameList})
	numbers := types.FieldsWithUnits(t.Fields)
	for _, f := range numbers {
		out.columns = append(out.columns, readableUnitColumn(f, translate))
	}
	out.rows = func(r doc.Record, unverified map[string]bool) []row {
		var docRow row
		for _, c := range columns {
			docRow.add(c.cell(r, unverified))
		}
		docRow.add("", false) // filled by finishRow
		for _, f := range numbers {
			docRow.add(fieldUnit(r.Result, f.Name), false)
		}
		for _, f := range t.Fields {
			if f.Type == doc.Table && (unverified[f.Name] || unverified[f.Name+"["]) {
				docRow.unverifiedTables = append(docRow.unverifiedTables, fieldTitle(f, translate))
			}
		}
		return []row{docRow}
	}
	return out
}

// readableNestedTable defines the worksheet for a table field, such as line items, in an Excel export meant for
// people. spec is the field's definition. Each row starts with keyColumns, which identify the document that the
// row belongs to.
func readableNestedTable(spec doc.FieldSpec, keyColumns []readableColumn, translate Translator) table {
	inner := nestedTable(spec)
	rows := inner.rows
	inner.title, inner.columns = fieldTitle(spec, translate), nil
	for _, c := range keyColumns {
		inner.columns = append(inner.columns, c.column)
	}
	inner.columns = append(inner.columns, column{translate("excel", "row"), kindInteger})
	for _, c := range spec.Columns {
		inner.columns = append(inner.columns, column{fieldTitle(c, translate), kindOf(c.Type)})
	}
	inner.columns = append(inner.columns, column{translate("excel", "in_doubt"), kindNameList})
	for _, c := range types.FieldsWithUnits(spec.Columns) {
		inner.columns = append(inner.columns, readableUnitColumn(c, translate))
	}
	inner.rows = func(r doc.Record, unverified map[string]bool) []row {
		var key row
		for _, c := range keyColumns {
			key.add(c.cell(r, unverified))
		}
		out := rows(r, unverified)
		for i := range out {
			out[i].values = slices.Concat(key.values, []string{strconv.Itoa(i + 1)}, out[i].values[len(rowKeyColumns):])
			for k := range out[i].unverified {
				out[i].unverified[k] += len(keyColumns) + 1 - len(rowKeyColumns)
			}
		}
		return out
	}
	return inner
}

package doclist

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// maxFieldColumns is the number of fields that fit beside a document's name and status.
const maxFieldColumns = 5

// ShowFields replaces the invoice columns of table with the first fields of the named type, if a user defined that
// type. The index holds no values of such fields, so ShowFields reads each row's document.
func (b Builder) ShowFields(table *ui.DocumentTable, typeName string) error {
	docType := b.typeNamed(typeName)
	columns := fieldColumns(docType)
	if len(columns) == 0 {
		return nil
	}
	for _, spec := range columns {
		table.Fields = append(table.Fields, cmp.Or(spec.Title, api.Readable(spec.Name)))
	}
	for i := range table.Rows {
		rec, err := b.Documents.Get(b.Request.Context(), doc.ID(table.Rows[i].ID))
		if err != nil && doc.CodeOf(err) != doc.NotFound { // NotFound: the document has just left the user's scope
			return err
		}
		table.Rows[i].Values = fieldValues(columns, rec.Result)
	}
	return nil
}

// fillInvoiceColumns fills the empty supplier, number, date and amount of a row with the first name, identifier, date
// and money field of docType, if a user defined that type. The row stays as it is if its document cannot be read.
func (b Builder) fillInvoiceColumns(row *ui.Row, docType doc.Type) {
	if len(fieldColumns(docType)) == 0 {
		return
	}
	rec, err := b.Documents.Get(b.Request.Context(), doc.ID(row.ID))
	if err != nil || rec.Result == nil {
		return
	}
	first := func(fieldType doc.FieldType) doc.Field {
		if i := slices.IndexFunc(docType.Fields, func(spec doc.FieldSpec) bool { return spec.Type == fieldType }); i >= 0 {
			return *cmp.Or(rec.Result.Field(docType.Fields[i].Name), &doc.Field{})
		}
		return doc.Field{}
	}
	known := &row.Known
	row.Headline = "" // it would repeat the amount or the number
	known.Who = cmp.Or(known.Who, first(doc.Name).Value)
	known.Number = cmp.Or(known.Number, first(doc.Identifier).Value)
	known.Day = cmp.Or(known.Day, first(doc.Date).Value)
	if amount := first(doc.Money); known.Amount == "" {
		known.Amount, known.Currency = amount.Value, amount.Currency
	}
}

// fieldColumns returns the fields of docType that a list shows, which are none for a built-in type.
func fieldColumns(docType doc.Type) []doc.FieldSpec {
	var out []doc.FieldSpec
	for _, spec := range docType.Fields {
		if spec.Type != doc.Table && len(out) < maxFieldColumns && types.IsCustom(docType) {
			out = append(out, spec)
		}
	}
	return out
}

// fieldValues returns the first value of each column in result, which may be nil.
func fieldValues(columns []doc.FieldSpec, result *doc.Result) []ui.Value {
	values := make([]ui.Value, len(columns))
	for i, spec := range columns {
		if result == nil {
			break
		}
		if f := result.Field(spec.Name); f != nil {
			values[i] = ui.Value{Name: f.Name, Kind: string(f.Type), Value: f.Value, Currency: f.Currency, Unit: f.Unit}
		}
	}
	return values
}

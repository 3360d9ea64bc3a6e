package doclist

import (
	"cmp"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/types"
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

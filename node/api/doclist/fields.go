package doclist

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/ui"
)

// maxFieldColumns is the number of fields that fit beside a document's name and status.
const maxFieldColumns = 5

// ShowFields adds the values of user-defined types to table, whose rows are those of entries. If the list is filtered
// by such a type, or has no other, the type's first fields replace the invoice columns. Otherwise each row of such a
// type labels its own values. The index holds no such values, so ShowFields reads these rows' documents.
func (b Builder) ShowFields(table *ui.DocumentTable, entries []listing.Entry, filter string) error {
	if slices.ContainsFunc(b.Types, func(t doc.Type) bool { return t.Name == doc.TypeBooked && t.Disabled }) {
		table.WithoutInvoices, table.Totals = true, nil
	}
	if filter == "" && !table.IsSortedByInvoiceColumn() {
		filter = onlyType(entries)
	}
	for _, spec := range fieldColumns(b.typeNamed(filter)) {
		table.Fields = append(table.Fields, fieldTitle(spec))
	}
	for i, e := range entries {
		row := &table.Rows[i]
		row.Values = make([]ui.Value, len(table.Fields))
		columns := fieldColumns(b.typeNamed(e.Type))
		if len(columns) == 0 || e.Status == listing.Container {
			continue
		}
		rec, err := b.Documents.Get(b.Request.Context(), e.ID)
		if err != nil && doc.CodeOf(err) != doc.NotFound { // NotFound: the document has just left the user's scope
			return err
		}
		row.Values = fieldValues(columns, rec.WithDocumentCurrency().Result)
	}
	return nil
}

// onlyType returns the type of entries, or "" if they have several. It ignores archives and entries without a type.
func onlyType(entries []listing.Entry) (name string) {
	for _, e := range entries {
		switch {
		case e.Type == "" || e.Status == listing.Container:
		case name != "" && name != e.Type:
			return ""
		default:
			name = e.Type
		}
	}
	return name
}

func fieldTitle(spec doc.FieldSpec) string { return cmp.Or(spec.Title, api.Readable(spec.Name)) }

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
			values[i].Title = fieldTitle(spec)
		}
	}
	return values
}

package types

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// FieldsWithUnits returns those of specs, the fields of a type or the columns of a table, that are stored with a unit.
// Priced line items have a column for the unit of their quantity already.
func FieldsWithUnits(specs []doc.FieldSpec) []doc.FieldSpec {
	has := func(name string) bool {
		return slices.ContainsFunc(specs, func(f doc.FieldSpec) bool { return f.Name == name })
	}
	isPriced := has("unit") && has("line_total")
	return slices.DeleteFunc(slices.Clone(specs), func(f doc.FieldSpec) bool {
		return f.Type != doc.Number || isPriced && (f.Name == "quantity" || f.Name == "unit_price")
	})
}

package export

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// This file exports the units of numbers. Their columns follow the others, which thereby keep their positions.

// unitSuffix ends the name of the column with the unit of a number.
const unitSuffix = "_unit"

// UnitOf returns the unit of the named field or cell among fs. The units of a repeated field are on separate lines.
func UnitOf(fs []doc.Field, name string) string {
	var units []string
	for _, f := range fs {
		if f.Name == name {
			units = append(units, f.Unit)
		}
	}
	if !slices.ContainsFunc(units, func(unit string) bool { return unit != "" }) {
		return ""
	}
	return doc.JoinValues(units)
}

// fieldUnit returns the unit of a field of r, which may be nil.
func fieldUnit(r *doc.Result, name string) string {
	if r == nil {
		return ""
	}
	return UnitOf(r.Fields, name)
}

// appendSuffixColumns appends a column NAME+suffix for each of numbers. The name of such a column differs from those of
// columns and of fields, among which are the nested tables.
func appendSuffixColumns(columns []column, suffix string, numbers, fields []doc.FieldSpec) []column {
	for _, f := range numbers {
		name := f.Name + suffix
		for slices.ContainsFunc(columns, func(c column) bool { return c.name == name }) ||
			slices.ContainsFunc(fields, func(o doc.FieldSpec) bool { return o.Name == name }) {
			name += suffix
		}
		columns = append(columns, column{name, kindText})
	}
	return columns
}

package jsonschema

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// withDerivedSchema returns t, a type that is defined by its fields, with a schema that has a property for each field.
// The schema is never stored. Specs for the undeclared values of r follow the fields of t, but are not in the schema, so
// that all documents of a type share one compiled schema.
func withDerivedSchema(t doc.Type, r doc.Result) doc.Type {
	t.Fields = slices.Clone(t.Fields)
	root, required := deriveRecord(t.Fields, false), []any{}
	for _, f := range t.Fields {
		if t.RequiresPresent(f) {
			required = append(required, f.Name)
		}
	}
	root.set("required", required)
	t.Schema = encode(root)
	if t.OpenKeys || t.Name == doc.TypeBooked { // in other types, such a value belongs to a field that was removed
		undeclared := inferSpecs(slices.DeleteFunc(slices.Clone(r.Fields), func(f doc.Field) bool {
			_, isDeclared := t.Field(f.Name)
			return isDeclared
		}))
		deriveRecord(undeclared, false)
		t.Fields = append(t.Fields, undeclared...)
	}
	return t
}

// inferSpecs returns a spec for each name among those of fields that have a value. Values of several types count as text.
func inferSpecs(fields []doc.Field) (specs []doc.FieldSpec) {
	index := map[string]int{}
	for _, f := range fields {
		columns := inferSpecs(slices.Concat(f.Rows...))
		i, isKnown := index[f.Name]
		switch {
		case f.Value == "" && len(columns) == 0:
		case !isKnown && len(columns) > 0:
			index[f.Name], specs = len(specs), append(specs, doc.FieldSpec{Name: f.Name, Type: doc.Table, Columns: columns})
		case !isKnown:
			index[f.Name], specs = len(specs), append(specs, doc.FieldSpec{Name: f.Name, Type: f.Type})
		case specs[i].Type != doc.Table:
			if specs[i].Repeated = true; specs[i].Type != f.Type {
				specs[i].Type = doc.Text
			}
		}
	}
	return specs
}

// withUndeclared returns layout, that of a derived schema, with a property for each of specs.
func withUndeclared(layout *node, specs []doc.FieldSpec) *node {
	extended := *layout
	extended.form = formRecord // a schema without properties is no record
	extended.children = slices.Concat(layout.children, layOutProperties(deriveRecord(slices.Clone(specs), false), "", false))
	return &extended
}

// deriveRecord returns the schema of an object with the fields or columns in specs, and sets their pointers. The schema
// allows any scalar, because extraction and review have already checked each value against the type of its field.
func deriveRecord(specs []doc.FieldSpec, inRow bool) *object {
	properties, scalar := newObject(), newObject("type", []any{"string", "number", "boolean"})
	for i := range specs {
		f, property := &specs[i], scalar
		f.Pointer, f.Schema, f.Structured, f.Repeated = childPointer("", f.Name), nil, false, f.Repeated && !inRow
		switch {
		case f.Type == doc.Table:
			f.Columns = slices.Clone(f.Columns)
			property = newObject("type", "array", "items", deriveRecord(f.Columns, true))
		case f.Repeated:
			property = newObject("type", "array", "items", scalar)
		}
		properties.set(f.Name, property)
	}
	return newObject("type", "object", "properties", properties)
}

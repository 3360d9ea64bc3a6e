package jsonschema

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// withDerivedSchema returns t, a type that is defined by its fields, with a schema that has a property for each field.
// The schema serves only the verdict, and is never stored.
func withDerivedSchema(t doc.Type) doc.Type {
	t.Fields = slices.Clone(t.Fields)
	root, required := deriveRecord(t.Fields, false), []any{}
	for _, f := range t.Fields {
		if t.RequiresPresent(f) {
			required = append(required, f.Name)
		}
	}
	root.set("required", required)
	t.Schema = encode(root)
	return t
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

package jsonschema

import (
	"slices"
	"strconv"
	"sync"

	"github.com/recto-edge/recto/node/doc"
)

// withDerivedSchema returns t, a type that is defined by its fields, with a schema that has a property for each field.
// The schema is never stored. Specs for the undeclared values of r follow the fields of t, but are not in the schema, so
// that all documents of a type share one compiled schema.
func withDerivedSchema(t doc.Type, r doc.Result) doc.Type {
	t.Fields = withPointers(t.Fields, false)
	d := deriveSchema(t)
	t.Schema = d.encoded
	if t.OpenKeys || t.Name == doc.TypeBooked { // in other types, such a value belongs to a field that was removed
		var others []doc.Field
		for i := range r.Fields {
			if !d.properties.has(r.Fields[i].Name) {
				others = append(others, r.Fields[i])
			}
		}
		t.Fields = append(t.Fields, withPointers(inferSpecs(others), false)...)
	}
	return t
}

// derivedSchema is the schema of a type that is defined by its fields. It is shared, and must not be modified.
type derivedSchema struct {
	properties *object
	encoded    []byte
}

// maxDerivedSchemas limits the cached schemas. A full cache is emptied.
const maxDerivedSchemas = 256

var derivedSchemas struct {
	sync.Mutex
	byKey map[string]derivedSchema
}

// deriveSchema returns the schema of t, from the cache if possible.
func deriveSchema(t doc.Type) derivedSchema {
	key := appendSchemaKey(make([]byte, 0, 2048), t, t.Fields)
	derivedSchemas.Lock()
	defer derivedSchemas.Unlock()
	if d, ok := derivedSchemas.byKey[string(key)]; ok {
		return d
	}
	root, required := deriveRecord(t.Fields), []any{}
	for _, f := range t.Fields {
		if t.RequiresPresent(f) {
			required = append(required, f.Name)
		}
	}
	root.set("required", required)
	if derivedSchemas.byKey == nil || len(derivedSchemas.byKey) >= maxDerivedSchemas {
		derivedSchemas.byKey = map[string]derivedSchema{}
	}
	d := derivedSchema{root.child("properties"), encode(root)}
	derivedSchemas.byKey[string(key)] = d
	return d
}

// appendSchemaKey appends everything that deriveSchema uses of specs, the fields or columns of t.
func appendSchemaKey(key []byte, t doc.Type, specs []doc.FieldSpec) []byte {
	for i := range specs {
		f := &specs[i]
		key = strconv.AppendBool(strconv.AppendBool(appendString(key, f.Name), f.Repeated), t.RequiresPresent(*f))
		if f.Type == doc.Table {
			key = append(appendSchemaKey(append(key, '['), t, f.Columns), ']')
		}
	}
	return key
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
	extended.children = slices.Concat(layout.children, layOutProperties(deriveRecord(specs), "", false))
	return &extended
}

// withPointers returns a copy of specs, which are fields or columns, as they stand in a derived schema.
func withPointers(specs []doc.FieldSpec, inRow bool) []doc.FieldSpec {
	specs = slices.Clone(specs)
	for i := range specs {
		f := &specs[i]
		f.Pointer, f.Schema, f.Structured, f.Repeated = childPointer("", f.Name), nil, false, f.Repeated && !inRow
		if f.Type == doc.Table {
			f.Columns = withPointers(f.Columns, true)
		}
	}
	return specs
}

// deriveRecord returns the schema of an object with specs, a result of withPointers. The schema allows any scalar, because
// extraction and review have already checked each value against the type of its field.
func deriveRecord(specs []doc.FieldSpec) *object {
	properties, scalar := newObject(), newObject("type", []any{"string", "number", "boolean"})
	for _, f := range specs {
		property := scalar
		switch {
		case f.Type == doc.Table:
			property = newObject("type", "array", "items", deriveRecord(f.Columns))
		case f.Repeated:
			property = newObject("type", "array", "items", scalar)
		}
		properties.set(f.Name, property)
	}
	return newObject("type", "object", "properties", properties)
}

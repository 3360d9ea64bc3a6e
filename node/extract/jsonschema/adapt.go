package jsonschema

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Adapt returns after, an edited version of the type before, with a schema that agrees with its fields. A removed field
// leaves the schema, a new field becomes a property of its name, and a field that now holds another JSON type gets a new
// subschema. Any other edit, also a renaming, leaves the schema as it is.
//
// If after lacks the schema, as it does when it comes from a client that does not know that member, the schema of before
// applies to the fields of the same names. A schema of null removes it. before may be the zero Type. Errors: Invalid.
func Adapt(before, after doc.Type) (doc.Type, error) {
	switch {
	case string(after.Schema) == "null":
		after.Schema = nil
		return after, nil
	case len(after.Schema) == 0:
		after.Fields = restore(before.Fields, after.Fields)
		if len(before.Schema) == 0 || !slices.ContainsFunc(after.Fields, isImported) {
			return after, nil
		}
		after.Schema, after.OnRequest = before.Schema, after.OnRequest || before.OnRequest // such a client drops both
		after.AlwaysAsk, after.Instructions = after.AlwaysAsk || before.AlwaysAsk, cmp.Or(after.Instructions, before.Instructions)
		if after.Places == nil {
			after.Places = before.Places
		}
	}
	schema, rules, err := splitRules(after.Schema)
	if err != nil {
		return after, err
	}
	after.Schema, after.Rules = schema, slices.Concat(after.Rules, rules)
	c, err := compile(after.Schema)
	if err != nil || len(after.Fields) == 0 { // Validate reports a type without fields
		return after, err
	}
	layout := c.layout
	if after.Fields = cloneFields(after.Fields); layout.form != formRecord {
		layout = wrap(layout, after.Fields)
	}
	if err := checkPointers(layout, after.Fields); err != nil {
		return after, err
	}
	if root := rebuild(layout, before.Fields, after.Fields); root != c.root {
		root = new(normaliser).merge(newObject("$schema", "https://json-schema.org/draft/2020-12/schema"), c.standalone(root))
		after.Schema = encode(root)
		if c, err = compile(after.Schema); err != nil {
			return after, err
		}
	}
	imported, err := fieldsOf(c.document, c.layout)
	after.Fields = refresh(after.Fields, imported)
	return after, err
}

func cloneFields(specs []doc.FieldSpec) []doc.FieldSpec {
	out := slices.Clone(specs)
	for i := range out {
		out[i].Columns = cloneFields(out[i].Columns)
	}
	return out
}

// restore returns after with the pointers and schemas that the fields of the same names have in before.
func restore(before, after []doc.FieldSpec) []doc.FieldSpec {
	out := slices.Clone(after)
	for i, f := range out {
		if old, ok := (doc.Type{Fields: before}).Field(f.Name); ok && isImported(old) && !isImported(f) {
			out[i].Pointer, out[i].Schema, out[i].Columns = old.Pointer, old.Schema, restore(old.Columns, f.Columns)
			out[i].Structured = old.Structured && f.Type == doc.Text && !f.Repeated
		}
	}
	return out
}

// indexOf returns the index of the field or column for the property at pointer, or -1.
func indexOf(specs []doc.FieldSpec, pointer string) int {
	return slices.IndexFunc(specs, func(f doc.FieldSpec) bool { return isImported(f) && f.Pointer == pointer })
}

// wrap returns the layout for specs if the top level of the schema, top, is not a record. top stays while it
// is the only field. Otherwise it becomes a property of a new object, and wrap sets its pointer in specs.
func wrap(top *node, specs []doc.FieldSpec) *node {
	properties := newObject()
	switch i := indexOf(specs, ""); {
	case i >= 0 && len(specs) == 1 && formOf(specs[i]) == top.form:
		return top
	case i >= 0:
		specs[i].Pointer = childPointer("", specs[i].Name)
		properties.set(specs[i].Name, top.schema)
	}
	root := newObject("type", "object", "properties", properties, "required", uniqueStrings(anys(properties.names())))
	return &node{summary: describe(root), schema: root, form: formRecord, children: layOutProperties(root, "", false)}
}

func anys(names []string) (out []any) {
	for _, name := range names {
		out = append(out, name)
	}
	return out
}

// checkPointers returns an error for a field whose pointer names no property of layout.
func checkPointers(layout *node, specs []doc.FieldSpec) error {
	leaves := layout.leaves()
	for _, f := range specs {
		i := slices.IndexFunc(leaves, func(n *node) bool { return n.pointer == f.Pointer })
		switch {
		case f.Pointer != "" && i < 0:
			return doc.Errorf(doc.Invalid, `field %s: "json_schema" has no property %s: remove the field or its "pointer"`, f.Name, f.Pointer)
		case i >= 0 && isImported(f) && leaves[i].form == formTable:
			if err := checkPointers(leaves[i].item, f.Columns); err != nil {
				return err
			}
		}
	}
	return nil
}

// rebuild returns the schema for the fields after, or the columns of a table. It is top.schema if they fit that. It sets the
// pointers of new fields in after.
func rebuild(top *node, before, after []doc.FieldSpec) *object {
	if top.form != formRecord {
		return rebuildLeaf(top, before, after)
	}
	leaves := top.leaves()
	isNew := func(f doc.FieldSpec) bool {
		return !isImported(f) || !slices.ContainsFunc(leaves, func(n *node) bool { return n.pointer == f.Pointer })
	}
	s := rebuildRecord(top, before, after, slices.ContainsFunc(after, isNew))
	for i := range after {
		if f := &after[i]; isNew(*f) {
			addProperty(s, f)
		}
	}
	return s
}

// rebuildRecord returns the schema of a record without the properties whose fields were removed, or nil if none remains.
// If the record changes or mustCopy is set, the result is a new object, in which conditional properties are optional.
func rebuildRecord(n *node, before, after []doc.FieldSpec, mustCopy bool) *object {
	properties, required, changed, hasRest := newObject(), []any{}, mustCopy, false
	out := n.body.without("anyOf", "oneOf", "allOf", "if", "then", "else", "dependentSchemas", "minProperties", "maxProperties")
	for _, child := range n.children {
		var s *object
		if child.form == formRecord {
			s = rebuildRecord(child, before, after, false)
		} else {
			s = rebuildLeaf(child, before, after)
		}
		switch changed = changed || s != child.schema; {
		case child.isRest:
			if hasRest = s != nil; !hasRest {
				out = out.without("additionalProperties", "patternProperties")
			}
		case s != nil:
			if properties.set(child.key, s); child.required {
				required = append(required, child.key)
			}
		}
	}
	switch {
	case !changed:
		return n.schema
	case len(properties.names()) == 0 && !mustCopy && !hasRest:
		return nil
	}
	out.set("type", "object")
	out.set("properties", properties)
	if out.set("required", required); n.nullable {
		out.set("type", []any{"object", "null"})
	}
	return out
}

// rebuildLeaf returns the schema for the field of n in after, or nil if that field was removed.
func rebuildLeaf(n *node, before, after []doc.FieldSpec) *object {
	i, old := indexOf(after, n.pointer), doc.FieldSpec{}
	if k := indexOf(before, n.pointer); k >= 0 {
		old = before[k]
	}
	switch {
	case i < 0 && old.Name == "": // a property that was added to the schema
		return n.schema
	case i < 0:
		return nil
	}
	f := &after[i]
	f.Structured = f.Structured && f.Type == doc.Text && !f.Repeated
	isEdited := f.Type != old.Type || formOf(*f) != formOf(old)
	switch {
	case n.form == formTable && formOf(*f) == formTable:
		if item := rebuild(n.item, old.Columns, f.Columns); item != n.item.schema && item != nil {
			list := n.body.without()
			list.set("items", item)
			return withNullIf(n.nullable, list)
		}
	case n.isRest || !isEdited && bytes.Equal(f.Schema, old.Schema) && formOf(*f) == n.form:
	case formOf(*f) != n.form, !f.Structured && !canHold(cmp.Or(n.item, n).summary, f.Type):
		return withNullIf(n.nullable, schemaFor(f))
	}
	return n.schema
}

// canHold reports whether the values of a field type match a scalar's schema, at least as strings.
func canHold(s summary, t doc.FieldType) bool {
	switch format := formats[s.body.text("format")]; {
	case t == fieldTypeOf(s):
		return true
	case isNumeric(t):
		return s.kinds&kindNumber != 0 || s.kinds == kindString && (format == "" || isNumeric(format))
	case t == doc.YesNo:
		return s.kinds&kindBoolean != 0
	default:
		return s.kinds&kindString != 0 && (format == "" || t == doc.Text)
	}
}

func withNullIf(nullable bool, s *object) *object {
	if nullable {
		return withNull(s)
	}
	return s
}

// addProperty adds a property for f to record, a schema that is not shared, and sets the pointer of f.
func addProperty(record *object, f *doc.FieldSpec) {
	key := freeName(f.Name, record.child("properties").has)
	record.child("properties").set(key, withNullIf(!f.Required, schemaFor(f)))
	if f.Pointer = childPointer("", key); f.Required {
		record.set("required", append(record.list("required"), key))
	}
}

// schemaFor returns a new schema for f, and sets the pointers of its columns.
func schemaFor(f *doc.FieldSpec) *object {
	s := newObject("type", "string")
	switch {
	case f.Structured:
		if c, err := compile(f.Schema); err == nil && len(c.defs.names()) == 0 {
			return c.root
		}
	case f.Type == doc.Table:
		s = newObject("type", "object", "properties", newObject(), "required", []any{})
		for i := range f.Columns {
			addProperty(s, &f.Columns[i])
		}
	case f.Type == doc.YesNo:
		s.set("type", "boolean")
	case isNumeric(f.Type):
		s.set("type", "number")
	}
	if formats[string(f.Type)] == f.Type {
		s.set("format", string(f.Type))
	}
	if f.Repeated || f.Type == doc.Table {
		return newObject("type", "array", "items", s)
	}
	return s
}

// refresh returns specs with the subschemas of the imported fields, followed by the imported fields that specs lacks.
func refresh(specs, imported []doc.FieldSpec) []doc.FieldSpec {
	for _, from := range imported {
		i := indexOf(specs, from.Pointer)
		if i < 0 {
			from.Name = freeName(from.Name, func(name string) bool {
				return slices.ContainsFunc(specs, func(f doc.FieldSpec) bool { return f.Name == name })
			})
			specs = append(specs, from)
			continue
		}
		f := &specs[i]
		if f.Schema, f.Structured, f.Columns = from.Schema, from.Structured, refresh(f.Columns, from.Columns); f.Structured {
			f.Type, f.Repeated = doc.Text, false
		}
	}
	return specs
}

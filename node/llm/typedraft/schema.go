package typedraft

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// readSchema returns the properties of a schema, and the fields that it defines.
func readSchema(schema []byte) ([]jsonschema.Property, []doc.FieldSpec, error) {
	converted, err := jsonschema.Convert(schema, "")
	if err != nil {
		return nil, nil, err
	}
	properties, err := jsonschema.Properties(schema)
	return properties, converted.Fields, err
}

func (e *editor) loadSchema() (err error) {
	if e.base, err = jsonschema.Adapt(e.base, e.base); err != nil { // gives each field a property
		return err
	}
	properties, derived, err := readSchema(e.base.Schema)
	e.rows = e.schemaRows(properties, e.base.Fields, derived, false)
	return err
}

// fieldAt returns the field with the given pointer, or the zero field.
func fieldAt(specs []doc.FieldSpec, pointer string) doc.FieldSpec {
	if i := indexAt(specs, pointer); i >= 0 {
		return specs[i]
	}
	return doc.FieldSpec{}
}

func indexAt(specs []doc.FieldSpec, pointer string) int {
	return slices.IndexFunc(specs, func(f doc.FieldSpec) bool { return f.Pointer == pointer })
}

// schemaRows returns a row for each property. Where a stored field differs from the derived one, the row shows that.
func (e *editor) schemaRows(properties []jsonschema.Property, stored, derived []doc.FieldSpec, inTable bool) []Row {
	var rows []Row
	for _, p := range properties {
		o, r := origin{property: p}, Row{Kind: KindGroup, Pointer: p.Pointer}
		if p.Type == jsonschema.Group {
			r.Children = e.schemaRows(p.Children, stored, derived, inTable)
		} else {
			o.spec, o.derived = fieldAt(stored, p.Pointer), fieldAt(derived, p.Pointer)
			r = e.rowOf(o.spec, inTable)
			r.Children = e.schemaRows(p.Children, o.spec.Columns, o.derived.Columns, true)
		}
		r.Key, r.Name, r.Description, r.Required = p.ID, p.Title, p.Description, p.Required
		update(&r.Name, o.derived.Title, cmp.Or(o.spec.Title, o.derived.Title))
		update(&r.Description, o.derived.Description, o.spec.Description)
		update(&r.Required, o.derived.Required, o.spec.Required)
		switch {
		case o.spec.Structured:
			r.Kind = KindJSON
		case len(p.Options) > 0:
			r.Kind, r.Options, r.Pattern = kindChoice, slices.Clone(p.Options), ""
			update(&r.Pattern, o.derived.Pattern, o.spec.Pattern)
		}
		if p.HasKey() {
			r.CurrentProperty = p.Key
		}
		o.row = r
		rows, e.origins[r.Key] = append(rows, r), o
	}
	return rows
}

// editSchema returns the schema and the fields for rows, and sets each row's Field.
func (e *editor) editSchema(rows []Row) ([]byte, []doc.FieldSpec, error) {
	schema, err := jsonschema.Edit(e.base.Schema, e.editProperties(rows))
	if err != nil {
		return nil, nil, err
	}
	properties, derived, err := readSchema(schema)
	if err == nil {
		err = setPointers(rows, properties)
	}
	if err != nil {
		return nil, nil, err
	}
	top := origin{row: Row{Children: e.rows}, spec: doc.FieldSpec{Columns: e.base.Fields}}
	return schema, e.schemaFields(rows, derived, top), nil
}

// editProperties returns the properties for rows, and sets each row's Property.
func (e *editor) editProperties(rows []Row) []jsonschema.Property {
	taken, properties := nameSet{}, make([]jsonschema.Property, len(rows))
	for i, r := range rows {
		if e.keepsProperty(r) {
			rows[i].Property = taken.take(e.propertyOf(r))
		}
	}
	for i, r := range rows {
		if !e.keepsProperty(r) {
			rows[i].Property = taken.take(cmp.Or(r.Property, propertyName(r.Name)))
		}
		p, old := e.origins[r.Key].property, e.origins[r.Key].row
		if r.Key != "" || r.Name != rows[i].Property {
			update(&p.Title, old.Name, r.Name)
		}
		update(&p.Description, old.Description, r.Description)
		update(&p.Required, old.Required, r.Required)
		update(&p.Type, doc.FieldType(old.Kind), doc.FieldType(r.Kind))
		p.Key, p.Repeated, p.Options, p.Children = rows[i].Property, r.Repeated, r.Options, e.editProperties(r.Children)
		properties[i] = p
	}
	return properties
}

// keepsProperty reports whether r has a JSON name that must not follow the row's name.
func (e *editor) keepsProperty(r Row) bool {
	o, exists := e.origins[r.Key]
	stem := func(name string) string { return strings.TrimRight(value.Squash(name), "0123456789") }
	isChosen := r.Property != "" || stem(o.property.Key) != stem(propertyName(o.row.Name))
	return exists && (e.base.Name != "" || r.Name == o.row.Name || !o.property.HasKey() || isChosen)
}

// propertyOf returns the JSON name that r sets or has, or "".
func (e *editor) propertyOf(r Row) string { return cmp.Or(r.Property, e.origins[r.Key].property.Key) }

// setPointers sets the Pointer of each row from the properties of the edited schema.
func setPointers(rows []Row, properties []jsonschema.Property) error {
	taken, byKey := nameSet{}, map[string]jsonschema.Property{}
	for _, p := range properties {
		byKey[taken.take(p.Key)] = p
	}
	for i, r := range rows {
		p, ok := byKey[r.Property]
		if !ok {
			return doc.Errorf(doc.Invalid, "cannot change the field %q here: edit the JSON Schema", r.Name)
		}
		if rows[i].Pointer = p.Pointer; p.Type == jsonschema.Structured { // such as a list within a table
			rows[i].Kind, rows[i].Children = KindJSON, nil
		}
		if err := setPointers(rows[i].Children, p.Children); err != nil {
			return err
		}
	}
	return nil
}

// schemaFields returns the fields or columns for rows. derived holds those of the edited schema, and parent the former.
func (e *editor) schemaFields(rows []Row, derived []doc.FieldSpec, parent origin) (specs []doc.FieldSpec) {
	all := leaves(rows)
	for _, r := range all {
		o, now := e.origins[r.Key], fieldAt(derived, r.Pointer)
		f := jsonschema.MergeField(o.spec, o.derived, now)
		if e.base.Name == "" && now.Pointer != o.spec.Pointer {
			f.Name = ""
		}
		if r.Key != "" && r.Name == o.row.Name && now.Pointer != o.spec.Pointer { // the documents still print the same labels
			f.Title, f.Labels = o.spec.Title, o.spec.Labels
		}
		followRow(&f, now, o, *r)
		applySettings(&f, o.row, *r)
		f.Columns = e.schemaFields(r.Children, now.Columns, o)
		specs = append(specs, f)
	}
	nameFields(specs, func(i int) string { return derivedName(fieldAt(derived, all[i].Pointer)) })
	for i, r := range all {
		r.Field = specs[i].Name
	}
	if slices.EqualFunc(all, leaves(parent.row.Children), func(a, b *Row) bool { return a.Pointer == b.Pointer }) {
		stored := parent.spec.Columns // their order may differ from that of the schema
		slices.SortStableFunc(specs, func(a, b doc.FieldSpec) int {
			return indexAt(stored, a.Pointer) - indexAt(stored, b.Pointer)
		})
	}
	return specs
}

// followRow sets what the user has edited in r to the value in derived, even where f had departed from its schema.
func followRow(f *doc.FieldSpec, derived doc.FieldSpec, o origin, r Row) {
	if !o.property.HasKey() { // the schema has no place for these
		derived.Title, derived.Description, derived.Required = r.Name, r.Description, r.Required
	}
	if r.Name == titleOf(r.Name) && value.Squash(r.Name) == value.Squash(derived.Title) {
		derived.Title = r.Name // with its capitals, which the import of a schema lowers
	}
	if r.Kind == kindChoice && len(r.Options) == 0 {
		derived.Type = doc.Choice
	}
	if r.Name != o.row.Name {
		f.Title = derived.Title
	}
	if r.Description != o.row.Description {
		f.Description = derived.Description
	}
	if r.Required != o.row.Required {
		f.Required = derived.Required
	}
	if r.Kind != o.row.Kind || !slices.Equal(r.Options, o.row.Options) {
		f.Type = derived.Type
	}
	if r.Pattern != o.row.Pattern {
		f.Pattern = cmp.Or(r.Pattern, optionsPattern(r, derived))
	}
}

// optionsPattern returns the pattern that the options of r imply, or "".
func optionsPattern(r Row, derived doc.FieldSpec) string {
	if len(r.Options) == 0 {
		return ""
	}
	return derived.Pattern
}

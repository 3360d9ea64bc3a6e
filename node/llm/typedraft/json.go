package typedraft

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// JSON returns the indented JSON Schema of t, or the whole definition of a type that is defined by fields.
func JSON(t doc.Type) string {
	source := []byte(t.Schema)
	if !usesSchema(t) {
		source, _ = json.Marshal(t) // plain strings and slices always encode
	}
	var out bytes.Buffer
	if err := json.Indent(&out, source, "", "  "); err != nil {
		return string(source)
	}
	return out.String()
}

// FromJSON returns t with the fields that text describes: a JSON Schema, an example of a result, or the definition of a
// type. Fields that t already has keep their names and settings. Errors: Invalid.
func FromJSON(t doc.Type, text string) (doc.Type, error) {
	text = strings.TrimSpace(strings.TrimPrefix(strings.ReplaceAll(text, "\r\n", "\n"), "\ufeff"))
	if text == JSON(t) {
		return t, nil
	}
	data := []byte(text)
	switch {
	case len(data) > jsonschema.MaxSize, !json.Valid(data), isSchema(data): // Convert describes the first two errors
		return fromSchema(t, data)
	case isDefinition(data):
		return fromDefinition(t, data)
	}
	rows := exampleRows(data)
	if len(rows) == 0 {
		return t, doc.Errorf(doc.Invalid, "the JSON has no fields: paste a JSON Schema, or an example of a result")
	}
	return replaceRows(t, rows)
}

// isSchema is stricter than jsonschema.IsSchema, because an example may have a member "type" or "properties".
func isSchema(data []byte) bool {
	var members map[string]any
	if json.Unmarshal(data, &members) != nil {
		return false
	}
	properties, _ := members["properties"].(map[string]any)
	objects, booleans := 0, 0
	for _, p := range properties {
		switch p.(type) {
		case map[string]any:
			objects++
		case bool:
			booleans++
		}
	}
	hasSubschemas := objects > 0 && objects+booleans == len(properties)
	has := func(key string) bool { return members[key] != nil }
	return hasSubschemas || members["type"] == "object" || members["type"] == "array" ||
		slices.ContainsFunc([]string{"$schema", "$ref", "$defs", "allOf", "anyOf", "oneOf"}, has)
}

func isDefinition(data []byte) bool {
	var t struct {
		Fields   []struct{ Name, Type string }
		OpenKeys bool `json:"open_keys"`
	}
	return json.Unmarshal(data, &t) == nil && (t.OpenKeys || len(t.Fields) > 0 && t.Fields[0].Type != "")
}

func fromDefinition(t doc.Type, data []byte) (doc.Type, error) {
	file, err := types.DecodeFile(data)
	if err != nil {
		return t, err
	}
	defined := file.Definition(t)
	defined.Name = t.Name
	defined, err = jsonschema.Adapt(t, defined)
	if err != nil {
		return t, err
	}
	return defined, named(defined).Validate()
}

func fromSchema(t doc.Type, schema []byte) (doc.Type, error) {
	after, err := jsonschema.Convert(schema, "")
	if err != nil {
		return t, err
	}
	if !usesSchema(t) {
		rows, err := Rows(after)
		if err != nil {
			return t, err
		}
		return replaceRows(t, rows)
	}
	if bytes.Equal(after.Schema, t.Schema) {
		return t, nil
	}
	before, _ := jsonschema.Convert(t.Schema, "") // a new type has no schema
	edited := t
	edited.Schema, edited.Fields = after.Schema, mergeFields(t.Fields, before.Fields, after.Fields)
	if after.Title != "" && t.Name == "" && (t.Title == "" || after.Title != before.Title) {
		edited.Title = after.Title
	}
	var rows []*Row
	for _, f := range edited.Fields {
		_, existed := t.Field(f.Name)
		rows = append(rows, &Row{Field: f.Name, SkipReview: existed && !t.RequiresVerified(f.Name)})
	}
	if err := setNeeded(&edited, rows); err != nil {
		return t, err
	}
	return edited, named(edited).Validate()
}

// mergeFields is like jsonschema.MergeField for all fields or columns, which it pairs by their pointers.
func mergeFields(stored, before, after []doc.FieldSpec) (specs []doc.FieldSpec) {
	for _, now := range after {
		own, old := fieldAt(stored, now.Pointer), doc.FieldSpec{}
		if own.Name != "" {
			old = fieldAt(before, now.Pointer)
		}
		f := jsonschema.MergeField(own, old, now)
		f.Columns = mergeFields(own.Columns, old.Columns, now.Columns)
		specs = append(specs, f)
	}
	nameFields(specs, func(i int) string { return derivedName(after[i]) })
	return specs
}

// replaceRows is like Apply for rows that were made without t.
func replaceRows(t doc.Type, rows []Row) (doc.Type, error) {
	existing, err := Rows(t)
	if err != nil {
		return t, err
	}
	return Apply(t, adopt(rows, existing))
}

// adopt gives each of rows the key and the settings of the existing row with the same name, and returns rows.
func adopt(rows, existing []Row) []Row {
	for i, r := range rows {
		name, old := r.Property+r.Field, Row{} // a row of an example has the first, and one of a schema the second
		if k := slices.IndexFunc(existing, func(o Row) bool {
			return strings.HasSuffix(o.Pointer, "/"+name) || o.Pointer == "" && o.Field == name
		}); k >= 0 {
			old = existing[k]
			rows[i] = old
			update(&rows[i].Description, "", r.Description)
			update(&rows[i].Required, false, r.Required)
			if rows[i].Repeated = r.Repeated; r.Kind != KindAuto {
				rows[i].Kind, rows[i].Options = r.Kind, r.Options
			}
		}
		rows[i].Key, rows[i].Children = old.Key, adopt(r.Children, old.Children)
	}
	return rows
}

package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// schema is the subset of JSON Schema that extraction benchmarks use: objects of scalar values, and arrays of such
// objects.
type schema struct {
	Type        json.RawMessage `json:"type"`
	Description string          `json:"description"`
	Properties  properties      `json:"properties"`
	Items       *schema         `json:"items"`
}

// properties holds a schema's properties in their original order.
type properties []property

type property struct {
	Name string
	schema
}

func (p *properties) UnmarshalJSON(b []byte) error {
	d := json.NewDecoder(strings.NewReader(string(b)))
	if _, err := d.Token(); err != nil {
		return fmt.Errorf("properties: %w", err)
	}
	for d.More() {
		name, err := d.Token()
		if err != nil {
			return fmt.Errorf("properties: %w", err)
		}
		x := property{Name: fmt.Sprint(name)}
		if err := d.Decode(&x.schema); err != nil {
			return fmt.Errorf("property %s: %w", x.Name, err)
		}
		*p = append(*p, x)
	}
	return nil
}

// hasType reports whether the schema's type is or includes kind.
func (s schema) hasType(kind string) bool { return strings.Contains(string(s.Type), `"`+kind+`"`) }

// field is a field of a document type, with the position of its value in the schema's JSON output.
type field struct {
	doc.FieldSpec
	Path    []string // property names leading to the value
	Numbers bool
	Columns []field
}

// flattenSchema returns the fields of a schema, with those of nested objects flattened into the same list. path is
// the position of s.
func flattenSchema(s schema, path []string) []field {
	var out []field
	for _, p := range s.Properties {
		at := append(append([]string{}, path...), p.Name)
		if p.hasType("object") {
			out = append(out, flattenSchema(p.schema, at)...)
			continue
		}
		f := field{Path: at, Numbers: p.hasType("number") || p.hasType("integer")}
		f.Name, f.Title, f.Type, f.Description = fieldName(at), splitCamelCase(p.Name), fieldTypeOf(p), p.Description
		f.Labels = []string{splitCamelCase(p.Name)}
		if p.hasType("array") && p.Items != nil {
			if len(p.Items.Properties) == 0 {
				f.Type, f.Repeated = doc.Text, true
			} else {
				f.Type = doc.Table
				f.Columns = flattenSchema(*p.Items, nil)
				for _, c := range f.Columns {
					f.FieldSpec.Columns = append(f.FieldSpec.Columns, c.FieldSpec)
				}
			}
		}
		out = append(out, f)
	}
	return out
}

var (
	dateNamePattern = regexp.MustCompile(`(?i)(?:^|[a-z])(date|day|start|end|expiration)$`)
	camelBoundary   = regexp.MustCompile(`([a-z0-9])([A-Z])`)
	nonAlphanumeric = regexp.MustCompile(`[^a-z0-9]+`)
)

// fieldTypeOf infers a field type from a property's JSON type, name and description.
func fieldTypeOf(p property) doc.FieldType {
	switch {
	case p.hasType("number"), p.hasType("integer"):
		return doc.Number
	case p.hasType("boolean"):
		return doc.YesNo
	case dateNamePattern.MatchString(p.Name) && !strings.Contains(p.Description, "printed"), strings.Contains(p.Description, "YYYY-MM-DD"):
		return doc.Date
	}
	return doc.Text
}

// splitCamelCase separates the words of an identifier: "netAmount" becomes "net Amount".
func splitCamelCase(name string) string { return camelBoundary.ReplaceAllString(name, "$1 $2") }

// fieldName converts a schema path to a snake_case field name.
func fieldName(path []string) string {
	s := nonAlphanumeric.ReplaceAllString(strings.ToLower(splitCamelCase(strings.Join(path, " "))), "_")
	return cmp.Or(strings.Trim(strings.TrimLeft(s, "0123456789_"), "_"), "field")
}

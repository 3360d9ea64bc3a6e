// Package schemas describes the Go values of the API as JSON schemas.
//
// It guarantees that a struct has one schema, under its name, and that a member which it does not have is an error.
package schemas

import (
	"fmt"
	"reflect"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/getkin/kin-openapi/openapi3gen"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// Maker makes the schemas of one description.
type Maker struct {
	gen   *openapi3gen.Generator
	named openapi3.Schemas
}

// New gives a Maker that keeps the schemas of structs in named.
func New(named openapi3.Schemas) Maker {
	return Maker{openapi3gen.NewGenerator(openapi3gen.SchemaCustomizer(customize)), named}
}

// Of gives the schema of a Go value, named types by reference.
func (g Maker) Of(v any) (*openapi3.SchemaRef, error) {
	t := reflect.TypeOf(v)
	if t.Kind() == reflect.Slice {
		item, err := g.Of(reflect.Zero(t.Elem()).Interface())
		if err != nil {
			return nil, err
		}
		array := openapi3.NewArraySchema()
		array.Items = item
		return array.NewRef(), nil
	}
	ref, err := g.gen.NewSchemaRefForValue(v, g.named)
	if err != nil {
		return nil, fmt.Errorf("schema of %s: %w", t, err)
	}
	if t.Kind() != reflect.Struct {
		return ref, nil
	}
	if g.named[t.Name()] == nil {
		g.named[t.Name()] = openapi3.NewSchemaRef("", ref.Value)
	}
	return openapi3.NewSchemaRef("#/components/schemas/"+t.Name(), ref.Value), nil
}

// customize says what Go's types do not: closed sets, and that unknown fields
// are errors.
func customize(_ string, t reflect.Type, _ reflect.StructTag, schema *openapi3.Schema) error {
	switch t {
	case reflect.TypeFor[doc.State]():
		schema.Enum = Enum(doc.States)
	case reflect.TypeFor[doc.Priority]():
		schema.Enum = Enum(doc.Priorities)
	case reflect.TypeFor[doc.MemberState]():
		schema.Enum = Enum(doc.MemberStates)
	case reflect.TypeFor[auth.Role]():
		schema.Enum = Enum(auth.Roles)
	}
	if t.Kind() == reflect.Struct && schema.Type.Is(openapi3.TypeObject) {
		no := false
		schema.AdditionalProperties = openapi3.BoolSchema{Has: &no}
	}
	return nil
}

// Enum gives a closed set as a schema wants it.
func Enum[T ~string](values []T) []any {
	var out []any
	for _, v := range values {
		out = append(out, string(v))
	}
	return out
}

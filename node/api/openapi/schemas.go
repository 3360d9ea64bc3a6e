package openapi

import (
	"encoding/json"
	"fmt"
	"path"
	"reflect"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/getkin/kin-openapi/openapi3gen"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// schemaGenerator generates the schemas of one OpenAPI document. Each struct has one schema, registered under
// the struct's name, and unknown properties are errors.
type schemaGenerator struct {
	gen *openapi3gen.Generator
	// named holds the generated schemas by struct name.
	named openapi3.Schemas
	// byType caches the results of SchemaFor, because gen walks all its earlier results on each call.
	byType map[reflect.Type]*openapi3.SchemaRef
	// claimed holds the names that SchemaFor has given to a struct.
	claimed map[string]bool
}

// newSchemaGenerator returns a generator of OpenAPI schemas for Go types. The generator stores each struct's
// schema in the map registry, under the struct's name. descriptions supplies the schemas' documentation.
func newSchemaGenerator(registry openapi3.Schemas, descriptions *Descriptions) schemaGenerator {
	gen := openapi3gen.NewGenerator(openapi3gen.SchemaCustomizer(descriptions.customize))
	return schemaGenerator{gen, registry, map[reflect.Type]*openapi3.SchemaRef{}, map[string]bool{}}
}

// SchemaFor returns the schema of v's type. A struct is returned as a reference to its named schema.
func (g schemaGenerator) SchemaFor(v any) (*openapi3.SchemaRef, error) {
	if _, ok := v.(doc.Type); ok { // one schema, so that a generated client can save a type from any response
		v = doc.TypeFile{}
	}
	t := reflect.TypeOf(v)
	if ref := g.byType[t]; ref != nil {
		return ref, nil
	}
	if t.Kind() == reflect.Slice {
		item, err := g.SchemaFor(reflect.Zero(t.Elem()).Interface())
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
	name := t.Name()
	if t == reflect.TypeFor[doc.TypeFile]() {
		name = "Type"
	}
	if g.claimed[name] { // by a struct of another package
		name = pascalCase(path.Base(t.PkgPath())) + name
	}
	if g.claimed[name] {
		return nil, fmt.Errorf("schema of %s: the name %s is taken: rename the type", t, name)
	}
	g.claimed[name] = true
	if g.named[name] == nil {
		g.named[name] = openapi3.NewSchemaRef("", ref.Value)
	}
	g.byType[t] = openapi3.NewSchemaRef(schemaRefPrefix+name, ref.Value)
	return g.byType[t], nil
}

// customize completes the OpenAPI schema that was generated for the Go type t. For an enumeration, it lists the
// allowed values. For a struct, it adds the descriptions and forbids unknown properties.
func (d *Descriptions) customize(_ string, t reflect.Type, _ reflect.StructTag, schema *openapi3.Schema) error {
	switch t {
	case reflect.TypeFor[doc.State]():
		schema.Enum = Enum(doc.States)
	case reflect.TypeFor[doc.DocumentRole]():
		schema.Enum = Enum(doc.DocumentRoles)
	case reflect.TypeFor[doc.Metadata]():
		*schema = *openapi3.NewObjectSchema().WithAdditionalProperties(openapi3.NewStringSchema())
	case reflect.TypeFor[json.RawMessage]():
		*schema = openapi3.Schema{Nullable: true} // any JSON value
	case reflect.TypeFor[doc.Priority]():
		schema.Enum = Enum(doc.Priorities)
	case reflect.TypeFor[doc.NodeState]():
		schema.Enum = Enum(doc.MemberStates)
	case reflect.TypeFor[auth.Role]():
		schema.Enum = Enum(auth.Roles)
	case reflect.TypeFor[doc.EvidenceSource]():
		schema.Enum = Enum([]doc.EvidenceSource{
			doc.ByRules, doc.BySupplierList, doc.ByTemplate, doc.ByModel, doc.ByExactSource, doc.ByReviewer,
			doc.ByCheck, doc.ByCalibration, doc.ByStoredResult,
		})
	case reflect.TypeFor[doc.TypeKind]():
		schema.Enum = Enum([]doc.TypeKind{doc.TypeKindInvoice, doc.TypeKindGeneral})
	case reflect.TypeFor[doc.ValueStatus]():
		schema.Enum = Enum([]doc.ValueStatus{
			doc.ValueConfirmed, doc.ValuePrinted, doc.ValueDerived, doc.ValueGuessed, doc.ValueDisputed, doc.ValueNotOnPage,
		})
	case reflect.TypeFor[doc.ResultVerdict]():
		schema.Enum = Enum([]doc.ResultVerdict{
			doc.VerdictAccepted, doc.VerdictUnverified, doc.VerdictDoubtful, doc.VerdictIncomplete, doc.VerdictRejected,
		})
	case reflect.TypeFor[doc.Effect]():
		schema.Enum = Enum([]doc.Effect{
			doc.EffectProposes, doc.EffectSuggests, doc.EffectAmends, doc.EffectSupports,
			doc.EffectContradicts, doc.EffectDoubts, doc.EffectWithdraws, doc.EffectEstimates,
		})
	}
	if t.Kind() == reflect.Struct && schema.Type.Is(openapi3.TypeObject) {
		no := false
		schema.AdditionalProperties = openapi3.BoolSchema{Has: &no}
		d.describeStruct(t, schema)
		allowNull(t, schema)
	}
	if t.Kind() == reflect.Array && t.Elem().Kind() == reflect.Int { // gen leaves arrays untyped
		schema.Type, schema.Items = &openapi3.Types{openapi3.TypeArray}, openapi3.NewIntegerSchema().NewRef()
	}
	return nil
}

// allowNull marks the properties of the struct t as nullable that encoding/json can write as null: slices, maps and
// interfaces that are not omitted when they are nil.
func allowNull(t reflect.Type, schema *openapi3.Schema) {
	for _, field := range reflect.VisibleFields(t) {
		name, options, _ := strings.Cut(field.Tag.Get("json"), ",")
		kind, property := field.Type.Kind(), schema.Properties[name]
		if kind != reflect.Slice && kind != reflect.Map && kind != reflect.Interface || property == nil || property.Value == nil {
			continue
		}
		if !strings.Contains(options, "omitempty") && !strings.Contains(options, "omitzero") {
			property.Value.Nullable = true
		}
	}
}

// Enum converts string constants to the enum list of a schema.
func Enum[T ~string](values []T) []any {
	var out []any
	for _, v := range values {
		out = append(out, string(v))
	}
	return out
}

package openapi

import (
	"maps"
	"slices"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"
)

// modelNames is the set of names that client generators give to their models.
type modelNames map[string]bool

// separateModelNames prevents two models with one name in generated clients. Generators name an inline object or
// enumeration after its path, so the property setting of Bucket would be a second BucketSetting. Such a schema gets a
// title, which generators use instead of the property's name.
func separateModelNames(schemas openapi3.Schemas) {
	taken := modelNames{}
	for name := range schemas {
		taken[name] = true
	}
	for _, name := range slices.Sorted(maps.Keys(schemas)) {
		taken.addMembers(name, schemas[name].Value)
	}
}

// addMembers reserves the names of the inline schemas within the model with the given name.
func (taken modelNames) addMembers(model string, schema *openapi3.Schema) {
	for _, property := range slices.Sorted(maps.Keys(schema.Properties)) {
		taken.add(model, pascalCase(property), schema.Properties[property])
	}
	taken.add(model, "AdditionalProperty", schema.AdditionalProperties.Schema)
}

// add reserves the name of a member of the model parent, and gives the member a title if that name is taken.
func (taken modelNames) add(parent, member string, ref *openapi3.SchemaRef) {
	if ref == nil || ref.Ref != "" || ref.Value == nil {
		return
	}
	schema := ref.Value
	if schema.Items != nil {
		taken.add(parent, member+"Item", schema.Items)
	}
	if !schema.Type.Is(openapi3.TypeObject) && len(schema.Enum) == 0 {
		return
	}
	for taken[parent+member] {
		member += "Value"
		schema.Title = member
	}
	taken[parent+member] = true
	taken.addMembers(parent+member, schema)
}

// pascalCase converts a name such as review_reasons to ReviewReasons.
func pascalCase(name string) string {
	var out strings.Builder
	for word := range strings.FieldsFuncSeq(name, func(r rune) bool { return r == '_' || r == '-' }) {
		out.WriteString(strings.ToUpper(word[:1]) + word[1:])
	}
	return out.String()
}

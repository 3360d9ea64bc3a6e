package openapi

import (
	"strings"

	"github.com/getkin/kin-openapi/openapi3"
)

const schemaRefPrefix = "#/components/schemas/"

// ResolveRequest returns the operation's parameters and request body, ready for validating requests. The schemas have
// the same constraints as in API.Document, but no descriptions.
func (r *Operation) ResolveRequest() (*openapi3.Operation, error) {
	g := newValidationGenerator(nil)
	op, err := g.operation(r)
	if err != nil {
		return nil, err
	}
	if op.RequestBody != nil {
		g.schemas.resolveContent(op.RequestBody.Value.Content)
	}
	return op, nil
}

// ResolveResponses is like ResolveRequest, for validating responses. failure is a zero value of the body of errors.
func (r *Operation) ResolveResponses(failure any) (*openapi3.Operation, error) {
	op, err := r.ResolveRequest()
	if err != nil {
		return nil, err
	}
	g := newValidationGenerator(failure)
	if err := g.addResponses(op, r); err != nil {
		return nil, err
	}
	for _, response := range op.Responses.Map() {
		g.schemas.resolveContent(response.Value.Content)
	}
	return op, nil
}

// newValidationGenerator returns a generator that does not load the description files.
func newValidationGenerator(failure any) generator {
	none := &Descriptions{}
	return generator{newSchemaGenerator(openapi3.Schemas{}, none), none, failure}
}

func (g schemaGenerator) resolveContent(content openapi3.Content) {
	for _, media := range content {
		g.resolveReferences(media.Schema, map[*openapi3.Schema]bool{})
	}
}

// resolveReferences links the references within ref to their named schemas. The library leaves the reference of a
// recursive type, such as the rows of a field, unresolved.
func (g schemaGenerator) resolveReferences(ref *openapi3.SchemaRef, visited map[*openapi3.Schema]bool) {
	if ref == nil {
		return
	}
	if name, ok := strings.CutPrefix(ref.Ref, schemaRefPrefix); ok && g.named[name] != nil {
		ref.Value = g.named[name].Value
	}
	if ref.Value == nil || visited[ref.Value] { // an unresolved reference rejects every value
		return
	}
	visited[ref.Value] = true
	for _, property := range ref.Value.Properties {
		g.resolveReferences(property, visited)
	}
	g.resolveReferences(ref.Value.Items, visited)
	g.resolveReferences(ref.Value.AdditionalProperties.Schema, visited)
}

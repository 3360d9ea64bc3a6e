package openapitest

import (
	"maps"
	"reflect"
	"slices"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api/openapi"
)

// CheckDocument fails the test unless document is valid OpenAPI, and has exactly the constraints with which the
// requests and responses of api's operations are validated.
func CheckDocument(t testing.TB, document []byte, api openapi.API) {
	t.Helper()
	spec, err := openapi3.NewLoader().LoadFromData(document)
	if err != nil {
		t.Fatalf("load the OpenAPI document: %v", err)
	}
	if err := spec.Validate(t.Context()); err != nil {
		t.Errorf("the OpenAPI document is invalid: %v", err)
	}
	c := comparison{t, map[[2]*openapi3.Schema]bool{}}
	for _, route := range api.Operations {
		name := route.Method + " " + route.Path
		used, err := route.ResolveResponses(api.Failure)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		path := spec.Paths.Value(openapi.Template(route.Path))
		if path == nil || path.GetOperation(route.Method) == nil {
			t.Fatalf("the OpenAPI document lacks %s", name)
		}
		c.compareSchemas(name+" ", validatedSchemas(used), validatedSchemas(path.GetOperation(route.Method)))
	}
}

// validatedSchemas returns the schemas of an operation's parameters, JSON request body and responses.
func validatedSchemas(op *openapi3.Operation) openapi3.Schemas {
	schemas := openapi3.Schemas{}
	for _, p := range op.Parameters {
		schemas[p.Value.In+" "+p.Value.Name] = p.Value.Schema
	}
	if op.RequestBody != nil {
		if media := op.RequestBody.Value.Content["application/json"]; media != nil {
			schemas["body"] = media.Schema
		}
	}
	for status, response := range op.Responses.Map() {
		for name, media := range response.Value.Content {
			schemas[status+" "+name] = media.Schema
		}
	}
	return schemas
}

// comparison compares the schemas that validation uses with those in the served document. Schemas may be recursive.
type comparison struct {
	t       testing.TB
	visited map[[2]*openapi3.Schema]bool
}

func (c comparison) compareSchemas(path string, used, served openapi3.Schemas) {
	if got, want := slices.Sorted(maps.Keys(used)), slices.Sorted(maps.Keys(served)); !slices.Equal(got, want) {
		c.t.Errorf("%s: validation has the members %q, but the document has %q", path, got, want)
		return
	}
	for name, ref := range used {
		pair := [2]*openapi3.Schema{ref.Value, served[name].Value}
		if c.visited[pair] {
			continue
		}
		c.visited[pair] = true
		if ref.Value == nil {
			c.t.Errorf("%s%s: the reference %s is not resolved", path, name, ref.Ref)
			continue
		}
		got, gotMembers := splitSchema(*pair[0])
		want, wantMembers := splitSchema(*pair[1])
		if !reflect.DeepEqual(got, want) {
			gotJSON, _ := got.MarshalJSON()
			wantJSON, _ := want.MarshalJSON()
			c.t.Errorf("%s%s: validation uses %s, but the document has %s", path, name, gotJSON, wantJSON)
		}
		c.compareSchemas(path+name+".", gotMembers, wantMembers)
	}
}

// splitSchema returns a schema's own constraints, and the schemas within it.
func splitSchema(s openapi3.Schema) (constraints openapi3.Schema, members openapi3.Schemas) {
	members = openapi3.Schemas{"[]": s.Items, "{}": s.AdditionalProperties.Schema}
	maps.Copy(members, s.Properties)
	maps.DeleteFunc(members, func(_ string, ref *openapi3.SchemaRef) bool { return ref == nil })
	s.Items, s.AdditionalProperties.Schema, s.Properties = nil, nil, nil
	s.Title, s.Description = "", ""
	return s, members
}

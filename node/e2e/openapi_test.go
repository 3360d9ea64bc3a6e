package e2e_test

import (
	"encoding/json"
	"io"
	"net/http"
	"reflect"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/api/openapi/openapitest"
	"github.com/recto-edge/recto/node/doc"
)

// checkOpenAPI checks that the node at url describes its whole API, and nothing that no longer exists. Missing
// descriptions belong in node/api/openapi/descriptions.
func checkOpenAPI(t *testing.T, client *http.Client, url string, routes []api.Route) {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url+"/api/v1/openapi.json", nil)
	if err != nil {
		t.Fatal(err)
	}
	res, err := client.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	document, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	described := openapi.API{Failure: api.Failure{}}
	for _, r := range routes {
		if !r.Page {
			described.Operations = append(described.Operations, r.Operation())
		}
	}
	openapitest.CheckDocument(t, document, described)
	var spec openapi3.T // references stay unresolved
	if err := json.Unmarshal(document, &spec); err != nil {
		t.Fatal(err)
	}
	for name, schema := range spec.Components.Schemas {
		checkSchemaDescribed(t, name, schema)
	}
	summaries := map[string]string{}
	for path, item := range spec.Paths.Map() {
		for method, op := range item.Operations() {
			name := method + " " + path
			if other, taken := summaries[op.Summary]; taken {
				t.Errorf("%s and %s share the summary %q", name, other, op.Summary)
			}
			summaries[op.Summary] = name
			checkOperationDescribed(t, &spec, name, op)
		}
	}
	checkNoStaleDescriptions(t, routes)
}

func checkOperationDescribed(t *testing.T, spec *openapi3.T, name string, op *openapi3.Operation) {
	t.Helper()
	if op.Summary == "" || op.Summary[0] < 'A' || op.Summary[0] > 'Z' {
		t.Errorf("%s: the summary %q must begin with a capitalised verb", name, op.Summary)
	}
	if tag := spec.Tags.Get(op.Tags[0]); tag == nil || tag.Description == "" {
		t.Errorf("%s: the tag %s has no description", name, op.Tags[0])
	}
	for _, p := range op.Parameters {
		if p.Value.Description == "" {
			t.Errorf("%s: the parameter %s has no description", name, p.Value.Name)
		}
	}
	if op.RequestBody != nil {
		for _, media := range op.RequestBody.Value.Content {
			checkSchemaDescribed(t, name, media.Schema)
		}
	}
}

// checkSchemaDescribed checks that all objects in a schema, and their properties, have descriptions.
func checkSchemaDescribed(t *testing.T, path string, ref *openapi3.SchemaRef) {
	t.Helper()
	if ref == nil || ref.Value == nil { // a reference is checked at its target
		return
	}
	schema := ref.Value
	if len(schema.Properties) > 0 && schema.Description == "" {
		t.Errorf("the schema %s has no description", path)
	}
	for name, property := range schema.Properties {
		if property.Value != nil && property.Value.Description == "" {
			t.Errorf("the property %s.%s has no description", path, name)
		}
		checkSchemaDescribed(t, path+"."+name, property)
	}
	checkSchemaDescribed(t, path+"[]", schema.Items)
	checkSchemaDescribed(t, path+"{}", schema.AdditionalProperties.Schema)
}

// checkNoStaleDescriptions checks that every entry of the description files describes a part of routes.
func checkNoStaleDescriptions(t *testing.T, routes []api.Route) {
	t.Helper()
	exists := map[string]bool{}
	collectProperties(reflect.TypeFor[api.Failure](), exists)
	collectProperties(reflect.TypeFor[doc.ShortResult](), exists)
	for _, r := range routes {
		if r.Page {
			continue
		}
		path := openapi.Template(r.Path)
		exists[r.Method+" "+path], exists[openapi.Tag(r.Path)] = true, true
		for i, char := range path {
			if char == '}' {
				exists[path[:i+1]] = true
			}
		}
		collectProperties(reflect.TypeOf(r.Body), exists)
		collectProperties(reflect.TypeOf(r.Answer), exists)
	}
	descriptions, err := openapi.LoadDescriptions()
	if err != nil {
		t.Fatal(err)
	}
	check := func(key string) {
		if !exists[key] {
			t.Errorf("%s has a description but is not part of the API", key)
		}
	}
	for _, texts := range []map[string]string{descriptions.Tags, descriptions.Operations, descriptions.Parameters} {
		for key := range texts {
			check(key)
		}
	}
	for name, schema := range descriptions.Schemas {
		check(name)
		for property := range schema.Properties {
			check(name + "." + property)
		}
	}
}

// collectProperties adds the structs that are reachable from typ, and their JSON properties, to names: "doc.Record"
// and "doc.Record.state".
func collectProperties(typ reflect.Type, names map[string]bool) {
	if typ == nil {
		return
	}
	if kind := typ.Kind(); kind == reflect.Pointer || kind == reflect.Slice || kind == reflect.Array || kind == reflect.Map {
		collectProperties(typ.Elem(), names)
	}
	if typ.Kind() != reflect.Struct || names[typ.String()] {
		return
	}
	names[typ.String()] = true
	for i := range typ.NumField() {
		property, _, _ := strings.Cut(typ.Field(i).Tag.Get("json"), ",")
		names[typ.String()+"."+property] = true
		collectProperties(typ.Field(i).Type, names)
	}
}

package openapi

import (
	"embed"
	"fmt"
	"io/fs"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/getkin/kin-openapi/openapi3"
	"go.yaml.in/yaml/v4"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/english"
)

//go:embed descriptions/*.yaml
var descriptionFiles embed.FS

// Descriptions holds the prose of the OpenAPI document, from the files in the folder descriptions. Summaries and query
// parameters are described in the routes themselves.
type Descriptions struct {
	// Tags describes each tag. An operation's tag is the first segment of its path after Prefix.
	Tags map[string]string
	// Operations has details beyond the summary, by method and path: "GET /api/v1/documents/{id}".
	Operations map[string]string
	// Parameters describes path parameters, by the path that ends in the parameter: "/api/v1/buckets/{name}".
	Parameters map[string]string
	// Schemas describes Go structs, by package and name: "doc.Record".
	Schemas map[string]SchemaDescription

	tagGroups []tagGroup // one per file
}

// SchemaDescription describes a Go struct and the JSON properties that the struct itself declares.
type SchemaDescription struct {
	Description string
	Properties  map[string]string
}

// tagGroup is an entry of the x-tagGroups extension, from which documentation viewers build their menu.
type tagGroup struct {
	Name string   `json:"name"`
	Tags []string `json:"tags"`
}

// LoadDescriptions returns the merged content of all description files. The caller must not modify the result.
var LoadDescriptions = sync.OnceValues(func() (*Descriptions, error) {
	names, err := fs.Glob(descriptionFiles, "descriptions/*.yaml")
	if err != nil {
		return nil, fmt.Errorf("list descriptions: %w", err)
	}
	all := &Descriptions{Tags: map[string]string{}, Operations: map[string]string{}, Parameters: map[string]string{}, Schemas: map[string]SchemaDescription{}}
	for _, name := range names {
		if err := all.addFile(name); err != nil {
			return nil, fmt.Errorf("read %s: %w", name, err)
		}
	}
	return all, nil
})

// addFile merges the named description file into d.
func (d *Descriptions) addFile(name string) error {
	raw, err := descriptionFiles.ReadFile(name)
	if err != nil {
		return err
	}
	var file struct {
		Title        string
		Descriptions `yaml:",inline"`
	}
	decoder := yaml.NewDecoder(strings.NewReader(expandLists(string(raw))))
	decoder.KnownFields(true)
	if err := decoder.Decode(&file); err != nil {
		return err
	}
	maps.Copy(d.Tags, file.Tags)
	maps.Copy(d.Operations, file.Operations)
	maps.Copy(d.Parameters, file.Parameters)
	maps.Copy(d.Schemas, file.Schemas)
	d.tagGroups = append(d.tagGroups, tagGroup{file.Title, slices.Sorted(maps.Keys(file.Tags))})
	return nil
}

// expandLists replaces the placeholders in a description file with the lists that package doc defines.
func expandLists(text string) string {
	return strings.NewReplacer(
		"$EXPORT_FORMATS", english.Or(doc.ExportFormats),
		"$TEMPLATE_FORMATS", english.Or(doc.TemplateFormats()),
		"$REVIEW_REASONS", english.Or(doc.ReasonCodes()),
	).Replace(text)
}

// describeTags adds the tags and their groups to spec.
func (d *Descriptions) describeTags(spec *openapi3.T) {
	for _, group := range d.tagGroups {
		for _, tag := range group.Tags {
			spec.Tags = append(spec.Tags, &openapi3.Tag{Name: tag, Description: d.Tags[tag]})
		}
	}
	spec.Extensions = map[string]any{"x-tagGroups": d.tagGroups}
}

// pathParameter returns the description of the named parameter of an OpenAPI path, or "" if the files have none.
func (d *Descriptions) pathParameter(path, name string) string {
	placeholder := "{" + name + "}"
	before, _, _ := strings.Cut(path, placeholder)
	return d.Parameters[before+placeholder]
}

// describeStruct sets the descriptions of schema, which was generated from the struct type t, and of its properties.
func (d *Descriptions) describeStruct(t reflect.Type, schema *openapi3.Schema) {
	for i := range t.NumField() {
		if field := t.Field(i); field.Anonymous && field.Type.Kind() == reflect.Struct {
			d.describeStruct(field.Type, schema)
		}
	}
	described := d.Schemas[t.String()]
	schema.Description = described.Description
	for name, text := range described.Properties {
		if property := schema.Properties[name]; property != nil && property.Value != nil {
			property.Value.Description = text
		}
	}
}

package jsonschema

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
)

// schema holds the keywords of a JSON Schema that Convert uses. Others, such as limits, are ignored.
type schema struct {
	Ref         string            `json:"$ref"`
	Type        typeList          `json:"type"`
	Title       string            `json:"title"`
	Description string            `json:"description"`
	Format      string            `json:"format"`
	Pattern     string            `json:"pattern"`
	Enum        []any             `json:"enum"`
	Const       any               `json:"const"`
	Properties  properties        `json:"properties"`
	Required    []string          `json:"required"`
	Items       json.RawMessage   `json:"items"`
	AnyOf       []json.RawMessage `json:"anyOf"`
	OneOf       []json.RawMessage `json:"oneOf"`
	AllOf       []json.RawMessage `json:"allOf"`
	Nullable    bool              `json:"nullable"` // as in OpenAPI 3.0; resolve also sets it for a union with null

	refs []string // the references that led here
}

// typeList is the keyword "type": one name, or a list of names.
type typeList []string

func (l *typeList) UnmarshalJSON(data []byte) error {
	var one string
	if json.Unmarshal(data, &one) == nil {
		*l = typeList{one}
		return nil
	}
	return json.Unmarshal(data, (*[]string)(l))
}

// property is one member of the keyword "properties".
type property struct {
	name   string
	schema json.RawMessage
}

// properties keeps the order in which the schema lists them, which becomes the order of the fields.
type properties []property

func (p *properties) UnmarshalJSON(data []byte) error {
	d := json.NewDecoder(bytes.NewReader(data))
	if open, err := d.Token(); err != nil || open != json.Delim('{') {
		return errors.New(`"properties" must be an object`)
	}
	for d.More() {
		key, err := d.Token()
		if err != nil {
			return err
		}
		next := property{name: fmt.Sprint(key)}
		if err := d.Decode(&next.schema); err != nil {
			return err
		}
		*p = append(*p, next)
	}
	return nil
}

// kind returns the one JSON type that a resolved schema describes, or "".
func (s *schema) kind() string {
	switch {
	case len(s.Type) > 0:
		return s.Type[0]
	case len(s.Properties) > 0:
		return "object"
	case len(s.Items) > 0:
		return "array"
	case len(s.Enum) > 0:
		return "string"
	}
	return ""
}

// maxSchemas bounds the work on a schema whose references multiply.
const maxSchemas = 5000

// resolver follows the references of one JSON Schema document.
type resolver struct {
	root json.RawMessage
	seen int
	// targets caches the results of lookup.
	targets map[string]json.RawMessage
}

// resolve parses raw, and replaces a reference or a union by the one schema that it stands for. path locates raw in
// error messages, and refs are the references that led to it.
func (r *resolver) resolve(raw json.RawMessage, path string, refs []string) (*schema, error) {
	if r.seen++; r.seen > maxSchemas {
		return nil, problem(path, "the schema is too large: remove some properties")
	}
	s := &schema{refs: refs}
	if err := json.Unmarshal(raw, s); err != nil {
		return nil, problem(path, describeError(err))
	}
	if s.Const != nil {
		s.Enum = []any{s.Const}
	}
	s.Nullable = s.Nullable || slices.Contains(s.Type, "null") || slices.Contains(s.Enum, nil)
	if len(s.Type) > 1 {
		s.Type = slices.DeleteFunc(s.Type, func(name string) bool { return name == "null" })
	}
	var variants []*schema
	for _, name := range s.Type {
		variants = append(variants, &schema{Type: typeList{name}})
	}
	if len(variants) > 1 {
		merged, err := mergeVariants(variants, path)
		if err != nil {
			return nil, err
		}
		s.Type = merged.Type
	}
	switch union := slices.Concat(s.AnyOf, s.OneOf); {
	case s.Ref != "":
		return r.resolveRef(s, path)
	case len(s.AllOf) > 0:
		return r.resolveAllOf(s, path)
	case len(union) > 0 && len(s.Properties) == 0:
		return r.resolveUnion(s, union, path)
	}
	return s, nil
}

func describeError(err error) string {
	var mismatch *json.UnmarshalTypeError
	switch {
	case !errors.As(err, &mismatch):
		return err.Error()
	case mismatch.Field == "":
		return `expected a schema such as {"type": "string"}`
	}
	return fmt.Sprintf("%q has an invalid value: check it against the JSON Schema specification", mismatch.Field)
}

// withAnnotations returns target with the title and the description of s, the schema that refers to it.
func withAnnotations(target, s *schema) *schema {
	target.Title, target.Description = cmp.Or(s.Title, target.Title), cmp.Or(s.Description, target.Description)
	target.Format, target.Pattern = cmp.Or(s.Format, target.Format), cmp.Or(s.Pattern, target.Pattern)
	target.Nullable = target.Nullable || s.Nullable
	return target
}

func (r *resolver) resolveRef(s *schema, path string) (*schema, error) {
	if slices.Contains(s.refs, s.Ref) {
		return nil, problem(path, fmt.Sprintf("the reference %q is recursive: remove the property", s.Ref))
	}
	raw, ok := r.lookup(s.Ref)
	if !ok {
		return nil, problem(path, fmt.Sprintf(`the reference %q is not in this file: copy its definition to "$defs"`, s.Ref))
	}
	target, err := r.resolve(raw, path, slices.Concat(s.refs, []string{s.Ref}))
	if err != nil {
		return nil, err
	}
	if path != "" {
		target.Title = "" // the name of a class, not of the property
	}
	return withAnnotations(target, s), nil
}

// lookup returns the part of the document that a local reference points to. Other references are never fetched.
func (r *resolver) lookup(ref string) (json.RawMessage, bool) {
	if raw, ok := r.targets[ref]; ok {
		return raw, true
	}
	pointer, err := url.PathUnescape(ref)
	steps := strings.Split(pointer, "/")
	if err != nil || steps[0] != "#" {
		return nil, false
	}
	raw := r.root
	for _, step := range steps[1:] {
		var members map[string]json.RawMessage
		if json.Unmarshal(raw, &members) != nil {
			return nil, false
		}
		raw = members[strings.NewReplacer("~1", "/", "~0", "~").Replace(step)]
	}
	r.targets[ref] = raw
	return raw, raw != nil
}

// resolveAllOf returns the only part of "allOf", or an object with the properties of all parts.
func (r *resolver) resolveAllOf(s *schema, path string) (*schema, error) {
	for _, raw := range s.AllOf {
		part, err := r.resolve(raw, path, s.refs)
		switch {
		case err != nil:
			return nil, err
		case len(s.AllOf) == 1 && len(s.Properties) == 0:
			return withAnnotations(part, s), nil
		case part.kind() != "object" && part.kind() != "":
			return nil, problem(path, `"allOf" can only combine objects: state one type`)
		}
		s.Properties, s.Required = slices.Concat(s.Properties, part.Properties), slices.Concat(s.Required, part.Required)
		s.refs = part.refs
	}
	return s, nil
}

func (r *resolver) resolveUnion(s *schema, union []json.RawMessage, path string) (*schema, error) {
	var variants []*schema
	for _, raw := range union {
		v, err := r.resolve(raw, path, s.refs)
		if err != nil {
			return nil, err
		}
		if s.Nullable = s.Nullable || v.Nullable; v.kind() != "null" {
			variants = append(variants, v)
		}
	}
	merged, err := mergeVariants(variants, path)
	if err != nil {
		return nil, err
	}
	return withAnnotations(merged, s), nil
}

// mergeVariants returns one schema for the variants of a union other than null. A number or a string, as Pydantic
// describes a Decimal, is a number.
func mergeVariants(variants []*schema, path string) (*schema, error) {
	if len(variants) == 1 {
		return variants[0], nil
	}
	merged, allListed := &schema{Type: typeList{"string"}}, true
	for _, v := range variants {
		if !slices.Contains([]string{"string", "number", "integer"}, v.kind()) {
			return nil, problem(path, "a choice between several types is not supported: keep one type, or one type and null")
		}
		if v.kind() == "number" {
			merged.Type = v.Type
		}
		merged.Enum, allListed = append(merged.Enum, v.Enum...), allListed && len(v.Enum) > 0
	}
	if !allListed {
		merged.Enum = nil
	}
	return merged, nil
}

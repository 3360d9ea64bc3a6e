package prompt

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Member is a member of a JSON object.
type Member struct {
	Name  string
	Value json.RawMessage
}

// Members returns the members of a JSON object in order. It returns false if raw is not an object.
func Members(raw json.RawMessage) (members []Member, ok bool) {
	d := json.NewDecoder(bytes.NewReader(raw))
	if t, err := d.Token(); err != nil || t != json.Delim('{') {
		return nil, false
	}
	for d.More() {
		var m Member
		name, err := d.Token()
		if m.Name, ok = name.(string); err != nil || !ok || d.Decode(&m.Value) != nil {
			return nil, false
		}
		members = append(members, m)
	}
	return members, true
}

// Lookup returns the value of the named member, or nil.
func Lookup(members []Member, name string) json.RawMessage {
	if i := slices.IndexFunc(members, func(m Member) bool { return m.Name == name }); i >= 0 {
		return members[i].Value
	}
	return nil
}

// Object returns the JSON object with the given members.
func Object(members []Member) json.RawMessage {
	texts := make([]string, len(members))
	for i, m := range members {
		texts[i] = quote(m.Name) + ":" + string(m.Value)
	}
	return json.RawMessage("{" + strings.Join(texts, ",") + "}")
}

// Items returns the items of a JSON array. It returns false if raw is not an array.
func Items(raw json.RawMessage) (items []json.RawMessage, ok bool) {
	ok = typeOf(raw) == "array" && json.Unmarshal(raw, &items) == nil
	return items, ok
}

// Marshal returns v, which must be encodable, as compact JSON in which "<" and "&" stay readable.
func Marshal(v any) json.RawMessage {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(v) // callers pass strings and valid JSON
	return bytes.TrimSpace(b.Bytes())
}

// Text returns the text of a JSON string, the literal of any other value, and "" for null.
func Text(raw json.RawMessage) string {
	var text string
	if json.Unmarshal(raw, &text) != nil {
		return string(raw)
	}
	return text
}

func quote(s string) string { return string(Marshal(s)) }

// compact returns raw without white space between tokens, or nil if raw is not JSON.
func compact(raw []byte) []byte {
	var b bytes.Buffer
	if json.Compact(&b, raw) != nil {
		return nil
	}
	return b.Bytes()
}

// typeOf returns the JSON Schema type of a JSON value. A missing value counts as null.
func typeOf(raw json.RawMessage) string {
	if len(raw) == 0 {
		return "null"
	}
	return cmp.Or(typesByFirstByte[raw[0]], "number")
}

var typesByFirstByte = map[byte]string{'"': "string", '{': "object", '[': "array", 't': "boolean", 'f': "boolean", 'n': "null"}

// variant is one form that a schema allows, without references and combinations. It omits the keywords that only
// restrict values, such as pattern; the model reads those in the prompt.
type variant struct {
	kind       string // a JSON Schema type; empty: any
	enum       []json.RawMessage
	properties []Member
	required   []string
	entries    json.RawMessage // the schema of an object's other members; nil: not stated
	items      json.RawMessage // the schema of an array's items; nil: any
}

// maxVariants limits the forms of one schema.
const maxVariants = 1000

var anySchema = json.RawMessage(`{}`)

// resolver resolves the schemas within the schema of one field, which the import has normalised to draft 2020-12.
type resolver struct {
	root  json.RawMessage
	known map[string][]variant // by the text of a schema
	// readsWord means that the string "null" in a response stands for an absent value, even where a string is allowed.
	readsWord bool
}

// newResolver returns the resolver for one value of field s.
func newResolver(s doc.FieldSpec) *resolver {
	r := &resolver{root: compact(s.Schema), known: map[string][]variant{}}
	switch {
	case r.root != nil:
	case s.Type == doc.Money || s.Type == doc.Number || s.Type == doc.Percent:
		r.root = json.RawMessage(`{"type":"number"}`)
	case s.Type == doc.YesNo:
		r.root = json.RawMessage(`{"type":"boolean"}`)
	default:
		r.root = json.RawMessage(stringSchema)
	}
	return r
}

// variants returns the forms that schema allows. Each has a kind.
func (r *resolver) variants(schema json.RawMessage) (out []variant) {
	for _, v := range r.flatten(schema) {
		kinds := []string{v.kind}
		switch {
		case v.kind != "":
		case v.properties != nil || v.entries != nil:
			kinds = []string{"object"}
		case v.items != nil:
			kinds = []string{"array"}
		default:
			kinds = []string{"string", "number", "boolean", "null", "array", "object"}
		}
		for _, v.kind = range kinds {
			out = append(out, v)
		}
	}
	return out
}

// flatten resolves the references and combinations at the top of schema.
func (r *resolver) flatten(schema json.RawMessage) []variant {
	if out, ok := r.known[string(schema)]; ok || string(schema) == "false" {
		return out
	}
	r.known[string(schema)] = nil // ends a cycle of references
	keywords, _ := Members(schema)
	out := ownVariants(keywords)
	for _, k := range keywords {
		branches, _ := Items(k.Value)
		switch k.Name {
		case "$ref":
			out = intersect(out, r.flatten(r.resolve(Text(k.Value))))
		case "allOf":
			for _, branch := range branches {
				out = intersect(out, r.flatten(branch))
			}
		case "anyOf", "oneOf":
			var union []variant
			for _, branch := range branches {
				union = append(union, r.flatten(branch)...)
			}
			out = intersect(out, union)
		case "const":
			out = intersect(out, enumVariants([]json.RawMessage{k.Value}))
		case "enum":
			out = intersect(out, enumVariants(branches))
		}
	}
	r.known[string(schema)] = out
	return out
}

// resolve returns the definition that a reference names, or nil, which allows any value.
func (r *resolver) resolve(reference string) json.RawMessage {
	keywords, _ := Members(r.root)
	definitions, _ := Members(Lookup(keywords, "$defs"))
	return Lookup(definitions, strings.TrimPrefix(reference, "#/$defs/"))
}

// ownVariants returns a variant for each type that the keywords of a schema name.
func ownVariants(keywords []Member) (out []variant) {
	var v variant
	v.properties, _ = Members(Lookup(keywords, "properties"))
	_ = json.Unmarshal(Lookup(keywords, "required"), &v.required) // the keyword is optional
	patterns, _ := Members(Lookup(keywords, "patternProperties"))
	entries := []json.RawMessage{Lookup(keywords, "additionalProperties")}
	for _, p := range patterns {
		entries = append(entries, p.Value)
	}
	items, _ := Items(Lookup(keywords, "prefixItems"))
	v.entries, v.items = unite(entries), unite(append(items, Lookup(keywords, "items")))
	types, isList := Items(Lookup(keywords, "type"))
	if !isList {
		types = []json.RawMessage{Lookup(keywords, "type")}
	}
	for _, t := range types {
		v.kind = Text(t)
		out = append(out, v)
	}
	return out
}

// unite returns the schema that allows what any of the non-nil schemas allows, or nil if there is none.
func unite(schemas []json.RawMessage) json.RawMessage {
	switch schemas = slices.DeleteFunc(schemas, func(s json.RawMessage) bool { return s == nil }); len(schemas) {
	case 0:
		return nil
	case 1:
		return schemas[0]
	}
	return Object([]Member{{"anyOf", Marshal(schemas)}})
}

// enumVariants returns a variant for each JSON type among the options of an enum.
func enumVariants(options []json.RawMessage) (out []variant) {
	for _, option := range options {
		i := slices.IndexFunc(out, func(v variant) bool { return v.kind == typeOf(option) })
		if i < 0 {
			i, out = len(out), append(out, variant{kind: typeOf(option)})
		}
		out[i].enum = append(out[i].enum, option)
	}
	return out
}

// intersect returns the forms that fit one of as and one of bs. Where both define a keyword, that of bs applies.
func intersect(as, bs []variant) (out []variant) {
	for _, a := range as {
		for _, b := range bs {
			if b.kind == "" || a.kind == "integer" && b.kind == "number" {
				b.kind = a.kind
			}
			if a.kind != "" && a.kind != b.kind && (a.kind != "number" || b.kind != "integer") || len(out) == maxVariants {
				continue
			}
			inherited := slices.DeleteFunc(slices.Clone(a.properties), func(m Member) bool { return Lookup(b.properties, m.Name) != nil })
			b.properties, b.required = slices.Concat(inherited, b.properties), slices.Concat(a.required, b.required)
			b.enum, b.entries, b.items = either(b.enum, a.enum), either(b.entries, a.entries), either(b.items, a.items)
			out = append(out, b)
		}
	}
	return out
}

// either returns a, or b if a is empty.
func either[S ~[]E, E any](a, b S) S {
	if len(a) == 0 {
		return b
	}
	return a
}

// otherMembers returns the schema of the members that the object v allows beside its properties, or nil for none.
func (v variant) otherMembers() json.RawMessage {
	switch {
	case string(v.entries) == "false":
		return nil
	case len(v.properties) == 0:
		return either(v.entries, anySchema)
	}
	return v.entries
}

package prompt

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// This file builds the response schema from the few keywords that OpenAI's strict mode and llama.cpp's grammars share.
// Every property is required, so an optional one may be null. A dictionary is a list under entriesKey.

// entriesKey names the member that lists an object's freely named members as keys and values.
const entriesKey = "_entries"

// maxEnumBytes limits the enum options in a response schema, of which OpenAI allows 1,000. The prompt still lists
// further options.
const maxEnumBytes = 4000

// form describes a part of the answer twice: by a blank example, and by a strict schema.
type form struct{ name, blank, schema string }

var textForm = form{blank: `""`, schema: `{"type":"string"}`}

func (f form) named(name string) form {
	f.name = name
	return f
}

// objectForm returns the form of an object with the given members. A server generates them in this order.
func objectForm(members []form) form {
	names := []string{}
	var blanks, schemas []Member
	for _, m := range members {
		names = append(names, m.name)
		blanks, schemas = append(blanks, Member{m.name, []byte(m.blank)}), append(schemas, Member{m.name, []byte(m.schema)})
	}
	return form{
		blank:  string(Object(blanks)),
		schema: fmt.Sprintf(`{"type":"object","additionalProperties":false,"required":%s,"properties":%s}`, Marshal(names), Object(schemas)),
	}
}

func arraySchema(item string) string { return `{"type":"array","items":` + item + "}" }

// encoder converts the schemas of fields for one request.
type encoder struct {
	redacted  bool
	defs      []Member // the objects and arrays within structured values, which may be recursive
	enumBytes int

	resolver *resolver      // of the current field
	defined  map[string]int // indexes in defs, by variant of the current field
}

// withDefinitions adds the definitions to the schema of the response.
func (e *encoder) withDefinitions(schema string) string {
	if len(e.defs) == 0 {
		return schema
	}
	return strings.TrimSuffix(schema, "}") + `,"$defs":` + string(Object(e.defs)) + "}"
}

// field returns the form of the answer for field s.
func (e *encoder) field(s doc.FieldSpec) form {
	var members []form
	for _, column := range s.Columns {
		members = append(members, e.value(column).named(column.Name))
	}
	if s.Type != doc.Table {
		members = []form{textForm.named("printed"), e.value(s).named("value")}
	}
	f := objectForm(members)
	if s.Type == doc.Table || s.Repeated {
		return form{blank: "[" + f.blank + "]", schema: `{"anyOf":[` + arraySchema(f.schema) + `,{"type":"null"}]}`}
	}
	return f
}

// value returns the form of one value of field s, which may always be null. The blank is null too, because a weak model
// copies any other blank as if it were a value.
func (e *encoder) value(s doc.FieldSpec) form {
	e.resolver, e.defined = newResolver(s), map[string]int{}
	return form{blank: "null", schema: e.convert(e.resolver.root, true)}
}

// convert returns the strict form of a schema within the current field.
func (e *encoder) convert(schema json.RawMessage, nullable bool) string {
	var types, branches []string
	add := func(list *[]string, item string) {
		if !slices.Contains(*list, item) {
			*list = append(*list, item)
		}
	}
	for _, v := range e.resolver.variants(schema) {
		options := Marshal(v.enum)
		switch {
		case v.kind == "object" || v.kind == "array":
			add(&branches, e.define(v))
		case v.kind == "null":
			nullable = true
		case v.enum != nil && e.enumBytes+len(options)+2*len(v.enum) <= maxEnumBytes:
			e.enumBytes += len(options) + 2*len(v.enum)
			add(&branches, fmt.Sprintf(`{"type":%q,"enum":%s}`, v.kind, options))
		default:
			add(&types, v.kind)
		}
		if e.redacted && (v.kind == "number" || v.kind == "integer") {
			add(&types, "string")
		}
	}
	if nullable || len(types)+len(branches) == 0 {
		add(&types, "null")
	}
	if len(branches) == 0 && len(types) == 2 && nullable {
		return fmt.Sprintf(`{"type":%s}`, Marshal(types))
	}
	for _, t := range types {
		branches = append(branches, fmt.Sprintf(`{"type":%q}`, t))
	}
	if len(branches) == 1 {
		return branches[0]
	}
	return `{"anyOf":[` + strings.Join(branches, ",") + "]}"
}

// define returns a reference to the strict form of the object or array v.
func (e *encoder) define(v variant) string {
	key := fmt.Sprintf("%q", v)
	i, ok := e.defined[key]
	if !ok {
		i = len(e.defs)
		e.defined[key], e.defs = i, append(e.defs, Member{Name: fmt.Sprint("d", i)})
		schema := e.convertContainer(v) // may append to e.defs
		e.defs[i].Value = json.RawMessage(schema)
	}
	return `{"$ref":"#/$defs/` + e.defs[i].Name + `"}`
}

// convertContainer returns the strict form of the object or array v.
func (e *encoder) convertContainer(v variant) string {
	if v.kind == "array" {
		return arraySchema(e.convert(v.items, false))
	}
	var members []form
	for _, p := range v.properties {
		members = append(members, form{name: p.Name, schema: e.convert(p.Value, !slices.Contains(v.required, p.Name))})
	}
	if other := v.otherMembers(); other != nil {
		entry := objectForm([]form{textForm.named("key"), {name: "value", schema: e.convert(other, false)}})
		members = append(members, form{name: entriesKey, schema: arraySchema(entry.schema)})
	}
	return objectForm(members).schema
}

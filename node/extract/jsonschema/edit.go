package jsonschema

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Edit returns schema with the given properties, which are an edited result of Properties. It patches the schema as its
// author wrote it, so references, constraints and unknown keywords remain. schema may be empty. Errors: Invalid.
func Edit(schema []byte, after []Property) ([]byte, error) {
	e := editor{root: newObject("type", "object"), before: map[string]Property{}}
	var before []Property
	if len(schema) > 0 {
		c, err := compile(schema)
		if err != nil {
			return nil, err
		}
		before, e.recursive = propertiesOf(c.layout), c.defs
		e.original.source, _ = decode(schema) // compile has parsed it
		e.root = cloneObject(e.original.source)
		e.index(before)
	}
	top, isBare := e.before[rootID]
	switch {
	case slices.EqualFunc(before, after, isSameProperty):
		return schema, nil
	case !isBare:
		e.editRecord(e.root, before, after)
	case len(after) == 1 && after[0].ID == rootID && after[0].isList() == top.isList() && after[0].Type == top.Type:
		top.Title = after[0].Title // the schema's title is that of the type
		e.editProperty(e.root, top, after[0])
	default:
		e.root.remove(valueKeywords...)
		e.root.set("type", "object")
		e.editRecord(e.root, nil, after)
	}
	e.preserveTargets(e.root, map[string]string{})
	return encode(e.root), nil
}

// editor changes root, a copy of the original schema, in place.
type editor struct {
	root      *object
	original  normaliser          // resolves references in the unchanged schema
	before    map[string]Property // by ID
	recursive *object             // the definitions of the normal form
}

func (e *editor) index(properties []Property) {
	for _, p := range properties {
		e.before[p.ID] = p
		e.index(p.Children)
	}
}

func isSameProperty(a, b Property) bool {
	return a.ID == b.ID && a.Key == b.Key && a.Title == b.Title && a.Description == b.Description &&
		a.Required == b.Required && isSameValue(a, b)
}

func isSameValue(a, b Property) bool {
	return a.Type == b.Type && a.Repeated == b.Repeated && slices.Equal(a.Options, b.Options) &&
		slices.EqualFunc(a.Children, b.Children, isSameProperty)
}

func indexByID(properties []Property, id string) int {
	return slices.IndexFunc(properties, func(p Property) bool { return p.ID == id })
}

// editRecord changes the properties of the object that s describes.
func (e *editor) editRecord(s *object, before, after []Property) {
	parts := e.parts(s)
	main := parts[max(0, slices.IndexFunc(parts, func(part *object) bool { return part.has("properties") }))]
	for _, old := range before {
		if old.node.isRest && indexByID(after, old.ID) < 0 {
			removeFromAll(parts, "additionalProperties", "patternProperties")
		}
	}
	for _, part := range parts {
		properties := newObject()
		for _, p := range after {
			switch old := e.before[p.ID]; {
			case indexByID(before, p.ID) < 0:
				if part == main {
					properties.set(p.Key, e.newSchema(p))
				}
			case !old.node.isRest && part.child("properties").has(old.Key):
				properties.set(p.Key, e.editProperty(part.child("properties").get(old.Key), old, p))
			}
		}
		for _, key := range part.child("properties").names() { // forbidden properties, which no editor shows
			if !properties.has(key) && !slices.ContainsFunc(before, func(p Property) bool { return p.Key == key }) {
				properties.set(key, part.child("properties").get(key))
			}
		}
		if part == main || part.has("properties") {
			part.set("properties", properties)
		}
		editRequired(part, part == main, before, after)
	}
}

// editRequired updates the keyword "required" in one part of a record. Only the main part gains names.
func editRequired(part *object, isMain bool, before, after []Property) {
	var required []any
	for _, key := range part.list("required") {
		i := slices.IndexFunc(before, func(p Property) bool { return p.Key == key })
		if i < 0 {
			required = append(required, key)
		} else if k := indexByID(after, before[i].ID); k >= 0 && (after[k].Required || !before[i].Required) {
			required = append(required, after[k].Key)
		}
	}
	for _, p := range after {
		i := indexByID(before, p.ID)
		if isMain && p.Required && (i < 0 || !before[i].Required && !before[i].node.isRest) {
			required = append(required, p.Key)
		}
	}
	if len(required) > 0 {
		part.set("required", uniqueStrings(required))
	} else if len(part.list("required")) > 0 {
		part.remove("required")
	}
}

// newSchema returns the subschema for a property that is new, or that was moved from another object.
func (e *editor) newSchema(p Property) any {
	if old, isMoved := e.before[p.ID]; isMoved {
		s := cloneObject(old.node.schema)
		e.addDefinitions(s)
		old.Title = titleOf(s.text("title"), p.Key)
		return e.editProperty(s, old, p)
	}
	blank := Property{Title: titleOf("", p.Key), Type: doc.Text, node: &node{}}
	return e.editProperty(newObject("type", "string"), blank, p)
}

// editProperty applies the differences between old and p to a subschema, and returns it.
func (e *editor) editProperty(schema any, old, p Property) any {
	if isSameProperty(old, p) {
		return schema
	}
	s := cmp.Or(asObject(schema), newObject())
	if !isSameValue(old, p) {
		e.editValue(s, old, p)
	}
	if p.Title != old.Title && p.Title != "" {
		s.set("title", p.Title)
	}
	switch {
	case p.Description == old.Description:
	case p.Description != "":
		s.set("description", p.Description)
	default:
		if removeFromAll(e.parts(s), "description"); p.isList() {
			removeFromAll(e.parts(e.items(s)), "description")
		}
	}
	if p.Required && !old.Required && old.node.nullable {
		e.forbidNull(s)
	}
	return s
}

// valueKeywords lists the keywords that apply to only one kind of value.
var valueKeywords = slices.Concat(singleKeywords, listKeywords, mapKeywords, []string{
	"type", "format", "enum", "const", "$ref", "$dynamicRef", "required", "default", "examples", "nullable", "pattern",
	"minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf", "minLength", "maxLength", "minItems",
	"maxItems", "uniqueItems", "additionalItems", "minProperties", "maxProperties",
})

// editValue changes what s allows: its type, its options or its properties.
func (e *editor) editValue(s *object, old, p Property) {
	item, was := s, cmp.Or(old.node.item, old.node)
	switch {
	case old.isList() && p.isList():
		item = e.items(s)
	case p.isList():
		item = s.without(s.without(valueKeywords...).names()...).without("default")
		resetType(s, "array", old.node.nullable)
		s.set("items", item)
	case old.isList():
		*s = *new(normaliser).merge(s.without(valueKeywords...), e.items(s).without("title"))
	}
	isSameScalar := old.Type == p.Type && slices.Equal(old.Options, p.Options)
	switch {
	case old.isRecord() && p.isRecord():
		e.editRecord(item, old.Children, p.Children)
	case p.isRecord():
		resetType(item, "object", was.nullable)
		e.editRecord(item, nil, p.Children)
	case !isSameScalar:
		e.editScalar(item, was.summary, p)
	}
}

func resetType(s *object, name string, nullable bool) {
	s.remove(valueKeywords...)
	if s.set("type", name); nullable {
		s.set("type", []any{name, "null"})
	}
}

// editScalar gives s, which was describes, the type and the options of p.
func (e *editor) editScalar(s *object, was summary, p Property) {
	name, options := p.jsonType(), typedOptions(p)
	if len(options) > 0 && kindOf(options[0]) == kindString {
		name = "string"
	}
	parts := e.parts(s)
	typed := slices.IndexFunc(parts, func(part *object) bool { return kindsOfType(part)&kindByName[name] != 0 })
	losesFractions := was.kinds == kindInteger && p.Type != doc.Number
	if typed < 0 || was.isUnion || was.kinds&^kindByName[name] != 0 || losesFractions || p.Type == Structured {
		resetType(s, name, was.nullable)
	} else {
		removeFromAll(parts, "format", "enum", "const")
		s = parts[typed]
	}
	if formats[string(p.Type)] == p.Type {
		s.set("format", string(p.Type))
	}
	if len(options) > 0 {
		if kindsOfType(s)&kindNull != 0 {
			options = append(options, nil)
		}
		s.set("enum", options)
	}
}

// typedOptions returns the options of p in the JSON type of p, or as strings if one of them does not have that type.
func typedOptions(p Property) (options []any) {
	for _, text := range p.Options {
		v, err := decode([]byte(text))
		if err != nil || kindOf(v)&kindByName[p.jsonType()]&^kindString == 0 {
			return anys(p.Options)
		}
		options = append(options, v)
	}
	return options
}

// forbidNull removes every way in which s allows null. An untyped value becomes a string.
func (e *editor) forbidNull(s *object) {
	isTyped := false
	for _, part := range e.parts(s) {
		isTyped = isTyped || part.hasAny("type", "enum", "const", "properties", "items")
		for _, key := range []string{"type", "enum", "anyOf", "oneOf"} {
			rest := slices.DeleteFunc(slices.Clone(part.list(key)), func(v any) bool {
				return v == nil || key == "type" && v == "null" || asObject(v).text("type") == "null"
			})
			if len(rest) > 0 {
				part.set(key, rest)
			}
		}
		if part.remove("nullable"); part.get("default") == nil {
			part.remove("default")
		}
	}
	if !isTyped || kindsOfType(s) == kindNull {
		s.set("type", "string")
	}
}

package jsonschema

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// Limits of a schema. All but MaxSize apply after references have been replaced by their definitions.
const (
	MaxSize         = 1 << 20 // bytes
	maxExpandedSize = 2 << 20 // bytes
	maxSubschemas   = 5000
	maxDefinitions  = 1000 // that are referred to
	maxDepth        = 64   // levels of subschemas
	maxSteps        = 150_000
)

// document is a schema in normal form: draft 2020-12 with only the keywords that describe or constrain a value.
// References and "allOf" are resolved, except that a recursive definition is referred to as "#/$defs/NAME".
// Subschemas may be shared, and must not be changed.
type document struct {
	root *object
	defs *object
	size int // bytes, as JSON
}

// normaliser brings one schema into normal form. It keeps the first error, and does no more work after it.
type normaliser struct {
	source  any
	targets map[*object]*target
	anchors map[string]*object // by "$id", or "#" and "$anchor"
	defs    *object
	steps   int
	depth   int
	err     error
}

// normalise parses a JSON Schema of draft 4 or later, or of OpenAPI 3.0. Errors: Invalid.
func normalise(data []byte) (document, error) {
	source, err := decode(data)
	if errors.Is(err, errTooDeep) {
		return document{}, problem("", err.Error()+": flatten it")
	} else if err != nil {
		return document{}, problem("", types.WithLine(data, err).Error())
	}
	n := &normaliser{source: source, targets: map[*object]*target{}, defs: newObject()}
	d := document{root: n.expand(source, "root", ""), defs: n.defs}
	d.root = d.dereference(d.root)
	whole := newObject("allOf", []any{d.root}, "$defs", d.defs)
	if n.steps = 0; n.err == nil {
		n.checkSize(whole, -1)
	}
	if n.err == nil {
		text, err := appendJSON(nil, whole, maxExpandedSize)
		if d.size = len(text); err != nil {
			n.fail("", "it is larger than %d MiB once its references are resolved: remove some properties or options", maxExpandedSize>>20)
		}
	}
	return d, n.err
}

// problem returns the error for the property at path, or for the whole schema if path is empty.
func problem(path, reason string) error {
	if path == "" {
		return doc.Errorf(doc.Invalid, "cannot import the JSON Schema: %s", reason)
	}
	return doc.Errorf(doc.Invalid, "cannot import property %s of the JSON Schema: %s", shorten(path, maxTitle), reason)
}

func (n *normaliser) fail(path, format string, args ...any) {
	if n.err == nil {
		n.err = problem(path, fmt.Sprintf(format, args...))
	}
}

// spend counts work that references can multiply, and reports whether to go on.
func (n *normaliser) spend(steps int) bool {
	if n.steps += steps; n.steps > maxSteps {
		n.failTooMany()
	}
	return n.err == nil
}

func (n *normaliser) failTooMany() {
	n.fail("", "it has more than %d subschemas once its references are resolved: remove some properties", maxSubschemas)
}

func (n *normaliser) failTooDeep() {
	n.fail("", "it is nested more than %d levels deep: flatten it", maxDepth)
}

func (n *normaliser) checkSize(s *object, depth int) {
	if n.steps++; n.steps > maxSubschemas {
		n.failTooMany()
	}
	if depth > maxDepth {
		n.failTooDeep()
	}
	for _, sub := range subschemas(s) {
		if n.err == nil {
			n.checkSize(sub, depth+1)
		}
	}
}

// The keywords that hold subschemas.
var (
	singleKeywords = []string{
		"items", "additionalProperties", "propertyNames", "contains", "not", "if", "then", "else",
		"unevaluatedProperties", "unevaluatedItems",
	}
	listKeywords = []string{"anyOf", "oneOf", "allOf", "prefixItems"}
	mapKeywords  = []string{"properties", "patternProperties", "dependentSchemas"}
)

// subschemas returns the schemas directly within s.
func subschemas(s *object) (out []*object) {
	for _, key := range s.names() {
		switch {
		case slices.Contains(singleKeywords, key) && s.child(key) != nil:
			out = append(out, s.child(key))
		case slices.Contains(listKeywords, key):
			out = append(out, objects(s.list(key))...)
		case slices.Contains(mapKeywords, key), key == "$defs":
			for _, name := range s.child(key).names() {
				out = append(out, s.child(key).child(name))
			}
		}
	}
	return out
}

func objects(list []any) []*object {
	out := make([]*object, len(list))
	for i := range list {
		out[i] = asObject(list[i])
	}
	return out
}

// schema returns the normal form of the subschema v. path locates v in error messages.
func (n *normaliser) schema(v any, path string) *object {
	source := asObject(v)
	n.depth++
	defer func() { n.depth-- }()
	switch {
	case n.depth > 4*maxDepth: // references count here, but not in the normal form
		n.failTooDeep()
	case v == false:
		return newObject("not", newObject())
	case v != true && source == nil:
		n.fail(path, `expected a schema such as {"type": "string"}`)
	}
	out := newObject()
	if !n.spend(1 + len(source.names())) {
		return out
	}
	source = modernise(source)
	for _, key := range source.names() {
		if value, ok := n.keyword(key, source.get(key), path); ok {
			out.set(key, value)
		}
	}
	if out = n.combine(out, source, path); source.get("nullable") == true {
		return withNull(out)
	}
	return out
}

// keyword returns the normal form of a keyword's value, or false if the keyword is dropped.
func (n *normaliser) keyword(key string, v any, path string) (any, bool) {
	list, isList := v.([]any)
	switch {
	case key == "type":
		return n.typeNames(v, path)
	case key == "required" && isList:
		return uniqueStrings(list), true
	case slices.Contains(singleKeywords, key):
		if _, isBool := v.(bool); isBool && (key == "additionalProperties" || key == "items") {
			return v, true
		}
		return n.schema(v, path+map[string]string{"items": "[]"}[key]), v != nil
	case slices.Contains(listKeywords, key) && isList:
		out := make([]any, len(list))
		for i := range list {
			out[i] = n.schema(list[i], path)
		}
		return out, len(out) > 0
	case slices.Contains(mapKeywords, key) && asObject(v) != nil:
		out := newObject()
		for _, name := range asObject(v).names() {
			out.set(name, n.schema(asObject(v).get(name), strings.TrimPrefix(shorten(path, maxTitle)+"."+name, ".")))
		}
		return out, true
	case key == "required", key == "enum" && !isList, slices.Contains(listKeywords, key), slices.Contains(mapKeywords, key):
		n.fail(path, "%q has an invalid value: check it against the JSON Schema specification", key)
	}
	return v, isValidKeyword(key, v)
}

// isValidKeyword reports whether key is a known keyword without subschemas, and v a value that it may have.
// "default" is not among them, because a default must never pass for a value of the document.
func isValidKeyword(key string, v any) bool {
	number, isNumber := v.(json.Number)
	_, isText := v.(string)
	list, isList := v.([]any)
	switch key {
	case "title", "description", "format", "pattern":
		return isText
	case "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf":
		digits, ok := decimal(number)
		return isNumber && ok && (key != "multipleOf" || digits[0] != '-' && strings.Trim(digits, "0.") != "")
	case "minLength", "maxLength", "minItems", "maxItems", "minProperties", "maxProperties", "minContains", "maxContains":
		count, err := number.Int64()
		return err == nil && count >= 0
	case "enum", "examples":
		return isList && len(list) > 0 && hasUsableNumbers(v)
	case "uniqueItems":
		return v == true
	}
	return key == "const" && hasUsableNumbers(v)
}

var typeNames = []string{"string", "number", "integer", "boolean", "object", "array", "null"}

func (n *normaliser) typeNames(v any, path string) (any, bool) {
	list, isList := v.([]any)
	if !isList {
		list = []any{v}
	}
	for _, name := range list {
		if text, _ := name.(string); !slices.Contains(typeNames, text) {
			n.fail(path, `"type" must be string, number, integer, boolean, object or array`)
		}
	}
	if list = uniqueStrings(list); len(list) == 1 {
		return list[0], true
	}
	return list, len(list) > 0
}

func uniqueStrings(list []any) []any {
	out, seen := []any{}, map[string]bool{}
	for _, v := range list {
		if s, ok := v.(string); ok && !seen[s] {
			out, seen[s] = append(out, s), true
		}
	}
	return out
}

// modernise returns s without null keywords, and with the tuples and exclusive limits of older drafts in today's form.
func modernise(s *object) *object {
	out := newObject()
	for _, key := range s.names() {
		_, isList := s.get(key).([]any)
		switch v := s.get(key); {
		case key == "items" && isList:
			if out.set("prefixItems", v); s.get("additionalItems") != nil {
				out.set("items", s.get("additionalItems"))
			}
		case key == "minimum" && s.get("exclusiveMinimum") == true:
			out.set("exclusiveMinimum", v)
		case key == "maximum" && s.get("exclusiveMaximum") == true:
			out.set("exclusiveMaximum", v)
		case !out.has(key) && (v != nil || key == "const"):
			out.set(key, v)
		}
	}
	return out
}

// withNull returns a schema that allows null and everything that s allows.
func withNull(s *object) *object {
	if describe(s).nullable {
		return s
	}
	out := newObject("anyOf", []any{s.without("title", "description"), newObject("type", "null")})
	for _, key := range []string{"title", "description"} {
		if s.has(key) {
			out.set(key, s.get(key))
		}
	}
	return out
}

package jsonschema

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
)

// kinds is a set of JSON types.
type kinds uint8

const (
	kindString kinds = 1 << iota
	kindInteger
	kindFraction
	kindBoolean
	kindObject
	kindArray
	kindNull

	kindNumber = kindInteger | kindFraction
	kindAny    = kindNull - 1 // all but null
)

var kindByName = map[string]kinds{
	"string": kindString, "integer": kindInteger, "number": kindNumber, "boolean": kindBoolean,
	"object": kindObject, "array": kindArray, "null": kindNull,
}

// kindsOfType returns the kinds that the keyword "type" of s names.
func kindsOfType(s *object) kinds {
	k := kindByName[s.text("type")]
	for _, v := range s.list("type") {
		name, _ := v.(string)
		k |= kindByName[name]
	}
	return k
}

func kindOf(v any) kinds {
	switch v := v.(type) {
	case string:
		return kindString
	case json.Number:
		if strings.ContainsAny(string(v), ".eE") {
			return kindFraction
		}
		return kindInteger
	case bool:
		return kindBoolean
	case *object:
		return kindObject
	case []any:
		return kindArray
	}
	return kindNull
}

// summary describes the values that a schema in normal form allows.
type summary struct {
	kinds    kinds // without null
	declared kinds // the part of kinds that the keyword "type" names
	nullable bool
	options  []any // all values but null, if the schema lists them
	// body holds the keywords of the schema and of its only branch that is not null.
	body *object
	// isUnion reports that several branches are not null.
	isUnion bool
}

// describe summarises a schema in normal form.
func describe(s *object) summary {
	union := objects(slices.Concat(s.list("anyOf"), s.list("oneOf")))
	if len(union) > 0 && len(s.child("properties").names()) == 0 {
		return describeUnion(s, union)
	}
	out := summary{body: s, declared: kindsOfType(s) &^ kindNull}
	k, options := kindsOfType(s), s.list("enum")
	if s.has("const") {
		options = []any{s.get("const")}
	}
	var listed kinds
	for _, option := range options {
		if listed |= kindOf(option); option != nil {
			out.options = append(out.options, option)
		}
	}
	switch {
	case k != 0 && listed != 0 && listed&kindNull == 0:
		k &^= kindNull
	case k != 0:
	case listed != 0:
		k = listed
	case s.hasAny("properties", "additionalProperties", "patternProperties", "$ref"):
		k = kindObject
	case s.hasAny("items", "prefixItems"):
		k = kindArray
	default:
		k = kindAny | kindNull
	}
	out.kinds, out.nullable = k&^kindNull, k&kindNull != 0
	return out
}

func describeUnion(s *object, union []*object) summary {
	own := s.without("anyOf", "oneOf")
	out, allListed := summary{body: own}, true
	var variants []summary
	for _, branch := range union {
		v := describe(branch)
		if out.nullable = out.nullable || v.nullable; v.kinds != 0 {
			variants = append(variants, v)
			out.kinds, out.declared = out.kinds|v.kinds, out.declared|v.declared
			out.options, allListed = append(out.options, v.options...), allListed && len(v.options) > 0
		}
	}
	if !allListed {
		out.options = nil
	}
	if k := kindsOfType(s); k != 0 {
		out.kinds, out.nullable = cmp.Or(out.kinds&k, k&^kindNull), out.nullable && k&kindNull != 0
	}
	if out.isUnion = len(variants) > 1; len(variants) == 1 {
		out.body, out.isUnion = variants[0].body.without(), variants[0].isUnion
		for _, key := range own.names() {
			out.body.set(key, own.get(key))
		}
	}
	return out
}

// isScalar reports whether a value fits into an ordinary field. So does the value of an untyped property, which is
// nearly always text.
func (s summary) isScalar() bool { return s.kinds&(kindObject|kindArray) == 0 || s.kinds == kindAny }

// isRecord reports whether the value is an object with a fixed set of properties.
func (s summary) isRecord() bool {
	return s.kinds == kindObject && !s.isUnion && !s.body.has("$ref") && len(s.body.child("properties").names()) > 0
}

// isList reports whether the value is an array with one schema for all items.
func (s summary) isList() bool {
	return s.kinds == kindArray && !s.isUnion && !s.body.hasAny("$ref", "prefixItems")
}

// isDictionary reports whether the value is an object whose keys are free.
func (s summary) isDictionary() bool {
	return s.kinds == kindObject && !s.isUnion && !s.body.hasAny("$ref", "required") && !s.isRecord()
}

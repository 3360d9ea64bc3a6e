package jsonschema

import (
	"cmp"
	"slices"
	"strings"
)

// form states how a type stores a part of a schema.
type form uint8

const (
	formScalar     form = iota // one field or column
	formRepeated               // a repeated field
	formStructured             // a field or column that holds JSON
	formTable
	formRecord // no field; its properties have their own
)

// node is a part of a schema with its place in a document type.
type node struct {
	summary
	form     form
	schema   *object // in normal form
	key      string  // the name of the property
	pointer  string  // relative to the row, within a table
	required bool
	// conditional reports that only a branch of the enclosing object defines the property.
	conditional bool
	// isRest reports that the node stands for the additional properties of the enclosing object.
	isRest   bool
	children []*node // of a record
	item     *node   // of a table or a repeated field
}

// layOut decides how the values of s are stored.
func layOut(s *object, pointer string, inRow bool) *node {
	n := &node{summary: describe(s), schema: s, pointer: pointer, form: formStructured}
	switch {
	case n.isScalar():
		n.form = formScalar
	case n.isRecord():
		n.form, n.children = formRecord, layOutProperties(n.body, pointer, inRow)
	case n.isList() && !inRow:
		switch item := layOut(cmp.Or(n.body.child("items"), newObject()), "", true); item.form {
		case formScalar:
			n.form, n.item = formRepeated, item
		case formRecord:
			n.form, n.item = formTable, item
		}
	}
	return n
}

func layOutProperties(record *object, pointer string, inRow bool) (out []*node) {
	required := map[any]bool{}
	for _, name := range record.list("required") {
		required[name] = true
	}
	own, conditional := record.child("properties"), newObject()
	collectConditional(record, conditional)
	for _, name := range slices.Concat(own.names(), conditional.without(own.names()...).names()) {
		s := cmp.Or(own.child(name), conditional.child(name))
		if allowsNothing(s) {
			continue
		}
		child := layOut(s, childPointer(pointer, name), inRow)
		child.key, child.required, child.conditional = name, required[name], !own.has(name)
		out = append(out, child)
	}
	if rest := restOf(record); rest != nil {
		out = append(out, &node{summary: describe(rest), schema: rest, form: formStructured, key: "other", pointer: pointer, isRest: true})
	}
	return out
}

// collectConditional adds to out the properties that the unions and conditions of an object define.
func collectConditional(s, out *object) {
	branches := objects(slices.Concat(s.list("anyOf"), s.list("oneOf"), s.list("allOf"), []any{s.get("then"), s.get("else")}))
	for _, branch := range slices.DeleteFunc(branches, func(b *object) bool { return b == nil }) {
		for _, name := range branch.child("properties").names() {
			property := branch.child("properties").child(name)
			if earlier := out.child(name); earlier != nil && !slices.Equal(encode(earlier), encode(property)) {
				property = newObject("anyOf", []any{earlier, property})
			}
			out.set(name, property)
		}
		collectConditional(branch, out)
	}
}

// restOf returns the schema of a dictionary with the additional properties of an object, or nil if the object does not
// describe any.
func restOf(record *object) *object {
	if len(record.child("additionalProperties").names()) == 0 && !record.has("patternProperties") ||
		allowsNothing(record.child("additionalProperties")) {
		return nil
	}
	names := strings.Join(record.child("properties").names(), ", ")
	rest := newObject("type", "object", "description", "Further properties besides "+names)
	for _, key := range []string{"patternProperties", "additionalProperties"} {
		if record.has(key) {
			rest.set(key, record.get(key))
		}
	}
	return rest
}

// leaves returns the nodes within n, or n itself, that have a field or column.
func (n *node) leaves() []*node { return n.appendLeaves(make([]*node, 0, len(n.children))) }

func (n *node) appendLeaves(out []*node) []*node {
	if n.form != formRecord {
		return append(out, n)
	}
	for _, child := range n.children {
		out = child.appendLeaves(out)
	}
	return out
}

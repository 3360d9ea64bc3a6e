package jsonschema

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// definitionReference matches a reference to a whole definition, as opposed to one to another property.
var definitionReference = regexp.MustCompile(`^#/(\$defs|definitions)/[^/]+$`)

// parts returns s and the subschemas that describe the same value: its branches and the definition that it refers to.
// They may be changed, because a definition that other properties share is first copied into s.
func (e *editor) parts(s *object) []*object {
	parts, followed := []*object{s}, map[string]bool{}
	for i := 0; i < len(parts); i++ {
		part := parts[i]
		for ref := part.text("$ref"); ref != "" && !followed[ref]; ref = part.text("$ref") {
			followed[ref] = true
			if own := asObject(e.current(ref)); own != nil && e.isOnlyUse(ref) {
				parts = append(parts, own)
				break
			}
			target, _ := e.original.lookup(ref)
			copied := cloneObject(target).without("title", "$id", "$anchor", "$schema", "$defs", "definitions")
			*part = *new(normaliser).merge(part.without("$ref"), copied)
		}
		branches := slices.Concat(part.list("allOf"), part.list("anyOf"), part.list("oneOf"))
		for _, branch := range objects(append(branches, part.get("then"), part.get("else"))) {
			if branch != nil {
				parts = append(parts, branch)
			}
		}
	}
	return parts
}

// items returns the schema of the items of the list s, which may be changed.
func (e *editor) items(s *object) *object {
	for _, part := range e.parts(s) {
		if items := part.child("items"); items != nil {
			return items
		}
	}
	s.set("items", newObject())
	return s.child("items")
}

// current returns the target of ref in the edited schema, or nil.
func (e *editor) current(ref string) any {
	target, _ := (&normaliser{source: e.root}).lookup(ref)
	return target
}

func (e *editor) isOnlyUse(ref string) bool {
	uses := 0
	walkReferences(e.root, func(s *object) {
		if s.text("$ref") == ref {
			uses++
		}
	})
	return uses == 1 && definitionReference.MatchString(ref)
}

// preserveTargets redirects each reference in v to a property that was edited, as Zod writes them, to a new definition
// with the former content. moved maps the references that were redirected to their replacements.
func (e *editor) preserveTargets(v any, moved map[string]string) {
	walkReferences(v, func(s *object) {
		ref := s.text("$ref")
		former, ok := e.original.lookup(ref)
		if !ok || !strings.HasPrefix(ref, "#/") || definitionReference.MatchString(ref) {
			return
		}
		if moved[ref] == "" && !bytes.Equal(encode(former), encode(e.current(ref))) {
			definition := cloneObject(former)
			moved[ref] = e.define("shared", definition)
			e.preserveTargets(definition, moved)
		}
		s.set("$ref", cmp.Or(moved[ref], ref))
	})
}

// addDefinitions adds the recursive definitions that s, a copy of a subschema in normal form, refers to.
func (e *editor) addDefinitions(s *object) {
	added := map[string]string{}
	var redirect func(*object)
	redirect = func(s *object) {
		name := strings.TrimPrefix(s.text("$ref"), defsPrefix)
		if added[name] == "" {
			definition := cloneObject(e.recursive.get(name))
			added[name] = e.define(name, definition)
			walkReferences(definition, redirect)
		}
		s.set("$ref", added[name])
	}
	walkReferences(s, redirect)
}

// define adds a definition, and returns the reference to it.
func (e *editor) define(name string, definition *object) string {
	defs := cmp.Or(e.root.child("$defs"), newObject())
	name = freeName(name, defs.has)
	defs.set(name, definition)
	e.root.set("$defs", defs)
	return defsPrefix + name
}

// walkReferences calls visit for each object in v that has a reference.
func walkReferences(v any, visit func(*object)) {
	list, _ := v.([]any)
	for _, item := range list {
		walkReferences(item, visit)
	}
	s := asObject(v)
	for _, key := range s.names() {
		walkReferences(s.get(key), visit)
	}
	if s.text("$ref") != "" {
		visit(s)
	}
}

// cloneObject returns a deep copy of v, or an empty object if v is not an object.
func cloneObject(v any) *object {
	copied, _ := decode(encode(v)) // v was decoded from JSON
	return cmp.Or(asObject(copied), newObject())
}

func (o *object) remove(keys ...string) { *o = *o.without(keys...) }

func removeFromAll(parts []*object, keys ...string) {
	for _, part := range parts {
		part.remove(keys...)
	}
}

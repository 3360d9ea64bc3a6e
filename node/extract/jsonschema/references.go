package jsonschema

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/types"
)

const defsPrefix = "#/$defs/"

// target is a subschema that a reference points to.
type target struct {
	normal *object // nil while it is being normalised
	name   string  // in "$defs"; set if the subschema is recursive
}

// expand returns the normal form of a referenced subschema, or a reference to it if it is recursive.
func (n *normaliser) expand(v any, name, path string) *object {
	source := asObject(v)
	if source == nil {
		return n.schema(v, path)
	}
	t := n.targets[source]
	switch {
	case t == nil && len(n.targets) > maxDefinitions:
		n.fail("", "it uses more than %d definitions: remove some properties", maxDefinitions)
		return newObject()
	case t == nil:
		t = &target{}
		n.targets[source] = t
		if t.normal = n.schema(source, path); t.name != "" {
			n.defs.set(t.name, t.normal)
		}
		if t.name != "" && t.normal.text("$ref") == defsPrefix+t.name {
			n.fail(path, "a reference leads only to itself: define its target")
		}
	case t.normal == nil && t.name == "":
		t.name = freeName(cmp.Or(types.NameOf(name), "root"), n.defs.has)
		n.defs.set(t.name, newObject())
	}
	if t.name != "" {
		return newObject("$ref", defsPrefix+t.name)
	}
	return t.normal
}

// freeName returns name, with a number added if it is taken.
func freeName(name string, taken func(string) bool) string {
	free := name
	for i := 2; taken(free); i++ {
		suffix := "_" + strconv.Itoa(i)
		free = name[:min(len(name), maxName-len(suffix))] + suffix
	}
	return free
}

// follow returns the normal form of the subschema that ref points to. Nothing is ever fetched.
func (n *normaliser) follow(ref, path string) *object {
	v, ok := n.lookup(ref)
	if !ok {
		n.fail(path, `the reference %q is not in this file: copy its definition to "$defs"`, shorten(ref, maxTitle))
		return newObject()
	}
	s := n.expand(v, ref[strings.LastIndex(ref, "/")+1:], path)
	if path != "" {
		return s.without("title") // the name of a class, not of the property
	}
	return s
}

func (n *normaliser) lookup(ref string) (any, bool) {
	base, fragment, _ := strings.Cut(ref, "#")
	pointer, err := url.PathUnescape(fragment)
	if err != nil {
		pointer = fragment // Zod 3 does not escape a % in a name
	}
	v := n.source
	if base != "" {
		v = n.anchor(base)
	}
	if pointer != "" && pointer[0] != '/' {
		v, pointer = n.anchor("#"+pointer), ""
	}
	for _, step := range strings.Split(pointer, "/")[1:] {
		list, _ := v.([]any)
		if i, err := strconv.Atoi(step); err == nil && i >= 0 && i < len(list) {
			v = list[i]
		} else {
			v = asObject(v).get(pointerUnescaper.Replace(step))
		}
	}
	return v, v != nil
}

// anchor returns the subschema with the given "$id", or with the "$anchor" that follows a "#", or nil.
func (n *normaliser) anchor(name string) any {
	if n.anchors == nil {
		n.anchors = map[string]*object{}
		n.collectAnchors(n.source)
	}
	if s := n.anchors[name]; s != nil {
		return s
	}
	return nil
}

func (n *normaliser) collectAnchors(v any) {
	list, _ := v.([]any)
	for _, item := range list {
		n.collectAnchors(item)
	}
	s := asObject(v)
	for _, key := range s.names() {
		switch name := s.text(key); {
		case name != "" && key == "$id":
			n.anchors[strings.TrimSuffix(name, "#")] = s
		case name != "" && (key == "$anchor" || key == "$dynamicAnchor"):
			n.anchors["#"+name] = s
		default:
			n.collectAnchors(s.get(key))
		}
	}
}

// combine merges into s the target of the reference in source, the parts of "allOf", and the only branch of a union.
func (n *normaliser) combine(s, source *object, path string) *object {
	parts := objects(s.list("allOf"))
	if ref := cmp.Or(source.text("$ref"), source.text("$dynamicRef")); ref != "" {
		parts = append(parts, n.follow(ref, path))
	}
	s = s.without("allOf")
	for _, key := range []string{"anyOf", "oneOf"} {
		if branches := n.branches(s.list(key), key); len(branches) == 1 {
			s, parts = s.without(key), append(parts, asObject(branches[0]))
		} else if len(branches) > 1 {
			s.set(key, branches)
		}
	}
	for _, part := range parts {
		s = n.merge(s, part)
	}
	return s
}

// branches returns the branches of a union without those that allow nothing, which is how Zod 3 writes "optional".
// The branches of a directly nested union take its place.
func (n *normaliser) branches(union []any, key string) (out []any) {
	for _, branch := range objects(union) {
		switch {
		case !n.spend(1 + len(branch.list(key))):
		case len(branch.names()) == 1 && branch.has(key):
			out = append(out, branch.list(key)...)
		case !allowsNothing(branch):
			out = append(out, branch)
		}
	}
	return out
}

func allowsNothing(s *object) bool { return s.has("not") && len(s.child("not").names()) == 0 }

// merge returns the schema of the values that match both a and b. Their properties are joined, as the author of an
// intersection intends even if both forbid additional properties. The annotations of a take precedence.
func (n *normaliser) merge(a, b *object) *object {
	out, rest := a.without(), newObject()
	for _, key := range b.names() {
		switch v := b.get(key); {
		case !n.spend(1):
		case !a.has(key):
			out.set(key, v)
		case key == "properties":
			out.set(key, n.mergeProperties(a.child(key), b.child(key)))
		case key == "items" && a.child(key) != nil && b.child(key) != nil:
			out.set(key, n.merge(a.child(key), b.child(key)))
		case (key == "required" || key == "allOf") && n.spend(len(a.list(key))+len(b.list(key))):
			if out.set(key, slices.Concat(a.list(key), b.list(key))); key == "required" {
				out.set(key, uniqueStrings(out.list(key)))
			}
		case key == "type" && len(commonTypes(a, b)) > 0:
			out.set(key, commonTypes(a, b))
		case key == "if" || key == "then" || key == "else":
		case !slices.Contains([]string{"title", "description", "examples", "format", "additionalProperties"}, key):
			rest.set(key, v)
		}
	}
	if a.has("if") && b.has("if") { // the keywords of a condition belong together
		out = separateCondition(out, a, b, rest)
	}
	if len(rest.names()) > 0 {
		out.set("allOf", slices.Concat(out.list("allOf"), []any{rest}))
	}
	return out
}

// separateCondition moves the condition of b to rest, and returns merged with only the condition of a.
func separateCondition(merged, a, b, rest *object) *object {
	for _, key := range []string{"if", "then", "else"} {
		if b.has(key) {
			rest.set(key, b.get(key))
		}
		if !a.has(key) {
			merged = merged.without(key)
		}
	}
	return merged
}

func (n *normaliser) mergeProperties(a, b *object) *object {
	if !n.spend(len(a.names()) + len(b.names())) {
		return a
	}
	out := a.without()
	for _, name := range b.names() {
		if a.has(name) {
			out.set(name, n.merge(b.child(name), a.child(name))) // the later part refines the earlier
		} else {
			out.set(name, b.get(name))
		}
	}
	return out
}

// commonTypes returns the names of the types that both schemas allow.
func commonTypes(a, b *object) (out []any) {
	x, y := kindsOfType(a), kindsOfType(b)
	for _, name := range typeNames {
		if k := kindByName[name]; x&k == k && y&k == k && (name != "integer" || x&y&kindFraction == 0) {
			out = append(out, name)
		}
	}
	return out
}

// dereference returns the definition that s refers to, with the annotations of s, or s if it is no reference.
func (d document) dereference(s *object) *object {
	for range len(d.defs.names()) {
		if !s.has("$ref") {
			break
		}
		s = new(normaliser).merge(s.without("$ref"), d.defs.child(strings.TrimPrefix(s.text("$ref"), defsPrefix)))
	}
	return s
}

// standalone returns s, a subschema of d, with the definitions that it needs.
func (d document) standalone(s *object) *object {
	defs := newObject()
	var collect func(*object)
	collect = func(s *object) {
		if name, ok := strings.CutPrefix(s.text("$ref"), defsPrefix); ok && !defs.has(name) {
			defs.set(name, d.defs.get(name))
			collect(d.defs.child(name))
		}
		for _, sub := range subschemas(s) {
			collect(sub)
		}
	}
	if collect(s); len(defs.names()) > 0 {
		s = s.without()
		s.set("$defs", defs)
	}
	return s
}

// shorten returns text, cut to at most limit characters.
func shorten(text string, limit int) string {
	if len(text) <= limit || len([]rune(text[:min(len(text), 4*limit+4)])) <= limit {
		return text
	}
	return fmt.Sprintf("%.*s…", limit-1, text)
}

package pdffile

import (
	"bytes"
	"context"
	"maps"
	"slices"
)

// maxPrunedBytes limits the content of one page, form, pattern or font whose resources are pruned.
const maxPrunedBytes = 64 << 20

// resourceKinds are the kinds of resources that can hold content.
var resourceKinds = []Name{"XObject", "Pattern", "Font", "Shading", "ExtGState"}

// Prune returns a copy of some pages, as PDFium writes it, without the resources that the pages do not use. pruned is nil
// if the pages use every image, form and pattern. The IDs of documents derive from the result, which must therefore not change.
func Prune(ctx context.Context, data []byte) (pruned []byte, err error) {
	f, err := Parse(data)
	if err != nil {
		return nil, err
	}
	if changed, err := f.PruneResources(ctx); err != nil || !changed {
		return nil, err
	}
	var out bytes.Buffer
	if err := NewWriter(&out).Close(f.Trailer["Root"], f.Trailer["Info"]); err != nil {
		return nil, err
	}
	return out.Bytes(), f.Err()
}

// PruneResources removes the unused resources of every page, form, annotation, pattern and font of a file that was split
// from a batch, because the pages of a batch may share all their images. It reports whether the file lost an image, form or pattern.
func (f *File) PruneResources(ctx context.Context) (changed bool, err error) {
	return pruneResources(ctx, f.Trailer["Root"], removeStaleLinks)
}

// pruneResources removes the unused resources of all objects that root refers to. It first passes each dictionary to prepare.
func pruneResources(ctx context.Context, root Object, prepare func(Dict)) (changed bool, err error) {
	seen := map[Ref]bool{}
	var graphics Array // used or not
	for pending := (Array{root}); len(pending) > 0 && ctx.Err() == nil; {
		o := pending[len(pending)-1]
		pending = pending[:len(pending)-1]
		if ref, ok := o.(Ref); ok {
			if seen[ref] {
				continue
			}
			seen[ref] = true
		}
		dict, _ := splitContent(o)
		prepare(dict)
		resources := As[Dict](dict["Resources"])
		if own := slices.Concat(sortedValues(resources["XObject"]), sortedValues(resources["Pattern"])); len(own) > 0 {
			named, err := findUsedNames(o, resources)
			if err != nil {
				return false, err
			}
			dict["Resources"], graphics = SelectResources(resources, named), append(graphics, own...)
		}
		pending = append(append(pending, As[Array](o)...), sortedValues(dict)...)
	}
	return slices.ContainsFunc(graphics, func(o Object) bool { ref, ok := o.(Ref); return ok && !seen[ref] }), context.Cause(ctx)
}

// removeStaleLinks removes the references that PDFium does not renumber when it copies a page, such as the parent of an
// annotation. In the copy, they refer to arbitrary objects, which may be the images of other pages.
func removeStaleLinks(dict Dict) {
	if kind := As[Name](dict["Type"]); kind == "Page" || kind == "Pages" {
		return
	}
	for _, key := range []Name{"Parent", "Prev", "First"} {
		if _, isRef := dict[key].(Ref); isRef {
			delete(dict, key)
		}
	}
}

// sortedValues returns the values of a dictionary in the order of their keys.
func sortedValues(o Object) (values Array) {
	dict := As[Dict](o)
	for _, key := range slices.Sorted(maps.Keys(dict)) {
		values = append(values, dict[key])
	}
	return values
}

// splitContent returns the dictionary and the content streams of a page, form, pattern or Type 3 font.
func splitContent(o Object) (dict Dict, contents Array) {
	if s := As[*Stream](o); s != nil {
		return s.Dict, Array{s}
	}
	dict = As[Dict](o)
	return dict, slices.Concat(List(dict["Contents"]), sortedValues(dict["CharProcs"]))
}

// nameSearch collects the names of the resources that a page, form, pattern or font uses.
type nameSearch struct {
	resources Dict
	used      map[Name]bool
	seen      map[*Stream]bool
	pending   Array // forms, patterns and fonts
	budget    int
}

// findUsedNames returns the names of the resources that owner uses. As in PDF viewers, the forms, fonts and annotations of
// owner use these resources too, for the names that they do not define.
func findUsedNames(owner Object, resources Dict) (map[Name]bool, error) {
	s := nameSearch{resources, map[Name]bool{}, map[*Stream]bool{}, listAppearances(owner), maxPrunedBytes}
	_, contents := splitContent(owner)
	err := s.search(contents, nil)
	for ; len(s.pending) > 0 && err == nil; s.pending = s.pending[1:] {
		if dict, contents := splitContent(s.pending[0]); As[Name](dict["Subtype"]) != "Image" && dict["ShadingType"] == nil {
			err = s.search(contents, As[Dict](dict["Resources"]))
		}
	}
	return s.used, err
}

// search records the names in those streams of contents that it has not searched before. local are their own resources.
func (s *nameSearch) search(contents Array, local Dict) error {
	contents = slices.DeleteFunc(contents, func(o Object) bool { return s.seen[As[*Stream](o)] })
	for _, o := range contents {
		s.seen[As[*Stream](o)] = true
	}
	visited := map[Name]bool{}
	return visitNames(contents, &s.budget, func(name Name) {
		for _, kind := range resourceKinds {
			entry := As[Dict](local[kind])[name]
			if inherited := As[Dict](s.resources[kind])[name]; entry == nil && inherited != nil {
				entry, s.used[name] = inherited, true
			}
			if entry != nil && !visited[name] {
				s.pending = append(s.pending, entry, As[Dict](As[Dict](entry)["SMask"])["G"]) // a graphics state may paint a form as a mask
			}
		}
		visited[name] = true
	})
}

// listAppearances returns the appearance streams of the annotations of a page.
func listAppearances(page Object) (streams Array) {
	for _, annotation := range As[Array](As[Dict](page)["Annots"]) {
		for _, appearance := range sortedValues(As[Dict](annotation)["AP"]) {
			streams = append(append(streams, appearance), sortedValues(appearance)...) // a stream, or one for each state
		}
	}
	return streams
}

// SelectResources returns a copy of resources with only the named images, forms, patterns, fonts, shadings and graphics states.
func SelectResources(resources Dict, named map[Name]bool) Dict {
	used := Dict{}
	maps.Copy(used, resources)
	delete(used, "ProcSet")
	for _, kind := range resourceKinds {
		all, entries := As[Dict](resources[kind]), Dict{}
		for name := range named {
			if all[name] != nil {
				entries[name] = all[name]
			}
		}
		if delete(used, kind); len(entries) > 0 {
			used[kind] = entries
		}
	}
	return used
}

package rendition

import (
	"context"
	"maps"
	"slices"

	pdf "github.com/recto-edge/recto/node/export/rendition/pdffile"
)

// maxPrunedBytes limits the content of one page, form, pattern or font whose resources are pruned.
const maxPrunedBytes = 64 << 20

// resourceKinds are the kinds of resources that can hold content.
var resourceKinds = []pdf.Name{"XObject", "Pattern", "Font", "Shading", "ExtGState"}

// pruneResources removes the unused resources of every page, form, annotation, pattern and font below root, because the
// pages of a batch may share all their images. It reports whether an image, form or pattern was removed.
func pruneResources(ctx context.Context, root pdf.Object) (changed bool, err error) {
	seen := map[pdf.Ref]bool{}
	for pending := (pdf.Array{root}); len(pending) > 0 && ctx.Err() == nil; {
		o := pending[len(pending)-1]
		pending = pending[:len(pending)-1]
		if ref, ok := o.(pdf.Ref); ok {
			if seen[ref] {
				continue
			}
			seen[ref] = true
		}
		dict, contents := splitContent(o)
		if resources := pdf.As[pdf.Dict](dict["Resources"]); countGraphics(resources) > 0 {
			named, err := findUsedNames(contents, resources)
			if err != nil {
				return false, err
			}
			used := selectResources(resources, named)
			dict["Resources"], changed = used, changed || countGraphics(used) < countGraphics(resources)
		}
		pending = slices.AppendSeq(append(pending, pdf.As[pdf.Array](o)...), maps.Values(dict))
	}
	return changed, context.Cause(ctx)
}

func countGraphics(resources pdf.Dict) int {
	return len(pdf.As[pdf.Dict](resources["XObject"])) + len(pdf.As[pdf.Dict](resources["Pattern"]))
}

// splitContent returns the dictionary and the content streams of a page, form, pattern or Type 3 font.
func splitContent(o pdf.Object) (dict pdf.Dict, contents pdf.Array) {
	if s := pdf.As[*pdf.Stream](o); s != nil {
		return s.Dict, pdf.Array{s}
	}
	dict = pdf.As[pdf.Dict](o)
	return dict, slices.AppendSeq(slices.Clone(pdf.List(dict["Contents"])), maps.Values(pdf.As[pdf.Dict](dict["CharProcs"])))
}

// findUsedNames returns the names of the resources that contents use, also through forms and fonts that inherit resources.
func findUsedNames(contents pdf.Array, resources pdf.Dict) (named map[pdf.Name]bool, err error) {
	named = map[pdf.Name]bool{}
	for budget := maxPrunedBytes; len(contents) > 0 && err == nil; {
		var heirs pdf.Array
		err = pdf.VisitNames(contents, &budget, func(name pdf.Name) {
			if named[name] {
				return
			}
			for _, kind := range resourceKinds {
				if entry := pdf.As[pdf.Dict](resources[kind])[name]; entry != nil {
					named[name] = true
					if dict, inner := splitContent(entry); dict["Resources"] == nil && pdf.As[pdf.Name](dict["Subtype"]) != "Image" && kind != "Shading" {
						heirs = append(heirs, inner...)
					}
				}
			}
		})
		contents = heirs
	}
	return named, err
}

// selectResources returns a copy of resources with only the named entries of resourceKinds.
func selectResources(resources pdf.Dict, named map[pdf.Name]bool) pdf.Dict {
	used := withEntry(resources, "ProcSet", nil)
	for _, kind := range resourceKinds {
		all, entries := pdf.As[pdf.Dict](resources[kind]), pdf.Dict{}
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

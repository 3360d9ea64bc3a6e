package pageedit

import (
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Assemblies returns the sources and omitted pages of each document of anchor.Cut. files holds the anchor and its
// sources, each with a result.
//
// An omitted page belongs to the documents with the nearest pages before and after it in its file, because it may have
// been part of either. Pages with content that the Cut does not mention were erased, and belong to no document.
func Assemblies(anchor doc.Record, files map[doc.ID]doc.Record) []doc.Assembly {
	out, owners := make([]doc.Assembly, len(anchor.Cut.Documents)), map[doc.PageRef]int{}
	for i, d := range anchor.Cut.Documents {
		out[i] = doc.Assembly{Sources: d.Refs(anchor.ID), By: anchor.Cut.By}
		for _, p := range out[i].Sources {
			owners[p] = i
		}
	}
	dropped := map[doc.PageRef]bool{}
	for _, p := range anchor.Cut.Omit {
		dropped[p] = true
	}
	for _, id := range slices.Sorted(maps.Keys(files)) {
		for _, p := range AllPages(files[id]) {
			role := files[id].Result.EntryOfPage(p.Page).Role
			if _, isKept := owners[p]; isKept || HasContent(role) && !dropped[p] {
				continue
			}
			for _, i := range neighbours(files[id], p.Page, owners, len(out)) {
				out[i].Omitted = append(out[i].Omitted, doc.OmittedPage{PageRef: p, Role: role})
			}
		}
	}
	return out
}

// neighbours returns the indexes of the documents that have the nearest pages on each side of a page of file. It looks
// beyond a separator sheet only if it must, and returns all count documents if none has a page of file.
func neighbours(file doc.Record, page int, owners map[doc.PageRef]int, count int) (indexes []int) {
	for _, stopsAtSeparator := range []bool{true, false} {
		for _, step := range []int{-1, 1} {
			for n := page + step; n >= 1 && n <= file.Result.Pages; n += step {
				if i, ok := owners[doc.PageRef{Document: file.ID, Page: n}]; ok {
					indexes = append(indexes, i)
					break
				}
				if stopsAtSeparator && file.Result.EntryOfPage(n).Role == doc.PageSeparator {
					break
				}
			}
		}
		if len(indexes) > 0 {
			return slices.Compact(indexes)
		}
	}
	for i := range count {
		indexes = append(indexes, i)
	}
	return indexes
}

// Without returns r without its references to the pages of the documents for which isHidden returns true. A hidden page
// keeps its position, as the zero PageRef or as page 0.
func Without(r doc.Record, isHidden func(doc.ID) bool) doc.Record {
	known := map[doc.ID]bool{"": false, r.ID: false}
	hides := func(id doc.ID) bool {
		if _, ok := known[id]; !ok {
			known[id] = isHidden(id)
		}
		return known[id]
	}
	if hides(r.ReplacedBy) {
		r.ReplacedBy = ""
	}
	if r.Assembly != nil {
		a := *r.Assembly
		a.Sources = slices.Clone(a.Sources)
		for i, p := range a.Sources {
			if hides(p.Document) {
				a.Sources[i] = doc.PageRef{}
			}
		}
		a.Omitted = slices.DeleteFunc(slices.Clone(a.Omitted), func(p doc.OmittedPage) bool { return hides(p.Document) })
		a.Inherited = slices.Clone(a.Inherited)
		for i, h := range a.Inherited {
			if h.Code == doc.HoldUnspecified && (h.Quote == "" || hides(doc.ID(h.Quote))) { // it may have a source's ID and type
				a.Inherited[i].Quote, a.Inherited[i].FormerType = "", ""
			}
		}
		r.Assembly = &a
	}
	if r.Cut != nil {
		omit := slices.DeleteFunc(slices.Clone(r.Cut.Omit), func(p doc.PageRef) bool { return hides(p.Document) })
		r.Cut = &doc.Cut{Documents: withoutPages(r.Cut.Documents, hides), By: r.Cut.By, Omit: omit}
	}
	if r.Result != nil && r.Result.Split != nil && len(r.Result.Split.Documents) > 0 {
		result, split := *r.Result, *r.Result.Split
		split.Documents = withoutPages(split.Documents, hides)
		result.Split, r.Result = &split, &result
	}
	return r
}

// withoutPages returns a copy of documents in which the pages of hidden documents are page 0 of no document.
func withoutPages(documents []doc.SplitDocument, isHidden func(doc.ID) bool) []doc.SplitDocument {
	documents = slices.Clone(documents)
	for i, d := range documents {
		d.Pages, d.From = slices.Clone(d.Pages), slices.Clone(d.From)
		for k, id := range d.From {
			if isHidden(id) {
				d.Pages[k], d.From[k] = 0, ""
			}
		}
		documents[i] = d
	}
	return documents
}

package lineage

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// Family answers several questions about related documents, and reads each of their records only once. It does not notice
// later changes, so it must be discarded after any but an erasure. It is not safe for concurrent use.
type Family struct{ graph *graph }

// NewFamily returns a Family that has read nothing yet.
func NewFamily(records Records) *Family { return &Family{newGraph(records)} }

// Has reports whether f has read the document id.
func (f *Family) Has(id doc.ID) bool { return f.graph.exists(id) }

// Heirs are the documents that have, or once had, the content of a container or a replaced document.
type Heirs struct {
	Current []doc.Record // those whose values count
	Former  []doc.Record // other containers and replaced documents
	Erased  []doc.Record // tombstones
}

// Heirs returns the heirs of the container or replaced document id, each list in the order of IDs. A replaced document
// whose pages were all dropped has the heirs of the file that was edited. Errors: Unavailable.
func (f *Family) Heirs(ctx context.Context, id doc.ID) (out Heirs, err error) {
	ctx, g := accessscope.Unrestricted(ctx), f.graph
	found := map[doc.ID]bool{}
	if err := g.addHeirs(ctx, id, found); err != nil {
		return out, err
	}
	if r := g.loaded[id]; lifecycle.IsReplaced(r) {
		anchor := cmp.Or(r.ReplacedBy, r.Parent)
		hasHeirs := slices.ContainsFunc(slices.Collect(maps.Keys(found)), func(id doc.ID) bool {
			return g.isErased(id) || g.exists(id) && lifecycle.IsCurrent(g.loaded[id])
		})
		if anchor != "" && !hasHeirs {
			if err := g.addHeirs(ctx, anchor, found); err != nil {
				return out, err
			}
		}
	}
	for _, heir := range slices.Sorted(maps.Keys(found)) {
		switch r := g.loaded[heir]; {
		case heir == id:
		case !g.exists(heir): // a part that has yet to reach the index
			out.Current = append(out.Current, doc.First(doc.Arrival{ID: heir, ReceivedAt: g.loaded[id].ReceivedAt}))
		case lifecycle.IsErased(r):
			out.Erased = append(out.Erased, r)
		case lifecycle.IsCurrent(r):
			out.Current = append(out.Current, r)
		default:
			out.Former = append(out.Former, r)
		}
	}
	return out, nil
}

// addHeirs adds to found the documents with a copy of any page of the document id, or of a file within it.
//
// Nothing shows which pages an erased part of an erased file had. Such a part counts as having all of them, because a
// stored document may have been made from it.
func (g *graph) addHeirs(ctx context.Context, id doc.ID, found map[doc.ID]bool) error {
	for queue, queued := []doc.ID{id}, map[doc.ID]bool{id: true}; len(queue) > 0; queue = queue[1:] {
		pages, err := g.content(ctx, queue[0], g.expand)
		if err != nil {
			return err
		}
		copies, err := g.copies(ctx, pages)
		if err != nil {
			return err
		}
		for p := range copies {
			isNew := !found[p.Document]
			if found[p.Document] = true; !isNew || !g.isErased(p.Document) {
				continue
			}
			for _, part := range g.erasedParts[p.Document] {
				if !queued[part] {
					queued[part], queue = true, append(queue, part)
				}
			}
		}
	}
	return nil
}

// Links returns the documents whose family changes with the revision r.
func Links(r doc.Record) []doc.ID {
	ids := append([]doc.ID{r.ID, r.Parent, r.ReplacedBy}, r.Children...)
	if r.Assembly != nil {
		for _, page := range r.Assembly.Sources {
			ids = append(ids, page.Document)
		}
	}
	return slices.DeleteFunc(ids, func(id doc.ID) bool { return id == "" })
}

// HasAskedFor reports whether f has read the document id, or has found that it is missing.
func (f *Family) HasAskedFor(id doc.ID) bool {
	_, ok := f.graph.loaded[id]
	return ok
}

// NoteErasure replaces a document that f has read with its tombstone. f still knows which pages the document had.
func (f *Family) NoteErasure(tombstone doc.Record) {
	g, id := f.graph, tombstone.ID
	if !f.HasAskedFor(id) || g.isErased(id) {
		return
	}
	if g.loaded[id] = tombstone; tombstone.Parent != "" {
		g.erasedParts[tombstone.Parent] = append(g.erasedParts[tombstone.Parent], id)
	}
}

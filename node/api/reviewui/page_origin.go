package reviewui

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// batchChannel is the channel of documents that were made from the pages of another file.
const batchChannel = "batch"

// addPageOrigin adds to view where the pages of rec came from or went, as far as the caller may see the other documents.
func (h Handlers) addPageOrigin(r *api.Request, view *ui.Review, rec doc.Record) {
	known := map[doc.ID]doc.Record{}
	lookup := func(id doc.ID) (doc.Record, bool) {
		other, ok := known[id]
		if !ok {
			var err error
			if other, _, err = h.visibleDocument(r, id); err != nil {
				r.LogWarning("sources of a document", err)
			}
			known[id] = other
		}
		return other, hasPages(other)
	}
	origin := &view.Origin
	var anchorID doc.ID
	switch {
	case rec.Replaced:
		anchorID = cmp.Or(rec.ReplacedBy, rec.Parent)
		if anchor, ok := lookup(anchorID); ok {
			origin.Successors = successorsOf(rec, anchor, lookup)
		}
	case rec.Assembly != nil && rec.State != doc.StateErased:
		origin.Sources, origin.Dropped = groupBySource(rec.Assembly.Sources, lookup), droppedPages(*rec.Assembly, lookup)
		if rec.Assembly.By != "" {
			anchorID, origin.EditedBy = rec.Parent, h.displayName(rec.Assembly.By)
		}
	case isArranged(rec) && rec.Cut != nil:
		anchorID, origin.EditedBy = rec.ID, h.displayName(rec.Cut.By)
	}
	if anchor, ok := lookup(anchorID); ok && anchor.Cut != nil && anchor.State.Settled() && r.Principal().May(auth.Review) {
		origin.UndoID, origin.UndoRevision = string(anchor.ID), anchor.Revision
	}
}

// successorsOf returns the documents of anchor that have pages of the replaced document rec, or else anchor itself.
func successorsOf(rec, anchor doc.Record, lookup func(doc.ID) (doc.Record, bool)) []ui.Link {
	isOwn := func(ref doc.PageRef) bool {
		return ref.Document == rec.ID || rec.Assembly != nil && slices.Contains(rec.Assembly.Sources, ref)
	}
	var links []ui.Link
	if isArranged(anchor) && len(anchor.Children) == len(anchor.Result.Split.Documents) {
		for i, d := range anchor.Result.Split.Documents {
			if !slices.ContainsFunc(d.Refs(anchor.ID), isOwn) || len(links) == maxChildren {
				continue
			}
			if child, ok := lookup(anchor.Children[i]); ok {
				links = append(links, ui.Link{ID: string(child.ID), Name: child.Name})
			}
		}
	}
	if len(links) == 0 {
		return []ui.Link{{ID: string(anchor.ID), Name: anchor.Name}}
	}
	return links
}

// groupBySource groups refs by document. The pages of all documents that the caller cannot see form one group without an ID.
func groupBySource(refs []doc.PageRef, lookup func(doc.ID) (doc.Record, bool)) []ui.SourcePages {
	var out []ui.SourcePages
	for _, ref := range refs {
		var group ui.SourcePages
		if source, ok := lookup(ref.Document); ok {
			group.ID, group.Name = string(source.ID), source.Name
		}
		i := slices.IndexFunc(out, func(g ui.SourcePages) bool { return g.ID == group.ID })
		if i < 0 {
			i, out = len(out), append(out, group)
		}
		out[i].Pages = append(out[i].Pages, ref.Page)
	}
	return out
}

// droppedPages returns the dropped pages that have anything on them, by document.
func droppedPages(assembly doc.Assembly, lookup func(doc.ID) (doc.Record, bool)) []ui.SourcePages {
	var refs []doc.PageRef
	for _, page := range assembly.Omitted {
		if page.Role != doc.PageBlank && page.Role != doc.PageSeparator {
			refs = append(refs, page.PageRef)
		}
	}
	return groupBySource(refs, lookup)
}

// pageEditEvent names the edit of pages that the revision rec stores.
func pageEditEvent(rec doc.Record) ui.Event {
	if rec.Cut == nil {
		return ui.Event{Key: "pages_restored"}
	}
	var refs []doc.PageRef
	for _, d := range rec.Cut.Documents {
		refs = append(refs, d.Refs(rec.ID)...)
	}
	isContent := func(ref doc.PageRef) bool {
		return ref.Document != rec.ID || rec.Result == nil || rec.Result.EntryOfPage(ref.Page).Role != doc.PageSeparator
	}
	switch {
	case slices.ContainsFunc(refs, func(ref doc.PageRef) bool { return ref.Document != rec.ID }):
		return ui.Event{Key: "pages_joined"}
	case slices.ContainsFunc(rec.Cut.Omit, isContent):
		return ui.Event{Key: "pages_dropped"}
	case !slices.IsSortedFunc(refs, func(a, b doc.PageRef) int { return cmp.Compare(a.Page, b.Page) }):
		return ui.Event{Key: "pages_reordered"}
	}
	return ui.Event{Key: "split"}
}

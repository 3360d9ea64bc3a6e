package reviewui

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/doc/pageedit"
	"github.com/recto-edge/recto/ui"
)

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
		return other, other.ID != "" && other.State != doc.StateErased
	}
	origin := &view.Origin
	if rec.State == doc.StateErased {
		return
	}
	nameHoldSources(view.Holds, lookup)
	if rec.Assembly != nil {
		origin.Sources, origin.Dropped = groupBySource(rec.Assembly.Sources, lookup), groupBySource(pageedit.DroppedPages(rec.Assembly), lookup)
		if slices.ContainsFunc(origin.Sources, func(s ui.SourcePages) bool { return s.ID == string(rec.Parent) }) {
			view.Parent = nil // it would be listed twice
		}
	}
	switch {
	case lifecycle.IsReplaced(rec):
		anchor, ok := lookup(cmp.Or(rec.ReplacedBy, rec.Parent))
		for ok && rec.ReplacedBy == "" && lifecycle.IsReplaced(anchor) && anchor.ReplacedBy == "" { // it was replaced with its parts
			anchor, ok = lookup(anchor.Parent)
		}
		if ok {
			origin.Successors = successorsOf(rec, anchor, lookup)
		}
		origin.IsJoined = rec.ReplacedBy != ""
		origin.CanUndo = origin.IsJoined
	case pageedit.MakesParts(rec):
		origin.EditedBy, origin.CanUndo = h.displayName(rec.Cut.By), rec.State.Settled()
	case rec.Assembly != nil && rec.Assembly.By != "":
		origin.EditedBy, origin.CanUndo = h.displayName(rec.Assembly.By), !h.isJoinedUpload(r, rec)
	}
	if origin.IsReplaced() { // also the edited file, which lists show as a container
		view.Status = string(listing.Replaced)
	}
	origin.CanUndo = origin.CanUndo && r.Principal().May(auth.Review)
}

// nameHoldSources adds its name to each document to which one of holds links, if lookup finds the document.
func nameHoldSources(holds []ui.Hold, lookup func(doc.ID) (doc.Record, bool)) {
	for i, hold := range holds {
		if source, ok := lookup(doc.ID(hold.Source.ID)); ok {
			holds[i].Source.Name = source.Name
		}
	}
}

// isJoinedUpload reports whether rec was made from files that were uploaded as one document, which no undo separates.
func (h Handlers) isJoinedUpload(r *api.Request, rec doc.Record) bool {
	parent, ok, _ := h.visibleDocument(r, rec.Parent) // after an error, the undo itself reports it
	return ok && parent.Join != ""
}

// successorsOf returns the documents of anchor that have pages of the replaced document rec, or else anchor itself.
func successorsOf(rec, anchor doc.Record, lookup func(doc.ID) (doc.Record, bool)) []ui.Link {
	isOwn := func(ref doc.PageRef) bool {
		return ref.Document == rec.ID || rec.Assembly != nil && slices.Contains(rec.Assembly.Sources, ref)
	}
	var links []ui.Link
	for i, d := range pageedit.Parts(anchor) {
		if !slices.ContainsFunc(d.Refs(anchor.ID), isOwn) || len(links) == maxChildren {
			continue
		}
		if child, ok := lookup(anchor.Children[i]); ok {
			links = append(links, ui.Link{ID: string(child.ID), Name: child.Name})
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

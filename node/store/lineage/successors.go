package lineage

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// Successors returns the documents that have taken the place of the document id after edits of pages: those that now
// have its page head or, if that was dropped, the first of its other pages with content. Replaced, rejected and erased
// documents and batches do not count. Errors: Unavailable.
func Successors(ctx context.Context, records Records, id doc.ID, head int) ([]doc.ID, error) {
	ctx, g := accessscope.Unrestricted(ctx), newGraph(records)
	pages, err := g.content(ctx, id, g.expand)
	if err != nil {
		return nil, err
	}
	for _, page := range slices.Insert(pages, 0, doc.PageRef{Document: id, Page: head}) {
		if page.Document != id || g.isEmpty(page) {
			continue
		}
		copies, err := g.copies(ctx, []doc.PageRef{page})
		if err != nil {
			return nil, err
		}
		var ids []doc.ID
		for p := range copies {
			if r := g.loaded[p.Document]; g.exists(p.Document) && r.ID != id && lifecycle.CountsInTotals(r) {
				ids = append(ids, r.ID)
			}
		}
		if len(ids) > 0 {
			slices.Sort(ids)
			return slices.Compact(ids), nil
		}
	}
	return nil, nil
}

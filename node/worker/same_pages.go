package worker

import (
	"context"
	"fmt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/pageedit"
	"github.com/recto-edge/recto/node/extract"
)

// matchSamePages matches the parts of the batch rec with the documents that were made from the same pages before. Their bytes
// may differ, because they depend on the PDF engine and on the compressors of the Go release that built Recto.
func (w *Worker) matchSamePages(ctx context.Context, rec doc.Record, edit pageEdit, out extract.Output) (earlierParts, error) {
	e := earlierParts{matched: map[int]doc.Record{}}
	made, err := w.listDocumentsByPages(ctx, rec)
	if err != nil {
		return e, err
	}
	for i, part := range out.Parts {
		assembly := edit.assemblyOf(rec, out.Result, i)
		if assembly == nil || made[pagesKey(assembly.Sources)] == "" {
			continue
		}
		ids, err := partIDs(rec, part, assembly)
		if err != nil && !isPermanent(doc.CodeOf(err)) { // submitPart reports a permanent error
			return e, err
		}
		if stored, err := w.findStored(ctx, ids); err != nil {
			return e, err
		} else if stored != "" {
			continue
		}
		earlier, _, err := w.cfg.Log.Latest(ctx, made[pagesKey(assembly.Sources)])
		if err == nil {
			e.matched[i] = earlier
		} else if doc.CodeOf(err) != doc.NotFound {
			return e, err
		}
	}
	return e, nil
}

// listDocumentsByPages returns the documents of all splits and edits of rec, by pagesKey. An undo returns to earlier ones.
func (w *Worker) listDocumentsByPages(ctx context.Context, rec doc.Record) (map[string]doc.ID, error) {
	if rec.Result == nil {
		return nil, nil
	}
	revisions, err := w.cfg.Log.Revisions(ctx, rec.ID)
	made := map[string]doc.ID{}
	for _, r := range revisions {
		if r.State != doc.StateDone && r.State != doc.StateReview { // the result and the children may be of different runs
			continue
		}
		for i, part := range pageedit.Parts(r) {
			made[pagesKey(part.Refs(rec.ID))] = r.Children[i]
		}
	}
	return made, err
}

// pagesKey identifies a sequence of pages.
func pagesKey(pages []doc.PageRef) string { return fmt.Sprint(pages) }

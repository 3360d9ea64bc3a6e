package batches

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/store/lineage"
)

// findSuccessors returns the documents that edits of pages have put in the place of the exported document m, whose
// current record is r. They are the same invoice, whatever values they have.
func (b *bookings) findSuccessors(ctx context.Context, m member, r doc.Record) ([]doc.ID, error) {
	records := b.s.cfg.Lineage
	if records == nil || lifecycle.IsCurrent(r) {
		return nil, nil
	}
	ctx = accessscope.Unrestricted(ctx)
	if r.State == doc.StateErased { // most erased invoices were never edited, so their files' revisions need not be read
		if isEdited, err := b.s.mayBeEdited(ctx, r.ID, r.Parent); err != nil || !isEdited {
			return nil, err
		}
	}
	revisions, err := records.Revisions(ctx, r.ID)
	if err != nil {
		return nil, err
	}
	head := 0
	if i := slices.IndexFunc(revisions, func(old doc.Record) bool { return old.Revision == m.Revision }); i >= 0 {
		head = numberPage(revisions[i].Result)
	}
	return lineage.Successors(ctx, records, r.ID, head)
}

// mayBeEdited reports whether an edit of pages may have replaced the erased document id, a part of parent.
func (s *Service) mayBeEdited(ctx context.Context, id, parent doc.ID) (bool, error) {
	if s.cfg.Lineage == nil {
		return false, nil
	}
	referrers, err := s.cfg.Lineage.Referrers(ctx, id)
	return len(referrers) > 0 && !slices.Equal(referrers, []doc.ID{parent}), err
}

// numberPage returns the page on which the document's number was read, or 0.
func numberPage(r *doc.Result) int {
	for _, name := range doc.FactFields("number") {
		if r != nil && r.Field(name) != nil {
			return r.Field(name).Page
		}
	}
	return 0
}

package service

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

const (
	maxReprocessed = 500
	genericType    = "generic" // for documents that match no other type
)

// Reprocess reprocesses waiting documents after the document type typeName was saved, so that they benefit from
// the change. It covers unreviewed documents that await review and have that type or the generic type. The
// documents in except are skipped. actor is recorded in each document's history. It returns the number of
// documents, which are then processed in the background, a few at a time.
func (s *Service) Reprocess(ctx context.Context, typeName, actor string, except ...doc.ID) (int, error) {
	var found []doc.Record
	for _, name := range slices.Compact([]string{genericType, typeName}) {
		list, err := s.cfg.Documents.List(ctx, doc.Query{Type: name, State: doc.StateReview, Limit: maxReprocessed, CountTo: 1})
		if err != nil {
			return 0, err
		}
		for _, d := range list.Documents {
			if d.Reviewed || slices.Contains(except, d.ID) || len(found) == maxReprocessed {
				continue
			}
			if r, err := s.cfg.Documents.Get(ctx, d.ID); err == nil && r.State == doc.StateReview && r.Review == nil {
				found = append(found, r)
			}
		}
	}
	if len(found) > 0 {
		s.work.Go(func(ctx context.Context) {
			if err := s.reprocessThrottled(ctx, found, actor); err != nil && ctx.Err() == nil {
				s.cfg.Logger.Warn("cannot reprocess all pending documents for the saved type", "type", typeName, "error", err)
			}
		})
	}
	return len(found), nil
}

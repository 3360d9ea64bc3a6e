package review

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// loadForUpdate returns a document's latest revision for a change by a caller who saw the revision expected (0:
// any). If a request with idempotencyKey was already applied, replayed is the revision that it created. Errors:
// NotFound, Conflict (the document has changed).
func (s *Service) loadForUpdate(ctx context.Context, id doc.ID, expected uint64, idempotencyKey string) (current doc.Record, replayed *doc.Record, err error) {
	current, err = s.Records.Get(ctx, id)
	if err != nil {
		return current, nil, err
	}
	if idempotencyKey != "" && (current.Once == idempotencyKey || expected != current.Revision) {
		if replayed, err = s.revisionByKey(ctx, current, idempotencyKey); replayed != nil || err != nil {
			return current, replayed, err
		}
	}
	if expected+1 == current.Revision && current.By == doc.ByModels && current.State.Settled() {
		current, err = s.withoutModelRevision(ctx, current)
		return current, nil, err
	}
	if expected != 0 && expected != current.Revision {
		return current, nil, changedError(current)
	}
	return current, nil, nil
}

// withoutModelRevision returns current, a revision that a local model added while the document was open in review,
// with the values and reasons of the revision before it. The reviewer's work then applies to what the reviewer saw,
// instead of causing a conflict. The model's answers are kept, so that the review still validates the model.
func (s *Service) withoutModelRevision(ctx context.Context, current doc.Record) (doc.Record, error) {
	revisions, err := s.Records.Revisions(ctx, current.ID)
	if err != nil {
		return current, err
	}
	i := slices.IndexFunc(revisions, func(r doc.Record) bool { return r.Revision == current.Revision-1 })
	if i < 0 || revisions[i].Result == nil || current.Result == nil {
		return current, changedError(current)
	}
	seen := *revisions[i].Result
	seen.Pending, seen.Usage = "", current.Result.Usage
	if seen.Type == current.Result.Type {
		seen.Asked = slices.Clone(current.Result.Asked)
		for k := range seen.Asked {
			seen.Asked[k].Read = nil // the extracted value is in its field again
		}
	}
	current.Result, current.ReviewReasons = &seen, revisions[i].ReviewReasons
	return current, nil
}

// changedError returns the Conflict error for an update of a revision that is older than current.
func changedError(current doc.Record) error {
	return doc.Errorf(doc.Conflict, "document %s has been changed by %s (it is now at revision %d): reload it", current.ID, current.By, current.Revision)
}

// revisionByKey returns the revision of a document that the request with idempotencyKey created, or nil if there
// is none. current is the document's latest revision.
func (s *Service) revisionByKey(ctx context.Context, current doc.Record, idempotencyKey string) (*doc.Record, error) {
	if current.Once == idempotencyKey {
		return &current, nil
	}
	revisions, err := s.Records.Revisions(ctx, current.ID)
	if err != nil {
		return nil, err
	}
	for i := len(revisions) - 1; i >= 0; i-- {
		if revisions[i].Once == idempotencyKey {
			return &revisions[i], nil
		}
	}
	return nil, nil
}

// resolveAppendConflict handles the error appendErr from storing a new revision of a document. If a concurrent
// request with the same idempotency key succeeded, it returns that request's revision; otherwise it returns
// appendErr.
func (s *Service) resolveAppendConflict(ctx context.Context, id doc.ID, idempotencyKey string, appendErr error) (doc.Record, error) {
	if idempotencyKey == "" || doc.CodeOf(appendErr) != doc.Conflict {
		return doc.Record{}, appendErr
	}
	current, err := s.Records.Get(ctx, id)
	if err != nil {
		return doc.Record{}, appendErr
	}
	if r, err := s.revisionByKey(ctx, current, idempotencyKey); err == nil && r != nil {
		return *r, nil
	}
	return doc.Record{}, appendErr
}

// recordOrZero returns *r, or the zero record if r is nil.
func recordOrZero(r *doc.Record) doc.Record {
	if r == nil {
		return doc.Record{}
	}
	return *r
}

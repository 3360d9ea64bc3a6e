package review

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
)

// loadForUpdate returns a document's latest revision for a change by a caller who saw revision seen (0: any). If a
// request with the idempotency key once was already applied, first is the revision that it created. Errors:
// NotFound, Conflict (the document has changed).
func (s *Service) loadForUpdate(ctx context.Context, id doc.ID, seen uint64, once string) (now doc.Record, first *doc.Record, err error) {
	now, err = s.Records.Get(ctx, id)
	if err != nil {
		return now, nil, err
	}
	if once != "" && (now.Once == once || seen != now.Revision) {
		if first, err = s.revisionByKey(ctx, now, once); first != nil || err != nil {
			return now, first, err
		}
	}
	if seen != 0 && seen != now.Revision {
		return now, nil, doc.Errorf(doc.Conflict, "document %s was changed meanwhile by %s (it is at revision %d now): reload it", id, now.By, now.Revision)
	}
	return now, nil, nil
}

// revisionByKey returns the revision created by the request with the idempotency key once, or nil.
func (s *Service) revisionByKey(ctx context.Context, now doc.Record, once string) (*doc.Record, error) {
	if now.Once == once {
		return &now, nil
	}
	revisions, err := s.Records.Revisions(ctx, now.ID)
	if err != nil {
		return nil, err
	}
	for i := len(revisions) - 1; i >= 0; i-- {
		if revisions[i].Once == once {
			return &revisions[i], nil
		}
	}
	return nil, nil
}

// resolveAppendConflict handles a failed append. If a concurrent request with the same idempotency key succeeded,
// it returns that request's revision; otherwise it returns failed.
func (s *Service) resolveAppendConflict(ctx context.Context, id doc.ID, once string, failed error) (doc.Record, error) {
	if once == "" || doc.CodeOf(failed) != doc.Conflict {
		return doc.Record{}, failed
	}
	now, err := s.Records.Get(ctx, id)
	if err != nil {
		return doc.Record{}, failed
	}
	if r, err := s.revisionByKey(ctx, now, once); err == nil && r != nil {
		return *r, nil
	}
	return doc.Record{}, failed
}

// recordOrZero returns *r, or the zero record if r is nil.
func recordOrZero(r *doc.Record) doc.Record {
	if r == nil {
		return doc.Record{}
	}
	return *r
}

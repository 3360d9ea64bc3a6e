package review

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/pageedit"
)

// awaitEarlierAttempt waits until this node runs no other review of the document with idempotencyKey. The caller must
// call done when its own attempt ends. The review screen repeats a slow request, and both attempts would otherwise do
// the same work and slow each other down.
func (s *Service) awaitEarlierAttempt(ctx context.Context, id doc.ID, idempotencyKey string) (done func(), err error) {
	if idempotencyKey == "" {
		return func() {}, nil
	}
	key, ended := [2]string{string(id), idempotencyKey}, make(chan struct{})
	for {
		earlier, isRunning := s.running.LoadOrStore(key, ended)
		if !isRunning {
			return func() { s.running.Delete(key); close(ended) }, nil
		}
		select {
		case <-earlier.(chan struct{}):
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}

// loadForUpdate returns a document's latest revision for a change by a caller who saw the revision expected (0:
// any). Later revisions by language models are not a conflict. If a request with idempotencyKey was already applied,
// replayed is the revision that it created. Errors: NotFound, Conflict (the document has changed, or is replaced).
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
	if _, err := s.SeenRevision(ctx, current, expected); err != nil {
		return current, nil, err
	}
	return current, nil, pageedit.CheckNotReplaced(current)
}

// SeenRevision returns the revision with the given number of the document whose latest revision is current, or current
// if the number is 0. Errors: Conflict if anybody but a language model has changed the document since, Unavailable.
func (s *Service) SeenRevision(ctx context.Context, current doc.Record, number uint64) (doc.Record, error) {
	if number == 0 || number == current.Revision {
		return current, nil
	}
	if number > current.Revision || current.By != doc.ByModels || !current.State.Settled() || current.Result == nil {
		return doc.Record{}, changedError(current)
	}
	revisions, err := s.Records.Revisions(ctx, current.ID)
	if err != nil {
		return doc.Record{}, err
	}
	for n := current.Revision - 1; ; n-- {
		i := slices.IndexFunc(revisions, func(r doc.Record) bool { return r.Revision == n })
		if i >= 0 && n == number && revisions[i].Result != nil {
			return revisions[i], nil
		}
		if i < 0 || n == number || revisions[i].By != doc.ByModels {
			return doc.Record{}, changedError(current)
		}
	}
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

package record

import (
	"context"
	"errors"
	"time"

	"github.com/recto-edge/recto/node/cache"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/node/sys/background"
)

// errRebuilding is returned while the index is being rebuilt and is still incomplete.
var errRebuilding = doc.Errorf(doc.Unavailable, "this node is rebuilding its document index: try again in a few seconds, or use another node")

// Get returns the latest revision of a document on this node, or the document as accepted if it is not indexed
// yet. NotFound is definitive: while the index is being rebuilt, Get returns Unavailable. A document outside the
// context's access scope is NotFound.
func (l *Log) Get(ctx context.Context, id doc.ID) (doc.Record, error) {
	r, err := l.getUnscoped(id)
	if err != nil {
		return r, err
	}
	scope := sight.FromContext(ctx)
	if !scope.AllowsRecord(r, l.index().Get) {
		return doc.Record{}, documentNotFound(id)
	}
	r.Name = scope.DisplayName(r, l.index().Get)
	return r, nil
}

// unmask returns r with its real file name restored. A user with a limited access scope sees a masked name for a
// document that was split from a batch. Restoring the name prevents the masked name from being written back to the
// log.
func (l *Log) unmask(r doc.Record) doc.Record {
	if r.Channel == sight.BatchChannel && r.Name == sight.MaskedName(r.Name) {
		if stored, err := l.getUnscoped(r.ID); err == nil {
			r.Name = stored.Name
		}
	}
	return r
}

func documentNotFound(id doc.ID) error {
	return doc.Errorf(doc.NotFound, "there is no document %s", id)
}

// getUnscoped is like Get but ignores access scopes.
func (l *Log) getUnscoped(id doc.ID) (doc.Record, error) {
	// Check accepted first: a document is removed from it as soon as it is indexed.
	received, accepted := l.accepted.Load(id)
	r, ok, err := l.index().Find(id)
	if ok && err == nil {
		l.accepted.Delete(id)
		return r, nil
	}
	if accepted {
		return received.(doc.Record), nil
	}
	if err != nil || !l.indexComplete() {
		return doc.Record{}, errRebuilding
	}
	return doc.Record{}, documentNotFound(id)
}

// List returns a page of the documents that match q, newest first.
func (l *Log) List(ctx context.Context, q doc.Query) (doc.List, error) {
	if !l.indexComplete() {
		return doc.List{}, errRebuilding
	}
	list, err := l.index().WithScope(sight.FromContext(ctx)).List(q)
	if errors.Is(err, cache.ErrDamaged) {
		err = errRebuilding
	}
	return list, err
}

// Browse returns one page of a document list for people, with totals by currency.
func (l *Log) Browse(ctx context.Context, q listing.Query) (listing.Page, error) {
	if !l.indexComplete() {
		return listing.Page{}, errRebuilding
	}
	page, err := l.index().WithScope(sight.FromContext(ctx)).Browse(q)
	if errors.Is(err, cache.ErrDamaged) {
		err = errRebuilding
	}
	return page, err
}

// Walk calls visit for each document that s selects, until visit returns false.
func (l *Log) Walk(ctx context.Context, s listing.Selection, visit func(listing.Entry) bool) error {
	if !l.indexComplete() {
		return errRebuilding
	}
	err := l.index().WithScope(sight.FromContext(ctx)).Walk(s, visit)
	if errors.Is(err, cache.ErrDamaged) {
		err = errRebuilding
	}
	return err
}

// Select returns up to limit documents with IDs greater than after that match q, in ID order. It also returns the
// last ID scanned, or "" at the end.
func (l *Log) Select(ctx context.Context, q doc.Query, after doc.ID, limit int) ([]doc.Record, doc.ID, error) {
	if !l.indexComplete() {
		return nil, "", errRebuilding
	}
	return l.index().WithScope(sight.FromContext(ctx)).Select(q, after, limit)
}

// Revisions returns all revisions of a document, oldest first.
func (l *Log) Revisions(ctx context.Context, id doc.ID) ([]doc.Record, error) {
	latest, err := l.Get(ctx, id)
	if err != nil {
		return nil, err
	}
	for limit := time.Now().Add(archiveLagTimeout); ; {
		revs, err := l.archive.revisions(ctx, id)
		if err != nil {
			return nil, err
		}
		if sight.FromContext(ctx).IsRestricted() {
			for i := range revs {
				revs[i].Name = latest.Name // which may be masked
			}
		}
		last := uint64(0)
		if len(revs) > 0 {
			last = revs[len(revs)-1].Revision
		}
		switch {
		case last >= latest.Revision:
			return revs, nil
		case last == latest.Revision-1, time.Now().After(limit), !background.Sleep(ctx, 50*time.Millisecond):
			return append(revs, latest), nil
		}
	}
}

// archiveLagTimeout is how long Revisions waits for the archive, which lags slightly behind the log and may lack
// several revisions of a document that was just processed.
const archiveLagTimeout = 3 * time.Second

// forEachInState calls fn with the ID of every indexed document in the given state.
func (l *Log) forEachInState(state doc.State, fn func(doc.ID) error) error {
	query := doc.Query{State: state, Limit: 500}
	for {
		list, err := l.index().List(query)
		if err != nil {
			return err
		}
		for _, s := range list.Documents {
			if err := fn(s.ID); err != nil {
				return err
			}
		}
		if query.Cursor = list.Next; query.Cursor == "" {
			return nil
		}
	}
}

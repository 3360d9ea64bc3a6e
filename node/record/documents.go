package record

import (
	"context"
	"errors"
	"time"

	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/cache"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
)

// errRebuilding is the answer of an index that does not know yet all that it knew.
var errRebuilding = doc.Errorf(doc.Unavailable, "this member is rebuilding its index of documents: try again in a few seconds, or ask another member")

// Get gives the newest revision that this member knows, or the document as it was
// accepted when the index does not have it yet. NotFound is certain: an index that
// is being rebuilt answers Unavailable. What the context's sight does not show is not there.
func (l *Log) Get(ctx context.Context, id doc.ID) (doc.Record, error) {
	r, err := l.get(id)
	if err != nil {
		return r, err
	}
	scope := sight.Of(ctx)
	if !scope.SeesRecord(r, l.index().Get) {
		return doc.Record{}, noDocument(id)
	}
	r.Name = scope.Name(r, l.index().Get)
	return r, nil
}

// unmask restores the name of a part whose record was read with a limited scope, so that the mask is never stored.
func (l *Log) unmask(r doc.Record) doc.Record {
	if r.Channel == sight.BatchChannel && r.Name == sight.MaskedName(r.Name) {
		if stored, err := l.get(r.ID); err == nil {
			r.Name = stored.Name
		}
	}
	return r
}

func noDocument(id doc.ID) error { return doc.Errorf(doc.NotFound, "there is no document %s", id) }

func (l *Log) get(id doc.ID) (doc.Record, error) {
	// Before the index is asked: a document leaves accepted as soon as the index has it.
	received, accepted := l.accepted.Load(id)
	r, ok, err := l.index().Find(id)
	if ok && err == nil {
		l.accepted.Delete(id)
		return r, nil
	}
	if accepted {
		return received.(doc.Record), nil
	}
	if err != nil || !l.complete() {
		return doc.Record{}, errRebuilding
	}
	return doc.Record{}, noDocument(id)
}

// List gives a page of the documents that match q, newest first.
func (l *Log) List(ctx context.Context, q doc.Query) (doc.List, error) {
	if !l.complete() {
		return doc.List{}, errRebuilding
	}
	list, err := l.index().For(sight.Of(ctx)).List(q)
	if errors.Is(err, cache.ErrDamaged) {
		err = errRebuilding
	}
	return list, err
}

// Select gives the next documents behind after that match q, by ID, and how far it
// looked: "" at the end.
func (l *Log) Select(ctx context.Context, q doc.Query, after doc.ID, limit int) ([]doc.Record, doc.ID, error) {
	if !l.complete() {
		return nil, "", errRebuilding
	}
	return l.index().For(sight.Of(ctx)).Select(q, after, limit)
}

// Revisions gives all revisions of a document, oldest first.
func (l *Log) Revisions(ctx context.Context, id doc.ID) ([]doc.Record, error) {
	now, err := l.Get(ctx, id)
	if err != nil {
		return nil, err
	}
	for limit := time.Now().Add(archivePatience); ; {
		revs, err := l.archive.revisions(ctx, id)
		if err != nil {
			return nil, err
		}
		if sight.Of(ctx).Limited() {
			for i := range revs {
				revs[i].Name = now.Name // which may be masked
			}
		}
		last := uint64(0)
		if len(revs) > 0 {
			last = revs[len(revs)-1].Revision
		}
		switch {
		case last >= now.Revision:
			return revs, nil
		case last == now.Revision-1, time.Now().After(limit), !background.Pause(ctx, 50*time.Millisecond):
			return append(revs, now), nil
		}
	}
}

// archivePatience is how long a history waits for the archive, which is a moment behind
// the log: of a document that was read just now it may lack more than the last revision.
const archivePatience = 3 * time.Second

// each calls fn with every document of a state that the index knows.
func (l *Log) each(state doc.State, fn func(doc.ID) error) error {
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

package record

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/recto-edge/recto/node/cache"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

// Erase permanently deletes a document. It first appends a tombstone to the log, after which the document counts
// as erased whatever happens. The remaining data is deleted here and by the archiver, which resumes the deletion
// after a crash.
func (l *Log) Erase(ctx context.Context, id doc.ID, by string) (doc.Record, error) {
	current, err := l.Get(ctx, id)
	if err != nil || current.State == doc.StateErased {
		return current, err
	}
	next, err := current.Next(doc.StateErased, by, time.Now().UTC())
	if err != nil {
		return doc.Record{}, err
	}
	next = tombstone(next)
	seq, err := l.Append(withErasedScope(ctx, current), next)
	if err != nil {
		return doc.Record{}, err
	}
	if err := l.Wait(ctx, seq); err != nil {
		return doc.Record{}, err
	}
	l.cfg.Listener.Erased(current)
	return next, l.purgeErased(ctx, seq, next)
}

// tombstone returns what is kept of an erased record: the hash and arrival metadata of its file, and when and by
// whom it was erased.
func tombstone(r doc.Record) doc.Record {
	return doc.Record{
		Arrival: doc.Arrival{
			ID: r.ID, SHA256: r.SHA256, Size: r.Size, Channel: r.Channel, Priority: r.Priority, Parent: r.Parent, ReceivedAt: r.ReceivedAt,
		},
		Revision: r.Revision, State: r.State, UpdatedAt: r.UpdatedAt, By: r.By,
	}
}

// purgeErased deletes all data of an erased document except its tombstone, which is at seq in the log. It is
// idempotent.
func (l *Log) purgeErased(ctx context.Context, seq uint64, r doc.Record) error {
	original, err := blob.OriginalKeyHex(r.SHA256)
	if err != nil {
		return err
	}
	err = errors.Join(
		l.cfg.Store.Delete(ctx, original),
		l.archive.Forget(ctx, r),
		l.dropDerived(r.SHA256),
	)
	if l.cfg.Purge != nil {
		err = errors.Join(err, l.cfg.Purge(ctx, r.ID))
	}
	if err != nil {
		return fmt.Errorf("erase document %s: %w", r.ID, err)
	}
	q, err := l.currentQueue()
	if err != nil {
		return err
	}
	l.erasing.Lock()
	defer l.erasing.Unlock()
	if err := q.Erase(ctx, r.ID, seq); err != nil {
		return err
	}
	return l.markConsistent(ctx, q) // record that these gaps are not damage
}

// DropIfErased removes a document's cache entries if the document was erased while it was being processed.
func (l *Log) DropIfErased(r doc.Record) {
	if current, ok := l.index().Get(r.ID); !ok || current.State != doc.StateErased {
		return
	}
	if err := l.dropDerived(r.SHA256); err != nil {
		l.log.Error("cannot remove cached page text of erased document", "id", r.ID, "error", err)
	}
}

// dropDerived removes the cached text, results and page images of the file with the given SHA-256.
func (l *Log) dropDerived(digest string) error {
	var errs []error
	for _, kind := range cache.Kinds() {
		errs = append(errs, l.cfg.Cache.Values().Forget(kind, digest+"/"))
	}
	return errors.Join(errs...)
}

// purgeAllErased deletes the data of erased documents that a restored backup brought back.
func (l *Log) purgeAllErased(ctx context.Context) error {
	return l.forEachInState(doc.StateErased, func(id doc.ID) error {
		rec, seq, err := l.Latest(ctx, id)
		if err != nil || rec.State != doc.StateErased {
			return err
		}
		return l.purgeErased(ctx, seq, rec)
	})
}

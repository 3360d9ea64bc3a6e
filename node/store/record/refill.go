package record

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/copies"
	"github.com/recto-edge/recto/node/store/queue"
)

// A recreated log is empty and continues the old log's numbering. Each node refills it with the latest revision of
// every document in its local part of the archive and in its index, which may have revisions that were never
// archived. Documents that had not been processed yet are restored from the intake records.

// knownLogFile stores the ID of the log that is known to contain all of this node's revisions.
const knownLogFile = "known-log.json"

const refillPeriod = 5 * time.Second

// refillIfRecreated checks whether the log has been recreated and, if so, merges this node's revisions into it.
func (l *Log) refillIfRecreated(ctx context.Context) {
	q := l.queue.Load()
	if q == nil {
		return
	}
	identity, err := q.Identity(ctx)
	if err != nil {
		return // the log is unavailable, which is reported elsewhere
	}
	path := filepath.Join(l.cfg.Dir, knownLogFile)
	var known string
	if raw, err := os.ReadFile(path); err == nil && json.Unmarshal(raw, &known) != nil {
		known = "" // treated as missing
	}
	if known == identity.ID {
		return
	}
	if identity.Renewed {
		count, err := l.mergeLocalRevisions(ctx, q)
		if err != nil {
			if ctx.Err() == nil {
				l.log.Warn("cannot merge local revisions into the recreated log; retrying", "error", err)
			}
			return
		}
		l.log.Info("merged local revisions into the recreated log", "documents", count)
	}
	raw, err := json.Marshal(identity.ID)
	if err == nil {
		err = durable.WriteFile(path, bytes.NewReader(append(raw, '\n')))
	}
	if err != nil {
		l.log.Warn("cannot record the ID of the refilled log", "error", err)
	}
}

// restorePredecessor prepares a just-recreated log for appending the revision r. It copies the document's previous
// revision from this node's index into the log, and reports whether the log lacked that revision. The append then
// need not wait until the whole log is refilled.
func (l *Log) restorePredecessor(ctx context.Context, q *queue.Queue, r doc.Record) bool {
	known, ok := l.index().Get(r.ID)
	if !ok || known.Revision != r.Revision-1 {
		return false
	}
	lacked, err := q.Merge(ctx, known)
	return lacked && err == nil
}

// mergeLocalRevisions merges this node's latest revision of every document into the log, and returns how many the
// log lacked.
func (l *Log) mergeLocalRevisions(ctx context.Context, q *queue.Queue) (count int, err error) {
	merge := func(r doc.Record) error {
		lacked, err := q.Merge(ctx, r)
		if lacked {
			count++
		}
		return err
	}
	local := l.archive
	if l.cfg.Copies != nil {
		local = archive{localReplicaStore{l.cfg.Copies}}
	}
	if err := local.latest(ctx, merge); err != nil {
		return count, fmt.Errorf("merge the archive into the log: %w", err)
	}
	if err := l.mergeOldLogs(ctx, q, &count); err != nil {
		return count, fmt.Errorf("merge old logs into the log: %w", err)
	}
	next := pagedIterator(func(after doc.ID) ([]doc.Record, error) { return l.index().After(after, 100) })
	for r, more, err := next(); more || err != nil; r, more, err = next() {
		if err == nil {
			err = merge(r)
		}
		if err != nil {
			return count, fmt.Errorf("merge the index into the log: %w", err)
		}
	}
	return count, l.intake.Forget()
}

// mergeOldLogs recovers revisions from old copies of the document log, which were set aside when this node's
// broker was reset. It merges them into the current log and the archive. *count is increased by the number of
// revisions that the log lacked. Each old copy is then deleted, unless it is unreadable.
func (l *Log) mergeOldLogs(ctx context.Context, q *queue.Queue, count *int) error {
	dirs, err := durable.Glob(l.cfg.Dir, "broker.aside-*")
	if err != nil {
		return err
	}
	for _, dir := range dirs {
		var failed error // a merge error, as opposed to unreadable files
		err := l.readOldLog(ctx, dir, func(_ uint64, r doc.Record) error {
			lacked, err := l.mergeOldRevision(ctx, q, r)
			if lacked {
				*count++
			}
			failed = err
			return err
		})
		switch {
		case failed != nil || ctx.Err() != nil:
			return err
		case err != nil:
			kept := strings.Replace(dir, "aside", "unreadable", 1)
			l.log.Error("a copy of the old log cannot be read and is kept", "folder", kept, "error", err)
			err = os.Rename(dir, kept)
		default:
			err = os.RemoveAll(dir)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// readOldLog calls fn for every revision of the old log in dir.
func (l *Log) readOldLog(ctx context.Context, dir string, fn func(uint64, doc.Record) error) error {
	files, done, err := l.cfg.OpenAside(ctx, dir)
	if err != nil {
		return err
	}
	return errors.Join(queue.ReadOldLog(ctx, files, fn), done())
}

// mergeOldRevision recovers the revision r, read from an old copy of the document log, into the current log and
// the archive. lacked is true if the current log was missing r. If this node's index already has r, it is only
// archived, because the log is refilled from the index separately.
func (l *Log) mergeOldRevision(ctx context.Context, q *queue.Queue, r doc.Record) (lacked bool, err error) {
	known, ok := l.index().Get(r.ID)
	if ok && known.State == doc.StateErased {
		return false, nil
	}
	if !ok || known.Revision < r.Revision {
		if lacked, err = q.Merge(ctx, r); err != nil {
			return lacked, err
		}
	}
	return lacked, l.archive.putMissing(ctx, r)
}

// putMissing archives a revision unless it is already archived. Checking is cheaper than writing.
func (a archive) putMissing(ctx context.Context, r doc.Record) error {
	have, err := a.revisions(ctx, r.ID)
	if err != nil {
		return err
	}
	for _, h := range have {
		if isSameRevision(h, r) {
			return nil
		}
	}
	return a.put(ctx, r)
}

// localReplicaStore is a blob.Store that lists only the objects on this node's disk. Other nodes may be
// unreachable, and each refills the log from its own disk.
type localReplicaStore struct{ *copies.Copies }

// List implements blob.Store.
func (d localReplicaStore) List(ctx context.Context, prefix, after string, fn func(blob.Info) error) error {
	return d.ListLocal(ctx, prefix, after, fn)
}

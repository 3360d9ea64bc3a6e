package record

import (
	"context"
	"errors"
	"fmt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
)

const restoreBatchSize = 200 // revisions that share one fsync

// Report summarises a rebuild or repair.
type Report struct {
	Documents int `json:"documents"` // in the archive
	Restored  int `json:"restored"`  // documents whose latest revision the log had lost
}

// repairFromArchive repairs the document log from the archive, and then resets the index. For each document that
// is missing or out of date in the log, it appends the latest archived revision. It is idempotent and leaves a
// healthy log unchanged. No consumer may read the log while it runs. progress receives the current stage and
// counts.
func (l *Log) repairFromArchive(ctx context.Context, q *queue.Queue, progress func(stage string, done, total int)) (Report, error) {
	var rep Report
	var batch []doc.Record
	restore := func() error {
		restored, err := q.RestoreAll(ctx, batch)
		rep.Restored += restored
		batch = batch[:0]
		return err
	}
	err := l.archive.latest(ctx, func(r doc.Record) error {
		rep.Documents++
		if progress != nil {
			progress("documents", rep.Documents, 0)
		}
		if r.State == doc.StateErased {
			restored, err := l.restoreTombstone(ctx, q, r)
			if restored {
				rep.Restored++
			}
			if restored || err != nil {
				return err
			}
		}
		if kept, err := l.keepLaterDecision(ctx, q, r); kept || err != nil {
			return err
		}
		if batch = append(batch, r); len(batch) < restoreBatchSize {
			return nil
		}
		return restore()
	})
	if err == nil {
		err = restore()
	}
	if err != nil {
		return rep, fmt.Errorf("repair log: %w", err)
	}
	if err := l.resetIndex(ctx, q); err != nil {
		return rep, err
	}
	if err := l.intake.Forget(); err != nil { // documents never archived are restored from the intake records
		return rep, fmt.Errorf("reset the intake sweep: %w", err)
	}
	m, err := currentMark(ctx, q)
	if err != nil {
		return rep, err
	}
	return rep, l.saveMark(m)
}

// keepLaterDecision reports whether a reviewer has decided about a document since its archived revision was written,
// although that has a higher number. The histories fork in this way if a newer backup is restored after work on an older
// one. It then appends the document again above that number, so that no later repair prefers the archived revision.
func (l *Log) keepLaterDecision(ctx context.Context, q *queue.Queue, archived doc.Record) (bool, error) {
	if head, indexed := l.index().Head(archived.ID); !indexed || head.Revision >= archived.Revision || archived.State == doc.StateErased {
		return false, nil
	}
	current, _, err := q.Latest(ctx, archived.ID)
	if doc.CodeOf(err) == doc.NotFound {
		return false, nil
	}
	if err != nil || current.Revision >= archived.Revision {
		return false, err
	}
	isRejected := current.State == doc.StateFailed && current.Reason != nil && current.Reason.Detail == doc.DetailRejected
	isReviewed := current.Review != nil && current.Review.At.After(archived.UpdatedAt)
	if !current.UpdatedAt.After(archived.UpdatedAt) || !isRejected && !isReviewed {
		return false, nil
	}
	l.log.Warn("a document was reviewed after its restored revision; keeping that review", "document", archived.ID)
	current.Revision = archived.Revision + 1
	_, err = q.Restore(ctx, current)
	return true, err
}

// Rebuild takes ownership of q and rebuilds the log and the index from the archive, whether or not they appear
// damaged. Documents with an archived revision are restored at that revision; those with only an intake record are
// queued for processing. The caller must call Stop even if Rebuild fails.
func (l *Log) Rebuild(ctx context.Context, q *queue.Queue, progress func(stage string, done, total int)) (Report, error) {
	rep, err := l.repairFromArchive(ctx, q, progress)
	if err != nil {
		return rep, errors.Join(err, q.Close())
	}
	if err := l.startConsumers(ctx, q); err != nil {
		return rep, err
	}
	found, err := l.intake.Sweep(ctx)
	rep.Documents += found
	rep.Restored += found
	return rep, err
}

// Reload picks up records that were added to the archive externally, such as from a backup: it restores what the
// log lacks and rebuilds the index. Documents that were erased, here or in the backup, stay erased.
func (l *Log) Reload(ctx context.Context) (rep Report, err error) {
	q, err := l.currentQueue()
	if err != nil {
		return rep, err
	}
	err = l.withIndexPaused(ctx, func() (err error) {
		rep, err = l.repairFromArchive(ctx, q, nil)
		return err
	})
	if err != nil {
		return rep, err
	}
	_, last, err := q.Bounds(ctx)
	if err == nil {
		err = l.Wait(ctx, last)
	}
	if err == nil {
		err = l.purgeAllErased(ctx)
	}
	return rep, err
}

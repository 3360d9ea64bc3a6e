package record

import (
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/queue"
	"github.com/recto-edge/recto/node/store/wipe"
)

// The revisions of expired documents are deleted from the log in batches; see queue.PlanErasure. Every node notes these
// documents before it indexes their tombstones, so that any later leader completes an interrupted batch.

const (
	expiredNotes  = "expired" // a namespace in the cache file, whose keys are document IDs
	expiredPeriod = wipe.BatchPause / 2
	// maxExpiredNotes exceeds the size of a batch, because a part of a batch would be scattered over all its blocks.
	maxExpiredNotes = 100_000
	// deletionsPerStep limits how long an erasure on request waits for a batch.
	deletionsPerStep = 16
)

func (l *Log) expiredNotes() *cache.Namespace { return l.cfg.Cache.Namespace(expiredNotes) }

// noteExpired schedules the deletion of expired documents' revisions from the log.
func (l *Log) noteExpired(ids ...doc.ID) error {
	notes := map[string][]byte{}
	for _, id := range ids {
		noted, err := l.expiredNotes().Get(string(id))
		if err != nil {
			return err
		}
		if noted[0] == nil {
			notes[string(id)] = []byte{1}
			l.expired.Add(time.Now())
		}
	}
	if len(notes) == 0 {
		return nil
	}
	return l.expiredNotes().Put(notes)
}

// awaitExpiredBatch blocks while a batch is being deleted, so that a sweep cannot outrun the deletions.
func (l *Log) awaitExpiredBatch(ctx context.Context) {
	select {
	case l.deletingExpired <- struct{}{}:
		<-l.deletingExpired
	case <-ctx.Done():
	}
}

// deleteExpiredIfDue deletes the revisions of the noted documents, unless their batch is still growing.
func (l *Log) deleteExpiredIfDue(ctx context.Context) {
	if l.expired.IsCollecting(time.Now()) {
		return
	}
	l.deletingExpired <- struct{}{}
	defer func() { <-l.deletingExpired }()
	l.expired.Reset()
	if err := l.deleteExpired(ctx); err != nil && ctx.Err() == nil {
		l.log.Warn("cannot delete expired documents from the log; retrying", "error", err)
	}
}

// deleteExpired deletes the revisions of the noted documents if this node is the leader. Every node then drops the
// notes of the documents whose revisions are gone.
func (l *Log) deleteExpired(ctx context.Context) error {
	names, err := l.expiredNotes().KeysAfter("", "", maxExpiredNotes)
	if err != nil || len(names) == 0 {
		return err
	}
	q, err := l.currentQueue()
	if err != nil {
		return err
	}
	ids := make([]doc.ID, len(names))
	for i, name := range names {
		ids[i] = doc.ID(name)
	}
	leaderCtx, done, isLeader := l.cfg.Members.LeaderContext(ctx)
	defer done()
	if isLeader {
		plan, err := q.PlanErasure(leaderCtx, ids)
		if err != nil {
			return err
		}
		for step := range slices.Chunk(plan, deletionsPerStep) {
			if err := l.deleteMessages(leaderCtx, q, step); err != nil {
				return err
			}
		}
	}
	finished := map[string][]byte{}
	for _, id := range ids {
		if left, err := q.ErasedRevisions(ctx, id); err != nil || len(left) > 0 {
			break // the next run continues here
		}
		finished[string(id)] = nil
	}
	if len(finished) == 0 {
		return nil
	}
	return l.expiredNotes().Put(finished)
}

// deleteMessages executes a part of a plan. It first records how many messages may go, so that a restart in between
// does not mistake the gaps for damage.
func (l *Log) deleteMessages(ctx context.Context, q *queue.Queue, deletions []queue.Deletion) error {
	l.erasing.Lock()
	defer l.erasing.Unlock()
	mark, err := l.readMark()
	if err != nil {
		return err
	}
	gone, err := q.Gone(ctx)
	if err != nil {
		return err
	}
	mark.Dropping = &pendingCompaction{Gone: gone, Most: uint64(len(deletions))}
	if err := l.saveMark(mark); err != nil {
		return err
	}
	for _, d := range deletions {
		if err := q.Delete(ctx, d); err != nil {
			return err
		}
	}
	return l.markConsistent(ctx, q)
}

// readUnerased is like Queue.Read, but leaves out the revisions of erased documents that await their deletion.
func (l *Log) readUnerased(ctx context.Context, q *queue.Queue, from uint64) ([]Revision, error) {
	for {
		revs, err := q.Read(ctx, from)
		if len(revs) == 0 {
			return nil, err
		}
		from = revs[len(revs)-1].Seq + 1
		revs = slices.DeleteFunc(revs, func(r Revision) bool {
			head, _ := l.index().Head(r.Record.ID)
			return head.State == doc.StateErased && r.Record.Revision < head.Revision
		})
		if len(revs) > 0 || err != nil {
			return revs, err
		}
	}
}

package record

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/queue"
)

// feed copies document revisions from the log to one sink. A sink is a destination such as the archive or an
// external database.
type feed struct {
	l               *Log
	sink            Sink
	recent          *unverifiedSet // documents that the sink should have by now
	needsComparison atomic.Bool    // index or sink may have skipped revisions; see compare.go
	unhealthy       atomic.Bool    // a problem has been reported
	batchLimit      int            // revisions per batch; used only by followLoop
}

// start begins copying revisions to the sink in the background, until the log's readers stop.
func (f *feed) start(q *queue.Queue) {
	name := f.sink.Name()
	failed := func(err error) {
		f.l.log.Error("sink feed stopped; restarting", "to", name, "error", err)
	}
	if s, ok := f.sink.(PositionedSink); ok {
		f.l.readers.Go(func(ctx context.Context) { f.followLoop(ctx, q, s, failed) })
		return
	}
	f.l.readers.Retry(func(ctx context.Context) error {
		return q.ConsumeDurable(ctx, name, func(ctx context.Context, revs []Revision) error {
			return f.deliver(ctx, Batch{Revisions: revs})
		})
	}, failed)
}

// startRepairTasks starts the background tasks that deliver skipped or rejected revisions to the sink. They run
// until the log's readers stop.
func (f *feed) startRepairTasks() {
	f.reportHealth("") // report revisions rejected before a restart
	f.l.readers.Every(recentPeriod, f.checkRecent)
	f.l.readers.Every(retryPeriod, f.retryRefused)
	f.l.readers.Go(f.compareLoop)
}

// deliver writes a batch to the sink, bisecting it on failure. A revision that the sink rejects is set aside for
// retry, so that it blocks no others. An error means that the sink currently accepts nothing.
func (f *feed) deliver(ctx context.Context, b Batch) error {
	err := f.writeAndPurge(ctx, b)
	if err == nil {
		f.reportHealth("")
		return nil
	}
	if ctx.Err() != nil || errors.Is(err, ErrMoved) {
		return err
	}
	unavailableErr := err
	if !errors.Is(err, ErrAway) {
		unavailableErr = f.sink.Check(ctx)
	}
	if unavailableErr != nil {
		f.reportHealth("is not accepting writes: " + unavailableErr.Error())
		return fmt.Errorf("%s %w: %w", f.sink.Name(), ErrAway, unavailableErr)
	}
	if n := len(b.Revisions); n > 1 {
		first, second := b, b
		first.Revisions, second.Revisions = b.Revisions[:n/2], b.Revisions[n/2:]
		if b.To != (Position{}) {
			first.To.Seq = first.Revisions[n/2-1].Seq
			second.From = first.To
		}
		if err := f.deliver(ctx, first); err != nil {
			return err
		}
		return f.deliver(ctx, second)
	}
	if len(b.Revisions) == 0 {
		return err
	}
	if err = f.writeAndPurge(ctx, b); err == nil { // not the revision's fault after all
		return nil
	}
	if err := f.l.refused.add(f.sink.Name(), b.Revisions[0].Record, err, time.Now()); err != nil {
		return err
	}
	f.l.log.Error("sink rejected revision; set aside for retry", "by", f.sink.Name(), "document", b.Revisions[0].Record.ID, "revision", b.Revisions[0].Record.Revision, "error", err)
	f.reportHealth("")
	if b.To == (Position{}) {
		return nil
	}
	return f.writeAndPurge(ctx, Batch{From: b.From, To: b.To})
}

// excludes reports whether the sink must not receive r. Only the archive stores sample documents.
func (f *feed) excludes(r Revision) bool {
	return r.Record.Channel == sample.Channel && f != f.l.archiveFeed
}

// writeAndPurge writes b to the sink and then purges the remaining data of the erased documents in b.
func (f *feed) writeAndPurge(ctx context.Context, b Batch) error {
	if slices.ContainsFunc(b.Revisions, f.excludes) {
		b.Revisions = slices.DeleteFunc(slices.Clone(b.Revisions), f.excludes)
	}
	if err := f.sink.Write(ctx, b); err != nil {
		return err
	}
	for _, r := range b.Revisions {
		if r.Record.State != doc.StateErased {
			if err := f.forgetIfErased(ctx, r.Record.ID); err != nil {
				return err
			}
			continue
		}
		forget := f.sink.Forget
		if f == f.l.archiveFeed {
			forget = func(ctx context.Context, tombstone doc.Record) error {
				_, err := f.l.purgeErased(ctx, r.Seq, tombstone)
				return err
			}
		}
		if err := forget(ctx, r.Record); err != nil {
			return err
		}
	}
	return nil
}

// forgetIfErased deletes a document's revisions from the archive if the document was erased while one of them was
// being written. All nodes share the archive's work, so another node may have finished the erasure first.
func (f *feed) forgetIfErased(ctx context.Context, id doc.ID) error {
	if f != f.l.archiveFeed {
		return nil
	}
	tombstone, erased := f.l.Tombstone(id)
	if !erased {
		return nil
	}
	err := f.l.archive.Forget(ctx, tombstone)
	if errors.Is(err, blob.ErrRetained) {
		_, err = f.l.purgeStore(ctx, tombstone)
	}
	return err
}

// needsBackfill reports whether the sink lacks revisions of the document whose latest revision is r, or whether the
// archive still has revisions that an erasure must delete. held is what the sink has of the document.
func (f *feed) needsBackfill(held StoredRevisions, r doc.Record) bool {
	if held.lacks(r) {
		return true
	}
	if f != f.l.archiveFeed || r.State != doc.StateErased {
		return false
	}
	_, pending := f.l.pending.get(r.ID) // left to completeErasures
	return !pending && uint64(len(held.Missing)) < min(r.Revision-1, missingMost)
}

// reportHealth reports the health of the feed's sink to Config.Report. problem describes a current failure, or is
// empty if there is none. The sink is reported as behind if there is a problem or if it has rejected revisions.
// Otherwise it is reported as working.
func (f *feed) reportHealth(problem string) {
	state, name := Works, f.sink.Name()
	if problem == "" {
		problem = f.l.refused.summary(name)
	}
	if problem != "" {
		state = Behind
	}
	if !f.unhealthy.Swap(problem != "") && problem == "" {
		return // a sink is listed only after its first problem
	}
	f.l.cfg.Report(Component(name), state, problem)
}

// backfill delivers the revisions of a document that the sink lacks, and on success clears the document's
// rejection.
func (f *feed) backfill(ctx context.Context, id doc.ID) error {
	q, err := f.l.currentQueue()
	if err != nil {
		return err
	}
	name := f.sink.Name()
	tries := f.l.refused.attempts(name, id)
	revs, err := f.missingRevisions(ctx, q, id)
	if err != nil {
		return err
	}
	if len(revs) > 0 {
		f.l.log.Info("backfilling missing revisions", "to", name, "document", id, "revisions", len(revs))
		if err := f.deliver(ctx, Batch{Revisions: revs}); err != nil {
			return err
		}
	}
	if _, erased := f.l.Tombstone(id); erased || len(revs) > 0 || tries > 0 {
		// If the document is erased, purge what was just written or left behind.
		latest, seq, err := q.Latest(ctx, id)
		if err == nil && latest.State == doc.StateErased {
			err = f.deliver(ctx, Batch{Revisions: []Revision{{Seq: seq, Record: latest}}})
		}
		if err != nil {
			return err
		}
	}
	if tries == 0 || f.l.refused.attempts(name, id) != tries {
		return nil
	}
	if err := f.l.refused.remove(name, id); err != nil {
		return err
	}
	f.reportHealth("")
	return nil
}

// missingRevisions returns the revisions of a document that the sink lacks, oldest first. They come from the log
// and, unless the sink is the archive, from the archive.
func (f *feed) missingRevisions(ctx context.Context, q *queue.Queue, id doc.ID) ([]Revision, error) {
	held, err := f.sink.Held(ctx, id)
	if err != nil {
		return nil, err
	}
	found := map[uint64]Revision{}
	if f != f.l.archiveFeed {
		older, err := f.l.archive.revisions(ctx, id)
		if err != nil {
			return nil, err
		}
		for _, r := range older {
			found[r.Revision] = Revision{Record: r}
		}
	}
	err = q.Revisions(ctx, id, func(seq uint64, r doc.Record) error {
		found[r.Revision] = Revision{Seq: seq, Record: r}
		return nil
	})
	if err != nil {
		return nil, err
	}
	var out []Revision
	for _, number := range slices.Sorted(maps.Keys(found)) {
		if number > held.Last || slices.Contains(held.Missing, number) {
			out = append(out, found[number])
		}
	}
	return slices.DeleteFunc(out, f.excludes), nil
}

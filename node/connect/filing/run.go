package filing

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	checkPeriod     = 5 * time.Second // between checks of an idle destination, and before the first retry of a document
	maxRetryDelay   = 10 * time.Minute
	documentTimeout = 10 * time.Minute
	checkTimeout    = 30 * time.Second
	noteTimeout     = 5 * time.Second
)

var (
	errNotSaved = doc.NewCause("progress_not_saved", "the progress of the filing cannot be saved", "check that most nodes are running")
	errNoTerm   = doc.NewCause("ledger_not_written", "the folder .recto takes no new files", "check the free space and the permissions")
)

// failure is the last error of a document in progress.Failed.
type failure struct {
	err   error
	delay time.Duration
	next  time.Time
}

// runner is the loop of one filing. It decides which document is visited next; a visit decides all else.
type runner struct {
	settings    Filing
	task        *connect.Task
	site        connect.Site
	destination destination
	progress    progress
	term        uint64 // 0 while the destination takes no writes
	failures    map[doc.ID]failure
	// removed is the position in the document log up to which removals are done. It is never behind the task's.
	removed record.Position
	// began, checked, watched, purged and scanned are when the runner started, and last did each of its periodic tasks.
	began, checked, watched, purged, scanned time.Time
	// revisits holds the documents that the last call of watch has found.
	revisits []revisit
	// termErr and patternErr are set while nothing can be filed. The runner continues, so that erasures take effect.
	termErr, patternErr error
	isReported          bool
}

// Run implements connect.System. It returns if the destination is unusable, and is then restarted at the same revision.
func (s Filing) Run(ctx context.Context, t *connect.Task) (err error) {
	r := &runner{settings: s, task: t, site: t.Site(), failures: map[doc.ID]failure{}, removed: t.Position(), began: time.Now()}
	if r.destination, err = s.destination(ownerName(r.site, t.Name())); err != nil {
		return err
	}
	err = r.start(ctx)
	for ctx.Err() == nil && err == nil {
		if err = r.check(ctx); err == nil && !r.site.Ready() {
			background.Sleep(ctx, time.Second/10)
			continue
		}
		for _, step := range []func(context.Context) error{r.removeAhead, r.decide, r.watch, r.retry, r.advance} {
			if err == nil {
				err = step(ctx)
			}
		}
		if err == nil {
			r.report(ctx)
		}
	}
	if connect.IsLogReset(err) { // the new log may lack changes, or have older ones
		r.progress.startScan(true)
		t.SaveState(ctx, r.progress)
	}
	return err
}

// start marks a new destination. Nothing is filed until the cluster has recorded that, because a later leader would
// otherwise mark its own empty mount point.
func (r *runner) start(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	if err := r.settings.checkOverlap(r.site); err != nil {
		return err
	}
	p := &r.progress
	r.task.LoadState(p)
	if address := filepath.Clean(r.settings.Address); p.Address != address {
		wasUsed, err := r.destination.adopt(ctx)
		if err != nil {
			return err
		}
		if *p = (progress{Address: address, Adoption: rand.Text(), Failed: p.Failed, MissedSince: p.MissedSince}); wasUsed {
			p.startScan(true)
		}
	}
	if existing := r.settings.existingTypes(); p.Existing != existing {
		if p.Existing = existing; existing != "" {
			p.startScan(false)
		}
	}
	return r.save(ctx)
}

// save stores the progress, which the cluster accepts only from its leader.
func (r *runner) save(ctx context.Context) error {
	if !r.task.SaveState(ctx, r.progress) {
		return errNotSaved
	}
	return nil
}

// check periodically verifies that the destination is there and has not become an input, and that the pattern fits the types.
func (r *runner) check(ctx context.Context) error {
	if time.Since(r.checked) < checkPeriod {
		return nil
	}
	r.checked = time.Now()
	if err := r.settings.checkOverlap(r.site); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	wasBroken := r.patternErr != nil || r.termErr != nil
	if types, err := r.site.Types(ctx); err == nil { // otherwise, each document fails with that error
		r.patternErr = r.settings.checkFields(types)
	}
	if err := r.destination.use(ctx, func(ledger) error { return nil }); err != nil {
		return err
	}
	err := r.beginTerm(ctx)
	if wasBroken && r.patternErr == nil && r.termErr == nil {
		clear(r.failures) // retry at once
	}
	return err
}

// beginTerm takes the destination over from all former leaders. The node may have become one of them meanwhile, so the
// cluster confirms it afterwards.
func (r *runner) beginTerm(ctx context.Context) error {
	if r.term != 0 {
		return nil
	}
	var term uint64
	r.termErr = r.destination.use(ctx, func(l ledger) (err error) {
		term, err = l.beginTerm(ctx)
		return err
	})
	if r.termErr != nil {
		return nil
	}
	r.term = term
	return r.save(ctx)
}

// isRemoval reports whether a revision can only take files away.
func (r *runner) isRemoval(revision doc.Record) bool {
	return !isBeingRead(revision) && !(isFinished(revision) && r.settings.selectsType(revision.Kind()))
}

// removeAhead handles the removals up to the end of the document log, however many writes precede them.
func (r *runner) removeAhead(ctx context.Context) error {
	for {
		revisions, from, err := r.site.Log.Behind(ctx, r.removed)
		if err != nil {
			return err
		}
		if from != r.removed { // the log was recreated or truncated, which the task has yet to notice
			if at := r.task.Position(); at != r.removed {
				r.removed = at
				continue
			}
			return nil
		}
		for _, rev := range revisions {
			if r.isRemoval(rev.Record) {
				if err := r.visitRevision(ctx, rev, r.isRemoval); err != nil {
					return err
				}
			}
			r.removed.Seq = rev.Seq
		}
		if len(revisions) == 0 {
			return nil
		}
	}
}

// advance handles the next write in the document log. If there is none, it continues the scan.
func (r *runner) advance(ctx context.Context) error {
	wait := time.Second
	if r.progress.isScanning() || len(r.failures) < len(r.progress.Failed) || len(r.revisits) > 0 {
		wait = time.Millisecond
	}
	for {
		rev, ok, err := r.task.Next(ctx, wait)
		if err != nil {
			return err
		}
		if !ok {
			return r.scan(ctx)
		}
		isWrite := !isBeingRead(rev.Record) && !r.isRemoval(rev.Record)
		if isWrite || rev.Seq > r.removed.Seq && !isBeingRead(rev.Record) {
			err = r.visitRevision(ctx, rev, func(doc.Record) bool { return true })
		}
		if err != nil {
			return err
		}
		r.task.Ack(rev.Seq)
		if isWrite || rev.Seq >= r.removed.Seq {
			r.removed.Seq = max(r.removed.Seq, rev.Seq)
			return nil
		}
	}
}

// visitRevision visits the document of a revision, unless isDue rejects its latest revision, which is then yet to come.
func (r *runner) visitRevision(ctx context.Context, rev record.Revision, isDue func(doc.Record) bool) error {
	indexCtx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	if err := r.site.Log.Wait(indexCtx, rev.Seq); err != nil {
		return doc.Errorf(doc.Unavailable, "this node's document index is lagging behind")
	}
	if latest, err := r.site.Records.Get(ctx, rev.Record.ID); err == nil && !isDue(latest) {
		return nil
	}
	return r.visit(ctx, rev.Record.ID, purpose{mayAdd: true})
}

// retry visits one failed document that is due.
func (r *runner) retry(ctx context.Context) error {
	i := slices.IndexFunc(r.progress.Failed, func(id doc.ID) bool { return time.Now().After(r.failures[id].next) })
	if i < 0 {
		return nil
	}
	return r.visit(ctx, r.progress.Failed[i], purpose{mayAdd: true})
}

// visit brings the files of a document up to date with its latest revision. If that fails although the destination works,
// the document is set aside for a retry, and visit returns nil.
func (r *runner) visit(ctx context.Context, id doc.ID, p purpose) error {
	p.mayAdd = p.mayAdd || slices.Contains(r.progress.Failed, id) // any visit that succeeds ends the retries
	latest, err := r.site.Records.Get(ctx, id)
	if doc.CodeOf(err) == doc.NotFound { // a restore has lost the document
		latest, err = doc.Record{Arrival: doc.Arrival{ID: id}}, nil
	}
	if err == nil {
		documentCtx, cancel := context.WithTimeout(ctx, documentTimeout)
		defer cancel()
		err = r.destination.use(documentCtx, func(l ledger) error {
			v := visit{ledger: l, purpose: p, settings: r.settings, site: r.site, revisions: r.site.Records.Revisions, term: r.term, record: latest}
			err := v.run(documentCtx)
			if err == nil && r.progress.noteRetained(id, v.entry.Kept) {
				r.task.SaveState(ctx, r.progress)
			}
			return err
		})
	}
	if ignore(err, errHeld) != nil {
		if outage := r.findOutage(ctx); outage != nil {
			return outage
		}
	}
	latest.ID = id
	r.recordOutcome(ctx, latest, err)
	return nil
}

// findOutage returns an error if no document can be visited.
func (r *runner) findOutage(ctx context.Context) error {
	checkCtx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	return cmp.Or(ctx.Err(), r.destination.use(checkCtx, func(l ledger) error {
		if r.term == 0 {
			return nil
		}
		return l.checkTerm(checkCtx, r.term)
	}))
}

// recordOutcome updates the lists of failed and held documents. They are saved together with the position in the log, so no
// document is skipped.
func (r *runner) recordOutcome(ctx context.Context, latest doc.Record, err error) {
	p, id := &r.progress, latest.ID
	isHeld := errors.Is(err, errHeld)
	hasFailed, hadFailed, wasHeld := err != nil && !isHeld, slices.Contains(p.Failed, id), slices.Contains(p.Held, id)
	isSame := func(other doc.ID) bool { return other == id }
	room := maxListed
	if lifecycle.IsErased(latest) {
		room *= 2
	}
	before := *p
	switch {
	case !hasFailed:
		p.Failed = slices.DeleteFunc(p.Failed, isSame)
		delete(r.failures, id)
	case hadFailed || len(p.Failed) < room:
		delay := min(max(2*r.failures[id].delay, checkPeriod), maxRetryDelay)
		p.Failed, r.failures[id] = append(slices.DeleteFunc(p.Failed, isSame), id), failure{err, delay, time.Now().Add(delay)}
	case !isSince(latest.UpdatedAt, p.MissedSince):
		p.MissedSince = cmp.Or(latest.UpdatedAt, time.Unix(1, 0))
	}
	switch {
	case err == nil:
		p.Held = slices.DeleteFunc(p.Held, isSame)
	case isHeld && !wasHeld && len(p.Held) < maxListed:
		p.Held = append(p.Held, id)
	case isHeld && !wasHeld:
		p.HasMoreHeld = true
	}
	isListChanged := len(p.Failed) != len(before.Failed) || len(p.Held) != len(before.Held)
	if isListChanged || p.HasMoreHeld != before.HasMoreHeld || !p.MissedSince.Equal(before.MissedSince) {
		r.task.SaveState(ctx, p)
	}
}

// report shows the most urgent problem in the connection's status.
func (r *runner) report(ctx context.Context) {
	problem := cmp.Or(r.termErr, r.patternErr)
	if problem == nil && len(r.failures) > 0 {
		id := slices.Min(slices.Collect(maps.Keys(r.failures)))
		problem = doc.NewCause("not_filed", "the files of document %[1]s cannot be written (documents affected: %[2]s)", "%[3]s",
			string(id), strconv.Itoa(len(r.progress.Failed)), r.failures[id].err.Error())
	}
	if problem == nil && len(r.progress.Held) > 0 {
		problem = heldCause(r.task.Name(), r.progress)
	}
	switch {
	case problem != nil:
		r.isReported = true
		r.task.MarkFailed(ctx, problem)
	case r.isReported && len(r.progress.Failed) == 0:
		r.isReported = false
		r.task.MarkHealthy(ctx)
	}
}

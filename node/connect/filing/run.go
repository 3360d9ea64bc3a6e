package filing

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	checkPeriod     = 5 * time.Second // between checks of an idle destination, and before the first retry of a document
	maxRetryDelay   = 10 * time.Minute
	documentTimeout = 10 * time.Minute
	checkTimeout    = 30 * time.Second
	scanBatch       = 100
	// maxFailed limits progress.Failed. Further changes then wait in the document log.
	maxFailed = 1000
)

// progress is the state of a filing, besides its position in the document log.
type progress struct {
	Address string `json:"address,omitempty"` // the destination that has received the marker
	// Scanning is set while all stored documents are compared with the ledger. Those up to After have been.
	Scanning bool   `json:"scanning,omitempty"`
	After    doc.ID `json:"after,omitempty"`
	// Existing is the Filing.existingTypes for which the last scan was started.
	Existing string `json:"existing,omitempty"`
	// Failed lists the documents that are to be retried.
	Failed []doc.ID `json:"failed,omitempty"`
}

// decodeProgress returns a saved state, or the zero value if there is none.
func decodeProgress(state json.RawMessage) (p progress) {
	if json.Unmarshal(state, &p) != nil {
		return progress{}
	}
	return p
}

// existingTypes identifies the types whose earlier documents are to be filed.
func (s Filing) existingTypes() string {
	if !s.Existing {
		return ""
	}
	return cmp.Or(strings.Join(s.Types, ","), "*")
}

// awaits implements connect.Named.Awaits. A document of another type counts if it may have been filed under a former one.
func awaits(system connect.SystemState[Filing], r doc.Record, isAcknowledged bool) bool {
	s, p := system.Setting, decodeProgress(system.State)
	isScanDue := p.Scanning && p.After < r.ID || s.Existing && (p.Existing != s.existingTypes() || p.Address != filepath.Clean(s.Address))
	mayConcern := s.selectsType(r.Kind()) || r.Revision > record.FirstResultRevision
	return slices.Contains(p.Failed, r.ID) || mayConcern && (!isAcknowledged || isScanDue)
}

// failure is the last error of a document in progress.Failed.
type failure struct {
	err   error
	delay time.Duration
	next  time.Time
}

// runner follows the document log for one filing.
type runner struct {
	settings    Filing
	task        *connect.Task
	site        connect.Site
	destination destination
	progress    progress
	failures    map[doc.ID]failure
	checked     time.Time // when the destination was last checked
	// patternErr is set while the pattern names a removed field. The runner continues, so that erasures take effect.
	patternErr error
}

// Run implements connect.System. It returns if the destination is unusable, and is then restarted at the same revision.
func (s Filing) Run(ctx context.Context, t *connect.Task) (err error) {
	r := &runner{settings: s, task: t, site: t.Site(), failures: map[doc.ID]failure{}}
	if r.destination, err = s.destination(ownerName(r.site, t.Name())); err != nil {
		return err
	}
	if err := r.start(ctx); err != nil {
		return err
	}
	for ctx.Err() == nil && err == nil {
		err = inOrder(
			func() error { return r.check(ctx) },
			func() error { return r.retry(ctx) },
			func() error { return r.advance(ctx) },
		)
		r.report(ctx)
	}
	if connect.IsLogReset(err) { // the new log may lack changes, or have older ones
		r.progress.Scanning, r.progress.After = true, ""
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
		*p = progress{Address: address, Scanning: wasUsed, Failed: p.Failed}
	}
	if existing := r.settings.existingTypes(); p.Existing != existing {
		if p.Existing = existing; existing != "" {
			p.Scanning, p.After = true, ""
		}
	}
	if !r.task.SaveState(ctx, p) {
		return doc.NewCause("progress_not_saved", "the progress of the filing cannot be saved", "check that most nodes are running")
	}
	return r.destination.use(ctx, func(l ledger) error { return cmp.Or(l.removeTemporary(), l.probe(ctx)) })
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
	if types, err := r.site.Types(ctx); err == nil { // otherwise, each document fails with that error
		wasBroken := r.patternErr != nil
		if r.patternErr = r.settings.checkFields(types); wasBroken && r.patternErr == nil {
			clear(r.failures) // retry at once
			r.task.MarkHealthy(ctx)
		}
	}
	return r.destination.use(ctx, func(ledger) error { return nil })
}

// retry updates one failed document that is due.
func (r *runner) retry(ctx context.Context) error {
	i := slices.IndexFunc(r.progress.Failed, func(id doc.ID) bool { return time.Now().After(r.failures[id].next) })
	if i < 0 || !r.site.Ready() {
		return nil
	}
	return r.update(ctx, r.progress.Failed[i], true)
}

// advance handles the next revision in the document log. If there is none, it continues the scan.
func (r *runner) advance(ctx context.Context) error {
	if len(r.progress.Failed) >= maxFailed || !r.site.Ready() {
		background.Sleep(ctx, time.Second/10)
		return nil
	}
	wait := time.Second
	if r.progress.Scanning || len(r.failures) < len(r.progress.Failed) {
		wait = time.Millisecond
	}
	rev, ok, err := r.task.Next(ctx, wait)
	if err != nil {
		return err
	}
	if !ok {
		return r.scan(ctx)
	}
	if !isBeingRead(rev.Record) {
		indexCtx, cancel := context.WithTimeout(ctx, checkTimeout)
		defer cancel()
		if err := r.site.Log.Wait(indexCtx, rev.Seq); err != nil {
			return doc.Errorf(doc.Unavailable, "this node's document index is lagging behind")
		}
		if err := r.update(ctx, rev.Record.ID, true); err != nil {
			return err
		}
	}
	r.task.Ack(rev.Seq)
	return nil
}

// scan updates the next stored documents, for about a second.
func (r *runner) scan(ctx context.Context) error {
	p := &r.progress
	if !p.Scanning {
		return nil
	}
	for began := time.Now(); p.Scanning && time.Since(began) < time.Second && len(p.Failed) < maxFailed; {
		records, err := r.site.Records.LatestAfter(p.After, scanBatch)
		if err != nil {
			return err
		}
		p.Scanning = len(records) > 0
		for _, stored := range records {
			if err := r.update(ctx, stored.ID, r.settings.Existing); err != nil {
				return err
			}
			if p.After = stored.ID; time.Since(began) > time.Second {
				break
			}
		}
	}
	r.task.SaveState(ctx, p) // after a failure, the next leader repeats these documents
	return nil
}

// update brings the files of a document up to date with its latest revision. If that fails although the destination works,
// the document is set aside for a retry, and update returns nil.
func (r *runner) update(ctx context.Context, id doc.ID, mayAdd bool) error {
	latest, err := r.site.Records.Get(ctx, id)
	if err == nil {
		documentCtx, cancel := context.WithTimeout(ctx, documentTimeout)
		defer cancel()
		err = r.destination.use(documentCtx, func(l ledger) error {
			return (&update{ledger: l, settings: r.settings, site: r.site, record: latest}).run(documentCtx, mayAdd)
		})
	} else if doc.CodeOf(err) == doc.NotFound { // a restore has removed the document
		err = nil
	}
	if err != nil {
		probeCtx, cancel := context.WithTimeout(ctx, checkTimeout)
		defer cancel()
		if outage := cmp.Or(ctx.Err(), r.destination.use(probeCtx, func(l ledger) error { return l.probe(probeCtx) })); outage != nil {
			return outage
		}
	}
	r.recordOutcome(ctx, id, err)
	return nil
}

// recordOutcome adds a document to the failed ones, or removes it if err is nil. The list is saved together with the position
// in the log, so a failed document is never skipped.
func (r *runner) recordOutcome(ctx context.Context, id doc.ID, err error) {
	p := &r.progress
	hadFailed := slices.Contains(p.Failed, id)
	p.Failed = slices.DeleteFunc(p.Failed, func(other doc.ID) bool { return other == id })
	if err == nil {
		delete(r.failures, id)
	} else {
		delay := min(max(2*r.failures[id].delay, checkPeriod), maxRetryDelay)
		p.Failed, r.failures[id] = append(p.Failed, id), failure{err, delay, time.Now().Add(delay)}
	}
	if hadFailed != (err != nil) {
		r.task.SaveState(ctx, p)
	}
	if hadFailed && len(p.Failed) == 0 {
		r.task.MarkHealthy(ctx)
	}
}

// report shows a broken pattern, or one of the failed documents, in the connection's status.
func (r *runner) report(ctx context.Context) {
	if r.patternErr != nil {
		r.task.MarkFailed(ctx, r.patternErr)
		return
	}
	if len(r.failures) == 0 {
		return
	}
	id := slices.Min(slices.Collect(maps.Keys(r.failures)))
	r.task.MarkFailed(ctx, doc.NewCause("not_filed", "the files of document %[1]s cannot be written (documents affected: %[2]s)", "%[3]s",
		string(id), strconv.Itoa(len(r.progress.Failed)), r.failures[id].err.Error()))
}

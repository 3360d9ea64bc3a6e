package review

import (
	"context"
	"log/slog"
	"slices"
	"time"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/internal/extract/find/induction"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/types"
)

const (
	// ReleaseInterval is the time between calls of [Releaser.Run].
	ReleaseInterval = time.Second
	// maxReleaseCandidates is the number of a type's newest waiting documents that are tested.
	maxReleaseCandidates = 500
	// releaseWindow is how long after a change of memory new waiting documents are tested too. They may have been in
	// progress during the change.
	releaseWindow = time.Minute
	// releaseActor is the author of the revision that queues a released document.
	releaseActor = "worker"
)

// Releaser reprocesses waiting documents that benefit from later reviews in their layout: they would now finish, or
// have other values. It covers the types that rely on layouts. It first extracts each document without storing the
// result, so a document that would not benefit gets no new revision and causes no LLM request.
//
// Every node runs a Releaser, because each node builds its own memory. A Releaser is not safe for concurrent use.
type Releaser struct {
	Dispatcher *Dispatcher
	// Knowledge returns what this node has learned, by type name.
	Knowledge func() map[string]lesson.Knowledge
	Logger    *slog.Logger

	passes map[string]*releasePass // by type name
}

// releasePass tracks the test of a type's waiting documents with one version of its memory.
type releasePass struct {
	memory   *lesson.Memory
	began    time.Time
	tested   map[doc.ID]bool
	finished bool
}

// Run tests the waiting documents of each type whose memory has changed, and queues those that benefit.
func (rl *Releaser) Run(ctx context.Context) {
	if rl.passes == nil {
		rl.passes = map[string]*releasePass{}
	}
	for name, known := range rl.Knowledge() {
		if known.Memory == nil || known.Memory.Templates.Len() == 0 || !types.ReliesOnLayouts(name) {
			continue
		}
		pass := rl.passes[name]
		if pass == nil || pass.memory != known.Memory {
			pass = &releasePass{memory: known.Memory, began: time.Now(), tested: map[doc.ID]bool{}}
			rl.passes[name] = pass
		}
		if !pass.finished {
			complete := rl.releaseType(ctx, name, known, pass.tested)
			pass.finished = complete && time.Since(pass.began) > releaseWindow
		}
	}
}

// releaseType releases the waiting documents of a type that are not in tested, and adds them to it. It reports whether
// no document is left for a later call.
func (rl *Releaser) releaseType(ctx context.Context, typeName string, known lesson.Knowledge, tested map[doc.ID]bool) (complete bool) {
	list, err := rl.Dispatcher.Records.List(ctx, doc.Query{Type: typeName, State: doc.StateReview, Limit: maxReleaseCandidates, CountTo: 1})
	if err != nil {
		return false // the index is being built
	}
	complete = true
	for _, d := range list.Documents {
		if tested[d.ID] {
			continue
		}
		err := rl.release(ctx, d.ID, known)
		switch code := doc.CodeOf(err); {
		case ctx.Err() != nil:
			return false
		case code == doc.Conflict || code == doc.Unavailable:
			complete = false
			continue
		case err != nil && code != doc.NotFound:
			rl.Logger.Warn("cannot test whether a waiting document still needs review", "id", d.ID, "error", err)
		}
		tested[d.ID] = true
	}
	return complete
}

// release queues a document if it benefits from the knowledge known. It returns Conflict if a reviewer has claimed
// the document or has changed it meanwhile.
func (rl *Releaser) release(ctx context.Context, id doc.ID, known lesson.Knowledge) error {
	d := rl.Dispatcher
	r, err := d.Records.Get(ctx, id)
	if err != nil || !waitsOnlyForValues(r) {
		return err
	}
	if err := rl.checkUnclaimed(id); err != nil {
		return err
	}
	words, err := d.Reader.PageText(ctx, r)
	if err != nil {
		return err
	}
	typed := r
	typed.Type = r.Result.Type
	results, err := d.Reader.Answers(ctx, typed, words, []lesson.Knowledge{known})
	if err != nil || len(results) == 0 {
		return err
	}
	typed.Result = &results[0]
	benefits, err := d.Decider.WouldDefer(ctx, typed)
	wasReadByLayout := slices.Contains(r.Result.Models, induction.Reader) // a dry run cannot repeat that reading
	benefits = !wasReadByLayout && (benefits || supersedes(results[0], *r.Result))
	if err == nil && !benefits && (wasReadByLayout || len(r.Result.NeedsModel) > 0) {
		benefits, err = rl.isConfirmedNow(ctx, r, results[0], known, words)
	}
	if err != nil || !benefits {
		return err
	}
	if err := rl.checkUnclaimed(id); err != nil { // extraction takes a while
		return err
	}
	next, err := r.Next(doc.StateQueued, releaseActor, time.Now().UTC())
	if err != nil {
		return err
	}
	next.Attempts = 0
	_, err = d.Records.Append(ctx, next)
	return err
}

// isConfirmedNow reports whether reviews now confirm or correct a value of r, which a model or a learned layout has read, or
// have settled a hold of its template. dryRun is its local extraction with the knowledge known.
func (rl *Releaser) isConfirmedNow(ctx context.Context, r doc.Record, dryRun doc.Result, known lesson.Knowledge, words doc.Reading) (bool, error) {
	t, err := rl.Dispatcher.Types.Get(ctx, r.Result.Type)
	if err != nil || t.Revision() != r.Result.TypeRevision { // reprocessing would send a request
		return false, err
	}
	reading := induction.Read(known.Memory.Examples, t, r.ID, words)
	if !reading.IsFamiliar && slices.Contains(r.Result.Models, induction.Reader) {
		return false, nil
	}
	isChange := func(h doc.ReviewHold) bool { return h.Code.Reason() == doc.ReasonLayoutChanged }
	remains := func(h doc.ReviewHold) bool { return isChange(h) && !reading.Explains(h) }
	isSettled := reading.IsConfirmed && slices.ContainsFunc(r.OpenHolds(), isChange) && !slices.ContainsFunc(dryRun.AllHolds(), remains)
	return isSettled || slices.ContainsFunc(r.Result.Fields, func(f doc.Field) bool {
		v, local := reading.Values[f.Name], dryRun.Field(f.Name)
		if v.State != induction.Verified || f.Type == doc.IBAN || !reading.IsConfirmed && local != nil && accept.Has(*local, accept.LayoutDiffers) {
			return false
		}
		isSame := len(v.Fields) == 0 && f.Value == "" || slices.ContainsFunc(v.Fields, func(read doc.Field) bool { return read.Value == f.Value })
		return v.IsCorrected && !isSame || v.IsConfirmed() && isSame && !f.Accepted && accept.StatusOf(f) != doc.ValueDisputed
	}), nil
}

// supersedes reports whether the result of a dry run needs no review, or has other values than the stored result. A
// dry run sends no LLM requests, so its values are not compared with a result that an LLM completed.
func supersedes(dryRun, stored doc.Result) bool {
	differs := func(f doc.Field) bool { return !slices.Equal(dryRun.Values(f.Name), stored.Values(f.Name)) }
	return dryRun.Route != doc.RouteReview || len(stored.Asked) == 0 && slices.ContainsFunc(dryRun.Fields, differs)
}

var errClaimed = &doc.Error{Code: doc.Conflict, Detail: "claimed"}

// checkUnclaimed returns Conflict if a reviewer has claimed the document.
func (rl *Releaser) checkUnclaimed(id doc.ID) error {
	if rl.Dispatcher.Holder(id).By != "" {
		return errClaimed
	}
	return nil
}

// waitsOnlyForValues reports whether r waits because of its extraction, and not because of a payment control or of a
// user who has corrected, assigned or reopened it.
func waitsOnlyForValues(r doc.Record) bool {
	untouched := r.Review == nil && r.Assigned == nil && (r.By == releaseActor || r.By == doc.ByModels)
	isKept := func(h doc.ReviewHold) bool { return h.FormerType != "" && h.FormerType != r.Kind() } // reprocessing cannot end it
	return r.State == doc.StateReview && r.Result != nil && untouched && !slices.ContainsFunc(r.OpenHolds(), isKept) &&
		(r.HasReason(doc.ReasonUnverifiedField) || r.HasReason(doc.ReasonMissingField) || r.HasReason(doc.ReasonLayoutChanged)) &&
		!slices.ContainsFunc(r.ReviewReasons, func(reason doc.ReviewReason) bool { return reason.Code.IsControl() })
}

package worker

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/recto-edge/recto/node/decision"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/queue"
	"github.com/recto-edge/recto/node/reader"
)

// byWorker is who made a revision that a worker appended.
const byWorker = "worker"

// Pauses before a job comes again that cost no attempt.
const (
	conflictPause = time.Second
	logPause      = 5 * time.Second  // for a log that cannot write
	storePause    = 30 * time.Second // for a store that has no room or does not answer
)

// work reads one document. It is called again for the same document after a
// crash or a failure, so every step of it may be repeated: the answer comes from
// the cache when it was already found, and appending a revision that somebody
// else appended first makes the job look again.
func (w *Worker) work(ctx context.Context, job queue.Job) error {
	return w.process(ctx, job, func(context.Context, doc.Record) error {
		w.cfg.Before(ctx)
		return nil
	})
}

// process is work that begins with prepare, whose error is the outcome of the job.
func (w *Worker) process(ctx context.Context, job queue.Job, prepare func(context.Context, doc.Record) error) error {
	rec := job.Record
	defer w.load.begin(rec.ID)()
	// Before the document is begun: a store that is away says nothing about it.
	_, done, err := w.files.get(ctx, rec.SHA256)
	if code := doc.CodeOf(err); code == doc.Unavailable || code == doc.Full {
		w.log.Warn("cannot open the document; trying again later", "id", rec.ID, "error", err)
		return queue.Snooze(storePause)
	}
	if err == nil {
		defer done()
	}
	rec.Attempts = job.Attempt
	reading, err := rec.Next(doc.StateReading, byWorker, time.Now().UTC())
	if err != nil {
		return queue.Cancel(err)
	}
	if _, err := w.cfg.Log.Append(ctx, reading); err != nil {
		return notAppended(err)
	}
	var out extract.Output
	// What is still queued was never begun: its job came back without being read.
	exhausted := job.Exhausted && job.Record.State == doc.StateReading
	if exhausted {
		err = doc.Errorf(doc.Internal, "the worker crashed %d times on this document; not retrying automatically", job.Attempt)
	} else {
		if err := prepare(ctx, reading); err != nil {
			return err
		}
		var done func()
		out, done, err = w.read(ctx, reading)
		defer done() // the parts of an archive are read from it
	}
	var wait *doc.Error
	if err == nil && len(out.Parts) == 0 {
		out.Result, wait = w.complete(ctx, reading, out.Result, job.Rest)
	}
	if ctx.Err() != nil {
		return context.Cause(ctx) // stopped: redelivered, not failed
	}
	for stage, ms := range out.Result.TimingsMS {
		w.cfg.Metrics.Stage(stage, time.Duration(ms)*time.Millisecond)
	}
	// What was found is recorded even if the node is being stopped meanwhile.
	ctx = context.WithoutCancel(ctx)
	next, retry := w.settle(ctx, reading, out, err, job.LastAttempt || job.Exhausted)
	if retry != nil {
		return retry
	}
	if err := w.cfg.Decider.Decide(ctx, reading, &next, decision.Request{}); err != nil {
		return notAppended(err)
	}
	if wait != nil && next.State == doc.StateReview {
		next.State, next.Reason = doc.StateHeld, wait
	}
	if next, err = w.appendOutcome(ctx, reading, next); err != nil {
		w.cfg.Log.DropIfErased(rec)
		return notAppended(err)
	}
	pages, kind := 0, next.Type
	if next.Result != nil {
		pages, kind = next.Result.Pages, next.Result.Type
	}
	w.cfg.Metrics.Settled(string(next.State), kind, pages)
	return nil
}

// notAppended turns the error of an append into the outcome of the job. A conflict
// means that the job saw an older state than the log has: that somebody moved the
// document on, but also that its own revision arrived when no answer did. Only a second
// look tells them apart. A log that is full or away says nothing about the document. So
// the job comes again in each case and costs no attempt.
func notAppended(err error) error {
	switch doc.CodeOf(err) {
	case doc.Conflict:
		return queue.Snooze(conflictPause)
	case doc.Full, doc.Unavailable:
		return queue.Snooze(logPause)
	}
	return err
}

// read finds the answer about a document. The caller calls done when it needs the
// original no more.
func (w *Worker) read(ctx context.Context, rec doc.Record) (out extract.Output, done func(), err error) {
	ctx, cancel := context.WithTimeout(ctx, w.cfg.FileTimeout)
	defer cancel()
	in, done, err := w.input(ctx, rec)
	if err != nil {
		return extract.Output{}, func() {}, err
	}
	in.Progress = func(stage string, page, pages int) {
		w.cfg.Log.Progress(doc.Event{ID: rec.ID, Revision: rec.Revision, State: rec.State, Name: rec.Name, Stage: stage, Page: page, Pages: pages, At: time.Now().UTC()})
	}
	in.Spare = w.load.spare
	in.Share = func(pages int) []extract.Helper { return w.helpers(in, pages) }
	out, err = w.cfg.Reader.Read(ctx, in)
	return out, done, err
}

// settle makes the revision that ends a job, or gives the error with which the
// job is to be repeated.
func (w *Worker) settle(ctx context.Context, rec doc.Record, out extract.Output, err error, last bool) (doc.Record, error) {
	now := time.Now().UTC()
	if err == nil && len(out.Parts) > 0 {
		return w.unpack(ctx, rec, out)
	}
	if err == nil {
		next, err := rec.Next(doc.StateReview, byWorker, now)
		next.Result = &out.Result
		next.Children = nil // it may have been several documents when it was read before
		w.cfg.Reviews.KeepReview(ctx, rec, &next)
		return next, err
	}
	reason := reader.Reason(err)
	to := doc.StateFailed
	switch {
	case reason.Detail == doc.DetailPassword:
		to = doc.StateHeld
	case !final(reason.Code) && !last:
		w.log.Warn("cannot read the document; trying again", "id", rec.ID, "attempt", rec.Attempts, "error", err)
		return doc.Record{}, err
	}
	w.log.Warn("the document cannot be read", "id", rec.ID, "state", to, "code", reason.Code, "detail", reason.Detail)
	next, err := rec.Next(to, byWorker, now)
	next.Reason = reason
	return next, err
}

// final says whether an error of this code stays when the job is repeated.
func final(c doc.Code) bool {
	return c == doc.Invalid || c == doc.TooLarge || c == doc.NotFound
}

// Channels of documents that were found inside others.
const (
	fromArchive = "archive"
	fromBatch   = "batch"
)

// unpack delivers what an archive, e-mail, batch or PDF holds as documents of their
// own, each durable before the parent is done.
func (w *Worker) unpack(ctx context.Context, rec doc.Record, out extract.Output) (doc.Record, error) {
	next, err := rec.Next(doc.StateReview, byWorker, time.Now().UTC())
	if err != nil {
		return next, err
	}
	next.Children = nil // read again, it holds the same ones
	channel := fromArchive
	if out.Result.Split != nil {
		channel = fromBatch
	}
	var refused *doc.Error
	for _, part := range out.Parts {
		receipt, err := w.deliver(ctx, part, doc.Delivery{
			Name: part.Name, Channel: channel, Sender: rec.Sender, Type: cmp.Or(part.Type, rec.Type),
			Priority: rec.Priority, Parent: rec.ID, Traceparent: rec.Traceparent,
		})
		if code := doc.CodeOf(err); code == doc.Full || code == doc.Unavailable {
			w.log.Warn("cannot store what the document holds; trying again later", "id", rec.ID, "error", err)
			return doc.Record{}, queue.Snooze(storePause)
		}
		if final(doc.CodeOf(err)) { // the other files are still delivered
			refused = cmp.Or(refused, partRefused(part, err))
			continue
		}
		if err != nil {
			return doc.Record{}, fmt.Errorf("unpack: %w", err)
		}
		if part.Reading != nil {
			w.cfg.Reader.Remember(receipt.SHA256, *part.Reading)
		}
		next.Children = append(next.Children, receipt.ID)
	}
	if refused != nil {
		failed, err := failedRevision(rec, refused)
		failed.Children = next.Children
		return failed, err
	}
	next.Result = &out.Result
	w.cfg.Reviews.KeepReview(ctx, rec, &next)
	return next, nil
}

func (w *Worker) deliver(ctx context.Context, part extract.Part, d doc.Delivery) (doc.Receipt, error) {
	r, err := part.Open()
	if err != nil {
		return doc.Receipt{}, err
	}
	defer r.Close()
	return w.cfg.Log.Submit(ctx, r, d)
}

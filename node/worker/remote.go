package worker

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
)

// handleRemoteJob processes a document whose pages are read by a remote worker. Field extraction and all writes
// happen on this node, so a remote worker that dies midway changes nothing.
func (w *Worker) handleRemoteJob(ctx context.Context, job queue.Job) error {
	var remoteWorker string
	return w.processJob(queue.WithRemoteWorker(ctx, &remoteWorker), job, func(ctx context.Context, rec doc.Record) error {
		return w.readPagesRemotely(ctx, rec, func(name string) { remoteWorker = name; job.Rest() })
	})
}

// readPagesRemotely has a remote worker read a document's pages, and caches them. It calls onStart when the worker
// begins. A file that cannot be read remotely is then read locally, which yields the reason.
func (w *Worker) readPagesRemotely(ctx context.Context, rec doc.Record, onStart func(worker string)) error {
	if _, encrypted := w.passwords.Load(rec.ID); encrypted || rec.Join != "" || rec.Encoding != "" {
		return nil
	}
	r := w.jobReader(ctx)
	if _, cached := r.CachedPages(rec.SHA256); cached {
		return nil
	}
	w.load.add(-1) // free the local slot in the meantime
	defer w.load.add(1)
	req := PagesRequest{SHA256: rec.SHA256, Name: rec.Name, Whole: rec.Channel == fromBatch || rec.Split == doc.SplitNever}
	pages, err := w.cfg.Away.Read(ctx, req, onStart)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case doc.CodeOf(err) == doc.Unavailable:
		return queue.Snooze(0)
	case err != nil:
		return err // the document may be the cause, so the attempt counts
	case r != w.cfg.Reader(): // the remote worker may have used other languages
	case len(pages.Pages) > 0 && !slices.ContainsFunc(pages.Pages, r.ShouldReread):
		r.CachePages(rec.SHA256, pages)
	}
	return nil
}

package worker

import (
	"context"

	"github.com/recto-edge/recto/node/store/queue"
	"github.com/recto-edge/recto/node/sys/background"
)

// Start allows the worker to consume jobs from the log; see SetConsuming.
func (w *Worker) Start() {
	w.taking.Lock()
	defer w.taking.Unlock()
	w.taking.open = true
}

// SetConsuming starts or stops consuming jobs from the log, and reports whether the state changed. Stopping waits
// for the documents in progress.
func (w *Worker) SetConsuming(enabled bool) (changed bool) {
	t := &w.taking
	t.Lock()
	defer t.Unlock()
	if !t.open || enabled == (t.jobs != nil) {
		return false
	}
	if !enabled {
		t.jobs.Stop()
		t.jobs = nil
		return true
	}
	t.jobs = background.New()
	w.startConsumer(queue.WorkConfig{Slots: w.cfg.Slots}, w.handleLocalJob)
	if w.cfg.Away != nil {
		w.startConsumer(queue.WorkConfig{Slot: w.cfg.Away.ReserveWorker}, w.handleRemoteJob)
	}
	return true
}

// startConsumer consumes jobs with handle in the background until w.taking.jobs is stopped.
func (w *Worker) startConsumer(c queue.WorkConfig, handle func(context.Context, queue.Job) error) {
	c.Drain = w.cfg.Drain
	// On a full disk the result could not be recorded.
	c.Take = func() bool { return !w.cfg.Full() && (w.cfg.Paused == nil || !w.cfg.Paused()) }
	w.taking.jobs.Retry(func(ctx context.Context) error {
		return w.cfg.Log.Work(ctx, c, handle)
	}, func(err error) {
		w.log.Error("cannot consume documents from the log; retrying in a second", "error", err)
	})
}

// Stop permanently stops consuming jobs and waits for the documents in progress.
func (w *Worker) Stop() {
	t := &w.taking
	t.Lock()
	defer t.Unlock()
	t.open = false
	if t.jobs != nil {
		t.jobs.Stop()
		t.jobs = nil
	}
}

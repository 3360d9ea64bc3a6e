package memnode

import (
	"context"
	"io"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/memory"
	"github.com/recto-edge/recto/node/store/queue"
	"github.com/recto-edge/recto/node/worker"
)

type handler = func(context.Context, queue.Job) error

// jobLog takes the place of the queue. It delivers each job once, in the goroutine of the test, so a job that the
// worker postpones is an error.
type jobLog struct {
	*memory.Log
	readers, models chan handler // from which the worker's handlers can be received while it consumes jobs
}

func newJobLog(log *memory.Log) *jobLog {
	return &jobLog{Log: log, readers: make(chan handler), models: make(chan handler)}
}

// process appends a queued document, and runs its job and then any job for a model.
func (l *jobLog) process(ctx context.Context, queued doc.Record) error {
	if _, err := l.Append(ctx, queued); err != nil {
		return err
	}
	if err := deliver(ctx, l.readers, queued); err != nil {
		return err
	}
	r, err := l.Get(ctx, queued.ID)
	if err != nil || !r.AwaitsModel() {
		return err
	}
	return deliver(ctx, l.models, r)
}

func deliver(ctx context.Context, handlers <-chan handler, r doc.Record) error {
	select {
	case handle := <-handlers:
		return handle(ctx, queue.Job{Record: r, Attempt: 1, LastAttempt: true, Rest: func() {}})
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// Work implements worker.Log.
func (l *jobLog) Work(ctx context.Context, cfg queue.WorkConfig, handle handler) error {
	handlers := l.readers
	if cfg.Models {
		handlers = l.models
	}
	for {
		select {
		case handlers <- handle:
		case <-ctx.Done():
			return nil
		}
	}
}

// Submit implements worker.Log.
func (*jobLog) Submit(context.Context, io.Reader, doc.Delivery) (doc.Receipt, error) {
	return doc.Receipt{}, doc.Errorf(doc.Internal, "the file holds several documents, which needs a real node")
}

// HasModelJob implements service.Documents.
func (l *jobLog) HasModelJob(ctx context.Context, id doc.ID) (bool, error) {
	r, err := l.Get(ctx, id)
	return r.AwaitsModel(), err
}

// PublishProgress implements worker.Log.
func (*jobLog) PublishProgress(doc.Event) {}

// DropIfErased implements worker.Log.
func (*jobLog) DropIfErased(doc.Record) {}

// noPeers implements worker.Members for a single node, whose worker calls no other method.
type noPeers struct{ worker.Members }

func (noPeers) Up() []string        { return nil }
func (noPeers) IdlePeers() []string { return nil }

// noMetrics implements worker.Metrics.
type noMetrics struct{}

func (noMetrics) ObserveStage(string, time.Duration) {}
func (noMetrics) CountProcessed(string, string, int) {}

package record

import (
	"context"
	"errors"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/queue"
	"github.com/recto-edge/recto/node/sys/background"
)

// sweepPeriod is how often intake is checked for accepted documents that are not in the log yet. The check is free
// if there are none.
const sweepPeriod = 2 * time.Second

// Start takes ownership of q, repairs the log from the archive if it is damaged, and only then allows appends. It
// returns once the index has caught up with the log, and waits while the log is unavailable. The caller must call
// Stop even if Start fails.
func (l *Log) Start(ctx context.Context, q *queue.Queue) error {
	if err := l.checkAndRepair(ctx, q); err != nil {
		return errors.Join(err, q.Close())
	}
	if err := l.startConsumers(ctx, q); err != nil {
		return err
	}
	l.readers.Every(sweepPeriod, l.sweepIntake)
	for _, f := range l.feeds {
		f.startRepairTasks()
	}
	l.readers.Every(stalledCheckPeriod, l.requeueStalled)
	l.readers.Every(refillPeriod, l.refillIfRecreated)
	l.readers.Every(redeliveryPeriod, l.redeliverOrphanedJobs)
	l.readers.Every(clockPeriod, l.watchClock)
	l.readers.Go(l.compactLoop)
	l.readers.Every(expiredPeriod, l.deleteExpiredIfDue)
	if l.hasBucket() {
		l.readers.Go(l.followPendingErasures)
	}
	l.readers.Go(l.intake.RunAppender)
	l.readers.Every(releaseMemoryPeriod, func(context.Context) {
		if err := l.cfg.Cache.GiveBack(); err != nil && !errors.Is(err, cache.ErrDamaged) { // damage is reported elsewhere
			l.log.Debug("cannot release index memory", "error", err)
		}
	})
	return nil
}

// checkAndRepair compares the log with this node's index, and repairs it from the archive if they do not match.
func (l *Log) checkAndRepair(ctx context.Context, q *queue.Queue) error {
	var reason string
	err := l.retryUnavailable(ctx, PartLog, func() (err error) {
		reason, err = l.repairReason(ctx, q)
		return err
	})
	if err != nil {
		return err
	}
	l.consumeCheckpoint()
	makeConsistent := func() error { return l.markConsistent(ctx, q) }
	if reason != "" {
		l.scheduleFullComparison()
		l.log.Warn("log does not match this node's index; repairing from the archive", "why", reason)
		makeConsistent = func() error {
			l.cfg.Report(PartLog, Starting, "repairing from the archive")
			rep, err := l.repairFromArchive(ctx, q, nil)
			if err == nil {
				l.log.Info("log repaired", "documents", rep.Documents, "restored", rep.Restored)
			}
			return err
		}
	}
	if err := l.retryUnavailable(ctx, PartLog, makeConsistent); err != nil {
		return err
	}
	return l.retryUnavailable(ctx, PartLog, func() error { return l.setRebuildTarget(ctx, q) })
}

// startRetryPeriod is the pause before a step of the start is repeated.
const startRetryPeriod = time.Second

// retryUnavailable repeats a step of the start while it returns Unavailable, and reports the cause as the status of
// part. The log may elect a leader or gain replicas at any moment, particularly after a node has joined or died.
func (l *Log) retryUnavailable(ctx context.Context, part Component, step func() error) error {
	for {
		err := step()
		if doc.CodeOf(err) != doc.Unavailable || ctx.Err() != nil {
			return err
		}
		l.log.Warn("cannot open the document log; retrying", "error", err)
		l.cfg.Report(part, Starting, err.Error())
		if !background.Sleep(ctx, startRetryPeriod) {
			return err
		}
	}
}

// releaseMemoryPeriod is how often the memory that holds pages of the index file is released.
const releaseMemoryPeriod = 30 * time.Second

// Stop stops all log consumers and subscriptions, and closes the log. Workers must be stopped first.
func (l *Log) Stop() error {
	l.readers.Stop()
	l.watchers.stop()
	q := l.queue.Swap(nil)
	if q == nil {
		return nil
	}
	l.writeCheckpoint()
	return q.Close()
}

// startConsumers makes the log available, starts this node's consumers (index, sinks and progress relay), and
// waits until the index has caught up.
func (l *Log) startConsumers(ctx context.Context, q *queue.Queue) error {
	l.queue.Store(q)
	l.cfg.Report(PartLog, Works, "")
	for _, state := range []doc.State{doc.StateReceived, doc.StateQueued, doc.StateReading} {
		err := l.forEachInState(state, func(id doc.ID) error {
			if r, ok := l.index().Get(id); ok {
				l.cfg.Listener.Waiting(r)
				l.waiting.observe(r, time.Now())
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	l.readers.Go(func(ctx context.Context) { l.followLog(ctx, q) })
	l.readers.Go(func(ctx context.Context) { l.relayEvents(ctx, q) })
	for _, f := range l.feeds { // a repaired log is copied again, which is idempotent
		f.start(q)
	}
	err := l.retryUnavailable(ctx, PartIndex, func() error {
		_, last, err := q.Bounds(ctx)
		if err != nil {
			return err
		}
		return l.Wait(ctx, last)
	})
	if err != nil {
		return err
	}
	l.cfg.Report(PartIndex, Works, "")
	return nil
}

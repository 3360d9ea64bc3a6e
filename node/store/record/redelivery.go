package record

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
)

// The broker redelivers an unacknowledged job after a timeout, measured by the wall clock of the node that led the
// consumer at delivery. If that clock was ahead and its node has since restarted, no node sees a clock go
// backwards, and the document would not be processed until the time to which the clock had jumped.

const (
	redeliveryPeriod = 5 * time.Second
	// redeliverAfter is how long a job may go without a node working on it. It exceeds the longest delay between
	// attempts, which is a minute.
	redeliverAfter = 90 * time.Second
)

// orphanedJobs tracks since when each delivered job has had no node working on it.
type orphanedJobs struct{ since map[queue.HandedOut]time.Time }

// overdueConsumers finds delivered jobs that no node has worked on for redeliverAfter, and returns the names of
// their consumers. delivered lists the current unacknowledged deliveries; their times are remembered between
// calls. isProcessing reports whether any node is working on a document. Deliveries that are not processing jobs
// always count as idle: they are normally acknowledged within moments, and redelivering them is harmless.
func (d *orphanedJobs) overdueConsumers(now time.Time, delivered []queue.HandedOut, isProcessing func(doc.ID) bool) (overdue []string) {
	since := map[queue.HandedOut]time.Time{}
	for _, h := range delivered {
		if h.Work && isProcessing(h.ID) {
			continue
		}
		from, known := d.since[h]
		if !known {
			from = now
		}
		limit := redeliverAfter
		if h.Deliveries > 0 { // a model job may be snoozed, or its request may take as long
			limit += queue.MaxModelSnooze
		}
		if now.Sub(from) >= limit {
			overdue, from = append(overdue, h.Consumer), now
		}
		since[h] = from
	}
	d.since = since
	return overdue
}

// redeliverOrphanedJobs redelivers jobs that no node is working on. It is a leader task and is safe to run twice.
func (l *Log) redeliverOrphanedJobs(ctx context.Context) {
	q := l.queue.Load()
	if q == nil {
		return
	}
	ctx, done, isLeader := l.cfg.Members.LeaderContext(ctx)
	if !isLeader {
		l.redelivery.since = nil
		return
	}
	defer done()
	ctx, cancel := context.WithTimeout(ctx, redeliveryPeriod)
	defer cancel()
	out, err := q.HandedOut(ctx)
	if err != nil {
		return // the broker is unreachable, so it could not redeliver either
	}
	overdue := l.redelivery.overdueConsumers(time.Now(), out, l.cfg.Members.ProcessingSnapshot())
	if len(overdue) == 0 {
		return
	}
	if err := q.Again(ctx, overdue...); err != nil {
		l.log.Warn("cannot redeliver orphaned jobs; retrying", "consumers", overdue, "error", err)
		return
	}
	l.scheduleFullComparison()
	l.log.Warn("redelivered orphaned jobs", "consumers", overdue)
}

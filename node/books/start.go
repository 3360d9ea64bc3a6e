package books

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/doc"
)

// settled is how long reviews gather before what they teach is put together.
const settled = 2 * time.Second

// atOnce is how many records are read at a time.
const atOnce = 500

// Start takes up what was said and learned, now and whenever it changes, until Close.
func (b *Books) Start() {
	b.work.Go(b.watchReminders)
	b.work.Retry(b.recall, func(err error) { b.log.Warn("cannot load the suppliers of finished invoices yet", "error", err) })
	changed, cancel := b.cfg.State.Watch(stateKind)
	b.work.Go(func(ctx context.Context) {
		defer cancel()
		again := time.NewTimer(0) // the first time at once, and after failures
		defer again.Stop()
		pending := true
		for {
			select {
			case <-changed:
			case <-b.taught:
				if !pending { // a stream of new suppliers must not put the update off
					pending = true
					again.Reset(settled)
				}
				continue
			case <-again.C:
				pending = false
			case <-ctx.Done():
				return
			}
			if err := b.load(ctx); err != nil {
				b.log.Warn("cannot take up the list of suppliers; trying again", "error", err)
				again.Reset(settled)
			}
		}
	})
}

// Close ends what Start began.
func (b *Books) Close() { b.work.Stop() }

// watchReminders files reminders whose invoices come.
func (b *Books) watchReminders(ctx context.Context) {
	for {
		err := b.fileReminders(ctx)
		if doc.CodeOf(err) == doc.Unavailable && background.Pause(ctx, settled) {
			continue // the suppliers are not loaded yet, or the log is away
		}
		if err != nil && ctx.Err() == nil {
			b.log.Warn("cannot look for the invoices of reminders; trying again with the next one", "error", err)
		}
		select {
		case <-b.came:
		case <-ctx.Done():
			return
		}
		if !background.Pause(ctx, settled) { // many come at once
			return
		}
	}
}

// recall fills the history from all finished invoices in the index.
func (b *Books) recall(ctx context.Context) error {
	for after, more := doc.ID(""), true; more; more = after != "" {
		found, last, err := b.cfg.List.Select(ctx, doc.Query{Type: doc.TypeBooked, State: doc.StateDone}, after, atOnce)
		if err != nil {
			return err
		}
		b.history.restore(found)
		if after = last; ctx.Err() != nil {
			return context.Cause(ctx)
		}
	}
	b.history.finishScan()
	return b.load(ctx)
}

// loadTimeout is how long a request waits for the suppliers after a start.
const loadTimeout = 10 * time.Second

// WaitLoaded waits briefly for the suppliers and the history of invoices. Errors: Unavailable.
func (b *Books) WaitLoaded(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, loadTimeout)
	defer cancel()
	for !b.loaded.Load() {
		if !background.Pause(ctx, 20*time.Millisecond) {
			return doc.Errorf(doc.Unavailable, "the list of suppliers is not loaded yet: try again in a moment")
		}
	}
	return nil
}

// Changed applies a revision from the log. Call it before the index shows the revision: an invoice that anybody
// sees as finished is then already in the history.
func (b *Books) Changed(now doc.Record) {
	if b.history.follow(now) {
		b.teach()
	}
	b.invoiceCame(now)
}

func (b *Books) teach() {
	select {
	case b.taught <- struct{}{}:
	default: // it is on its way
	}
}

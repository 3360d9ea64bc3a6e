package filing

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

const (
	scanBatch = 100
	// scanSlice is how long a scan keeps the changes in the document log waiting.
	scanSlice   = time.Second
	purgePeriod = 24 * time.Hour
	// lockGrace is how long after the end of a lock its versions are deleted. The server's clock may be behind.
	lockGrace = 15 * time.Minute
)

// scan visits the next documents that the log does not name. It starts a scan for those that did not fit the lists.
func (r *runner) scan(ctx context.Context) (err error) {
	p := &r.progress
	hasRoom := len(p.Failed) <= maxListed/2 && time.Since(r.scanned) > checkPeriod
	switch {
	case p.Scanning:
		err = r.scanDocuments(ctx)
	case p.ScanningLedger:
		err = r.scanLedger(ctx)
	case !p.MissedSince.IsZero() && (hasRoom || time.Since(r.scanned) > maxRetryDelay):
		p.startScan(false)
		p.AddsSince, p.MissedSince = p.MissedSince, time.Time{}
	case p.HasMoreHeld && len(p.Held) <= maxListed/2:
		p.startScan(true)
	default:
		return nil
	}
	if r.scanned = time.Now(); !p.isScanning() {
		p.AddsSince, p.Choice = time.Time{}, ""
	}
	r.task.SaveState(ctx, p) // after a failure, the next leader repeats these documents
	return err
}

func (r *runner) scanDocuments(ctx context.Context) error {
	p := &r.progress
	for began := time.Now(); p.Scanning && time.Since(began) < scanSlice; {
		records, err := r.site.Records.LatestAfter(p.After, scanBatch)
		if err != nil {
			return err
		}
		p.Scanning = len(records) > 0
		for _, stored := range records {
			mayAdd := r.settings.Existing || isSince(stored.UpdatedAt, p.AddsSince)
			if err := r.visit(ctx, stored.ID, purpose{mayAdd: mayAdd, choice: p.Choice}); err != nil {
				return err
			}
			if p.After = stored.ID; time.Since(began) > scanSlice {
				break
			}
		}
	}
	return nil
}

// scanLedger visits the next documents that have an entry, and that Recto lacks.
func (r *runner) scanLedger(ctx context.Context) error {
	p, began := &r.progress, time.Now()
	shards, err := r.listEntries(ctx, "")
	if err != nil {
		return err
	}
	for _, shard := range shards {
		if shard < p.AfterEntry[:min(2, len(p.AfterEntry))] {
			continue
		}
		ids, err := r.listEntries(ctx, string(shard))
		if err != nil {
			return err
		}
		for _, id := range ids {
			if id <= p.AfterEntry || !id.Valid() {
				continue
			}
			if _, err := r.site.Records.GetOutline(ctx, id); err != nil {
				if err := r.visit(ctx, id, purpose{choice: p.Choice}); err != nil {
					return err
				}
			}
			if p.AfterEntry = id; time.Since(began) > scanSlice {
				return nil
			}
		}
	}
	p.ScanningLedger = false
	return nil
}

// listEntries returns the IDs in a shard of the ledger or, if shard is empty, the shards.
func (r *runner) listEntries(ctx context.Context, shard string) (ids []doc.ID, err error) {
	ctx, cancel := context.WithTimeout(ctx, documentTimeout)
	defer cancel()
	err = r.destination.use(ctx, func(l ledger) error {
		names, err := l.listEntries(ctx, shard)
		for _, name := range names {
			ids = append(ids, doc.ID(name))
		}
		return err
	})
	return ids, err
}

// revisit is a document that the ledger itself asks to be visited.
type revisit struct {
	id      doc.ID
	attempt *openAttempt // nil: versions of the erased document remain
}

// watch visits one document that has an open attempt, or whose erasure is incomplete. A former leader most likely resumes soon,
// so the pause between two rounds grows with the term.
func (r *runner) watch(ctx context.Context) error {
	if len(r.revisits) == 0 {
		if pause := min(max(time.Since(r.began)/8, time.Second), maxRetryDelay); time.Since(r.watched) < pause {
			return nil
		}
		return r.findRevisits(ctx)
	}
	next := r.revisits[0]
	r.revisits, r.watched = r.revisits[1:], time.Now()
	if failed, isFailed := r.failures[next.id]; isFailed && time.Now().Before(failed.next) {
		return nil
	}
	isWatched := next.attempt != nil
	err := r.visit(ctx, next.id, purpose{isWatched: isWatched, repair: isWatched && next.attempt.isRemoval, purge: !isWatched})
	if _, isFailed := r.failures[next.id]; isFailed || err != nil || !isWatched {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	return r.destination.use(ctx, func(l ledger) error { return l.closeAttempt(ctx, *next.attempt) })
}

func (r *runner) findRevisits(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	return r.destination.use(ctx, func(l ledger) error {
		attempts, err := l.openAttempts(ctx)
		if err != nil {
			return err
		}
		incomplete, err := l.incompleteErasures(ctx)
		if err != nil {
			return err
		}
		for _, a := range attempts {
			if a.id.Valid() {
				r.revisits = append(r.revisits, revisit{a.id, &a})
			}
		}
		now := time.Now()
		isDaily := now.Sub(r.purged) > purgePeriod
		for id, kept := range incomplete {
			due := kept.Until.Add(lockGrace)
			if id.Valid() && due.Before(now) && (isDaily || due.After(r.watched.Add(-maxRetryDelay))) {
				r.revisits = append(r.revisits, revisit{id: id})
			}
		}
		if r.watched = now; isDaily {
			r.purged = now
		}
		_ = l.removeTemporary() // a read-only destination must not stop the loop
		return nil
	})
}

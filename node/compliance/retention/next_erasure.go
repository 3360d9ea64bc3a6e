package retention

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
)

// maxHorizon is the longest time after which a stored document can become due for automatic erasure.
const maxHorizon = (maxRetentionYears + 2) * longYear * dayLength

// nextErasure returns when the rule r among rules next erases a document, or the zero time if it erases none of the
// stored documents. It doubles the time that it looks ahead, so that it rarely visits the documents that are due later.
func (k *Manager) nextErasure(ctx context.Context, rules storedRules, r doc.RetentionRule, now time.Time) (next time.Time, err error) {
	since, nextSweep := rules.Since[r.Type], now.UTC().Add(sweepInterval).Truncate(time.Minute)
	visit := func(d listing.Entry) bool {
		own, _ := ruleForType(rules.Retention, d.Type)
		isDelayed := r.Days > 0 && d.State != doc.StateDone && d.State != doc.StateFailed
		if at := erasureTime(r, since, d.Summary); own == r && !isDelayed && (next.IsZero() || at.Before(next)) {
			if _, isHeld := k.loadHold(d.ID); !isHeld {
				next = at
			}
		}
		return next.IsZero() || next.After(now)
	}
	for horizon := dayLength; r.Erase && horizon/2 < maxHorizon; horizon *= 2 {
		due, ok := dueDocuments(r, since, now.Add(horizon))
		due.Role = doc.AsDocument
		for _, due.State = range doc.States {
			if !ok || due.State == doc.StateErased {
				continue
			}
			if err := k.cfg.Documents.Walk(ctx, due, visit); err != nil {
				return time.Time{}, err
			}
		}
		if !next.IsZero() && !next.After(now.Add(horizon)) {
			break
		}
	}
	if !next.IsZero() && !next.After(now) {
		next = nextSweep
	}
	return next, nil
}

// erasureTime returns the time from which a sweep erases d under the rule r, which took effect at since.
func erasureTime(r doc.RetentionRule, since time.Time, d doc.Summary) time.Time {
	at := retentionEnd(r, d.ReceivedAt)
	if r.Days == 0 {
		at = at.Add(noticePeriod)
	} else if d.UpdatedAt.After(d.ReceivedAt) { // see isStillNeeded
		at = retentionEnd(r, d.UpdatedAt)
	}
	if first := since.Add(noticePeriod); first.After(at) && (r.Days == 0 || d.ReceivedAt.Before(since)) {
		return first
	}
	return at
}

package audit

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Cursor is the position up to which the audit log has been delivered to an external system.
type Cursor struct {
	Since time.Time         `json:"since"` // older events are skipped
	Told  map[string]uint64 `json:"told"`  // number of the last delivered entry, by node
}

// Feed streams the audit log to an external system from a Cursor onwards, keeping each node's entries in order.
type Feed struct {
	j       *Log
	cursor  Cursor
	seen    map[string]time.Time     // keys of the objects already read, and their days
	pending map[string][]storedEntry // entries read but not yet delivered, by node
}

// Follow returns a Feed of the audit events after cursor. The zero Cursor starts at the current time.
func (j *Log) Follow(cursor Cursor) *Feed {
	if cursor.Since.IsZero() {
		cursor.Since = time.Now().UTC()
	}
	delivered := map[string]uint64{}
	for node, n := range cursor.Told {
		delivered[node] = n
	}
	return &Feed{j: j, cursor: Cursor{cursor.Since, delivered}, seen: map[string]time.Time{}, pending: map[string][]storedEntry{}}
}

const (
	maxGapWait        = 5 * time.Minute // for a missing entry that has successors
	maxActionDuration = 24 * time.Hour  // an action is stored under the day on which it began
)

// Next returns the audit events written since the previous call, and the cursor from which to resume. Each change
// is logged twice: before it is made, and afterwards with its outcome. If both events are new, only the second is
// returned.
func (f *Feed) Next(ctx context.Context) ([]doc.AuditEvent, Cursor, error) {
	now := time.Now().UTC()
	days, err := f.j.listDays(ctx)
	if err != nil {
		return nil, f.cursor, err
	}
	first := f.cursor.Since.Add(-maxActionDuration).Format(time.DateOnly)
	for _, day := range days {
		at, err := time.Parse(time.DateOnly, day)
		if err != nil || day < first {
			continue
		}
		if err := f.readDay(ctx, at); err != nil {
			return nil, f.cursor, err
		}
	}
	var out []doc.AuditEvent
	for node, entries := range f.pending {
		slices.SortFunc(entries, func(a, b storedEntry) int { return cmp.Compare(a.Number, b.Number) })
		for len(entries) > 0 {
			l, delivered := entries[0], f.cursor.Told[node]
			if delivered > 0 && l.Number > delivered+1 && now.Sub(l.At) < maxGapWait {
				break // wait for the preceding entry
			}
			if entries = entries[1:]; l.Number > delivered {
				f.cursor.Told[node] = l.Number
				out = append(out, l.Deeds...)
			}
		}
		f.pending[node] = entries
	}
	f.advanceWindow(now)
	out = dropCompletedIntents(out)
	slices.SortStableFunc(out, func(a, b doc.AuditEvent) int { return a.At.Compare(b.At) })
	delivered := map[string]uint64{}
	for node, n := range f.cursor.Told {
		delivered[node] = n
	}
	return out, Cursor{f.cursor.Since, delivered}, nil
}

// advanceWindow keeps the audit feed from reading old days again. It moves the time from which the feed reads to
// shortly before now, and drops old files from the list of files already read. It does nothing while any entry
// still waits to be delivered.
func (f *Feed) advanceWindow(now time.Time) {
	for _, lines := range f.pending {
		if len(lines) > 0 {
			return
		}
	}
	f.cursor.Since = now.Add(-maxGapWait)
	for key, day := range f.seen {
		if day.Add(3 * maxActionDuration).Before(now) {
			delete(f.seen, key)
		}
	}
}

// readDay reads the audit log files of one day, skipping those that the feed has already read. It queues the
// entries that have not been delivered yet in f.pending.
func (f *Feed) readDay(ctx context.Context, day time.Time) error {
	keys, err := f.j.listKeys(ctx, day, "")
	if err != nil {
		return err
	}
	for _, key := range keys {
		if _, known := f.seen[key]; known {
			continue
		}
		lines, err := f.j.readObject(ctx, key)
		if doc.CodeOf(err) == doc.NotFound {
			continue // compacted meanwhile; the merged object is read next time
		}
		if err != nil {
			return err
		}
		f.seen[key] = day
		for _, l := range lines {
			if l.Number > f.cursor.Told[l.Member] && (f.cursor.Told[l.Member] > 0 || !l.At.Before(f.cursor.Since)) {
				f.pending[l.Member] = append(f.pending[l.Member], l)
			}
		}
	}
	return nil
}

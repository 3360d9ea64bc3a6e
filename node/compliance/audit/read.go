package audit

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/migrate"
)

// maxObject is the maximum size in bytes of an audit object, which holds at most one node's events for one day.
const maxObject = 256 << 20

// Read returns up to q.Limit events that match q, newest first, and reports whether there are more.
func (j *Log) Read(ctx context.Context, q doc.AuditQuery) (events []doc.AuditEvent, more bool, err error) {
	for d, err := range j.All(ctx, q) {
		if err != nil {
			return nil, false, err
		}
		if len(events) == q.Limit {
			return events, true, nil
		}
		events = append(events, d)
	}
	return events, false, nil
}

// All iterates over all events that match q, newest first, holding one day in memory at a time. The iteration ends
// after an error.
func (j *Log) All(ctx context.Context, q doc.AuditQuery) iter.Seq2[doc.AuditEvent, error] {
	return func(yield func(doc.AuditEvent, error) bool) {
		days, err := j.listDays(ctx)
		if err != nil {
			yield(doc.AuditEvent{}, err)
			return
		}
		for _, day := range slices.Backward(days) {
			at, err := time.Parse(time.DateOnly, day)
			if err != nil || at.Add(24*time.Hour).Before(q.From) || !q.To.IsZero() && !at.Before(q.To) {
				continue
			}
			all, err := j.eventsOfDay(ctx, at)
			if err != nil {
				yield(doc.AuditEvent{}, err)
				return
			}
			for _, d := range slices.Backward(all) {
				if d = migrate.AuditEvent(d, DescribeFilters); q.Matches(d) && !yield(d, nil) {
					return
				}
			}
		}
	}
}

// listDays returns the dates (YYYY-MM-DD) that have audit events, oldest first.
func (j *Log) listDays(ctx context.Context) ([]string, error) {
	var out []string
	for after := ""; ; {
		next := ""
		err := j.cfg.Store.List(ctx, prefix, after, func(i blob.Info) error {
			next, _, _ = strings.Cut(strings.TrimPrefix(i.Key, prefix), "/")
			return blob.Stop
		})
		if err != nil {
			return nil, fmt.Errorf("read audit log: %w", err)
		}
		if next == "" {
			return out, nil
		}
		out = append(out, next)
		after = prefix + next + "/z" // skips the rest of that day, whose keys begin with digits
	}
}

// eventsOfDay returns the events of all nodes for one day, oldest first. An event that is stored twice because
// compaction is incomplete is returned once.
func (j *Log) eventsOfDay(ctx context.Context, day time.Time) ([]doc.AuditEvent, error) {
	entries, err := j.entriesOfDay(ctx, day, "")
	if err != nil {
		return nil, err
	}
	var out []doc.AuditEvent
	for _, l := range entries {
		out = append(out, l.Deeds...)
	}
	slices.SortStableFunc(out, func(a, b doc.AuditEvent) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.By, b.By)) })
	return slices.Compact(dropCompletedIntents(out)), nil
}

// storedEntry is a parsed entry together with its raw line and the key of the object that contains it.
type storedEntry struct {
	entry
	raw []byte
	key string
}

// entriesOfDay returns the audit entries that a node wrote for one day, or those of all nodes if node is empty.
func (j *Log) entriesOfDay(ctx context.Context, day time.Time, node string) ([]storedEntry, error) {
	keys, err := j.listKeys(ctx, day, node)
	if err != nil {
		return nil, err
	}
	var out []storedEntry
	for _, key := range keys {
		entries, err := j.readObject(ctx, key)
		if doc.CodeOf(err) == doc.NotFound {
			return j.entriesOfDay(ctx, day, node) // compacted meanwhile
		}
		if err != nil {
			return nil, err
		}
		out = append(out, entries...)
	}
	return out, nil
}

// readObject reads the audit object with the given key and returns its entries.
func (j *Log) readObject(ctx context.Context, key string) ([]storedEntry, error) {
	raw, err := blob.ReadAll(ctx, j.cfg.Store, key, maxObject)
	if err != nil {
		return nil, fmt.Errorf("read audit log: %w", err)
	}
	return parseEntries(key, raw)
}

// parseEntries parses raw, the content of an audit log file with one JSON entry per line. key is the file's key in
// the blob store, and is recorded in each entry. A line with a single event and no hash link
// becomes an entry with number 0.
func parseEntries(key string, raw []byte) ([]storedEntry, error) {
	var out []storedEntry
	for text := range bytes.Lines(raw) {
		l := storedEntry{raw: bytes.TrimSuffix(text, []byte("\n")), key: key}
		err := json.Unmarshal(l.raw, &l.entry)
		if err == nil && l.Number == 0 {
			l.Deeds = make([]doc.AuditEvent, 1)
			err = json.Unmarshal(l.raw, &l.Deeds[0])
		}
		if err != nil {
			return nil, fmt.Errorf("read audit log object %s: %w", key, err)
		}
		out = append(out, l)
	}
	return out, nil
}

// listKeys returns the keys of a node's audit objects for one day, or those of all nodes if node is empty.
func (j *Log) listKeys(ctx context.Context, day time.Time, node string) ([]string, error) {
	var keys []string
	err := j.cfg.Store.List(ctx, dayPrefix(day), "", func(i blob.Info) error {
		if node == "" || strings.Contains(i.Key, "-"+node+"-") {
			keys = append(keys, i.Key)
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read audit log: %w", err)
	}
	return keys, nil
}

// compactPastDays merges this node's audit objects for each past day into one object.
func (j *Log) compactPastDays(ctx context.Context) {
	days, err := j.listDays(ctx)
	today := time.Now().UTC().Format(time.DateOnly)
	for _, day := range days {
		at, parseErr := time.Parse(time.DateOnly, day)
		if err != nil || parseErr != nil || day >= today {
			continue
		}
		err = j.compactDay(ctx, at)
	}
	if err != nil && ctx.Err() == nil {
		j.cfg.Logger.Warn("audit log compaction failed; no events are lost", "error", err)
	}
}

// compactDay merges this node's audit objects for one day into a single object and then deletes the originals.
func (j *Log) compactDay(ctx context.Context, day time.Time) error {
	keys, err := j.listKeys(ctx, day, j.cfg.Member)
	if err != nil || len(keys) < 2 {
		return err
	}
	entries, err := j.entriesOfDay(ctx, day, j.cfg.Member)
	if err != nil || len(entries) == 0 {
		return err
	}
	slices.SortStableFunc(entries, func(a, b storedEntry) int {
		return cmp.Or(cmp.Compare(a.Number, b.Number), bytes.Compare(a.raw, b.raw))
	})
	entries = slices.CompactFunc(entries, func(a, b storedEntry) bool { return bytes.Equal(a.raw, b.raw) })
	var body bytes.Buffer
	for _, l := range entries {
		body.Write(append(l.raw, '\n'))
	}
	mergedKey := j.objectKey(entries[0].Deeds[0].At, body.Bytes())
	if err := j.cfg.Store.Put(ctx, mergedKey, bytes.NewReader(body.Bytes()), int64(body.Len())); err != nil {
		return fmt.Errorf("compact audit log: %w", err)
	}
	for _, key := range keys {
		if key == mergedKey {
			continue
		}
		if err := j.cfg.Store.Delete(ctx, key); err != nil {
			return fmt.Errorf("delete compacted audit object: %w", err)
		}
	}
	return nil
}

package record

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

// DetailErasurePending is the Detail of the reason that accompanies the tombstone of an incomplete erasure.
const DetailErasurePending = "erasure_pending"

const maxRemainder = 8 << 20 // bytes

// remainder lists the objects of an erased document that the bucket retains. It is stored in the bucket itself, under
// blob.PendingErasures, so that it survives any node and a takeover, and so that their number has no limit.
type remainder struct {
	Keys  []string  `json:"keys"`            // sorted; empty if the erasure is complete
	Until time.Time `json:"until,omitzero"`  // the end of the last lock; zero if Cause is set
	Cause string    `json:"cause,omitempty"` // why an object remains for an unknown time
}

func newRemainder(objects map[string]blob.Obstacle) remainder {
	r := remainder{Keys: slices.Sorted(maps.Keys(objects))}
	for _, key := range r.Keys {
		switch o := objects[key]; {
		case o.Until.IsZero():
			return remainder{Keys: r.Keys, Cause: o.Cause}
		case o.Until.After(r.Until):
			r.Until = o.Until
		}
	}
	if !r.Until.IsZero() {
		r.Until = r.Until.Add(time.Second - 1).Truncate(time.Second).UTC()
	}
	return r
}

func (r remainder) equal(o remainder) bool {
	return slices.Equal(r.Keys, o.Keys) && r.Until.Equal(o.Until) && r.Cause == o.Cause
}

// reason returns what remains and until when, or nil if nothing does.
func (r remainder) reason() *doc.Error {
	if len(r.Keys) == 0 {
		return nil
	}
	var originals, records int
	for _, key := range r.Keys {
		switch {
		case strings.HasPrefix(key, blob.Originals):
			originals++
		case strings.HasPrefix(key, recordsPrefix), strings.HasPrefix(key, arrivalsPrefix):
			records++
		}
	}
	derived := len(r.Keys) - originals - records
	if r.Until.IsZero() {
		return pendingReason(r.Until, "the erasure is not complete: objects remain in the bucket (originals: %d, records: %d, derived files: %d): %s",
			originals, records, derived, r.Cause)
	}
	return pendingReason(r.Until, "the erasure is not complete until %s UTC: the bucket locks objects (originals: %d, records: %d, derived files: %d), and Recto deletes them then",
		r.Until.Format(time.DateTime), originals, records, derived)
}

// pendingReason returns the reason for an incomplete erasure. until is zero if the time of completion is unknown.
func pendingReason(until time.Time, format string, args ...any) *doc.Error {
	reason := &doc.Error{Code: doc.Conflict, Detail: DetailErasurePending, Message: fmt.Sprintf(format, args...)}
	if !until.IsZero() {
		reason.Until = &until
	}
	return reason
}

// hasBucket reports whether the store can retain objects.
func (l *Log) hasBucket() bool { return l.cfg.Copies == nil }

// purgeStore deletes an erased document's objects, except its tombstone. It returns what the bucket retains, which
// is not an error: completeErasures deletes it later.
func (l *Log) purgeStore(ctx context.Context, tombstone doc.Record) (remainder, error) {
	original, err := blob.OriginalKeyHex(tombstone.SHA256)
	if err != nil {
		return remainder{}, err
	}
	lenient, retained := blob.AllowRetained(ctx)
	more, err := l.intakeKeys(ctx, tombstone)
	err = errors.Join(err, l.cfg.Store.Delete(lenient, original), l.archive.Forget(lenient, tombstone))
	if l.cfg.Purge != nil {
		err = errors.Join(err, l.cfg.Purge(lenient, tombstone.ID))
	}
	stored, loadErr := l.loadRemainders(ctx, tombstone.ID)
	for _, r := range stored { // no listing finds an object that is hidden
		more = slices.Concat(more, r.Keys)
	}
	known := retained.Objects()
	for _, key := range slices.Compact(slices.Sorted(slices.Values(more))) {
		if _, tried := known[key]; !tried {
			err = errors.Join(err, l.cfg.Store.Delete(lenient, key))
		}
	}
	rest := newRemainder(retained.Objects())
	if err = errors.Join(err, loadErr); err == nil {
		return rest, l.replaceRemainders(ctx, tombstone.ID, stored, rest)
	}
	if len(rest.Keys) > 0 && len(stored) == 0 && loadErr == nil { // an incomplete list must not replace another
		err = errors.Join(err, l.replaceRemainders(ctx, tombstone.ID, nil, rest))
	}
	return rest, err
}

// loadRemainders returns the stored remainders of a document, by key. There are several if nodes stored them at the
// same time.
func (l *Log) loadRemainders(ctx context.Context, id doc.ID) (map[string]remainder, error) {
	stored := map[string]remainder{}
	if !l.hasBucket() {
		return stored, nil
	}
	err := l.cfg.Store.List(ctx, blob.PendingErasures+string(id)+"/", "", func(i blob.Info) error {
		r, err := l.readRemainder(ctx, i.Key)
		if doc.CodeOf(err) == doc.NotFound { // replaced meanwhile
			return nil
		}
		stored[i.Key] = r
		return err
	})
	return stored, err
}

func (l *Log) readRemainder(ctx context.Context, key string) (r remainder, err error) {
	body, err := blob.ReadAll(ctx, l.cfg.Store, key, maxRemainder)
	if err == nil {
		err = json.Unmarshal(body, &r)
	}
	if err != nil {
		return r, fmt.Errorf("read the pending erasure %s: %w", key, err)
	}
	return r, nil
}

// replaceRemainders stores rest in place of a document's stored remainders. If rest is empty, that completes the erasure.
func (l *Log) replaceRemainders(ctx context.Context, id doc.ID, stored map[string]remainder, rest remainder) error {
	obsolete := slices.Sorted(maps.Keys(stored))
	switch same := slices.IndexFunc(obsolete, func(key string) bool { return stored[key].equal(rest) }); {
	case len(rest.Keys) == 0 && len(stored) == 0:
		return nil
	case len(rest.Keys) == 0:
		if err := l.cfg.ErasureCompleted(ctx, id); err != nil {
			return fmt.Errorf("record the completion of the erasure: %w", err)
		}
		l.pending.remove(id)
	case same >= 0:
		obsolete = slices.Delete(obsolete, same, same+1)
	default:
		body, err := json.Marshal(rest)
		if err != nil {
			return err
		}
		// The key is unique, so that no node deletes what another has just stored. A listing shows the end of the lock.
		key := fmt.Sprintf("%s%s/%d_%s.json", blob.PendingErasures, id, max(rest.Until.Unix(), 0), strings.ToLower(rand.Text()))
		if err := l.cfg.Store.Put(ctx, key, bytes.NewReader(body), int64(len(body))); err != nil {
			return fmt.Errorf("store the pending erasure: %w", err)
		}
		l.pending.set(id, pendingErasure{key: key, until: rest.Until, stored: time.Now()})
	}
	var err error
	for _, key := range obsolete {
		err = errors.Join(err, l.cfg.Store.Delete(ctx, key))
	}
	return err
}

package record

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

// lockingStore retains the revisions of documents while it is locked, as a bucket with object lock does.
type lockingStore struct {
	blob.Store
	lock atomic.Pointer[doc.Error]
}

func (s *lockingStore) Delete(ctx context.Context, key string) error {
	if lock := s.lock.Load(); lock != nil && strings.HasPrefix(key, recordsPrefix) {
		return blob.NoteRetained(ctx, key, lock)
	}
	return s.Store.Delete(ctx, key)
}

func TestErase_ReportsWhatTheBucketRetains(t *testing.T) {
	t.Parallel()
	ctx, s, until := t.Context(), newSite(t), time.Now().Add(time.Hour).Truncate(time.Second)
	store := &lockingStore{Store: s.store}
	s.store = store
	l, id := startWithDocument(t, s)

	store.lock.Store(&doc.Error{Code: doc.Forbidden, Err: blob.ErrRetained, Message: "allow it s3:DeleteObjectVersion"})
	r, err := l.Erase(ctx, id, "anna")
	if err != nil || r.Reason == nil || r.Reason.Until != nil || !strings.Contains(r.Reason.Message, "s3:DeleteObjectVersion") {
		t.Fatalf("without a permission, the erasure returned %v, %v", r.Reason, err)
	}
	within(t, "the summary names the permission", func() bool {
		_, err := l.refreshPending(ctx)
		return err == nil && l.ErasureSummary() == ErasureSummary{Blocked: 1, Cause: "allow it s3:DeleteObjectVersion"}
	})

	store.lock.Store(&doc.Error{Code: doc.Conflict, Err: blob.ErrRetained, Until: &until})
	r, err = l.Erase(ctx, id, "anna")
	if err != nil || r.Reason == nil || r.Reason.Until == nil || !r.Reason.Until.Equal(until) || !strings.Contains(r.Reason.Message, "records: 3") {
		t.Fatalf("under a lock, the erasure returned %v, %v", r.Reason, err)
	}
	if stored, _ := l.Tombstone(id); stored.Reason != nil {
		t.Errorf("the reason is stored: %v", stored.Reason)
	}
	if _, err := l.Reload(ctx); err != nil || len(l.Rejections()) > 0 {
		t.Errorf("Reload: %v; rejections: %v", err, l.Rejections())
	}

	store.lock.Store(nil)
	within(t, "the erasure completes itself", func() bool {
		left, err := l.IncompleteErasures(ctx)
		return err == nil && len(left) == 0 && hasOnlyTombstone(t, l, id)
	})
	if r, err := l.Erase(ctx, id, "anna"); err != nil || r.Reason != nil || s.completed.Load() == 0 {
		t.Errorf("after %d completions, the erasure returned %v, %v", s.completed.Load(), r.Reason, err)
	}
}

// There are more pending erasures than one pass completes.
func TestCompleteErasures_AfterARestart(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const count byte = completionsPerPass + 10
	ctx, s, until := t.Context(), newSite(t), time.Now().Add(time.Hour)
	store := &lockingStore{Store: s.store}
	store.lock.Store(&doc.Error{Code: doc.Conflict, Err: blob.ErrRetained, Until: &until})
	s.store = store
	l, stop := s.start()
	appendAll(t, l, 0, count)
	within(t, "the documents are archived", func() bool { return archivedAll(t, l, count) })
	for i := range count {
		if r, err := l.Erase(ctx, history(t, i)[0].ID, "anna"); err != nil || r.Reason == nil || r.Reason.Until == nil {
			t.Fatalf("erasure %d returned %v, %v", i, r.Reason, err)
		}
	}
	if got := l.ErasureSummary(); got.Locked != int(count) || len(l.Rejections()) > 0 {
		t.Fatalf("the summary is %+v, with %d rejections", got, len(l.Rejections()))
	}
	stop()

	store.lock.Store(nil)
	l, _ = s.start()
	for range count/completionsPerPass + 1 { // without the pauses between passes
		listed, err := l.refreshPending(ctx)
		if err != nil {
			t.Fatal(err)
		}
		l.completeErasures(ctx, listed, map[doc.ID]time.Time{})
	}
	for i := range count {
		if id := history(t, i)[0].ID; !hasOnlyTombstone(t, l, id) {
			t.Fatalf("revisions of %s remain", id)
		}
	}
	if left, err := l.IncompleteErasures(ctx); err != nil || len(left) > 0 {
		t.Errorf("%d erasures are still pending: %v", len(left), err)
	}
}

func TestPendingErasure_NextAttempt(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	now := time.Now()
	for name, c := range map[string]struct {
		pendingErasure
		want time.Duration
	}{
		"new":                  {pendingErasure{stored: now.Add(-time.Minute), until: now.Add(30 * day)}, 30 * time.Second},
		"old":                  {pendingErasure{stored: now.Add(-9 * day), until: now.Add(21 * day)}, day},
		"lock ends soon":       {pendingErasure{stored: now.Add(-9 * day), until: now.Add(time.Hour)}, time.Hour},
		"lock has just ended":  {pendingErasure{stored: now.Add(-9 * day), until: now.Add(-time.Minute)}, 30 * time.Second},
		"missing a permission": {pendingErasure{stored: now.Add(-time.Hour)}, 30 * time.Minute},
	} {
		if got := c.nextAttempt(now).Sub(now); got != c.want {
			t.Errorf("%s: the pause is %s, want %s", name, got, c.want)
		}
	}
}

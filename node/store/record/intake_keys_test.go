package record

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

// listCounter counts the listings of intake records.
type listCounter struct {
	blob.Store
	listings atomic.Int64
}

func (s *listCounter) List(ctx context.Context, prefix, after string, fn func(blob.Info) error) error {
	if strings.HasPrefix(prefix, arrivalsPrefix) {
		s.listings.Add(1)
	}
	return s.Store.List(ctx, prefix, after, fn)
}

// putIntake stores an intake record of r, as if the file had arrived the given number of days after its first arrival.
func putIntake(t *testing.T, s *site, r doc.Record, days int) (key string) {
	t.Helper()
	at := r.ReceivedAt.AddDate(0, 0, days)
	key = fmt.Sprintf("%s%s/%s-%d.json", arrivalsPrefix, at.Format(time.DateOnly), r.ID, at.UnixNano())
	if err := s.store.Put(t.Context(), key, strings.NewReader("{}"), 2); err != nil {
		t.Fatal(err)
	}
	return key
}

func isStored(t *testing.T, s *site, key string) bool {
	_, err := s.store.Stat(t.Context(), key)
	return err == nil
}

// sweepAll makes the intake sweeper list all records, as after an upgrade.
func sweepAll(t *testing.T, l *Log) {
	t.Helper()
	if err := l.intake.Forget(); err != nil {
		t.Fatal(err)
	}
	l.sweepIntake(t.Context())
}

func TestErase_ListsNoIntakeRecords(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	counter := &listCounter{Store: s.store}
	s.store = counter
	l, id := startWithDocument(t, s)
	appendAll(t, l, 1, 2)
	r := history(t, 0)[0]
	first, repeated, other := putIntake(t, s, r, 0), putIntake(t, s, r, 9), putIntake(t, s, history(t, 1)[0], 0)
	sweepAll(t, l)
	counter.listings.Store(0)
	if _, err := l.Erase(t.Context(), id, "anna"); err != nil {
		t.Fatal(err)
	}
	if isStored(t, s, first) || isStored(t, s, repeated) || !isStored(t, s, other) {
		t.Error("the erasure did not delete exactly the document's two intake records")
	}
	within(t, "the tombstone is archived", func() bool { return hasOnlyTombstone(t, l, id) })
	if err := l.archiveFeed.backfill(t.Context(), id); err != nil || counter.listings.Load() != 0 {
		t.Errorf("the erasure listed intake records %d times: %v", counter.listings.Load(), err)
	}
}

func TestErase_DeletesIntakeRecordsThatWereNotNoted(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	l, id := startWithDocument(t, s)
	within(t, "the first sweep has ended", l.swept.Load)
	r := history(t, 0)[0]
	first, repeated := putIntake(t, s, r, 0), putIntake(t, s, r, -9)
	if _, err := l.Erase(t.Context(), id, "anna"); err != nil || isStored(t, s, first) {
		t.Errorf("the erasure left the first intake record: %v", err)
	}
	if sweepAll(t, l); isStored(t, s, repeated) {
		t.Error("the sweep left an intake record of an erased document")
	}
}

func TestSweepMarks_IgnoreTheProgressOfEarlierReleases(t *testing.T) {
	t.Parallel()
	l, _ := newLog(t)
	marks := sweepMarks{l}
	if err := l.index().SetSwept("2026-11-23"); err != nil || marks.Swept() != "" {
		t.Errorf("after an upgrade, the sweep continues after %q: %v", marks.Swept(), err)
	}
	if err := marks.SetSwept("2026-11-24"); err != nil || marks.Swept() != "2026-11-24" {
		t.Errorf("the sweep continues after %q: %v", marks.Swept(), err)
	}
}

func TestEraseRevision_RefusesAChangedDocument(t *testing.T) {
	t.Parallel()
	l, id := startWithDocument(t, newSite(t))
	if _, err := l.EraseRevision(t.Context(), history(t, 0)[1], "anna"); doc.CodeOf(err) != doc.Conflict || l.IsErased(t.Context(), id) {
		t.Errorf("got %v, want Conflict", err)
	}
}

// The supplier history must receive a revision that the index takes from the archive.
func TestAmendIndex_AnnouncesTheRevision(t *testing.T) {
	t.Parallel()
	l, _ := newLog(t)
	var announced []uint64
	l.cfg.Applying = func(r doc.Record) { announced = append(announced, r.Revision) }
	for _, r := range []doc.Record{history(t, 0)[2], history(t, 0)[1]} {
		if err := l.amendIndex(r); err != nil {
			t.Fatal(err)
		}
	}
	if len(announced) != 1 || announced[0] != 3 {
		t.Errorf("announced the revisions %v, want only 3", announced)
	}
}

package record

import (
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/wipe"
)

// countErasedRevisions returns how many revisions the log has before a document's tombstone.
func countErasedRevisions(t *testing.T, l *Log, id doc.ID) int {
	t.Helper()
	left, err := l.queue.Load().ErasedRevisions(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	return len(left)
}

func TestExpiredRevisionsAreHiddenAndDeletedAfterARestart(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	l, stop := s.start()
	appendAll(t, l, 0, 2)
	expired, requested := history(t, 0)[0].ID, history(t, 1)[0].ID
	if _, err := l.Erase(t.Context(), expired, wipe.RetentionActor); err != nil {
		t.Fatal(err)
	}
	l.expired.Add(time.Now().Add(time.Hour)) // the sweep continues
	if _, err := l.Erase(t.Context(), requested, "anna"); err != nil {
		t.Fatal(err)
	}
	if a, b := countErasedRevisions(t, l, expired), countErasedRevisions(t, l, requested); a != 3 || b != 0 {
		t.Errorf("the log has %d revisions of the expired document and %d of the other, want 3 and 0", a, b)
	}
	if revs, _, err := l.Behind(t.Context(), Position{}); err != nil || len(revs) != 2 {
		t.Errorf("outputs receive %d revisions, want only the tombstones: %v", len(revs), err)
	}
	stop()
	l, _ = s.start()
	within(t, "the batch is completed", func() bool {
		notes, err := l.expiredNotes().KeysAfter("", "", 1)
		return err == nil && len(notes) == 0 && countErasedRevisions(t, l, expired) == 0
	})
	if reason, err := l.repairReason(t.Context(), l.queue.Load()); reason != "" || err != nil {
		t.Errorf("the gaps count as damage: %s, %v", reason, err)
	}
}

func TestBackupIndex_VisitsOnlyChangedDocuments(t *testing.T) {
	t.Parallel()
	l, _ := newSite(t).start()
	appendAll(t, l, 0, 5)
	since, old := time.Now(), history(t, 1)[0].ID
	appendAll(t, l, 5, 6)
	if _, err := l.Erase(t.Context(), old, "anna"); err != nil {
		t.Fatal(err)
	}
	visit := func(since time.Time) (ids []doc.ID) {
		hasNone := func(doc.ID, uint64) bool { return false }
		err := l.BackupIndex().Each(t.Context(), since, hasNone, func(r doc.Record) error { ids = append(ids, r.ID); return nil })
		if err != nil {
			t.Fatal(err)
		}
		return ids
	}
	if got := visit(since); len(got) != 2 || !slices.Contains(got, old) || !slices.Contains(got, history(t, 5)[0].ID) {
		t.Errorf("visited %v, want the new and the erased document", got)
	}
	hasAllButOld := func(id doc.ID, _ uint64) bool { return id != old }
	var lacking []doc.ID
	err := l.BackupIndex().Each(t.Context(), time.Time{}, hasAllButOld, func(r doc.Record) error { lacking = append(lacking, r.ID); return nil })
	if err != nil || !slices.Equal(lacking, []doc.ID{old}) {
		t.Errorf("visited %v, %v; want only the document that the backup lacks", lacking, err)
	}
	if got := visit(time.Now().Add(time.Minute)); len(got) != 0 {
		t.Errorf("without changes, visited %v", got)
	}
	if err := l.Stop(); err != nil {
		t.Fatal(err)
	}
	if got := visit(since); len(got) != 6 {
		t.Errorf("without the log, visited %d documents, want all", len(got))
	}
}

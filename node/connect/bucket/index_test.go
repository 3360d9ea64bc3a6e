package bucket

import (
	"errors"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/store/cache"
)

func newBook(t *testing.T) objectIndex {
	t.Helper()
	db, err := cache.Open(filepath.Join(t.TempDir(), "cache.db"), cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	return objectIndex{db.Namespace("x"), new(sync.Mutex)}
}

func TestBook_TheLaterContentHolds(t *testing.T) {
	t.Parallel()
	b, now := newBook(t), time.Now()
	for _, e := range []objectRecord{{Mark: "2", Doc: "b", At: now}, {Mark: "1", Doc: "a", At: now.Add(-time.Hour)}} {
		if err := b.recordImport("p", "k", e, true); err != nil {
			t.Fatal(err)
		}
	}
	if e, err := b.getRecord("p", "k"); err != nil || e.Mark != "2" {
		t.Errorf("%+v, %v", e, err)
	}
	// What was written of it is not forgotten when another member tells of it again.
	if err := b.recordProgress("p", "k", objectRecord{Mark: "2", Doc: "b", Told: "7", At: now}, ""); err != nil {
		t.Fatal(err)
	}
	if err := b.recordImport("p", "k", objectRecord{Mark: "2", Doc: "b", At: now}, false); err != nil {
		t.Fatal(err)
	}
	if e, err := b.getRecord("p", "k"); err != nil || e.Told != "7" {
		t.Errorf("%+v, %v", e, err)
	}
}

// Automatic erasure waits only while an object is pending, so the mark must not be missing even for a moment.
func TestIndex_ChangeDuringWriteBackStaysPending(t *testing.T) {
	t.Parallel()
	b, rec := newBook(t), objectRecord{Mark: "1", Doc: "d", At: time.Now()}
	if err := b.recordImport("p", "k", rec, true); err != nil {
		t.Fatal(err)
	}
	for _, changes := range []bool{true, false} {
		mark, err := b.getPendingMark("p", "k")
		if err == nil && changes {
			_, err = b.markDocumentPending("d")
		}
		if err = errors.Join(err, b.recordProgress("p", "k", rec, mark)); err != nil {
			t.Fatal(err)
		}
		if due, err := b.listPending("p", "", "", 10); err != nil || (len(due) > 0) != changes {
			t.Errorf("the document changes: %t: pending are %q, error %v", changes, due, err)
		}
	}
}

func TestBook_ForgetsWhatIsLongGone(t *testing.T) {
	t.Parallel()
	b, now := newBook(t), time.Now()
	for key, at := range map[string]time.Time{"in/there": now.Add(-time.Hour), "in/gone": now.Add(-time.Hour), "in/lately": now, "other": now.Add(-time.Hour)} {
		if err := b.recordImport("p", key, objectRecord{Mark: "1", Doc: "d", At: at}, true); err != nil {
			t.Fatal(err)
		}
	}
	if err := b.pruneRecords("p", "in/", func(key string) bool { return key == "in/there" }, now.Add(-time.Minute)); err != nil {
		t.Fatal(err)
	}
	due, err := b.listPending("p", "", "", 10)
	if want := []string{"in/lately", "in/there", "other"}; err != nil || !slices.Equal(due, want) {
		t.Errorf("left %q, %v; want %q", due, err, want)
	}
	if left, err := b.notes.KeysAfter("", "", 100); err != nil || len(left) != 9 {
		t.Errorf("notes: %q, %v", left, err)
	}
}

// Erasure finds a result PDF through the record, even long after the object was replaced or deleted.
func TestIndex_KeepsResultPDFs(t *testing.T) {
	t.Parallel()
	b, old := newBook(t), time.Now().Add(-time.Hour)
	written := []writtenPDF{{Key: "k.recto.pdf", Version: "1"}}
	for _, e := range []objectRecord{{Mark: "1", Doc: "a", At: old}, {Mark: "2", Doc: "b", At: old.Add(time.Minute)}} {
		if err := b.recordImport("p", "k", e, true); err != nil {
			t.Fatal(err)
		}
		if err := b.recordProgress("p", "k", objectRecord{Mark: "1", Doc: "a", At: old, PDFs: written}, ""); err != nil {
			t.Fatal(err)
		}
	}
	if err := b.pruneRecords("p", "", func(string) bool { return false }, time.Now()); err != nil {
		t.Fatal(err)
	}
	if e, err := b.getRecord("p", "k"); err != nil || e.Doc != "b" || !slices.Equal(e.PDFs, written) {
		t.Errorf("%+v, %v", e, err)
	}
}

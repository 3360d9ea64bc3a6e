package queue_test

import (
	"bytes"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
)

func TestErase_LeavesTheTombstoneAndNoBytes(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	q, _ := open(t, dir, nil)
	ctx := timeout(t)
	other := record(2)
	appendOK(t, q, other)
	rec := record(1)
	rec.Name = "a secret name.pdf"
	appendOK(t, q, rec)
	reading := next(t, rec, doc.StateReading, "worker")
	appendOK(t, q, reading)
	gone := next(t, reading, doc.StateErased, "anna")
	gone.Name = ""
	seq := appendOK(t, q, gone)
	for range 2 {
		if err := q.Erase(ctx, rec.ID, seq); err != nil {
			t.Fatal(err)
		}
	}
	if last, at, err := q.Latest(ctx, rec.ID); err != nil || at != seq || last.State != doc.StateErased {
		t.Errorf("latest %+v at %d, %v", last, at, err)
	}
	if last, _, err := q.Latest(ctx, other.ID); err != nil || last.Revision != 1 {
		t.Errorf("another document: %+v, %v", last, err)
	}
	if gaps, err := q.Gaps(ctx); err != nil || gaps != 2 {
		t.Errorf("%d gaps, %v, want 2", gaps, err)
	}
	err := filepath.WalkDir(dir, func(path string, d os.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		raw, err := os.ReadFile(path)
		if bytes.Contains(raw, []byte(rec.Name)) {
			t.Errorf("%s holds what was erased", path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// A request and the archiver erase the same messages at the same time.
func TestErase_Concurrently(t *testing.T) {
	t.Parallel()
	q, _ := open(t, t.TempDir(), nil)
	ctx := timeout(t)
	const documents = 10
	for i := range documents {
		rec := record(i)
		appendOK(t, q, rec)
		seq := appendOK(t, q, next(t, rec, doc.StateErased, "anna"))
		var erasers sync.WaitGroup
		for range 4 {
			erasers.Go(func() {
				if err := q.Erase(ctx, rec.ID, seq); err != nil {
					t.Error(err)
				}
			})
		}
		erasers.Wait()
	}
	if gone, err := q.Gone(ctx); err != nil || gone != documents {
		t.Errorf("%d messages are gone, want %d: %v", gone, documents, err)
	}
}

func TestErase_FailsIfTheMessageStays(t *testing.T) {
	t.Parallel()
	q, b := open(t, t.TempDir(), nil)
	ctx, js := timeout(t), streams(t, b)
	rec := record(1)
	appendOK(t, q, rec)
	seq := appendOK(t, q, next(t, rec, doc.StateErased, "anna"))
	s, err := js.Stream(ctx, queue.LogStream)
	if err != nil {
		t.Fatal(err)
	}
	cfg := s.CachedInfo().Config
	cfg.Sealed = true // the broker then refuses to delete
	if _, err := js.UpdateStream(ctx, cfg); err != nil {
		t.Fatal(err)
	}
	if err := q.Erase(ctx, rec.ID, seq); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("the erasure returned %v although the message is still in the log", err)
	}
}

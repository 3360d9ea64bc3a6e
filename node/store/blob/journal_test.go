package blob

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
)

// afterPowerCut gives the store as it is when nothing but the journal had reached the disk.
func afterPowerCut(t *testing.T, root string) *Files {
	t.Helper()
	to := t.TempDir()
	if err := os.CopyFS(filepath.Join(to, journalDir), os.DirFS(filepath.Join(root, journalDir))); err != nil {
		t.Fatal(err)
	}
	s, err := OpenFiles(to)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestSharedObjectsSurviveAPowerCut(t *testing.T) {
	t.Parallel()
	root := t.TempDir()
	s, err := OpenFiles(root)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.EnableGroupCommit(); err != nil {
		t.Fatal(err)
	}
	ctx := context.Background()
	sum, _, _, err := s.Ingest(ctx, strings.NewReader("an original"), 0)
	if err != nil {
		t.Fatal(err)
	}
	const note = "notes/2026/one.json"
	if err := s.Put(ctx, note, strings.NewReader("a note"), 6); err != nil {
		t.Fatal(err)
	}
	after := afterPowerCut(t, root)
	for key, want := range map[string]string{OriginalKey(sum): "an original", note: "a note"} {
		if got, err := ReadAll(ctx, after, key, 1<<10); err != nil || string(got) != want {
			t.Errorf("%s: %q, %v; want %q", key, got, err, want)
		}
		now, err := s.Stat(ctx, key)
		then, thenErr := after.Stat(ctx, key)
		if err != nil || thenErr != nil || !now.Modified.Equal(then.Modified) {
			t.Errorf("%s is of %v, was of %v; %v, %v", key, then.Modified, now.Modified, err, thenErr)
		}
	}
	if err := s.Delete(ctx, note); err != nil {
		t.Fatal(err)
	}
	if _, err := afterPowerCut(t, root).Stat(ctx, note); doc.CodeOf(err) != doc.NotFound {
		t.Errorf("a deleted object came back: %v", err)
	}
}

// slowSync is a disk on which a sync of everything waits until it may end.
type slowSync struct {
	durable.OS
	begun, end chan struct{}
}

func (s slowSync) SyncAll(path string) error {
	s.begun <- struct{}{}
	<-s.end
	return s.OS.SyncAll(path)
}

// What is deleted while the journal is being settled stays deleted, too.
func TestDeletedWhileTheJournalIsSettled(t *testing.T) {
	t.Parallel()
	root := t.TempDir()
	disk := slowSync{begun: make(chan struct{}, 10), end: make(chan struct{})}
	s, err := OpenFilesOn(root, disk)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.EnableGroupCommit(); err != nil {
		t.Fatal(err)
	}
	const note = "notes/one.json"
	if err := s.Put(t.Context(), note, strings.NewReader("a note"), 6); err != nil {
		t.Fatal(err)
	}
	settled, deleted := make(chan error, 1), make(chan error, 1)
	go func() { settled <- s.FlushJournal() }()
	<-disk.begun
	go func() { deleted <- s.Delete(t.Context(), note) }()
	for {
		if _, err := os.Stat(s.path(note)); err != nil {
			break
		}
		time.Sleep(time.Millisecond)
	}
	select {
	case err := <-deleted:
		t.Errorf("deleted (%v) while a power cut would bring it back", err)
	case <-time.After(50 * time.Millisecond):
	}
	close(disk.end)
	if err := errors.Join(<-settled, <-deleted); err != nil {
		t.Fatal(err)
	}
	if _, err := afterPowerCut(t, root).Stat(t.Context(), note); doc.CodeOf(err) != doc.NotFound {
		t.Errorf("a deleted object came back: %v", err)
	}
}

// A backup of what came lately looks at no other object.
func TestSinceKnowsWhatCameLately(t *testing.T) {
	t.Parallel()
	root := t.TempDir()
	s, err := OpenFiles(root)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.EnableGroupCommit(); err != nil {
		t.Fatal(err)
	}
	put := func(key, body string) {
		t.Helper()
		if err := s.Put(t.Context(), key, strings.NewReader(body), int64(len(body))); err != nil {
			t.Fatal(err)
		}
	}
	then := time.Now().Add(-time.Minute) // never a later day than the one on which the objects come
	put("notes/old", "old")
	if err := os.Chtimes(s.path("notes/old"), time.Time{}, then.Add(-time.Hour)); err != nil {
		t.Fatal(err)
	}
	came := func(want ...string) {
		t.Helper()
		var got []string
		if err := ListSince(t.Context(), s, then, func(i Info) error { got = append(got, i.Key); return nil }); err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(got, want) {
			t.Errorf("since then came %q, want %q", got, want)
		}
	}
	put("notes/small", "small")
	put("notes/large", strings.Repeat("large", 100_000))
	put("notes/gone", "gone")
	if err := s.Delete(t.Context(), "notes/gone"); err != nil {
		t.Fatal(err)
	}
	if _, complete, err := s.CameSince(t.Context(), then); complete || err != nil {
		t.Errorf("the first day is called complete, or %v", err)
	}
	came("notes/large", "notes/small") // found by looking at all
	if err := os.WriteFile(filepath.Join(root, recentDir, "2020-01-01"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	keys, complete, err := s.CameSince(t.Context(), then)
	if want := []string{"notes/gone", "notes/large", "notes/old", "notes/small"}; !complete || err != nil || !slices.Equal(keys, want) {
		t.Errorf("written down: %q, %v, %v; want %q", keys, complete, err, want)
	}
}

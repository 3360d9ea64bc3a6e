package durable_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/embedded/durable/durabletest"
)

func openJournal(t *testing.T, dir string, fsys durable.FS) (*durable.Journal, []string) {
	t.Helper()
	var replayed []string
	j, err := durable.OpenJournal(dir, fsys, func(entry []byte, _ bool) error {
		replayed = append(replayed, string(entry))
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = j.Close() })
	return j, replayed
}

// afterPowerCut gives what a journal in the state of dir would be asked to replay.
func afterPowerCut(t *testing.T, dir string) []string {
	t.Helper()
	to := t.TempDir()
	if err := os.CopyFS(to, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	_, replayed := openJournal(t, to, durable.OS{})
	if _, again := openJournal(t, to, durable.OS{}); len(again) > 0 {
		t.Errorf("replayed twice: %q", again)
	}
	return replayed
}

func nothing() error { return nil }

func TestJournalReplaysUntilSettled(t *testing.T) {
	dir := t.TempDir()
	j, _ := openJournal(t, dir, durable.OS{})
	want := []string{"one", "two", string(make([]byte, 300<<10))}
	for _, e := range want {
		if err := j.Add([]byte(e), nothing); err != nil {
			t.Fatal(err)
		}
	}
	if got := afterPowerCut(t, dir); !slices.Equal(got, want) {
		t.Fatalf("replayed %d entries, want %d", len(got), len(want))
	}
	if err := j.Checkpoint(); err != nil {
		t.Fatal(err)
	}
	if got := afterPowerCut(t, dir); len(got) > 0 {
		t.Errorf("replayed after it was settled: %d entries", len(got))
	}
	if err := j.Add([]byte("three"), nothing); err != nil {
		t.Fatal(err)
	}
	if got := afterPowerCut(t, dir); !slices.Equal(got, []string{"three"}) {
		t.Errorf("replayed %q, want three", got)
	}
}

func TestJournalEndsAtATornEntry(t *testing.T) {
	dir := t.TempDir()
	j, _ := openJournal(t, dir, durable.OS{})
	for _, e := range []string{"first", "second"} {
		if err := j.Add([]byte(e), nothing); err != nil {
			t.Fatal(err)
		}
	}
	path := filepath.Join(dir, "a")
	raw, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	raw[2*8+len("first")] ^= 1 // in the second
	if err := os.WriteFile(path, raw, 0o600); err != nil {
		t.Fatal(err)
	}
	if got := afterPowerCut(t, dir); !slices.Equal(got, []string{"first"}) {
		t.Errorf("replayed %q, want first", got)
	}
}

// slowDisk counts syncs, which take a while.
type slowDisk struct {
	durable.OS
	syncs atomic.Int32
}

type slowData struct {
	durable.DataFile
	disk *slowDisk
}

func (s *slowDisk) OpenData(path string) (durable.DataFile, error) {
	f, err := s.OS.OpenData(path)
	return slowData{f, s}, err
}

func (d slowData) SyncData() error {
	d.disk.syncs.Add(1)
	time.Sleep(5 * time.Millisecond)
	return d.DataFile.SyncData()
}

func TestJournalSharesSyncs(t *testing.T) {
	disk := &slowDisk{}
	dir := t.TempDir()
	j, _ := openJournal(t, dir, disk)
	const writers, each = 20, 5
	var placed atomic.Int32
	var wg sync.WaitGroup
	for w := range writers {
		wg.Go(func() {
			for i := range each {
				if err := j.Add(fmt.Append(nil, w, i), func() error { placed.Add(1); return nil }); err != nil {
					t.Error(err)
				}
			}
		})
	}
	wg.Wait()
	if n := disk.syncs.Load(); n > writers*each/4 {
		t.Errorf("%d syncs for %d entries", n, writers*each)
	}
	if n := len(afterPowerCut(t, dir)); n != writers*each || placed.Load() != writers*each {
		t.Errorf("%d entries on the disk, %d placed, want %d", n, placed.Load(), writers*each)
	}
}

// A checkpoint that finds the journal empty leaves the same file active, and must not clear what is added next.
func TestJournalKeepsEntryAddedDuringCheckpoint(t *testing.T) {
	dir := t.TempDir()
	j, _ := openJournal(t, dir, unsyncedDisk{})
	var checkpoints sync.WaitGroup
	var done atomic.Bool
	checkpoints.Go(func() {
		for !done.Load() {
			if err := j.Checkpoint(); err != nil {
				t.Error(err)
				return
			}
			runtime.Gosched()
		}
	})
	for i := range 100 {
		entry := fmt.Appendf(nil, "entry %d.", i)
		err := j.Add(entry, func() error {
			a, errA := os.ReadFile(filepath.Join(dir, "a"))
			b, errB := os.ReadFile(filepath.Join(dir, "b"))
			if !bytes.Contains(a, entry) && !bytes.Contains(b, entry) {
				t.Errorf("%s was cleared before its file was placed", entry)
			}
			return errors.Join(errA, errB)
		})
		if err = errors.Join(err, j.Checkpoint()); err != nil {
			t.Error(err)
		}
	}
	done.Store(true)
	checkpoints.Wait()
}

// unsyncedDisk skips the sync of the whole file system, which takes long on a busy machine.
type unsyncedDisk struct{ durable.OS }

func (unsyncedDisk) SyncAll(string) error { return nil }

func TestJournalSaysWhatFailed(t *testing.T) {
	faults := &durabletest.Faults{}
	dir := t.TempDir()
	j, _ := openJournal(t, dir, faults)
	faults.Fail(durabletest.OpSync, 1)
	err := j.Add([]byte("lost"), func() error { t.Error("placed without being durable"); return nil })
	if !errors.Is(err, durabletest.ErrFault) {
		t.Fatalf("got %v, want the injected fault", err)
	}
	if err := j.Add([]byte("kept"), nothing); err != nil {
		t.Fatal(err)
	}
	faults.Fail(durabletest.OpSyncAll, 1)
	if err := j.Checkpoint(); !errors.Is(err, durabletest.ErrFault) {
		t.Fatalf("got %v, want the injected fault", err)
	}
	if err := j.Add([]byte("later"), nothing); err != nil {
		t.Fatal(err)
	}
	if got := afterPowerCut(t, dir); !slices.Equal(got, []string{"kept", "later"}) {
		t.Errorf("replayed %q, want kept and later", got)
	}
	if err := j.Checkpoint(); err != nil {
		t.Fatal(err)
	}
	if got := afterPowerCut(t, dir); len(got) > 0 {
		t.Errorf("replayed after it was settled: %q", got)
	}
}

// The system says once that it could not write something. So what the journal has is put
// in place again before it counts as settled.
func TestJournalPlacesAgainWhatTheDiskDidNotTake(t *testing.T) {
	faults := &durabletest.Faults{}
	var again []string
	j, err := durable.OpenJournal(t.TempDir(), faults, func(entry []byte, placed bool) error {
		if !placed {
			t.Errorf("%q counts as left by a power cut", entry)
		}
		again = append(again, string(entry))
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	defer j.Close()
	for _, e := range []string{"one", "two"} {
		if err := j.Add([]byte(e), nothing); err != nil {
			t.Fatal(err)
		}
	}
	faults.Fail(durabletest.OpSyncAll, 1)
	if err := j.Checkpoint(); !errors.Is(err, durabletest.ErrFault) {
		t.Fatalf("got %v, want the injected fault", err)
	}
	if err := j.Checkpoint(); err != nil || !slices.Equal(again, []string{"one", "two"}) {
		t.Errorf("placed again %q, %v; want both", again, err)
	}
	if err := j.Checkpoint(); err != nil || len(again) != 2 {
		t.Errorf("placed again %q, %v, though all is settled", again, err)
	}
}

// What could not be written must not come back behind what is written later.
func TestJournalForgetsATornRound(t *testing.T) {
	faults := &durabletest.Faults{}
	dir := t.TempDir()
	j, _ := openJournal(t, dir, faults)
	if err := j.Add([]byte("first"), nothing); err != nil {
		t.Fatal(err)
	}
	faults.Fail(durabletest.OpSync, 1)
	// As two that came together: what is written next is as long as the first of them.
	two := append([]byte("torn1"), frame("torn2")...)
	if err := j.Add(two, nothing); !errors.Is(err, durabletest.ErrFault) {
		t.Fatalf("got %v, want the injected fault", err)
	}
	if err := j.Add([]byte("later"), nothing); err != nil {
		t.Fatal(err)
	}
	if got := afterPowerCut(t, dir); !slices.Equal(got, []string{"first", "later"}) {
		t.Errorf("replayed %q, want first and later", got)
	}
	faults.Fail(durabletest.OpSync, 1)
	if err := j.Add([]byte("torn3"), nothing); !errors.Is(err, durabletest.ErrFault) {
		t.Fatalf("got %v, want the injected fault", err)
	}
	if err := j.Checkpoint(); err != nil {
		t.Fatal(err)
	}
	if got := afterPowerCut(t, dir); len(got) > 0 {
		t.Errorf("replayed %q after it was settled", got)
	}
}

// frame is an entry as it stands in the file.
func frame(entry string) []byte {
	b := binary.BigEndian.AppendUint32(nil, uint32(len(entry)))
	b = binary.BigEndian.AppendUint32(b, crc32.Checksum([]byte(entry), crc32.MakeTable(crc32.Castagnoli)))
	return append(b, entry...)
}

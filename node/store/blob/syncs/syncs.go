// Package syncs implements group commit for the small files of a store. A file is first appended to a write-ahead
// journal, which is synced once for all concurrent writes, and then moved to its final path without a sync. After
// a power failure, the journal is replayed.
package syncs

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
)

// maxSize is the size limit for files that go through the journal, which writes their bytes twice. For larger
// files the cost of separate syncs matters less.
const maxSize = 256 << 10

// Config describes the store that a Journal serves.
type Config struct {
	Dir  string // directory of the journal
	Temp string // directory for incomplete files
	FS   durable.FS
	// returns the final file path for an object key
	Path   func(key string) string
	Came   func(key string) error                       // called before a file is put in place
	Wanted func(key string, of time.Time) (bool, error) // reports whether a file written at that time may be restored
}

// Journal is the write-ahead journal of a store. The zero value is a disabled journal.
type Journal struct {
	cfg     Config
	journal *durable.Journal

	mu    sync.Mutex
	keys  map[string]uint64 // keys that may be in the journal, with their sequence numbers
	added uint64            // last sequence number
}

// Open opens the journal and replays the entries left by a crash. If the system cannot sync a whole file system at
// once, the journal stays disabled and files are synced individually.
func (j *Journal) Open(cfg Config) error {
	j.cfg = cfg
	opened, err := durable.OpenJournal(cfg.Dir, cfg.FS, j.replay)
	if errors.Is(err, errors.ErrUnsupported) {
		return nil
	}
	j.journal, j.keys = opened, map[string]uint64{}
	return err
}

// Recover replays and closes any leftover journal, for a store that runs without one.
func Recover(cfg Config) error {
	left, err := durable.Glob(cfg.Dir, "*")
	if err != nil || !slices.ContainsFunc(left, func(path string) bool {
		info, err := os.Stat(path)
		return err != nil || info.Size() > 0
	}) {
		return err
	}
	j := &Journal{}
	if err := j.Open(cfg); err != nil || j.journal == nil {
		return err
	}
	return j.journal.Close()
}

// Enabled reports whether the journal is in use.
func (j *Journal) Enabled() bool { return j.journal != nil }

// Commit makes the small pending file p durable through the journal, and stores it under key. The bool reports
// whether the journal handled the file. If it is false, p is unchanged and the caller must commit p directly.
func (j *Journal) Commit(p *durable.Pending, key string) (bool, error) {
	if j.journal == nil {
		return false, nil
	}
	entry, err := encodeEntry(p, key)
	if entry == nil || err != nil {
		return false, err
	}
	placed := false
	err = j.journal.Add(entry, func() error {
		placed = true
		j.trackKey(key) // not earlier: Flush reads the number, then waits for running callbacks
		return j.placeFile(p, key)
	})
	if err != nil && !placed {
		j.trackKey(key)   // the entry may have been written
		return false, nil // the direct write will report the cause
	}
	return true, err
}

// trackKey records that the journal may contain the file for key.
func (j *Journal) trackKey(key string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.added++
	j.keys[key] = j.added
}

// placeFile moves the journalled file p to the final path for key, without a sync.
func (j *Journal) placeFile(p *durable.Pending, key string) error {
	path := j.cfg.Path(key)
	if err := errors.Join(j.mkdirAll(filepath.Dir(path)), j.cfg.Came(key)); err != nil {
		return err
	}
	return p.Place(path)
}

// mkdirAll creates dir and any missing parents, without a sync.
func (j *Journal) mkdirAll(dir string) error {
	err := j.cfg.FS.Mkdir(dir)
	if errors.Is(err, fs.ErrNotExist) && filepath.Dir(dir) != dir {
		if err := j.mkdirAll(filepath.Dir(dir)); err != nil {
			return err
		}
		err = j.cfg.FS.Mkdir(dir)
	}
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	return err
}

// Flush makes the journalled files durable at their final paths, so that their journal entries are no longer
// needed.
func (j *Journal) Flush() error {
	if j.journal == nil {
		return nil
	}
	j.mu.Lock()
	last := j.added
	j.mu.Unlock()
	if err := j.journal.Checkpoint(); err != nil {
		return err
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	maps.DeleteFunc(j.keys, func(_ string, number uint64) bool { return number <= last })
	return nil
}

// Forget ensures that a replay cannot restore the deleted file for key, by flushing the journal if it may contain
// the key.
func (j *Journal) Forget(key string) error {
	j.mu.Lock()
	_, journalled := j.keys[key] // also true during a flush
	j.mu.Unlock()
	if !journalled {
		return nil
	}
	return j.Flush()
}

// encodeEntry returns the journal entry for file p, or nil if the file is too large. The format is:
//
//	length of the key (uvarint) | key | time (nanoseconds, 8 bytes) | bytes
func encodeEntry(p *durable.Pending, key string) ([]byte, error) {
	f, err := p.Open()
	if err != nil {
		return nil, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil || info.Size() > maxSize {
		return nil, err
	}
	b := binary.AppendUvarint(make([]byte, 0, int(info.Size())+len(key)+32), uint64(len(key)))
	b = binary.BigEndian.AppendUint64(append(b, key...), uint64(info.ModTime().UnixNano()))
	n := len(b)
	b = b[:n+int(info.Size())]
	_, err = io.ReadFull(f, b[n:])
	return b, err
}

// replay restores the file in one journal entry after a crash. If the file exists with the same content, replay
// rewrites it to make sure that it reaches the disk. Otherwise replay recreates the file, with two exceptions. One
// is that placed is true, meaning that the file had already been moved to its final path. The other is that
// Config.Wanted rejects the file.
func (j *Journal) replay(entry []byte, placed bool) error {
	n, used := binary.Uvarint(entry)
	if used <= 0 || n+8 > uint64(len(entry)-used) {
		return nil // the checksum was valid, but this is not a store entry
	}
	key, rest := string(entry[used:used+int(n)]), entry[used+int(n):]
	at, body := time.Unix(0, int64(binary.BigEndian.Uint64(rest))), rest[8:]
	if existing, err := os.ReadFile(j.cfg.Path(key)); err == nil && bytes.Equal(existing, body) {
		err := rewriteInPlace(j.cfg.Path(key), body)
		if !placed && durable.IsFull(err) {
			return nil // a full disk must not prevent start-up
		}
		return err
	}
	if placed {
		return nil
	}
	if wanted, err := j.cfg.Wanted(key, at); err != nil || !wanted {
		return err
	}
	p, err := (durable.Store{FS: j.cfg.FS}).Begin(j.cfg.Temp)
	if err != nil {
		return err
	}
	defer p.Discard()
	if _, err := p.Write(body); err != nil {
		return err
	}
	if err := p.Date(at); err != nil {
		return err
	}
	return j.placeFile(p, key)
}

// rewriteInPlace overwrites a file with its own content and keeps its modification time, because the kernel may
// hold the data only in memory while treating it as written. A file that has been deleted stays deleted.
func rewriteInPlace(path string, body []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	info, err := f.Stat()
	if err == nil {
		_, err = f.WriteAt(body, 0)
	}
	err = errors.Join(err, f.Close())
	if err == nil {
		err = os.Chtimes(path, info.ModTime(), info.ModTime())
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

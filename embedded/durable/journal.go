package durable

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"path/filepath"
	"sync"
)

// Journal is a write-ahead log with group commit, which lets many small files share one sync. Concurrent entries
// are appended to one journal file and synced together. Only then are the files written to their final place,
// without a further sync. Checkpoint makes them durable there and empties the journal. After a power failure,
// OpenJournal replays the remaining entries.
type Journal struct {
	dir  string
	fsys FS

	adding       sync.RWMutex // held while an entry is written and its file put in place
	checkpointMu sync.Mutex   // serialises checkpoints
	replay       Replay
	files        [2]*journalFile
	active       int // index into files; the other is empty or being checkpointed

	mu      sync.Mutex
	next    *commitBatch // the batch that still accepts entries
	writing sync.Mutex   // serialises batch writes
}

// commitBatch is a group of journal entries that are written and synced together.
type commitBatch struct {
	// frames holds the encoded entries, ready to be appended to the journal file.
	frames []byte
	// done is closed when the write has succeeded or failed.
	done chan struct{}
	full bool // the file now exceeds journalLimit
	err  error
}

const (
	frameHeaderSize  = 8        // length and checksum, 4 bytes each; length 0 marks the end
	journalLimit     = 32 << 20 // size in bytes above which Add runs a checkpoint
	minJournalGrowth = 64 << 10 // bytes
	maxJournalGrowth = 1 << 20  // bytes
)

// Replay is the callback with which a Journal writes a file again from the file's journal entry, after a power
// failure or a failed sync. It must write the file even if the file seems to exist, because the disk may have
// failed to store it. placed is true if this process has already written the file once. In that case, a file that
// is now missing has been deleted since.
type Replay func(entry []byte, placed bool) error

// OpenJournal opens or creates the journal in dir. Entries left by a power failure are passed to replay, and their
// files are durable when OpenJournal returns. It returns errors.ErrUnsupported on systems that cannot sync a whole
// file system.
func OpenJournal(dir string, fsys FS, replay Replay) (*Journal, error) {
	if !syncsAll {
		return nil, fmt.Errorf("open journal: %w", errors.ErrUnsupported)
	}
	j := &Journal{dir: dir, fsys: fsys, replay: replay}
	if err := (Store{FS: fsys}).MkdirAll(dir); err != nil {
		return nil, fmt.Errorf("open journal: %w", err)
	}
	for i, name := range []string{"a", "b"} {
		f, err := fsys.OpenData(filepath.Join(dir, name))
		if err != nil {
			return nil, errors.Join(fmt.Errorf("open journal: %w", err), j.closeFiles())
		}
		j.files[i] = &journalFile{DataFile: f}
		if err := j.files[i].replay(func(entry []byte) error { return replay(entry, false) }); err != nil {
			return nil, errors.Join(fmt.Errorf("replay journal: %w", err), j.closeFiles())
		}
	}
	if err := fsys.SyncDir(dir); err != nil {
		return nil, errors.Join(fmt.Errorf("open journal: %w", err), j.closeFiles())
	}
	if err := j.Checkpoint(); err != nil {
		return nil, errors.Join(err, j.closeFiles())
	}
	return j, nil
}

// Add stores one file durably by way of the journal. It first appends entry, the data from which the file can be
// recreated, and syncs the journal. It then calls place, which must write the file itself and need not sync it.
// After an error, entry may or may not be replayed.
func (j *Journal) Add(entry []byte, place func() error) error {
	full, err := j.commitAndPlace(entry, place)
	if err == nil && full {
		err = j.Checkpoint() // backpressure: the disk is slower than the writers
	}
	return err
}

// commitAndPlace durably appends entry to the journal and then calls place, which writes the entry's file. full
// reports whether the journal has outgrown its limit and needs a checkpoint.
func (j *Journal) commitAndPlace(entry []byte, place func() error) (full bool, err error) {
	j.adding.RLock()
	defer j.adding.RUnlock()
	if full, err = j.groupCommit(entry); err != nil {
		return false, fmt.Errorf("write journal: %w", err)
	}
	return full, place()
}

// groupCommit makes entry durable in one batch with concurrent entries, and reports whether the journal is full.
func (j *Journal) groupCommit(entry []byte) (full bool, err error) {
	j.mu.Lock()
	batch := j.next
	isLeader := batch == nil
	if isLeader {
		batch = &commitBatch{done: make(chan struct{})}
		j.next = batch
	}
	batch.frames = binary.BigEndian.AppendUint32(batch.frames, uint32(len(entry)))
	batch.frames = binary.BigEndian.AppendUint32(batch.frames, crc32.Checksum(entry, castagnoli))
	batch.frames = append(batch.frames, entry...)
	j.mu.Unlock()
	if !isLeader {
		<-batch.done
		return batch.full, batch.err
	}
	j.writing.Lock() // other writers join this batch until the previous one is on disk
	j.mu.Lock()
	j.next = nil
	j.mu.Unlock()
	f := j.files[j.active]
	batch.err = f.append(batch.frames)
	batch.full = f.end > journalLimit
	j.writing.Unlock()
	close(batch.done)
	return batch.full, batch.err
}

// Checkpoint makes the files of all previously added entries durable in their final place, and empties the
// journal.
func (j *Journal) Checkpoint() error {
	j.checkpointMu.Lock()
	defer j.checkpointMu.Unlock()
	// The inactive file is empty, unless its last checkpoint failed.
	if err := j.checkpointFile(j.files[1-j.active]); err != nil {
		return err
	}
	j.switchFiles()
	return j.checkpointFile(j.files[1-j.active]) // never the active file, to which Add may append meanwhile
}

// switchFiles makes the other file active if the active one has entries. It waits until their files are in place.
func (j *Journal) switchFiles() {
	j.adding.Lock()
	defer j.adding.Unlock()
	if !j.files[j.active].empty() {
		j.active = 1 - j.active
	}
}

// checkpointFile empties the journal file f, after making sure that its entries are no longer needed. To do so, it
// syncs the whole file system, which makes the files written from those entries durable. If an earlier sync
// failed, it first writes those files again.
func (j *Journal) checkpointFile(f *journalFile) error {
	if f.empty() {
		return nil
	}
	var err error
	if f.syncFailed {
		err = f.replay(func(entry []byte) error { return j.replay(entry, true) })
	}
	if err == nil {
		err = j.fsys.SyncAll(j.dir)
		f.syncFailed = err != nil
	}
	if err == nil {
		err = f.clear()
	}
	if err != nil {
		return fmt.Errorf("checkpoint journal: %w", err)
	}
	return nil
}

// Close checkpoints the journal and closes its files. Add must not be called afterwards.
func (j *Journal) Close() error { return errors.Join(j.Checkpoint(), j.closeFiles()) }

func (j *Journal) closeFiles() error {
	var errs []error
	for _, f := range j.files {
		if f != nil {
			errs = append(errs, f.Close())
		}
	}
	return errors.Join(errs...)
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// journalFile is one of the journal's two files. It is padded with zeros after its entries, so that an append does
// not change its size and a sync needs to write only data.
type journalFile struct {
	DataFile
	end  int64 // offset after the last entry
	size int64
	torn bool // a failed write may have left data after end
	// syncFailed is set when syncing the entries' files failed. The kernel reports that only once, and then treats
	// its cached pages as written.
	syncFailed bool
}

// empty reports whether the file has nothing to replay.
func (f *journalFile) empty() bool { return f.end == 0 && !f.torn }

// append writes frames, a batch of encoded journal entries, after the last entry in the file and syncs the file.
// It grows the file as needed.
func (f *journalFile) append(frames []byte) error {
	if f.torn {
		if err := f.Truncate(f.end); err != nil {
			return err
		}
		f.size = f.end
	}
	f.torn = true
	if need := f.end + int64(len(frames)) + frameHeaderSize; need > f.size {
		size := max(need, f.size+min(max(f.size, minJournalGrowth), maxJournalGrowth))
		if _, err := f.WriteAt(make([]byte, size-f.size), f.size); err != nil {
			return err
		}
		f.size = size
	}
	if _, err := f.WriteAt(frames, f.end); err != nil {
		return err
	}
	if err := f.SyncData(); err != nil {
		return err
	}
	f.end += int64(len(frames))
	f.torn = false
	return nil
}

// replay calls fn for each complete entry. It stops at the first truncated or corrupt one.
func (f *journalFile) replay(fn func([]byte) error) error {
	all, err := io.ReadAll(io.NewSectionReader(f, 0, 1<<40))
	if err != nil {
		return err
	}
	f.size = int64(len(all))
	for rest := all; len(rest) >= frameHeaderSize; {
		n, checksum := int(binary.BigEndian.Uint32(rest)), binary.BigEndian.Uint32(rest[4:])
		rest = rest[frameHeaderSize:]
		if n == 0 || n > len(rest) || crc32.Checksum(rest[:n], castagnoli) != checksum {
			break
		}
		if err := fn(rest[:n]); err != nil {
			return err
		}
		rest = rest[n:]
		f.end = int64(len(all) - len(rest))
	}
	return nil
}

// clear truncates the file and syncs it.
func (f *journalFile) clear() error {
	if err := f.Truncate(0); err != nil {
		return err
	}
	f.size = 0
	if err := f.SyncData(); err != nil {
		return err // the entries may still be replayed
	}
	f.end, f.torn = 0, false
	return nil
}

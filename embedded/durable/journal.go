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

// Journal lets many small files share one sync. What is added is written behind what
// others add at the same moment, in one place that is synced once for all of them; only
// then are the files put where they belong, which takes no sync any more. Settle makes
// them durable there, and empties the journal. After a power cut, what is still in the
// journal is given to whoever opens it.
type Journal struct {
	dir  string
	fsys FS

	adding   sync.RWMutex // held while an entry is written and its file put in place
	settling sync.Mutex   // one at a time
	replay   Replay
	files    [2]*journalFile
	active   int // of files; the other is empty, or being settled

	mu      sync.Mutex
	next    *round     // that still takes entries
	writing sync.Mutex // one round at a time
}

// round is what goes to the disk together.
type round struct {
	frames []byte
	done   chan struct{}
	full   bool // the file is beyond journalLimit with it
	err    error
}

const (
	frameHead    = 8        // length and checksum, 4 bytes each; a length of 0 is the end
	journalLimit = 32 << 20 // bytes after which whoever adds has it settled
	journalStep  = 64 << 10 // bytes that a file grows by, at least
	journalSteps = 1 << 20  // and at most
)

// Replay puts what an entry stands for where it belongs, whether or not it seems to be
// there: the disk may have failed to take it. An entry that was placed before, and is not
// there, was deleted since.
type Replay func(entry []byte, placed bool) error

// OpenJournal opens or makes the journal in the folder dir. What a power cut left in it is
// given to replay, and durable in its place when OpenJournal returns. A system on which not
// all can be synced at once is errors.ErrUnsupported.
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
			return nil, errors.Join(fmt.Errorf("open journal: %w", err), j.close())
		}
		j.files[i] = &journalFile{DataFile: f}
		if err := j.files[i].replay(func(entry []byte) error { return replay(entry, false) }); err != nil {
			return nil, errors.Join(fmt.Errorf("replay journal: %w", err), j.close())
		}
	}
	if err := fsys.SyncDir(dir); err != nil {
		return nil, errors.Join(fmt.Errorf("open journal: %w", err), j.close())
	}
	if err := j.Settle(); err != nil {
		return nil, errors.Join(err, j.close())
	}
	return j, nil
}

// Add makes entry durable and then calls place, which puts what it stands for where it
// belongs and need not sync. An error leaves open whether entry would be replayed.
func (j *Journal) Add(entry []byte, place func() error) error {
	full, err := j.add(entry, place)
	if err == nil && full {
		err = j.Settle() // who comes behind waits for it: the disk is slower than they are
	}
	return err
}

func (j *Journal) add(entry []byte, place func() error) (full bool, err error) {
	j.adding.RLock()
	defer j.adding.RUnlock()
	if full, err = j.write(entry); err != nil {
		return false, fmt.Errorf("write journal: %w", err)
	}
	return full, place()
}

// write makes an entry durable together with those of others, and says whether the journal is full.
func (j *Journal) write(entry []byte) (full bool, err error) {
	j.mu.Lock()
	r := j.next
	leads := r == nil
	if leads {
		r = &round{done: make(chan struct{})}
		j.next = r
	}
	r.frames = binary.BigEndian.AppendUint32(r.frames, uint32(len(entry)))
	r.frames = binary.BigEndian.AppendUint32(r.frames, crc32.Checksum(entry, castagnoli))
	r.frames = append(r.frames, entry...)
	j.mu.Unlock()
	if !leads {
		<-r.done
		return r.full, r.err
	}
	j.writing.Lock() // until the round before is on the disk others join this one
	j.mu.Lock()
	j.next = nil
	j.mu.Unlock()
	f := j.files[j.active]
	r.err = f.append(r.frames)
	r.full = f.end > journalLimit
	j.writing.Unlock()
	close(r.done)
	return r.full, r.err
}

// Settle makes durable in its place all that was added before, and empties the journal.
func (j *Journal) Settle() error {
	j.settling.Lock()
	defer j.settling.Unlock()
	// The one that is not written to is empty, unless settling it failed before.
	if err := j.settle(j.files[1-j.active]); err != nil {
		return err
	}
	j.adding.Lock()
	old := j.files[j.active]
	if !old.empty() {
		j.active = 1 - j.active
	}
	j.adding.Unlock()
	return j.settle(old)
}

func (j *Journal) settle(f *journalFile) error {
	if f.empty() {
		return nil
	}
	var err error
	if f.unsure {
		err = f.replay(func(entry []byte) error { return j.replay(entry, true) })
	}
	if err == nil {
		err = j.fsys.SyncAll(j.dir)
		f.unsure = err != nil
	}
	if err == nil {
		err = f.clear()
	}
	if err != nil {
		return fmt.Errorf("settle journal: %w", err)
	}
	return nil
}

// Close settles the journal and closes its files. Nobody may add any more.
func (j *Journal) Close() error { return errors.Join(j.Settle(), j.close()) }

func (j *Journal) close() error {
	var errs []error
	for _, f := range j.files {
		if f != nil {
			errs = append(errs, f.Close())
		}
	}
	return errors.Join(errs...)
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// journalFile is one of the two files. Behind its entries it holds zeros, so that writing
// changes no size and a sync takes nothing but the bytes.
type journalFile struct {
	DataFile
	end  int64 // of the entries
	size int64
	torn bool // behind the entries may stand some that could not be written
	// unsure says that the system failed to sync what the entries stand for. It tells so
	// once, and then takes what it has in memory for written.
	unsure bool
}

// empty says whether nothing would be replayed.
func (f *journalFile) empty() bool { return f.end == 0 && !f.torn }

func (f *journalFile) append(frames []byte) error {
	if f.torn {
		if err := f.Truncate(f.end); err != nil {
			return err
		}
		f.size = f.end
	}
	f.torn = true
	if need := f.end + int64(len(frames)) + frameHead; need > f.size {
		size := max(need, f.size+min(max(f.size, journalStep), journalSteps))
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

// replay gives all whole entries. The last may have been cut off.
func (f *journalFile) replay(fn func([]byte) error) error {
	all, err := io.ReadAll(io.NewSectionReader(f, 0, 1<<40))
	if err != nil {
		return err
	}
	f.size = int64(len(all))
	for rest := all; len(rest) >= frameHead; {
		n, sum := int(binary.BigEndian.Uint32(rest)), binary.BigEndian.Uint32(rest[4:])
		rest = rest[frameHead:]
		if n == 0 || n > len(rest) || crc32.Checksum(rest[:n], castagnoli) != sum {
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

func (f *journalFile) clear() error {
	if err := f.Truncate(0); err != nil {
		return err
	}
	f.size = 0
	if err := f.SyncData(); err != nil {
		return err // it may still be replayed
	}
	f.end, f.torn = 0, false
	return nil
}

package blob

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash/maphash"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"syscall"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob/recent"
	"github.com/recto-edge/recto/node/store/blob/syncs"
	"github.com/recto-edge/recto/node/store/blob/walk"
)

// Files is a Store of one file an object below a folder of this machine.
type Files struct {
	root  string
	fsys  durable.FS
	write durable.Store

	readDir walk.ReadDir

	mu    sync.Mutex
	ready map[string]bool // folders whose entry in their parent is known to be durable

	shared syncs.Journal
	lately recent.Index
	puts   [1024]sync.Mutex // by hash of the key: two writers of one key see each other
	seed   maphash.Seed
}

const (
	tempDir  = ".pending" // of uploads whose key is not known yet; no key starts with a dot
	maxReady = 4096       // folders remembered; forgotten ones are only synced once more
)

// OpenFiles opens the store in the folder root, makes it when it is not there,
// and removes what interrupted writes left. One process uses a root at a time.
func OpenFiles(root string) (*Files, error) { return OpenFilesOn(root, durable.OS{}) }

// OpenFilesOn is OpenFiles through another file system than the operating system's.
func OpenFilesOn(root string, fsys durable.FS) (*Files, error) {
	s := &Files{root: filepath.Clean(root), fsys: fsys, write: durable.Store{FS: fsys}, readDir: walk.OSReadDir, ready: map[string]bool{}, seed: maphash.MakeSeed()}
	s.lately.Dir, s.lately.FS, s.lately.Valid = filepath.Join(s.root, recentDir), fsys, CheckKey
	if err := s.write.MkdirAll(s.Temp()); err != nil {
		return nil, fmt.Errorf("open blob store: %w", FileError(err))
	}
	if err := errors.Join(s.empty(s.Temp()), s.empty(s.path(probes))); err != nil {
		return nil, fmt.Errorf("open blob store: remove an unfinished write: %w", err)
	}
	if err := syncs.Recover(s.journalConfig()); err != nil {
		return nil, fmt.Errorf("open blob store: %w", FileError(err))
	}
	return s, nil
}

// empty removes the files in dir, which need not be there.
func (s *Files) empty(dir string) error {
	left, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, e := range left {
		if err := s.fsys.Remove(filepath.Join(dir, e.Name())); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// Temp is the folder of bytes on their way, on the disk of the store.
func (s *Files) Temp() string { return filepath.Join(s.root, tempDir) }

func (s *Files) path(key string) string { return filepath.Join(s.root, filepath.FromSlash(key)) }

// Free gives the bytes that may still be written to the store's file system, and less where
// it can take few more files.
func (s *Files) Free() (int64, error) {
	return durable.FreeBytes(s.root)
}

// Ingest implements Store. Bytes that are there but damaged are replaced.
func (s *Files) Ingest(ctx context.Context, r io.Reader, limit int64) (sum [sha256.Size]byte, size int64, existed bool, err error) {
	p, err := s.write.Begin(s.Temp())
	if err != nil {
		return sum, 0, false, FileError(err)
	}
	defer p.Discard()
	sum, size, err = Spool(ctx, p, r, limit)
	if err != nil {
		return sum, size, false, fmt.Errorf("ingest: %w", FileError(err))
	}
	key := OriginalKey(sum)
	if f, err := s.Open(ctx, key); err == nil {
		// Whoever stored it may still be about to sync the folder, and the sender
		// is answered on the strength of this one.
		if err := errors.Join(f.Close(), s.fsys.SyncDir(filepath.Dir(s.path(key)))); err != nil {
			return sum, size, false, fmt.Errorf("ingest: %w", FileError(err))
		}
		return sum, size, true, nil
	}
	if err := s.commit(p, key); err != nil {
		return sum, size, false, fmt.Errorf("ingest: %w", err)
	}
	return sum, size, false, nil
}

// commit makes p durable under key. When only the last sync fails the object may
// stay, which is harmless: its bytes are complete and repeating finds them.
func (s *Files) commit(p *durable.Pending, key string) error {
	kept := !IsProbe(key)
	if kept {
		if done, err := s.shared.Commit(p, key); done || err != nil {
			return FileError(err)
		}
	}
	err := s.makeDir(filepath.Dir(s.path(key)))
	if err == nil && kept && s.shared.Enabled() {
		err = s.lately.Add(key, true)
	}
	if err != nil {
		return FileError(err)
	}
	return FileError(p.Commit(s.path(key)))
}

// makeDir makes dir and its parents up to the root, and is sure that their
// entries are durable even if somebody else made them a moment ago.
func (s *Files) makeDir(dir string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.makeDirLocked(dir)
}

func (s *Files) makeDirLocked(dir string) error {
	if dir == s.root || s.ready[dir] {
		return nil
	}
	if err := s.makeDirLocked(filepath.Dir(dir)); err != nil {
		return err
	}
	if err := s.fsys.Mkdir(dir); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	if err := s.fsys.SyncDir(filepath.Dir(dir)); err != nil {
		return err
	}
	if len(s.ready) >= maxReady {
		clear(s.ready)
	}
	s.ready[dir] = true
	return nil
}

// Put implements Store.
func (s *Files) Put(ctx context.Context, key string, r io.Reader, size int64) error {
	if err := CheckKey(key); err != nil {
		return err
	}
	body, err := ReadExactly(ctx, key, r, size)
	if err != nil {
		return err
	}
	if err := CheckName(key, sha256.Sum256(body)); err != nil {
		return err
	}
	defer s.lock(key)()
	if old, err := os.ReadFile(s.path(key)); err == nil {
		if bytes.Equal(old, body) {
			return FileError(s.fsys.SyncDir(filepath.Dir(s.path(key))))
		}
		if _, ok := DigestOf(key); !ok {
			return conflict(key)
		} // else what is there is damaged, and replaced
	}
	p, err := s.write.Begin(s.Temp())
	if err != nil {
		return fmt.Errorf("put %s: %w", key, FileError(err))
	}
	defer p.Discard()
	if _, err := p.Write(body); err != nil {
		return fmt.Errorf("put %s: %w", key, FileError(err))
	}
	if err := s.commit(p, key); err != nil {
		return fmt.Errorf("put %s: %w", key, err)
	}
	return nil
}

// lock keeps other writers of key away until the function it gives is called.
func (s *Files) lock(key string) (unlock func()) {
	m := &s.puts[maphash.String(s.seed, key)%uint64(len(s.puts))]
	m.Lock()
	return m.Unlock
}

// Open implements Store.
func (s *Files) Open(ctx context.Context, key string) (File, error) {
	if err := CheckKey(key); err != nil {
		return nil, err
	}
	f, err := os.Open(s.path(key))
	if err != nil {
		return nil, notFound(key, err)
	}
	info, err := f.Stat()
	if err == nil && !info.Mode().IsRegular() {
		err = doc.Errorf(doc.NotFound, "no object %s", key)
	}
	if want, ok := DigestOf(key); ok && err == nil {
		err = compareDigest(ctx, key, want, io.NewSectionReader(f, 0, info.Size()))
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return localFile{f, info.Size()}, nil
}

// Stat implements Store.
func (s *Files) Stat(_ context.Context, key string) (Info, error) {
	if err := CheckKey(key); err != nil {
		return Info{}, err
	}
	info, err := os.Stat(s.path(key))
	if err != nil {
		return Info{}, notFound(key, err)
	}
	if !info.Mode().IsRegular() {
		return Info{}, doc.Errorf(doc.NotFound, "no object %s", key)
	}
	return Info{Key: key, Size: info.Size(), Modified: info.ModTime()}, nil
}

// Delete implements Store.
func (s *Files) Delete(_ context.Context, key string) error {
	if err := CheckKey(key); err != nil {
		return err
	}
	if err := s.deleteInPlace(key); err != nil {
		return err
	}
	// A damaged copy that was set aside still holds the content. It goes last, because PutAside may run meanwhile.
	if !s.IsAside(key) {
		return nil
	}
	return FileError(s.write.Remove(s.hashed(damagedDir, key)))
}

// deleteInPlace deletes the file at the path of key, if there is one.
func (s *Files) deleteInPlace(key string) error {
	if info, err := os.Lstat(s.path(key)); err != nil || info.IsDir() {
		if err == nil || errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) {
			return FileError(s.shared.Forget(key)) // of a deletion that was not ended
		}
		return fmt.Errorf("delete %s: %w", key, err)
	}
	if err := s.write.Remove(s.path(key)); err != nil {
		return FileError(err)
	}
	return FileError(s.shared.Forget(key))
}

// localFile is an object in a file of this machine.
type localFile struct {
	*os.File
	size int64
}

// Size implements File.
func (f localFile) Size() int64 { return f.size }

// ReadExactly reads the size bytes that a caller of Put promised.
func ReadExactly(ctx context.Context, key string, r io.Reader, size int64) ([]byte, error) {
	body, err := io.ReadAll(io.LimitReader(contextReader{ctx, r}, size+1))
	if err != nil {
		return nil, fmt.Errorf("put %s: %w", key, err)
	}
	if int64(len(body)) != size {
		return nil, doc.Errorf(doc.Invalid, "put %s: the content does not have the declared size of %d bytes", key, size)
	}
	return body, nil
}

func conflict(key string) error {
	return doc.Errorf(doc.Conflict, "object %s already exists with different content, and objects are immutable", key)
}

func notFound(key string, err error) error {
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) {
		return &doc.Error{Code: doc.NotFound, Message: "no object " + key, Err: err}
	}
	return fmt.Errorf("open object %s: %w", key, err)
}

// FileError gives errors of the file system a code where the sender can do something.
func FileError(err error) error {
	switch {
	case err == nil:
		return nil
	case durable.IsFull(err):
		return &doc.Error{Code: doc.Full, Message: "no space left on the disk of the blob store; nothing was stored", Err: err}
	case errors.Is(err, fs.ErrPermission), errors.Is(err, syscall.EROFS):
		return &doc.Error{Code: doc.Unavailable, Message: "the blob store cannot be written: check owner and mode of its folder, and that it is not mounted read-only", Err: err}
	}
	return err
}

package blob

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
)

// Object is what members tell each other of an object. Born is the second since
// 1970 at which it was delivered, the same on every member: an erasure is younger
// than what it erases, and a delivery younger than the erasure before it.
type Object struct {
	Key  string
	Sum  [sha256.Size]byte
	Size int64 // bytes
	Born int64
}

// Check is ErrDamaged when the key of o names other bytes.
func (o Object) Check() error {
	if CheckName(o.Key, o.Sum) != nil {
		return Damaged(o.Key)
	}
	return nil
}

// Folders of a store that belong to no key.
const (
	erasedDir  = ".erased"  // one file for each erased key: named by the key's hash, dated by the erasure, the key inside
	damagedDir = ".damaged" // objects that changed on the disk and of which no good copy was found
)

// ErasedError says that an object is refused because its key was erased later
// than it was born.
type ErasedError struct{ At int64 }

func (e *ErasedError) Error() string { return "the object was erased" }

// Place makes what p holds durable under its key: nothing else writes objects of
// a store that members share. What is there with the same bytes stays, what is
// there damaged is replaced, and the erasure before it is forgotten.
func (s *Files) Place(ctx context.Context, p *durable.Pending, o Object) (existed bool, err error) {
	if err := CheckName(o.Key, o.Sum); err != nil {
		return false, err
	}
	defer s.lock(o.Key)()
	at, err := s.ErasedAt(o.Key)
	if err != nil {
		return false, err
	}
	if o.Born <= at {
		return false, &ErasedError{At: at}
	}
	switch there, err := s.Look(ctx, o.Key); {
	case err == nil && there.Sum == o.Sum:
		return true, s.renew(there, o.Born)
	case err == nil:
		if _, ok := DigestOf(o.Key); !ok {
			return false, conflict(o.Key)
		}
	case doc.CodeOf(err) != doc.NotFound:
		return false, err
	}
	if err := p.Date(time.Unix(o.Born, 0)); err != nil {
		return false, fmt.Errorf("store %s: %w", o.Key, err)
	}
	if err := s.commit(p, o.Key); err != nil {
		return false, fmt.Errorf("store %s: %w", o.Key, err)
	}
	// Both have lost their meaning: a delivery is younger than what they tell of.
	_ = os.Remove(s.hashed(erasedDir, o.Key))
	_ = os.Remove(s.hashed(damagedDir, o.Key))
	return false, nil
}

// Receive is place for bytes that have yet to be written: r must give those that
// o describes.
func (s *Files) Receive(ctx context.Context, r io.Reader, o Object) (existed bool, err error) {
	p, err := s.write.Begin(s.Temp())
	if err != nil {
		return false, FileError(err)
	}
	defer p.Discard()
	sum, n, err := Spool(ctx, p, io.LimitReader(r, o.Size+1), 0)
	if err != nil {
		return false, fmt.Errorf("receive %s: %w", o.Key, FileError(err))
	}
	if n != o.Size || sum != o.Sum {
		return false, doc.Errorf(doc.Unavailable, "object %s arrived incomplete or corrupted", o.Key)
	}
	return s.Place(ctx, p, o)
}

// Look reads the object under key and says what it is. It does not say whether
// the key names it.
func (s *Files) Look(ctx context.Context, key string) (Object, error) {
	f, err := s.Raw(key)
	if err != nil {
		return Object{}, err
	}
	defer f.Close()
	return LookAt(ctx, key, f)
}

// Raw opens the object under key as it is.
func (s *Files) Raw(key string) (*os.File, error) {
	f, err := os.Open(s.path(key))
	if err != nil {
		return nil, notFound(key, err)
	}
	return f, nil
}

// LookAt is look for an open file, which it leaves at its end.
func LookAt(ctx context.Context, key string, f *os.File) (Object, error) {
	info, err := f.Stat()
	if err != nil {
		return Object{}, fmt.Errorf("inspect %s: %w", key, err)
	}
	if !info.Mode().IsRegular() {
		return Object{}, doc.Errorf(doc.NotFound, "no object %s", key)
	}
	sum, n, err := Spool(ctx, io.Discard, f, 0)
	if err != nil {
		return Object{}, fmt.Errorf("inspect %s: %w", key, err)
	}
	return Object{Key: key, Sum: sum, Size: n, Born: info.ModTime().Unix()}, nil
}

// renew makes sure that an object that is there stays there, and is as young as
// its last delivery: an erasure before that must not remove it.
func (s *Files) renew(o Object, born int64) error {
	path := s.path(o.Key)
	if born > o.Born {
		f, err := os.Open(path)
		if err != nil {
			return notFound(o.Key, err)
		}
		defer f.Close()
		now := time.Unix(born, 0)
		if err := errors.Join(os.Chtimes(path, now, now), f.Sync()); err != nil {
			return fmt.Errorf("renew %s: %w", o.Key, FileError(err))
		}
	}
	// Whoever stored it may still be about to sync the folder.
	return FileError(s.fsys.SyncDir(filepath.Dir(path)))
}

// Begin begins a file whose key is not known yet, for Place.
func (s *Files) Begin() (*durable.Pending, error) { return s.write.Begin(s.Temp()) }

// ReadNote gives what WriteNote wrote under a name that is no key; nil when there is none.
func (s *Files) ReadNote(name string) ([]byte, error) {
	text, err := os.ReadFile(filepath.Join(s.root, name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return text, err
}

// WriteNote keeps a small text beside the objects.
func (s *Files) WriteNote(name, text string) error {
	return FileError(s.write.WriteFile(filepath.Join(s.root, name), strings.NewReader(text)))
}

// DropNote removes a note, which is there.
func (s *Files) DropNote(name string) error {
	return FileError(s.write.Remove(filepath.Join(s.root, name)))
}

// hashed is the file in a dot folder that stands for key.
func (s *Files) hashed(dir, key string) string {
	h := fmt.Sprintf("%x", sha256.Sum256([]byte(key)))
	return filepath.Join(s.root, dir, h[:2], h)
}

// ErasedAt gives the second since 1970 at which key was erased; 0 for never.
func (s *Files) ErasedAt(key string) (int64, error) {
	info, err := os.Lstat(s.hashed(erasedDir, key))
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, fmt.Errorf("look for an erasure: %w", err)
	}
	return info.ModTime().Unix(), nil
}

// Erase removes the object under key if it was born at the second at or before,
// and remembers that it did. Else it gives the second at which it was born. The
// erasure is durable before the object goes.
func (s *Files) Erase(key string, at int64) (younger int64, err error) {
	if err := CheckKey(key); err != nil {
		return 0, err
	}
	defer s.lock(key)()
	info, err := os.Lstat(s.path(key))
	if err == nil && info.Mode().IsRegular() && info.ModTime().Unix() > at {
		return info.ModTime().Unix(), nil
	}
	before, err := s.ErasedAt(key)
	if err == nil && before < at {
		err = s.note(erasedDir, key, strings.NewReader(key), time.Unix(at, 0))
	}
	if err == nil {
		err = s.Delete(context.Background(), key)
	}
	if err != nil {
		return 0, fmt.Errorf("erase %s: %w", key, FileError(err))
	}
	return 0, nil
}

// note writes the file that stands for key in a dot folder.
func (s *Files) note(dir, key string, r io.Reader, at time.Time) error {
	path := s.hashed(dir, key)
	if err := s.makeDir(filepath.Dir(path)); err != nil {
		return err
	}
	p, err := s.write.Begin(s.Temp())
	if err != nil {
		return err
	}
	defer p.Discard()
	if _, err := io.Copy(p, r); err != nil {
		return err
	}
	if err := p.Date(at); err != nil {
		return err
	}
	return p.Commit(path)
}

// Drop removes the copy of an object that others keep, if it is still o.
func (s *Files) Drop(ctx context.Context, o Object) error {
	defer s.lock(o.Key)()
	there, err := s.Look(ctx, o.Key)
	if doc.CodeOf(err) == doc.NotFound || err == nil && there.Sum != o.Sum {
		return nil
	}
	if err != nil {
		return err
	}
	return s.Delete(ctx, o.Key)
}

// PutAside takes an object that is damaged away from its key without deleting it,
// and says whether it did.
func (s *Files) PutAside(ctx context.Context, key string) (bool, error) {
	defer s.lock(key)()
	if o, err := s.Look(ctx, key); err == nil && o.Check() == nil || doc.CodeOf(err) == doc.NotFound {
		return false, nil // replaced or erased meanwhile
	}
	to := s.hashed(damagedDir, key)
	if err := s.makeDir(filepath.Dir(to)); err != nil {
		return false, fmt.Errorf("quarantine %s: %w", key, FileError(err))
	}
	if err := s.fsys.Rename(s.path(key), to); err != nil {
		return false, fmt.Errorf("quarantine %s: %w", key, err)
	}
	return true, errors.Join(s.fsys.SyncDir(filepath.Dir(to)), s.fsys.SyncDir(filepath.Dir(s.path(key))))
}

// IsAside says whether a damaged object was put aside and no good one came since.
func (s *Files) IsAside(key string) bool {
	_, err := os.Lstat(s.hashed(damagedDir, key))
	return err == nil
}

// Aside counts the damaged objects that were put aside.
func (s *Files) Aside() (n int64, err error) {
	err = filepath.WalkDir(filepath.Join(s.root, damagedDir), func(_ string, d fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		if err == nil && !d.IsDir() {
			n++
		}
		return err
	})
	if err != nil {
		return n, fmt.Errorf("count damaged objects: %w", err)
	}
	return n, nil
}

// Erasure is one key that was erased.
type Erasure struct {
	Key string `json:"key"`
	At  int64  `json:"at"` // second since 1970
}

// Erasures calls fn with every erasure that is remembered, in no order.
func (s *Files) Erasures(ctx context.Context, fn func(Erasure) error) error {
	err := filepath.WalkDir(filepath.Join(s.root, erasedDir), func(path string, d fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) {
			return nil // there is none, or it was removed meanwhile
		}
		if err != nil || d.IsDir() {
			return err
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		key, err := os.ReadFile(path)
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		if err != nil || s.hashed(erasedDir, string(key)) != path {
			return err // a damaged name still keeps its object away here
		}
		at, err := s.ErasedAt(string(key))
		if err != nil || at == 0 {
			return err
		}
		return fn(Erasure{Key: string(key), At: at})
	})
	if err != nil {
		return fmt.Errorf("list erasures: %w", err)
	}
	return nil
}

// ForgetErasure removes what is remembered of an erasure up to the second at.
func (s *Files) ForgetErasure(key string, at int64) error {
	defer s.lock(key)()
	had, err := s.ErasedAt(key)
	if err != nil || had == 0 || had > at {
		return err
	}
	return s.write.Remove(s.hashed(erasedDir, key))
}

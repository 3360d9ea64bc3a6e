package worker

import (
	"context"
	"errors"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/extract/read"
	"github.com/recto-edge/recto/node/store/blob"
)

const (
	maxUnused = 4                // originals kept open while unused
	keepOpen  = 30 * time.Second // after the last use
)

// openFileCache keeps originals open while they are in use and for a short time afterwards. Opening is expensive,
// because the store verifies every byte and may have to fetch the file from another node, and a document's pages
// are requested one after another.
type openFileCache struct {
	store Store
	mu    sync.Mutex
	open  []*openOriginal // most recently used last
}

// openOriginal is a reference-counted open original file.
type openOriginal struct {
	// SHA-256 of the file
	sum   string
	ready chan struct{} // closed when file or err is set
	file  blob.File
	err   error
	// number of callers that have not released the file yet
	users int
	gone  bool // to be closed when its last user releases it
	// time of last use
	used time.Time

	layout read.LayoutCache
}

// acquire returns the original file with the given SHA-256, whose bytes were verified when it was opened. Calling
// done releases it.
func (f *openFileCache) acquire(ctx context.Context, digest string) (file blob.File, done func(), err error) {
	key, err := blob.OriginalKeyHex(digest)
	if err != nil {
		return nil, nil, err
	}
	f.mu.Lock()
	i := slices.IndexFunc(f.open, func(o *openOriginal) bool { return o.sum == digest && !o.gone })
	if i >= 0 {
		o := f.open[i]
		o.users++
		f.mu.Unlock()
		select {
		case <-o.ready:
		case <-ctx.Done():
			f.release(o)
			return nil, nil, context.Cause(ctx)
		}
		if o.err == nil {
			return o.file, sync.OnceFunc(func() { f.release(o) }), nil
		}
		f.release(o) // the opener may have been cancelled: try again
		return f.acquire(ctx, digest)
	}
	o := &openOriginal{sum: digest, ready: make(chan struct{}), users: 1}
	f.open = append(f.open, o)
	f.mu.Unlock()
	o.file, o.err = f.store.Open(ctx, key)
	if o.err != nil {
		f.mu.Lock()
		o.gone = true
		f.mu.Unlock()
	}
	close(o.ready)
	if o.err != nil {
		f.release(o)
		return nil, nil, o.err
	}
	return o.file, sync.OnceFunc(func() { f.release(o) }), nil
}

// withLayoutCache returns file, the acquired original with the given SHA-256, for rendering page images. Its layout is
// cached for as long as the original is open.
func (f *openFileCache) withLayoutCache(digest string, file io.ReaderAt) io.ReaderAt {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, o := range f.open {
		if o.sum == digest && !o.gone {
			return o.layout.Attach(file)
		}
	}
	return file
}

// release ends one use of an original and closes any that are no longer needed.
func (f *openFileCache) release(o *openOriginal) {
	f.mu.Lock()
	o.users--
	o.used = time.Now()
	unneeded := f.evictLocked(o.used, maxUnused)
	f.mu.Unlock()
	_ = closeAll(unneeded) // opened read-only
}

// evictLocked removes and returns the unused original files that are expired, erased or in excess of limit. The
// caller must hold f.mu and close them.
func (f *openFileCache) evictLocked(now time.Time, limit int) []*openOriginal {
	unused := 0
	for _, o := range f.open {
		if o.users == 0 {
			unused++
		}
	}
	slices.SortStableFunc(f.open, func(a, b *openOriginal) int { return a.used.Compare(b.used) })
	var out []*openOriginal
	f.open = slices.DeleteFunc(f.open, func(o *openOriginal) bool {
		if o.users > 0 || !o.gone && unused <= limit && now.Sub(o.used) < keepOpen {
			return false
		}
		unused--
		out = append(out, o)
		return true
	})
	return out
}

// invalidate closes the erased original file with the given SHA-256 as soon as it is no longer in use.
func (f *openFileCache) invalidate(digest string) {
	f.mu.Lock()
	for _, o := range f.open {
		o.gone = o.gone || o.sum == digest
	}
	unneeded := f.evictLocked(time.Now(), maxUnused)
	f.mu.Unlock()
	_ = closeAll(unneeded) // opened read-only
}

// expire closes the originals that have been unused for keepOpen.
func (f *openFileCache) expire(now time.Time) {
	f.mu.Lock()
	unneeded := f.evictLocked(now, maxUnused)
	f.mu.Unlock()
	_ = closeAll(unneeded) // opened read-only
}

// close closes all originals that are not in use.
func (f *openFileCache) close() error {
	f.mu.Lock()
	unneeded := f.evictLocked(time.Now(), 0)
	f.mu.Unlock()
	return closeAll(unneeded)
}

func closeAll(originals []*openOriginal) error {
	var errs []error
	for _, o := range originals {
		if o.file != nil {
			errs = append(errs, o.file.Close())
		}
	}
	return errors.Join(errs...)
}

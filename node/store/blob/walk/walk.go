// Package walk iterates over the files below a directory in the order of their keys, which are their relative
// paths. It keeps a bounded number of names in memory, however large a directory is.
package walk

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

// ReadDir calls fn for each entry of a directory, in no particular order.
type ReadDir func(dir string, fn func(fs.DirEntry)) error

// Keys lists the files below the directory root, and calls fn with each file's key in byte order. A key is the
// slash-separated path relative to root. Only keys that start with prefix and sort later than startAfter are
// listed. read lists one directory. Keys stops at the first error from fn.
func Keys(ctx context.Context, root, prefix, startAfter string, read ReadDir, fn func(key string) error) error {
	w := walker{root: root, prefix: prefix, after: startAfter, read: read, fn: fn}
	// Start in the prefix's directory: the directory of all documents may have a million entries.
	return w.walkDir(ctx, prefix[:strings.LastIndexByte(prefix, '/')+1])
}

// walker holds the arguments of one call to Keys.
type walker struct {
	root, prefix, after string
	read                ReadDir
	fn                  func(key string) error
}

// walkDir recursively walks the directory with key prefix dir, which is "" or ends in a slash.
func (w *walker) walkDir(ctx context.Context, dir string) error {
	for last := ""; ; {
		page, more, err := w.nextPage(dir, last)
		if err != nil {
			return err
		}
		for _, key := range page {
			if ctx.Err() != nil {
				return context.Cause(ctx)
			}
			if strings.HasSuffix(key, "/") {
				err = w.walkDir(ctx, key)
			} else {
				err = w.fn(key)
			}
			if err != nil {
				return err
			}
			last = key
		}
		if !more {
			return nil
		}
	}
}

// pageNames is the number of names of one directory that are held in memory. A larger directory is read again for
// each further page.
const pageNames = 100_000

// nextPage returns the next batch of up to pageNames keys in the directory dir, sorted. last is the final key of
// the previous batch. more is true if further keys follow. The key of a subdirectory ends in a slash, so that the
// walk yields full keys in order.
func (w *walker) nextPage(dir, last string) (nextPage []string, more bool, err error) {
	cut := func() {
		slices.Sort(nextPage)
		if len(nextPage) > pageNames {
			nextPage, more = nextPage[:pageNames], true
		}
	}
	err = w.read(filepath.Join(w.root, filepath.FromSlash(dir)), func(e fs.DirEntry) {
		key := dir + e.Name()
		if e.IsDir() {
			key += "/"
		}
		if strings.HasPrefix(e.Name(), ".") || key <= last || more && key > nextPage[pageNames-1] || !w.inRange(key, e) {
			return
		}
		if nextPage = append(nextPage, key); len(nextPage) >= 2*pageNames {
			cut()
		}
	})
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) { // the prefix's directory may be a file
		return nil, false, nil
	}
	if err != nil {
		return nil, false, fmt.Errorf("list objects: %w", err)
	}
	cut()
	return nextPage, more, nil
}

// inRange reports whether the walk must visit the directory entry e, which has the given key. A file is visited if
// its key starts with w.prefix and sorts later than w.after. A directory is visited if it may contain such a file.
func (w *walker) inRange(key string, e fs.DirEntry) bool {
	if e.IsDir() {
		related := strings.HasPrefix(key, w.prefix) || strings.HasPrefix(w.prefix, key)
		return related && (key > w.after || strings.HasPrefix(w.after, key))
	}
	return e.Type().IsRegular() && strings.HasPrefix(key, w.prefix) && key > w.after
}

// OSReadDir is the ReadDir that reads from the operating system's file system.
func OSReadDir(dir string, fn func(fs.DirEntry)) error {
	f, err := os.Open(dir)
	if err != nil {
		return err
	}
	defer f.Close()
	for {
		entries, err := f.ReadDir(1024)
		for _, e := range entries {
			fn(e)
		}
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
	}
}

package main

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"sync"
	"sync/atomic"

	"github.com/recto-edge/recto/embedded/durable"
)

// noSyncFS is a file system for generating test data quickly. It writes each file once, under its final name, and
// never syncs, because an incomplete directory is simply generated again.
type noSyncFS struct {
	durable.OS
	made  atomic.Int64
	files sync.Map // unfinished files by name
	dirs  sync.Map // directories already created
}

// bufferedFile is a temporary file of a noSyncFS, held in memory until it is renamed.
type bufferedFile struct {
	bytes.Buffer
	name string
}

func (f *bufferedFile) Name() string { return f.name }
func (*bufferedFile) Sync() error    { return nil }
func (*bufferedFile) Close() error   { return nil }

// CreateTemp returns a new in-memory file, which is written to disk only by Rename.
func (d *noSyncFS) CreateTemp(string, string) (durable.File, error) {
	f := &bufferedFile{name: fmt.Sprint(d.made.Add(1))}
	d.files.Store(f.name, f)
	return f, nil
}

// Rename writes the in-memory temporary file from to disk under the name to, without a sync.
func (d *noSyncFS) Rename(from, to string) error {
	f, ok := d.files.LoadAndDelete(from)
	if !ok {
		return &fs.PathError{Op: "rename", Path: from, Err: fs.ErrNotExist}
	}
	dest, err := d.OpenData(to)
	if err != nil {
		return err
	}
	_, err = dest.WriteAt(f.(*bufferedFile).Bytes(), 0)
	return errors.Join(err, dest.Close())
}

func (d *noSyncFS) Remove(path string) error {
	if _, ok := d.files.LoadAndDelete(path); ok {
		return nil
	}
	return d.OS.Remove(path)
}

func (d *noSyncFS) Mkdir(path string) error {
	if _, exists := d.dirs.LoadOrStore(path, true); exists {
		return fs.ErrExist
	}
	return d.OS.Mkdir(path)
}

func (*noSyncFS) SyncDir(string) error { return nil }

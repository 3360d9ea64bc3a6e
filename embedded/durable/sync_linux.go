package durable

import (
	"os"

	"golang.org/x/sys/unix"
)

// syncsAll reports whether this system can sync a whole file system in one call.
const syncsAll = true

// SyncData implements DataFile.
func (f dataFile) SyncData() error { return unix.Fdatasync(int(f.Fd())) }

// syncAll syncs the whole file system that holds d.
func syncAll(d *os.File) error { return unix.Syncfs(int(d.Fd())) }

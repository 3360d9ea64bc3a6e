//go:build !linux

package durable

import (
	"errors"
	"os"
)

const syncsAll = false

// SyncData implements DataFile.
func (f dataFile) SyncData() error { return f.Sync() }

// syncAll would sync a whole file system. On systems other than Linux it returns errors.ErrUnsupported.
func syncAll(*os.File) error { return errors.ErrUnsupported }

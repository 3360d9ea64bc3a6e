package blob

import (
	"errors"
	"fmt"
	"os"
)

// SpoolFile is bytes on their way to or from a bucket, in a file that has no name
// and so is gone when it is closed or the process ends, however it ends. It is
// never synced, because nobody is answered on its strength.
type SpoolFile struct {
	*os.File
	Length int64 // bytes
}

// NewSpoolFile makes a SpoolFile in dir.
func NewSpoolFile(dir string) (*SpoolFile, error) {
	f, err := os.CreateTemp(dir, "spool-*")
	if err != nil {
		return nil, fmt.Errorf("make spool file: %w", FileError(err))
	}
	if err := os.Remove(f.Name()); err != nil {
		return nil, errors.Join(fmt.Errorf("unlink spool file: %w", err), f.Close())
	}
	return &SpoolFile{File: f}, nil
}

// Size implements File.
func (f *SpoolFile) Size() int64 { return f.Length }

package cli

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// OpenRegularFile opens the file at path for a command that needs its size or reads it twice. It refuses a folder,
// a pipe or a device.
func OpenRegularFile(path string) (*os.File, error) {
	switch info, err := os.Stat(path); {
	case err != nil: // os.Open reports it
	case info.IsDir():
		return nil, errors.New("this is a folder: name a file in it")
	case !info.Mode().IsRegular():
		return nil, errors.New("this is a pipe or a device: name a file, or use - to read standard input")
	}
	return os.Open(path)
}

// SaveFile calls write with a temporary file and renames that file to path, so that an incomplete file never has
// the final name. It refuses to replace a folder, a pipe or a device.
func SaveFile(path string, mode fs.FileMode, write func(io.Writer) error) error {
	return SaveFileAs(path, mode, func(w io.Writer) (string, error) { return path, write(w) })
}

// SaveFileAs is like SaveFile, but write returns the final path, which must be in the same folder as path.
func SaveFileAs(path string, mode fs.FileMode, write func(io.Writer) (string, error)) error {
	switch info, err := os.Stat(path); {
	case err != nil: // a new file
	case info.IsDir():
		return fmt.Errorf("%s is a folder: name a file in it", path)
	case !info.Mode().IsRegular(), filepath.Dir(path) == "/dev": // /dev/stdout may be a link to a regular file
		return fmt.Errorf("%s is a pipe or a device: name a file, or use - to write to standard output", path)
	}
	f, err := os.CreateTemp(filepath.Dir(path), ".recto-part-")
	if err != nil {
		return fmt.Errorf("cannot create %s (%w): name a file in an existing, writable folder", path, errors.Unwrap(err))
	}
	defer func() { _ = os.Remove(f.Name()) }()
	if mode != 0o600 { // the mode of a temporary file; some file systems, such as FAT, refuse any change
		err = f.Chmod(mode)
	}
	if err == nil {
		path, err = write(f)
	}
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return err
	}
	return os.Rename(f.Name(), path)
}

package documents

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/recto-edge/recto/node/export/filename"
)

// outputFolder saves exported files in a folder. It never replaces a file: if another file has the name, the new file
// gets a number, unless both have the same content. Repeating an export therefore adds only what is new.
type outputFolder struct {
	path    string
	staging string // hidden subfolder for incomplete files
	names   filename.Set
}

// openOutputFolder creates the folder at path if necessary. The caller must call close.
func openOutputFolder(path string) (f *outputFolder, err error) {
	f = &outputFolder{path: path}
	if err = os.MkdirAll(path, 0o750); err == nil {
		f.staging, err = os.MkdirTemp(path, ".recto-part-")
	}
	if err != nil {
		return nil, fmt.Errorf("cannot write to the folder %s (%w): name a writable folder", path, errors.Unwrap(err))
	}
	return f, nil
}

// close deletes the files that were staged but not saved.
func (f *outputFolder) close() { _ = os.RemoveAll(f.staging) }

// contains reports whether path is the folder or lies within it.
func (f *outputFolder) contains(path string) bool {
	root, _ := filepath.Abs(f.path) // Rel fails if this does
	path, _ = filepath.Abs(path)
	relative, err := filepath.Rel(root, path)
	return err == nil && filepath.IsLocal(relative)
}

// stage calls write with a new temporary file, and returns the file's path. It is safe for concurrent use.
func (f *outputFolder) stage(write func(io.Writer) error) (string, error) {
	file, err := os.CreateTemp(f.staging, "")
	if err != nil {
		return "", err
	}
	_ = file.Chmod(0o640) // some file systems, such as FAT, refuse any change
	if err = write(file); err == nil {
		err = file.Sync()
	}
	return file.Name(), errors.Join(err, file.Close())
}

// save moves a staged file to the relative path name, or to a numbered variant of it. It returns the file's path.
func (f *outputFolder) save(staged, name string) (string, error) {
	if !filepath.IsLocal(name) {
		return "", fmt.Errorf("cannot save %q, because the name leads out of the folder", name)
	}
	for {
		path := filepath.Join(f.path, f.names.Claim(name))
		switch info, err := os.Lstat(path); {
		case errors.Is(err, fs.ErrNotExist):
			if err := os.MkdirAll(filepath.Dir(path), 0o750); err != nil {
				return "", err
			}
			return path, os.Rename(staged, path)
		case err != nil:
			return "", err
		case info.Mode().IsRegular() && haveSameContent(staged, path):
			return path, os.Remove(staged)
		}
	}
}

// haveSameContent reports whether the files at the two paths are readable and equal.
func haveSameContent(a, b string) bool {
	var digests [2]string
	for i, path := range []string{a, b} {
		file, err := os.Open(path)
		if err != nil {
			return false
		}
		digest := sha256.New()
		if _, err = io.Copy(digest, file); errors.Join(err, file.Close()) != nil {
			return false
		}
		digests[i] = string(digest.Sum(nil))
	}
	return digests[0] == digests[1]
}

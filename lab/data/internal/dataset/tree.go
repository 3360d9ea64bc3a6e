package dataset

import (
	"bytes"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
)

// tree holds the files of a folder by their relative paths.
type tree map[string][]byte

func readTree(dir string) (tree, error) {
	files := tree{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files[name], err = os.ReadFile(filepath.Join(dir, name))
		}
		return err
	})
	return files, err
}

// publish replaces dir with the tree, unless they are equal. It writes below scratch first, so that dir is never partial.
func (t tree) publish(dir, scratch string) error {
	if present, err := readTree(dir); err == nil && maps.EqualFunc(t, present, bytes.Equal) {
		return nil
	}
	staging, err := os.MkdirTemp(scratch, "set")
	if err != nil {
		return err
	}
	for name, content := range t {
		if err := writeFile(filepath.Join(staging, "new", name), content); err != nil {
			return err
		}
	}
	if err := os.Rename(dir, filepath.Join(staging, "old")); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return os.Rename(filepath.Join(staging, "new"), dir)
}

// writeFile does not flush the file, because each run verifies and repairs all files.
func writeFile(path string, content []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	return os.WriteFile(path, content, 0o666)
}

package mcpserver

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// folder is a folder whose files the agent may use.
type folder struct {
	root     *os.Root
	path     string // absolute
	resolved string // path without symbolic links
}

type folders []folder

func openFolders(paths []string) (folders, error) {
	var all folders
	for _, path := range paths {
		f, err := openFolder(path)
		if err != nil {
			all.close()
			return nil, fmt.Errorf("cannot use the folder %q: %w", path, err)
		}
		all = append(all, f)
	}
	return all, nil
}

func openFolder(path string) (f folder, err error) {
	if path == "" { // an unset shell variable must not grant the working directory
		return f, errors.New("the name is empty")
	}
	if f.path, err = filepath.Abs(path); err != nil {
		return f, err
	}
	if f.resolved, err = filepath.EvalSymlinks(f.path); err != nil {
		return f, err
	}
	f.root, err = os.OpenRoot(f.resolved)
	return f, err
}

func (all folders) close() {
	for _, f := range all {
		_ = f.root.Close()
	}
}

// describe returns a sentence that states which files the agent may use.
func (all folders) describe() string {
	if len(all) == 0 {
		return "File access is disabled until the user starts recto tools mcp with --folder."
	}
	paths := make([]string, len(all))
	for i, f := range all {
		paths[i] = f.path
	}
	return "Files must be below " + strings.Join(paths, " or ") + "."
}

// open opens a regular file below one of the folders, and returns its size. The path may be relative if there is only one
// folder. The error does not reveal whether a file outside the folders exists.
func (all folders) open(path string) (*os.File, int64, error) {
	if len(all) == 1 && !filepath.IsAbs(path) {
		path = filepath.Join(all[0].path, path)
	}
	cause := errors.New("not an absolute path in an allowed folder")
	for _, f := range all {
		for _, base := range []string{f.path, f.resolved} {
			name, err := filepath.Rel(base, path)
			if err != nil || !filepath.IsLocal(name) {
				continue
			}
			file, size, err := f.openRegular(name)
			if err == nil {
				return file, size, nil
			}
			cause = err
		}
	}
	if pathErr, ok := errors.AsType[*os.PathError](cause); ok {
		cause = pathErr.Err
	}
	return nil, 0, fmt.Errorf("cannot read %q: %w. %s", path, cause, all.describe())
}

func (f folder) openRegular(name string) (*os.File, int64, error) {
	// Without O_NONBLOCK, opening a named pipe would wait for a writer.
	file, err := f.root.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK|syscall.O_NOCTTY, 0)
	if err != nil {
		return nil, 0, err
	}
	info, err := file.Stat()
	if err == nil && !info.Mode().IsRegular() {
		err = errors.New("not a regular file")
	}
	if err != nil {
		_ = file.Close()
		return nil, 0, err
	}
	return file, info.Size(), nil
}

package filing

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"strings"
	"syscall"

	"github.com/recto-edge/recto/node/doc"
)

const temporaryFolder = ledgerFolder + "/tmp"

var errNotAFolder = doc.NewCause("not_a_folder", "a file or symbolic link has the name of the document's folder", "rename or remove it")

// folder is a store in a directory. It never creates that directory, and follows no symbolic link within it.
type folder struct {
	*os.Root
	mode fs.FileMode // of the directory. New files and folders get it, because the service's umask would lock the receiver out.
}

func openFolder(dir string) (store, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	info, err := root.Stat(".")
	if err != nil {
		return nil, errors.Join(err, root.Close())
	}
	return folder{root, info.Mode() & (fs.ModePerm | fs.ModeSetgid)}, nil
}

func explainFolderError(dir string, err error) error {
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return doc.NewCause("folder_not_written", "%[1]s cannot be used (%[2]s)",
		"check that the folder exists on every node and that the service may write to it", dir, err.Error())
}

// lstat describes name. Errors: fs.ErrNotExist; errNotAFolder if something above name is no folder.
func (f folder) lstat(name string) (fs.FileInfo, error) {
	if dir := path.Dir(name); dir != "." {
		if info, err := f.lstat(dir); err != nil {
			return nil, err
		} else if !info.IsDir() {
			return nil, errNotAFolder
		}
	}
	return f.Lstat(name)
}

func (f folder) open(_ context.Context, name string) (io.ReadCloser, error) {
	info, err := f.lstat(name)
	if errors.Is(err, errNotAFolder) || err == nil && !info.Mode().IsRegular() {
		return nil, fs.ErrNotExist
	}
	if err != nil {
		return nil, err
	}
	return f.Open(name)
}

func (f folder) exists(_ context.Context, name string) (bool, error) {
	_, err := f.lstat(name)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}

// makeFolder creates dir and the folders above it.
func (f folder) makeFolder(dir string) error {
	info, err := f.lstat(dir)
	if err == nil && !info.IsDir() {
		return errNotAFolder
	}
	if !errors.Is(err, fs.ErrNotExist) || dir == "." {
		return err
	}
	if err := f.makeFolder(path.Dir(dir)); err != nil {
		return err
	}
	if err := f.Mkdir(dir, f.mode.Perm()); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	_ = f.Chmod(dir, f.mode) // some shares have no modes
	return f.syncFolder(path.Dir(dir))
}

func (f folder) syncFolder(dir string) error {
	d, err := f.Open(dir)
	if err != nil {
		return err
	}
	defer func() { _ = d.Close() }()
	return syncOpenFolder(d)
}

func syncOpenFolder(d *os.File) error {
	if err := d.Sync(); !errors.Is(err, syscall.EINVAL) && !errors.Is(err, errors.ErrUnsupported) { // some shares cannot sync a folder
		return err
	}
	return nil
}

func (f folder) write(ctx context.Context, name string, content *io.SectionReader) error {
	for _, dir := range []string{temporaryFolder, path.Dir(name)} {
		if err := f.makeFolder(dir); err != nil {
			return err
		}
	}
	temporary := path.Join(temporaryFolder, path.Base(name)+"-"+rand.Text())
	file, err := f.OpenFile(temporary, os.O_WRONLY|os.O_CREATE|os.O_EXCL, f.mode&0o664)
	if err != nil {
		return err
	}
	_ = file.Chmod(f.mode & 0o664) // some shares have no modes
	if _, err = io.Copy(file, content); err == nil {
		err = file.Sync()
	}
	if err = cmp.Or(err, file.Close(), ctx.Err()); err == nil {
		err = f.Rename(temporary, name)
	}
	if err != nil {
		_ = f.Remove(temporary) // or else removeTemporary does
		return err
	}
	return f.syncFolder(path.Dir(name))
}

func (f folder) move(ctx context.Context, from, to string) error {
	if err := f.makeFolder(path.Dir(to)); err != nil {
		return err
	}
	source, err := f.Open(path.Dir(from))
	if err != nil {
		return err
	}
	defer func() { _ = source.Close() }()
	target, err := f.Open(path.Dir(to))
	if err != nil {
		return err
	}
	defer func() { _ = target.Close() }()
	if err := ctx.Err(); err != nil { // this node may no longer be the leader
		return err
	}
	err = renameExclusive(source, path.Base(from), target, path.Base(to))
	if errors.Is(err, errors.ErrUnsupported) {
		if _, err = f.Lstat(to); err == nil {
			err = fs.ErrExist
		} else if errors.Is(err, fs.ErrNotExist) {
			err = f.Rename(from, to)
		}
	}
	if err != nil {
		return err
	}
	return cmp.Or(syncOpenFolder(target), syncOpenFolder(source))
}

func (f folder) remove(ctx context.Context, name string) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	if err := f.Remove(name); errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	return f.syncFolder(path.Dir(name))
}

func (f folder) prune(name string) {
	for dir := path.Dir(name); dir != "." && dir != "/"; dir = path.Dir(dir) {
		if info, err := f.lstat(dir); err == nil && info.IsDir() && f.Remove(dir) != nil {
			return // it is not empty
		}
	}
}

func (f folder) removeTemporary() error {
	files, err := fs.Glob(f.FS(), temporaryFolder+"/*")
	for _, name := range files {
		if !strings.HasPrefix(path.Base(name), probePrefix) { // a connection test may be running
			err = cmp.Or(err, f.RemoveAll(name))
		}
	}
	return err
}

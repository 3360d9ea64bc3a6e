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
	"slices"
	"strings"
	"syscall"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/filename"
)

const temporaryFolder = ledgerFolder + "/tmp"

var errNotAFolder = doc.NewCause("not_a_folder", "a file or symbolic link has the name of the document's folder", "rename or remove it")

// folder is a store in a directory. It never creates that directory, and follows no symbolic link within it.
type folder struct{ *os.Root }

func openFolder(dir string) (store, error) {
	root, err := os.OpenRoot(dir)
	return folder{root}, err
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

func isAbsent(err error) bool { return errors.Is(err, fs.ErrNotExist) || errors.Is(err, errNotAFolder) }

func (f folder) open(_ context.Context, name string) (io.ReadCloser, error) {
	info, err := f.lstat(name)
	if isAbsent(err) || err == nil && !info.Mode().IsRegular() {
		return nil, fs.ErrNotExist
	}
	if err != nil {
		return nil, err
	}
	return f.Open(name)
}

func (f folder) exists(_ context.Context, name string) (bool, error) {
	_, err := f.lstat(name)
	return err == nil, ignore(err, fs.ErrNotExist)
}

func (f folder) list(_ context.Context, dir string) ([]string, error) { return f.readFolder(dir) }

func (f folder) listVersioned(_ context.Context, dir string) ([]string, error) {
	return f.readFolder(dir)
}

func (f folder) readFolder(dir string) ([]string, error) {
	if info, err := f.lstat(dir); isAbsent(err) || err == nil && !info.IsDir() {
		return nil, nil
	}
	d, err := f.Open(dir)
	if err != nil {
		return nil, ignore(err, fs.ErrNotExist)
	}
	defer func() { _ = d.Close() }()
	names, err := d.Readdirnames(0)
	return names, ignore(err, fs.ErrNotExist)
}

func (f folder) respell(ctx context.Context, name string) (string, error) {
	dir := path.Dir(name)
	if isThere, err := f.exists(ctx, dir); isThere || err != nil {
		return name, err
	}
	dir, err := f.respell(ctx, dir)
	if err != nil {
		return "", err
	}
	siblings, err := f.readFolder(path.Dir(dir))
	wanted := path.Base(dir)
	if folded := filename.Fold(wanted); !slices.Contains(siblings, wanted) {
		if i := slices.IndexFunc(siblings, func(s string) bool { return filename.Fold(s) == folded }); i >= 0 {
			wanted = siblings[i]
		}
	}
	return path.Join(path.Dir(dir), wanted, path.Base(name)), err
}

// makeFolder creates dir and the folders above it, and describes dir.
func (f folder) makeFolder(dir string) (fs.FileInfo, error) {
	info, err := f.lstat(dir)
	if err == nil && !info.IsDir() {
		return nil, errNotAFolder
	}
	if !errors.Is(err, fs.ErrNotExist) || dir == "." {
		return info, err
	}
	parent, err := f.makeFolder(path.Dir(dir))
	if err != nil {
		return nil, err
	}
	if err := f.Mkdir(dir, parent.Mode().Perm()); ignore(err, fs.ErrExist) != nil {
		return nil, err
	}
	f.inherit(dir, parent, fs.ModePerm|fs.ModeSetgid)
	if err := f.syncFolder(path.Dir(dir)); err != nil {
		return nil, err
	}
	return f.Lstat(dir)
}

// inherit gives a new file or folder the group of its parent, and the parent's permissions within mask. The service's own
// group and umask would lock the receiver out. Failures are ignored, because some shares have neither groups nor modes.
func (f folder) inherit(name string, parent fs.FileInfo, mask fs.FileMode) {
	info, err := f.Lstat(name)
	if err != nil {
		return
	}
	if group := groupOf(parent); group != groupOf(info) {
		_ = f.Lchown(name, -1, group)
	}
	if mode := parent.Mode() & mask; mode != info.Mode()&(fs.ModePerm|fs.ModeSetgid) {
		_ = f.Chmod(name, mode)
	}
}

// blankContent is the content of a file until it is filled. Some FUSE clients send an empty file to their server only after
// it is closed, which would race its rename.
const blankContent = "\n"

// createBlank creates a file, or replaces it, with the group, permissions and ACL that its folder passes on.
func (f folder) createBlank(name string) error {
	parent, err := f.makeFolder(path.Dir(name))
	if err != nil {
		return err
	}
	if err := f.Remove(name); ignore(err, fs.ErrNotExist) != nil {
		return err
	}
	const mask = 0o664
	created, err := f.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, parent.Mode()&mask)
	if err != nil {
		return err
	}
	_, err = created.WriteString(blankContent)
	err = cmp.Or(err, created.Close())
	f.inherit(name, parent, mask)
	return err
}

// fill replaces the content of a file that exists.
func (f folder) fill(name string, content *io.SectionReader) error {
	opened, err := f.OpenFile(name, os.O_WRONLY|os.O_TRUNC, 0)
	if err != nil {
		return err
	}
	if _, err = io.Copy(opened, rewind(content)); err == nil {
		err = syncFile(opened)
	}
	return cmp.Or(err, opened.Close())
}

// syncFile flushes a file or folder to its disk. Tests that make thousands of changes replace it.
var syncFile = (*os.File).Sync

func (f folder) syncFolder(dir string) error {
	d, err := f.Open(dir)
	if err != nil {
		return err
	}
	defer func() { _ = d.Close() }()
	return syncOpenFolder(d)
}

func syncOpenFolder(d *os.File) error {
	return ignore(ignore(syncFile(d), syscall.EINVAL), errors.ErrUnsupported) // some shares cannot sync a folder
}

func (f folder) create(ctx context.Context, name string, content []byte) error {
	if _, err := f.makeFolder(path.Dir(name)); err != nil {
		return err
	}
	temporary := path.Join(temporaryFolder, path.Base(name)+"-"+rand.Text())
	err := inOrder(
		func() error { return f.createBlank(temporary) },
		func() error { return f.fill(temporary, contentOf(content)) },
		func() error { return f.move(ctx, temporary, name) },
	)
	if err != nil {
		_ = f.Remove(temporary) // or else removeTemporary does
	}
	return err
}

// move renames a file into a folder that exists. Errors: fs.ErrExist, fs.ErrNotExist.
func (f folder) move(ctx context.Context, from, to string) error {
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
	if err := ctx.Err(); err != nil {
		return err
	}
	err = renameExclusive(source, path.Base(from), target, path.Base(to))
	if errors.Is(err, errors.ErrUnsupported) {
		err = f.moveByLink(from, to)
	}
	if err != nil {
		return err
	}
	return cmp.Or(syncOpenFolder(target), syncOpenFolder(source))
}

// moveByLink is move on a file system that lacks an exclusive rename, such as NFS. An interruption may leave both names.
// Without hard links either, it can only look before it renames.
func (f folder) moveByLink(from, to string) error {
	switch err := f.Link(from, to); {
	case err == nil:
		return ignore(f.Remove(from), fs.ErrNotExist)
	case errors.Is(err, fs.ErrExist), errors.Is(err, fs.ErrNotExist):
		return err
	}
	if _, err := f.Lstat(to); !errors.Is(err, fs.ErrNotExist) {
		return cmp.Or(err, fs.ErrExist)
	}
	return f.Rename(from, to)
}

func (f folder) remove(ctx context.Context, target file) (removal, error) {
	if isThere, err := holds(ctx, f, target); !isThere || err != nil {
		return removal{}, ignore(err, errNotAFolder)
	}
	if err := ctx.Err(); err != nil {
		return removal{}, err
	}
	if err := f.Remove(target.Name); err != nil {
		return removal{}, ignore(err, fs.ErrNotExist)
	}
	return removal{wasThere: true}, ignore(f.syncFolder(path.Dir(target.Name)), fs.ErrNotExist)
}

func (f folder) prune(name string) {
	for dir := path.Dir(name); dir != "." && dir != "/" && !isLedgerPath(dir); dir = path.Dir(dir) {
		if info, err := f.lstat(dir); err == nil && info.IsDir() && f.Remove(dir) != nil {
			return // it is not empty
		}
	}
}

func (f folder) removeTemporary() error {
	names, err := f.readFolder(temporaryFolder)
	for _, name := range names {
		if !strings.HasPrefix(name, probePrefix) { // a connection test may be running
			err = cmp.Or(err, f.RemoveAll(path.Join(temporaryFolder, name)))
		}
	}
	return err
}

func (f folder) test(ctx context.Context) error {
	id := probePrefix + rand.Text()
	own, visible, w := path.Join(ledgerFolder, id), newUpload(ledgerFolder+"-"+id+"-file", []byte(id)), f.work(doc.ID(id), 1)
	err := inOrder(
		func() error { return f.create(ctx, own, nil) },
		w.prepare,
		func() error { return w.stage(ctx, visible) },
		func() error { return w.publish(ctx, visible) },
		func() error { _, err := w.recall(ctx, visible.file); return err },
		func() error { _, err := f.list(ctx, ledgerFolder); return err },
	)
	_, removeErr := f.remove(context.WithoutCancel(ctx), file{Name: own})
	return cmp.Or(err, removeErr, w.tidy())
}

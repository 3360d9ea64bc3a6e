package filing

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"path"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
)

const workFolder = ledgerFolder + "/work"

// The prefixes of the files in a work folder. The checksum follows.
const (
	stagedPrefix   = "new-"
	withheldPrefix = "withheld-" // it was recalled before it was published
	recalledPrefix = "old-"
)

// folderWork is the workArea of a folder. Its files are in .recto/work/ID/TERM.
type folderWork struct {
	folder
	id   doc.ID
	term uint64
}

func (f folder) work(id doc.ID, term uint64) workArea { return folderWork{f, id, term} }

// placeholderName returns the path under which the file name of a document is created, while it is still blank.
func placeholderName(id doc.ID, name string) string {
	return path.Join(path.Dir(name), ledgerFolder+"-"+string(id))
}

func (w folderWork) parent() string { return path.Join(workFolder, string(w.id)) }

func (w folderWork) own(name string) string {
	return path.Join(w.parent(), strconv.FormatUint(w.term, 10), name)
}

// folders returns the work folders of this and all earlier terms.
func (w folderWork) folders() (dirs []string, err error) {
	names, err := w.readFolder(w.parent())
	for _, term := range parseNumbers(names) {
		if term <= w.term {
			dirs = append(dirs, path.Join(w.parent(), strconv.FormatUint(term, 10)))
		}
	}
	return dirs, err
}

// find returns the path of a work file that has the checksum and one of the prefixes, or "".
func (w folderWork) find(ctx context.Context, checksum string, prefixes ...string) (string, error) {
	dirs, err := w.folders()
	for _, prefix := range prefixes {
		for _, dir := range dirs {
			name := path.Join(dir, prefix+checksum)
			if isThere, err := w.exists(ctx, name); isThere || err != nil {
				return name, err
			}
		}
	}
	return "", err
}

func (folderWork) isExact() bool { return true }

func (w folderWork) prepare() error {
	_, err := w.makeFolder(w.own(""))
	return err
}

// stage creates the file in the folder where it is to be published, because a file inherits its group and ACL only when it is
// created. The file gets its content after it has been moved to the work folder.
func (w folderWork) stage(ctx context.Context, u upload) error {
	placeholder, staged := placeholderName(w.id, u.Name), w.own(stagedPrefix+u.Checksum)
	err := inOrder(
		func() error { return w.createBlank(placeholder) },
		func() error { return w.move(ctx, placeholder, staged) },
		func() error { return w.fill(staged, u.content) },
	)
	if err != nil {
		_ = w.Remove(placeholder) // or else the next visit does
		w.prune(placeholder)
	}
	return err
}

func (w folderWork) publish(ctx context.Context, u upload) error {
	staged, err := w.find(ctx, u.Checksum, stagedPrefix)
	if err != nil || staged == "" {
		return cmp.Or(err, fs.ErrNotExist)
	}
	if _, err := w.makeFolder(path.Dir(u.Name)); err != nil { // the receiver may delete empty folders
		return err
	}
	if err = w.move(ctx, staged, u.Name); err != nil {
		w.prune(u.Name)
	}
	return err
}

func (w folderWork) isPending(ctx context.Context, f file) (bool, error) {
	name, err := w.find(ctx, f.Checksum, stagedPrefix, withheldPrefix)
	return name != "", err
}

func (w folderWork) recall(ctx context.Context, f file) (removal, error) {
	staged, err := w.find(ctx, f.Checksum, stagedPrefix)
	if err == nil && staged != "" { // a former leader may publish it first
		err = w.take(ctx, file{Name: staged}, withheldPrefix+f.Checksum)
	}
	if err == nil {
		err = w.take(ctx, f, recalledPrefix+f.Checksum)
	}
	if err != nil {
		return removal{}, err
	}
	name, err := w.find(ctx, f.Checksum, withheldPrefix, recalledPrefix)
	return removal{wasThere: name != ""}, err
}

// take moves f to the work folder, if f is there.
func (w folderWork) take(ctx context.Context, f file, name string) error {
	if isThere, err := holds(ctx, w.folder, f); !isThere || err != nil {
		return ignore(err, errNotAFolder)
	}
	err := w.move(ctx, f.Name, w.own(name))
	switch {
	case errors.Is(err, fs.ErrExist): // an interrupted move has left both names
		_, err = w.remove(ctx, f)
	case errors.Is(err, fs.ErrNotExist): // f is gone, or a later leader has deleted the work folder
		_, err = w.lstat(w.own(""))
	}
	return err
}

func (w folderWork) tidy() error {
	dirs, err := w.folders()
	for _, dir := range dirs {
		err = cmp.Or(err, w.RemoveAll(dir))
	}
	if err != nil || len(dirs) == 0 {
		return err
	}
	_ = w.Remove(w.parent()) // it may hold the folder of a later term
	return w.syncFolder(workFolder)
}

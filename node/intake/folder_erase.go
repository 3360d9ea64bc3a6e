package intake

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// fullErasurePeriod is how often done/ and failed/ are compared with all erased documents. The first comparison,
// at the start, covers the erasures that happened while the folder was not watched.
const fullErasurePeriod = 24 * time.Hour

// erasures holds the erased documents whose files have yet to be removed from a folder.
type erasures struct {
	pending  []doc.ID
	nextFull time.Time
	problem  string    // why the last attempt failed
	retry    time.Time // of that attempt
}

// removeErased removes the files and notes of erased documents from done/ and failed/. A failure is reported as a
// problem of the folder, and retried.
func (f *Folder) removeErased(ctx context.Context) {
	e, now := &f.erasures, f.cfg.Now()
	if full := !now.Before(e.nextFull); (full || len(e.pending) > 0) && !now.Before(e.retry) {
		switch err := f.removeErasedFiles(ctx, full); {
		case err == nil:
			if e.pending, e.problem = nil, ""; full {
				e.nextFull = now.Add(fullErasurePeriod)
			}
		case doc.CodeOf(err) != doc.Unavailable && ctx.Err() == nil: // Unavailable: the index is being rebuilt
			e.problem, e.retry = "the file of an erased document cannot be removed: "+describeFileError(err), now.Add(longWait)
		}
	}
	if e.problem != "" {
		f.trouble.folders = append(f.trouble.folders, e.problem)
	}
}

// removeErasedFiles removes the files of the pending erasures, or of all erased documents if all is true. A file is
// identified by its content, never by its name.
func (f *Folder) removeErasedFiles(ctx context.Context, all bool) error {
	erased, sizes := map[doc.ID]bool{}, map[int64]bool{}
	add := func(r doc.Record) {
		if r.State == doc.StateErased {
			erased[r.ID], sizes[r.Size] = true, true
		}
	}
	if all {
		if err := f.cfg.Outcomes.EachErased(ctx, add); err != nil {
			return err
		}
	}
	for _, id := range f.erasures.pending {
		r, err := f.cfg.Outcomes.Get(ctx, id)
		if err != nil && doc.CodeOf(err) != doc.NotFound {
			return err
		}
		add(r)
	}
	if len(erased) == 0 {
		return nil
	}
	var failure error
	note := func(err error) {
		if failure == nil && !errors.Is(err, fs.ErrNotExist) {
			failure = err
		}
	}
	for _, dir := range []string{doneDir, failedDir} {
		entries, err := os.ReadDir(filepath.Join(f.cfg.Dir, dir))
		note(err)
		for _, e := range entries {
			if ctx.Err() != nil {
				return context.Cause(ctx)
			}
			note(f.removeIfErased(filepath.Join(dir, e.Name()), erased, sizes))
		}
	}
	return failure
}

// removeIfErased removes the named file if it is the file or the note of one of the erased documents. sizes holds the
// sizes of their files, so that few other files are read.
func (f *Folder) removeIfErased(name string, erased map[doc.ID]bool, sizes map[int64]bool) error {
	path := filepath.Join(f.cfg.Dir, name)
	info, err := os.Lstat(path)
	if err != nil || !info.Mode().IsRegular() {
		return err
	}
	if strings.HasSuffix(name, noteSuffix) && erased[documentOfNote(readNote(path))] {
		return os.Remove(path)
	}
	if !sizes[info.Size()] {
		return nil
	}
	id, err := f.documentOf(name)
	if err != nil || !erased[id] {
		return err
	}
	if note := readNote(path + noteSuffix); strings.Contains(note, refusalMark) {
		if strings.Contains(note, string(id)) {
			return nil // delivered and refused after the erasure, so Recto never stored this file
		}
		if err := os.Remove(path + noteSuffix); err != nil {
			return err
		}
	}
	return os.Remove(path)
}

package intake

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// processingDir is where a folder that deletes its files keeps each one until its document has been read. The
// directory is the only state, so the wait survives a restart and a change of leader.
const processingDir = ".recto-processing"

// recheckProcessing is how often the document of a file in processingDir is looked up without an event.
const recheckProcessing = time.Minute

// processingFile is a file in processingDir.
type processingFile struct {
	id      doc.ID // derived from its content
	stamp   stamp  // when its content was hashed
	recheck time.Time
}

// releaseProcessed deletes or moves the files in processingDir whose documents have been read.
func (f *Folder) releaseProcessed(ctx context.Context) {
	dir := filepath.Join(f.cfg.Dir, processingDir)
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		f.trouble.folders = append(f.trouble.folders, processingDir+"/: "+describeFileError(err))
	}
	known := f.processing
	f.processing = map[string]processingFile{}
	for _, e := range entries {
		name := filepath.Join(processingDir, e.Name())
		if file, ok := known[name]; ok && f.cfg.Now().Before(file.recheck) {
			f.processing[name] = file
		} else if e.Type().IsRegular() && ctx.Err() == nil {
			f.releaseFile(ctx, name, file)
		}
	}
	if err == nil && len(f.processing) == 0 {
		_ = os.Remove(dir) // fails if it is not empty
	}
}

// releaseDocument deletes or moves the files of document id in processingDir, if the document has been read.
func (f *Folder) releaseDocument(ctx context.Context, id doc.ID) {
	files := map[string]processingFile{}
	for name, file := range f.processing {
		if file.id == id {
			files[name] = file
		}
	}
	maps.DeleteFunc(f.processing, func(_ string, file processingFile) bool { return file.id == id })
	for name, file := range files {
		f.releaseFile(ctx, name, file)
	}
}

// releaseFile deletes or moves the named file in processingDir, or notes that it must stay. file is what is known of
// it, and may be the zero value.
func (f *Folder) releaseFile(ctx context.Context, name string, file processingFile) {
	file, err := f.identify(name, file)
	released := false
	if err == nil {
		released, err = f.releaseIfRead(ctx, name, file.id)
	}
	if released && err == nil || errors.Is(err, fs.ErrNotExist) {
		return
	}
	if err == nil {
		file.recheck = f.cfg.Now().Add(recheckProcessing)
	} else if doc.CodeOf(err) != doc.Unavailable {
		f.trouble.folders = append(f.trouble.folders, name+": "+describeFileError(err))
	}
	f.processing[name] = file
}

// identify returns the document ID of the named file's present content. It hashes the file only if it differs from
// known.
func (f *Folder) identify(name string, known processingFile) (processingFile, error) {
	info, err := os.Lstat(filepath.Join(f.cfg.Dir, name))
	if err != nil {
		return processingFile{}, err
	}
	if known.id != "" && known.stamp.size == info.Size() && known.stamp.mtime.Equal(info.ModTime()) {
		return processingFile{id: known.id, stamp: known.stamp}, nil
	}
	id, err := f.documentOf(name)
	return processingFile{id: id, stamp: stamp{info.Size(), info.ModTime()}}, err
}

// releaseIfRead deletes or moves the named file according to the state of document id, and reports whether it tried.
func (f *Folder) releaseIfRead(ctx context.Context, name string, id doc.ID) (bool, error) {
	r, err := f.cfg.Outcomes.Get(ctx, id)
	switch {
	case doc.CodeOf(err) == doc.NotFound: // Recto does not have this content, so the file is imported again
		_, err = f.move(name, ".")
	case err != nil || !r.State.Settled():
		return false, err
	case isUnreadable(r) || isRejected(r) && !f.cfg.Delete:
		err = f.moveWithNote(name, r)
	case f.cfg.Delete || r.State == doc.StateErased:
		err = os.Remove(filepath.Join(f.cfg.Dir, name))
	default: // the folder no longer deletes its files
		_, err = f.move(name, doneDir)
	}
	return true, err
}

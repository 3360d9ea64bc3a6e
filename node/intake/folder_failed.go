package intake

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// Outcomes provides the processing state of documents to an intake channel, such as a watched folder.
type Outcomes interface {
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
	// Subscribe returns the changes of the document id, or of all documents if id is empty, until ctx ends.
	Subscribe(ctx context.Context, id doc.ID) (<-chan doc.Event, error)
	// EachErased calls fn with the tombstone of every erased document.
	EachErased(ctx context.Context, fn func(doc.Record)) error
}

// A note beside a file in failed/ says why the file is there.
const (
	noteSuffix  = ".reason.txt"
	refusalMark = " was not accepted at "         // in the note of a file that did not become a document
	storedMark  = "\nRecto keeps it as document " // precedes the document's ID at the end of any other note
	maxNoteSize = 64 << 10
)

// isRejected reports whether document r was read and then rejected, for example as a duplicate. A document whose pages
// were joined with others is neither rejected nor unreadable.
func isRejected(r doc.Record) bool {
	return r.State == doc.StateFailed && r.Reason != nil && r.Reason.Detail == doc.DetailRejected && !lifecycle.IsReplaced(r)
}

// isUnreadable reports whether the file of document r could not be read.
func isUnreadable(r doc.Record) bool {
	return isFailedOrHeld(r.State) && r.Reason != nil && !r.Reason.Answering() && !isRejected(r) && !lifecycle.IsReplaced(r)
}

// isFailedOrHeld reports whether a document in state s was not processed and needs a user's attention.
func isFailedOrHeld(s doc.State) bool { return s == doc.StateFailed || s == doc.StateHeld }

// subscribeOutcomes subscribes to the changes of all documents. It returns nil if Outcomes is not configured or
// the subscription fails.
func (f *Folder) subscribeOutcomes(ctx context.Context) <-chan doc.Event {
	if f.cfg.Outcomes == nil {
		return nil
	}
	changes, err := f.cfg.Outcomes.Subscribe(ctx, "")
	if err != nil {
		f.cfg.Logger.Warn("subscription failed; unreadable files will stay in done", "folder", f.cfg.Dir, "error", err)
	}
	return changes
}

// handleOutcome reacts to e, a change in a document's processing state. If the document came from this watched
// folder and could not be read or was rejected, its files are moved to the subfolder failed/. The files of an erased
// document are removed by the next Scan, so that a bulk erasure reads the subfolders only once.
func (f *Folder) handleOutcome(ctx context.Context, e doc.Event) {
	if e.Stage != "" || !e.State.Settled() {
		return
	}
	f.releaseDocument(ctx, e.ID)
	if e.State == doc.StateErased {
		f.erasures.pending = append(f.erasures.pending, e.ID)
	} else if isFailedOrHeld(e.State) {
		f.moveToFailed(ctx, e.ID, true)
	}
}

// moveToFailed moves the files of an unreadable or rejected document from the subfolder done/ to the subfolder
// failed/. It writes the reason to a text file next to each. The files are found by their content, so no state
// needs to survive a restart. If onlyFromFolder is true, it does nothing unless the document was imported from
// this folder.
func (f *Folder) moveToFailed(ctx context.Context, id doc.ID, onlyFromFolder bool) {
	r, err := f.cfg.Outcomes.Get(ctx, id)
	if err != nil || !isUnreadable(r) && !isRejected(r) || onlyFromFolder && r.Sender != f.senderID() {
		return
	}
	entries, err := os.ReadDir(filepath.Join(f.cfg.Dir, doneDir))
	if err != nil {
		return // there is no done folder
	}
	for _, e := range entries {
		name := filepath.Join(doneDir, e.Name())
		if info, err := e.Info(); err != nil || !info.Mode().IsRegular() || info.Size() != r.Size {
			continue
		}
		if content, err := f.documentOf(name); err != nil || content != r.ID {
			continue
		}
		if err := f.moveWithNote(name, r); err != nil {
			f.cfg.Logger.Warn("cannot move unreadable file from done to failed", "folder", f.cfg.Dir, "id", id, "error", err)
		}
	}
}

// moveWithNote moves the named file of the unreadable or rejected document r to failed/, and writes the reason beside it.
func (f *Folder) moveWithNote(name string, r doc.Record) error {
	moved, err := f.move(name, failedDir)
	if err != nil {
		return err
	}
	outcome := "could not be read"
	if isRejected(r) {
		outcome = "was rejected"
	}
	f.writeReasonFile(moved, fmt.Sprintf("%s %s:\n%s\n%s%s.\n", filepath.Base(name), outcome, r.Reason.Message, storedMark, r.ID))
	return nil
}

// documentOf returns the document ID that the content of the named file in the watched folder has.
func (f *Folder) documentOf(name string) (doc.ID, error) {
	file, err := os.OpenFile(filepath.Join(f.cfg.Dir, name), os.O_RDONLY|syscall.O_NOFOLLOW|syscall.O_NONBLOCK, 0)
	if err != nil {
		return "", err
	}
	defer file.Close()
	h := sha256.New()
	if _, err := io.Copy(h, file); err != nil {
		return "", err
	}
	return doc.IDFromDigest([sha256.Size]byte(h.Sum(nil))), nil
}

// readNote returns the text of the note at path, or "" if there is none.
func readNote(path string) string {
	if info, err := os.Lstat(path); err != nil || !info.Mode().IsRegular() || info.Size() > maxNoteSize {
		return ""
	}
	text, _ := os.ReadFile(path) // empty on error
	return string(text)
}

// documentOfNote returns the ID of the document whose file a note describes, or "" if the file did not become one.
func documentOfNote(text string) doc.ID {
	i := strings.LastIndex(text, storedMark)
	if i < 0 {
		return ""
	}
	return doc.ID(strings.TrimSuffix(text[i+len(storedMark):], ".\n"))
}

// writeReasonFile writes text, the reason for a failure, to a .reason.txt file next to file.
func (f *Folder) writeReasonFile(file, text string) {
	if err := durable.WriteFile(file+noteSuffix, strings.NewReader(text)); err != nil {
		f.cfg.Logger.Warn("cannot write reason file", "folder", f.cfg.Dir, "error", err)
	}
}

// senderID returns the sender recorded for documents from this folder.
func (f *Folder) senderID() string { return "folder:" + f.cfg.Dir }

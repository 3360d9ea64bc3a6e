package intake

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
)

// Outcomes provides the processing state of documents to an intake channel, such as a watched folder.
type Outcomes interface {
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
	// Subscribe returns the changes of the document id, or of all documents if id is empty, until ctx ends.
	Subscribe(ctx context.Context, id doc.ID) (<-chan doc.Event, error)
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
// folder and could not be read, its files are moved to the subfolder failed/.
func (f *Folder) handleOutcome(ctx context.Context, e doc.Event) {
	if e.Stage == "" && isFailedOrHeld(e.State) {
		f.moveToFailed(ctx, e.ID, true)
	}
}

// moveToFailed moves the files of a document that could not be read from the subfolder done/ to the subfolder
// failed/. It writes the reason to a text file next to each. The files are found by their content, so no state
// needs to survive a restart. If onlyFromFolder is true, it does nothing unless the document was imported from
// this folder.
func (f *Folder) moveToFailed(ctx context.Context, id doc.ID, onlyFromFolder bool) {
	r, err := f.cfg.Outcomes.Get(ctx, id)
	if err != nil || !isFailedOrHeld(r.State) || r.Reason == nil || r.Reason.Answering() || onlyFromFolder && r.Sender != f.senderID() {
		return
	}
	entries, err := os.ReadDir(filepath.Join(f.cfg.Dir, doneDir))
	if err != nil {
		return // there is no done folder
	}
	for _, e := range entries {
		name := filepath.Join(doneDir, e.Name())
		if info, err := e.Info(); err != nil || info.Size() != r.Size || !f.fileHasDigest(name, r.SHA256) {
			continue
		}
		moved, err := f.move(name, failedDir)
		if err != nil {
			f.cfg.Logger.Warn("cannot move unreadable file from done to failed", "folder", f.cfg.Dir, "id", id, "error", err)
			continue
		}
		f.writeReasonFile(moved, fmt.Sprintf("%s could not be read:\n%s\n\nRecto keeps it as document %s.\n", e.Name(), r.Reason.Message, id))
	}
}

// fileHasDigest reports whether the named file in the watched folder has the given hexadecimal SHA-256 digest.
func (f *Folder) fileHasDigest(name, digest string) bool {
	file, err := os.Open(filepath.Join(f.cfg.Dir, name))
	if err != nil {
		return false
	}
	defer file.Close()
	h := sha256.New()
	_, err = io.Copy(h, file)
	return err == nil && hex.EncodeToString(h.Sum(nil)) == digest
}

// writeReasonFile writes text, the reason for a failure, to a .reason.txt file next to file.
func (f *Folder) writeReasonFile(file, text string) {
	if err := durable.WriteFile(file+".reason.txt", strings.NewReader(text)); err != nil {
		f.cfg.Logger.Warn("cannot write reason file", "folder", f.cfg.Dir, "error", err)
	}
}

// senderID returns the sender recorded for documents from this folder.
func (f *Folder) senderID() string { return "folder:" + f.cfg.Dir }

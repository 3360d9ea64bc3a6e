package bucket

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

const (
	resultSuffix = ".recto.json"

	tagState    = "recto-state"
	tagDocument = "recto-document"
	tagType     = "recto-type"

	peerWriteBackTimeout = 10 * time.Minute // how long to leave a pending object to another node
	maxResultDocuments   = 1_000            // limit on the nested documents in a result
)

// Result is the JSON file that is written to a bucket to report the outcome of processing an imported object.
// Record describes the object's own document. Documents lists the documents that were extracted from it, such as
// the attachments of an e-mail.
type Result struct {
	doc.Record
	Documents []doc.Record `json:"documents,omitempty"`
	// PDFs lists the searchable PDFs, which are written before the JSON file.
	PDFs []ResultPDF `json:"pdfs,omitempty"`
}

// resultKey returns the bucket key for the JSON file with an imported object's extraction result. key is the
// imported object's key. The file goes next to the object, unless s.Results names another folder. That folder then
// replaces a.prefix, the folder from which objects are imported.
func resultKey(a address, s doc.BucketSetting, key string) string {
	if s.Results != "" && s.Results != doc.ResultsBeside {
		key = s.Results + strings.TrimPrefix(key, a.prefix)
	}
	return key + resultSuffix
}

// writeBack reports the outcome of processing to the bucket, for the imported object with the given key. It writes
// the extraction result as a JSON file, and then tags, moves or deletes the object as configured. Completed steps
// are recorded, so that a retry does not repeat them.
func (w *watcher) writeBack(ctx context.Context, key string) error {
	bucketURL := w.addr.bucketURL()
	e, err := w.b.index.getRecord(bucketURL, key)
	if err != nil {
		return err
	}
	if e.Doc == "" {
		return w.b.index.clearPending(bucketURL, key)
	}
	if assignedNode(w.b.cfg.Members.AcceptingNodes(), bucketURL, key) != w.b.cfg.Self {
		if w.b.index.pendingFor(bucketURL, key) > peerWriteBackTimeout {
			return w.b.index.clearPending(bucketURL, key)
		}
		return nil
	}
	mark, err := w.b.index.getPendingMark(bucketURL, key)
	if err != nil {
		return err
	}
	result, revisions, err := w.loadResult(ctx, e.Doc)
	if err != nil {
		return nil //nolint:nilerr // the log does not know the document yet; it is looked for again
	}
	if revisions != "" && revisions != e.Told {
		if result.PDFs, err = w.syncPDFs(ctx, key, &e, result); err == nil {
			err = w.writeResult(ctx, key, &e, w.withoutOtherSources(key, e, result))
		}
		if err != nil {
			e.Owed = true // stays pending, but with the PDFs that were written
			return cmp.Or(w.b.index.recordProgress(bucketURL, key, e, mark), err)
		}
		e.Told, e.Owed = revisions, true
	}
	var failure error
	if revisions != "" && e.Owed {
		failure = w.applyAfterActions(ctx, key, &e, result)
		e.Owed = failure != nil
	}
	return cmp.Or(w.b.index.recordProgress(bucketURL, key, e, mark), failure)
}

// loadResult loads the extraction result to write to the bucket for the document id, including the documents
// extracted from it. revisions lists the revision numbers of those documents, such as "3,2,2", so that the caller
// can detect a changed result. revisions is "" while any of the documents is still being processed.
func (w *watcher) loadResult(ctx context.Context, id doc.ID) (out Result, revisions string, err error) {
	out.Record, err = w.b.cfg.Documents.Get(ctx, id)
	if err != nil || !out.State.Settled() {
		return out, "", err
	}
	revisions = fmt.Sprint(out.Revision)
	for next := slices.Clone(out.Children); len(next) > 0 && len(out.Documents) < maxResultDocuments; next = next[1:] {
		r, err := w.b.cfg.Documents.Get(ctx, next[0])
		if err != nil || !r.State.Settled() {
			return out, "", err
		}
		out.Documents = append(out.Documents, r)
		next = append(next, r.Children...)
		revisions += fmt.Sprintf(",%d", r.Revision)
	}
	return out, revisions, nil
}

// writeResult writes the extraction result r to the bucket as a JSON file. key is the key of the imported object,
// and e is its import record; the key of the JSON file is stored in e.Result. If the document was erased, the JSON
// file is deleted instead.
func (w *watcher) writeResult(ctx context.Context, key string, e *objectRecord, r Result) error {
	if r.State == doc.StateErased {
		if e.Result == "" && w.setting.Results == doc.ResultsNone {
			return nil
		}
		e.Result = cmp.Or(e.Result, resultKey(w.addr, w.setting, key)) // another node may have written it
		err := w.src.Remove(ctx, Object{Key: e.Result})
		if err != nil && !errors.Is(err, errGone) {
			return err
		}
		e.Result = ""
		return nil
	}
	if w.setting.Results == doc.ResultsNone {
		return nil
	}
	if e.Result == "" {
		e.Result = resultKey(w.addr, w.setting, key)
	}
	body, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return fmt.Errorf("write result: %w", err)
	}
	return writeJSON(ctx, w.src, e.Result, body)
}

// writeJSON writes body, followed by a line break, as the object key.
func writeJSON(ctx context.Context, to Source, key string, body []byte) error {
	content := bytes.NewReader(append(body, '\n'))
	return to.Write(ctx, key, "application/json", io.NewSectionReader(content, 0, content.Size()))
}

// applyAfterActions tags an imported bucket object and then moves or deletes it, as configured. It is called once
// the extraction result r has been written to the bucket. key is the object's key, and e is its import record,
// which is updated. A failure to tag does not prevent the move or deletion.
func (w *watcher) applyAfterActions(ctx context.Context, key string, e *objectRecord, r Result) error {
	if r.State == doc.StateErased {
		return w.untag(ctx, key, e)
	}
	var tagErr error
	if o, version, ok := e.currentLocation(key); ok && !w.setting.NoTags {
		tags := map[string]string{tagState: string(r.State), tagDocument: string(r.ID), tagType: ""}
		if r.Result != nil && !accessscope.IsMixed(r.Record) { // a bucket policy may grant access by this tag
			tags[tagType] = r.Result.Type
		}
		tagErr = w.handleActionError(notTagged, w.src.Tag(ctx, o, version, tags))
	}
	if e.Gone || r.State != doc.StateDone && r.State != doc.StateReview {
		return tagErr // leave a failed object for its sender to inspect
	}
	if err := w.moveOrDelete(ctx, Object{Key: key, Mark: e.Mark}, e); err != nil {
		return err
	}
	if e.Gone {
		return nil
	}
	return tagErr
}

// currentLocation returns where an imported bucket object is now, given that Recto may have moved it after
// processing. key is the key from which it was imported. The results are the object's current key, in o, and its
// version ID. ok is false if Recto deleted the object.
func (e objectRecord) currentLocation(key string) (o Object, version string, ok bool) {
	if e.Moved != "" {
		return Object{Key: e.Moved}, "", true
	}
	return Object{Key: key, Mark: e.Mark}, e.Version, !e.Gone
}

// untag removes Recto's tags from an imported bucket object after its document has been erased. key is the key
// from which the object was imported, and e is its import record. If the object was moved or deleted, the old
// version that a versioned bucket keeps is untagged too.
func (w *watcher) untag(ctx context.Context, key string, e *objectRecord) error {
	none := map[string]string{tagState: "", tagDocument: "", tagType: ""}
	var err error
	if o, version, ok := e.currentLocation(key); ok {
		err = w.src.Tag(ctx, o, version, none)
	}
	if e.Gone && e.Version != "" {
		err = cmp.Or(err, w.src.Tag(ctx, Object{Key: key}, e.Version, none))
	}
	if w.setting.NoTags && errors.Is(err, errRefused) {
		return nil // no tags were ever set
	}
	return w.handleActionError(notTagged, err)
}

// moveOrDelete moves or deletes a processed object if the setting asks for it, and updates e.
func (w *watcher) moveOrDelete(ctx context.Context, o Object, e *objectRecord) error {
	var err error
	var to string
	switch w.setting.After {
	case doc.ObjectMoves:
		to = w.setting.MoveTo + strings.TrimPrefix(o.Key, w.addr.prefix)
		err = w.src.Copy(ctx, o, e.Version, to)
		if err == nil {
			err = w.src.Remove(ctx, o)
		}
	case doc.ObjectDeleted:
		err = w.src.Remove(ctx, o)
	default:
		return nil
	}
	if e.Gone = err == nil; e.Gone {
		e.Moved = to
	}
	return w.handleActionError(notMoved, err)
}

// handleActionError decides whether an attempt to tag, move or delete a bucket object should be retried. err is
// the attempt's outcome. It returns err if a retry may help, and nil otherwise. If the server refused permanently,
// it adds a warning that begins with notePrefix to the bucket's status. A later success removes the warning.
func (w *watcher) handleActionError(notePrefix string, err error) error {
	switch {
	case errors.Is(err, errGone):
	case errors.Is(err, errUnsupported):
		w.setStatusNote(notePrefix, errUnsupported.Error())
	case err == nil, errors.Is(err, errRefused), doc.CodeOf(err) == doc.Conflict:
		w.setStatusNote(notePrefix, messageOf(err))
	default:
		return err
	}
	return nil
}

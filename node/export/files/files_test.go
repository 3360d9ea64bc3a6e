package files

import (
	"archive/zip"
	"bytes"
	"context"
	"io/fs"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/filename"
	"github.com/recto-edge/recto/node/export/rendition"
)

// anyDocument returns a processed document for every ID.
type anyDocument struct{ Documents }

func (anyDocument) Get(_ context.Context, id doc.ID) (doc.Record, error) {
	return doc.Record{Arrival: doc.Arrival{ID: id, Name: string(id) + ".pdf"}, Result: &doc.Result{Pages: 1}}, nil
}

type textContent struct{ *strings.Reader }

func (textContent) Close() error { return nil }

func newService() Service {
	return Service{Documents: anyDocument{}, Render: func(_ context.Context, r doc.Record, _ rendition.Format) (Content, rendition.Info, error) {
		return textContent{strings.NewReader("%PDF")}, map[doc.ID]rendition.Info{"locked": {Decrypted: true, Note: "no password"}}[r.ID], nil
	}}
}

func TestDecryptedPDFIsNotStored(t *testing.T) {
	if _, err := newService().OpenForStorage(t.Context(), "locked"); doc.CodeOf(err) != doc.Forbidden {
		t.Errorf("an encrypted original: %v", err)
	}
	if _, err := newService().OpenForStorage(t.Context(), "plain"); err != nil {
		t.Error(err)
	}
}

func TestArchiveListsNotes(t *testing.T) {
	pattern, err := filename.Parse(filename.ByOriginal, ".pdf", nil)
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	export := Export{Format: rendition.PDF, Pattern: pattern, IDs: []doc.ID{"plain", "locked"}, Audit: func(context.Context, doc.ID) error { return nil }}
	if err := newService().Write(t.Context(), NewZIP(&out), export); err != nil {
		t.Fatal(err)
	}
	archive, err := zip.NewReader(bytes.NewReader(out.Bytes()), int64(out.Len()))
	if err != nil {
		t.Fatal(err)
	}
	if notes, err := fs.ReadFile(archive, NotesName); string(notes) != "locked\tlocked.pdf\tno password\n" || len(archive.File) != 3 {
		t.Errorf("got %d files with the notes %q, %v", len(archive.File), notes, err)
	}
}

// Package files exports stored documents as searchable PDF, text or Markdown files, singly or in an archive. It derives
// each file on request and stores none.
package files

import (
	"context"
	"io"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/export/filename"
	"github.com/recto-edge/recto/node/export/rendition"
)

// Documents reads stored documents, within the access scope of the context.
type Documents interface {
	// Get returns the latest revision of a document. Errors: NotFound.
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
	// Select returns the next documents that match q, in ID order. last is the cursor of the next call, or "" at the end.
	Select(ctx context.Context, q doc.Query, after doc.ID, limit int) (found []doc.Record, last doc.ID, err error)
}

// Content is the temporary content of an exported file. Close discards it.
type Content interface {
	io.ReaderAt
	io.Closer
	Size() int64
}

// Service exports documents as files. It is safe for concurrent use.
type Service struct {
	Documents Documents
	Types     func(context.Context) ([]doc.Type, error)
	// Render derives the file of a processed document.
	Render func(context.Context, doc.Record, rendition.Format) (Content, rendition.Info, error)
}

// File is the exported file of a document. The caller must close it.
type File struct {
	Content
	Record doc.Record
	Info   rendition.Info
}

// ParsePattern parses a pattern of names for files in the given format. Errors: Invalid.
func (s Service) ParsePattern(ctx context.Context, pattern string, format rendition.Format) (filename.Pattern, error) {
	types, err := s.Types(ctx)
	if err != nil {
		return filename.Pattern{}, err
	}
	return filename.Parse(pattern, format.Extension(), types)
}

// Open returns the file of a document in the given format. Errors: NotFound, Forbidden (the document contains others
// outside the access scope), Conflict (not processed), Invalid (the document has no such file).
func (s Service) Open(ctx context.Context, id doc.ID, format rendition.Format) (File, error) {
	rec, err := s.exportable(ctx, id)
	if err != nil {
		return File{}, err
	}
	content, info, err := s.Render(ctx, rec, format)
	if _, gone := s.exportable(ctx, id); doc.CodeOf(gone) == doc.NotFound { // erased meanwhile
		if err == nil {
			_ = content.Close() // a temporary file
		}
		return File{}, gone
	}
	return File{content, rec, info}, err
}

// OpenForStorage returns the searchable PDF of a document for a place that others can read, such as a bucket. It is like
// Open, but returns Forbidden if the PDF would lack the password of the original.
func (s Service) OpenForStorage(ctx context.Context, id doc.ID) (File, error) {
	f, err := s.Open(ctx, id, rendition.PDF)
	if err == nil && f.Info.Decrypted {
		_ = f.Close() // held in memory
		return File{}, doc.Errorf(doc.Forbidden, "the searchable PDF would lack the password of the original: download it from the document's page")
	}
	return f, err
}

// WithoutTitles returns a service whose files do not contain the names of their documents.
func (s Service) WithoutTitles() Service {
	render := s.Render
	s.Render = func(ctx context.Context, r doc.Record, format rendition.Format) (Content, rendition.Info, error) {
		r.Name = ""
		return render(ctx, r, format)
	}
	return s
}

// exportable returns the latest revision of a document, or the reason why the caller cannot have its file.
func (s Service) exportable(ctx context.Context, id doc.ID) (doc.Record, error) {
	rec, err := s.Documents.Get(ctx, id)
	lookup := func(id doc.ID) (doc.Record, bool) {
		part, err := s.Documents.Get(ctx, id)
		return part, err == nil
	}
	switch {
	case err != nil:
		return rec, err
	case rec.State == doc.StateErased:
		return rec, doc.Errorf(doc.NotFound, "there is no document %s", id)
	case !accessscope.FromContext(ctx).AllowsParts(rec, lookup):
		return rec, doc.Errorf(doc.Forbidden, "the file contains documents outside your access scope: ask a colleague who has access to all of them")
	case rec.Result == nil && rec.Reason != nil:
		return rec, &doc.Error{Code: doc.Conflict, Detail: rec.Reason.Detail, Message: "the document could not be processed: " + rec.Reason.Message}
	case rec.Result == nil:
		return rec, doc.Errorf(doc.Conflict, "the document has not been processed yet: try again later")
	case lifecycle.IsContainer(rec) && rec.Result.Pages == 0:
		return rec, doc.Errorf(doc.Invalid, "the file has no pages of its own: export the documents that it contains")
	}
	return rec, nil
}

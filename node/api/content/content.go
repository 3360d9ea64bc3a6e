// Package content serves the original files, page text and page images of documents to the web UI and the API.
package content

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/worker"
)

// Content provides the original files, page images and recognised words of stored documents. It implements
// api.Content.
type Content struct {
	Get    func(ctx context.Context, id doc.ID) (doc.Record, error) // returns a document's latest revision
	Store  blob.Store
	Worker *worker.Worker

	// GetOutline is like Get, but may omit everything that follows the result's page count. A viewer sends several
	// requests for each page, so these must not decode the values of all pages.
	GetOutline func(ctx context.Context, id doc.ID) (doc.Record, error)
}

var _ api.Content = Content{}

// getUnlessErased is like GetOutline, but returns NotFound for an erased document, whose file may not be deleted yet.
func (c Content) getUnlessErased(ctx context.Context, id doc.ID) (doc.Record, error) {
	rec, err := c.GetOutline(ctx, id)
	if err == nil && rec.State == doc.StateErased {
		return doc.Record{}, doc.Errorf(doc.NotFound, "there is no document %s", id)
	}
	return rec, err
}

// Original opens the file that was uploaded as document id. The caller must close the result's Body.
func (c Content) Original(ctx context.Context, id doc.ID) (api.Original, error) {
	rec, err := c.getUnlessErased(ctx, id)
	if err != nil {
		return api.Original{}, err
	}
	f, err := c.openOriginal(ctx, rec.SHA256)
	if err != nil {
		return api.Original{}, err
	}
	head := make([]byte, 512)
	headSize, err := f.ReadAt(head, 0)
	if err != nil && !errors.Is(err, io.EOF) {
		return api.Original{}, errors.Join(err, f.Close())
	}
	return api.Original{
		Body: readCloser{blob.Reader(f), f}, Size: f.Size(), Name: rec.Name,
		ContentType: http.DetectContentType(head[:headSize]), SHA256: rec.SHA256,
	}, nil
}

// Attachment returns attachment n of the e-invoice id. Attachments are numbered from 1. The caller must close the
// result's Body.
func (c Content) Attachment(ctx context.Context, id doc.ID, n int) (api.Original, error) {
	rec, err := c.Get(ctx, id)
	if err != nil {
		return api.Original{}, err
	}
	if rec.Result == nil || n < 1 || n > len(rec.Result.Attachments) {
		return api.Original{}, doc.Errorf(doc.NotFound, "the document has no such attachment")
	}
	a := rec.Result.Attachments[n-1]
	data, err := c.Worker.Attachment(ctx, rec, a.SHA256)
	if err != nil {
		return api.Original{}, err
	}
	return api.Original{
		Body: io.NopCloser(bytes.NewReader(data)), Size: int64(len(data)), Name: a.Name,
		ContentType: http.DetectContentType(data), SHA256: a.SHA256,
	}, nil
}

// openOriginal opens the stored original file with the given hex SHA-256.
func (c Content) openOriginal(ctx context.Context, digest string) (blob.File, error) {
	key, err := blob.OriginalKeyHex(digest)
	if err != nil {
		return nil, err
	}
	return c.Store.Open(ctx, key)
}

// readCloser combines a separate Reader and Closer into an io.ReadCloser.
type readCloser struct {
	io.Reader
	io.Closer
}

// Page returns page n of document id, with the words found on it. Pages are numbered from 1. It returns a Conflict
// error if the document has not been processed yet.
func (c Content) Page(ctx context.Context, id doc.ID, n int) (doc.Page, error) {
	rec, err := c.GetOutline(ctx, id)
	if err != nil {
		return doc.Page{}, err
	}
	if rec.Result == nil {
		return doc.Page{}, doc.Errorf(doc.Conflict, "document %s has not been read yet (%s)", id, rec.State)
	}
	reading, err := c.Worker.PageText(ctx, rec)
	if err != nil {
		return doc.Page{}, err
	}
	if n < 1 || n > len(reading.Pages) {
		return doc.Page{}, doc.Errorf(doc.NotFound, "document %s has no page %d", id, n)
	}
	return reading.Pages[n-1], nil
}

// PageImage returns page n of document id as a JPEG image. width is the requested width in pixels.
func (c Content) PageImage(ctx context.Context, id doc.ID, n, width int) ([]byte, error) {
	rec, err := c.getUnlessErased(ctx, id)
	if err != nil {
		return nil, err
	}
	return c.Worker.DisplayImage(ctx, rec, n, width)
}

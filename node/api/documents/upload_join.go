package documents

import (
	"bytes"
	"context"
	"io"
	"mime/multipart"
	"path"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/intake/joinzip"
)

// submitJoined hands the files of one document to intake as one archive. d has the name of the first file, whose content
// is first; rest provides the others. Nothing is kept unless all of them arrive.
func (s *server) submitJoined(c *api.Request, d doc.Delivery, first io.Reader, rest joinzip.NextFunc) (doc.Receipt, error) {
	name := d.Name
	d.Name = api.CleanFileName(strings.TrimSuffix(name, path.Ext(name)) + ", joined.zip")
	return s.submit(c, joinzip.NewReader(d.Join, func() (string, io.Reader, error) {
		if content := first; content != nil {
			first = nil
			return name, content, nil
		}
		return rest()
	}), d)
}

// noMoreFiles is the joinzip.NextFunc of an upload of one file.
func noMoreFiles() (string, io.Reader, error) { return "", nil, io.EOF }

// formBody detects the closing boundary of a form. Package multipart also reports io.EOF for a form that ends between two
// files, which would cost a joined document its last pages.
type formBody struct {
	src      io.Reader
	closing  []byte
	window   []byte // the end of what was read
	isClosed bool
}

// Read implements io.Reader.
func (b *formBody) Read(p []byte) (int, error) {
	n, err := b.src.Read(p)
	b.window = append(b.window, p[:n]...)
	b.isClosed = b.isClosed || bytes.Contains(b.window, b.closing)
	b.window = append(b.window[:0], b.window[max(0, len(b.window)-len(b.closing)):]...)
	return n, err
}

// takeJoined reads the rest of the form, from its first file on, as one document.
func (f *form) takeJoined(c *api.Request, first *multipart.Part) ([]doc.Receipt, error) {
	d, count := f.delivery, 1
	d.Name = api.CleanFileName(first.FileName())
	receipt, err := f.s.submitJoined(c, d, first, func() (string, io.Reader, error) {
		part, err := f.nextPart(c)
		switch count++; {
		case err != nil:
			return "", nil, err
		case part == nil:
			return noMoreFiles()
		case part.FileName() == "":
			return "", nil, doc.Errorf(doc.Invalid, "form field %q must come before the files", part.FormName())
		case count > c.Config().MaxFiles:
			return "", nil, doc.Errorf(doc.TooLarge, "more than %d files in one upload: send them as one ZIP file", c.Config().MaxFiles)
		}
		return api.CleanFileName(part.FileName()), part, nil
	})
	if err != nil {
		return nil, err
	}
	return []doc.Receipt{receipt}, nil
}

// joinedDocument returns the ID of the document that was made from the joined upload r, or "" if there is none.
func joinedDocument(r doc.Record) doc.ID {
	if r.Join == "" || r.State != doc.StateDone || len(r.Children) != 1 {
		return ""
	}
	return r.Children[0]
}

// awaitUpload waits until an upload is processed. For a joined upload, it returns the joined document, unless the files
// could not be joined.
func (s *server) awaitUpload(ctx context.Context, r doc.Receipt) (doc.Record, error) {
	rec, err := s.ports.Events.Wait(ctx, r.ID)
	if id := joinedDocument(rec); err == nil && id != "" {
		rec, err = s.ports.Events.Wait(ctx, id)
		r.Duplicate = r.Duplicate || rec.Parent != r.ID // the same pages came under other names
	}
	rec.Duplicate = r.Duplicate
	return rec, err
}

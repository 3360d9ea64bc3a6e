package client

import (
	"context"
	"io"
	"math"
	"net/http"
	"net/url"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
)

const (
	prefix    = "/api/v1"
	documents = prefix + "/documents"
)

// SubmitOptions says what the node is told about a file.
type SubmitOptions struct {
	Type     string        // document type; empty: recognised
	Priority doc.Priority  // empty: normal
	Split    doc.Splitting // doc.SplitNever: the file stays in one piece
	Encoding string        // character encoding of a text file; empty: as the file states, or guessed
	// Reference is your own identifier for the document, such as an order number, and Metadata holds your own keys and
	// values. A file that was uploaded before keeps those of its first upload: see [doc.Receipt].
	Reference string
	Metadata  doc.Metadata
	// Progress is called as bytes leave, with the size of the file (-1: not
	// known). May be nil.
	Progress func(sent, size int64)
}

// query returns the options as the parameters of an upload.
func (o SubmitOptions) query() url.Values {
	q := url.Values{}
	if o.Type != "" {
		q.Set("type", o.Type)
	}
	if o.Priority != "" {
		q.Set("priority", string(o.Priority))
	}
	if o.Split != "" {
		q.Set("split", string(o.Split))
	}
	if o.Encoding != "" {
		q.Set("encoding", o.Encoding)
	}
	if o.Reference != "" {
		q.Set("reference", o.Reference)
	}
	if o.Metadata != "" {
		q.Set("metadata", string(o.Metadata))
	}
	return q
}

// Submit delivers one file: size bytes of r, or all of it when size is -1. It
// answers when the node has made the file durable. A file that can be read again
// (an io.ReaderAt that is an io.Seeker, such as an *os.File) is sent to another
// member when one fails: the same bytes are the same document, so that it is
// there once, however often it was sent.
func (c *Client) Submit(ctx context.Context, name string, r io.Reader, size int64, o SubmitOptions) (doc.Receipt, error) {
	req := request{
		method: http.MethodPut, path: documents + "/" + segment(label(name)), query: o.query(), size: size, media: "application/octet-stream", again: true,
	}
	req.body, req.once = beginnings(r, size)
	if o.Progress != nil {
		req.tell = func(sent int64) { o.Progress(sent, size) }
	}
	var out doc.Receipt
	err := c.call(ctx, req, &out)
	return out, err
}

// beginnings gives what reads r from where it stands, once or as often as wanted.
func beginnings(r io.Reader, size int64) (body func() io.Reader, once bool) {
	at, ok := r.(io.ReaderAt)
	seeker, ok2 := r.(io.Seeker)
	if ok && ok2 {
		if from, err := seeker.Seek(0, io.SeekCurrent); err == nil {
			if size < 0 {
				size = math.MaxInt64 - from
			}
			return func() io.Reader { return io.NewSectionReader(at, from, size) }, false
		}
	}
	return func() io.Reader { return r }, true
}

// label keeps names that mean something in a path from doing so.
func label(name string) string {
	if name == "" || name == "." || name == ".." {
		return "document"
	}
	return name
}

// Get gives the latest revision of a document.
func (c *Client) Get(ctx context.Context, id doc.ID) (doc.Record, error) {
	var out doc.Record
	err := c.get(ctx, documents+"/"+segment(string(id)), nil, &out)
	return out, err
}

// List returns one page of the documents that match q. OrAgreed and ReviewDeferred have no effect, because the API has
// no such filters.
func (c *Client) List(ctx context.Context, q doc.Query) (doc.List, error) {
	v := filterQuery(q)
	if q.Cursor != "" {
		v.Set("cursor", q.Cursor)
	}
	if q.Limit > 0 {
		v.Set("limit", strconv.Itoa(q.Limit))
	}
	if q.CountTo > 0 {
		v.Set("count", strconv.Itoa(q.CountTo))
	}
	var out doc.List
	err := c.get(ctx, documents, v, &out)
	return out, err
}

// Revisions gives all revisions of a document, oldest first.
func (c *Client) Revisions(ctx context.Context, id doc.ID) ([]doc.Record, error) {
	var out []doc.Record
	err := c.get(ctx, documents+"/"+segment(string(id))+"/revisions", nil, &out)
	return out, err
}

// Original opens the bytes as they were delivered; the caller closes them.
func (c *Client) Original(ctx context.Context, id doc.ID) (io.ReadCloser, int64, error) {
	res, err := c.open(ctx, request{method: http.MethodGet, path: documents + "/" + segment(string(id)) + "/original"})
	if err != nil {
		return nil, 0, err
	}
	return res.Body, res.ContentLength, nil
}

// Attachment opens file n (1 for the first) of the Attachments in an e-invoice's result. The caller closes it.
func (c *Client) Attachment(ctx context.Context, id doc.ID, n int) (io.ReadCloser, error) {
	res, err := c.open(ctx, request{method: http.MethodGet, path: documents + "/" + segment(string(id)) + "/attachments/" + strconv.Itoa(n)})
	if err != nil {
		return nil, err
	}
	return res.Body, nil
}

// PageImage gives page n as JPEG, width pixels wide (0: as it was read).
func (c *Client) PageImage(ctx context.Context, id doc.ID, n, width int) ([]byte, error) {
	q := url.Values{}
	if width > 0 {
		q.Set("width", strconv.Itoa(width))
	}
	res, err := c.open(ctx, request{method: http.MethodGet, path: documents + "/" + segment(string(id)) + "/pages/" + strconv.Itoa(n) + ".jpg", query: q})
	if err != nil {
		return nil, err
	}
	defer res.Body.Close()
	return io.ReadAll(res.Body)
}

// Words gives the words of page n.
func (c *Client) Words(ctx context.Context, id doc.ID, n int) (doc.Page, error) {
	var out doc.Page
	err := c.get(ctx, documents+"/"+segment(string(id))+"/pages/"+strconv.Itoa(n)+"/words", nil, &out)
	return out, err
}

// Retry has a settled document read again, as another type or with a password
// when those are not empty.
func (c *Client) Retry(ctx context.Context, id doc.ID, typeName, password string) (doc.Record, error) {
	in := struct {
		Type     string `json:"type,omitempty"`
		Password string `json:"password,omitempty"`
	}{typeName, password}
	var out doc.Record
	err := c.send(ctx, http.MethodPost, documents+"/"+segment(string(id))+"/retry", in, &out)
	return out, err
}

// RetryWithEncoding reprocesses a settled text document in a character encoding, such as "windows-1250".
func (c *Client) RetryWithEncoding(ctx context.Context, id doc.ID, encoding string) (doc.Record, error) {
	var out doc.Record
	err := c.send(ctx, http.MethodPost, documents+"/"+segment(string(id))+"/retry", map[string]string{"encoding": encoding}, &out)
	return out, err
}

// Tag gives a document tags and takes others away.
func (c *Client) Tag(ctx context.Context, id doc.ID, add, remove []string) (doc.Record, error) {
	var out doc.Record
	err := c.send(ctx, http.MethodPost, documents+"/"+segment(string(id))+"/tags", map[string][]string{"add": add, "remove": remove}, &out)
	return out, err
}

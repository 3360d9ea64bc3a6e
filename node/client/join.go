package client

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// JoinedFile is one of the files of a document.
type JoinedFile struct {
	Name    string
	Content io.Reader
}

// SubmitJoined uploads files as one document, whose pages have the given order. A single ZIP file stands for the files in
// it, in the natural order of their names. Nothing is stored unless all files arrive. As with [Client.Submit], files that
// can be read again are sent to another node if one fails.
//
// The receipt is that of an archive of the files; [Client.WaitJoined] returns the document.
func (c *Client) SubmitJoined(ctx context.Context, files []JoinedFile, order doc.JoinOrder, o SubmitOptions) (doc.Receipt, error) {
	boundary := rand.Text()
	req := request{
		method: http.MethodPost, path: documents, query: o.query(), size: -1, media: "multipart/form-data; boundary=" + boundary, again: true,
	}
	contents := make([]func() io.Reader, len(files))
	for i, f := range files {
		var once bool
		contents[i], once = beginnings(f.Content, -1)
		req.once = req.once || once
	}
	req.body = func() io.Reader {
		parts := []io.Reader{strings.NewReader(fmt.Sprintf("--%s\r\nContent-Disposition: form-data; name=\"join\"\r\n\r\n%s", boundary, cmp.Or(order, doc.JoinAppend)))}
		for i, f := range files {
			head := fmt.Sprintf("\r\n--%s\r\nContent-Disposition: %s\r\n\r\n", boundary, multipart.FileContentDisposition("file", label(f.Name)))
			parts = append(parts, strings.NewReader(head), contents[i]())
		}
		return io.MultiReader(append(parts, strings.NewReader("\r\n--"+boundary+"--\r\n"))...)
	}
	if o.Progress != nil {
		req.tell = func(sent int64) { o.Progress(sent, -1) }
	}
	var out []doc.Receipt
	if err := c.call(ctx, req, &out); err != nil {
		return doc.Receipt{}, err
	}
	if len(out) != 1 {
		return doc.Receipt{}, doc.Errorf(doc.Internal, "the node returned %d receipts for one document", len(out))
	}
	return out[0], nil
}

// WaitJoined is like [Client.Wait], but if id is that of a joined upload, it waits for the joined document and returns that.
// If the files cannot be joined, it returns the failed upload, whose Reason names the cause.
func (c *Client) WaitJoined(ctx context.Context, id doc.ID, progress func(doc.Event)) (doc.Record, error) {
	rec, err := c.Wait(ctx, id, progress)
	if err != nil || rec.Join == "" || rec.State != doc.StateDone || len(rec.Children) != 1 {
		return rec, err
	}
	return c.Wait(ctx, rec.Children[0], progress)
}

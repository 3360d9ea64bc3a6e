package client

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// extractionWait is the longest time that a node takes to extract a file.
const extractionWait = 30 * time.Minute

// Extract returns the content of a file in the shape of a JSON Schema. The file is size bytes of r, or all of r if
// size is -1. The node stores neither the file nor the result. A result that lacks required values or pages is not an
// error: see [doc.Extraction].
func (c *Client) Extract(ctx context.Context, r io.Reader, size int64, schema []byte) (doc.Extraction, error) {
	var out doc.Extraction
	err := c.call(ctx, extractionRequest(r, size, "schema", schema), &out)
	return out, err
}

// ExtractAs is like [Client.Extract], but uses a saved document type and what that type has learned. If typeName is
// empty, the node detects the type.
func (c *Client) ExtractAs(ctx context.Context, r io.Reader, size int64, typeName string) (doc.Extraction, error) {
	var out doc.Extraction
	err := c.call(ctx, extractionRequest(r, size, "type", []byte(typeName)), &out)
	return out, err
}

// ErrDoubtful is the error of [Client.ExtractStrict] for a result that is incomplete or has a doubt.
var ErrDoubtful = errors.New("the result is incomplete or has a doubt: see its problems and doubts")

// ExtractStrict is like [Client.Extract], but returns [ErrDoubtful] together with a result that is incomplete or has a doubt.
func (c *Client) ExtractStrict(ctx context.Context, r io.Reader, size int64, schema []byte) (doc.Extraction, error) {
	req := extractionRequest(r, size, "schema", schema)
	req.query, req.resultStatus = url.Values{"strict": {"true"}}, http.StatusUnprocessableEntity
	var out doc.Extraction
	err := c.call(ctx, req, &out)
	if err == nil && (!out.Complete || len(out.Doubts) > 0) {
		err = ErrDoubtful
	}
	return out, err
}

// ErrUnchecked is the error of [Client.ExtractChecked] for a result with values that cannot be checked.
var ErrUnchecked = errors.New("the result has values that cannot be checked: see its unchecked properties")

// ExtractChecked is like [Client.ExtractStrict], but also returns [ErrUnchecked] together with a result that has no doubt,
// but values that cannot be checked against the page.
func (c *Client) ExtractChecked(ctx context.Context, r io.Reader, size int64, schema []byte) (doc.Extraction, error) {
	out, err := c.ExtractStrict(ctx, r, size, schema)
	if err == nil && len(out.Unchecked) > 0 {
		err = ErrUnchecked
	}
	return out, err
}

// extractionRequest returns the request for a form with a file and one more part, which has the given name and value.
func extractionRequest(r io.Reader, size int64, name string, value []byte) request {
	const part = "--%s\r\nContent-Disposition: form-data; name=%q; filename=%[2]q\r\n\r\n"
	boundary := rand.Text()
	head := fmt.Appendf(nil, part, boundary, name)
	head = fmt.Appendf(append(head, value...), "\r\n"+part, boundary, "file")
	tail := "\r\n--" + boundary + "--\r\n"
	file, once := beginnings(r, size)
	req := request{
		method: http.MethodPost, path: prefix + "/extract", media: "multipart/form-data; boundary=" + boundary, size: -1, once: once, wait: extractionWait,
		body: func() io.Reader {
			content := file()
			if size >= 0 {
				content = io.LimitReader(content, size)
			}
			return io.MultiReader(bytes.NewReader(head), content, strings.NewReader(tail))
		},
	}
	if size >= 0 {
		req.size = int64(len(head)+len(tail)) + size
	}
	return req
}

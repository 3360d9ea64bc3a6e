package client

import (
	"context"
	"io"
	"net/url"

	"github.com/recto-edge/recto/node/doc"
)

func shortView() url.Values { return url.Values{"view": {"short"}} }

// GetShort is like [Client.Get], but returns only the document's values, its verdict and its payment instruction.
func (c *Client) GetShort(ctx context.Context, id doc.ID) (doc.ShortResult, error) {
	var out doc.ShortResult
	err := c.get(ctx, documents+"/"+segment(string(id)), shortView(), &out)
	return out, err
}

// ExtractShort is like [Client.ExtractAs], but returns only the file's values, its verdict and its payment instruction.
func (c *Client) ExtractShort(ctx context.Context, r io.Reader, size int64, typeName string) (doc.ShortResult, error) {
	req := extractionRequest(r, size, "type", []byte(typeName))
	req.query = shortView()
	var out doc.ShortResult
	err := c.call(ctx, req, &out)
	return out, err
}

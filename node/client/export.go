package client

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Export returns the selected documents as a file in the requested format. The caller must close it. Reading a
// truncated export ends with an error.
func (c *Client) Export(ctx context.Context, ask doc.Export) (io.ReadCloser, error) {
	res, err := c.open(ctx, request{method: http.MethodGet, path: prefix + "/export", query: exportQuery(ask)})
	if err != nil {
		return nil, err
	}
	return res.Body, nil
}

// Datev returns the bookings of the selected invoices in DATEV format. The caller must close the result.
func (c *Client) Datev(ctx context.Context, ask doc.Export, set doc.Datev) (io.ReadCloser, error) {
	raw, err := json.Marshal(set)
	if err != nil {
		return nil, err
	}
	res, err := c.open(ctx, request{
		method: http.MethodPost, path: prefix + "/export/datev", query: exportQuery(ask), again: true,
		body: func() io.Reader { return bytes.NewReader(raw) }, size: int64(len(raw)), media: "application/json",
	})
	if err != nil {
		return nil, err
	}
	return res.Body, nil
}

// exportQuery encodes the document selection and format options of an export as URL query parameters.
func exportQuery(ask doc.Export) url.Values {
	q := url.Values{}
	for name, value := range map[string]string{
		"format": string(ask.Format), "table": ask.Table, "after": string(ask.After), "language": ask.Language, "order": string(ask.Query.Order),
		"q": ask.Query.Text, "state": string(ask.Query.State), "type": ask.Query.Type, "channel": ask.Query.Channel, "bucket": ask.Query.Bucket, "tag": ask.Query.Tag,
		"vendor": ask.Query.Vendor, "issued_from": ask.Query.IssuedFrom, "issued_to": ask.Query.IssuedTo, "least": ask.Query.Least, "most": ask.Query.Most,
	} {
		if value != "" {
			q.Set(name, value)
		}
	}
	if ask.Sure {
		q.Set("sure", "true")
	}
	if ask.Readable {
		q.Set("readable", "true")
	}
	if ask.Query.Reviewed {
		q.Set("reviewed", "true")
	}
	if t := ask.Query.Since; !t.IsZero() {
		q.Set("from", t.Format(time.DateOnly))
	}
	if t := ask.Query.Until; !t.IsZero() {
		q.Set("to", t.AddDate(0, 0, -1).Format(time.DateOnly))
	}
	return q
}

// UBL returns an invoice as a UBL e-invoice. The caller must close the result.
func (c *Client) UBL(ctx context.Context, id doc.ID) (io.ReadCloser, error) {
	res, err := c.open(ctx, request{method: http.MethodGet, path: documents + "/" + segment(string(id)) + "/ubl"})
	if err != nil {
		return nil, err
	}
	return res.Body, nil
}

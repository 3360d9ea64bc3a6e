package client

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"

	"github.com/recto-edge/recto/node/doc"
)

// Export returns the selected documents as a file in the requested format. The caller must close it. Reading a
// truncated export ends with an error. Like all exports, it uses only the dates of Since and Until, as days in UTC.
func (c *Client) Export(ctx context.Context, req doc.Export) (io.ReadCloser, error) {
	if err := checkSelection(req); err != nil {
		return nil, err
	}
	res, err := c.open(ctx, request{method: http.MethodGet, path: prefix + "/export", query: exportQuery(req)})
	if err != nil {
		return nil, err
	}
	return res.Body, nil
}

// Datev returns the bookings of the selected invoices in DATEV format. The caller must close the result.
func (c *Client) Datev(ctx context.Context, req doc.Export, settings doc.Datev) (io.ReadCloser, error) {
	if err := checkSelection(req); err != nil {
		return nil, err
	}
	raw, err := json.Marshal(settings)
	if err != nil {
		return nil, err
	}
	res, err := c.open(ctx, request{
		method: http.MethodPost, path: prefix + "/export/datev", query: exportQuery(req), again: true,
		body: func() io.Reader { return bytes.NewReader(raw) }, size: int64(len(raw)), media: "application/json",
	})
	if err != nil {
		return nil, err
	}
	return res.Body, nil
}

// checkSelection refuses a selection by IDs, which the API lacks. Without the IDs, all documents would be exported.
func checkSelection(req doc.Export) error {
	if len(req.IDs) > 0 {
		return doc.Errorf(doc.Invalid, "the API cannot export documents by their IDs: select them with Query")
	}
	return nil
}

// exportQuery encodes the document selection and format options of an export as URL query parameters.
func exportQuery(req doc.Export) url.Values {
	req.Query.Since, req.Query.Until = dateOf(req.Query.Since), dateOf(req.Query.Until)
	q := filterQuery(req.Query)
	for name, value := range map[string]string{
		"format": string(req.Format), "table": req.Table, "after": string(req.After), "language": req.Language, "bills": string(req.Bills),
	} {
		if value != "" {
			q.Set(name, value)
		}
	}
	if req.Sure {
		q.Set("sure", "true")
	}
	if req.Unreviewed {
		q.Set("unreviewed", "true")
	}
	if req.All {
		q.Set("all", "true")
	}
	if req.Readable {
		q.Set("readable", "true")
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

package client

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/recto-edge/recto/node/doc"
)

// FileExport is a request for an archive with one file for each selected document.
type FileExport struct {
	Format  string    // pdf, text or markdown; empty means pdf
	Name    string    // pattern of the file names; empty means "{date} {supplier} {number}"
	Archive string    // zip or tar; empty means zip
	Query   doc.Query // selects the documents; Cursor, Limit and Order are ignored
	After   doc.ID    // resume after this document; empty to start at the first
}

// DocumentFile returns a processed document in the given format: pdf for a searchable PDF, text or markdown. The caller
// must close the result.
func (c *Client) DocumentFile(ctx context.Context, id doc.ID, format string) (io.ReadCloser, error) {
	res, err := c.open(ctx, request{method: http.MethodGet, path: documents + "/" + segment(string(id)) + "/file", query: url.Values{"format": {format}}})
	if err != nil {
		return nil, err
	}
	return res.Body, nil
}

// ExportFiles returns an archive of the selected documents. If documents are left out, its last file is
// _NOT-EXPORTED.txt, which lists them. The caller must close the result. Reading a truncated archive ends with an error.
func (c *Client) ExportFiles(ctx context.Context, req FileExport) (io.ReadCloser, error) {
	req.Query.Order = ""
	query := exportQuery(doc.Export{Query: req.Query, After: req.After})
	for name, value := range map[string]string{"format": req.Format, "name": req.Name, "archive": req.Archive} {
		if value != "" {
			query.Set(name, value)
		}
	}
	res, err := c.open(ctx, request{method: http.MethodGet, path: prefix + "/export/files", query: query})
	if err != nil {
		return nil, err
	}
	return res.Body, nil
}

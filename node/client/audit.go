package client

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/recto-edge/recto/node/doc"
)

// AuditEvents returns audit log events, newest first, and reports whether there are older ones. The filters are those of
// GET /api/v1/audit.
func (c *Client) AuditEvents(ctx context.Context, filters url.Values) (events []doc.AuditEvent, more bool, err error) {
	var out struct {
		Deeds []doc.AuditEvent `json:"deeds"`
		More  bool             `json:"more"`
	}
	err = c.get(ctx, prefix+"/audit/entries", filters, &out)
	if doc.CodeOf(err) == doc.NotFound { // older nodes have only this admin route
		err = c.get(ctx, prefix+"/audit", filters, &out)
	}
	return out.Deeds, out.More, err
}

// CheckAuditLog verifies the whole audit log and reports missing or modified entries.
func (c *Client) CheckAuditLog(ctx context.Context) (doc.AuditLogCheck, error) {
	var out doc.AuditLogCheck
	err := c.get(ctx, prefix+"/audit/check", nil, &out)
	return out, err
}

// ProcedureDocumentation returns the procedural documentation, which describes how documents are handled, as HTML in the given
// language. The caller must close it.
func (c *Client) ProcedureDocumentation(ctx context.Context, language string) (io.ReadCloser, error) {
	res, err := c.open(ctx, request{method: http.MethodGet, path: prefix + "/procedure", query: url.Values{"language": {language}}})
	if err != nil {
		return nil, err
	}
	return res.Body, nil
}

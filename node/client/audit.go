package client

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/recto-edge/recto/node/doc"
)

// AuditPage is a part of the audit log.
type AuditPage struct {
	// Events holds the events, newest first.
	Events []doc.AuditEvent `json:"deeds"`
	// More reports whether there are older events.
	More bool `json:"more"`
	// Limited reports that the caller has a limited access scope, so events outside it are left out.
	Limited bool `json:"limited"`
}

// AuditPage returns the newest audit events that match the filters of GET /api/v1/audit.
func (c *Client) AuditPage(ctx context.Context, filters url.Values) (AuditPage, error) {
	var out AuditPage
	err := c.get(ctx, prefix+"/audit/entries", filters, &out)
	return out, err
}

// AuditEvents returns audit log events, newest first, and reports whether there are older ones. The filters are those of
// GET /api/v1/audit.
func (c *Client) AuditEvents(ctx context.Context, filters url.Values) (events []doc.AuditEvent, more bool, err error) {
	page, err := c.AuditPage(ctx, filters)
	return page.Events, page.More, err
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

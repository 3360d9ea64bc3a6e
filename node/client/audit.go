package client

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/recto-edge/recto/node/doc"
)

// Deeds gives who did what, the latest first, and says whether there are older ones. The filters are those of
// GET /api/v1/audit.
func (c *Client) Deeds(ctx context.Context, filters url.Values) (deeds []doc.Deed, more bool, err error) {
	var out struct {
		Deeds []doc.Deed `json:"deeds"`
		More  bool       `json:"more"`
	}
	err = c.get(ctx, prefix+"/audit/entries", filters, &out)
	if doc.CodeOf(err) == doc.NotFound { // a node of an earlier version, which tells admins alone
		err = c.get(ctx, prefix+"/audit", filters, &out)
	}
	return out.Deeds, out.More, err
}

// CheckJournal reads the whole journal of who did what, and says whether any of it is missing or was changed.
func (c *Client) CheckJournal(ctx context.Context) (doc.JournalCheck, error) {
	var out doc.JournalCheck
	err := c.get(ctx, prefix+"/audit/check", nil, &out)
	return out, err
}

// Procedure opens the description of how documents are handled here, as HTML in a language; the caller closes it.
func (c *Client) Procedure(ctx context.Context, language string) (io.ReadCloser, error) {
	res, err := c.open(ctx, request{method: http.MethodGet, path: prefix + "/procedure", query: url.Values{"language": {language}}})
	if err != nil {
		return nil, err
	}
	return res.Body, nil
}

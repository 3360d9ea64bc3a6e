package client

import (
	"context"
	"net/http"

	"github.com/recto-edge/recto/node/doc"
)

const keepingPath = prefix + "/keeping"

// Keeping is the status of document retention: the retention settings, the documents that are about to expire and
// the legal holds.
type Keeping struct {
	doc.Keeping
	// Outlook holds, for each retention rule, how many documents have expired or are about to.
	Outlook []doc.KeepOutlook `json:"outlook"`
	Holds   []doc.Hold        `json:"holds"`
	Waiting []doc.Erasing     `json:"waiting"` // erasures awaiting two-person approval
}

// Keeping returns the retention settings and status.
func (c *Client) Keeping(ctx context.Context) (Keeping, error) {
	var out Keeping
	err := c.get(ctx, keepingPath, nil, &out)
	return out, err
}

// SetKeeping changes the retention settings.
func (c *Client) SetKeeping(ctx context.Context, settings doc.Keeping) error {
	return c.send(ctx, http.MethodPut, keepingPath, settings, nil)
}

// Hold places a legal hold on a document, which keeps it beyond its retention period.
func (c *Client) Hold(ctx context.Context, id doc.ID, reason string) error {
	return c.send(ctx, http.MethodPut, documents+"/"+segment(string(id))+"/hold", map[string]string{"reason": reason}, nil)
}

// Release lifts the legal hold on a document.
func (c *Client) Release(ctx context.Context, id doc.ID) error {
	return c.call(ctx, request{method: http.MethodDelete, path: documents + "/" + segment(string(id)) + "/hold"}, nil)
}

package client

import (
	"context"
	"net/http"

	"github.com/recto-edge/recto/node/doc"
)

const keepingPath = prefix + "/keeping"

// Keeping is how long documents stay, what comes due, and what is on hold.
type Keeping struct {
	doc.Keeping
	Outlook []doc.KeepOutlook `json:"outlook"`
	Holds   []doc.Hold        `json:"holds"`
	Waiting []doc.Erasing     `json:"waiting"` // for a second person
}

// Keeping says how long documents stay.
func (c *Client) Keeping(ctx context.Context) (Keeping, error) {
	var out Keeping
	err := c.get(ctx, keepingPath, nil, &out)
	return out, err
}

// SetKeeping changes it.
func (c *Client) SetKeeping(ctx context.Context, k doc.Keeping) error {
	return c.send(ctx, http.MethodPut, keepingPath, k, nil)
}

// Hold keeps a document whatever its time says.
func (c *Client) Hold(ctx context.Context, id doc.ID, reason string) error {
	return c.send(ctx, http.MethodPut, documents+"/"+segment(string(id))+"/hold", map[string]string{"reason": reason}, nil)
}

// Release ends a hold.
func (c *Client) Release(ctx context.Context, id doc.ID) error {
	return c.call(ctx, request{method: http.MethodDelete, path: documents + "/" + segment(string(id)) + "/hold"}, nil)
}

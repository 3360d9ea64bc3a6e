package client

import (
	"context"
	"net/http"

	"github.com/recto-edge/recto/node/doc"
)

// Deadlines returns the review deadlines of types and inputs, and the inputs that have none.
func (c *Client) Deadlines(ctx context.Context) (doc.Deadlines, error) {
	var out doc.Deadlines
	err := c.get(ctx, prefix+"/deadlines", nil, &out)
	return out, err
}

// SetSourceDeadline sets the review deadline of an input, such as mailbox:post. An empty dueWithin removes it.
func (c *Client) SetSourceDeadline(ctx context.Context, source, dueWithin string) error {
	return c.send(ctx, http.MethodPut, prefix+"/deadlines/source", map[string]string{"source": source, "due_within": dueWithin}, nil)
}

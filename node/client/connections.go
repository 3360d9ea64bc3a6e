package client

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
)

// Connections returns the status of all connections to external systems.
func (c *Client) Connections(ctx context.Context) ([]doc.Connection, error) {
	var out []doc.Connection
	err := c.get(ctx, prefix+"/connections", nil, &out)
	return out, err
}

// Call makes an API request for which the client has no dedicated method. It sends in as JSON and decodes the
// response into out; either may be nil.
func (c *Client) Call(ctx context.Context, method, path string, in, out any) error {
	if in == nil {
		return c.call(ctx, request{method: method, path: path}, out)
	}
	return c.send(ctx, method, path, in, out)
}

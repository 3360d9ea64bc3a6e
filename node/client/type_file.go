package client

import (
	"context"
	"net/http"

	"github.com/recto-edge/recto/node/doc"
)

// TypeFile returns everything that defines a type. The review setting and the accuracy targets are absent if the
// caller's access scope does not include the type.
func (c *Client) TypeFile(ctx context.Context, name string) (out doc.TypeFile, err error) {
	err = c.get(ctx, ofType(name, ""), nil, &out)
	return out, err
}

// PutTypeFile adds or replaces a type with the settings that f states, and returns what is then stored.
func (c *Client) PutTypeFile(ctx context.Context, f doc.TypeFile) (out doc.TypeFile, err error) {
	err = c.send(ctx, http.MethodPut, ofType(f.Name, ""), f, &out)
	return out, err
}

// DiffTypeFile returns what [Client.PutTypeFile] would change, or its error. It saves nothing.
func (c *Client) DiffTypeFile(ctx context.Context, f doc.TypeFile) (out doc.TypeDiff, err error) {
	err = c.send(ctx, http.MethodPost, ofType(f.Name, "/diff"), f, &out)
	return out, err
}

// SetTypeEnabled switches a built-in type on or off.
func (c *Client) SetTypeEnabled(ctx context.Context, name string, isEnabled bool) error {
	action := "/disable"
	if isEnabled {
		action = "/enable"
	}
	return c.call(ctx, request{method: http.MethodPost, path: ofType(name, action)}, nil)
}

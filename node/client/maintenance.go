package client

import (
	"context"
	"io"
	"net/http"
	"net/url"
	"time"

	"github.com/recto-edge/recto/node/doc/recovery"
)

// Restored says what a restore brought back.
type Restored struct {
	Objects   int `json:"objects"`   // in the backup
	Documents int `json:"documents"` // in the node's blob store now
	Returned  int `json:"returned"`  // documents the log did not know

	// Report lists what the node kept and what must be set up again.
	Report *recovery.RestoreReport `json:"report,omitempty"`
}

// Backup opens a stream of everything the node keeps; the caller closes it. A
// stream that was cut gives an error before its end.
func (c *Client) Backup(ctx context.Context) (io.ReadCloser, error) {
	return c.BackupAfter(ctx, time.Time{})
}

// BackupAfter is Backup of what came since a backup that was begun then.
func (c *Client) BackupAfter(ctx context.Context, then time.Time) (io.ReadCloser, error) {
	path := prefix + "/backup"
	if !then.IsZero() {
		path += "?after=" + url.QueryEscape(then.Format(time.RFC3339Nano))
	}
	res, err := c.open(ctx, request{method: http.MethodPost, path: path})
	if err != nil {
		return nil, err
	}
	return res.Body, nil
}

// Restore brings a backup of size bytes into the running node.
func (c *Client) Restore(ctx context.Context, r io.Reader, size int64) (Restored, error) {
	return c.RestoreWith(ctx, r, size, recovery.RestoreOptions{})
}

// RestoreWith is Restore with options.
func (c *Client) RestoreWith(ctx context.Context, r io.Reader, size int64, opts recovery.RestoreOptions) (Restored, error) {
	path, query := prefix+"/restore", url.Values{}
	if opts.More {
		query.Set("more", "true")
	}
	if opts.WithoutBase {
		query.Set("without_base", "true")
	}
	if len(query) > 0 {
		path += "?" + query.Encode()
	}
	var out Restored
	err := c.call(ctx, request{method: http.MethodPost, path: path, body: func() io.Reader { return r }, once: true, size: size, media: "application/x-tar"}, &out)
	return out, err
}

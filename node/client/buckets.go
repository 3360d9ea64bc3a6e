package client

import (
	"context"
	"fmt"
	"io"
	"net/http"

	"github.com/recto-edge/recto/node/doc"
)

const bucketsPath = prefix + "/buckets"

// Buckets returns the buckets from which documents are imported, with their status.
func (c *Client) Buckets(ctx context.Context) ([]doc.Bucket, error) {
	var out []doc.Bucket
	err := c.get(ctx, bucketsPath, nil, &out)
	return out, err
}

// SetBucket tests the connection to a bucket and then configures the import of documents from it.
func (c *Client) SetBucket(ctx context.Context, name string, s doc.BucketSetting) (doc.BucketTestResult, error) {
	var out doc.BucketTestResult
	err := c.send(ctx, http.MethodPut, bucketsPath+"/"+segment(name), s, &out)
	return out, err
}

// TestBucket runs a connection test on a bucket and returns the capabilities of its server.
func (c *Client) TestBucket(ctx context.Context, name string) (doc.BucketTestResult, error) {
	var out doc.BucketTestResult
	err := c.call(ctx, request{method: http.MethodPost, path: bucketsPath + "/" + segment(name) + "/test"}, &out)
	return out, err
}

// RemoveBucket stops importing from a bucket. It deletes no objects.
func (c *Client) RemoveBucket(ctx context.Context, name string) error {
	return c.call(ctx, request{method: http.MethodDelete, path: bucketsPath + "/" + segment(name)}, nil)
}

// BucketEvents returns instructions for configuring the bucket's server to send notifications of new objects.
func (c *Client) BucketEvents(ctx context.Context, name string) (string, error) {
	res, err := c.open(ctx, request{method: http.MethodGet, path: bucketsPath + "/" + segment(name) + "/events"})
	if err != nil {
		return "", err
	}
	defer res.Body.Close()
	b, err := io.ReadAll(res.Body)
	if err != nil {
		return "", fmt.Errorf("read response: %w", err)
	}
	return string(b), nil
}

// ApplyBucketEvents configures the bucket's server to send notifications of new objects, if the bucket's access
// key permits that.
func (c *Client) ApplyBucketEvents(ctx context.Context, name string) (doc.BucketEvents, error) {
	var out doc.BucketEvents
	err := c.call(ctx, request{method: http.MethodPut, path: bucketsPath + "/" + segment(name) + "/events"}, &out)
	return out, err
}

// PauseBucket pauses or resumes the import from a bucket.
func (c *Client) PauseBucket(ctx context.Context, name string, paused bool) error {
	return c.call(ctx, request{method: http.MethodPost, path: bucketsPath + "/" + segment(name) + pauseOrResume(paused)}, nil)
}

// pauseOrResume returns the path suffix "/pause" if paused is set, and "/resume" otherwise.
func pauseOrResume(paused bool) string {
	if paused {
		return "/pause"
	}
	return "/resume"
}

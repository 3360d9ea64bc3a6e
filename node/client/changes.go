package client

import (
	"context"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/changes"
)

// Changes returns one page of the documents that changed after the position q.Since. Store the page's Next after
// handling its changes, and pass it as the next q.Since; it is valid on every node of the cluster. If the position has
// expired, the error is a Conflict with the detail [changes.DetailPositionExpired].
func (c *Client) Changes(ctx context.Context, q changes.Query) (changes.ChangeList, error) {
	req := waitingRequest(prefix+"/changes", q.Wait)
	if q.Since != "" {
		req.query.Set("since", q.Since)
	}
	if q.Limit > 0 {
		req.query.Set("limit", strconv.Itoa(q.Limit))
	}
	var out changes.ChangeList
	err := c.call(ctx, req, &out)
	return out, err
}

// GetWait is like Get, but the node first waits until the document's processing has ended or wait has passed, which may
// be up to five minutes. Check the record's state. To wait without a limit, or to report progress, use [Client.Wait].
func (c *Client) GetWait(ctx context.Context, id doc.ID, wait time.Duration) (doc.Record, error) {
	var out doc.Record
	err := c.call(ctx, waitingRequest(documents+"/"+segment(string(id)), wait), &out)
	return out, err
}

// waitingRequest returns a GET request to which the node may respond after up to wait.
func waitingRequest(path string, wait time.Duration) request {
	req := request{method: http.MethodGet, path: path, query: url.Values{}}
	if wait > 0 {
		req.wait = wait
		req.query.Set("wait", max(wait.Round(time.Millisecond), time.Millisecond).String())
	}
	return req
}

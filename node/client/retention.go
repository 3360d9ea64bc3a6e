package client

import (
	"context"
	"net/http"
	"net/url"

	"github.com/recto-edge/recto/node/doc"
)

const retentionPath = prefix + "/retention"

// RetentionStatus holds the retention periods, the documents that are about to expire and the legal holds.
type RetentionStatus struct {
	doc.Retention //nolint:staticcheck // the name of the embedded field is public
	// Outlook holds, for each retention rule, how many documents have expired or are about to.
	Outlook []doc.RetentionForecast `json:"outlook"`
	Holds   []doc.LegalHold         `json:"holds"`
	Waiting []doc.ErasureRequest    `json:"waiting"` // erasures awaiting two-person approval
	// Delayed lists why documents whose period in days has ended are not erased yet.
	Delayed []doc.ErasureDelay `json:"delayed,omitempty"`
	// ErasureSuspended is "takeover" or "copied_data_folder" while no document can be erased; see WaiveHolds.
	ErasureSuspended string `json:"erasure_suspended,omitempty"`
}

// Retention returns the retention settings and status.
func (c *Client) Retention(ctx context.Context) (RetentionStatus, error) {
	var out RetentionStatus
	err := c.get(ctx, retentionPath, nil, &out)
	return out, err
}

// SetRetention changes the retention settings.
func (c *Client) SetRetention(ctx context.Context, settings doc.Retention) error {
	return c.send(ctx, http.MethodPut, retentionPath, settings, nil)
}

// PreviewRetention returns what automatic erasure would have erased by the end of a day (YYYY-MM-DD; empty for today).
func (c *Client) PreviewRetention(ctx context.Context, day string) (doc.RetentionPreview, error) {
	var out doc.RetentionPreview
	query := url.Values{}
	if day != "" {
		query.Set("at", day)
	}
	err := c.get(ctx, prefix+"/retention/preview", query, &out)
	return out, err
}

// PreviewRetentionChange returns the effect that settings would have after their notice period. It saves nothing.
func (c *Client) PreviewRetentionChange(ctx context.Context, settings doc.Retention) (doc.RetentionPreview, error) {
	var out doc.RetentionPreview
	err := c.send(ctx, http.MethodPost, prefix+"/retention/preview", settings, &out)
	return out, err
}

// WaiveHolds resumes erasure without the legal holds that the cluster may lack after it took over its store, or after
// its data folder was copied. Existing holds stay in force. reason is written to the audit log.
func (c *Client) WaiveHolds(ctx context.Context, reason string) error {
	return c.send(ctx, http.MethodPost, prefix+"/retention/waive-holds", map[string]string{"reason": reason}, nil)
}

// Hold places a legal hold on a document, which keeps it beyond its retention period.
func (c *Client) Hold(ctx context.Context, id doc.ID, reason string) error {
	return c.send(ctx, http.MethodPut, documents+"/"+segment(string(id))+"/hold", map[string]string{"reason": reason}, nil)
}

// WithdrawErasure withdraws the request to erase a document that awaits a second person.
func (c *Client) WithdrawErasure(ctx context.Context, id doc.ID) error {
	return c.call(ctx, request{method: http.MethodDelete, path: documents + "/" + segment(string(id)) + "/erasure"}, nil)
}

// Release lifts the legal hold on a document.
func (c *Client) Release(ctx context.Context, id doc.ID) error {
	return c.call(ctx, request{method: http.MethodDelete, path: documents + "/" + segment(string(id)) + "/hold"}, nil)
}

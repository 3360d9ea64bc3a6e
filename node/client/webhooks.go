package client

import (
	"context"
	"net/http"

	"github.com/recto-edge/recto/node/doc"
)

const webhooksPath = prefix + "/webhooks"

// Webhooks returns all webhooks with their delivery progress.
func (c *Client) Webhooks(ctx context.Context) ([]doc.Webhook, error) {
	var out []doc.Webhook
	err := c.get(ctx, webhooksPath, nil, &out)
	return out, err
}

// AddWebhook adds a webhook that notifies another system of documents. Only this response includes its signing
// secret.
func (c *Client) AddWebhook(ctx context.Context, in doc.WebhookSetting) (doc.Webhook, error) {
	var out doc.Webhook
	err := c.send(ctx, http.MethodPost, webhooksPath, in, &out)
	return out, err
}

// RemoveWebhook deletes a webhook.
func (c *Client) RemoveWebhook(ctx context.Context, name string) error {
	return c.call(ctx, request{method: http.MethodDelete, path: webhooksPath + "/" + segment(name)}, nil)
}

// TestWebhook sends a test message to a webhook.
func (c *Client) TestWebhook(ctx context.Context, name string) (doc.WebhookTestResult, error) {
	var out doc.WebhookTestResult
	err := c.call(ctx, request{method: http.MethodPost, path: webhooksPath + "/" + segment(name) + "/test"}, &out)
	return out, err
}

// ReplayWebhook redelivers earlier messages to a webhook.
func (c *Client) ReplayWebhook(ctx context.Context, name string, in doc.WebhookReplay) error {
	return c.send(ctx, http.MethodPost, webhooksPath+"/"+segment(name)+"/replay", in, nil)
}

// RotateWebhook generates a new signing secret for a webhook. The old secret stays valid for one day.
func (c *Client) RotateWebhook(ctx context.Context, name string) (doc.Webhook, error) {
	var out doc.Webhook
	err := c.call(ctx, request{method: http.MethodPost, path: webhooksPath + "/" + segment(name) + "/secret"}, &out)
	return out, err
}

// PauseWebhook pauses or resumes delivery to a webhook.
func (c *Client) PauseWebhook(ctx context.Context, name string, paused bool) error {
	return c.call(ctx, request{method: http.MethodPost, path: webhooksPath + "/" + segment(name) + pauseOrResume(paused)}, nil)
}

// SendWebhook delivers the current state of one document to a webhook again.
func (c *Client) SendWebhook(ctx context.Context, name string, id doc.ID) (doc.WebhookDelivery, error) {
	var out doc.WebhookDelivery
	err := c.call(ctx, request{method: http.MethodPost, path: webhooksPath + "/" + segment(name) + "/documents/" + segment(string(id))}, &out)
	return out, err
}

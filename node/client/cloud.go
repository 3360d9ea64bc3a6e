package client

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
)

const (
	cloudPath  = prefix + "/cloud"
	egressPath = prefix + "/egress"
)

// Cloud returns the settings and status of the language models, local and external.
func (c *Client) Cloud(ctx context.Context) (doc.CloudStatus, error) {
	var out doc.CloudStatus
	err := c.get(ctx, cloudPath, nil, &out)
	return out, err
}

// SetCloud stores the LLM settings, which should be a modified copy of those from Cloud. It returns Conflict if
// they were changed in the meantime.
func (c *Client) SetCloud(ctx context.Context, s doc.CloudSettings) (doc.CloudSettings, error) {
	var out doc.CloudSettings
	err := c.send(ctx, http.MethodPut, cloudPath, s, &out)
	return out, err
}

// SetCloudKey sets the API key of an LLM provider on all nodes. An empty key removes it.
func (c *Client) SetCloudKey(ctx context.Context, provider, key string) error {
	return c.send(ctx, http.MethodPut, cloudPath+"/providers/"+segment(provider)+"/key", doc.CloudKey{Key: key}, nil)
}

// AskedShare returns how many documents needed a request to a language model, by document type and week. weeks is
// the number of weeks to cover, ending with the current week.
func (c *Client) AskedShare(ctx context.Context, weeks int) (doc.AskedShare, error) {
	var out doc.AskedShare
	err := c.get(ctx, cloudPath+"/asked", url.Values{"weeks": {strconv.Itoa(weeks)}}, &out)
	return out, err
}

// TestCloud runs a connection test: it sends a provider's model one request that contains no document data.
func (c *Client) TestCloud(ctx context.Context, provider string) (doc.CloudTrial, error) {
	var out doc.CloudTrial
	err := c.call(ctx, request{method: http.MethodPost, path: cloudPath + "/providers/" + segment(provider) + "/test"}, &out)
	return out, err
}

// trialPath returns the API path of a provider's model evaluation.
func trialPath(provider string) string {
	return cloudPath + "/providers/" + segment(provider) + "/trial"
}

// PlanTrial returns the number of documents and the maximum cost of evaluating a model on reviewed documents.
func (c *Client) PlanTrial(ctx context.Context, provider string, opts doc.TrialWish) (doc.TrialPlan, error) {
	var out doc.TrialPlan
	err := c.send(ctx, http.MethodPost, trialPath(provider)+"/plan", opts, &out)
	return out, err
}

// StartTrial starts evaluating a model on reviewed documents. Cloud reports the progress.
func (c *Client) StartTrial(ctx context.Context, provider string, opts doc.TrialWish) (doc.ModelTrial, error) {
	var out doc.ModelTrial
	err := c.send(ctx, http.MethodPost, trialPath(provider), opts, &out)
	return out, err
}

// ApproveTrial enables a model with the settings that were evaluated.
func (c *Client) ApproveTrial(ctx context.Context, provider string) error {
	return c.call(ctx, request{method: http.MethodPost, path: trialPath(provider) + "/approve"}, nil)
}

// DropTrial abandons the evaluation of a provider's language model and deletes its results. If a change to the
// model's settings was being evaluated, the change is discarded. If the model is new and still disabled, the model
// is discarded.
func (c *Client) DropTrial(ctx context.Context, provider string) error {
	return c.call(ctx, request{method: http.MethodDelete, path: trialPath(provider)}, nil)
}

// BackCloud undoes the last approval of a language model: it restores the LLM settings that applied before that
// approval.
func (c *Client) BackCloud(ctx context.Context) error {
	return c.call(ctx, request{method: http.MethodPost, path: cloudPath + "/back"}, nil)
}

// ForecastCloud estimates the LLM cost of a number of documents. An empty docType means all types.
func (c *Client) ForecastCloud(ctx context.Context, docType string, documents int) (doc.ModelForecast, error) {
	var out doc.ModelForecast
	q := url.Values{"documents": {strconv.Itoa(documents)}}
	if docType != "" {
		q.Set("type", docType)
	}
	err := c.get(ctx, cloudPath+"/forecast", q, &out)
	return out, err
}

// CloudProofs returns the evidence for each language model's accuracy, for each document type. The evidence comes
// from human reviews, and shows how close the model is to meeting the accuracy target.
func (c *Client) CloudProofs(ctx context.Context) ([]doc.ModelProof, error) {
	var out []doc.ModelProof
	err := c.get(ctx, cloudPath+"/proofs", nil, &out)
	return out, err
}

// AskAgain retries the LLM requests of all unreviewed documents that got no response while the models were
// unavailable.
func (c *Client) AskAgain(ctx context.Context) (doc.AskedAgain, error) {
	var out doc.AskedAgain
	err := c.call(ctx, request{method: http.MethodPost, path: cloudPath + "/again"}, &out)
	return out, err
}

// StopCloud stops all LLM requests on all nodes until ResumeCloud is called.
func (c *Client) StopCloud(ctx context.Context) error {
	return c.call(ctx, request{method: http.MethodPost, path: cloudPath + "/stop"}, nil)
}

// ResumeCloud allows LLM requests again after StopCloud.
func (c *Client) ResumeCloud(ctx context.Context) error {
	return c.call(ctx, request{method: http.MethodDelete, path: cloudPath + "/stop"}, nil)
}

// Departures returns up to limit entries of the egress log, which records outbound requests, newest first. If id
// is not empty, it returns only that document's entries.
func (c *Client) Departures(ctx context.Context, id doc.ID, limit int) ([]doc.Departure, error) {
	var out []doc.Departure
	q := url.Values{"limit": {strconv.Itoa(limit)}}
	if id != "" {
		q.Set("document", string(id))
	}
	err := c.get(ctx, egressPath, q, &out)
	return out, err
}

// Departure returns one entry of the egress log, including the bytes that were sent.
func (c *Client) Departure(ctx context.Context, id string) (doc.DepartureBody, error) {
	var out doc.DepartureBody
	err := c.get(ctx, egressPath+"/entries/"+segment(id), nil, &out)
	return out, err
}

// CheckLedger verifies the integrity of the whole egress log.
func (c *Client) CheckLedger(ctx context.Context) (doc.LedgerCheck, error) {
	var out doc.LedgerCheck
	err := c.get(ctx, egressPath+"/check", nil, &out)
	return out, err
}

// PreviewEgress returns the LLM requests that would now be sent for a document, without sending them.
func (c *Client) PreviewEgress(ctx context.Context, id doc.ID) (doc.Preview, error) {
	var out doc.Preview
	err := c.get(ctx, egressPath+"/preview/"+segment(string(id)), nil, &out)
	return out, err
}

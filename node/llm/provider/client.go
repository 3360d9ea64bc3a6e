// Package provider is the client for language models, at a cloud provider or on a LAN server with the same protocol. It
// builds requests to suit a model's capabilities, determines the cause of a failure, and tracks outages.
//
// It guarantees that a request is billed at most twice and sent only through the egress gate, that a response is either
// complete or an error, and that an error quotes the provider only without secrets and the document's words. The content
// of prompts and the evaluation of responses are up to the caller.
package provider

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"time"

	openai "github.com/sashabaranov/go-openai"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/internal/pace"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/sys/background"
)

// Gate is the egress gate, the only path by which requests reach a provider; see doc.EgressRequest.
type Gate interface {
	Send(ctx context.Context, s doc.EgressRequest, r *http.Request) (resp *http.Response, done func(doc.EgressOutcome) (doc.Cost, error), err error)
}

// Client sends requests to language models. It is safe for concurrent use.
type Client struct {
	// The exported fields may be set before the first request.

	Pacer *pace.Pacer
	// OnAttempt, if not nil, is called before each attempt. Its result is called when the attempt has ended.
	OnAttempt  func(doc.Provider) (done func(succeeded bool))
	OnThrottle func() // if not nil, is called before a request waits for the provider's rate limit

	gate  Gate
	state setting.Store // nil: outages are not shared
	log   *slog.Logger

	mu        sync.Mutex
	histories map[string]*history // by OutageKey
	facts     serverFacts
}

// New returns a Client that sends LLM requests through gate and records provider outages in state. If state is nil, the
// Client tracks them in memory.
func New(gate Gate, state setting.Store, log *slog.Logger) *Client {
	return &Client{Pacer: pace.New(nil), gate: gate, state: state, log: log, histories: map[string]*history{}}
}

// maxSends is the maximum number of attempts per request. Each attempt may be billed.
const maxSends = 2

// Send sends q to the provider's model and returns the response. Errors are *doc.Error with a user-facing reason:
// Forbidden if the gate blocked the request, Unavailable if the provider did not respond, Invalid if the response
// is unusable. A truncated response comes with an error of doc.DetailCloudTruncated. Send waits for the
// model's rate limits, applies its timeout, and retries where that may help. VerdictOf classifies its errors.
func (c *Client) Send(ctx context.Context, p doc.Provider, q doc.LLMRequest) (doc.LLMResponse, error) {
	caller := pace.CallerOf(ctx)
	if caller.IsQueued { // the queue repeats the request, and the leader the sample
		return c.send(ctx, p, q)
	}
	c.Recheck(ctx, p, false)
	response, err := c.send(ctx, p, q)
	if VerdictOf(err) != Throttled || doc.CodeOf(err) == doc.TooLarge {
		return response, err
	}
	if c.OnThrottle != nil {
		c.OnThrottle()
	}
	if pause := RetryAfter(err); pause > maxLocalPause || !waitBeforeSending(ctx, pause) {
		return response, err
	}
	caller.WasThrottled = true
	return c.send(pace.WithCaller(ctx, caller), p, q)
}

func (c *Client) send(ctx context.Context, p doc.Provider, q doc.LLMRequest) (doc.LLMResponse, error) {
	if err := c.checkAvailable(p); err != nil {
		return doc.LLMResponse{}, err
	}
	response, f := c.sendWithRetry(ctx, p, q, c.sendPaced, true)
	if f == nil {
		c.recordAnswer(ctx, p, q)
		return response, nil
	}
	err := f.err
	switch {
	case f.cause == nil: // not sent, or to be divided
	case q.Recoverable && (f.is(causeTruncates) || f.is(causeContext)): // the caller asks for less
	case f.is(causeContext):
		c.recordDocumentFault(ctx, p, q, f)
	default:
		err = c.attribute(ctx, p, q, f)
		c.log.Warn("LLM request failed", "provider", p.Name, "document", q.Sending.Document, "reason", f.err.Message)
	}
	if err.Detail == doc.DetailCloudTruncated {
		response.Truncated = true
		return response, err
	}
	return doc.LLMResponse{Cost: response.Cost}, err
}

// Test sends a test request that belongs to no document, without a permit and also during an outage. The outcome ends
// or starts an outage. A response that does not match the schema is returned unchanged.
func (c *Client) Test(ctx context.Context, p doc.Provider, q doc.LLMRequest) (doc.LLMResponse, error) {
	response, f := c.sendWithRetry(ctx, p, q, c.sendObserved, true)
	if _, hasOutage := c.CurrentOutage(p); f == nil && hasOutage {
		c.ClearOutage(ctx, p)
	}
	if f == nil || f.is(causeFormat) && response.Text != "" {
		return response, nil
	}
	if blamesProvider(f, nil) && !f.rejected { // a test may ask for more than the sample does
		c.recordOutage(ctx, p, f.cause)
	}
	return doc.LLMResponse{Cost: response.Cost}, f.testError()
}

// Reasons reports whether a response has shown that the model of p reasons.
func (c *Client) Reasons(p doc.Provider) bool { return c.historyOf(p).currentTuning().room > 0 }

// attemptFunc makes one attempt at a request.
type attemptFunc func(context.Context, doc.Provider, doc.LLMRequest, tuning) (doc.LLMResponse, *fault)

// sendWithRetry sends q, and once more if another tuning may help or, with mayRepeat, after a transient failure. The
// returned cost covers all attempts.
func (c *Client) sendWithRetry(
	ctx context.Context, p doc.Provider, q doc.LLMRequest, send attemptFunc, mayRepeat bool,
) (doc.LLMResponse, *fault) {
	isRepeated := false
	q.Sending.Provider, q.Sending.Model = p.Name, p.Model
	var spent doc.Cost
	t := c.historyOf(p).currentTuning()
	for q.Sending.Attempt = 1; ; q.Sending.Attempt++ {
		response, f := send(ctx, p, q, t)
		spent.TokensIn += response.Cost.TokensIn
		spent.TokensOut += response.Cost.TokensOut
		spent.Micros += response.Cost.Micros
		response.Cost = spent
		if c.retune(p, &t, f) && q.Sending.Attempt < maxSends {
			continue
		}
		if f == nil {
			if isRepeated {
				c.historyOf(p).markUnstable()
			}
			return response, nil
		}
		wasPaced := f.isThrottled() && !isTest(q)
		isRepeated = mayRepeat && f.retryable && !f.timedOut && !wasPaced && f.pause <= maxLocalPause
		if !isRepeated || q.Sending.Attempt == maxSends || !waitBeforeSending(ctx, cmp.Or(f.pause, time.Second)) {
			return response, f
		}
	}
}

// retune changes t after the failure f, and reports whether the request may succeed with that change.
func (c *Client) retune(p doc.Provider, t *tuning, f *fault) bool {
	switch {
	case f.is(causeReasons):
		outage, _ := c.CurrentOutage(p)
		isFailing := outage.Advisory && outage.Cause.Code == causeReasons // then more room would only cost more
		room := t.reasoningRoom(p)
		t.room = min(max(4*room, minRetryRoom), maxRetryRoom)
		return t.room > room && !isFailing
	case f != nil && f.status == http.StatusBadRequest && p.LAN && !p.Abilities.Reasoning && f.err.Code != doc.TooLarge:
		t.omitEffort = !t.omitEffort // some servers reject the reasoning effort parameter or its value
		c.historyOf(p).tune(func(kept *tuning) { kept.omitEffort = t.omitEffort })
		return t.omitEffort
	}
	return false
}

// gatedRequest is the HTTP client for one attempt. It sends through the gate and captures the status, headers and
// gate error, which the client library does not expose.
type gatedRequest struct {
	gate    Gate
	request doc.LLMRequest
	// done reports the outcome to the gate and returns the request's cost.
	done    func(doc.EgressOutcome) (doc.Cost, error)
	status  int
	header  http.Header
	refused error        // the error returned by the gate
	key     string       // the API key that was sent
	body    bytes.Buffer // of the response, as far as the client library has read it

	extraParameters string // see addParameters
}

// Do implements openai.HTTPDoer.
func (f *gatedRequest) Do(r *http.Request) (*http.Response, error) {
	if f.extraParameters != "" {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			return nil, err
		}
		body = addParameters(body, f.extraParameters)
		r.Body, r.GetBody, r.ContentLength = io.NopCloser(bytes.NewReader(body)), nil, int64(len(body))
	}
	resp, done, err := f.gate.Send(r.Context(), f.request.Sending, r)
	if err != nil {
		f.refused = err
		return nil, err
	}
	f.done, f.status, f.header = done, resp.StatusCode, resp.Header
	f.key = sentKey(resp)
	resp.Body = struct {
		io.Reader
		io.Closer
	}{io.TeeReader(resp.Body, &f.body), resp.Body}
	return resp, nil
}

// sendOnce makes one attempt at the LLM request q and reports its outcome to the egress gate. The fault is nil on
// success.
func (c *Client) sendOnce(ctx context.Context, p doc.Provider, q doc.LLMRequest, t tuning) (doc.LLMResponse, *fault) {
	f := &gatedRequest{gate: c.gate, request: q, extraParameters: t.extraParameters(q.Schema)}
	cfg := openai.DefaultConfig("") // the gate adds the key
	cfg.BaseURL, cfg.HTTPClient = p.URL, f
	resp, err := openai.NewClientWithConfig(cfg).CreateChatCompletion(ctx, buildChatRequest(p, q, t))
	out := doc.LLMResponse{Cost: usedTokens(resp.Usage)}
	failure := f.classifyError(ctx, p, err)
	finish := ""
	if failure == nil {
		c.facts.update(p, func(facts *modelFacts) { facts.servedModel = resp.Model })
		if len(resp.Choices) > 0 {
			finish = string(resp.Choices[0].FinishReason)
			addReasoning(&resp.Choices[0].Message, f.body.Bytes())
		}
		out.Text, failure = extractJSON(p, resp, q.Schema, t.reasoningRoom(p))
		_, reasoning := responseText(resp)
		if t.room > 0 { // the model is known to reason, but some servers do not report how much
			reasoning = max(reasoning, out.Cost.TokensOut-len(out.Text))
		}
		if failure == nil { // other documents may need several times as much
			c.historyOf(p).tune(func(kept *tuning) { kept.room = max(kept.room, min(3*reasoning, maxRetryRoom)) })
		}
		isCut := failure != nil && failure.err.Detail == doc.DetailCloudTruncated
		if c.wasPromptTruncated(ctx, p, q, t, resp) || isCut && hasFilledWindow(p, q, resp.Usage) {
			failure = contextOverflowFault(p)
		}
	}
	if f.done == nil {
		return out, failure
	}
	outcome := doc.EgressOutcome{Status: f.status, Finish: finish, Cost: out.Cost}
	if failure != nil {
		outcome.Error, outcome.Rejected = failure.err.Message, failure.unbilled
		if !isTest(q) { // no entry of the egress log can be erased
			outcome.Error = strings.Replace(outcome.Error, failure.quote, "", 1)
		}
	}
	cost, err := f.done(outcome)
	if err != nil {
		c.log.Error("cannot write LLM request outcome to the egress log", "provider", p.Name, "document", q.Sending.Document, "error", err)
	}
	out.Cost.Micros = cost.Micros
	return out, failure
}

// waitBeforeSending sleeps for d plus random jitter, so that requests do not coincide. It returns false if ctx ends,
// or if the wait would leave less than a third of the time for the request, which is charged even if it is cut off.
func waitBeforeSending(ctx context.Context, d time.Duration) bool {
	d += time.Duration(rand.Int64N(int64(d)/4 + int64(100*time.Millisecond)))
	if deadline, ok := ctx.Deadline(); ok && time.Until(deadline)*2/3 <= d {
		return false
	}
	return background.Sleep(ctx, d)
}

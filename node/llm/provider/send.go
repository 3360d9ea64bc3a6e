package provider

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/internal/pace"
)

const (
	// maxThrottles is the number of 429 responses after which a request returns to its caller.
	maxThrottles = 10
	// tokensPerTimeout is the length of a response for which a provider's timeout is meant. Longer ones get more time.
	tokensPerTimeout = 6000
	// maxQueuedOnServer bounds the timeout's allowance for the requests that a server on the LAN may process first.
	maxQueuedOnServer = 4

	bytesPerToken  = 4
	tokensPerImage = 1000
)

// Delay classifies a failure that may end by itself.
type Delay int

// The kinds of Delay.
const (
	NoDelay   Delay = iota // the request succeeded, or repeating it would not help
	Paused                 // the request was not sent, because the model is down
	Throttled              // the provider's rate limit rejected the request, which costs nothing
	Failed                 // the request was sent and may have been billed
)

// delayError is the cause of an error that DelayOf recognises. Its text is that of the error, which then shows it once.
type delayError struct {
	delay   Delay
	message string
}

func (e delayError) Error() string { return e.message }

// DelayOf classifies an error of Client.Send.
func DelayOf(err error) Delay {
	var e delayError
	if errors.As(err, &e) {
		return e.delay
	}
	return NoDelay
}

// withDelay returns a copy of err that DelayOf classifies as d.
func withDelay(err doc.Error, d Delay) *doc.Error {
	err.Err = delayError{d, err.Message}
	return &err
}

// isThrottled reports whether f is a rate limit that passes with time.
func (f *fault) isThrottled() bool { return f.is(causeBusy) && f.counts }

// sendError returns the error with which Client.Send reports f.
func (f *fault) sendError() *doc.Error {
	switch {
	case f.isThrottled():
		return withDelay(*f.err, Throttled)
	case f.counts:
		return withDelay(*f.err, Failed)
	}
	return f.err
}

// IsRateLimit reports whether the provider is rate-limiting requests.
func (o Outage) IsRateLimit() bool { return o.Cause.Code == causeBusy }

// The codes of the outage causes that end without an administrator.
const causeBusy = "model_busy"

var transientCauses = []string{causeBusy, "model_away", "model_failed", "model_slow"}

// IsTransient reports whether the outage may end without an administrator.
func (o Outage) IsTransient() bool { return slices.Contains(transientCauses, o.Cause.Code) }

// HoldsQueue reports whether queued requests wait for the end of the outage. Each attempt during an outage may be
// billed, so a test request finds that end instead.
func (o Outage) HoldsQueue(now time.Time) bool {
	return now.Before(o.Until) || o.IsTransient() && !o.IsRateLimit()
}

// checkAvailable returns an error if no request is to be sent to the model of p now. mayProbe allows the circuit
// breaker to let the request through as its probe.
func (c *Client) checkAvailable(ctx context.Context, p doc.Provider, mayProbe bool) *doc.Error {
	now := time.Now()
	outage, hasOutage := c.CurrentOutage(p)
	switch {
	case now.Before(outage.Until), pace.CallerOf(ctx).IsQueued && outage.HoldsQueue(now):
	case !mayProbe, c.breakerOf(p).allowRequest(hasOutage, now):
		return nil
	}
	paused := doc.Errorf(doc.Unavailable, "requests to the provider are paused: %s", outage.Cause.Why)
	if paused.Detail = doc.DetailCloudAway; outage.IsTransient() {
		return withDelay(*paused, Paused)
	}
	return paused
}

// sendPaced makes one attempt at q as soon as the pacer permits it, and repeats it while the provider's rate limit
// rejects it. The timeout starts with each permit.
func (c *Client) sendPaced(ctx context.Context, p doc.Provider, q doc.LLMRequest, t tuning) (doc.LLMResponse, *fault) {
	model := pace.Model{Key: OutageKey(p), Limits: p.RateLimits, LAN: p.LAN}
	tokens := (len(q.System)+len(q.User)+len(q.Schema))/bytesPerToken + len(q.Pictures)*tokensPerImage + q.Longest
	for throttles := 1; ; throttles++ {
		permit, err := c.Pacer.Acquire(ctx, model, tokens)
		if err != nil {
			return doc.LLMResponse{}, &fault{err: &doc.Error{Code: doc.Unavailable, Detail: doc.DetailCloudAway, Message: "the LLM request was cancelled"}}
		}
		if paused := c.checkAvailable(ctx, p, false); paused != nil { // an outage began during the wait
			permit.Release(pace.Outcome{})
			return doc.LLMResponse{}, &fault{err: paused}
		}
		timeout := p.RequestTimeout() * time.Duration(1+q.Longest/tokensPerTimeout)
		if p.LAN {
			timeout *= time.Duration(min(max(permit.Concurrent, 1), maxQueuedOnServer))
		}
		limited, cancel := context.WithTimeout(ctx, timeout)
		response, f := c.sendObserved(limited, p, q, t)
		cancel()
		permit.Release(outcomeOf(response, f))
		if !f.isThrottled() || f.pause > maxLocalPause || throttles == maxThrottles {
			return response, f
		}
		if c.OnThrottle != nil {
			c.OnThrottle()
		}
	}
}

// sendObserved is sendWithFallback with a call of Client.OnAttempt.
func (c *Client) sendObserved(ctx context.Context, p doc.Provider, q doc.LLMRequest, t tuning) (doc.LLMResponse, *fault) {
	done := func(bool) {}
	if c.OnAttempt != nil {
		done = c.OnAttempt(p)
	}
	began := time.Now()
	response, f := c.sendWithFallback(ctx, p, q, t)
	done(f == nil)
	c.breakerOf(p).recordAttempt(f, began)
	return response, f
}

// outcomeOf describes an attempt to the pacer.
func outcomeOf(response doc.LLMResponse, f *fault) pace.Outcome {
	o := pace.Outcome{Result: pace.Failed, TokensIn: response.Cost.TokensIn, TokensOut: response.Cost.TokensOut}
	switch {
	case f == nil || o.TokensOut > 0:
		o.Result = pace.Answered
		return o
	case f.err.Code == doc.Forbidden:
		o.Result = pace.NotSent
	case f.pause > maxLocalPause: // the outage holds the requests, so that an administrator can end it
		return o
	case f.isThrottled():
		o.Result = pace.Throttled
	case f.timedOut, f.status == http.StatusServiceUnavailable:
		o.Result = pace.Overloaded
	}
	o.Pause = f.pause
	return o
}

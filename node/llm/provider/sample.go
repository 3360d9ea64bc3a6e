package provider

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/modelstatus"
	"github.com/recto-edge/recto/node/llm/internal/sample"
)

// Neither the status nor the wording of an error shows whether the provider or the document has caused it. The sample
// request, which contains no document data, does. It also finds the end of an outage.

// The interval between the samples of an outage is a share of its duration, within bounds.
const (
	minRecheckInterval = 5 * time.Second
	maxRecheckInterval = 5 * time.Minute
	recheckDivisor     = 10
)

// sampleResult is the outcome of a sample request.
type sampleResult struct {
	began, ended time.Time
	fault        *fault // nil: the model has answered
}

// sample returns the fault of a sample request that began after the given time, or nil if the model has answered.
// Requests that fail together share one sample.
func (c *Client) sample(ctx context.Context, p doc.Provider, after time.Time) *fault {
	h := c.historyOf(p)
	select {
	case h.sampling <- struct{}{}:
	case <-ctx.Done():
		return cancelledFault()
	}
	defer func() { <-h.sampling }()
	last := h.lastSample
	hasFailedSince := last.fault != nil && last.ended.After(after)
	if last.began.After(after) || hasFailedSince {
		return last.fault
	}
	return c.sendSample(ctx, p)
}

// sendSample sends the sample request. The caller holds history.sampling.
func (c *Client) sendSample(ctx context.Context, p doc.Provider) *fault {
	h, began := c.historyOf(p), time.Now()
	limited, cancel := context.WithTimeout(ctx, p.RequestTimeout())
	defer cancel()
	_, f := c.sendWithRetry(limited, p, sample.Short.Request(), c.sendObserved, false)
	if f != nil && ctx.Err() != nil {
		return cancelledFault()
	}
	if f != nil && f.cause != nil && !f.isThrottled() {
		h.markUnstable()
	}
	h.lastSample = sampleResult{began, time.Now(), f}
	return f
}

// attribute returns the error for f, the failure of q, after the sample request has shown who is at fault.
func (c *Client) attribute(ctx context.Context, p doc.Provider, q doc.LLMRequest, f *fault) *doc.Error {
	if paused := c.checkAvailable(p); paused != nil {
		return modelstatus.Failed(*paused, modelstatus.CauseOf(paused))
	}
	control := f.sample
	if !f.isThrottled() { // sendPaced has sent that sample
		control = c.sample(ctx, p, time.Now())
	}
	switch {
	case control != nil && ctx.Err() != nil:
		return withVerdict(*f.err, Paused)
	case control != nil && control.err.Code == doc.Forbidden:
		return control.err
	case blamesProvider(control, f.cause):
		c.recordOutage(ctx, p, control.cause)
		err := outageError(control.err.Message, Outage{Cause: *control.cause}, control.err.Err)
		return modelstatus.Failed(*err, documentCause(control.cause))
	}
	c.recordDocumentFault(ctx, p, q, f)
	err := modelstatus.Failed(*withVerdict(*f.err, f.verdict()), documentCause(f.cause))
	if f.pause > 0 {
		err.Until = new(time.Now().Add(f.pause))
	}
	if c.shouldDivide(ctx, p, q, f) {
		err.Code = doc.TooLarge
	}
	return err
}

// blamesProvider reports whether control, the fault of a sample or nil, shows that the provider is responsible for a
// failure with the given cause. An unusable response to the sample explains only other unusable responses.
func blamesProvider(control *fault, cause *doc.Cause) bool {
	return control != nil && control.cause != nil && (!isUnusable(control.cause) || isUnusable(cause))
}

// Diagnose starts an outage if the model of p fails the sample request. Call it after a failure of the batch API. It
// sends at most one sample in maxRecheckInterval.
func (c *Client) Diagnose(ctx context.Context, p doc.Provider) {
	h := c.historyOf(p)
	select {
	case h.sampling <- struct{}{}:
	default:
		return
	}
	defer func() { <-h.sampling }()
	if !p.On || time.Since(h.lastSample.ended) < maxRecheckInterval {
		return
	}
	if f := c.sendSample(ctx, p); f != nil && f.cause != nil && !isUnusable(f.cause) {
		c.recordOutage(ctx, p, f.cause)
	}
}

// Recheck repeats the sample request if the model of p has an outage, and ends the outage if the model answers. Unless
// force is set, it does nothing before the next sample is due.
func (c *Client) Recheck(ctx context.Context, p doc.Provider, force bool) {
	outage, isDown := c.BlockingOutage(p)
	if !isDown {
		return
	}
	h := c.historyOf(p)
	select {
	case h.sampling <- struct{}{}:
	default:
		return
	}
	defer func() { <-h.sampling }()
	interval := min(max(time.Since(outage.Since)/recheckDivisor, minRecheckInterval), maxRecheckInterval)
	if last := h.lastSample.fault; last != nil && last.pause <= maxLocalPause {
		interval = max(interval, last.pause)
	}
	if !force && time.Since(h.lastSample.ended) < interval {
		return
	}
	f := c.sendSample(ctx, p)
	_, isDown = c.BlockingOutage(p)
	switch {
	case !isDown, ctx.Err() != nil, f != nil && VerdictOf(f.err) == Paused:
	case blamesProvider(f, &outage.Cause):
		c.recordOutage(ctx, p, f.cause)
	default: // if the gate refuses the sample, the documents meet and report that refusal
		c.ClearOutage(ctx, p)
		c.log.Info("LLM provider's outage has ended", "provider", p.Name)
	}
}

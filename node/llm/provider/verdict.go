package provider

import (
	"errors"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/budget"
)

// Verdict states whether the provider or the document caused a failure, and whether to repeat the request.
type Verdict int

// The verdicts. With the last four, the model has answered the sample request. One such failure proves nothing against
// the document, because the provider may have recovered in between.
const (
	Final     Verdict = iota // repeating the request would not help
	Paused                   // the model is unavailable for a reason that usually ends by itself
	Blocked                  // the provider or the gate refuses requests, probably until an administrator acts
	Throttled                // the provider's rate limit has rejected the request
	Failed                   // the request has ended in a server error, a timeout or a broken connection
	Rejected                 // the provider has refused the request
	Unusable                 // the response was billed, but is not an answer
)

// verdictError is the cause of an error that VerdictOf recognises. Its text is that of the error, which then shows it once.
type verdictError struct {
	verdict Verdict
	message string
	cause   error
}

func (e verdictError) Error() string { return e.message }
func (e verdictError) Unwrap() error { return e.cause }

// VerdictOf classifies an error of Client.Send.
func VerdictOf(err error) Verdict {
	var e verdictError
	switch {
	case errors.As(err, &e):
		return e.verdict
	case errors.Is(err, budget.ErrReserved):
		return Paused
	case doc.CodeOf(err) == doc.Forbidden:
		return Blocked
	}
	return Final
}

// withVerdict returns a copy of err that VerdictOf classifies as v.
func withVerdict(err doc.Error, v Verdict) *doc.Error {
	err.Err = verdictError{v, err.Message, err.Err}
	return &err
}

// verdict returns the verdict on f if the model answers the sample request.
func (f *fault) verdict() Verdict {
	switch {
	case f.isThrottled():
		return Throttled
	case f.retryable:
		return Failed
	case isUnusable(f.cause) && !f.unbilled:
		return Unusable
	}
	return Rejected
}

// outageError returns the error of a request that the outage o has stopped.
func outageError(message string, o Outage, cause error) *doc.Error {
	err := doc.Error{Code: doc.Unavailable, Detail: doc.DetailCloudAway, Message: message, Err: cause}
	if o.IsTransient() {
		return withVerdict(err, Paused)
	}
	return withVerdict(err, Blocked)
}

// RetryAfter returns how long it is until the request that has failed with err may be sent, or 0 if that is unknown.
func RetryAfter(err error) time.Duration {
	var e *doc.Error
	if errors.As(err, &e) && e.Until != nil {
		return max(0, time.Until(*e.Until))
	}
	return 0
}

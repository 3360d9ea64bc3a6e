package provider

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"sync"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// Outage records why a provider's model is currently unusable, and since when.
type Outage struct {
	Since time.Time `json:"since"`
	Cause doc.Cause `json:"cause"`
	// Until is the time before which the provider has requested, with Retry-After, that no requests be sent.
	Until time.Time `json:"until,omitzero"`
}

// outageKind is the shared state kind under which outages are stored, so that all nodes see a model in the same state.
const outageKind = "model-trouble"

// OutageKey returns the key of a provider's model in the shared state. The key changes with the URL or model name,
// so a reconfigured provider starts without an outage.
func OutageKey(p doc.Provider) string {
	sum := sha256.Sum256([]byte(p.URL + "\n" + p.Model))
	return p.Name + "-" + hex.EncodeToString(sum[:4])
}

// Parameters of the circuit breaker.
const (
	maxFailures         = 3 // consecutive failures that open the breaker
	breakerCooldown     = 30 * time.Second
	breakerLongCooldown = 5 * time.Minute // for failures that an administrator must fix
	// maxLocalPause is the longest Retry-After for which a request waits. A longer one is an outage.
	maxLocalPause = 2 * time.Minute
)

// breaker is a circuit breaker that blocks requests to a failing provider, apart from an occasional probe. It
// follows the recorded outage: clearing the outage closes the breaker on all nodes.
type breaker struct {
	mu           sync.Mutex
	fails        int       // consecutive attempts without a usable connection
	badResponses int       // consecutive unusable responses
	until        time.Time // open until this time; zero if closed
	lastResponse time.Time // when the last usable response arrived
	isAnswering  bool      // a usable response arrived during the last attempt that timed out
	tuning       tuning

	outage atomic.Pointer[Outage] // of a Client without shared state
}

// allowRequest reports whether the circuit breaker lets a request through. Without a recorded outage, it stops
// blocking. After each cooldown period one request is let through as a probe. Blocking then continues for another
// period unless the probe succeeds.
func (b *breaker) allowRequest(hasOutage bool, now time.Time) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !hasOutage {
		b.until = time.Time{}
	}
	if b.until.IsZero() {
		return true
	}
	if now.Before(b.until) {
		return false
	}
	b.until = now.Add(breakerCooldown)
	return true
}

// recordAttempt notes whether the model answered other requests while one timed out, which is then no outage.
func (b *breaker) recordAttempt(f *fault, began time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if f == nil {
		b.lastResponse = time.Now()
	} else if f.timedOut {
		b.isAnswering = b.lastResponse.After(began)
	}
}

// currentTuning returns what earlier responses have shown about the model.
func (b *breaker) currentTuning() tuning {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.tuning
}

// tune changes the tuning for later requests.
func (b *breaker) tune(change func(*tuning)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	change(&b.tuning)
}

// recordResult updates the circuit breaker after an attempt to send an LLM request. f is the failure, or nil on
// success. outage is true if the model should now be recorded as unusable. healthy is true if the attempt shows
// that the model works. Both are false if the attempt proves neither.
func (b *breaker) recordResult(f *fault, now time.Time) (outage, healthy bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case f == nil || f.cause == nil && (f.err.Code == doc.Invalid || f.err.Code == doc.TooLarge): // the model is reachable
		b.fails, b.badResponses, b.until = 0, 0, time.Time{}
		return false, true
	case f.needsAdmin:
		b.until = now.Add(breakerLongCooldown)
		return true, false
	case f.pause > maxLocalPause: // Outage.Until blocks the requests
		return true, false
	case f.isThrottled(): // a test, or a request that has been rejected many times. Only the pacer holds others back.
		return true, false
	case f.counts:
		if b.fails++; b.fails >= maxFailures {
			b.until = now.Add(breakerCooldown)
		}
		return b.fails >= maxSends || f.timedOut && !b.isAnswering, false
	case f.cause != nil: // the cause may lie in one caller's requests, so it is reported, but blocks no others
		b.badResponses++
		return b.badResponses >= maxFailures, false
	}
	return false, false // blocked by the gate, or cancelled
}

// updateHealth records the result of one request to the model of provider p. f is the failure, or nil on success.
// It updates the model's circuit breaker, and records or clears the model's outage. began is when the request began.
func (c *Client) updateHealth(ctx context.Context, p doc.Provider, f *fault, began time.Time) {
	now := time.Now()
	isOutage, healthy := c.breakerOf(p).recordResult(f, now)
	recorded, hasOutage := c.CurrentOutage(p)
	switch {
	case healthy && hasOutage && !now.Before(recorded.Until) && !wasInFlight(recorded, began, now):
		c.ClearOutage(context.WithoutCancel(ctx), p)
		c.log.Info("LLM provider recovered", "provider", p.Name)
	case isOutage && (!hasOutage || recorded.Cause.Code != f.cause.Code || f.pause > maxLocalPause):
		t := Outage{Since: now.UTC().Truncate(time.Second), Cause: *f.cause, Until: recorded.Until}
		if until := now.UTC().Add(f.pause); f.pause > maxLocalPause && until.After(t.Until) {
			t.Until = until
		}
		if hasOutage {
			t.Since = recorded.Since // the outage has been continuous
		}
		c.storeOutage(context.WithoutCancel(ctx), p, &t)
	}
}

// wasInFlight reports whether a request began before an outage that holds the queue, so that its success proves nothing.
func wasInFlight(o Outage, began, now time.Time) bool {
	return o.HoldsQueue(now) && began.Before(o.Since) && o.Since.Before(now) // the other node's clock may be ahead
}

// CurrentOutage returns the recorded outage of a provider's model, or false if there is none.
func (c *Client) CurrentOutage(p doc.Provider) (Outage, bool) {
	if c.state != nil {
		return SharedOutage(c.state, p).Lookup()
	}
	if outage := c.breakerOf(p).outage.Load(); outage != nil {
		return *outage, true
	}
	return Outage{}, false
}

// SharedOutage returns the entry in state that records why the model of p is unusable.
func SharedOutage(state setting.Store, p doc.Provider) setting.Setting[Outage] {
	return setting.New[Outage](state, outageKind, OutageKey(p))
}

// ClearOutage clears the recorded outage of a provider's model, which also closes its circuit breaker. Call it
// after the problem has been fixed.
func (c *Client) ClearOutage(ctx context.Context, p doc.Provider) { c.storeOutage(ctx, p, nil) }

const outageWriteTimeout = 5 * time.Second

// storeOutage records the outage of a model, or clears it if outage is nil. A failed write is only logged, because the
// next request detects the outage again.
func (c *Client) storeOutage(ctx context.Context, p doc.Provider, outage *Outage) {
	ctx, cancel := context.WithTimeout(ctx, outageWriteTimeout)
	defer cancel()
	var err error
	switch {
	case c.state == nil:
		c.breakerOf(p).outage.Store(outage)
	case outage == nil:
		err = SharedOutage(c.state, p).Delete(ctx)
	default:
		err = SharedOutage(c.state, p).Overwrite(ctx, *outage)
	}
	if err != nil {
		c.log.Info("cannot share model outage with other nodes", "error", err)
	}
}

package service

import (
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/provider"
)

// A hung model returns no error, and request timeouts are long. Each node therefore times its own requests and
// reports a model as slow, before the timeout, when a request takes much longer than usual.

const (
	minSlowThreshold = 6 * time.Second // a request is never reported as slow sooner
	slowFactor       = 3               // multiple of the usual latency
	// slowServerLatency is the latency from which a local server probably runs on a CPU. Its latency then depends
	// too much on the document and on the machine's load to predict, so only the timeout applies.
	slowServerLatency = 3 * time.Second
)

// timedClient wraps a provider.Client and records the latency of each LLM request.
type timedClient struct {
	*provider.Client
	latency *latencyTracker
}

// newTimedClient returns a timedClient that times the attempts of client, without their waits for a permit.
func newTimedClient(client *provider.Client) timedClient {
	t := timedClient{client, newLatencyTracker()}
	client.OnAttempt = t.latency.begin
	return t
}

// latencyTracker tracks this node's in-flight requests and the usual latency of each model.
type latencyTracker struct {
	// minThreshold is the shortest wait after which a request can count as slow.
	minThreshold time.Duration

	mu            sync.Mutex
	lastRequestID int
	inFlight      map[string]map[int]time.Time // start times of in-flight requests, by model and request ID
	usual         map[string]time.Duration     // decaying maximum of recent latencies, by model
}

func newLatencyTracker() *latencyTracker {
	return &latencyTracker{minThreshold: minSlowThreshold, inFlight: map[string]map[int]time.Time{}, usual: map[string]time.Duration{}}
}

// begin tracks an in-flight LLM request to p until done is called. A success updates the model's usual latency.
func (a *latencyTracker) begin(p doc.Provider) (done func(succeeded bool)) {
	model, began := provider.OutageKey(p), time.Now()
	a.mu.Lock()
	a.lastRequestID++
	n := a.lastRequestID
	if a.inFlight[model] == nil {
		a.inFlight[model] = map[int]time.Time{}
	}
	a.inFlight[model][n] = began
	a.mu.Unlock()
	return func(succeeded bool) {
		a.mu.Lock()
		defer a.mu.Unlock()
		delete(a.inFlight[model], n)
		if succeeded {
			a.usual[model] = max(time.Since(began), a.usual[model]*9/10) // old peaks decay
		}
	}
}

// usualLatency returns the recent latency of the model of p, or 0 if the model has not responded yet.
func (a *latencyTracker) usualLatency(p doc.Provider) time.Duration {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.usual[provider.OutageKey(p)]
}

// slowSince reports whether a request to the model of p is taking much longer than usual, and returns the start
// time of the oldest such request.
func (a *latencyTracker) slowSince(p doc.Provider) (since time.Time, slow bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	model := provider.OutageKey(p)
	threshold := max(a.minThreshold, slowFactor*a.usual[model])
	if p.LAN && (a.usual[model] == 0 || a.usual[model] > slowServerLatency) {
		threshold = p.RequestTimeout()
	}
	if p.Confirms { // the latency of whole pages depends on their tables and images
		threshold = max(threshold, p.RequestTimeout()/2)
	}
	for _, began := range a.inFlight[model] {
		if time.Since(began) > threshold && (!slow || began.Before(since)) {
			since, slow = began.UTC().Truncate(time.Second), true
		}
	}
	return since, slow
}

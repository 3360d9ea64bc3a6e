package llmtest

import (
	"bytes"
	"io"
	"math"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/sys/background"
)

// Capacity describes how fast a Limited server is. The zero value answers every request at once.
type Capacity struct {
	Latency time.Duration // of each completion
	// Requests is the number of completions that may start within any Window. Further ones get status 429 with the
	// exact Retry-After. Zero means no limit.
	Requests int
	Window   time.Duration
	Status   int // if not zero, every request fails with this status
	// RetryAfter is the header that comes with Status, in seconds.
	RetryAfter string
}

// Usage counts the completions that a Limited server has received.
type Usage struct {
	Billed    int // admitted, even if the client did not wait for the response
	Throttled int
	Failed    int
	Peak      int // the most that ran at once
}

// Limited adds latency, a rate limit and outages to a Server. It is an http.Handler and is safe for concurrent use.
type Limited struct {
	next http.Handler

	mu       sync.Mutex
	capacity Capacity
	usage    Usage
	running  int
	admitted []time.Time // within the window
}

// NewLimited returns a handler that passes requests on to next, with the given capacity.
func NewLimited(next http.Handler, c Capacity) *Limited { return &Limited{next: next, capacity: c} }

// SetCapacity changes the capacity for further requests.
func (l *Limited) SetCapacity(c Capacity) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.capacity = c
}

// Usage returns the counts so far.
func (l *Limited) Usage() Usage {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.usage
}

// ServeHTTP implements http.Handler.
func (l *Limited) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBody))
	if err != nil {
		return // the client has disconnected
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	latency, ok := l.admit(w, r.Method == http.MethodPost)
	if !ok {
		return
	}
	isAwaited := background.Sleep(r.Context(), latency)
	l.mu.Lock()
	l.running--
	l.mu.Unlock()
	if isAwaited {
		l.next.ServeHTTP(w, r)
	}
}

// admit counts a request and returns its latency, or writes the response that rejects it.
func (l *Limited) admit(w http.ResponseWriter, isCompletion bool) (latency time.Duration, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	c := l.capacity
	l.admitted = slices.DeleteFunc(l.admitted, func(at time.Time) bool { return time.Since(at) >= c.Window })
	switch {
	case c.Status != 0:
		l.usage.Failed++
		w.Header().Set("Retry-After", c.RetryAfter)
		writeAPIError(w, c.Status, "server_error", "", "The request could not be served.")
		return 0, false
	case !isCompletion:
		l.running++
		return 0, true
	case c.Requests > 0 && len(l.admitted) >= c.Requests:
		l.usage.Throttled++
		w.Header().Set("Retry-After", strconv.Itoa(int(math.Ceil(time.Until(l.admitted[0].Add(c.Window)).Seconds()))))
		writeAPIError(w, http.StatusTooManyRequests, "requests", "rate_limit_exceeded", "Rate limit reached for requests.")
		return 0, false
	}
	l.admitted = append(l.admitted, time.Now())
	l.running++
	l.usage.Billed, l.usage.Peak = l.usage.Billed+1, max(l.usage.Peak, l.running)
	return c.Latency, true
}

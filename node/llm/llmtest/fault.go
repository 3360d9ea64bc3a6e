package llmtest

import (
	"encoding/binary"
	"hash/fnv"
	"maps"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"
)

// Fault is a simulated failure of an LLM request.
type Fault string

// The faults that can be injected.
const (
	None     Fault = ""
	Busy     Fault = "busy"     // 429 with Retry-After
	NoQuota  Fault = "no-quota" // 429: the account's quota is exhausted
	NoKey    Fault = "no-key"   // 401: invalid API key
	Broken   Fault = "broken"   // 500
	Overload Fault = "overload" // 503
	Reset    Fault = "reset"    // the connection is reset
	Hang     Fault = "hang"     // no response is ever sent
	Trickle  Fault = "trickle"  // the response is sent one byte at a time
	HTML     Fault = "html"     // a proxy's HTML page, with status 200
	Empty    Fault = "empty"    // {} with status 200
	Cut      Fault = "cut"      // truncated response, with finish_reason length
	Refusal  Fault = "refusal"  // the model refuses to answer
	Filter   Fault = "filter"   // 400: blocked by the provider's content filter
	Schema   Fault = "schema"   // the response does not match the requested schema
)

// Faults returns all faults except None.
func Faults() []Fault {
	return []Fault{Busy, NoQuota, NoKey, Broken, Overload, Reset, Hang, Trickle, HTML, Empty, Cut, Refusal, Filter, Schema}
}

// seededFraction returns a pseudo-random number in [0, 1) that depends only on the server's seed and on keys.
func (s *Server) seededFraction(keys ...string) float64 {
	h := fnv.New64a()
	_ = binary.Write(h, binary.LittleEndian, s.cfg.Seed) // writing to a hash never fails
	_, _ = h.Write([]byte(strings.Join(keys, "\x00")))
	x := h.Sum64()
	x ^= x >> 33 // mix, so that the last input bytes affect all bits
	x *= 0xff51afd7ed558ccd
	x ^= x >> 33
	return float64(x>>11) / (1 << 53)
}

// chooseFault returns the fault for a request: the next one queued by QueueFaults, or else one drawn at the rates
// in Config.Faults. A repeated request gets a new draw.
func (s *Server) chooseFault(body []byte) Fault {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.next) > 0 {
		f := s.next[0]
		s.next = s.next[1:]
		return f
	}
	repeats := 0
	for _, r := range s.received {
		if string(r.Body) == string(body) {
			repeats++
		}
	}
	at := s.seededFraction("fault", string(body), strings.Repeat("again", repeats))
	for _, f := range slices.Sorted(maps.Keys(s.cfg.Faults)) {
		if at -= s.cfg.Faults[f]; at < 0 {
			return f
		}
	}
	return None
}

// injectHTTPFault simulates the failure f at the HTTP level, and reports whether it has thereby ended the request.
// It writes nothing and returns false if f is None, or is a failure in the content of the model's answer.
func injectHTTPFault(w http.ResponseWriter, r *http.Request, f Fault) bool {
	switch f {
	case Busy:
		w.Header().Set("Retry-After", "1")
		writeAPIError(w, http.StatusTooManyRequests, "requests", "rate_limit_exceeded", "Rate limit reached for requests.")
	case NoQuota:
		writeAPIError(w, http.StatusTooManyRequests, "insufficient_quota", "insufficient_quota", "You exceeded your current quota, please check your plan and billing details.")
	case NoKey:
		writeAPIError(w, http.StatusUnauthorized, "invalid_request_error", "invalid_api_key", "Incorrect API key provided.")
	case Broken:
		writeAPIError(w, http.StatusInternalServerError, "server_error", "", "The server had an error while processing your request.")
	case Overload:
		writeAPIError(w, http.StatusServiceUnavailable, "server_error", "", "The engine is currently overloaded, please try again later.")
	case Filter:
		writeAPIError(w, http.StatusBadRequest, "invalid_request_error", "content_filter", "The response was filtered due to the prompt triggering the content management policy.")
	case Reset:
		resetConnection(w)
	case Hang:
		<-r.Context().Done()
	case HTML:
		w.Header().Set("Content-Type", "text/html")
		_, _ = w.Write([]byte("<!doctype html><title>Sign in</title><p>Sign in to use this network.")) // the client may have disconnected
	case Empty:
		writeJSON(w, http.StatusOK, struct{}{})
	default:
		return false
	}
	return true
}

// resetConnection aborts the connection with a TCP reset, so that the client fails at once.
func resetConnection(w http.ResponseWriter) {
	if h, ok := w.(http.Hijacker); ok {
		if c, _, err := h.Hijack(); err == nil {
			if tcp, ok := c.(*net.TCPConn); ok {
				_ = tcp.SetLinger(0) // on failure, the connection closes normally
			}
			_ = c.Close() // the connection is meant to break
			return
		}
	}
	panic(http.ErrAbortHandler)
}

// trickleResponse writes body one byte every 50 ms.
func trickleResponse(w http.ResponseWriter, r *http.Request, body []byte) {
	w.Header().Set("Content-Type", "application/json")
	ticker := time.NewTicker(50 * time.Millisecond)
	defer ticker.Stop()
	for i := range body {
		select {
		case <-r.Context().Done():
			return
		case <-ticker.C:
		}
		if _, err := w.Write(body[i : i+1]); err != nil {
			return
		}
		if f, ok := w.(http.Flusher); ok {
			f.Flush()
		}
	}
}

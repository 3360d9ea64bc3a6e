// Package retryafter parses the HTTP header Retry-After.
package retryafter

import (
	"net/http"
	"strconv"
	"time"
)

// Max limits the effect of one response.
const Max = time.Hour

// Parse returns the delay that a response with the header h requests, at most Max, or 0 if h has no valid delay.
// Retry-After holds seconds, which may have a fraction, or a date. Retry-After-Ms takes precedence.
func Parse(h http.Header, now time.Time) time.Duration {
	if ms, err := strconv.ParseFloat(h.Get("Retry-After-Ms"), 64); err == nil && ms > 0 { // OpenAI and Azure
		return time.Duration(min(ms*float64(time.Millisecond), float64(Max)))
	}
	value := h.Get("Retry-After")
	if seconds, err := strconv.ParseFloat(value, 64); err == nil && seconds > 0 {
		return time.Duration(min(seconds, Max.Seconds()) * float64(time.Second))
	}
	if at, err := http.ParseTime(value); err == nil && at.After(now) {
		return min(at.Sub(now), Max)
	}
	return 0
}

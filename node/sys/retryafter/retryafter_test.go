package retryafter

import (
	"net/http"
	"testing"
	"time"
)

var now = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

func TestParse(t *testing.T) {
	t.Parallel()
	for value, want := range map[string]time.Duration{
		"": 0, "soon": 0, "-5": 0, "NaN": 0, "120": 2 * time.Minute, "0.25": 250 * time.Millisecond, "1e300": Max, "Inf": Max,
		"Sun, 01 Mar 2026 12:00:30 GMT": 30 * time.Second, "Sun, 01 Mar 2026 11:00:00 GMT": 0, "Fri, 01 Jan 2100 00:00:00 GMT": Max,
	} {
		if got := Parse(http.Header{"Retry-After": {value}}, now); got != want {
			t.Errorf("%q: got %v, want %v", value, got, want)
		}
	}
	if got := Parse(http.Header{"Retry-After": {"1"}, "Retry-After-Ms": {"20"}}, now); got != 20*time.Millisecond {
		t.Errorf("with milliseconds: got %v", got)
	}
}

func FuzzParse(f *testing.F) {
	f.Add("9223372036854775807", "-0")
	f.Fuzz(func(t *testing.T, seconds, ms string) {
		if delay := Parse(http.Header{"Retry-After": {seconds}, "Retry-After-Ms": {ms}}, now); delay < 0 || delay > Max {
			t.Errorf("%q and %q give %v", seconds, ms, delay)
		}
	})
}

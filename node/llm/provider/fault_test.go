package provider_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/provider"
)

// failingServer returns the URL of a server that responds to every request with an error.
func failingServer(t *testing.T, status int, code, retryAfter string) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Retry-After", retryAfter)
		w.WriteHeader(status)
		_, _ = fmt.Fprintf(w, `{"error":{"code":%q,"message":"No."}}`, code)
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func TestErrorResponses(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		status     int
		code, wait string
		sent       int    // for six documents, with the sample
		outage     string // part of its message; empty: none
	}{
		{http.StatusGone, "", "", 2, "has retired gpt-6-luna"},
		{http.StatusBadRequest, "unsupported_parameter", "", 2, `rejects requests (400 unsupported_parameter: "No.")`},
		{http.StatusUnprocessableEntity, "Total 12.50", "", 2, `rejects requests (422: "No.")`},
		{http.StatusBadRequest, "context_length_exceeded", "", 6, ""},
		{http.StatusForbidden, "model_not_found", "", 2, `(403 model_not_found: "No."): allow the model`},
		{http.StatusForbidden, "unsupported_country_region_territory", "", 2, "serves your country"},
		{http.StatusForbidden, "403", "", 2, `(403: "No."): check the permissions and network rules`},
		{http.StatusTooManyRequests, "", "600", 2, "rate-limiting"},
	} {
		_, gate, client, p := setUp(t)
		p.URL = failingServer(t, c.status, c.code, c.wait)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		for range 6 {
			if _, err := client.Send(ctx, p, question()); err == nil || (doc.DetailOf(err) == doc.DetailCloudAway) != (c.outage != "") {
				t.Errorf("%d %s: got %v", c.status, c.code, err)
			}
		}
		outage, ok := client.CurrentOutage(p)
		if len(gate.sent) != c.sent || ok != (c.outage != "") || !strings.Contains(outage.Cause.Error(), c.outage) {
			t.Errorf("%d %s: %d requests were sent, want %d; the outage is %+v", c.status, c.code, len(gate.sent), c.sent, outage)
		}
	}
}

// A short Retry-After also holds back other requests, but is no outage.
func TestShortRetryAfter(t *testing.T) {
	t.Parallel()
	_, gate, client, p := setUp(t)
	p.URL = failingServer(t, http.StatusTooManyRequests, "", "100")
	for range 3 {
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
		defer cancel()
		if _, err := client.Send(ctx, p, question()); doc.DetailOf(err) != doc.DetailCloudAway {
			t.Errorf("got %v", err)
		}
	}
	if _, ok := client.CurrentOutage(p); ok || len(gate.sent) != 2 {
		t.Errorf("%d requests were sent, want one and the sample; outage: %t", len(gate.sent), ok)
	}
}

// deadlineGate records the deadline of a request, and refuses it.
type deadlineGate struct{ deadline time.Time }

func (g *deadlineGate) Send(ctx context.Context, _ doc.EgressRequest, _ *http.Request) (*http.Response, func(doc.EgressOutcome) (doc.Cost, error), error) {
	g.deadline, _ = ctx.Deadline()
	return nil, nil, doc.Errorf(doc.Forbidden, "refused")
}

func TestLastingRateLimitIsReported(t *testing.T) {
	t.Parallel()
	_, gate, client, p := setUp(t)
	working := p.URL
	p.URL = failingServer(t, http.StatusTooManyRequests, "", "0.01")
	_, err := client.Send(t.Context(), p, question())
	if outage, _ := client.CurrentOutage(p); provider.VerdictOf(err) != provider.Paused || outage.Cause.Code != "model_busy" || len(gate.sent) != 11 {
		t.Errorf("got %v after %d requests; the outage is %+v", err, len(gate.sent), outage)
	}
	p.URL, p.TimeoutSeconds, p.RateLimits.RequestsPerMinute = working, 2, 20
	for range 2 { // the second request waits for longer than its timeout
		if _, err := client.Send(t.Context(), p, question()); err != nil {
			t.Errorf("a request that waits for its permit: %v", err)
		}
	}
}

func TestFirstAttemptGetsTheWholeTimeout(t *testing.T) {
	t.Parallel()
	gate, deadline := &deadlineGate{}, time.Now().Add(30*time.Minute)
	ctx, cancel := context.WithDeadline(t.Context(), deadline)
	defer cancel()
	_, err := provider.New(gate, nil, slog.New(slog.DiscardHandler)).Send(ctx, doc.Provider{URL: "http://127.0.0.1", Model: "m", TimeoutSeconds: 3600}, question())
	if doc.CodeOf(err) != doc.Forbidden || !gate.deadline.Equal(deadline) {
		t.Errorf("the deadline is %v, want %v; %v", gate.deadline, deadline, err)
	}
}

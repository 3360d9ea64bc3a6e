package main

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// Container engines expect the exit code 0 or 1 from a health check.
func TestReadyExitCodes(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		status       int
		body, output string
		code         int
	}{
		{http.StatusOK, `{"status":"ok"}`, "ready", 0},
		{http.StatusServiceUnavailable, `{"status":"not ready","missing":["blob store"]}`, "not ready: blob store", 1},
		{http.StatusBadGateway, "Bad Gateway", "502", 1},
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(tt.status)
			_, _ = io.WriteString(w, tt.body)
		}))
		code, output := runCommandLine("nodes", "ready", "--url", server.URL, "--timeout", "1m")
		server.Close()
		if code != tt.code || !strings.Contains(output, tt.output) {
			t.Errorf("%s: exit code %d with %q, want %d with %q", tt.body, code, output, tt.code, tt.output)
		}
	}
	if code, output := runCommandLine("nodes", "ready", "--data", t.TempDir()); code != 1 {
		t.Errorf("without a node: exit code %d with %q, want 1", code, output)
	}
}

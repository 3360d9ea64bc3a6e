package main

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// recordRequests runs a command line against a server that responds with empty results. It returns the exit code
// and the requests that the server received.
func recordRequests(t *testing.T, commandLine string) (code int, requests string) {
	t.Helper()
	var log strings.Builder
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			t.Error(err)
		}
		fmt.Fprintf(&log, "%s %s %s\n", r.Method, r.URL.RequestURI(), body)
		fmt.Fprint(w, "null")
	}))
	code, _ = runCommandLine(append(strings.Fields(commandLine), "--url", server.URL, "--key", "rk_x")...)
	server.Close() // waits for the handlers
	return code, log.String()
}

// The flags of "llm models add" are applied by name, so a name that is not handled would be ignored silently.
func TestLLMAddAppliesFlags(t *testing.T) {
	t.Parallel()
	_, requests := recordRequests(t, "llm models add m --endpoint http://m --image-tokens 85 --images --retires 2027-01-14")
	for _, want := range []string{`"http://m"`, `"base":85`, `"pictures":true`, `"2027-01-14"`} {
		if !strings.Contains(requests, want) {
			t.Errorf("the requests lack %s:\n%s", want, requests)
		}
	}
}

package provider_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

func TestResponseThatFillsTheWindowIsTooLarge(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name            string
		prompt, written int
		isTooLarge      bool
	}{
		{"the window is full", 795, 229, true},
		{"the request's limit is reached", 724, 300, false},
		{"the server has its own limit", 795, 128, false},
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			fmt.Fprintf(w, `{"choices":[{"finish_reason":"length","message":{"content":"{\"total\":"}}],`+
				`"usage":{"prompt_tokens":%d,"completion_tokens":%d}}`, c.prompt, c.written)
		}))
		t.Cleanup(server.Close)
		s, q := imitate(t, llmtest.Model{}, true), question()
		s.p.URL, q.Longest, q.Recoverable = server.URL+"/v1", 300, true

		_, err := s.Send(t.Context(), s.p, q)

		isTruncated := doc.DetailOf(err) == doc.DetailCloudTruncated
		if (doc.CodeOf(err) == doc.TooLarge) != c.isTooLarge || isTruncated == c.isTooLarge {
			t.Errorf("%s: got %v", c.name, err)
		}
	}
}

package provider_test

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/provider"
)

func TestSend_GrammarFallsBackToSchema(t *testing.T) {
	t.Parallel()
	completion := func(text string) string {
		return fmt.Sprintf(`{"choices":[{"message":{"content":%q},"finish_reason":"stop"}]}`, text)
	}
	const fallback = "grammar response_format response_format "
	for name, c := range map[string]struct {
		status     int
		body, want string
	}{
		"accepted": {http.StatusOK, completion(right), "grammar grammar "},
		"ignored":  {http.StatusOK, completion("The total is 12.50."), fallback},
		"rejected": {http.StatusBadRequest, `{"error":{"message":"Failed to parse grammar"}}`, fallback},
		"unparsed": {http.StatusInternalServerError, `{"error":{"message":"Failed to parse input"}}`, fallback},
	} {
		var got string
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			var request map[string]any
			if err := json.NewDecoder(r.Body).Decode(&request); err != nil {
				t.Error(err)
			}
			status, body := http.StatusOK, completion(right)
			if request["grammar"] != nil {
				got, status, body = got+"grammar ", c.status, c.body
			}
			if request["response_format"] != nil {
				got += "response_format "
			}
			w.WriteHeader(status)
			_, _ = w.Write([]byte(body))
		}))
		client := provider.New(&plainGate{}, nil, slog.New(slog.DiscardHandler))
		p := doc.Provider{Name: "x", URL: server.URL, Model: "m", LAN: true, Abilities: doc.ModelCapabilities{Schema: true, Grammar: true}}
		for range 2 {
			if response, err := client.Send(t.Context(), p, question()); err != nil || response.Text != right {
				t.Errorf("%s: got %q, %v", name, response.Text, err)
			}
		}
		if server.Close(); got != c.want {
			t.Errorf("%s: the requests had %q, want %q", name, got, c.want)
		}
	}
}

package main

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestLLMPolicy_IsShownWithoutAModel(t *testing.T) {
	t.Parallel()
	var status doc.LLMStatus
	if err := json.Unmarshal([]byte(`[{"type": "identity", "allow": "never"}]`), &status.Settings.Policy.Rules); err != nil {
		t.Fatal(err)
	}
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { json.NewEncoder(w).Encode(status) }))
	defer srv.Close()
	for _, phrase := range []string{"no model is configured", "identity=never"} {
		expectRun(t, 0, phrase, "llm", "policy", "--url", srv.URL, "--key", "rk_x")
	}
}

package service

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

func TestSetup_DetectsGrammar(t *testing.T) {
	t.Parallel()
	s := newSite(t, llmtest.Config{})
	for owner, want := range map[string]bool{"llamacpp": true, "vllm": false} {
		mux := http.NewServeMux()
		mux.Handle("/", s.server.Config.Handler)
		mux.HandleFunc("/v1/models", func(w http.ResponseWriter, _ *http.Request) {
			_, _ = fmt.Fprintf(w, `{"data":[{"id":"m","owned_by":%q}]}`, owner)
		})
		server := httptest.NewServer(mux)
		t.Cleanup(server.Close)
		result, err := s.Setup(t.Context(), doc.LLMSetup{
			Provider: doc.ProviderCompatible, LAN: true, URL: server.URL, Model: doc.DefaultLLM, Send: doc.SendText, Replace: true,
		})
		stored, _ := s.currentSettings().Provider(result.Provider.Name)
		if err != nil || stored.Abilities.Grammar != want || result.Provider.Abilities != stored.Abilities {
			t.Errorf("%s: stored %+v, returned %+v, %v", owner, stored.Abilities, result.Provider.Abilities, err)
		}
	}
}

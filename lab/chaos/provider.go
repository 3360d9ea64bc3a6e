//go:build linux

package chaos

import (
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"sync"
	"time"

	"github.com/recto-edge/recto/lab/chaos/paper"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// microsPerToken is the fake provider's price of an input token. Output is almost free, so that a request reserves
// little more of a spending limit than it costs.
const microsPerToken = 10

// ModelRequests counts what the fake provider has answered in a scenario.
type ModelRequests struct {
	Documents int   `json:"documents"` // that were answered
	Answered  int   `json:"answered"`  // requests about documents
	Most      int   `json:"most"`      // for one document
	Micros    int64 `json:"micros"`    // the price of all input tokens, also of test requests
}

// provider is a fake LLM provider on the loopback interface. It answers the prompts of any release about the
// documents that paper.FindProse finds.
type provider struct {
	*llmtest.Limited
	model  *llmtest.Server
	server *httptest.Server

	mu      sync.Mutex
	answers map[doc.ID]int
	micros  int64
}

// startProvider starts a provider, whose server the caller must close.
func startProvider() *provider {
	p := &provider{answers: map[doc.ID]int{}}
	p.model = llmtest.New(llmtest.Config{Respond: p.respond, BatchTakes: time.Minute})
	p.Limited = llmtest.NewLimited(p.bill(p.model), llmtest.Capacity{})
	p.server = httptest.NewServer(p.Limited)
	return p
}

// respond returns bare values, which every release accepts whatever response format it has requested.
func (p *provider) respond(prompt string) string {
	d, ok := paper.FindProse(prompt)
	if !ok {
		return `{"gross_total":"1.487,50"}` // the test request of release 0.11.0; package llmtest answers later ones
	}
	p.mu.Lock()
	p.answers[d.ID]++
	p.mu.Unlock()
	raw, _ := json.Marshal(map[string]any{"kind": d.Type, "fields": d.Values, "further_documents": []int{}}) // strings always marshal
	return string(raw)
}

// bill returns a handler that adds up the price of the responses of next.
func (p *provider) bill(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		recorded := httptest.NewRecorder()
		next.ServeHTTP(recorded, r)
		var response struct {
			Usage struct {
				Tokens int64 `json:"prompt_tokens"`
			}
		}
		if json.Unmarshal(recorded.Body.Bytes(), &response) == nil {
			p.mu.Lock()
			p.micros += response.Usage.Tokens * microsPerToken
			p.mu.Unlock()
		}
		maps.Copy(w.Header(), recorded.Header())
		w.WriteHeader(recorded.Code)
		_, _ = recorded.Body.WriteTo(w) // the node may have stopped
	})
}

func (p *provider) hasAnswered(id doc.ID) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.answers[id] > 0
}

func (p *provider) requests() ModelRequests {
	p.mu.Lock()
	defer p.mu.Unlock()
	out := ModelRequests{Documents: len(p.answers), Micros: p.micros}
	for _, n := range p.answers {
		out.Answered, out.Most = out.Answered+n, max(out.Most, n)
	}
	return out
}

package unattended

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"sync"
	"testing"
)

// The prices of a token, in millionths of the currency, and the largest request that the account's rate limit allows.
const (
	priceIn, priceOut = 2, 10
	maxRequestBytes   = 24_000
)

// response is a failure of the provider. Without a status and a finish reason, it breaks the connection.
type response struct {
	status                    int
	code, message, retryAfter string
	finishReason              string // of an empty answer with status 200
}

// refusal is the provider's response to one document, and the pattern of a true reason for that document's failure.
type refusal struct {
	response
	reason *regexp.Regexp
}

// provider is a model server that knows the values of all claims. It serves no list of models.
type provider struct {
	t   *testing.T
	url string

	mu     sync.Mutex
	key    string
	outage *response
	claims map[string]claim // by number
	erased map[string]bool  // the numbers of the claims that must not arrive any more
	bill   bill

	batches batchAPI
}

// bill is what the provider has served.
type bill struct{ micros, tokens int64 }

func startProvider(t *testing.T) *provider {
	p := &provider{t: t, key: "first-test-key", claims: map[string]claim{}, erased: map[string]bool{}}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /v1/chat/completions", p.complete)
	p.serveBatches(mux)
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	p.url = server.URL + "/v1"
	return p
}

// change calls f while no request is being served.
func (p *provider) change(f func(*provider)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	f(p)
}

func (p *provider) setOutage(r *response) { p.change(func(p *provider) { p.outage = r }) }

func (p *provider) billed() (b bill) {
	p.change(func(p *provider) { b = p.bill })
	return b
}

var claimNumber = regexp.MustCompile(`WC-\d{5}`)

func (p *provider) complete(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return // the node was killed
	}
	p.change(func(p *provider) { p.respond(w, r, body) })
}

// respond answers one request for a completion. The caller holds mu.
func (p *provider) respond(w http.ResponseWriter, r *http.Request, body []byte) {
	c := p.claims[string(claimNumber.Find(body))]
	if p.erased[c.number] {
		p.t.Errorf("%s was sent to the provider after its erasure", c.name)
	}
	if isSample := bytes.Contains(body, []byte("KN-40417")); isSample {
		c.values = map[string]any{"gross_total": 1487.5}
	}
	switch {
	case p.outage != nil:
		p.fail(w, body, *p.outage)
	case r.Header.Get("Authorization") != "Bearer "+p.key:
		p.fail(w, body, response{status: 401, code: "invalid_api_key"})
	case c.refusal != nil:
		p.fail(w, body, c.refusal.response)
	case len(body) > maxRequestBytes:
		p.fail(w, body, response{status: 429, message: "Requests have exceeded token rate limit.", retryAfter: "86400"})
	default:
		content, _ := json.Marshal(responseSchema(body).fill("", c.values)) // only strings and numbers
		p.answer(w, body, string(content), "stop")
	}
}

func (p *provider) fail(w http.ResponseWriter, request []byte, r response) {
	switch {
	case r.finishReason != "":
		p.answer(w, request, "", r.finishReason)
	case r.status == 0:
		panic(http.ErrAbortHandler)
	default:
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Retry-After", r.retryAfter)
		w.WriteHeader(r.status)
		_, _ = fmt.Fprintf(w, `{"error": {"code": %q, "message": %q}}`, r.code, r.message)
	}
}

func (p *provider) answer(w http.ResponseWriter, request []byte, content, finishReason string) {
	in, out := int64(len(request)/4), int64(len(content)/3)
	p.bill.tokens += in + out
	p.bill.micros += in*priceIn + out*priceOut
	w.Header().Set("Content-Type", "application/json")
	_, _ = fmt.Fprintf(w, `{"choices": [{"finish_reason": %q, "message": {"role": "assistant", "content": %q}}],
		"usage": {"prompt_tokens": %d, "completion_tokens": %d}}`, finishReason, content, in, out)
}

// schema is the part of a JSON Schema that the provider needs for its answer.
type schema struct {
	Type       any               `json:"type"`
	Enum       []any             `json:"enum"`
	Properties map[string]schema `json:"properties"`
}

// responseSchema returns the schema in a request's response format, or else on the last line of its system prompt.
func responseSchema(request []byte) schema {
	var q struct {
		Messages []struct{ Content string }
		Format   struct {
			JSON struct{ Schema schema } `json:"json_schema"`
		} `json:"response_format"`
	}
	if json.Unmarshal(request, &q) == nil && q.Format.JSON.Schema.Type == nil {
		prompt := []byte(q.Messages[0].Content)
		_ = json.Unmarshal(prompt[bytes.LastIndexByte(prompt, '\n')+1:], &q.Format.JSON.Schema) // else the answer is null
	}
	return q.Format.JSON.Schema
}

// fill returns the answer for the property name, whose schema is s.
func (s schema) fill(name string, values map[string]any) any {
	value, isKnown := values[name]
	switch {
	case s.Type == "object":
		object := map[string]any{}
		for name, property := range s.Properties {
			object[name] = property.fill(name, values)
		}
		return object
	case isKnown && s.Type == "string":
		return fmt.Sprint(value)
	case slices.Contains(s.Enum, "claim"):
		return "claim"
	case len(s.Enum) > 0:
		return s.Enum[len(s.Enum)-1]
	case s.Type == "array":
		return []any{}
	case s.Type == "string":
		return ""
	}
	return value
}

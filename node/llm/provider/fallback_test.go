package provider_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
	"github.com/recto-edge/recto/node/llm/provider"
)

// imitation is a client of one model of a fake server.
type imitation struct {
	*provider.Client
	server *llmtest.Server
	gate   *plainGate
	p      doc.Provider
	seen   int // the requests that newRequests has returned
}

func imitate(t *testing.T, m llmtest.Model, isLAN bool) *imitation {
	t.Helper()
	m.ID = "m"
	s := &imitation{gate: &plainGate{}, server: llmtest.New(llmtest.Config{Models: []llmtest.Model{m}, Respond: func(string) string { return right }})}
	server := httptest.NewServer(s.server)
	t.Cleanup(server.Close)
	s.Client = provider.New(s.gate, nil, slog.New(slog.DiscardHandler))
	s.p = doc.Provider{Name: "x", URL: server.URL + "/v1", Model: m.ID, LAN: isLAN, Abilities: doc.ModelCapabilities{Schema: true}}
	return s
}

// sentRequest holds the parameters of a request that the tests check.
type sentRequest struct {
	MaxTokens int `json:"max_tokens"`
	Format    struct {
		Type string `json:"type"`
	} `json:"response_format"`
}

// newRequests returns the requests that the server has received since the last call.
func (s *imitation) newRequests(t *testing.T) (out []sentRequest) {
	t.Helper()
	all := s.server.Requests()
	for _, r := range all[s.seen:] {
		var q sentRequest
		if err := json.Unmarshal(r.Body, &q); err != nil {
			t.Fatal(err)
		}
		out = append(out, q)
	}
	s.seen = len(all)
	return out
}

// withProperties returns a request whose schema has the given further properties in an object.
func withProperties(schemas ...string) doc.LLMRequest {
	var names, members []string
	for i, s := range schemas {
		names, members = append(names, fmt.Sprintf(`"p%d"`, i)), append(members, fmt.Sprintf(`"p%d":%s`, i, s))
	}
	q := question()
	q.Schema = fmt.Appendf(nil, `{"type":"object","additionalProperties":false,"required":["total"],"properties":{"total":{"type":"string"}},`+
		`"$defs":{"d":{"type":"object","additionalProperties":false,"required":[%s],"properties":{%s}}}}`, strings.Join(names, ","), strings.Join(members, ","))
	return q
}

func TestRejectedSchemaFallsBackOnce(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		service llmtest.Service
		q       doc.LLMRequest
		formats []string // of the first document
		other   string   // the first format for another schema
	}{
		{llmtest.Anthropic, withProperties(slices.Repeat([]string{`{"type":["string","null"]}`}, 17)...), []string{"json_schema", "json_object"}, "json_schema"},
		{llmtest.OpenAI, withProperties(`{"type":"string","enum":["1/2\""]}`), []string{"json_schema", "json_object"}, "json_schema"},
		{llmtest.DeepSeek, withProperties(), []string{"json_schema", "json_object"}, "json_schema"},
		{llmtest.NoFormats, withProperties(), []string{"json_schema", "json_object", ""}, "json_schema"},
	} {
		s := imitate(t, llmtest.Model{Plain: true, Service: c.service}, false)
		send := func(q doc.LLMRequest) (formats []string) {
			if got, err := s.Send(t.Context(), s.p, q); err != nil || got.Text != right {
				t.Errorf("%s: got %q, %v", c.service, got.Text, err)
			}
			for _, sent := range s.newRequests(t) {
				formats = append(formats, sent.Format.Type)
			}
			return formats
		}
		last := len(c.formats) - 1
		if got := send(c.q); !slices.Equal(got, c.formats) {
			t.Fatalf("%s: the formats are %q, want %q", c.service, got, c.formats)
		}
		for i, o := range s.gate.outcomes {
			if o.Rejected != (i < last) {
				t.Errorf("%s: request %d has the outcome %+v", c.service, i, o)
			}
		}
		if !strings.Contains(string(s.server.Requests()[last].Body), "Answer with one JSON object") {
			t.Errorf("%s: the schema is not in the prompt", c.service)
		}
		if got := send(c.q); !slices.Equal(got, c.formats[last:]) {
			t.Errorf("%s: the next document is sent as %q", c.service, got)
		}
		if got := send(question()); got[0] != c.other {
			t.Errorf("%s: another schema is sent as %q", c.service, got)
		}
		s.server.QueueFaults(llmtest.Schema)
		if _, err := s.Send(t.Context(), s.p, c.q); err == nil || !strings.Contains(err.Error(), "does not match the requested schema") {
			t.Errorf("%s: a response of another form gives %v", c.service, err)
		}
	}
}

// These bodies are those of real services, whose wording is the only sign of the cause.
func TestErrorWording(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		status   int
		body     string
		code     doc.Code
		requests int
	}{
		{400, `{"type":"error","error":{"type":"invalid_request_error","message":"input length and max_tokens exceed context limit: 178959 + 64000 > 200000"}}`, doc.TooLarge, 1},
		{400, `[{"error":{"code":400,"message":"The input token count (1200000) exceeds the maximum number of tokens allowed (1048576).","status":"INVALID_ARGUMENT"}}]`, doc.TooLarge, 1},
		{400, `{"error":{"code":400,"message":"This model's maximum context length is 16384 tokens.","type":"BadRequestError"}}`, doc.TooLarge, 1},
	} {
		_, gate, client, p := setUp(t)
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(c.status)
			_, _ = w.Write([]byte(c.body))
		}))
		defer server.Close()
		p.URL = server.URL
		const documents = 4
		for range documents {
			if _, err := client.Send(t.Context(), p, question()); doc.CodeOf(err) != c.code {
				t.Errorf("%s: got %v", c.body, err)
			}
		}
		isCharged := slices.ContainsFunc(gate.outcomes, func(o doc.EgressOutcome) bool { return !o.Rejected })
		if outage, ok := client.CurrentOutage(p); ok || isCharged || len(gate.sent) != documents*c.requests {
			t.Errorf("%s: %d requests, charged: %t, outage: %+v", c.body, len(gate.sent), isCharged, outage)
		}
	}
}

func TestFailureOfOneRequestIsNoOutage(t *testing.T) {
	t.Parallel()
	finish := func(reason string) string {
		return `{"choices":[{"finish_reason":"` + reason + `","message":{"content":""}}]}`
	}
	for _, c := range []struct {
		status     int
		body, says string
		verdict    provider.Verdict
	}{
		{400, `{"error":{"code":"invalid_json_schema","message":"Invalid schema"}}`, "invalid_json_schema", provider.Rejected},
		{200, finish("content_filter: RECITATION"), "content filter", provider.Unusable},
		{200, finish("abort"), "the provider failed", provider.Failed},
	} {
		model, _, client, p := setUp(t)
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			if r.Body = io.NopCloser(bytes.NewReader(body)); bytes.Contains(body, []byte("Total 12.50")) {
				http.Error(w, c.body, c.status)
			} else {
				model.ServeHTTP(w, r)
			}
		}))
		defer server.Close()
		p.URL = server.URL + "/v1"
		_, err := client.Send(t.Context(), p, question())
		if _, isDown := client.CurrentOutage(p); isDown || provider.VerdictOf(err) != c.verdict || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: got %v with the verdict %d; outage: %t", c.body, err, provider.VerdictOf(err), isDown)
		}
	}
}

// Ollama responds to a schema that it cannot convert with status 500.
func TestSchemaRejectedWithStatus500(t *testing.T) {
	t.Parallel()
	s := imitate(t, llmtest.Model{Plain: true}, true)
	isFirst := true
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !isFirst {
			s.server.ServeHTTP(w, r)
			return
		}
		isFirst = false
		http.Error(w, `{"error":{"message":"invalid JSON schema in format","type":"api_error","param":null,"code":null}}`, http.StatusInternalServerError)
	}))
	defer server.Close()
	s.p.URL = server.URL + "/v1"
	got, err := s.Send(t.Context(), s.p, question())
	if sent := s.newRequests(t); err != nil || got.Text != right || sent[0].Format.Type != "json_object" {
		t.Errorf("got %q, %v after %+v", got.Text, err, sent)
	}
}

func TestReasoningModelOnTheLANGetsMaxTokens(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		model llmtest.Model
		want  [][]bool // whether each request for two documents has max_tokens
	}{
		{llmtest.Model{Plain: true, Service: llmtest.Ollama}, [][]bool{{true}, {true}}},
		{llmtest.Model{}, [][]bool{{true, false}, {false}}}, // a gateway to a model that rejects it
	} {
		s := imitate(t, c.model, true)
		s.p.Abilities.Reasoning = true
		for _, want := range c.want {
			_, err := s.Send(t.Context(), s.p, question())
			if sent := s.newRequests(t); err != nil || !slices.EqualFunc(sent, want, func(q sentRequest, has bool) bool { return (q.MaxTokens > 0) == has }) {
				t.Errorf("%+v: sent %+v, want %v; %v", c.model, sent, want, err)
			}
		}
	}
}

// promptOf returns a request in which the fake Ollama counts the given tokens, and minTokenCount about half as many.
func promptOf(tokens int) doc.LLMRequest {
	q := question()
	const overhead = 3 + 2*4 // around the two messages
	tokens -= overhead + llmtest.Tokens(q.System) + llmtest.Tokens(q.User)
	q.User = strings.Repeat("delivered ", tokens/2) + strings.Repeat("a ", tokens%2) + q.User
	return q
}

func TestSilentTruncation(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		service         llmtest.Service
		context, tokens int
		isLAN           bool
		isTruncated     bool
		requests        int
	}{
		{llmtest.Ollama, 4096, 6101, true, true, 2},
		{llmtest.Ollama, 4096, 4097, false, true, 2},
		{llmtest.Ollama, 6000, 6101, true, true, 2},
		{llmtest.NewOllama, 4096, 6101, true, true, 1},
		{llmtest.NewOllama, 4096, 4097, true, true, 2},
		{llmtest.Ollama, 16384, 4096, true, false, 2}, // as long as a window by chance
		{llmtest.Ollama, 16384, 4090, true, false, 1},
	} {
		s := imitate(t, llmtest.Model{Plain: true, Service: c.service, Context: c.context}, c.isLAN)
		q := promptOf(c.tokens)
		_, err := s.Send(t.Context(), s.p, q)
		if n := len(s.newRequests(t)); (doc.CodeOf(err) == doc.TooLarge) != c.isTruncated || (err != nil) != c.isTruncated || n != c.requests {
			t.Errorf("%+v: %d requests, %v", c, n, err)
		}
		if !c.isTruncated {
			continue
		}
		if _, err := s.Send(t.Context(), s.p, promptOf(2*c.tokens)); doc.CodeOf(err) != doc.TooLarge || len(s.newRequests(t)) > 0 {
			t.Errorf("%+v: a longer request was sent, or gave %v", c, err)
		}
		if _, err := s.Send(t.Context(), s.p, promptOf(c.context-1)); doc.CodeOf(err) != doc.TooLarge {
			t.Errorf("%+v: a request without room for its response gave %v", c, err)
		}
		if _, err := s.Send(t.Context(), s.p, promptOf(c.context-200)); err != nil {
			t.Errorf("%+v: a request that fits gave %v", c, err)
		}
	}
}

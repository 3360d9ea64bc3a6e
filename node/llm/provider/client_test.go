package provider_test

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
	"github.com/recto-edge/recto/node/llm/provider"
)

// plainGate lets everything out and keeps what it was told.
type plainGate struct {
	mu       sync.Mutex
	refuse   error
	sent     []doc.EgressRequest
	outcomes []doc.EgressOutcome
}

func (g *plainGate) Send(ctx context.Context, s doc.EgressRequest, r *http.Request) (*http.Response, func(doc.EgressOutcome) (doc.Cost, error), error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.refuse != nil {
		return nil, nil, g.refuse
	}
	g.sent = append(g.sent, s)
	resp, err := http.DefaultTransport.RoundTrip(r.WithContext(ctx))
	if err != nil {
		return nil, nil, err
	}
	return resp, func(o doc.EgressOutcome) (doc.Cost, error) {
		g.mu.Lock()
		defer g.mu.Unlock()
		g.outcomes = append(g.outcomes, o)
		return o.Cost, nil
	}, nil
}

var schema = []byte(`{"type":"object","additionalProperties":false,"required":["total"],"properties":{"total":{"type":"string"}}}`)

func question() doc.LLMRequest {
	return doc.LLMRequest{System: "Copy.", User: "total: Total (money)\n--- document\nTotal 12.50\n--- answer format\n{\"total\":\"\"}", Schema: schema, Longest: 100, Sending: doc.EgressRequest{Document: "a", Form: doc.CloudText}}
}

func setUp(t *testing.T) (*llmtest.Server, *plainGate, *provider.Client, doc.Provider) {
	t.Helper()
	s, g := llmtest.New(llmtest.Config{}), &plainGate{}
	server := httptest.NewServer(s)
	t.Cleanup(server.Close)
	return s, g, provider.New(g, nil, slog.New(slog.DiscardHandler)), doc.Provider{Name: "x", URL: server.URL + "/v1", Model: "gpt-6-luna", Abilities: doc.ModelCapabilities{Schema: true, Reasoning: true}}
}

const right = `{"total":"12.50"}`

// TestAsk_EachFault: what each way of failing comes to, and how often it is sent.
func TestAsk_EachFault(t *testing.T) {
	t.Parallel()
	for f, c := range map[llmtest.Fault]struct {
		sends int
		code  doc.Code // of the error; empty: the second send was answered
		says  string
	}{
		llmtest.None: {1, "", ""}, llmtest.Busy: {2, "", ""}, llmtest.Broken: {2, "", ""}, llmtest.Overload: {2, "", ""}, llmtest.Reset: {2, "", ""},
		llmtest.Hang: {1, doc.Unavailable, "timed out"}, llmtest.Trickle: {1, doc.Unavailable, "timed out"},
		llmtest.NoQuota: {1, doc.Unavailable, "no credit left"},
		llmtest.HTML:    {1, doc.Invalid, "not from a language model"}, llmtest.Empty: {1, doc.Invalid, "not from a language model"},
		llmtest.Cut: {1, doc.Invalid, "truncated"}, llmtest.Schema: {1, doc.Invalid, "requested schema"},
		llmtest.Refusal: {1, doc.Invalid, "refused"}, llmtest.Filter: {1, doc.Invalid, "filter"},
	} {
		t.Run("after "+string(f), func(t *testing.T) {
			t.Parallel()
			s, g, client, p := setUp(t)
			s.QueueFaults(f)
			timeout := time.Minute
			if c.says == "timed out" {
				timeout = 5 * time.Second
			}
			ctx, cancel := context.WithTimeout(t.Context(), timeout)
			defer cancel()
			got, err := client.Send(ctx, p, question())
			if doc.CodeOf(err) != c.code || c.code == "" && got.Text != right || c.code != "" && !strings.Contains(err.Error(), c.says) {
				t.Errorf("answered %q, %v", got.Text, err)
			}
			all := len(g.sent)
			g.sent = slices.DeleteFunc(g.sent, func(r doc.EgressRequest) bool { return r.Document == "" }) // the sample
			if len(g.sent) != c.sends || len(s.Requests()) > all {
				t.Errorf("sent %d times, want %d", len(g.sent), c.sends)
			}
			for i, sent := range g.sent {
				if isFree := f == llmtest.Busy; sent.Attempt != i+1 && !isFree || isFree && sent.Attempt != 1 || sent.Provider != "x" || sent.Model != p.Model {
					t.Errorf("the gate was told %+v", sent)
				}
			}
			for _, o := range g.outcomes {
				if strings.Contains(o.Error, "quota, please") || strings.Contains(o.Error, "12.50") {
					t.Errorf("the outcome repeats what the provider wrote: %s", o.Error)
				}
			}
		})
	}
}

// TestAsk_ByAbility: each model gets what it takes, and words around an answer are taken off.
func TestAsk_ByAbility(t *testing.T) {
	t.Parallel()
	s, g, client, p := setUp(t)
	for _, x := range []struct {
		model     string
		abilities doc.ModelCapabilities
	}{{"gpt-6-luna", doc.ModelCapabilities{Schema: true, Reasoning: true}}, {"gpt-4o", doc.ModelCapabilities{Schema: true}}} {
		p.Model, p.Abilities = x.model, x.abilities
		if got, err := client.Send(t.Context(), p, question()); err != nil || got.Text != right || got.Cost.TokensIn == 0 {
			t.Errorf("%s: %+v, %v", x.model, got, err)
		}
	}
	p.Abilities = doc.ModelCapabilities{}
	if _, err := client.Send(t.Context(), p, question()); err != nil {
		t.Errorf("without a schema: %v", err)
	}
	last := s.Requests()[2]
	if strings.Contains(string(last.Body), "response_format") || !strings.Contains(string(last.Body), "Answer with one JSON object") {
		t.Errorf("a model that keeps no schema was asked for one: %s", last.Body)
	}
	if last.Header.Get("Authorization") != "" {
		t.Error("a key was sent that only the gate may add")
	}
	if o := g.outcomes[0]; o.Finish != "stop" || o.Cost.TokensIn == 0 || o.Status != http.StatusOK {
		t.Errorf("the gate was told %+v", o)
	}
}

// TestAsk_LeavesAloneWhoDoesNotAnswer: after three failures nothing is sent for a while.
func TestAsk_LeavesAloneWhoDoesNotAnswer(t *testing.T) {
	t.Parallel()
	s, g, client, p := setUp(t)
	s.QueueFaults(llmtest.Broken, llmtest.Broken, llmtest.Broken)
	for range 5 {
		if _, err := client.Send(t.Context(), p, question()); doc.CodeOf(err) != doc.Unavailable {
			t.Errorf("answered %v", err)
		}
	}
	trouble, ok := client.CurrentOutage(p)
	if len(g.sent) != 3 || !ok || trouble.Cause.Code != "model_failed" || time.Since(trouble.Since) > time.Minute {
		t.Errorf("sent %d times, want 3; trouble: %+v", len(g.sent), trouble)
	}
	client.ClearOutage(t.Context(), p) // somebody has seen to it
	if _, err := client.Send(t.Context(), p, question()); err != nil {
		t.Errorf("it rests still: %v", err)
	}
}

// TestAsk_GateSaysNo: its reason reaches the caller, and it says nothing about the provider.
func TestAsk_GateSaysNo(t *testing.T) {
	t.Parallel()
	_, g, client, p := setUp(t)
	g.refuse = &doc.Error{Code: doc.Forbidden, Detail: doc.DetailCloudCap, Message: "nothing left today"}
	for range 5 {
		if _, err := client.Send(t.Context(), p, question()); doc.DetailOf(err) != doc.DetailCloudCap {
			t.Errorf("answered %v", err)
		}
	}
	if trouble, ok := client.CurrentOutage(p); ok {
		t.Errorf("left alone: %+v", trouble)
	}
}

// TestAsk_SaysWhatIsWrong: each kind of trouble is known with its cause and what to do as soon as a question
// has met it, and over with the next answer or test.
func TestAsk_SaysWhatIsWrong(t *testing.T) {
	t.Parallel()
	for f, want := range map[llmtest.Fault]string{
		llmtest.Broken: "model_failed", llmtest.Reset: "model_away", llmtest.NoQuota: "model_quota", llmtest.NoKey: "model_key", llmtest.HTML: "model_strange",
	} {
		s, _, client, p := setUp(t)
		s.QueueFaults(f, f, f)
		_, err := client.Send(t.Context(), p, question())
		trouble, ok := client.CurrentOutage(p)
		if err == nil || !ok || trouble.Cause.Code != want || trouble.Cause.Why == "" || trouble.Cause.Do == "" {
			t.Errorf("%s: %v, %+v", f, err, trouble)
		}
		if s.QueueFaults(); f == llmtest.NoKey {
			if _, err := client.Send(t.Context(), p, question()); doc.DetailOf(err) != doc.DetailCloudAway {
				t.Errorf("asked on without a key: %v", err)
			}
		}
		if _, err := client.Test(t.Context(), p, question()); err != nil && f != llmtest.NoKey && f != llmtest.NoQuota && f != llmtest.HTML {
			t.Errorf("%s: the test failed: %v", f, err)
		}
		s.QueueFaults(llmtest.None)
		if _, err := client.Test(t.Context(), p, question()); err != nil {
			t.Errorf("%s: the test failed: %v", f, err)
		}
		if trouble, ok := client.CurrentOutage(p); ok {
			t.Errorf("%s: still %+v", f, trouble)
		}
	}
}

// TestAsk_GivenUp: a model that may take minutes is in no trouble because a person waits for seconds.
func TestAsk_GivenUp(t *testing.T) {
	t.Parallel()
	for patience, known := range map[time.Duration]bool{200 * time.Millisecond: false, time.Hour: true} {
		s, _, client, p := setUp(t)
		p.LAN, p.Model, p.Abilities, p.TimeoutSeconds = true, "small-local", doc.ModelCapabilities{Schema: true}, 2
		s.QueueFaults(llmtest.Hang, llmtest.Hang)
		ctx, cancel := context.WithTimeoutCause(t.Context(), patience, errors.New("nobody waits any longer"))
		defer cancel()
		_, err := client.Send(ctx, p, question())
		if _, ok := client.CurrentOutage(p); err == nil || !strings.Contains(err.Error(), "timed out") || ok != known {
			t.Errorf("%v: %v, in trouble: %v", patience, err, ok)
		}
	}
}

// TestAsk_SeesAll: an answer is none where the server showed its model only the end of the question.
func TestAsk_SeesAll(t *testing.T) {
	t.Parallel()
	_, g, client, p := setUp(t)
	p.LAN, p.Model, p.Abilities = true, "short-local", doc.ModelCapabilities{Schema: true}
	q := question()
	if got, err := client.Send(t.Context(), p, q); err != nil || got.Text != right {
		t.Fatalf("a short question: %q, %v", got.Text, err)
	}
	q.User = strings.Repeat("1 | 10,20 | Delivered without charge as agreed on the day before\n", 800) + q.User
	for _, q.Sending.Document = range []doc.ID{"a", "b", "c"} {
		if got, err := client.Send(t.Context(), p, q); err == nil || !strings.Contains(err.Error(), "exceeds the model's context window") {
			t.Errorf("a question longer than the context: %q, %v", got.Text, err)
		}
	}
	if trouble, ok := client.CurrentOutage(p); !ok || trouble.Cause.Code != "model_context" || g.outcomes[1].Error == "" {
		t.Errorf("nobody is told: %+v, %+v", trouble, g.outcomes)
	}
	p.Model = "small-local"
	if _, err := client.Send(t.Context(), p, q); err != nil {
		t.Errorf("a model with room for it: %v", err)
	}
	asked := 0
	llama := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { // as llama.cpp says it
		asked++
		w.WriteHeader(http.StatusBadRequest)
		_, _ = w.Write([]byte(`{"error":{"code":400,"message":"request (7530 tokens) exceeds the available context size (2048 tokens), try increasing it","type":"exceed_context_size_error"}}`))
	}))
	defer llama.Close()
	p.URL = llama.URL + "/v1"
	if _, err := client.Send(t.Context(), p, q); err == nil || !strings.Contains(err.Error(), "exceeds the model's context window") || asked != 1 {
		t.Errorf("asked %d times a server that has no room: %v", asked, err)
	}
}

// TestAsk_ModelsThatThink: a server on the network is told that the model need not think, and asked without that where
// it does not know it; one that reasons all the same gets room for that, and keeps it.
func TestAsk_ModelsThatThink(t *testing.T) {
	t.Parallel()
	s, _, client, p := setUp(t)
	p.LAN, p.Abilities = true, doc.ModelCapabilities{Schema: true}
	for _, x := range []struct {
		model       string
		first, next int // questions that arrive for the first answer, and for the next one
	}{{"thinks-local", 1, 1}, {"plain-local", 2, 1}, {"thinks-always", 2, 1}} {
		p.Model = x.model
		for i, want := range []int{x.first, x.next} {
			before := len(s.Requests())
			got, err := client.Send(t.Context(), p, question())
			if n := len(s.Requests()) - before; n != want || got.Text != right {
				t.Errorf("%s, question %d: %d arrived; %q, %v", x.model, i, n, got.Text, err)
			}
		}
	}
	p.LAN, p.Model, p.Abilities = false, "gpt-6-astra", doc.ModelCapabilities{Schema: true, Reasoning: true, Effort: "low"}
	if got, err := client.Send(t.Context(), p, question()); err != nil || got.Text != right {
		t.Errorf("a model that takes no less than a little effort: %q, %v", got.Text, err)
	}
}

func TestOnlyUnrecoveredTruncationsAreAnOutage(t *testing.T) {
	t.Parallel()
	s, _, client, p := setUp(t)
	for _, recoverable := range []bool{true, false} {
		for _, id := range []doc.ID{"a", "b", "c"} {
			s.QueueFaults(llmtest.Cut)
			q := question()
			q.Recoverable, q.Sending.Document = recoverable, id
			if got, err := client.Send(t.Context(), p, q); doc.DetailOf(err) != doc.DetailCloudTruncated || !got.Truncated || got.Cost.TokensOut == 0 {
				t.Fatalf("got %+v, %v", got, err)
			}
		}
		if outage, ok := client.CurrentOutage(p); ok == recoverable {
			t.Errorf("recoverable is %t, and the outage is %+v", recoverable, outage)
		}
	}
}

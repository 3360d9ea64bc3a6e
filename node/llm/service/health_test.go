package service

import (
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
	"github.com/recto-edge/recto/node/llm/provider"
	"github.com/recto-edge/recto/node/sys/background"
)

// model gives how the site's only model is, as every member sees it.
func (s *site) model() doc.Connection {
	s.t.Helper()
	got := s.Now(s.t.Context())
	if len(got) != 1 {
		s.t.Fatalf("%d models", len(got))
	}
	return got[0]
}

// keyed is a site whose model has a key.
func keyed(t *testing.T, cfg llmtest.Config) *site {
	t.Helper()
	s := newSite(t, cfg)
	s.change(func(c *doc.LLMSettings) { c.Providers[0].Abilities.Batch = false })
	if err := s.SetKey(t.Context(), "far", "secret"); err != nil {
		t.Fatal(err)
	}
	return s
}

// A model that refuses its key is in trouble on all members, with the cause and what to do. The preview shows what would
// leave all the while, and neither looking nor a restart changes anything. A new key ends it at once.
func TestNow_AKeyThatIsRefused(t *testing.T) {
	t.Parallel()
	s := keyed(t, llmtest.Config{})
	if m := s.model(); m.State != doc.ConnectionOK || m.Cause != nil {
		t.Fatalf("before anything was asked: %+v", m)
	}
	r := s.add(1, "10.50")
	s.standin.QueueFaults(llmtest.NoKey, llmtest.NoKey)
	s.read(r.ID)
	s.start("n2")
	for range 3 {
		p, err := s.Preview(t.Context(), r.ID)
		if err != nil || len(p.Sendings) != 1 || p.Sendings[0].Refused != "" {
			t.Errorf("the preview shows %+v, %v", p, err)
		}
		if m := s.model(); m.State != doc.ConnectionTrouble || m.Cause.Code != "model_key" || m.Since == nil || !strings.Contains(m.Text, "recto llm models key far") {
			t.Errorf("it says %+v", m)
		}
	}
	if n := len(s.standin.Requests()); n != 2 { // with the sample
		t.Errorf("%d requests arrived", n)
	}
	if err := s.SetKey(t.Context(), "far", "another"); err != nil {
		t.Fatal(err)
	}
	if got := s.read(r.ID); got.Result.Unanswered != "" || s.model().State != doc.ConnectionOK {
		t.Errorf("with a new key: %q, %+v", got.Result.Warnings, s.model())
	}
}

// Documents that went unanswered are asked about again with one call, once a model answers.
func TestAskAgain(t *testing.T) {
	t.Parallel()
	s := keyed(t, llmtest.Config{})
	s.standin.QueueFaults(llmtest.NoKey, llmtest.NoKey, llmtest.NoKey) // a document, its sample, and that of the first retry
	var ids []doc.ID
	for i := range 12 {
		r := s.read(s.add(i, "10.50").ID)
		if ids = append(ids, r.ID); r.State != doc.StateReview || r.Result.Unanswered != "far" {
			t.Fatalf("%s: %+v", r.State, r.Result.Warnings)
		}
	}
	s.review(s.document(ids[0]), "10.50") // somebody has looked at this one
	if st, err := s.Status(); err != nil || st.Backlog.Stalled != len(ids)-1 {
		t.Errorf("%d unanswered, %v", st.Backlog.Stalled, err)
	}
	if _, err := s.RetryUnanswered(t.Context()); doc.CodeOf(err) != doc.Conflict || !strings.Contains(err.Error(), "rejected the API key") {
		t.Errorf("while the key is refused: %v", err)
	}
	got, err := s.RetryUnanswered(t.Context())
	if err != nil || got.Documents != len(ids)-1 {
		t.Fatalf("%+v, %v", got, err)
	}
	answered := map[doc.ID]bool{}
	for _, id := range ids {
		if isAnswered(s.runJob(id)) {
			answered[id] = true
		}
	}
	if len(answered) != len(ids)-1 || answered[ids[0]] {
		t.Errorf("asked again about %v", answered)
	}
}

// A model that was away is looked for, and well again without a question.
func TestTend_FindsAModelThatIsBack(t *testing.T) {
	t.Parallel()
	s := keyed(t, llmtest.Config{})
	s.standin.QueueFaults(llmtest.Reset, llmtest.Reset, llmtest.Reset)
	s.read(s.add(1, "10.50").ID)
	if m := s.model(); m.State != doc.ConnectionTrouble || m.Cause.Code != "model_away" || m.Waits == nil {
		t.Fatalf("it says %+v", m)
	}
	s.recheck()
	if m := s.model(); m.State != doc.ConnectionOK {
		t.Errorf("it is there, and stays %+v", m)
	}
}

// A model that hangs is in trouble long before the time for a question is over, and stays so until it answers: then it is
// well again, whether somebody asks it or not.
func TestNow_AModelThatHangs(t *testing.T) {
	t.Parallel()
	s := keyed(t, llmtest.Config{})
	s.models.latency.minThreshold = 100 * time.Millisecond
	r := s.add(1, "10.50")
	began := time.Now()
	s.standin.QueueFaults(llmtest.Hang)
	done := make(chan struct{})
	go func() { defer close(done); s.read(r.ID) }()
	for len(s.standin.Requests()) == 0 || s.model().State == doc.ConnectionOK {
		background.Sleep(t.Context(), 5*time.Millisecond)
	}
	if m := s.model(); m.Cause.Code != "model_slow" || m.Since == nil || m.Since.Before(began.Add(-time.Second)) {
		t.Errorf("it says %+v", m)
	}
	s.server.CloseClientConnections() // the second send is answered
	<-done
	if m := s.model(); m.State != doc.ConnectionOK {
		t.Errorf("it answered, and is %+v", m)
	}

	s.standin.QueueFaults(llmtest.Broken, llmtest.Broken, llmtest.Broken)
	s.read(s.add(2, "11.50").ID)
	if m := s.model(); m.State != doc.ConnectionTrouble || m.Cause.Code != "model_failed" {
		t.Fatalf("it says %+v", m)
	}
	s.recheckFailingModels(t.Context())
	for s.model().State != doc.ConnectionOK {
		background.Sleep(t.Context(), 5*time.Millisecond)
	}
}

// A model server on the network that stops is in trouble before anybody asks it, and well again when it is back.
func TestNow_AServerThatStops(t *testing.T) {
	t.Parallel()
	s := keyed(t, llmtest.Config{})
	at := porttest.Addr(t)
	server := serveAt(t, at, s.standin)
	s.change(func(c *doc.LLMSettings) {
		c.Providers[0].LAN, c.Providers[0].URL = true, strings.Replace(c.Providers[0].URL, s.server.URL, server.URL, 1)
	})
	s.probeLocalServers(t.Context())
	if m := s.model(); m.State != doc.ConnectionOK {
		t.Fatalf("it runs, and is %+v", m)
	}
	server.Close()
	s.probeLocalServers(t.Context())
	if m := s.model(); m.State != doc.ConnectionOK {
		t.Errorf("one knock in vain is trouble: %+v", m)
	}
	s.probeLocalServers(t.Context())
	if m := s.model(); m.State != doc.ConnectionTrouble || m.Cause.Code != "model_away" || m.Since == nil {
		t.Errorf("it says %+v", m)
	}
	s.read(s.add(1, "10.50").ID) // and this document notes it for all members
	serveAt(t, at, s.standin)
	s.probeLocalServers(t.Context())
	if m := s.model(); m.State != doc.ConnectionOK {
		t.Errorf("it is back, and is %+v", m)
	}
	if n := len(s.standin.Requests()); n != 0 {
		t.Errorf("%d requests were sent", n)
	}
}

// What is usual for a model is not late.
func TestPace(t *testing.T) {
	t.Parallel()
	a, quick, slow := newLatencyTracker(), doc.Provider{Name: "quick"}, doc.Provider{Name: "slow", LAN: true}
	a.usual[provider.OutageKey(quick)], a.usual[provider.OutageKey(slow)] = time.Second, 40*time.Second
	for _, c := range []struct {
		model doc.Provider
		since time.Duration
		late  bool
	}{{quick, 5 * time.Second, false}, {quick, 7 * time.Second, true}, {slow, 9 * time.Minute, false}, {slow, 11 * time.Minute, true}, {doc.Provider{Name: "new", LAN: true}, 20 * time.Second, false}} {
		a.inFlight[provider.OutageKey(c.model)] = map[int]time.Time{1: time.Now().Add(-c.since), 2: time.Now()}
		if _, late := a.slowSince(c.model); late != c.late {
			t.Errorf("%s is late after %v: %v", c.model.Name, c.since, late)
		}
	}
}

// A batch that is refused as a whole leaves once: from then on documents are asked about singly, and the reason is known.
func TestWait_ABatchThatIsRefused(t *testing.T) {
	t.Parallel()
	s, ids := waitingSite(t, 6, llmtest.Config{NoBatches: "model_not_found"}, hours(-time.Hour, 4*time.Hour))
	if err := s.SetKey(t.Context(), "far", "secret"); err != nil {
		t.Fatal(err)
	}
	for range 10 {
		s.runRound(ids)
	}
	for _, id := range ids {
		if r := s.document(id); r.State == doc.StateHeld || r.Result.Usage.Questions != 1 {
			t.Errorf("%s: %s, %+v", id, r.State, r.Result.Usage)
		}
	}
	if n := s.standin.Uploads(); n != 1 {
		t.Errorf("%d files left", n)
	}
	if m := s.model(); m.State != doc.ConnectionOK || m.Cause == nil || !strings.Contains(m.Cause.Why, "model_not_found") {
		t.Errorf("it says %+v", m)
	}
}

// A document goes on when it is due, though its batch cannot be ended, or the provider is away.
func TestWait_DueWhateverTheProviderDoes(t *testing.T) {
	t.Parallel()
	for name, fail := range map[string]func(*site){
		"away":       func(s *site) { s.server.CloseClientConnections(); s.server.Close() },
		"cancelling": func(*site) {},
	} {
		s, ids := waitingSite(t, 3, llmtest.Config{BatchTakes: time.Hour, Cancelling: time.Hour}, hours(-time.Hour, 4*time.Hour))
		s.runRound(ids)
		if len(s.state.List(batchKind)) != 1 {
			t.Fatal("there is no batch")
		}
		fail(s)
		s.change(func(c *doc.LLMSettings) { c.Wait = nil }) // as when their time has come
		for _, id := range ids {
			if got := s.runJob(id).State; got != doc.StateQueued {
				t.Errorf("%s: %s is %s", name, id, got)
			}
		}
	}
}

// serveAt serves h on addr until the test ends.
func serveAt(t *testing.T, addr string, h http.Handler) *httptest.Server {
	t.Helper()
	l, err := net.Listen("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	server := &httptest.Server{Listener: l, Config: &http.Server{Handler: h, ReadHeaderTimeout: time.Minute}}
	server.Start()
	t.Cleanup(server.Close)
	return server
}

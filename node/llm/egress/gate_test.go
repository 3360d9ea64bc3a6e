package egress_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/budget"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// provider is one that answers on loopback, and keeps what it got.
type provider struct {
	*httptest.Server
	mu     sync.Mutex
	bodies []string
	header http.Header
	answer http.HandlerFunc
}

func newProvider(t *testing.T) *provider {
	p := &provider{}
	p.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		b, err := io.ReadAll(r.Body)
		if err != nil {
			return
		}
		sum := sha256.Sum256(b)
		p.mu.Lock()
		p.bodies, p.header = append(p.bodies, hex.EncodeToString(sum[:])), r.Header
		answer := p.answer
		p.mu.Unlock()
		if answer != nil {
			answer(w, r)
			return
		}
		_, _ = io.WriteString(w, `{"choices":[]}`)
	}))
	t.Cleanup(p.Close)
	return p
}

// setAnswer replaces the handler of later requests. nil restores the default response.
func (p *provider) setAnswer(answer http.HandlerFunc) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.answer = answer
}

func (p *provider) got() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return append([]string(nil), p.bodies...)
}

// site is one member with a gate, and the provider that it may ask.
type site struct {
	erased  atomic.Bool // all documents count as erased
	t       *testing.T
	dir     string
	state   *settingtest.Memory
	store   blob.Store
	gate    *egress.Gate
	purse   *budget.Budget
	silence atomic.Int64
	out     *provider
	usage   egress.Usage
}

func newSite(t *testing.T) *site {
	t.Helper()
	s := &site{t: t, dir: t.TempDir(), state: settingtest.New(), out: newProvider(t)}
	var err error
	if s.store, err = blob.OpenFiles(filepath.Join(s.dir, "blobs")); err != nil {
		t.Fatal(err)
	}
	s.start()
	return s
}

func (s *site) start() {
	s.purse = budget.New(budget.Config{Member: "n1", State: s.state})
	s.gate = egress.Open(egress.Config{
		Member: "n1", Dir: filepath.Join(s.dir, "egress"), State: s.state, Store: s.store, Purse: s.purse, Usage: s.usage,
		Gone:    func(doc.ID) bool { return s.erased.Load() },
		Silence: func() time.Duration { return time.Duration(s.silence.Load()) },
		Key:     func(string) string { return "" }, Secrets: s.state, Logger: slog.New(slog.DiscardHandler),
	})
	s.t.Cleanup(s.gate.Close)
}

// open lets the total of invoices leave, for at most a cap.
func (s *site) open(micros int64) {
	s.t.Helper()
	s.change(func(c *doc.LLMSettings) {
		c.Providers = []doc.Provider{{
			Name: "outside", Kind: doc.ProviderOpenAI, URL: s.out.URL + "/v1", Model: "m", On: true, Prices: &doc.Prices{In: 1_000_000, Out: 1_000_000},
		}}
		c.Policy.Rules = []doc.EgressRule{{Type: "invoice", Field: "total_gross", Allow: doc.CloudText}}
		c.Caps = doc.SpendingLimits{{Per: doc.CapMonth, Micros: micros}}
	})
}

func (s *site) change(fn func(*doc.LLMSettings)) {
	s.t.Helper()
	if _, err := s.gate.Settings().Change(s.t.Context(), 0, func(c *doc.LLMSettings) error { fn(c); return nil }); err != nil {
		s.t.Fatal(err)
	}
}

const invoice = doc.ID("0123456789abcdefghjkmnpqrs")

func question() doc.EgressRequest {
	return doc.EgressRequest{
		Document: invoice, Type: "invoice", Source: "http", Fields: []string{"total_gross"}, Why: "0.71 below 0.96",
		Provider: "outside", Model: "m", Prompt: 3, Form: doc.CloudText, Attempt: 1,
	}
}

func (s *site) ask(q doc.EgressRequest, body string) error {
	s.t.Helper()
	r, err := http.NewRequestWithContext(s.t.Context(), http.MethodPost, s.out.URL+"/v1/chat/completions", strings.NewReader(body))
	if err != nil {
		s.t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("X-Secret", "site")
	resp, done, err := s.gate.Send(s.t.Context(), q, r)
	if err != nil {
		return err
	}
	if _, err := io.Copy(io.Discard, resp.Body); err != nil {
		_, err := done(doc.EgressOutcome{Error: "cut"})
		return err
	}
	if err := resp.Body.Close(); err != nil {
		return err
	}
	_, err = done(doc.EgressOutcome{Finish: "stop", Cost: doc.Cost{TokensIn: 30, TokensOut: 5}})
	return err
}

func body(n int) string {
	return fmt.Sprintf(`{"model":"m","max_tokens":10,"messages":[{"role":"user","content":"question %d"}]}`, n)
}

func TestGate_NothingLeavesUnlessAllowed(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	refuse := func(what string, q doc.EgressRequest, body, detail string) {
		t.Helper()
		if err := s.ask(q, body); doc.DetailOf(err) != detail {
			t.Errorf("%s: %v, want %s", what, err, detail)
		}
	}
	refuse("without settings", question(), body(1), doc.DetailCloudPolicy)
	s.open(1_000_000)
	q := question()
	q.Fields = append(q.Fields, "iban")
	refuse("a field that no rule names", q, body(1), doc.DetailCloudPolicy)
	q = question()
	q.Form = doc.CloudCrop
	refuse("more than the rule allows", q, body(1), doc.DetailCloudPolicy)
	refuse("a picture called text", question(), `{"max_tokens":1,"messages":[{"image_url":"data:image/png;base64,"}]}`, doc.DetailCloudPolicy)
	refuse("a long text", question(), body(1)+strings.Repeat(" ", 40<<10), doc.DetailCloudPolicy)
	refuse("no longest answer", question(), `{}`, doc.DetailCloudPrice)
	q = question()
	q.Fields = nil
	refuse("for no field", q, body(1), doc.DetailCloudPolicy)
	s.change(func(c *doc.LLMSettings) { c.Providers[0].Prices = nil })
	refuse("without a price", question(), body(1), doc.DetailCloudPrice)
	s.change(func(c *doc.LLMSettings) { c.Providers[0].On = false })
	refuse("when it is off", question(), body(1), doc.DetailCloudPolicy)
	if got := s.out.got(); len(got) != 0 {
		t.Errorf("%d requests left", len(got))
	}
	if d, err := s.gate.Entries(t.Context(), "", 10); err != nil || len(d) != 0 {
		t.Errorf("the ledger has %v, %v", d, err)
	}
}

// A key goes to the host for which it was given, and to no other.
func TestGate_KeepsAKeyToItsHost(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.open(1_000_000)
	if err := s.gate.SetKey(t.Context(), "outside", " secret\n"); err != nil {
		t.Fatal(err)
	}
	if err := s.ask(question(), body(1)); err != nil || s.out.header.Get("Authorization") != "Bearer secret" {
		t.Errorf("%v, with %q", err, s.out.header.Get("Authorization"))
	}
	s.out = newProvider(t)
	s.change(func(c *doc.LLMSettings) { c.Providers[0].URL = s.out.URL + "/v1" })
	if err := s.ask(question(), body(2)); err != nil || s.out.header.Get("Authorization") != "" {
		t.Errorf("%v, and another host got %q", err, s.out.header.Get("Authorization"))
	}
}

func TestGate_IntentIsDurableBeforeTheFirstByte(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.open(1_000_000)
	var before atomic.Int64
	s.out.setAnswer(func(w http.ResponseWriter, r *http.Request) {
		err := s.store.List(r.Context(), "egress/", "", func(blob.Info) error { before.Add(1); return nil })
		if err == nil {
			_, _ = io.WriteString(w, `{}`)
		}
	})
	for i := range 3 {
		if err := s.ask(question(), body(i)); err != nil {
			t.Fatal(err)
		}
	}
	if before.Load() != 1+3+5 { // each intent, and the outcomes before it
		t.Errorf("the ledger had %d entries when the questions arrived", before.Load())
	}
	if h := s.out.header; h.Get("Content-Type") != "application/json" || h.Get("X-Secret") != "" {
		t.Errorf("headers that left: %v", h)
	}
	all, err := s.gate.Entries(t.Context(), invoice, 10)
	if err != nil || len(all) != 3 {
		t.Fatalf("%d in the ledger, %v", len(all), err)
	}
	left := map[string]int{}
	for _, sum := range s.out.got() {
		left[sum]++
	}
	for _, d := range all {
		left[d.BodySHA256]--
		if d.Outcome == nil || d.Outcome.Status != 200 || d.Outcome.Cost.Micros != 35 || d.Most.Micros < 35 {
			t.Errorf("%s: %+v, at most %d", d.ID, d.Outcome, d.Most.Micros)
		}
		one, raw, err := s.gate.Entry(t.Context(), d.ID)
		if err != nil || one.ID != d.ID || one.Outcome == nil || fmt.Sprintf("%x", sha256.Sum256(raw)) != d.BodySHA256 {
			t.Errorf("%s: %d bytes, %v", d.ID, len(raw), err)
		}
	}
	maps.DeleteFunc(left, func(_ string, n int) bool { return n == 0 })
	if len(left) != 0 {
		t.Errorf("ledger and wire differ: %v", left)
	}
	if c, err := s.gate.VerifyLog(t.Context()); err != nil || len(c.Problems) != 0 || c.Sent != 3 || c.Open != 0 || c.Bodies != 3 {
		t.Errorf("the check says %+v, %v", c, err)
	}
	if err := egress.DeleteBodies(t.Context(), s.store, invoice); err != nil {
		t.Fatal(err)
	}
	if _, raw, err := s.gate.Entry(t.Context(), all[0].ID); err != nil || len(raw) != 0 {
		t.Errorf("after the document was erased %d bytes are left, %v", len(raw), err)
	}
}

func TestGate_SendsNothingOfAnErasedDocument(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.open(1_000_000)
	s.erased.Store(true)
	if err := s.ask(question(), body(1)); doc.CodeOf(err) != doc.Forbidden || len(s.out.got()) != 0 {
		t.Errorf("%d requests were sent: %v", len(s.out.got()), err)
	}
}

func TestGate_FollowsNothingElsewhere(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.open(1_000_000)
	elsewhere := newProvider(t)
	s.out.setAnswer(func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, elsewhere.URL+"/v1/chat/completions", http.StatusTemporaryRedirect)
	})
	if err := s.ask(question(), body(1)); doc.DetailOf(err) != doc.DetailCloudPolicy {
		t.Errorf("a redirect gives %v", err)
	}
	if len(elsewhere.got()) != 0 {
		t.Error("the question went on to another host")
	}
	q, err := http.NewRequestWithContext(t.Context(), http.MethodPost, elsewhere.URL+"/v1/chat/completions", strings.NewReader(body(1)))
	if err != nil {
		t.Fatal(err)
	}
	if _, _, err := s.gate.Send(t.Context(), question(), q); doc.DetailOf(err) != doc.DetailCloudPolicy || len(elsewhere.got()) != 0 {
		t.Errorf("a host that is not the provider's: %v", err)
	}
}

func TestGate_StopEndsWhatIsUnderWay(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.open(1_000_000)
	arrived, end := make(chan struct{}), make(chan struct{})
	s.out.setAnswer(func(_ http.ResponseWriter, r *http.Request) {
		close(arrived)
		select {
		case <-r.Context().Done():
		case <-end:
		}
	})
	defer close(end)
	answer := make(chan error, 1)
	go func() { answer <- s.ask(question(), body(1)) }()
	<-arrived
	if err := s.gate.Stop(t.Context(), "ada"); err != nil {
		t.Fatal(err)
	}
	if err := <-answer; doc.DetailOf(err) != doc.DetailCloudStopped {
		t.Errorf("the question under way ends with %v", err)
	}
	if err := s.ask(question(), body(2)); doc.DetailOf(err) != doc.DetailCloudStopped || !strings.Contains(err.Error(), "ada") {
		t.Errorf("after the stop: %v", err)
	}
	if err := s.gate.Resume(t.Context()); err != nil {
		t.Fatal(err)
	}
	s.out.setAnswer(nil)
	if err := s.ask(question(), body(3)); err != nil {
		t.Errorf("after the stop ended: %v", err)
	}
	s.silence.Store(int64(2 * time.Second))
	if err := s.ask(question(), body(4)); doc.DetailOf(err) != doc.DetailCloudStopped {
		t.Errorf("without a word from the leader: %v", err)
	}
	if n := len(s.out.got()); n != 2 {
		t.Errorf("%d questions left, want 2", n)
	}
}

func TestGate_CapHolds(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.open(5000)
	n := 0
	var err error
	for ; err == nil; n++ {
		err = s.ask(question(), body(n))
	}
	if doc.DetailOf(err) != doc.DetailCloudCap {
		t.Fatal(err)
	}
	if spent := 35 * len(s.out.got()); spent > 5000 || spent < 4500 {
		t.Errorf("%d of 5000 spent", spent)
	}
}

// A member that dies goes on with its numbers and its money, and what was under way
// counts in full.
func TestGate_GoesOnAfterADeath(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.open(1_000_000)
	for i := range 5 {
		if err := s.ask(question(), body(i)); err != nil {
			t.Fatal(err)
		}
		s.start() // the one before is gone without a word
	}
	c, err := s.gate.VerifyLog(t.Context())
	if err != nil || len(c.Problems) != 0 || c.Sent != 5 || c.Entries != 10 {
		t.Errorf("the check says %+v, %v", c, err)
	}
	use, err := s.purse.LimitUsage(doc.SpendingLimits{{Per: doc.CapMonth, Micros: 1_000_000}})
	if err != nil || use[0].Drawn > 20_000 { // one block
		t.Errorf("%+v was drawn for five questions, %v", use, err)
	}
}

func TestGate_CheckNoticesWhatIsMissing(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.open(1_000_000)
	for i := range 3 {
		if err := s.ask(question(), body(i)); err != nil {
			t.Fatal(err)
		}
	}
	var keys []string
	if err := s.store.List(t.Context(), "egress/", "", func(i blob.Info) error { keys = append(keys, i.Key); return nil }); err != nil {
		t.Fatal(err)
	}
	if err := s.store.Delete(t.Context(), keys[2]); err != nil {
		t.Fatal(err)
	}
	if c, err := s.gate.VerifyLog(t.Context()); err != nil || len(c.Problems) != 1 {
		t.Errorf("an entry is gone, and the check says %+v, %v", c, err)
	}
}

// TestTrial_LeavesBeforeAnythingIsAllowed: its fixed words do, and no others under its name.
func TestTrial_LeavesBeforeAnythingIsAllowed(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.open(1_000_000)
	s.change(func(c *doc.LLMSettings) { c.Providers[0].On, c.Policy.Rules = false, nil })
	q := egress.ConnectionTestRequest()
	q.Sending.Provider, q.Sending.Model = "outside", "m"
	for system, may := range map[string]bool{
		q.System: true, q.System + "\nAnswer with one JSON object of this schema and nothing else:\n" + string(q.Schema): true, q.System + "\nErika Mustermann": false, q.System + "\nErika Mustermann\n" + string(q.Schema): false,
	} {
		for _, user := range []string{q.User, q.User + "\nErika Mustermann"} {
			raw, err := json.Marshal(map[string]any{"model": "m", "max_tokens": 80, "messages": []map[string]string{{"role": "system", "content": system}, {"role": "user", "content": user}}})
			if err != nil {
				t.Fatal(err)
			}
			r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, s.out.URL+"/v1/chat/completions", bytes.NewReader(raw))
			if err != nil {
				t.Fatal(err)
			}
			resp, done, err := s.gate.Send(t.Context(), q.Sending, r)
			if may = may && user == q.User; may != (err == nil) {
				t.Errorf("%q, %q: %v", system, user, err)
			}
			if err == nil {
				if err := resp.Body.Close(); err != nil {
					t.Error(err)
				}
				if _, err := done(doc.EgressOutcome{}); err != nil {
					t.Error(err)
				}
			}
		}
	}
	if all, err := s.gate.Entries(t.Context(), "", 10); err != nil || len(all) != 2 {
		t.Errorf("%d trials in the ledger, %v", len(all), err)
	}
}

func TestPreview_ShowsTheBytesAndSendsNone(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.open(1_000_000)
	got, err := egress.Preview(t.Context(), func(ctx context.Context) error {
		r, err := http.NewRequestWithContext(ctx, http.MethodPost, s.out.URL+"/v1/chat/completions", strings.NewReader(body(1)))
		if err != nil {
			return err
		}
		_, _, err = s.gate.Send(ctx, question(), r)
		return err
	})
	if err != nil || len(got) != 1 || string(got[0].Body) != body(1) || got[0].Refused != "" || got[0].Most.Micros == 0 {
		t.Errorf("%+v, %v", got, err)
	}
	if len(s.out.got()) != 0 {
		t.Error("it left")
	}
}

func TestGate_ListsRequestsBeforeTheirNodeHasPublishedItsHead(t *testing.T) {
	s := newSite(t)
	s.open(1_000_000)
	if err := s.ask(question(), body(10)); err != nil {
		t.Fatal(err)
	}
	state := settingtest.New()
	other := egress.Open(egress.Config{
		Member: "n2", Dir: t.TempDir(), State: state, Store: s.store, Purse: budget.New(budget.Config{Member: "n2", State: state}),
		Secrets: state, Logger: slog.New(slog.DiscardHandler),
	})
	defer other.Close()
	for _, id := range []doc.ID{invoice, ""} {
		if entries, err := other.Entries(t.Context(), id, 10); err != nil || len(entries) != 1 {
			t.Errorf("for the document %q, the other node lists %+v: %v", id, entries, err)
		}
	}
}

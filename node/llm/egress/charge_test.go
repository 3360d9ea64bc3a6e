package egress_test

import (
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/index"
)

// failWith sends a request that the provider answers with an error status, and returns its entry in the log.
func (s *site) failWith(status int) doc.EgressEntry {
	s.t.Helper()
	s.out.setAnswer(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) })
	defer s.out.setAnswer(nil)
	url := s.out.URL + "/v1/chat/completions"
	r, err := http.NewRequestWithContext(s.t.Context(), http.MethodPost, url, strings.NewReader(body(1)))
	s.must(err)
	resp, done, err := s.gate.Send(s.t.Context(), question(), r)
	s.must(err)
	s.must(resp.Body.Close())
	_, err = done(doc.EgressOutcome{Error: "failed"})
	s.must(err)
	entries, err := s.gate.Entries(s.t.Context(), invoice, 1)
	s.must(err)
	return entries[0]
}

func (s *site) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *site) status() doc.LLMStatus {
	s.t.Helper()
	status, err := s.gate.Status()
	s.must(err)
	return status
}

func TestGate_ChargesNoRefusalAndBoundsPossibleCosts(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.open(1_000_000)
	var total int64
	for status, mayBeBilled := range map[int]bool{429: false, 500: false, 503: false, 529: false, 408: true, 504: true} {
		entry, want := s.failWith(status), int64(0)
		if mayBeBilled {
			want = entry.Most.Micros
		}
		total += want
		o, counted := entry.Outcome, s.status().Caps[0].Spent
		if o.Cost != (doc.Cost{}) || o.PossibleMicros != want || counted != total {
			t.Errorf("status %d: the outcome is %+v, and the limit counts %d instead of %d", status, o, counted, total)
		}
	}
}

func TestGate_AddsUpAnExistingLog(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.open(1_000_000)
	s.must(s.ask(question(), body(1)))
	possible := s.failWith(http.StatusGatewayTimeout).Most.Micros
	s.gate.Close()
	db, err := index.Open(filepath.Join(s.dir, "cache.db"), cache.Options{})
	s.must(err)
	t.Cleanup(func() { s.must(db.Close()) })
	s.usage = db.Index()
	s.start()
	s.must(s.ask(question(), body(2)))
	want := doc.LLMSpending{Today: 70, Month: 70, PossibleToday: possible, PossibleMonth: possible}
	for deadline := time.Now().Add(time.Minute); s.status().Spent != want; time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("the spending is %+v, want %+v", s.status().Spent, want)
		}
	}
	if use, err := s.usage.DocumentModelUse(invoice); err != nil || use.CloudAnswers != 2 || use.CloudTokens != 70 {
		t.Errorf("the document's use is %+v, %v", use, err)
	}
}

func TestUpload_SendsNoErasedDocumentAndRefundsAFailure(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.open(1_000_000)
	s.out.setAnswer(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusServiceUnavailable) })
	upload := func() (refusal string, err error) {
		lines := []doc.BatchLine{{Sending: question(), Body: []byte(body(1))}}
		_, err = s.gate.Upload(t.Context(), s.status().Settings.Providers[0], "batch.jsonl", lines)
		return lines[0].Refused, err
	}
	if _, err := upload(); err == nil || len(s.out.got()) != 1 || s.status().Caps[0].Spent != 0 {
		t.Errorf("a failed upload returns %v, and leaves %+v", err, s.status().Caps)
	}
	s.erased.Store(true)
	if refusal, err := upload(); err != nil || refusal != egress.ErrErased.Error() || len(s.out.got()) != 1 {
		t.Errorf("an erased document gives %q and %v, after %d uploads", refusal, err, len(s.out.got()))
	}
}

package service

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// hours are around now, so that models are asked.
func hours(from, due time.Duration) doc.DeferralRule {
	now := time.Now()
	return doc.DeferralRule{From: now.Add(from).Format("15:04"), Due: now.Add(due).Format("15:04")}
}

// waitingSite has n receipts that may wait, read once.
func waitingSite(t *testing.T, n int, cfg llmtest.Config, w doc.DeferralRule) (*site, []doc.ID) {
	t.Helper()
	s := newSite(t, cfg)
	s.change(func(c *doc.LLMSettings) { c.Wait = []doc.DeferralRule{w} })
	var ids []doc.ID
	for i := range n {
		r := s.add(i, fmt.Sprintf("%d.50", 10+i))
		ids = append(ids, r.ID)
		if r := s.read(r.ID); r.State != doc.StateHeld || r.Reason.Until == nil || len(r.Result.Fields) == 0 {
			t.Fatalf("%s: %+v", r.State, r.Reason)
		}
	}
	return s, ids
}

// By day nothing is asked. In the hours for it all questions leave together at the lower price, and
// the documents find their answers.
func TestWait_AskedTogetherAtNight(t *testing.T) {
	t.Parallel()
	day, early := waitingSite(t, 2, llmtest.Config{}, hours(2*time.Hour, 4*time.Hour))
	day.runRound(early)
	if got := len(day.standin.Requests()); got != 0 || day.DeferredCounts()["an answer"] != 2 {
		t.Errorf("%d questions by day, waiting %v", got, day.DeferredCounts())
	}

	s, ids := waitingSite(t, 12, llmtest.Config{Faults: map[llmtest.Fault]float64{llmtest.Schema: 0.5}, Seed: 3}, hours(-time.Hour, 4*time.Hour))
	s.runRound(ids)
	if got := len(s.state.List(batchKind)); got != 1 {
		t.Fatalf("%d batches", got)
	}
	for range 3 {
		s.runRound(ids)
	}
	asked, without := len(s.standin.Requests()), 0
	for _, id := range ids {
		r := s.document(id)
		if r.State == doc.StateHeld || r.Result.Usage.Questions != 1 {
			t.Errorf("%s: %s after %+v, %v", id, r.State, r.Result.Usage, r.Reason)
		}
		if len(r.Result.Asked) == 0 {
			without++
		}
	}
	if asked != len(ids) || without == 0 || without == len(ids) || len(s.state.List(batchKind)) != 0 || s.standin.Files() != 0 {
		t.Errorf("%d questions about %d documents, %d without an answer; %d files stay", asked, len(ids), without, s.standin.Files())
	}
	if c, err := s.VerifyLog(t.Context()); err != nil || len(c.Problems) > 0 || c.Open != 0 {
		t.Errorf("ledger %+v, %v", c, err)
	}
}

// What a provider did not come to is put into the next batch.
func TestWait_ABatchThatExpires(t *testing.T) {
	t.Parallel()
	s, ids := waitingSite(t, 4, llmtest.Config{Expires: 0.5}, hours(-time.Hour, 4*time.Hour))
	for range 8 {
		s.runRound(ids)
	}
	for _, id := range ids[:3] {
		if r := s.document(id); r.State == doc.StateHeld {
			t.Errorf("%s waits still: %v", id, r.Reason)
		}
	}
}

// A member dies after a batch has begun and before it has noted that: the next one finds it, and
// asks nothing twice.
func TestWait_ABatchOfADeadMember(t *testing.T) {
	t.Parallel()
	s, ids := waitingSite(t, 3, llmtest.Config{BatchTakes: time.Millisecond}, hours(-time.Hour, 4*time.Hour))
	s.runRound(ids)
	for mark := range s.state.List(batchKind) {
		raw, _, _ := s.state.Get(batchKind, mark)
		b := decode(t, raw)
		b.ID, b.Seen, b.At = "", time.Time{}, b.At.Add(-time.Hour)
		if err := s.batches().At(mark).Overwrite(t.Context(), b); err != nil {
			t.Fatal(err)
		}
	}
	s.start("n2")
	for range 4 {
		s.runRound(ids)
	}
	if got := len(s.standin.Requests()); got != len(ids) {
		t.Errorf("%d questions about %d documents", got, len(ids))
	}
	for _, id := range ids {
		if r := s.document(id); r.State == doc.StateHeld || len(r.Result.Asked) == 0 {
			t.Errorf("%s: %s, %v", id, r.State, r.Reason)
		}
	}
}

// Without batches, documents are processed again when their time has come, and are asked about then.
func TestWait_SentSinglyWhereThereIsNoBatch(t *testing.T) {
	t.Parallel()
	s := newSite(t, llmtest.Config{})
	s.change(func(c *doc.LLMSettings) {
		c.Providers[0].Abilities.Batch = false
		c.Wait = []doc.DeferralRule{hours(2*time.Hour, 4*time.Hour)}
	})
	id := s.read(s.add(1, "10.50").ID).ID
	if r := s.runJob(id); r.State != doc.StateHeld || s.Backlog().Deferred != 1 {
		t.Fatalf("before its time the document is %s; %+v", r.State, s.Backlog())
	}
	s.change(func(c *doc.LLMSettings) { c.Wait = []doc.DeferralRule{hours(-time.Hour, 4*time.Hour)} })
	s.runRound([]doc.ID{id})
	if r := s.document(id); r.AwaitsModel() || r.Result.Usage.Questions != 1 {
		t.Errorf("%s, %+v", r.State, r.Result.Usage)
	}
}

// A document that finds no money waits for it, and says so.
func TestWait_ForMoney(t *testing.T) {
	t.Parallel()
	s := newSite(t, llmtest.Config{})
	s.change(func(c *doc.LLMSettings) {
		c.Providers[0].Abilities.Batch = false
		c.Wait, c.Caps = []doc.DeferralRule{hours(-time.Hour, 4*time.Hour)}, doc.SpendingLimits{{Per: doc.CapMonth, Micros: 1}}
	})
	r := s.read(s.add(1, "10.50").ID)
	if r.State != doc.StateHeld || r.Reason.Detail != doc.DetailCloudCap {
		t.Fatalf("%s: %+v", r.State, r.Reason)
	}
	s.runJob(r.ID)
	if s.document(r.ID).State != doc.StateHeld || s.DeferredCounts()["money"] != 1 {
		t.Errorf("%s, waiting %v", s.document(r.ID).State, s.DeferredCounts())
	}
	s.change(func(c *doc.LLMSettings) { c.Caps[0].Micros = 100_000_000 })
	s.runJob(r.ID)
	if got := s.document(r.ID).State; got != doc.StateQueued {
		t.Errorf("with money it is %s", got)
	}
}

// A forecast is made of what the latest documents brought, and of what those would have brought
// that wanted a model while none was asked.
func TestForecast(t *testing.T) {
	t.Parallel()
	s := newSite(t, llmtest.Config{})
	for i := range 4 {
		s.add(i, "10.50")
	}
	ahead := func() doc.ModelForecast {
		t.Helper()
		f, err := s.Forecast(t.Context(), "", 1000)
		if err != nil || f.Seen != 4 || f.Left == nil {
			t.Errorf("%+v, %v", f, err)
		}
		return f
	}
	before := ahead()
	if before.Questions != 1000 || before.Micros == 0 || before.Minutes != 0 {
		t.Errorf("before a model was asked: %+v", before)
	}
	for i := range 2 {
		s.read(doc.ID(fmt.Sprintf("%026d", i)))
	}
	f := ahead()
	if f.Questions != 1000 || f.Micros == 0 || f.Micros > before.Micros {
		t.Errorf("with two answers %+v; at most it was %+v", f, before)
	}
	s.change(func(c *doc.LLMSettings) { c.Caps[0].Micros = f.Micros / 2 })
	if f = ahead(); f.Enough == 0 || f.Enough >= 500 {
		t.Errorf("with half the money %+v", f)
	}
	s.change(func(c *doc.LLMSettings) { c.Policy.Rules[0].Allow = doc.CloudNever })
	if f = ahead(); f.Questions != 500 {
		t.Errorf("where nothing may leave any more %+v", f)
	}
}

func decode(t *testing.T, raw []byte) (b batchJob) {
	t.Helper()
	if err := json.Unmarshal(raw, &b); err != nil {
		t.Fatal(err)
	}
	return b
}

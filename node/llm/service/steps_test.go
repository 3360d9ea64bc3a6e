package service

import (
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/budget"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// routedSite has a route that compares the models first and second, so that every receipt needs both.
type routedSite struct {
	*site
	second *llmtest.Server
}

func newRoutedSite(t *testing.T, change func(*doc.LLMSettings)) *routedSite {
	s := &routedSite{keyed(t, llmtest.Config{}), llmtest.New(llmtest.Config{Models: []llmtest.Model{{ID: "second", Plain: true}}})}
	server := httptest.NewServer(s.second)
	t.Cleanup(server.Close)
	s.change(func(c *doc.LLMSettings) {
		c.Providers[0].Kind, c.Providers[0].Name, c.Providers[0].Confirms = doc.ProviderCompatible, "first", true
		c.Providers = append(c.Providers, c.Providers[0])
		c.Providers[1].Name, c.Providers[1].Model, c.Providers[1].URL = "second", "second", server.URL+"/v1"
		c.Routes = []doc.ModelRoute{{Models: []string{"first", "second"}, Compare: true}}
		c.Policy.Rules[0].Allow = doc.CloudPage
		if change(c); c.Providers[0].LAN {
			c.Providers[0].Prices = nil
		}
	})
	return s
}

// deferSecond returns a change that sends the second model's requests in batches, from the given time on.
func deferSecond(from time.Duration) func(*doc.LLMSettings) {
	return func(c *doc.LLMSettings) {
		c.Wait, c.Providers[1].Abilities.Batch = []doc.DeferralRule{hours(from, 4*time.Hour)}, true
		c.Wait[0].Provider = "second"
	}
}

// advance runs the jobs of a document until its revision stays the same, but polls no batch.
func (s *routedSite) advance(id doc.ID) doc.Record {
	s.t.Helper()
	for range 10 {
		before := s.document(id)
		if before.State == doc.StateQueued {
			s.plan(id)
		} else if r := s.runJob(id); r.Revision == before.Revision {
			return r
		}
	}
	s.t.Fatalf("the document keeps changing: %+v", s.document(id))
	return doc.Record{}
}

func (s *routedSite) expectEnd(r doc.Record, provider string, first, second int) {
	s.t.Helper()
	step, _ := r.Result.FinalStep()
	if a, b := len(s.standin.Requests()), len(s.second.Requests()); r.AwaitsModel() || step.Provider != provider || a != first || b != second {
		s.t.Errorf("the document is %s after %d and %d requests, want the answer of %s after %d and %d: %+v, %q",
			r.State, a, b, provider, first, second, r.Result.Steps, r.Result.Warnings)
	}
}

func TestEachStepWaitsInTheSlotsOfItsModel(t *testing.T) {
	t.Parallel()
	for _, lan := range []bool{false, true} {
		s := newRoutedSite(t, func(c *doc.LLMSettings) { c.Providers[0].LAN = lan })
		r := s.read(s.add(1, "10.50").ID)
		if awaitedModel(r) != "second" || r.IsProcessed() {
			t.Fatalf("after the first step, the document is %s and waits for %q", r.State, awaitedModel(r))
		}
		var leave []func()
		for free, ok := s.admit(r, s.currentSettings()); ok; free, ok = s.admit(r, s.currentSettings()) {
			leave = append(leave, free)
		}
		other := s.advance(s.plan(s.add(2, "11.50").ID).ID)
		if len(leave) != slotsPerModel || awaitedModel(other) != "second" || len(s.second.Requests()) > 0 {
			t.Fatalf("with %d slots of the second model taken, another document waits for %q", len(leave), awaitedModel(other))
		}
		s.start("n1")
		s.expectEnd(s.advance(r.ID), "second", 2, 1)
	}
}

func TestSecondStepGoesIntoABatch(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ lan, isFirstDown bool }{{false, false}, {true, false}, {false, true}, {true, true}} {
		s := newRoutedSite(t, func(settings *doc.LLMSettings) { settings.Providers[0].LAN = c.lan; deferSecond(-time.Hour)(settings) })
		first := 1
		if c.isFirstDown {
			s.recordOutage("first", time.Minute)
			s.change(func(c *doc.LLMSettings) { c.Routes[0].Compare = false })
			first = 0
		}
		id := s.plan(s.add(1, "10.50").ID).ID
		if r := s.advance(id); r.State != doc.StateHeld || awaitedModel(r) != "second" || len(s.standin.Requests()) != first {
			t.Fatalf("%+v: the document is %s: %+v", c, r.State, r.Result.Steps)
		}
		if s.runBatchTask(t.Context()); len(s.state.List(batchKind)) != 1 {
			t.Fatalf("%+v: no batch has been submitted", c)
		}
		s.runBatchTask(t.Context())
		s.expectEnd(s.advance(id), "second", first, 1)
	}
}

func TestSecondStepWaitsForBudget(t *testing.T) {
	t.Parallel()
	s := newRoutedSite(t, func(c *doc.LLMSettings) {
		deferSecond(-time.Hour)(c)
		c.Providers[0].LAN, c.Providers[1].Abilities.Batch, c.Caps[0].Micros = true, false, 1
	})
	r := s.advance(s.plan(s.add(1, "10.50").ID).ID)
	if waitKindOf(r) != forBudget || awaitedModel(r) != "second" || len(s.standin.Requests()) != 1 {
		t.Fatalf("the document is %s: %+v", r.State, r.Reason)
	}
	s.change(func(c *doc.LLMSettings) { c.Caps[0].Micros = 100_000_000 })
	s.expectEnd(s.advance(r.ID), "second", 1, 1)
	for model, want := range map[string]bool{"first": false, "second": true} {
		exhausted := []doc.SpendingLimitUsage{{SpendingLimit: doc.SpendingLimit{Provider: "first"}}}
		if got := withinBudget(exhausted, budget.Scope{Type: r.Result.Type, Provider: model}, 1); got != want {
			t.Errorf("with the first model's limit reached, %s is within its budget: %t", model, got)
		}
	}
}

func TestRouteChangesWhileADocumentWaits(t *testing.T) {
	t.Parallel()
	for name, wait := range map[string]func(*routedSite){
		"outage":      func(s *routedSite) { s.recordOutage("second", time.Minute) },
		"long outage": func(s *routedSite) { s.recordOutage("second", maxOutage) },
		"schedule":    func(s *routedSite) { s.change(deferSecond(2 * time.Hour)) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRoutedSite(t, func(*doc.LLMSettings) {})
			wait(s)
			id := s.advance(s.plan(s.add(1, "10.50").ID).ID).ID
			s.change(func(c *doc.LLMSettings) { c.Providers[1].On = false })
			if r := s.advance(id); !isFollowUp(r) || r.Result.Pending != "second" || !hasAnswer(*r.Result) || !strings.Contains(s.Backlog().Cause, "second is disabled") {
				t.Fatalf("with the second model disabled, the document is %s: %+v; %+v", r.State, r.Result, s.Backlog())
			}
			s.change(func(c *doc.LLMSettings) { c.Routes = []doc.ModelRoute{{Models: []string{"first"}}} })
			r := s.advance(id)
			if s.expectEnd(r, "first", 1, 0); r.Result.HasWarning(doc.WarnLLMFailed) || r.Result.HasHold(doc.HoldReadingPending) {
				t.Errorf("without the second step, the result is %+v", r.Result)
			}
		})
	}
}

func TestReleaseKeepsTheEarlierAnswer(t *testing.T) {
	t.Parallel()
	for name, wait := range map[string]func(*routedSite){
		"outage":      func(s *routedSite) { s.recordOutage("second", time.Minute) },
		"long outage": func(s *routedSite) { s.recordOutage("second", maxOutage) },
		"schedule":    func(s *routedSite) { s.change(deferSecond(2 * time.Hour)) },
		"in review": func(s *routedSite) {
			s.change(func(c *doc.LLMSettings) { c.Providers[0].LAN = true })
			s.recordOutage("second", time.Minute)
		},
	} {
		s := newRoutedSite(t, func(*doc.LLMSettings) {})
		wait(s)
		id := s.advance(s.plan(s.add(1, "10.50").ID).ID).ID
		if got, err := s.ReleaseBacklog(t.Context(), doc.LLMRelease{}); err != nil || got.Documents != 1 {
			t.Fatalf("%s: %+v, %v", name, got, err)
		}
		r := s.document(id)
		if s.expectEnd(r, "first", 1, 0); !r.Result.HasWarning(doc.WarnLLMReleased) || !r.Result.HasHold(doc.HoldRouteUnfinished) || s.needsRetry(r) {
			t.Errorf("%s: the released result is %+v", name, r.Result)
		}
	}
}

func TestRetryAsksOnlyTheStepThatWasGivenUp(t *testing.T) {
	t.Parallel()
	s := newRoutedSite(t, func(*doc.LLMSettings) {})
	s.change(func(c *doc.LLMSettings) { slices.Reverse(c.Routes[0].Models) }) // refuse applies to the model named first
	repair := s.refuse("66,60", 403, "", "No.")
	id := s.read(s.add(1, "66.60").ID).ID
	if r := s.deliver(id); r.State != doc.StateReview || r.AwaitsModel() || !hasAnswer(*r.Result) || !strings.Contains(failureReason(*r.Result), "403") {
		t.Fatalf("the document is %s: %+v", r.State, r.Result)
	}
	repair()
	if got, err := s.RetryUnanswered(t.Context()); err != nil || got.Documents != 1 {
		t.Fatalf("the retry covers %+v, %v", got, err)
	}
	s.retrying.Lock() // the retry has ended
	defer s.retrying.Unlock()
	if r := s.advance(id); !isAnswered(r) || r.Result.HasHold(doc.HoldRouteUnfinished) || len(s.second.Requests()) != 1 {
		t.Errorf("after the retry and %d requests of the first step: %+v", len(s.second.Requests()), r.Result)
	}
}

func TestForecastFollowsTheRoute(t *testing.T) {
	t.Parallel()
	s := newRoutedSite(t, func(*doc.LLMSettings) {})
	s.add(1, "10.50")
	r := s.advance(s.plan(s.add(2, "11.50").ID).ID)
	f, err := s.Forecast(t.Context(), "", 1000)
	if err != nil || f.Questions != 2000 || f.Enough != 0 {
		t.Fatalf("%+v, %v", f, err)
	}
	var usage recentUsage
	usage.add(r, true)
	for100 := doc.SpendingLimit{Provider: "second", Micros: 100*r.Result.Steps[1].Micros + 1}
	if applyModelLimits(&f, []doc.SpendingLimitUsage{{SpendingLimit: for100}}, usage); f.Enough != 100 {
		t.Errorf("with the second model's budget for 100 documents: %+v", f)
	}
}

func TestUserWhoWaitsGetsTheAnswerBeforeADeferredStep(t *testing.T) {
	t.Parallel()
	s := newRoutedSite(t, deferSecond(2*time.Hour))
	r := s.add(1, "10.50")
	out := s.Complete(t.Context(), r, *r.Result, s.storedDocument(r, receipt).Words)
	r.Result = &out
	if s.expectEnd(r, "first", 1, 0); !strings.Contains(failureReason(out), "deferred") || out.AwaitedProvider() != "" {
		t.Errorf("the result is %+v", out)
	}
}

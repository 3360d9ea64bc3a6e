package service

import (
	"context"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
	"github.com/recto-edge/recto/node/llm/provider"
)

// recordOutage records that the named model has been failing for the given time.
func (s *site) recordOutage(name string, age time.Duration) {
	s.t.Helper()
	p, _ := s.currentSettings().Provider(name)
	outage := provider.Outage{Since: time.Now().Add(-age), Cause: *provider.UnreachableCause(p)}
	if err := provider.SharedOutage(s.state, p).Overwrite(s.t.Context(), outage); err != nil {
		s.t.Fatal(err)
	}
}

func TestOutageDelaysAndTheRequestFollows(t *testing.T) {
	t.Parallel()
	s := keyed(t, llmtest.Config{})
	s.recordOutage("far", time.Minute)
	id := s.add(1, "10.50").ID
	if r := s.read(id); r.State != doc.StateReading || s.Backlog().Waiting != 1 {
		t.Fatalf("during a short outage the document is %s; %+v", r.State, s.Backlog())
	}
	s.recordOutage("far", maxOutage)
	followUp := s.runJob(id)
	if followUp.State != doc.StateReview || !followUp.IsProcessed() || !followUp.AwaitsModel() || !followUp.Result.HasWarning(doc.WarnLLMFailed) {
		t.Fatalf("during a long outage the document is %s: %+v", followUp.State, followUp.Result)
	}
	if st, _ := s.Status(); s.runJob(id).Revision != followUp.Revision || len(s.standin.Requests()) > 0 || st.Unanswered != 0 {
		t.Errorf("the document does not simply wait: %d requests, %d to retry", len(s.standin.Requests()), st.Unanswered)
	}
	s.recheckFailingModels(t.Context())
	if r := s.runJob(id); r.AwaitsModel() || len(r.Result.Asked) == 0 || r.Result.HasWarning(doc.WarnLLMFailed) || s.Backlog().Waiting != 0 {
		t.Errorf("after the outage: %+v", r.Result)
	}
}

func TestEmergencyStopEndsTheWaitForAnOutage(t *testing.T) {
	t.Parallel()
	s := keyed(t, llmtest.Config{})
	s.recordOutage("far", maxOutage)
	followUp := s.read(s.add(1, "10.50").ID)
	s.recordOutage("far", time.Minute)
	reading := s.read(s.add(2, "10.50").ID)
	if s.Backlog().Waiting != 2 {
		t.Fatalf("before the stop: %+v", s.Backlog())
	}
	if err := s.Gate.Stop(t.Context(), "admin"); err != nil {
		t.Fatal(err)
	}
	for _, id := range []doc.ID{followUp.ID, reading.ID} {
		if r := s.runJob(id); r.State != doc.StateReview || waitKindOf(r) != forRetry {
			t.Errorf("%s is %s, and awaits a model: %t", id, r.State, r.AwaitsModel())
		}
	}
}

func TestRateLimitedModelIsNotProbedWhileDocumentsWait(t *testing.T) {
	t.Parallel()
	s := keyed(t, llmtest.Config{})
	p, id := s.currentSettings().Providers[0], s.plan(s.add(1, "10.50").ID).ID
	outage := provider.Outage{Since: time.Now().Add(-time.Minute), Cause: doc.Cause{Code: "model_busy"}}
	if err := provider.SharedOutage(s.state, p).Overwrite(t.Context(), outage); err != nil {
		t.Fatal(err)
	}
	if s.recheckFailingModels(t.Context()); !s.lastProbe[p.Name].IsZero() {
		t.Fatal("the model was probed")
	}
	r := s.runJob(id)
	if _, isFailing := s.models.CurrentOutage(p); isFailing || r.AwaitsModel() || len(s.standin.Requests()) != 1 {
		t.Errorf("after %d requests the document is %s, and the model is failing: %v", len(s.standin.Requests()), r.State, isFailing)
	}
}

func TestRequestThatAlwaysFailsIsGivenUp(t *testing.T) {
	t.Parallel()
	s := keyed(t, llmtest.Config{Faults: map[llmtest.Fault]float64{llmtest.Broken: 1}})
	r := s.read(s.add(1, "10.50").ID)
	for range maxFailures - 1 {
		s.models.ClearOutage(t.Context(), s.currentSettings().Providers[0]) // as if the model answered other requests
		r = s.runJob(r.ID)
	}
	if st, _ := s.Status(); r.AwaitsModel() || r.Result.Unanswered != "far" || st.Unanswered != 1 || len(s.standin.Requests()) > 2*maxFailures {
		t.Errorf("%s after %d requests: %+v", r.State, len(s.standin.Requests()), r.Result)
	}
}

func TestModelThatIsDownOrSlowBlocksNoOther(t *testing.T) {
	t.Parallel()
	s := keyed(t, llmtest.Config{})
	s.change(func(c *doc.LLMSettings) {
		other := c.Providers[0]
		other.Name = "other"
		c.Providers = append(c.Providers, other)
	})
	s.recordOutage("far", time.Minute)
	local := doc.Record{State: doc.StateReview, Result: &doc.Result{Pending: "slow"}}
	for n := range JobSlots {
		if _, ok := s.admit(local, s.currentSettings()); ok != (n < slotsPerModel) {
			t.Errorf("job %d of one model is admitted: %t", n, ok)
		}
	}
	if r := s.read(s.add(1, "10.50").ID); r.AwaitsModel() || len(r.Result.Asked) == 0 || len(s.standin.Requests()) != 1 {
		t.Errorf("%s after %d requests", r.State, len(s.standin.Requests()))
	}
}

// withoutJobs stands for a log that release 0.11.0 has written.
type withoutJobs struct{ documents }

func (withoutJobs) HasModelJob(context.Context, doc.ID) (bool, error) { return false, nil }

func TestDocumentsOfAnEarlierReleaseAreQueued(t *testing.T) {
	t.Parallel()
	s := keyed(t, llmtest.Config{})
	pending, deferred, unanswered, other := s.add(1, "10.50"), s.add(2, "10.50"), s.add(3, "10.50"), s.add(4, "10.50")
	pending.Result.Pending, unanswered.Result.Unanswered = "far", "far"
	deferred.State, deferred.Reason = doc.StateHeld, &doc.Error{Detail: doc.DetailCloudWait}
	s.docs[deferred.ID] = deferred
	if err := s.formerOutage().Overwrite(t.Context(), struct{}{}); err != nil {
		t.Fatal(err)
	}
	s.start("n1")
	s.cfg.Documents = withoutJobs{documents{s}}
	s.runLeaderTask(t.Context())
	for _, c := range []struct {
		before    doc.Record
		state     doc.State
		revisions uint64
	}{{pending, doc.StateReview, 1}, {deferred, doc.StateQueued, 1}, {unanswered, doc.StateQueued, 1}, {other, doc.StateReview, 0}} {
		if r := s.document(c.before.ID); r.State != c.state || r.Revision != c.before.Revision+c.revisions {
			t.Errorf("%s is %s at revision %d", r.ID, r.State, r.Revision)
		}
	}
	if s.formerOutage().Exists() {
		t.Error("the unanswered documents would be retried again")
	}
}

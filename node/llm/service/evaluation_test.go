package service

import (
	"fmt"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// ended waits until a trial has ended.
func (s *site) ended(name string) doc.Evaluation {
	s.t.Helper()
	for limit := time.Now().Add(5 * time.Minute); time.Now().Before(limit); time.Sleep(10 * time.Millisecond) {
		if t, ok := s.loadEvaluation(name); ok && t.Ended {
			return t.Evaluation
		}
	}
	s.t.Fatal("the trial does not end")
	panic("unreachable")
}

// reviewed puts n reviewed receipts on the site, and gives what a stand-in has to know of them.
func reviewedSite(t *testing.T, n int) *site {
	t.Helper()
	labels := llmtest.Labels{}
	for i := range n {
		labels[fmt.Sprint(i)] = map[string]string{"date": "2026-03-05", "total": fmt.Sprintf("%d.50", 10+i), "currency": "EUR"}
	}
	s := newSite(t, llmtest.Config{Labels: labels})
	for i := range n {
		total := fmt.Sprintf("%d.50", 10+i)
		s.review(s.add(i, total), total)
	}
	return s
}

// A new model is tried on reviewed documents for no more than was said before, and its answers are
// worth something only once somebody has approved it; one step back undoes that.
func TestTrial_BeforeAModelIsSwitchedOn(t *testing.T) {
	t.Parallel()
	s := reviewedSite(t, 120)
	s.change(func(c *doc.LLMSettings) { c.Providers[0].On = false })
	ctx := t.Context()
	plan, err := s.PlanEvaluation(ctx, "far", doc.EvaluationOptions{Documents: 110})
	if err != nil || plan.Documents != 110 || plan.Of != 120 || plan.Most == 0 {
		t.Fatalf("plan %+v, %v", plan, err)
	}
	if got := len(s.standin.Requests()); got != 0 {
		t.Errorf("a plan asked %d questions", got)
	}
	if _, err := s.ApproveModel(ctx, "far"); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("approved without a trial: %v", err)
	}
	if _, err := s.StartEvaluation(ctx, "far", "anna", doc.EvaluationOptions{Documents: 110}); err != nil {
		t.Fatal(err)
	}
	got := s.ended("far")
	if got.Asked != 110 || got.Error != "" || got.Cost.Micros == 0 || got.Cost.Micros > plan.Most {
		t.Errorf("trial %+v, planned at most %d", got, plan.Most)
	}
	accepted := 0
	for _, f := range got.Fields {
		if f.Right+f.Wrong+f.None != 110 || f.Right < 100 {
			t.Errorf("%+v", f)
		}
		accepted += f.Accepted
	}
	if len(got.Fields) == 0 || accepted == 0 {
		t.Errorf("%d would have been accepted of %+v", accepted, got.Fields)
	}

	s.add(999, "10.50") // of a vendor that nobody knows
	id := doc.ID(fmt.Sprintf("%026d", 999))
	if r := s.read(id); r.Result.Usage.Questions != 0 {
		t.Error("it was asked before it was approved")
	}
	if now, err := s.ApproveModel(ctx, "far"); err != nil || !now.Providers[0].On {
		t.Fatalf("%+v, %v", now.Providers, err)
	}
	r := s.read(id)
	if r.State != doc.StateDone || r.Result.Route != doc.RouteLLMCloud || r.Result.Usage.Micros == 0 || r.Result.Usage.Currency != "USD" {
		t.Errorf("%s by %s for %+v, warnings %v", r.State, r.Result.Route, r.Result.Usage, r.Result.Warnings)
	}
	if now, err := s.RollBack(ctx); err != nil || now.Providers[0].On {
		t.Errorf("after the step back %+v, %v", now.Providers, err)
	}
}

// A changed model waits beside the one that answers, and is dropped without a trace.
func TestTrial_OfAChangedModel(t *testing.T) {
	t.Parallel()
	s := reviewedSite(t, 4)
	s.change(func(c *doc.LLMSettings) {
		next := c.Providers[0]
		next.Model, next.On = "gpt-6-luna", false
		next.Abilities.Reasoning = true
		c.Trying = []doc.Provider{next}
	})
	if _, err := s.StartEvaluation(t.Context(), "far", "anna", doc.EvaluationOptions{}); err != nil {
		t.Fatal(err)
	}
	if got := s.ended("far"); got.Asked != 4 || got.Model != "gpt-6-luna/prompt@12" || got.Error != "" {
		t.Errorf("%+v", got)
	}
	now, err := s.RejectModel(t.Context(), "far")
	if err != nil || len(now.Trying) != 0 || now.Providers[0].Model != "gpt-4o" || !now.Providers[0].On {
		t.Errorf("%+v, %v", now, err)
	}
	if all, err := s.Evaluations(); err != nil || len(all) != 0 {
		t.Errorf("left %+v, %v", all, err)
	}
	if _, err := s.RejectModel(t.Context(), "far"); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("one that answers was dropped: %v", err)
	}
}

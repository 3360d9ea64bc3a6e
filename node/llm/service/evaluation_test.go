package service

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
	"github.com/recto-edge/recto/node/store/migrate"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// ended waits until a trial has ended.
func (s *site) ended(name string) doc.Evaluation {
	s.t.Helper()
	for limit := time.Now().Add(5 * time.Minute); time.Now().Before(limit); time.Sleep(10 * time.Millisecond) {
		if t, ok := s.loadEvaluation(name); ok && t.Ended {
			return t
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

// An evaluation costs no more than its plan, and neither it nor the approval lets the model confirm values.
func TestTrial_BeforeAModelIsSwitchedOn(t *testing.T) {
	t.Parallel()
	s := reviewedSite(t, 12)
	s.change(func(c *doc.LLMSettings) { c.Providers[0].On, c.Policy.Rules[0].Allow = false, doc.CloudPage })
	ctx := t.Context()
	plan, err := s.PlanEvaluation(ctx, "far", doc.EvaluationOptions{Documents: 10})
	if err != nil || plan.Documents != 10 || plan.Of != 12 || plan.Most == 0 || len(s.standin.Requests()) != 0 {
		t.Fatalf("plan %+v after %d requests, %v", plan, len(s.standin.Requests()), err)
	}
	if _, err := s.StartEvaluation(ctx, "far", "anna", doc.EvaluationOptions{Documents: 10}); err != nil {
		t.Fatal(err)
	}
	got := s.ended("far")
	if got.Asked != 10 || got.Error != "" || got.Cost.Micros == 0 || got.Cost.Micros > plan.Most {
		t.Errorf("evaluation %+v, planned at most %d", got, plan.Most)
	}
	accepted := 0
	for _, f := range got.Fields {
		if accepted += f.Accepted; f.Right != 10 || f.Wrong+f.None+f.Missed != 0 {
			t.Errorf("%+v", f)
		}
	}
	if len(got.Fields) != 3 || accepted == 0 {
		t.Errorf("%d would have been accepted of %+v", accepted, got.Fields)
	}

	id := s.add(999, "10.50").ID
	if r := s.read(id); r.Result.Usage.Questions != 0 {
		t.Error("the model received a request before it was approved")
	}
	if now, err := s.ApproveModel(ctx, "far"); err != nil || !now.Providers[0].On || now.Providers[0].Confirms {
		t.Fatalf("%+v, %v", now.Providers, err)
	}
	r := s.read(id).Result
	if slices.ContainsFunc(r.Asked, func(v doc.LLMValue) bool { return v.Confirmed }) || r.Usage.Micros == 0 || r.Usage.Currency != "USD" {
		t.Errorf("the model's values are %+v, for %+v", r.Asked, r.Usage)
	}
	if now, err := s.RollBack(ctx); err != nil || now.Providers[0].On {
		t.Errorf("after the rollback %+v, %v", now.Providers, err)
	}
}

func TestEarlierValidationOutlastsNewEvaluations(t *testing.T) {
	t.Parallel()
	s := reviewedSite(t, 1)
	s.state.Seed(trialKind, "far", []byte(`{"provider":"far","model":"gpt-4o/prompt@12","ended":true,"approved":true,"answers":[{"t":"receipt","field":"total","right":true}]}`))
	if err := migrate.Settings(t.Context(), s.state, settingtest.NoCipher{}, 0); err != nil {
		t.Fatal(err)
	}
	for round := range 3 {
		if got, _ := s.reviews().ValidationSamples("receipt", "gpt-4o"); len(got) != 1 || !got[0].Right {
			t.Fatalf("after %d evaluations, the samples are %+v", round, got)
		}
		if _, err := s.StartEvaluation(t.Context(), "far", "anna", doc.EvaluationOptions{}); err != nil {
			t.Fatal(err)
		}
		s.ended("far")
		if _, err := s.ApproveModel(t.Context(), "far"); err != nil {
			t.Fatal(err)
		}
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
	if got := s.ended("far"); got.Asked != 4 || !strings.HasPrefix(got.Model, "gpt-6-luna/") || got.Error != "" {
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

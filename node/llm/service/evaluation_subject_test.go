package service

import (
	"net/http/httptest"
	"reflect"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

func (s *site) evaluateRoute(opts doc.EvaluationOptions) doc.Evaluation {
	s.t.Helper()
	if _, err := s.StartEvaluation(s.t.Context(), opts.Route.Models[0], "anna", opts); err != nil {
		s.t.Fatal(err)
	}
	for limit := time.Now().Add(5 * time.Minute); time.Now().Before(limit); time.Sleep(10 * time.Millisecond) {
		if all, err := s.RouteEvaluations(); err == nil && len(all) == 1 && all[0].Ended {
			return all[0]
		}
	}
	s.t.Fatal("the evaluation does not end")
	panic("unreachable")
}

func TestEvaluationOfARoute(t *testing.T) {
	t.Parallel()
	s := reviewedSite(t, 4)
	s.review(s.add(4, "10.50"), "9.00") // both models read another total than the reviewer
	near := httptest.NewServer(s.standin)
	t.Cleanup(near.Close)
	s.change(func(c *doc.LLMSettings) {
		c.Providers[0].On, c.Providers[0].Confirms, c.Policy.Rules[0].Allow = false, true, doc.CloudPage
		c.Providers = append(c.Providers, doc.Provider{Name: "near", Kind: doc.ProviderCompatible, URL: near.URL + "/v1", Model: "small-local", LAN: true})
	})
	if _, err := s.StartEvaluation(t.Context(), "near", "anna", doc.EvaluationOptions{}); err != nil {
		t.Fatal(err)
	}
	single, sent := s.ended("near"), len(s.standin.Requests())
	opts := doc.EvaluationOptions{Route: &doc.ModelRoute{Models: []string{"near", "far"}, Compare: true}}
	plan, err := s.PlanEvaluation(t.Context(), "near", opts)
	if err != nil || plan.Documents != 5 || plan.Most == 0 || len(s.standin.Requests()) != sent {
		t.Fatalf("the plan is %+v, %v; want the cost of the second step, and no request", plan, err)
	}
	got := s.evaluateRoute(opts)
	want := []doc.StepStatistics{
		{Number: 1, Provider: "near", Asked: 5},
		{Number: 2, Provider: "far", Asked: 5, Micros: got.Cost.Micros, Ended: 5, Reviewed: 5, Corrected: 1},
	}
	if !reflect.DeepEqual(got.Steps, want) || got.Cost.Micros == 0 || got.Cost.Micros > plan.Most || got.Passed != 5 || got.PassedWrong != 1 {
		t.Errorf("the evaluation is %+v, planned at most %d", got, plan.Most)
	}
	if status, err := s.Status(); err != nil || !reflect.DeepEqual(status.Trials, []doc.Evaluation{single}) || len(enabledModels(status.Settings)) > 0 {
		t.Errorf("afterwards, the status is %+v, %v", status, err)
	}
	for _, route := range []doc.ModelRoute{
		{}, {Models: []string{"far", "near"}}, {Models: []string{"near", "near"}}, {Models: []string{"near", "other"}}, {Models: []string{"near"}, Compare: true},
	} {
		if _, err := s.PlanEvaluation(t.Context(), "near", doc.EvaluationOptions{Route: &route}); err == nil {
			t.Errorf("the route %+v is accepted", route)
		}
	}
}

func TestDiffersFromReview_ComparesCheckedTables(t *testing.T) {
	t.Parallel()
	list := doc.Type{Name: "list", Fields: []doc.FieldSpec{{Name: "goods", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "code", Type: doc.Text}}}}}
	result := func(source doc.Source, codes ...string) *doc.Result {
		table := doc.Field{Name: "goods", Type: doc.Table, Source: source}
		for _, code := range codes {
			table.Rows = append(table.Rows, []doc.Field{{Name: "code", Value: code}})
		}
		return &doc.Result{Type: list.Name, Fields: []doc.Field{table}}
	}
	for _, c := range []struct {
		stored *doc.Result
		want   bool
	}{{result(doc.FromPerson, "A", "B"), false}, {result(doc.FromPerson, "A"), true}, {result(doc.FromLLMCloud, "A"), false}} {
		if got := differsFromReview(list, doc.Record{Result: c.stored, Review: &doc.Review{}}, *result(doc.FromLLMCloud, "A", "B")); got != c.want {
			t.Errorf("compared with %+v: %t, want %t", c.stored.Fields, got, c.want)
		}
	}
}

func TestStepStatistics(t *testing.T) {
	t.Parallel()
	s := newSite(t, llmtest.Config{})
	step := func(number int, outcome doc.StepOutcome, micros int64) doc.ModelStep {
		return doc.ModelStep{Number: number, Provider: []string{"near", "far"}[number-1], Outcome: outcome, Micros: micros}
	}
	for i, steps := range [][]doc.ModelStep{
		{step(1, doc.StepNotUsed, 0), step(2, doc.StepAgreed, 5)}, // approved
		{step(1, doc.StepFailed, 0), step(2, doc.StepUsed, 7)},    // corrected
		{step(1, doc.StepUsed, 0)},
		{step(1, doc.StepNotUsed, 0), step(2, doc.StepWaiting, 0)},
		nil,
	} {
		r := s.add(i, "10.50")
		if r.Result.Steps = steps; i < 2 {
			s.review(r, "10.50")
		}
		if i == 1 {
			r.Result.Field("total").Source = doc.FromPerson
		}
	}
	want := []doc.StepStatistics{
		{Number: 1, Provider: "near", Asked: 4, Failed: 1, Ended: 1},
		{Number: 2, Provider: "far", Asked: 2, Micros: 12, Ended: 2, Agreed: 1, Reviewed: 2, Corrected: 1},
	}
	if got, since, err := s.StepStatistics(t.Context()); err != nil || !reflect.DeepEqual(got, want) || since.IsZero() {
		t.Errorf("the statistics since %v are %+v, %v; want %+v", since, got, err, want)
	}
}

package service

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/trust"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// confirmationReviews is a Learner whose reviews found some of a model's confirmations wrong.
type confirmationReviews struct {
	learner
	right, wrong int
}

func (r confirmationReviews) ReviewSamples(typeName, model string) ([]trust.Sample, doc.Targets) {
	samples, targets := r.learner.ReviewSamples(typeName, model)
	if strings.HasSuffix(model, fill.ModelName(doc.Provider{})+doc.ConfirmationsSuffix) {
		samples = append(slices.Repeat([]trust.Sample{{Right: true}}, r.right), make([]trust.Sample, r.wrong)...)
	}
	return samples, targets
}

func TestInaccurateModelStopsConfirming(t *testing.T) {
	t.Parallel()
	s := newSite(t, llmtest.Config{})
	var audited []string
	s.cfg.Audit = func(_ context.Context, action, about, detail string) {
		audited = append(audited, action+" "+about+" "+detail)
	}
	setUp := func() {
		t.Helper()
		if _, err := s.Setup(t.Context(), s.setupFor(doc.SendText)); err != nil {
			t.Fatal(err)
		}
	}
	setConfirms := func(confirms bool) {
		t.Helper()
		if err := s.SetConfirms(t.Context(), doc.DefaultLLM, confirms); err != nil {
			t.Fatal(err)
		}
	}
	check := func(step string, wrong int, wantConfirms, wantAlert bool) {
		t.Helper()
		s.cfg.Learner = confirmationReviews{right: 40, wrong: wrong}
		s.runLeaderTask(t.Context())
		p, _ := s.currentSettings().Provider(doc.DefaultLLM)
		if c := s.Now(t.Context())[0]; !p.On || p.Confirms != wantConfirms || c.IsFailing() != wantAlert {
			t.Errorf("%s: confirms is %t, want %t; the status is %q", step, p.Confirms, wantConfirms, c)
		}
	}
	setUp()
	check("within the target", 2, true, false)
	check("beyond the target", 8, false, true)
	if want := []string{"cloud.confirms_revoked gpt-6-luna type=receipt wrong=8 reviewed=48"}; !slices.Equal(audited, want) {
		t.Errorf("the audit events are %q, want %q", audited, want)
	}
	if got, err := s.Proofs(t.Context()); err != nil || len(got) != 1 || !got[0].Confirms || got[0].Holds || got[0].Right != 40 {
		t.Errorf("the validation is %+v, %v", got, err)
	}
	if _, err := s.RetryUnanswered(t.Context()); err != nil {
		t.Errorf("the model cannot be used for suggestions: %v", err)
	}
	setUp()
	check("after a repeated setup", 8, false, true)
	setConfirms(true)
	check("switched on again", 8, true, false)
	check("one more wrong value", 9, false, true)
	setConfirms(false)
	check("acknowledged", 9, false, false)
}

package service

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/trust"
	"github.com/recto-edge/recto/node/store/setting"
)

// Up to release 0.10.0, the samples of an approved evaluation could validate a model. They still count towards what that
// release validated (fill.Confirmations.Inherited), but no new ones are recorded.

// inheritedKind is the shared state kind that keeps such an evaluation once it has been replaced or discarded.
const inheritedKind = "model-validated"

// inheritedSamples is the part of an earlier release's evaluation that validates a model.
type inheritedSamples struct {
	Model    string `json:"model"`
	Approved bool   `json:"approved"`
	Answers  []struct {
		Type string `json:"t"`
		trust.Sample
	} `json:"answers"`

	version uint64 // of the shared state entry
}

// deleteEvaluation deletes the evaluation of the named provider, but not a validation that rests on it.
func (s *Service) deleteEvaluation(ctx context.Context, name string) error {
	if old, _ := setting.New[inheritedSamples](s.cfg.Gate.State, trialKind, name).Lookup(); old.Approved && len(old.Answers) > 0 {
		if err := setting.New[inheritedSamples](s.cfg.Gate.State, inheritedKind, name).Overwrite(ctx, old); err != nil {
			return err
		}
	}
	return s.evaluations().At(name).Delete(ctx)
}

// combinedReviews implements fill.Reviews. It adds the inherited samples to those of the reviews.
type combinedReviews struct {
	Learner
	s *Service
}

// ReviewSamples implements fill.Reviews.
func (r combinedReviews) ReviewSamples(typeName, model string) ([]trust.Sample, doc.Targets) {
	out, targets := r.Learner.ReviewSamples(typeName, model)
	r.s.mu.Lock()
	defer r.s.mu.Unlock()
	for _, kind := range []string{trialKind, inheritedKind} {
		group := setting.NewGroup[inheritedSamples](r.s.cfg.Gate.State, kind)
		for _, name := range group.Keys("") {
			samples := r.s.inherited[kind+"/"+name]
			if version := group.At(name).Version(); samples.version != version {
				samples, _ = group.At(name).Lookup()
				samples.version = version
				r.s.inherited[kind+"/"+name] = samples
			}
			for _, a := range samples.Answers {
				if samples.Approved && samples.Model == model && a.Type == typeName {
					out = append(out, a.Sample)
				}
			}
		}
	}
	return out, targets
}

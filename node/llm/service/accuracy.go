package service

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/fill"
)

// Proofs reports whether each enabled LLM meets the accuracy target, according to the reviews so far. It returns
// one entry for each pair of model and document type. A type is included if the model has reviewed responses for
// it, or a policy rule allows it by name.
func (s *Service) Proofs(ctx context.Context) ([]doc.ModelValidation, error) {
	settings, err := s.Settings().Get()
	if err != nil {
		return nil, err
	}
	types, err := s.cfg.Types.List(ctx)
	if err != nil {
		return nil, err
	}
	out := []doc.ModelValidation{}
	for _, p := range settings.Providers {
		for _, t := range types {
			samples, targets := combinedReviews{s.cfg.Learner, s}.ReviewSamples(t.Name, fill.ModelName(p))
			if !p.On || len(t.Needed) == 0 || len(samples) == 0 && !policyAllowsType(settings.Policy, t.Name) {
				continue
			}
			out = append(out, fill.AccuracyStatus(p, t, samples, targets))
		}
	}
	return out, ctx.Err()
}

// policyAllowsType reports whether p has a rule that names the document type explicitly and allows data to be
// sent.
func policyAllowsType(p doc.EgressPolicy, typeName string) bool {
	for _, r := range p.Rules {
		if r.Type == typeName && r.Allow != doc.CloudNever {
			return true
		}
	}
	return false
}

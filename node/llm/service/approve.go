package service

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/trust"
	"github.com/recto-edge/recto/node/llm/fill"
)

// ApproveTrial enables the named model with the settings that were evaluated. From then on, the evaluation's
// results count towards calibration. It returns Conflict if those settings have not been evaluated, unless there
// are no reviewed documents to evaluate them on.
func (s *Service) ApproveTrial(ctx context.Context, name string) (doc.CloudSettings, error) {
	p, _, err := s.candidateProvider(name)
	if err != nil {
		return doc.CloudSettings{}, err
	}
	t, tried := s.loadEvaluation(name)
	if !tried || !t.Ended || t.Tried != providerDigest(p) {
		reviewed, err := s.evaluationDocuments(ctx, fill.ModelName(p))
		if err != nil {
			return doc.CloudSettings{}, err
		}
		if len(reviewed) > 0 {
			return doc.CloudSettings{}, doc.Errorf(doc.Conflict, "%s was not tried as it is set now: recto cloud trial %s", name, name)
		}
		tried = false
	}
	if tried {
		t.Approved = true
		if err := s.saveEvaluation(ctx, t, false); err != nil {
			return doc.CloudSettings{}, err
		}
	}
	return s.Settings().Change(ctx, 0, func(now *doc.CloudSettings) error {
		p, ok := now.Candidate(name)
		if !ok || tried && t.Tried != providerDigest(p) {
			return doc.Errorf(doc.Conflict, "%s was changed meanwhile: look again", name)
		}
		p.On = true
		now.Before = slices.Clone(now.Providers)
		if i := slices.IndexFunc(now.Providers, func(o doc.Provider) bool { return o.Name == name }); i >= 0 {
			now.Providers[i] = p
		} else {
			now.Providers = append(now.Providers, p)
		}
		now.Trying = withoutProvider(now.Trying, name)
		return nil
	})
}

// withoutProvider returns a copy of all without the named provider.
func withoutProvider(all []doc.Provider, name string) []doc.Provider {
	return slices.DeleteFunc(slices.Clone(all), func(p doc.Provider) bool { return p.Name == name })
}

// DropTrial discards the pending change to the named model, or the model itself if it is disabled, and cancels and
// deletes its evaluation.
func (s *Service) DropTrial(ctx context.Context, name string) (doc.CloudSettings, error) {
	out, err := s.Settings().Change(ctx, 0, func(now *doc.CloudSettings) error {
		live, known := now.Provider(name)
		left := withoutProvider(now.Trying, name)
		switch {
		case len(left) < len(now.Trying):
			now.Trying = left
		case !known:
			return doc.Errorf(doc.NotFound, "there is no model called %s: see recto cloud ls", name)
		case live.On:
			return doc.Errorf(doc.Conflict, "%s is on, and no change of it waits: recto cloud off %s ends it, recto cloud back is one step back", name, name)
		default:
			now.Providers = withoutProvider(now.Providers, name)
		}
		return nil
	})
	if err != nil {
		return out, err
	}
	s.mu.Lock()
	if cancel := s.trials[name]; cancel != nil {
		cancel()
	}
	s.mu.Unlock()
	return out, s.evaluations().At(name).Delete(ctx)
}

// StepBack restores the providers as they were before the last approval. Calling it again undoes the rollback.
func (s *Service) StepBack(ctx context.Context) (doc.CloudSettings, error) {
	return s.Settings().Change(ctx, 0, func(now *doc.CloudSettings) error {
		if now.Before == nil {
			return doc.Errorf(doc.Conflict, "no model was approved yet, so there is no step back")
		}
		now.Providers, now.Before = now.Before, now.Providers
		return nil
	})
}

// approvedEvaluation caches the results of an approved model evaluation, with the version of its shared state
// entry.
type approvedEvaluation struct {
	version uint64
	model   string
	answers []evaluationSample
}

// combinedReviews implements ask.Reviews by adding the samples from approved model evaluations to those from human
// reviews.
type combinedReviews struct {
	Learner
	s *Service
}

// ReviewSamples implements ask.Reviews.
func (r combinedReviews) ReviewSamples(typeName, model string) ([]trust.Sample, doc.Targets) {
	out, targets := r.Learner.ReviewSamples(typeName, model)
	if model == "" {
		return out, targets
	}
	r.s.mu.Lock()
	defer r.s.mu.Unlock()
	for _, name := range r.s.evaluations().Keys("") {
		stored := r.s.evaluations().At(name)
		version := stored.Version()
		p, ok := r.s.approved[name]
		if !ok || p.version != version {
			p = approvedEvaluation{version: version}
			if t, ok := stored.Lookup(); ok && t.Approved {
				p.model, p.answers = t.Model, t.Answers
			}
			r.s.approved[name] = p
		}
		for _, a := range p.answers {
			if p.model == model && a.Type == typeName {
				out = append(out, a.Sample)
			}
		}
	}
	return out, targets
}

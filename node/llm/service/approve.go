package service

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/trust"
	"github.com/recto-edge/recto/node/llm/fill"
)

// ApproveModel puts the named LLM into use after its evaluation on reviewed documents, and returns the new
// settings. The model is enabled with the settings that were evaluated. From then on, the evaluation's results
// count towards the model's measured accuracy. It returns Conflict if the model was not evaluated with those
// settings. No evaluation is needed if there are no reviewed documents.
func (s *Service) ApproveModel(ctx context.Context, name string) (doc.LLMSettings, error) {
	p, _, err := s.candidateProvider(name)
	if err != nil {
		return doc.LLMSettings{}, err
	}
	t, evaluated := s.loadEvaluation(name)
	if !evaluated || !t.Ended || t.Tried != providerDigest(p) {
		reviewed, err := s.evaluationDocuments(ctx, fill.ModelName(p))
		if err != nil {
			return doc.LLMSettings{}, err
		}
		if len(reviewed) > 0 {
			return doc.LLMSettings{}, doc.Errorf(doc.Conflict, "%s has not been evaluated with its current settings: run recto llm evaluate %s", name, name)
		}
		evaluated = false
	}
	if evaluated {
		t.Approved = true
		if err := s.saveEvaluation(ctx, t, false); err != nil {
			return doc.LLMSettings{}, err
		}
	}
	return s.Settings().Change(ctx, 0, func(settings *doc.LLMSettings) error {
		p, ok := settings.Candidate(name)
		if !ok || evaluated && t.Tried != providerDigest(p) {
			return doc.Errorf(doc.Conflict, "%s has been changed in the meantime: reload and try again", name)
		}
		p.On = true
		settings.Before = slices.Clone(settings.Providers)
		if i := slices.IndexFunc(settings.Providers, func(o doc.Provider) bool { return o.Name == name }); i >= 0 {
			settings.Providers[i] = p
		} else {
			settings.Providers = append(settings.Providers, p)
		}
		settings.Trying = withoutProvider(settings.Trying, name)
		return nil
	})
}

// withoutProvider returns a copy of providers without the one called name.
func withoutProvider(providers []doc.Provider, name string) []doc.Provider {
	return slices.DeleteFunc(slices.Clone(providers), func(p doc.Provider) bool { return p.Name == name })
}

// RejectModel rejects an LLM that is awaiting approval, and returns the new settings. If the named model has a
// pending change, only that change is discarded. Otherwise the model itself is removed, provided that it is
// disabled. Its evaluation is cancelled and deleted.
func (s *Service) RejectModel(ctx context.Context, name string) (doc.LLMSettings, error) {
	out, err := s.Settings().Change(ctx, 0, func(settings *doc.LLMSettings) error {
		live, known := settings.Provider(name)
		remaining := withoutProvider(settings.Trying, name)
		switch {
		case len(remaining) < len(settings.Trying):
			settings.Trying = remaining
		case !known:
			return doc.Errorf(doc.NotFound, "there is no model called %s: see recto llm ls", name)
		case live.On:
			return doc.Errorf(doc.Conflict, "%s is enabled and has no pending change: disable it with recto llm off %s, or undo the last approval with recto llm rollback", name, name)
		default:
			settings.Providers = withoutProvider(settings.Providers, name)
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

// RollBack rolls the LLM providers back to their settings before the last model approval. Calling it again undoes
// the rollback.
func (s *Service) RollBack(ctx context.Context) (doc.LLMSettings, error) {
	return s.Settings().Change(ctx, 0, func(settings *doc.LLMSettings) error {
		if settings.Before == nil {
			return doc.Errorf(doc.Conflict, "no model has been approved yet, so there is nothing to roll back")
		}
		settings.Providers, settings.Before = settings.Before, settings.Providers
		return nil
	})
}

// approvedEvaluation caches the results of testing an LLM on reviewed documents, after an administrator approved
// the model.
type approvedEvaluation struct {
	// version is the version of the shared state entry from which the results were read.
	version uint64
	model   string
	answers []evaluationSample
}

// combinedReviews supplies the data for measuring an LLM's accuracy, from two sources. One is the human reviews of
// the model's responses. The other is the evaluations that were run before the model was approved. It implements
// fill.Reviews.
type combinedReviews struct {
	Learner
	s *Service
}

// ReviewSamples returns a model's values for a document type, each marked right or wrong by a human review or an
// approved evaluation, and the accuracy targets. It implements fill.Reviews.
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

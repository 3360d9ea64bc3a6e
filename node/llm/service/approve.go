package service

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/egress"
)

// ApproveModel enables the named model, with its pending change if it has one, and returns the new settings. Whether the
// model may confirm values is a separate choice; see SetConfirms.
func (s *Service) ApproveModel(ctx context.Context, name string) (doc.LLMSettings, error) {
	out, err := s.Settings().Change(ctx, 0, func(settings *doc.LLMSettings) error {
		p, ok := settings.Candidate(name)
		if !ok {
			return doc.Errorf(doc.NotFound, "there is no model called %s: see recto llm ls", name)
		}
		// Approving a change leaves a model on standby; approving the model itself does not.
		live, _ := settings.Provider(name)
		isChange := slices.ContainsFunc(settings.Trying, func(o doc.Provider) bool { return o.Name == name })
		p.On, p.Standby = true, live.Standby && isChange
		settings.Before = slices.Clone(settings.Providers)
		if i := slices.IndexFunc(settings.Providers, func(o doc.Provider) bool { return o.Name == name }); i >= 0 {
			settings.Providers[i] = p
		} else {
			settings.Providers = append(settings.Providers, p)
		}
		settings.Trying = withoutProvider(settings.Trying, name)
		return nil
	})
	if t, ok := s.loadEvaluation(name); ok && err == nil && t.Ended && !t.Approved {
		t.Approved = true // ends the offer to approve it
		err = s.saveEvaluation(ctx, t, false)
	}
	return out, err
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
			return doc.Errorf(doc.Conflict, "%s is enabled and has no pending change: disable it with recto llm models off %s, or undo the last approval with recto llm models rollback", name, name)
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
// the rollback. It refuses to drop a model that a route, rule or limit names.
func (s *Service) RollBack(ctx context.Context) (doc.LLMSettings, error) {
	return s.Settings().Change(ctx, 0, func(settings *doc.LLMSettings) error {
		if settings.Before == nil {
			return doc.Errorf(doc.Conflict, "no model has been approved yet, so there is nothing to roll back")
		}
		for _, p := range settings.Providers {
			if !slices.ContainsFunc(settings.Before, func(o doc.Provider) bool { return o.Name == p.Name }) && egress.IsReferenced(*settings, p.Name) {
				return doc.Errorf(doc.Conflict, "a rollback would remove %s, which a route, rule or limit names: remove that model first", p.Name)
			}
		}
		settings.Providers, settings.Before = settings.Before, settings.Providers
		return nil
	})
}

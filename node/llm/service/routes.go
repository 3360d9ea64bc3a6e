package service

import (
	"context"
	"fmt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/llm/fill"
)

// Routes returns the routes of models, with what their steps have done, and the warnings about them.
func (s *Service) Routes(ctx context.Context) (doc.ModelRoutes, error) {
	settings, err := s.Settings().Get()
	if err != nil {
		return doc.ModelRoutes{}, err
	}
	out := doc.ModelRoutes{
		Routes: append([]doc.ModelRoute{}, settings.Routes...), Default: []string{},
		Currency: settings.Currency, Warnings: egress.RouteWarnings(settings),
	}
	for _, r := range s.Settings().DeadRules(ctx, doc.LLMSettings{Routes: settings.Routes}) {
		// A type can be missing if it or its file was removed. Its route applies again once it is back.
		out.Warnings = append(out.Warnings, fmt.Sprintf("%s has no effect, because the type has been deleted", egress.RouteName(r.Type)))
	}
	settings.Routes = nil
	for _, p := range fill.Models(settings, fill.Document{}) {
		out.Default = append(out.Default, p.Name)
	}
	if out.Steps, out.Since, err = s.StepStatistics(ctx); out.Steps == nil {
		out.Steps = []doc.StepStatistics{}
	}
	return out, err
}

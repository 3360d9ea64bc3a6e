package service

import (
	"context"
	"fmt"
	"slices"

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
	for _, r := range out.Routes {
		// A type can be missing if it or its file was removed. Its route applies again once it is back.
		if doc.CodeOf(s.checkRouteType(ctx, r)) == doc.Invalid {
			out.Warnings = append(out.Warnings, fmt.Sprintf("%s has no effect, because the type has been deleted", egress.RouteName(r.Type)))
		}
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

// SetRoute stores route in place of any other route for the same type.
func (s *Service) SetRoute(ctx context.Context, route doc.ModelRoute) error {
	if err := s.checkRouteType(ctx, route); err != nil {
		return err
	}
	return s.Gate.SetRoute(ctx, route)
}

// Set is like egress.Gate.Set, but also checks the types of new routes.
func (s *Service) Set(ctx context.Context, settings doc.LLMSettings) (doc.LLMSettings, error) {
	current, err := s.Settings().Get()
	if err != nil {
		return current, err
	}
	for _, route := range settings.Routes {
		if slices.ContainsFunc(current.Routes, func(r doc.ModelRoute) bool { return r.Type == route.Type }) {
			continue
		}
		if err := s.checkRouteType(ctx, route); err != nil {
			return doc.LLMSettings{}, err
		}
	}
	return s.Gate.Set(ctx, settings)
}

// checkRouteType returns an Invalid error if route is for a type that does not exist.
func (s *Service) checkRouteType(ctx context.Context, route doc.ModelRoute) error {
	if route.Type == "" {
		return nil
	}
	_, err := s.cfg.Types.Get(ctx, route.Type)
	if doc.CodeOf(err) == doc.NotFound {
		return doc.Errorf(doc.Invalid, "a route cannot be set for the unknown type %s: see recto types", route.Type)
	}
	return err
}

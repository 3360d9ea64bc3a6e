package llm

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/ui"
)

// Router stores the routes of models.
type Router interface {
	// Routes returns the routes, with what their steps have done.
	Routes(ctx context.Context) (doc.ModelRoutes, error)
	// SetRoute stores a route in place of any other for the same type.
	SetRoute(ctx context.Context, route doc.ModelRoute) error
	// RemoveRoute removes the route of a type, or the route for all types if docType is empty.
	RemoveRoute(ctx context.Context, docType string) error
}

const (
	actionSetRoute    = "cloud.route"
	actionRemoveRoute = "cloud.route_remove"
)

// routeEvaluationShownFor is how long the page shows the result of evaluating a route.
const routeEvaluationShownFor = 24 * time.Hour

// routerRoutes returns the API routes for the routes of models.
func (h handlers) routerRoutes() []api.Route {
	const path = llmPath + "/routes"
	return []api.Route{
		{Method: "GET", Path: path, Perm: auth.Maintain, Long: true, Handle: h.getRoutes, Summary: "List the routes of LLMs", Answer: doc.ModelRoutes{}},
		{
			Method: "PUT", Path: path, Perm: auth.Maintain, Action: actionSetRoute, Long: true, Handle: h.putRoute,
			Summary: "Set a route of LLMs", Body: doc.ModelRoute{}, Answer: doc.ModelRoutes{},
		},
		{
			Method: "DELETE", Path: path, Perm: auth.Maintain, Action: actionRemoveRoute, Long: true, Handle: h.deleteRoute,
			Summary: "Remove a route of LLMs", Answer: doc.ModelRoutes{},
			Query: []api.Query{{Name: "type", About: "The document type whose route is removed. Default: the route for all types."}},
		},
	}
}

func (h handlers) getRoutes(r *api.Request) error {
	out, err := h.Routes(r.Context())
	if err != nil {
		return err
	}
	return r.JSON(out)
}

func (h handlers) putRoute(r *api.Request) error {
	if err := h.setRoute(r, *r.Input().(*doc.ModelRoute)); err != nil {
		return err
	}
	return h.getRoutes(r)
}

func (h handlers) deleteRoute(r *api.Request) error {
	if err := h.removeRoute(r, r.Query("type")); err != nil {
		return err
	}
	return h.getRoutes(r)
}

// setRoute stores route, and records it in the audit event.
func (h handlers) setRoute(r *api.Request, route doc.ModelRoute) error {
	r.SetAuditSubject(cmp.Or(route.Type, "all"))
	r.SetAuditDetail(fmt.Sprintf("models=%s compare=%t", strings.Join(route.Models, ","), route.Compare))
	return r.Audit(h.SetRoute(r.Context(), route))
}

// removeRoute removes the route of a type, and records the type in the audit event.
func (h handlers) removeRoute(r *api.Request, docType string) error {
	r.SetAuditSubject(cmp.Or(docType, "all"))
	return r.Audit(h.RemoveRoute(r.Context(), docType))
}

// parseRoute returns the route that a submitted form describes. Steps without a model are skipped.
func parseRoute(form url.Values) doc.ModelRoute {
	models := slices.DeleteFunc(slices.Clone(form["step"]), func(name string) bool { return name == "" })
	return doc.ModelRoute{Type: form.Get("type"), Models: models, Compare: form.Has("compare")}
}

// routeForm returns the form for a route, filled in with its values.
func routeForm(route doc.ModelRoute) *ui.RouteForm {
	return &ui.RouteForm{Type: route.Type, Steps: slices.Clone(route.Models), Compare: route.Compare}
}

// setRouteForm stores the route in the form.
func (h handlers) setRouteForm(r *api.Request, form url.Values) error {
	route := parseRoute(form)
	return h.showRouteError(r, route, h.setRoute(r, route))
}

// showRouteError renders the form of route again with err, if that is an error which the user can correct.
func (h handlers) showRouteError(r *api.Request, route doc.ModelRoute, err error) error {
	if err == nil {
		return nil
	}
	view := routeForm(route)
	if view.Error, err = r.FormError(err); err != nil {
		return err
	}
	return cmp.Or(h.renderPage(r, ui.LLMSettings{RouteForm: view}), errRendered)
}

// editRoutePage renders the page with the open form for the route of a type, or for a new route.
func (h handlers) editRoutePage(r *api.Request, docType string) error {
	status, err := h.Gate.Status()
	if err != nil {
		return err
	}
	route, _ := status.Settings.RouteFor(docType)
	route.Type = docType
	return h.renderPage(r, ui.LLMSettings{RouteForm: routeForm(route)})
}

// addRoutes adds the routes, their evaluations and the statistics of their steps to view.
func (h handlers) addRoutes(r *api.Request, view *ui.LLMSettings, settings doc.LLMSettings, names titles) error {
	if len(settings.Providers) == 0 {
		return nil
	}
	routes, err := h.Routes(r.Context())
	if err != nil {
		return err
	}
	view.Routing.Warnings = routes.Warnings
	_, allHaveRoutes := settings.RouteFor("")
	view.Routing.LacksDefault = !allHaveRoutes && len(routes.Default) == 0
	if !allHaveRoutes && len(routes.Default) > 0 {
		view.Routing.Routes = append(view.Routing.Routes, routeView(settings, doc.ModelRoute{Models: routes.Default}, names))
		view.Routing.Routes[0].IsDefault = true
	}
	for _, route := range routes.Routes {
		view.Routing.Routes = append(view.Routing.Routes, routeView(settings, route, names))
	}
	evaluations, err := h.RouteEvaluations()
	if err != nil {
		return err
	}
	evaluations = slices.DeleteFunc(evaluations, func(e doc.Evaluation) bool {
		return time.Since(e.Seen) > routeEvaluationShownFor
	})
	view.Trials = append(view.Trials, evaluationViews(doc.LLMStatus{Settings: settings, Trials: evaluations}, names)...)
	view.Routing.Since, view.Routing.Steps = routes.Since, stepViews(routes.Steps, routes.Currency, names)
	if form := view.RouteForm; form != nil {
		form.Steps = append(form.Steps, make([]string, max(0, len(settings.Providers)-len(form.Steps)))...)
	}
	return nil
}

// routeView returns the view of a route, with what each of its models receives.
func routeView(settings doc.LLMSettings, route doc.ModelRoute, names titles) ui.ModelRoute {
	out := ui.ModelRoute{Type: route.Type, Title: names.ofType(route.Type), Compare: route.Compare}
	for _, name := range route.Models {
		p, _ := settings.Provider(name)
		model := ui.RouteModel{Name: name, On: p.On, LAN: p.LAN}
		if !p.LAN {
			receives := egress.DisclosureOf(settings, p, route.Type)
			model.Level, model.Exceptions = string(receives.Level), ruleViews(receives.Exceptions, names)
		}
		out.Models = append(out.Models, model)
	}
	return out
}

// stepViews converts the statistics of steps to their view models.
func stepViews(steps []doc.StepStatistics, currency string, names titles) (out []ui.RouteStep) {
	for _, s := range steps {
		out = append(out, ui.RouteStep{
			Type: names.ofType(s.Type), Number: s.Number, Model: s.Provider, Asked: s.Asked, Failed: s.Failed, Ended: s.Ended, Agreed: s.Agreed,
			Reviewed: s.Reviewed, Corrected: s.Corrected, Cost: formatMicros(s.Micros, currency),
		})
	}
	return out
}

// planRouteEvaluationForm renders the page with the size and maximum cost of evaluating the route in the form.
func (h handlers) planRouteEvaluationForm(r *api.Request, form url.Values) error {
	route := parseRoute(form)
	p, err := h.PlanEvaluation(r.Context(), cmp.Or(route.Models...), doc.EvaluationOptions{Route: &route})
	if err != nil {
		return h.showRouteError(r, route, err)
	}
	r.AuditUnchanged()
	plan := ui.TrialPlan{
		Name: strings.Join(route.Models, ", "), Route: routeForm(route), Documents: p.Documents, Of: p.Of, Most: formatMicros(p.Most, p.Currency), Why: p.Why,
	}
	return cmp.Or(h.renderPage(r, ui.LLMSettings{Plan: &plan}), errRendered)
}

// startRouteEvaluationForm starts evaluating the route in the form.
func (h handlers) startRouteEvaluationForm(r *api.Request, form url.Values) error {
	route := parseRoute(form)
	_, err := h.StartEvaluation(r.Context(), cmp.Or(route.Models...), r.Principal().String(), doc.EvaluationOptions{Route: &route})
	return err
}

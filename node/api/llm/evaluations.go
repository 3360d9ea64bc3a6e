package llm

import (
	"context"
	"net/http"
	"net/url"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// evaluationRoutes returns the API routes for evaluating a model before it is enabled.
func (h handlers) evaluationRoutes() []api.Route {
	evaluationPath := llmPath + "/providers/:name/evaluation"
	return []api.Route{
		{Method: "POST", Path: evaluationPath + "/plan", Perm: auth.Maintain, Action: "cloud.trial", Long: true, Handle: h.planEvaluation, Summary: "Estimate the cost of an LLM evaluation", Body: doc.EvaluationOptions{}, NoBody: true, Answer: doc.EvaluationPlan{}},
		{Method: "POST", Path: evaluationPath, Perm: auth.Maintain, Action: "cloud.trial", Long: true, Handle: h.startEvaluation, Status: http.StatusOK, Summary: "Start an LLM evaluation", Body: doc.EvaluationOptions{}, NoBody: true, Answer: doc.Evaluation{}},
		{
			Method: "GET", Path: llmPath + "/route-evaluations", Perm: auth.Maintain, Handle: h.listRouteEvaluations,
			Summary: "List the evaluations of routes of models", Answer: []doc.Evaluation{},
		},
		{Method: "POST", Path: evaluationPath + "/approve", Perm: auth.Maintain, Action: "cloud.approve", Handle: h.providerActionJSON(h.ApproveModel), Summary: "Approve an evaluated LLM", Answer: doc.LLMSettings{}},
		{Method: "DELETE", Path: evaluationPath, Perm: auth.Maintain, Action: "cloud.drop", Handle: h.providerActionJSON(h.RejectModel), Summary: "Discard an LLM evaluation", Answer: doc.LLMSettings{}},
		{Method: "POST", Path: llmPath + "/rollback", Perm: auth.Maintain, Action: "cloud.back", Summary: "Roll back the last LLM approval", Answer: doc.LLMSettings{}, Handle: func(r *api.Request) error {
			out, err := h.RollBack(r.Context())
			if err != nil {
				return err
			}
			return r.JSON(out)
		}},
	}
}

// providerActionJSON returns a handler that calls do for the provider named in the path and responds with the
// resulting settings.
func (h handlers) providerActionJSON(do func(ctx context.Context, provider string) (doc.LLMSettings, error)) func(*api.Request) error {
	return func(r *api.Request) error {
		name, err := r.Param("name")
		if err != nil {
			return err
		}
		out, err := do(r.Context(), name)
		if err != nil {
			return err
		}
		return r.JSON(out)
	}
}

// evaluationOptions returns the evaluation options in the JSON body, or the zero value if there is no body.
func evaluationOptions(r *api.Request) doc.EvaluationOptions {
	if w, ok := r.Input().(*doc.EvaluationOptions); ok && w != nil {
		return *w
	}
	return doc.EvaluationOptions{}
}

// planEvaluation responds with the number of documents that evaluating a provider would use, and the possible
// cost. Nothing is sent.
func (h handlers) planEvaluation(r *api.Request) error {
	name, err := r.Param("name")
	if err != nil {
		return err
	}
	out, err := h.PlanEvaluation(r.Context(), name, evaluationOptions(r))
	if err != nil {
		return err
	}
	r.AuditUnchanged()
	return r.JSON(out)
}

// startEvaluation starts evaluating the provider named in the path in the background and responds with the
// evaluation's status.
func (h handlers) startEvaluation(r *api.Request) error {
	name, err := r.Param("name")
	if err != nil {
		return err
	}
	out, err := h.StartEvaluation(r.Context(), name, r.Principal().String(), evaluationOptions(r))
	if err != nil {
		return err
	}
	return r.JSON(out)
}

// listRouteEvaluations responds with the latest evaluation of a route for all types, and for each type.
func (h handlers) listRouteEvaluations(r *api.Request) error {
	out, err := h.RouteEvaluations()
	if err != nil {
		return err
	}
	return r.JSON(append([]doc.Evaluation{}, out...))
}

// planEvaluationForm renders the page with the size and maximum cost of an evaluation, without starting it.
func (h handlers) planEvaluationForm(r *api.Request, _ url.Values) error {
	name, err := r.Param("name")
	if err != nil {
		return err
	}
	p, err := h.PlanEvaluation(r.Context(), name, doc.EvaluationOptions{})
	if err != nil {
		return err
	}
	r.AuditUnchanged()
	if err := h.renderPage(r, ui.LLMSettings{Plan: &ui.TrialPlan{Name: name, Documents: p.Documents, Of: p.Of, Most: formatMicros(p.Most, p.Currency), Why: p.Why}}); err != nil {
		return err
	}
	return errRendered
}

// providerActionForm returns a form handler that calls do for the provider named in the path.
func (h handlers) providerActionForm(do func(ctx context.Context, provider string) (doc.LLMSettings, error)) func(*api.Request, url.Values) error {
	return func(r *api.Request, _ url.Values) error {
		name, err := r.Param("name")
		if err == nil {
			_, err = do(r.Context(), name)
		}
		return err
	}
}

// evaluationViews converts the model evaluations in status to their view models.
func evaluationViews(status doc.LLMStatus, names titles) []ui.ModelTrial {
	var out []ui.ModelTrial
	for _, t := range status.Trials {
		view := ui.ModelTrial{
			Name: t.Provider, Model: t.Model, At: t.At, Documents: t.Documents, Asked: t.Asked, Ended: t.Ended, Approved: t.Approved,
			Cost: formatMicros(t.Cost.Micros, status.Settings.Currency), Error: t.Error,
		}
		if t.Route != nil {
			view.Name, view.Form = strings.Join(t.Route.Models, ", "), routeForm(*t.Route)
			view.Finished, view.FinishedWrong = t.Passed, t.PassedWrong
			view.Steps = stepViews(t.Steps, status.Settings.Currency, names)
		}
		for _, f := range t.Fields {
			view.Fields = append(view.Fields, ui.EvaluationField{Type: names.ofType(f.Type), Field: names.ofField(f.Type, f.Field), Right: f.Right, Wrong: f.Wrong, None: f.None, Accepted: f.Accepted, Missed: f.Missed})
		}
		out = append(out, view)
	}
	return out
}

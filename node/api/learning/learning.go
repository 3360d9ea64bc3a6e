// Package learning serves the pages on which an administrator sets a type's accuracy target, sees the review
// effort that it costs, and chooses the extraction model.
//
// A target is always shown with its cost, and a change of model can be undone with one click.
package learning

import (
	"context"
	"math"
	"net/url"
	"strconv"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// menuSection is the menu entry that these pages belong to.
const menuSection = "types"

// Curve computes the trade-off between accuracy and review effort for a document type. For each possible accuracy
// target, the result has the review effort and error rate on recent documents.
type Curve func(ctx context.Context, typeName string) (doc.TargetCurve, error)

// handlers implements the pages for accuracy targets and models.
type handlers struct {
	types       api.Types
	models      api.Models
	curve       Curve
	displayName func(by string) string
}

// Routes returns the routes for accuracy targets and models. displayName returns the display name of the principal who
// chose a model.
func Routes(types api.Types, models api.Models, curve Curve, displayName func(by string) string) []api.Route {
	h := handlers{types, models, curve, displayName}
	return []api.Route{
		{Method: "GET", Path: "/types/:type/targets", Perm: auth.TypesRead, Page: true, Summary: "Show a document type's accuracy targets", Handle: h.targetsPage},
		forms.Form{Path: "/types/:type/targets", Perm: auth.Learn, Action: "targets.put", Summary: "Set an accuracy target", Do: h.setTarget,
			Again: func(r *api.Request, _ url.Values, errorMessage string) error { return h.renderTargets(r, errorMessage) }}.Route(),
		{Method: "GET", Path: "/types/:type/models", Perm: auth.TypesRead, Page: true, Summary: "Show a document type's models", Handle: h.modelsPage},
		{Method: "POST", Path: "/types/:type/models", Perm: auth.Learn, Page: true, Action: "model.activate", Summary: "Activate or train a model", Handle: h.activateOrTrain},
		{Method: "GET", Path: "/api/v1/types/:type/targets/curve", Perm: auth.TypesRead, Summary: "Compare accuracy targets", Answer: doc.TargetCurve{}, Handle: h.getCurve},
	}
}

// getCurve responds with the accuracy target curve of the type in the path as JSON.
func (h handlers) getCurve(r *api.Request) error {
	name, err := r.Param("type")
	if err != nil {
		return err
	}
	out, err := h.curve(r.Context(), name)
	if err != nil {
		return err
	}
	return r.JSON(out)
}

// typeFromPath returns the name and display title of the document type in the path.
func (h handlers) typeFromPath(r *api.Request) (name, title string, err error) {
	if name, err = r.Param("type"); err != nil {
		return "", "", err
	}
	t, err := h.types.Get(r.Context(), name)
	if title = t.Title; title == "" {
		title = name
	}
	return name, title, err
}

// targetsPage renders the accuracy targets page.
func (h handlers) targetsPage(r *api.Request) error { return h.renderTargets(r, "") }

// renderTargets renders a type's possible accuracy targets with their review effort, and errorMessage
// if it is not empty.
func (h handlers) renderTargets(r *api.Request, errorMessage string) error {
	name, title, err := h.typeFromPath(r)
	if err != nil {
		return err
	}
	c, err := h.curve(r.Context(), name)
	if err != nil {
		return err
	}
	report, err := h.models.Targets(r.Context(), name)
	if err != nil {
		return err
	}
	view := ui.Targets{Frame: r.Frame(menuSection), Name: name, Caption: title, Error: errorMessage, Documents: c.Documents, Done: r.Query("done") != ""}
	for i, s := range c.Steps {
		v := ui.TargetStep{
			Value: strconv.FormatFloat(s.Precision, 'g', -1, 64), Wrong: formatPerMille(1 - s.Precision), Through: s.Through, Holds: s.Holds, Missing: s.Missing,
			Known: s.Accepted > 0, Current: s.Precision == c.Precision,
		}
		if c.Values > 0 {
			v.Looks = formatPerMille(float64(s.Looks) / float64(c.Values))
		}
		if s.Accepted > 0 {
			v.Measured = formatPerMille(float64(s.Wrong) / float64(s.Accepted))
		}
		if v.Current {
			view.At = i
		}
		view.Steps = append(view.Steps, v)
	}
	for _, f := range report.Promises {
		if f.Field != "" {
			view.Own = append(view.Own, ui.FieldTarget{Field: f.Field, Wrong: formatPerMille(1 - f.Target.Precision)})
		}
	}
	return r.Render(ui.PageTargets, view)
}

// formatPerMille formats a fraction as a number per 1,000, with at most one decimal place.
func formatPerMille(share float64) string {
	return strconv.FormatFloat(math.Round(share*10000)/10, 'f', -1, 64)
}

// setTarget handles the form that changes a document type's accuracy targets. It sets the default target to the
// form's "precision". If the form's "drop" names a field, it removes that field's target instead. It returns the
// URL to redirect to.
func (h handlers) setTarget(r *api.Request, form url.Values) (string, error) {
	name, err := r.Param("type")
	if err != nil {
		return "", err
	}
	report, err := h.models.Targets(r.Context(), name)
	if err != nil {
		return "", err
	}
	targets := report.Targets
	if field := form.Get("drop"); field != "" {
		delete(targets.Fields, field)
	} else if targets.Default.Precision, err = strconv.ParseFloat(form.Get("precision"), 64); err != nil {
		return "", doc.Errorf(doc.Invalid, "choose a target")
	}
	_, err = h.models.PutTargets(r.Context(), name, targets, r.Principal().String())
	return "/types/" + name + "/targets?done=1", err
}

// modelsPage renders the extraction models of the type in the path and the state of their training.
func (h handlers) modelsPage(r *api.Request) error {
	name, title, err := h.typeFromPath(r)
	if err != nil {
		return err
	}
	all, err := h.models.Models(r.Context(), name)
	if err != nil {
		return err
	}
	view := ui.Models{
		Frame: r.Frame(menuSection), Name: name, Caption: title, Reviewed: all.Reviewed, Warning: all.Warning, Error: all.Training.Error,
		State: all.Training.State, Done: all.Training.Done, Of: all.Training.Of, Waiting: all.Training.Reviews,
	}
	for i, m := range all.Models {
		v := ui.Model{Digest: m.Digest, State: string(m.State), MadeAt: m.MadeAt, Documents: m.Documents, Vendors: m.Vendors, Why: m.Why, Use: m.Digest}
		if v.Shipped = i == len(all.Models)-1; v.Shipped {
			v.Use = doc.AsShipped
		}
		if m.ChosenBy != "" {
			v.Why, v.By = "", h.displayName(m.ChosenBy)
		}
		if g := m.Gain; g != nil {
			v.Compared, v.Right, v.Before = g.Fields, g.Right, g.Before
		}
		if m.State == doc.ModelPrevious {
			view.Back = v.Use
		}
		view.List = append(view.List, v)
	}
	return r.Render(ui.PageModels, view)
}

// activateOrTrain activates the form's model, or starts training a new one, and redirects to the models page.
func (h handlers) activateOrTrain(r *api.Request) error {
	name, err := r.Param("type")
	if err != nil {
		return err
	}
	form, err := r.Form()
	if err != nil {
		return err
	}
	if form.Get("do") == "train" {
		_, err = h.models.Train(r.Context(), name, r.Principal().String())
	} else {
		_, err = h.models.Activate(r.Context(), name, form.Get("model"), r.Principal().String())
	}
	if err != nil {
		return err
	}
	return r.Redirect("/types/" + name + "/models")
}

// Package learning serves the tabs on which an administrator sets a type's review mode and accuracy target, sees
// the review effort that they cost, and chooses the extraction model.
//
// A target is always shown with its cost, and a change of model can be undone with one click.
package learning

import (
	"context"
	"math"
	"net/url"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/doctypes"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/ui"
)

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

// Routes adds the accuracy targets and the models to the settings of page, and returns their routes.
func Routes(page *doctypes.TypePage, models api.Models, curve Curve) []api.Route {
	h := handlers{page.Types, models, curve, page.DisplayName}
	page.AddSection(ui.TabSettings, h.addTargets)
	page.AddSection(ui.TabSettings, h.addModels)
	toSettings := doctypes.RedirectToTab(ui.TabSettings)
	return []api.Route{
		{Method: "GET", Path: "/types/:type/targets", Perm: auth.TypesRead, Page: true, Summary: "Show a document type's accuracy targets", Handle: toSettings},
		forms.Form{Path: "/types/:type/targets", Perm: auth.Learn, Action: "targets.put", Summary: "Set the review setting or an accuracy target", Do: h.setTarget,
			Again: func(r *api.Request, _ url.Values, errorMessage string) error {
				return page.Render(r, ui.TabSettings, errorMessage)
			}}.Route(),
		{Method: "GET", Path: "/types/:type/models", Perm: auth.TypesRead, Page: true, Summary: "Show a document type's models", Handle: toSettings},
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

// typeFromPath returns the document type in the path.
func (h handlers) typeFromPath(r *api.Request) (doc.Type, error) {
	name, err := r.Param("type")
	if err != nil {
		return doc.Type{}, err
	}
	return h.types.Get(r.Context(), name)
}

// addTargets adds the review modes and accuracy targets of t, with their review effort.
func (h handlers) addTargets(r *api.Request, t doc.Type, page *ui.TypePage) error {
	name := t.Name
	c, err := h.curve(r.Context(), name)
	if err != nil {
		return err
	}
	report, err := h.models.Targets(r.Context(), name)
	if err != nil {
		return err
	}
	view := ui.Targets{
		Frame: page.Frame, Name: name, Done: r.Query("done") != "",
		Documents: c.Documents, Mode: string(report.Review), Preview: reviewModesView(c.Review), HasSuppliers: hasSuppliers(t),
	}
	if !types.IsCustom(t) { // layouts, not a threshold, accept the values of user-defined types
		addTargetSteps(&view, c)
	}
	for _, f := range report.Promises {
		if f.Field != "" {
			view.Own = append(view.Own, ui.FieldTarget{Field: f.Field, Wrong: formatPerMille(1 - f.Target.Precision)})
		}
	}
	page.Targets = &view
	return nil
}

// reviewModesView converts p, which may be nil, to its view model.
func reviewModesView(p *doc.ReviewModePreview) *ui.ReviewModes {
	if p == nil {
		return nil
	}
	view := &ui.ReviewModes{Documents: p.Documents, Deferred: p.Deferred, MaxDeferred: p.MaxDeferred}
	for _, m := range p.Modes {
		view.Modes = append(view.Modes, ui.ReviewMode{
			Mode: string(m.Mode), Waiting: m.Waiting, Through: m.Through, Deferred: m.Deferred,
			ThroughCorrected: m.ThroughCorrected, DeferredCorrected: m.DeferredCorrected,
		})
	}
	return view
}

// hasSuppliers reports whether documents of the type t name a supplier.
func hasSuppliers(t doc.Type) bool {
	return slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool {
		return f.Role() == doc.RoleSellerName || slices.Contains(doc.FactFields("vendor"), f.Name)
	})
}

// addTargetSteps adds the accuracy targets of the curve c to view.
func addTargetSteps(view *ui.Targets, c doc.TargetCurve) {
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
}

// formatPerMille formats a fraction as a number per 1,000, with at most one decimal place.
func formatPerMille(share float64) string {
	return strconv.FormatFloat(math.Round(share*10000)/10, 'f', -1, 64)
}

// setTarget handles the forms of the targets. It sets the review mode to the form's "review", removes the target
// of the field that "drop" names, or sets the default target to "precision". It returns the URL to redirect to.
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
	targets.Review = ""
	if mode := form.Get("review"); mode != "" {
		targets = doc.Targets{Review: doc.ReviewMode(mode)}
	} else if field := form.Get("drop"); field != "" {
		delete(targets.Fields, field)
	} else if targets.Default.Precision, err = strconv.ParseFloat(form.Get("precision"), 64); err != nil {
		return "", doc.Errorf(doc.Invalid, "choose a target")
	}
	_, err = putAuditedTargets(r, h.models, name, targets)
	return ui.TypeTabPath(name, ui.TabSettings) + "&done=1", err
}

// putAuditedTargets stores the targets of the named type. The audit event names the review mode if the request has
// chosen or changed it.
func putAuditedTargets(r *api.Request, models api.Models, name string, targets doc.Targets) (doc.TargetReport, error) {
	before, err := models.Targets(r.Context(), name)
	if err != nil {
		return before, err
	}
	report, err := models.PutTargets(r.Context(), name, targets, r.Principal().String())
	if err == nil && (targets.Review != "" || report.Review != before.Review) {
		r.SetAuditDetail("review=" + string(report.Review))
	}
	return report, err
}

// addModels adds the extraction models of t and the state of their training.
func (h handlers) addModels(r *api.Request, t doc.Type, page *ui.TypePage) error {
	all, err := h.models.Models(r.Context(), t.Name)
	if err != nil {
		return err
	}
	view := ui.Models{
		Frame: page.Frame, Name: t.Name, Reviewed: all.Reviewed, Warning: all.Warning, Error: all.Training.Error,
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
	page.Models = &view
	return nil
}

// activateOrTrain activates the form's model, or starts training a new one, and redirects to the type's settings.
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
		r.SetAuditAction("model.train")
		_, err = h.models.Train(r.Context(), name, r.Principal().String())
	} else {
		_, err = h.models.Activate(r.Context(), name, form.Get("model"), r.Principal().String())
	}
	return forms.Redirect(r, ui.TypeTabPath(name, ui.TabSettings), err)
}

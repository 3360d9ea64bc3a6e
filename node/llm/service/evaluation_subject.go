package service

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/internal/agreement"
	"github.com/recto-edge/recto/node/store/setting"
)

// This file has what differs between the evaluation of a model and that of a route.

// routeTrialKind is the shared state kind of the evaluations of routes, keyed by routeKey. They are apart from those of
// single models, so that none replaces a model's evaluation or is offered for its approval.
const routeTrialKind = "route-trial"

// routeKey returns the key of the evaluation of a route for the named type. It is no valid provider name.
func routeKey(typeName string) string { return "_" + typeName }

// subject is what an evaluation tests: one model, or a route.
type subject struct {
	provider doc.Provider    // the model, or the first model of the route, with any pending change
	route    *doc.ModelRoute // nil for one model
	settings doc.LLMSettings
}

// subjectOf returns the subject of an evaluation of the named model, or of the route in opts, which begins with that model.
func (s *Service) subjectOf(name string, opts doc.EvaluationOptions) (subject, error) {
	p, settings, err := s.candidateProvider(name)
	out := subject{provider: p, route: opts.Route, settings: settings}
	if err != nil || out.route == nil {
		return out, err
	}
	models := out.route.Models
	switch {
	case len(models) == 0 || models[0] != name:
		return out, doc.Errorf(doc.Invalid, "the route does not begin with %s: evaluate it under the name of its first model", name)
	case out.route.Compare && len(models) < 2:
		return out, doc.Errorf(doc.Invalid, "a comparison needs two models: name another one")
	}
	for i, model := range models {
		if _, _, err := s.candidateProvider(model); err != nil {
			return out, err
		}
		if slices.Contains(models[:i], model) {
			return out, doc.Errorf(doc.Invalid, "the route names %s twice: name each model once", model)
		}
	}
	return out, nil
}

// evaluationEntry returns the kind and the key of the shared state entry for an evaluation of a model or a route.
func evaluationEntry(provider string, route *doc.ModelRoute) (kind, key string) {
	if route != nil {
		return routeTrialKind, routeKey(route.Type)
	}
	return trialKind, provider
}

// RouteEvaluations returns the latest evaluation of a route for all types, and for each type.
func (s *Service) RouteEvaluations() ([]doc.Evaluation, error) {
	return listEvaluations(setting.NewGroup[doc.Evaluation](s.cfg.Gate.State, routeTrialKind))
}

// describeEvaluated returns the name of the model of t, or the names of the models of its route.
func describeEvaluated(t doc.Evaluation) string {
	if t.Route != nil {
		return strings.Join(t.Route.Models, ", ")
	}
	return t.Provider
}

// isSuitable reports whether the reviewed document r can test the subject. One model is tested only on documents for which
// it gave no value. A route usually contains a model that has read most documents, so those count too.
func (e subject) isSuitable(r doc.Record) bool {
	if e.route == nil {
		model := fill.ModelName(e.provider)
		return len(r.Review.Labels) > 0 && !slices.ContainsFunc(r.Review.Read, func(p doc.Pick) bool { return p.Model == model })
	}
	own, _ := e.settings.RouteFor(r.Review.Type)
	applies := e.route.Type == r.Review.Type || e.route.Type == "" && own.Type == ""
	return applies && (len(r.Review.ConfirmedValues()) > 0 || slices.ContainsFunc(r.Result.Fields, isCheckedTable))
}

// isCheckedTable reports whether f is a table that a reviewer has entered or looked through.
func isCheckedTable(f doc.Field) bool {
	return f.Type == doc.Table && (f.Source == doc.FromPerson || accept.Has(f, accept.TableReviewed) || accept.Has(f, accept.Reviewed))
}

// addToRouteEvaluation adds the steps of result, which the route of t has read from the reviewed document r, to t.
func addToRouteEvaluation(t *doc.Evaluation, docType doc.Type, r doc.Record, result doc.Result) {
	if result.Type == "" { // the document could not be read
		return
	}
	isWrong := differsFromReview(docType, r, result)
	tally := stepTally(t.Steps)
	tally.add(t.Route.Type, result, true, isWrong)
	if t.Steps = tally.sorted(); isFreeOfDoubt(docType, result) {
		if t.Passed++; isWrong {
			t.PassedWrong++
		}
	}
}

// differsFromReview reports whether result differs from a value or a table that a reviewer has confirmed in r.
func differsFromReview(t doc.Type, r doc.Record, result doc.Result) bool {
	labels := r.Review.ConfirmedValues()
	return slices.ContainsFunc(t.Fields, func(spec doc.FieldSpec) bool {
		label, isConfirmed := labels[spec.Name]
		var right []doc.Field
		for _, value := range spec.Values(label) {
			right = append(right, doc.Field{Name: spec.Name, Value: value})
		}
		if table := r.Result.Field(spec.Name); table != nil && r.Result.Type == t.Name && isCheckedTable(*table) {
			right, isConfirmed = []doc.Field{*table}, true
		}
		read := result.Fields
		if first := result.Field(spec.Name); first != nil && !spec.Repeated { // a review concerns only the first value
			read = []doc.Field{*first}
		}
		return isConfirmed && len(agreement.Compare([]doc.FieldSpec{spec}, read, right)) > 0
	})
}

// isFreeOfDoubt reports whether result needs no review or, in a user's type, has neither a problem nor a doubt.
func isFreeOfDoubt(t doc.Type, result doc.Result) bool {
	if !types.IsCustom(t) {
		return result.Route != doc.RouteReview
	}
	verdict, err := jsonschema.Judge(t, doc.Record{Result: &result}, false)
	return err == nil && !jsonschema.FailsStrict(verdict)
}

package learn

import (
	"context"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// curveSteps are the precision targets that an organisation can choose from.
var curveSteps = []float64{0.9, 0.93, 0.95, 0.96, 0.97, 0.98, 0.985, 0.99, 0.993, 0.995, 0.997, 0.999}

// curveDocuments is the number of recent documents on which a precision target is simulated.
const curveDocuments = 500

// Curve simulates several precision targets for a document type. For each target it reports how many recent
// documents would have been processed without review, and how many accepted values were wrong where the truth is
// known.
func (m Models) Curve(ctx context.Context, typeName string, index Index) (doc.TargetCurve, error) {
	t, err := m.lookUpType(ctx, typeName)
	if err != nil {
		return doc.TargetCurve{}, err
	}
	list, err := index.List(doc.Query{Type: typeName, Limit: curveDocuments})
	if err != nil {
		return doc.TargetCurve{}, err
	}
	return m.Learner.computeCurve(t, recordsWithResults(list, index)), nil
}

// recordsWithResults returns the records of the listed documents that have a result and contain no other
// documents.
func recordsWithResults(list doc.List, index Index) []doc.Record {
	var latest []doc.Record
	for _, s := range list.Documents {
		if r, ok := index.Get(s.ID); ok && r.Result != nil && lifecycle.IsCurrent(r) {
			latest = append(latest, r)
		}
	}
	return latest
}

// AutomationImpact previews how a change to a document type affects the number of documents processed without review. draft
// is the changed definition, which may require different fields. Through simulates the type's recent documents
// from index at the current precision target. It returns the count under the current definition and the count
// under draft.
func (m Models) AutomationImpact(ctx context.Context, draft doc.Type, index Index) (doc.AutomationImpact, error) {
	t, err := m.lookUpType(ctx, draft.Name)
	if err != nil {
		return doc.AutomationImpact{}, err
	}
	list, err := index.List(doc.Query{Type: draft.Name, Limit: curveDocuments})
	if err != nil {
		return doc.AutomationImpact{}, err
	}
	latest := recordsWithResults(list, index)
	return doc.AutomationImpact{
		Documents: len(latest), Before: straightThroughAtTarget(m.Learner.computeCurve(t, latest)), Now: straightThroughAtTarget(m.Learner.computeCurve(draft, latest)),
	}, nil
}

// straightThroughAtTarget returns how many documents would need no review at the precision target that is
// currently set. c holds the simulated counts for several targets.
func straightThroughAtTarget(c doc.TargetCurve) int {
	i := slices.IndexFunc(c.Steps, func(s doc.TargetStep) bool { return s.Precision == c.Precision })
	return c.Steps[i].Through // the target is among the steps
}

// computeCurve simulates several precision targets, including the current one, on recent documents of type t. For
// each target it counts the documents that would need no review and the accepted values that were wrong.
func (l *Learner) computeCurve(t doc.Type, recent []doc.Record) doc.TargetCurve {
	l.mu.Lock()
	s := l.stateOf(t.Name)
	live, verdicts := s.live, maps.Clone(s.verdicts)
	targets, trainedHere := l.targetsOf(t.Name), l.madeHere(t.Name, s.live)
	l.mu.Unlock()
	e := evidenceOf(live, verdicts)
	k := lesson.Knowledge{Model: live, Site: e.strangers.moved, SiteKnown: e.known.moved}
	out := doc.TargetCurve{Type: t.Name, Precision: targets.Default.Precision, Documents: len(recent)}
	read := make([][]doc.Field, len(recent))
	for i, r := range recent {
		read[i] = fieldsBeforeReview(r, k)
		for _, f := range read[i] {
			if t.RequiresVerified(f.Name) {
				out.Values++
			}
		}
	}
	steps := slices.Clone(curveSteps)
	if !slices.Contains(steps, targets.Default.Precision) {
		steps = append(steps, targets.Default.Precision)
		slices.Sort(steps)
	}
	for _, precision := range steps {
		simulated := targets
		simulated.Default.Precision = precision
		step := doc.TargetStep{Precision: precision}
		k.Accept, k.AcceptKnown = map[string]float64{}, map[string]float64{}
		for _, p := range e.promises(simulated, trainedHere) {
			k.Accept[p.Field], k.AcceptKnown[p.Field] = p.New.Promise.Threshold, p.Known.Promise.Threshold
			if p.Field == "" {
				step.Accepted, step.Wrong = p.New.Promise.Accepted+p.Known.Promise.Accepted, p.New.Promise.Wrong+p.Known.Promise.Wrong
				step.Holds, step.Missing = p.New.Promise.Holds, p.New.Promise.Missing
			}
		}
		for _, fields := range read {
			toReview, needsReview := simulateReview(t, fields, k)
			step.Looks += toReview
			if !needsReview {
				step.Through++
			}
		}
		out.Steps = append(out.Steps, step)
	}
	return out
}

// fieldsBeforeReview returns the fields of document r as they were extracted, before a reviewer corrected them.
// Each value from a model is marked as coming from the current model in k. A value that an earlier model extracted
// keeps that model's confidence.
func fieldsBeforeReview(r doc.Record, k lesson.Knowledge) []doc.Field {
	picks := map[string]doc.Pick{}
	if r.Review != nil {
		for _, p := range r.Review.Read {
			picks[p.Field] = p
		}
	}
	out := slices.Clone(r.Result.Fields)
	for i := range out {
		f := &out[i]
		p, picked := picks[f.Name]
		if picked {
			f.Model = p.Model
		}
		if k.Model != nil && f.Model != "" {
			f.Model = k.Model.Digest()
		}
		switch simulated := f.Model != "" || k.Model == nil && (f.Source == doc.FromText || f.Source == doc.FromOCR); {
		case simulated && picked:
			*f = doc.Field{Name: f.Name, Type: f.Type, Source: f.Source, Model: f.Model, Value: p.Value, Confidence: p.Confidence}
			if accept.Check(f, accept.FoundOnPage, true); p.Known {
				accept.Check(f, lesson.FromVendor, true)
			}
			k.AtSite(out[i : i+1])
		case simulated, f.Type == doc.Table && f.Source != doc.FromXML, f.Source == doc.FromPerson && !picked:
			*f = accept.Reconsider(*f)
		}
	}
	return out
}

// simulateReview works out whether a document of type t with the given fields would need review under the
// confidence thresholds in k. unaccepted counts the fields that are required for automatic approval but would not
// be accepted.
func simulateReview(t doc.Type, fields []doc.Field, k lesson.Knowledge) (unaccepted int, needsReview bool) {
	fields = slices.Clone(fields)
	k.RecordThresholds(fields)
	fields = accept.Decide(t, fields)
	for _, f := range fields {
		if t.RequiresVerified(f.Name) && !f.Accepted {
			unaccepted++
		}
	}
	return unaccepted, t.Open(fields, nil)
}

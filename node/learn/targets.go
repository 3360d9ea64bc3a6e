package learn

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/trust"
)

// verdict is one value that was picked before a person looked, and whether it was
// right.
type verdict struct {
	model  string // empty: the rules
	known  bool
	sample trust.Sample
	value  string // that was picked
	label  string
}

// verdictsOf gives what a review says about what was picked.
func verdictsOf(r doc.Record) []verdict {
	var out []verdict
	for _, p := range r.Review.Read {
		label, ok := r.Review.Labels[p.Field]
		if !ok && strings.HasSuffix(p.Model, doc.ConfirmationsSuffix) {
			if label, ok = r.Review.Approved[p.Field]; !ok {
				label, ok = p.Value, true // reviewers name an accepted value only to change it
			}
		}
		if !ok {
			continue
		}
		group := r.Review.Vendor
		if p.Known || group == "" {
			group = string(r.ID)
		}
		out = append(out, verdict{p.Model, p.Known, trust.Sample{Group: group, Field: p.Field, Score: p.Confidence, Right: slices.Contains(doc.SplitValues(label), p.Value)}, p.Value, label})
	}
	return out
}

// targetsOf gives the targets of a type.
func (l *Learner) targetsOf(typeName string) doc.Targets {
	t, version, err := l.storedTargets().At(typeName).Get()
	usual := doc.Targets{Default: l.cfg.Usual}
	if version == 0 {
		return usual
	}
	if err != nil {
		l.log.Error("cannot read the targets; using the defaults", "type", typeName, "error", err)
		return usual
	}
	return t
}

// applyReviews sets how sure the model of k is on this site, and from which confidence on
// its fields are accepted.
func (l *Learner) applyReviews(typeName string, k *lesson.Knowledge, vs map[doc.ID][]verdict) {
	k.Accept, k.AcceptKnown = nil, nil
	e := evidenceOf(k.Model, vs)
	k.Site, k.SiteKnown = e.strangers.moved, e.known.moved
	promises := e.promises(l.targetsOf(typeName), l.madeHere(typeName, k.Model))
	if k.Model == nil && !slices.ContainsFunc(promises, func(p doc.FieldTarget) bool { return p.New.Promise.Holds || p.Known.Promise.Holds }) {
		return // the rules promise nothing but what reviews have proven of them
	}
	k.Accept, k.AcceptKnown = map[string]float64{}, map[string]float64{}
	for _, p := range promises {
		k.Accept[p.Field], k.AcceptKnown[p.Field] = p.New.Promise.Threshold, p.Known.Promise.Threshold
	}
}

// madeHere says whether a model was trained on this site's reviews.
func (l *Learner) madeHere(typeName string, m *lesson.Model) bool {
	return m != nil && digestOf(m) != digestOf(l.cfg.Shipped[typeName])
}

// promiseInForce gives the promise in force. What was held back when a model was made
// here are documents of this site too, and they count together with what it read
// since; of a shipped model they are others' documents, and are never mixed.
func promiseInForce(held, site []trust.Sample, t doc.Target, unit string, here bool) doc.Settled {
	target := trust.Target{Precision: t.Precision, Delta: t.Delta, MinGroups: t.MinGroups, Apart: t.Apart, Unit: unit}
	byHeld, bySite := trust.Promised(held, target), trust.Promised(site, target)
	out := doc.Settled{Held: doc.PrecisionBound(byHeld), Site: doc.PrecisionBound(bySite), Samples: len(site)}
	if here {
		out.Promise = doc.PrecisionBound(trust.Promised(slices.Concat(held, site), target))
		return out
	}
	out.Promise = doc.PrecisionBound(trust.Settle(byHeld, site, target))
	if !byHeld.Holds && !bySite.Holds && len(site) == 0 {
		out.Promise = out.Held // says more than that nobody reviewed anything yet
	}
	return out
}

// evidence is what is known about how right a model is, apart for vendors of which
// nothing was confirmed and for known ones.
type evidence struct{ strangers, known pool }

// pool is predictions with their confidences on this site: those that were held
// back when the model was made, and what it read here before a person looked.
type pool struct {
	held, site []trust.Sample
	moved      trust.Calibration // of the model's confidences, by the reviews; zero: as they are
}

// siteParts is into how many parts this site's reviews are dealt, so that no value
// is judged by a calibration which it helped to fit.
const siteParts = 10

func evidenceOf(m *lesson.Model, vs map[doc.ID][]verdict) evidence {
	if m == nil { // where all papers come from one sender no model is ever proven better
		strangers, known := siteSamples("", vs)
		return evidence{pool{site: strangers}, pool{site: known}}
	}
	held, heldKnown := m.Confidences()
	site, siteKnown := siteSamples(digestOf(m), vs)
	return evidence{poolOf(held, site), poolOf(heldKnown, siteKnown)}
}

// poolOf moves confidences to what the reviews of this site say. Each review moves
// them a little: few stay near what the model brought, hundreds outweigh it.
func poolOf(held, site []trust.Sample) pool {
	p := pool{held: held, site: site}
	start := trust.Unchanged()
	moved, err := start.Refit(site)
	if err != nil {
		return p // nobody looked yet
	}
	p.moved, p.held = moved, slices.Clone(held)
	for i, s := range p.held {
		p.held[i].Score = value.RoundConfidence(moved.Confidence(s.Field, s.Score))
	}
	groups := map[string]bool{}
	for _, s := range site {
		groups[s.Group] = true
	}
	if crossed, err := start.Recross(site, min(siteParts, len(groups))); err == nil {
		for i := range crossed {
			crossed[i].Score = value.RoundConfidence(crossed[i].Score)
		}
		p.site = crossed
	}
	return p
}

// promises gives what follows from targets for a model, which was made here or
// shipped: first for the type's target, which is a promise about all fields together
// whatever single ones ask for, then for each field that asks for something else.
func (e evidence) promises(targets doc.Targets, here bool) []doc.FieldTarget {
	of := func(samples []trust.Sample, field string) []trust.Sample {
		if field == "" {
			return samples
		}
		return slices.DeleteFunc(slices.Clone(samples), func(s trust.Sample) bool { return s.Field != field })
	}
	var out []doc.FieldTarget
	for _, name := range append([]string{""}, slices.Sorted(maps.Keys(targets.Fields))...) {
		t, own := targets.Fields[name]
		if own && t == targets.Default {
			continue // asks for nothing of its own
		}
		if !own {
			t = targets.Default
		}
		out = append(out, doc.FieldTarget{
			Field: name, Target: t,
			New:   promiseInForce(of(e.strangers.held, name), of(e.strangers.site, name), t, "vendors", here),
			Known: promiseInForce(of(e.known.held, name), of(e.known.site, name), t, "documents", here),
		})
	}
	return out
}

// siteSamples gives what a model picked on this site before a person looked.
func siteSamples(model string, vs map[doc.ID][]verdict) (strangers, known []trust.Sample) {
	ids := make([]doc.ID, 0, len(vs))
	for id := range vs {
		ids = append(ids, id)
	}
	slices.SortFunc(ids, func(a, b doc.ID) int { return cmp.Compare(a, b) })
	for _, id := range ids {
		for _, v := range vs[id] {
			switch {
			case v.model != model:
			case v.known:
				known = append(known, v.sample)
			default:
				strangers = append(strangers, v.sample)
			}
		}
	}
	return strangers, known
}

// Targets says what is asked of a type and what follows.
func (l *Learner) Targets(t doc.Type) doc.TargetReport {
	l.mu.Lock()
	defer l.mu.Unlock()
	s := l.stateOf(t.Name)
	out := doc.TargetReport{Type: t.Name, Model: digestOf(s.live), Targets: l.targetsOf(t.Name), Review: l.ReviewMode(t)}
	e := evidenceOf(s.live, s.verdicts)
	out.Promises = e.promises(out.Targets, l.madeHere(t.Name, s.live))
	out.Reliability = reliability(t, slices.Concat(e.strangers.held, e.known.held), slices.Concat(e.strangers.site, e.known.site))
	return out
}

// enough is how many samples of this site make a plot that says something.
const enough = 30

func reliability(t doc.Type, held, site []trust.Sample) []doc.Reliability {
	out := []doc.Reliability{}
	for _, name := range append([]string{""}, fieldNames(t)...) {
		of := func(samples []trust.Sample) []trust.Sample {
			return slices.DeleteFunc(slices.Clone(samples), func(s trust.Sample) bool { return name != "" && s.Field != name })
		}
		samples, here := of(site), true
		if len(samples) < enough {
			samples, here = of(held), false
		}
		if len(samples) == 0 {
			continue
		}
		bins := trust.Reliability(samples, 10)
		r := doc.Reliability{Field: name, Samples: len(samples), ECE: trust.ECE(bins), Noise: trust.Noise(bins), Site: here}
		for _, b := range bins {
			r.Bins = append(r.Bins, doc.Bin(b))
		}
		out = append(out, r)
	}
	return out
}

func fieldNames(t doc.Type) []string {
	var out []string
	for _, f := range t.Fields {
		out = append(out, f.Name)
	}
	return out
}

// validateTargets returns an Invalid error if targets names a field that t lacks, or has a figure out of range.
func validateTargets(t doc.Type, targets doc.Targets) error {
	for _, name := range append([]string{""}, slices.Sorted(maps.Keys(targets.Fields))...) {
		if _, ok := t.Field(name); !ok && name != "" {
			return doc.Errorf(doc.Invalid, "type %s has no field %q", t.Name, name)
		}
		x, where := targets.Default, "default"
		if name != "" {
			x, where = targets.Fields[name], name
		}
		if !(x.Precision > 0 && x.Precision < 1) || !(x.Delta >= 0 && x.Delta < 1) || x.MinGroups < 0 {
			return doc.Errorf(doc.Invalid,
				"%s: precision must be between 0 and 1, such as 0.99 for 1 wrong in 100; so must delta, such as 0.1; min_groups must not be negative", where)
		}
	}
	return nil
}

// PutTargets sets the accuracy targets of a type, its review mode, or both. Errors: Invalid.
func (l *Learner) PutTargets(ctx context.Context, t doc.Type, request doc.Targets) (doc.TargetReport, error) {
	l.writing.Lock()
	stored := l.storedTargets().At(t.Name)
	version := stored.Version() // read first, so that a concurrent change on another node is a conflict
	targets, err := mergeTargets(t, l.targetsOf(t.Name), request)
	if err == nil {
		err = stored.Put(ctx, targets, version)
	}
	l.writing.Unlock()
	if err != nil {
		return doc.TargetReport{}, err
	}
	l.mu.Lock()
	l.stateOf(t.Name).updateKnowledge()
	l.mu.Unlock()
	return l.Targets(t), nil
}

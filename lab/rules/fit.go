package main

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/lab/rules/off"
	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/learn/eval"
)

// folds is the number of cross-validation folds. Each fold is extracted with weights fitted on the others.
const folds = 5

// fitWeights fits the weights, and prints their cross-validated accuracy and the impact of each weight. If o.write
// is set, it saves them.
func (l *corpus) fitWeights(o options, weights []Rule) error {
	only, err := regexp.Compile(o.only)
	if err != nil {
		return err
	}
	var all []*contest
	cases := make([]eval.Case, len(l.documents))
	labelled := map[*dataSet]map[string]bool{}
	for _, s := range l.sets {
		labelled[s] = map[string]bool{}
	}
	for _, p := range l.documents {
		for name := range p.c.Labels {
			labelled[p.set][name] = true
		}
	}
	for i, p := range l.documents {
		all = append(all, p.contests(labelled[p.set])...)
		cases[i].Vendor = p.foldGroup()
	}
	parts, err := eval.Folds(cases, folds, 1, nil)
	if err != nil {
		return err
	}
	right, wrong := countWinners(all)
	fmt.Printf("%d documents, %d fields decided by labels and positions\nfirst choices of the rules with the current weights: %d right, %d wrong\n", len(l.documents), len(all), right, wrong)
	right, wrong = 0, 0
	var fitted [][]float64
	for _, part := range parts {
		held := map[*labelledDoc]bool{}
		for _, i := range part {
			held[l.documents[i]] = true
		}
		values := coordinateDescent(slices.DeleteFunc(slices.Clone(all), func(c *contest) bool { return held[c.document] }), weights)
		off.SetWeights(values)
		r, w := countWinners(slices.DeleteFunc(slices.Clone(all), func(c *contest) bool { return !held[c.document] }))
		right, wrong, fitted = right+r, wrong+w, append(fitted, values)
		for p := range held {
			p.variant = l.extractDocument(p)
		}
		off.SetWeights(nil)
	}
	fmt.Printf("fitted with their country or supplier held out: %d right, %d wrong\n\n", right, wrong)
	l.printCrossValidation()
	values := coordinateDescent(all, weights)
	l.printWeightImpacts(weights, only, all, values, fitted)
	if !o.write {
		return nil
	}
	return writeWeights(weightFile, weights, values)
}

// printWeightImpacts prints each weight whose name matches only, with its value fitted on all contests (values),
// its range over the cross-validation folds (fitted), and the effect of disabling it. Weights that affect the
// fewest documents come first, and are the quickest to measure.
func (l *corpus) printWeightImpacts(weights []Rule, only *regexp.Regexp, all []*contest, values []float64, fitted [][]float64) {
	weights = slices.DeleteFunc(slices.Clone(weights), func(r Rule) bool { return !only.MatchString(r.Text) })
	affected := map[Rule][]*labelledDoc{}
	for _, r := range weights {
		affected[r] = l.affectedDocuments(r, contestsUsing(all, r))
	}
	slices.SortStableFunc(weights, func(a, b Rule) int { return len(affected[a]) - len(affected[b]) })
	fmt.Printf("\n%-14s %6s %6s %12s %6s %6s %6s %6s %6s %6s %6s\n", "weight", "is", "fitted", "in folds", "come", "again", "moved", "right", "wrong", "unseen", "alone")
	for _, r := range weights {
		least, most := math.Inf(1), 0.0
		for _, f := range fitted {
			least, most = min(least, f[r.First]), max(most, f[r.First])
		}
		w := l.measureImpact(r, affected[r], false)
		fmt.Printf("%-14s %6g %6g %12s %6d %6d %6d %+6d %+6d %+6d %+6d\n", r.Text, r.Value, values[r.First], fmt.Sprint(least, "..", most), len(l.documentsReaching(r)), w.Come, w.Moved, w.Right, w.Wrong, w.Silent, w.Alone)
	}
	fmt.Println("\n" + legend + "\nagain: documents that are extracted again because a first choice of the rules may change; -worth -kind weight extracts all.")
}

// foldGroup returns the group with which p is held out in cross-validation: its country or, if it has none, its
// supplier.
func (p *labelledDoc) foldGroup() string {
	if g := cmp.Or(p.c.Notes["country"], p.c.Notes["land"], eval.Vendor(p.c)); g != "" {
		return g
	}
	return cmp.Or(fields.Vendor(p.words.Reading), p.c.ID)
}

// affectedDocuments returns the documents for which a contest in cs has a different winner when weight w is
// disabled. If cs is empty, it returns all documents that reach w.
func (l *corpus) affectedDocuments(w Rule, cs []*contest) []*labelledDoc {
	if len(cs) == 0 {
		return l.documentsReaching(w)
	}
	var out []*labelledDoc
	for _, c := range cs {
		before := c.winner()
		off.SetDisabled(w.First, w.Last, true)
		after := c.winner()
		off.SetDisabled(w.First, w.Last, false)
		if before != after && (before == nil || after == nil || before.Value != after.Value) {
			out = append(out, c.document)
		}
	}
	return slices.Compact(out)
}

// printCrossValidation prints how the fitted weights change complete results and whether the gain is significant.
// It then resets the documents' results to the baseline.
func (l *corpus) printCrossValidation() {
	fmt.Printf("%-24s %15s %15s %15s\n", "whole answers", "F1 is, fitted", "alone", "accepted wrong")
	gains, safe := map[string]int{}, true
	for _, s := range l.sets {
		current, fit := l.scoreSet(s, baselineOf), l.scoreSet(s, variantOf)
		fmt.Printf("%-24s %7.4f %7.4f %7d %7d %7d %7d\n", s.name(), current.Micro.F1, fit.Micro.F1, current.StraightThrough, fit.StraightThrough, current.SilentErrors, fit.SilentErrors)
		safe = safe && fit.SilentErrors <= current.SilentErrors && fit.WrongAlone <= current.WrongAlone
		for _, p := range l.documents {
			if p.set == s {
				gains[p.foldGroup()] += netCorrect(fit.Marks.Documents[p.c.ID]) - netCorrect(current.Marks.Documents[p.c.ID])
				p.variant = p.baseline
			}
		}
	}
	gain, squares := 0, 0
	for _, g := range gains {
		gain, squares = gain+g, squares+g*g
	}
	chance := 2 * math.Sqrt(float64(squares)) // errors within a group are correlated
	verdict := "Keep the weights: the fit is not significantly better."
	switch {
	case !safe:
		verdict = "Keep the weights: with the fit, a data set has more wrong values accepted."
	case float64(gain) > chance:
		verdict = "The fit is significantly better: save it with -write."
	}
	fmt.Printf("right minus wrong values: %+d; chance explains ±%.0f over %d countries and suppliers. %s\n", gain, chance, len(gains), verdict)
}

// netCorrect returns a document's correct values minus its wrong and spurious ones.
func netCorrect(m eval.Mark) int {
	s := strings.ToLower(m.Marks)
	return strings.Count(s, "r") - strings.Count(s, "w") - strings.Count(s, "x")
}

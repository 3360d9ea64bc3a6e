package main

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/lab/rules/off"
	"github.com/recto-edge/recto/node/eval"
	"github.com/recto-edge/recto/node/extract/fields"
)

// folds is into how many parts the papers are dealt, each of which is read with weights fitted on the others.
const folds = 5

// fit fits the weights, and prints how those do on papers that they were not fitted on, and what each is worth.
func (l *library) fit(o options, weights []Rule) error {
	only, err := regexp.Compile(o.only)
	if err != nil {
		return err
	}
	var all []*contest
	cases := make([]eval.Case, len(l.papers))
	labelled := map[*set]map[string]bool{}
	for _, s := range l.sets {
		labelled[s] = map[string]bool{}
	}
	for _, p := range l.papers {
		for name := range p.c.Labels {
			labelled[p.set][name] = true
		}
	}
	for i, p := range l.papers {
		all = append(all, p.contests(labelled[p.set])...)
		cases[i].Vendor = p.group()
	}
	parts, err := eval.Folds(cases, folds, 1, nil)
	if err != nil {
		return err
	}
	right, wrong := won(all)
	fmt.Printf("%d papers, %d fields that captions and places decide\nfirst choices of the rules, as they are: %d right, %d wrong\n", len(l.papers), len(all), right, wrong)
	right, wrong = 0, 0
	var fitted [][]float64
	for _, part := range parts {
		held := map[*paper]bool{}
		for _, i := range part {
			held[l.papers[i]] = true
		}
		values := descend(slices.DeleteFunc(slices.Clone(all), func(c *contest) bool { return held[c.paper] }), weights)
		off.Weigh(values)
		r, w := won(slices.DeleteFunc(slices.Clone(all), func(c *contest) bool { return !held[c.paper] }))
		right, wrong, fitted = right+r, wrong+w, append(fitted, values)
		for p := range held {
			p.again = l.answer(p)
		}
		off.Weigh(nil)
	}
	fmt.Printf("fitted without their country or supplier: %d right, %d wrong\n\n", right, wrong)
	l.heldOut()
	values := descend(all, weights)
	l.worths(weights, only, all, values, fitted)
	if !o.write {
		return nil
	}
	return writeWeights(weightFile, weights, values)
}

// worths prints each weight with its fitted values and its worth. Those that turn the fewest papers come first, and fastest.
func (l *library) worths(weights []Rule, only *regexp.Regexp, all []*contest, values []float64, fitted [][]float64) {
	weights = slices.DeleteFunc(slices.Clone(weights), func(r Rule) bool { return !only.MatchString(r.Text) })
	turned := map[Rule][]*paper{}
	for _, r := range weights {
		turned[r] = l.turned(r, with(all, r))
	}
	slices.SortStableFunc(weights, func(a, b Rule) int { return len(turned[a]) - len(turned[b]) })
	fmt.Printf("\n%-14s %6s %6s %12s %6s %6s %6s %6s %6s %6s %6s\n", "weight", "is", "fitted", "in folds", "come", "again", "moved", "right", "wrong", "unseen", "alone")
	for _, r := range weights {
		least, most := math.Inf(1), 0.0
		for _, f := range fitted {
			least, most = min(least, f[r.First]), max(most, f[r.First])
		}
		w := l.worth(r, turned[r], false)
		fmt.Printf("%-14s %6g %6g %12s %6d %6d %6d %+6d %+6d %+6d %+6d\n", r.Text, r.Value, values[r.First], fmt.Sprint(least, "..", most), len(l.come(r)), w.Come, w.Moved, w.Right, w.Wrong, w.Silent, w.Alone)
	}
	fmt.Println("\n" + legend + "\nagain: those that are answered again, since a first choice of the rules may turn; -worth -kind weight answers all.")
}

// group is what a paper is left out with: its country, or its supplier where the set names no country.
func (p *paper) group() string {
	if g := cmp.Or(p.c.Notes["country"], p.c.Notes["land"], eval.Vendor(p.c)); g != "" {
		return g
	}
	return cmp.Or(fields.Vendor(p.words.Reading), p.c.ID)
}

// turned gives the papers on which one of the contests has another winner without a weight; all that come to one
// that has a say in none.
func (l *library) turned(w Rule, cs []*contest) []*paper {
	if len(cs) == 0 {
		return l.come(w)
	}
	var out []*paper
	for _, c := range cs {
		was := c.winner()
		off.Leave(w.First, w.Last, true)
		is := c.winner()
		off.Leave(w.First, w.Last, false)
		if was != is && (was == nil || is == nil || was.Value != is.Value) {
			out = append(out, c.paper)
		}
	}
	return slices.Compact(out)
}

// heldOut prints how whole answers change by the fit and whether that is a reason to take it, and takes them back.
func (l *library) heldOut() {
	fmt.Printf("%-24s %15s %15s %15s\n", "whole answers", "F1 is, fitted", "alone", "accepted wrong")
	gains, safe := map[string]int{}, true
	for _, s := range l.sets {
		is, fit := l.report(s, first), l.report(s, again)
		fmt.Printf("%-24s %7.4f %7.4f %7d %7d %7d %7d\n", s.name(), is.Micro.F1, fit.Micro.F1, is.StraightThrough, fit.StraightThrough, is.SilentErrors, fit.SilentErrors)
		safe = safe && fit.SilentErrors <= is.SilentErrors && fit.WrongAlone <= is.WrongAlone
		for _, p := range l.papers {
			if p.set == s {
				gains[p.group()] += net(fit.Marks.Documents[p.c.ID]) - net(is.Marks.Documents[p.c.ID])
				p.again = p.first
			}
		}
	}
	gain, squares := 0, 0
	for _, g := range gains {
		gain, squares = gain+g, squares+g*g
	}
	chance := 2 * math.Sqrt(float64(squares)) // papers of a group err together
	verdict := "Keep the weights: the fit is not surely better."
	switch {
	case !safe:
		verdict = "Keep the weights: with the fit a set has more accepted wrongly."
	case float64(gain) > chance:
		verdict = "The fit is surely better: -write takes it."
	}
	fmt.Printf("right less wrong values: %+d; chance explains ±%.0f over %d countries and suppliers. %s\n", gain, chance, len(gains), verdict)
}

// net counts the right values of a paper less the wrong ones and those that it has not.
func net(m eval.Mark) int {
	s := strings.ToLower(m.Marks)
	return strings.Count(s, "r") - strings.Count(s, "w") - strings.Count(s, "x")
}

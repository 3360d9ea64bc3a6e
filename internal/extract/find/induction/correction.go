package induction

import "slices"

// This file lets a reviewer's correction outrank the model's answers.

// correction is the state of a rule that comes from a corrected value, and that other examples contradict.
type correction struct {
	option hash // the corrected option, or 0 if the correction applies to every text
	// isRepeated means that a second document has been given the reviewer's value. One correction may concern only its own.
	isRepeated bool
}

// correctedRules returns the rules of the latest correction among the observations, which are ordered newest first. It
// returns nil if the usual rules apply: nothing contradicts the correction, no rule explains it, or a later review reverts it.
func correctedRules(all []observation) (rules []*rule) {
	c := slices.IndexFunc(all, func(o observation) bool { return o.Corrected })
	if c < 0 {
		return nil
	}
	for k, at := range all[c].Occurrences {
		for _, a := range at.Anchors {
			isCited := func(o observation) bool { _, _, ok := o.find(a.anchor); return ok && !o.Uncited }
			r := newRule(all, c, k, a.anchor)
			if r.correction = new(correction); len(at.Options) > 0 {
				r.correction.option = at.Options[0].Text
			}
			if !slices.ContainsFunc(all, isCited) {
				continue
			}
			switch stands, overrules := r.testCorrection(all, c, placed{at.rect, a.Distance}); {
			case stands && !overrules && r.rank < otherLabelPenalty:
				return nil
			case stands && overrules:
				rules = append(rules, r)
			}
		}
	}
	return rules
}

// testCorrection is like test for a rule from the correction all[c]. It leaves out the observations that contradict the
// rule, and reports whether there are any. The rule stands unless one of them is a later review.
func (r *rule) testCorrection(all []observation, c int, usual placed) (stands, overrules bool) {
	r.test(all[c:c+1], usual)
	for i, o := range all {
		if i == c {
			continue
		}
		trial := *r
		switch trial.test(all[i:i+1], usual); {
		case trial.hasFailed && i < c && o.example.Reviewed:
			return false, true
		case trial.hasFailed:
			overrules = true
			continue
		case len(trial.supporters) > len(r.supporters) && (i < c || o.Corrected):
			options := trial.options[len(trial.options)-1]
			r.correction.isRepeated = r.correction.isRepeated || len(options) == 0 || options[0].Text == r.correction.option
		}
		*r = trial
	}
	return true, overrules
}

// mark records in v, the vote for a printed text, whether the correction decides it. c may be nil.
func (c *correction) mark(v *vote, text string) {
	if v.isCorrected = c != nil && (c.option == 0 || c.option == keyOf(text)); v.isCorrected && !c.isRepeated {
		v.isNew, v.witnesses = true, nil
	}
}

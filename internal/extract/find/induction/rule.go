package induction

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

// This file decides which rules the examples of a layout support. A rule that two examples list was learned from either
// one and has reproduced the other.

const (
	// minExamples is the number of documents that a rule must reproduce.
	minExamples = 2
	// minWithoutVariation applies instead while a rule may be a coincidence, because its value has never varied.
	minWithoutVariation = 4
	// minAfterError applies to the documents since a rule last failed.
	minAfterError = 5
	// otherLabelPenalty is added to the rank of an anchor that some examples with the value lack.
	otherLabelPenalty = 100
)

// observation is the sample of a field or column in one example.
type observation struct {
	*sample
	example *Example
	// unread holds the texts in the columns of a table that no property reads.
	unread map[int][]hash
}

// rule reads a field or column.
type rule struct {
	anchor
	occurrence // what the examples since the last error have in common

	places     []placed
	blanks     []hash // the texts that stand for no value
	supporters []*sample
	witnesses  []doc.ID // the supporters that are confirmed
	source     [2]int   // the example and occurrence from which the rule comes
	origin     *Example
	rank       int
	hasFailed  bool
	earlier    int // the examples before the last error that have a value at the anchor
	options    [][]option
	correction *correction // nil unless the rule overrules a model's answers
}

// placed is where an example had the value of a rule.
type placed struct {
	rect
	distance int
}

// newRule returns the untested rule for an anchor of occurrence k in observation i.
func newRule(all []observation, i, k int, a anchor) *rule {
	return &rule{anchor: a, occurrence: all[i].Occurrences[k], source: [2]int{i, k}, origin: all[i].example, rank: a.rank()}
}

// deriveRules returns the rules that any of the observations list, which are ordered newest first.
func deriveRules(all []observation) (rules []*rule) {
	seen := map[anchor]bool{}
	for i, o := range all {
		for k, at := range o.Occurrences {
			for _, a := range at.Anchors {
				if !o.Unproven && !o.Uncited && !seen[a.anchor] {
					r := newRule(all, i, k, a.anchor)
					r.test(all, placed{at.rect, a.Distance})
					seen[a.anchor], rules = true, append(rules, r)
				}
			}
		}
	}
	return rules
}

// test compares the rule with the observations, until one contradicts it. usual is where its value stands.
func (r *rule) test(all []observation, usual placed) {
	for _, o := range all {
		at, distance, isListed := o.find(r.anchor)
		switch {
		case r.hasFailed:
			if isListed {
				r.earlier++
			}
		case o.Absent:
			r.hasFailed = !r.explainsAbsence(o, usual)
		case isListed:
			narrowed, ok := r.narrow(at)
			if r.hasFailed = !ok; ok && !o.Unproven {
				r.occurrence, r.places = narrowed, append(r.places, placed{at.rect, distance})
				r.supporters, r.options = append(r.supporters, o.sample), append(r.options, at.Options)
				if o.Confirmed {
					r.witnesses = append(r.witnesses, o.example.ID)
				}
			}
		case r.isRelabelledIn(o):
			r.rank = r.anchor.rank() + otherLabelPenalty
		default:
			r.hasFailed = true
		}
	}
}

// find returns the occurrence at an anchor, and its distance from that anchor.
func (s *sample) find(a anchor) (at occurrence, distance int, ok bool) {
	for _, at := range s.Occurrences {
		if i := slices.IndexFunc(at.Anchors, func(p placedAnchor) bool { return p.anchor == a }); i >= 0 {
			return at, at.Anchors[i].Distance, true
		}
	}
	return occurrence{}, 0, false
}

// isRelabelledIn reports whether o has another version of the layout, in which a new label replaces that of the rule.
func (r *rule) isRelabelledIn(o observation) bool {
	isBetter := func(a placedAnchor) bool { return a.rank() < r.anchor.rank() }
	isNew := func(a placedAnchor) bool {
		return a.Relation == r.Relation && a.Steps == r.Steps && !r.origin.hasLabel(a.anchor)
	}
	return r.hasWholeLabel() && !o.example.hasLabel(r.anchor) && !slices.ContainsFunc(r.Anchors, isBetter) &&
		slices.ContainsFunc(o.Occurrences, func(at occurrence) bool { return slices.ContainsFunc(at.Anchors, isNew) })
}

func (e *Example) hasLabel(a anchor) bool {
	_, ok := e.findPiece(a.Label, 0)
	return ok
}

// explainsAbsence reports whether the rule finds nothing but a placeholder in an example without the value. It adds such
// a placeholder to the rule.
func (r *rule) explainsAbsence(o observation, usual placed) bool {
	const maxPlaceholders = 2
	if r.Relation == inColumn {
		texts := o.unread[r.Steps]
		r.blanks = append(r.blanks, texts...)
		return len(texts) <= maxPlaceholders && !slices.ContainsFunc(texts, isNumberDigest)
	}
	label, hasLabel := o.example.findPiece(r.Label, r.Nth)
	if !hasLabel && r.Relation != atPosition {
		return true
	}
	for _, x := range o.example.Text {
		if x != label && value.Abs(x.Y-label.Y-usual.distance) <= yTolerance && x.isAligned(usual.rect) && !x.has(isFixed) {
			r.blanks = append(r.blanks, x.Text)
			return x.Flags&(hasNumbers|isLong) == 0
		}
	}
	return true
}

// reproduced returns the number of examples that the rule reads without their own help.
func (r *rule) reproduced() (n int) {
	for i, own := range r.options {
		isUnique := func(x option) bool {
			return !x.Evident && !slices.ContainsFunc(slices.Concat(slices.Concat(r.options[:i]...), slices.Concat(r.options[i+1:]...)),
				func(o option) bool { return o.Text == x.Text })
		}
		if !slices.ContainsFunc(own, isUnique) {
			n++
		}
	}
	return n
}

// isVerified reports whether the rule may read without a model.
func (r *rule) isVerified() bool {
	isEvident := slices.ContainsFunc(r.Options, func(o option) bool { return o.Evident })
	varies := slices.ContainsFunc(r.Options, func(o option) bool { return o.Value != r.Options[0].Value })
	isConstant := r.Conversions == lookup && !isEvident && !varies
	switch n := r.reproduced(); {
	case r.correction != nil:
		return n >= minExamples
	case isConstant && r.Relation == inColumn: // any column with a constant text would pass
		return false
	case r.hasFailed:
		return n >= minAfterError
	case r.Short != "", isConstant && r.rank > anchor{Relation: belowLabel, Steps: 1}.rank():
		return n >= minWithoutVariation
	default:
		return n >= minExamples
	}
}

// ruleSet holds the rules that vote on a field or column.
type ruleSet struct {
	rules      []*rule
	isVerified bool
	// isLearnable means that further examples may verify a rule.
	isLearnable bool
	// present and absent count the examples with and without a value. lastAbsent is the newest without.
	present, absent  int
	lastAbsent       *sample
	absenceWitnesses []doc.ID   // the confirmed examples without a value, newest first
	emptySource      doc.Source // see sample.EmptySource
}

// maxTrials is the number of examples from which a field that no rule has ever read counts as unlearnable.
const maxTrials = 10

// chooseRules returns the verified rules of the observations, or else those that have not failed. Of the rules for one
// place, it keeps those with the best anchor.
func chooseRules(all []observation) ruleSet {
	set, rules := ruleSet{}, correctedRules(all)
	if rules == nil {
		rules = deriveRules(all)
	}
	for _, o := range slices.Backward(all) {
		if o.Absent {
			set.absent, set.lastAbsent = set.absent+1, o.sample
			if o.Confirmed {
				set.absenceWitnesses = slices.Insert(set.absenceWitnesses, 0, o.example.ID)
			}
		} else {
			set.present++
		}
	}
	for _, usable := range []func(*rule) bool{
		func(r *rule) bool { return r.isVerified() && !r.hasFailed }, (*rule).isVerified,
		func(r *rule) bool { return !r.hasFailed && len(r.supporters) > 0 },
	} {
		if set.rules = slices.DeleteFunc(slices.Clone(rules), func(r *rule) bool { return !usable(r) }); len(set.rules) > 0 {
			break
		}
	}
	best := map[[2]int]int{}
	for _, r := range set.rules {
		if rank, ok := best[r.source]; !ok || r.rank < rank {
			best[r.source] = r.rank
		}
	}
	set.rules = slices.DeleteFunc(set.rules, func(r *rule) bool { return r.rank > best[r.source] })
	set.isVerified = len(set.rules) > 0 && set.rules[0].isVerified()
	set.isLearnable = set.isVerified || set.present < minExamples || slices.ContainsFunc(rules, func(r *rule) bool {
		return r.correction != nil || r.earlier >= minExamples || set.present < maxTrials
	})
	return set
}

// votingExtents returns the extents that must agree. A word that ends the value in every example outranks its length.
func (r *rule) votingExtents() []extent {
	if i := slices.IndexFunc(r.Extents, func(e extent) bool { return e.Stop != 0 }); i >= 0 {
		return r.Extents[i : i+1]
	}
	return r.Extents
}

// votingConversions returns the conversions that must agree. Text that the model has always copied is copied, unless it is
// a code, whose spaces or signs the model may remove once it has any.
func (r *rule) votingConversions() conversions {
	switch {
	case r.Conversions&verbatim == 0:
		return r.Conversions
	case r.Traits&(lacksDigits|hasLowerCase) == 0:
		return r.Conversions & (codeConversions | between(firstList, canonical))
	}
	return r.Conversions & (verbatim | between(firstList, canonical))
}

// vote is what a rule reads.
type vote struct {
	value  string   // "" if the document has no value there
	tokens []*token // the value as printed
	used   []*token
	// isUnreadable means that the rule finds text that it cannot convert.
	isUnreadable bool
	// isNew means that the text is of a kind that no example had, so that value is only a proposal.
	isNew       bool
	isDerived   bool
	isShared    bool
	isCorrected bool
	witnesses   []doc.ID
}

// convert returns the vote for the printed text of tokens.
func (r *rule) convert(spec doc.FieldSpec, tokens []*token, text string) vote {
	v := vote{tokens: tokens, used: tokens, isShared: r.Shared, witnesses: r.witnesses}
	if r.Conversions == lookup {
		v = r.lookUp(spec, v, text)
	} else {
		v.value = r.votingConversions().apply(spec, r.strip(text))
		v.isUnreadable, v.isNew = v.value == "", traitsOf(tokens)&^(r.Traits|hasDigits) != 0
	}
	if r.Skip > 0 && r.Relation < singleBox && len(tokens) > 0 { // counting words is right only while the cell keeps its form
		v.isNew = v.isNew || r.After != 0 && r.After != wordBefore(tokens[0]) || r.After == 0 && r.Lengths&lengthOf(tokens) == 0
	}
	r.correction.mark(&v, text)
	return v
}

// lookUp completes v with the option that text stands for. Where every example has a plain yes or no, so has its opposite.
func (r *rule) lookUp(spec doc.FieldSpec, v vote, text string) vote {
	isSame := func(o option) bool { return o.Text == keyOf(text) }
	i := slices.IndexFunc(r.Options, isSame)
	if i < 0 {
		if spec.Type == doc.YesNo {
			v.value = truthOf(text)
		}
		v.isUnreadable, v.isNew = v.value == "", slices.ContainsFunc(r.Options, func(o option) bool { return !o.Evident })
		return v
	}
	v.value, v.isDerived = r.Options[i].Value, !r.Options[i].Evident
	isConfirmed := !v.isDerived
	for k, s := range r.supporters {
		isConfirmed = isConfirmed || s.Confirmed && slices.ContainsFunc(r.options[k], isSame)
	}
	if !isConfirmed {
		v.witnesses = nil
	}
	return v
}

// isBlank reports whether tokens are a text that stood for no value in an example.
func (r *rule) isBlank(tokens []*token) bool {
	return slices.ContainsFunc([]hash{cellStart, withinCell}, func(start hash) bool { return slices.Contains(r.blanks, digestOf(start, tokens)) })
}

// digestOf returns the digest that tokens have as a piece.
func digestOf(h hash, tokens []*token) hash {
	for i, t := range tokens {
		if i == 0 || t.key != numberKey || tokens[i-1].key != numberKey {
			h = h.add(t.key)
		}
	}
	return h
}

// join returns the outcome of the votes v and other, which must agree.
func (v vote) join(other vote) vote {
	v.isUnreadable = v.isUnreadable || other.isUnreadable || v.value != other.value
	v.isNew, v.isShared, v.used = v.isNew || other.isNew, v.isShared || other.isShared, slices.Concat(v.used, other.used)
	v.isCorrected = v.isCorrected || other.isCorrected
	if len(other.witnesses) > len(v.witnesses) {
		v.witnesses = other.witnesses
	}
	return v
}

// tally returns the joint outcome of votes.
func tally(votes []vote) (out vote) {
	for i, v := range votes {
		if i == 0 {
			out = v
		} else {
			out = out.join(v)
		}
	}
	return out
}

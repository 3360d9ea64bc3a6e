package induction

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file reads a single value by aligning the document with its neighbours.

// Shares of the weight that a value's place usually has, and of the winner's weight.
const (
	absentBelow  = 0.15
	unusualBelow = 0.5
	rivalFrom    = 0.3
)

// Numbers of examples.
const (
	minSupport   = 3 // that agree
	minConfirmed = 2 // that agree and are confirmed
	penalty      = 2 // that outweigh a contradiction
	minUnprinted = 5 // that show something about a value without a place
)

// finding is what the neighbours make of a field.
type finding struct {
	result
	rows       [][]result // of a table, with one result for each column
	column     string     // to which the reason applies
	lines      []*line    // that the rows occupy
	rowFinder  *rowFinder // that chose them
	quoted     []*token   // the text to which the reason applies, unless that is the value
	former     string     // see Doubt.Former
	supporters []*sample
	// isAssumed means that the value or its absence is taken over from the examples, and holds only if no text is new.
	isAssumed bool
}

// requireSupport closes a gate unless the supporters outweigh the samples that have another value in the place, and
// the given number of samples whose value is unexplained.
func (f *finding) requireSupport(against []*sample, unexplained int) {
	needed := minSupport
	if count(f.supporters, func(s *sample) bool { return s.answer.Confirmed || s.answer.Inherited }) >= minConfirmed {
		needed = minConfirmed
	}
	for _, other := range against { // the teacher may have changed its mind
		f.doubtIf(count(f.supporters, func(s *sample) bool { return s.isNewerThan(other) }) < penalty, ReasonContradicted)
	}
	isWeak := count(f.supporters, func(s *sample) bool { return !s.answer.Unsupported }) < needed+penalty*len(against)+unexplained
	f.doubtIf(isWeak && len(against) > 0, ReasonContradicted)
	f.doubtIf(isWeak, ReasonFewExamples)
}

// readSingle reads a field that is not a table.
func readSingle(p *page, spec doc.FieldSpec, samples []*sample) finding {
	const maxRivals = 32
	printed := count(samples, (*sample).isPrinted)
	if printed == 0 || isNeverPrinted(spec, samples) {
		return readUnprinted(p, spec, samples)
	}
	a := align(p, spec, samples)
	a.keepCode()
	scores, usual := a.score(a.here, nil), a.usualScore()
	winner, most := scores.best()
	if most > 0 && most < unusualBelow*usual && (a.isLikeVariant(winner) || a.isLabelled(winner)) {
		usual = most
	}
	if most == 0 || most < absentBelow*usual {
		return readUnprinted(p, spec, samples)
	}
	out := a.readAt(winner, most)
	if out.value != "" && !out.isKnown && !hasOptions(spec) && a.isNextLabel(winner) {
		return readUnprinted(p, spec, samples)
	}
	isElsewhere := out.value == "" || out.reason == ReasonContext
	if isElsewhere && most < unusualBelow*usual && printed < len(samples) {
		return readUnprinted(p, spec, samples)
	}
	if out.reason == ReasonContext && a.isOtherEntry(winner) {
		return finding{result: result{reason: ReasonNotFound}}
	}
	isConstant := out.isKnown && !hasOptions(spec) &&
		!slices.ContainsFunc(samples, func(s *sample) bool { return !IsSameText(s.answer.Value, out.value) })
	isUnusual := most < unusualBelow*usual && !out.isAssumed && !isConstant
	hasRival, hasOtherValue, isRepeated := false, false, false
	for _, t := range scores.top(maxRivals)[1:] {
		score := scores.votes[t]
		if score < rivalFrom*most {
			break
		}
		rival := a.readAt(t, score)
		isMisplaced := rival.reason == ReasonContext || rival.reason == ReasonHeading || rival.reason == ReasonNotFound
		switch {
		case rival.value != out.value:
			hasOtherValue = hasOtherValue || !isMisplaced
			hasRival = hasRival || !out.refutes(spec, rival) && (!isMisplaced || score >= 0.8*most)
		case rival.reason != "":
			isRepeated = isRepeated || unitOf(t) == unitOf(winner)
		case out.reason == "": // the value is printed twice
			isUnusual, isRepeated = isUnusual && most+score < unusualBelow*usual, true
			if isNumeric(spec.Type) && isNamed(spec, t) && !isNamed(spec, winner) {
				out = rival
			}
		case score >= unusualBelow*usual && (out.reason == ReasonIllegible || !isNumeric(spec.Type)):
			out = rival
		}
	}
	out.doubtIf(isUnusual, ReasonContext)
	// A place that most examples lack may hold the value by coincidence.
	out.doubtIf(2*len(out.supporters) < printed && hasOtherValue, ReasonAmbiguous)
	out.doubtIf(hasRival, ReasonAmbiguous)
	// Of two places that have always been equal, the one that remains may be the wrong one.
	out.doubtIf(isNumeric(spec.Type) && !isRepeated && !isNamed(spec, winner) && a.isAlwaysRepeated(), ReasonAmbiguous)
	return out
}

// refutes reports whether the examples prefer the place of f to that of a rival. Two amounts that have been equal, such
// as a total before and after rounding, remain rivals until an example decides between them.
func (f *finding) refutes(spec doc.FieldSpec, rival finding) bool {
	switch {
	case rival.reason == ReasonContradicted:
		return len(rival.supporters) < len(f.supporters)
	case isNumeric(spec.Type) || len(f.tokens) == 0:
		return false
	case len(rival.tokens) > 0 && isNamed(spec, f.tokens[0]) && !isNamed(spec, rival.tokens[0]):
		return true
	}
	return 2*len(rival.supporters) < len(f.supporters) && isSubset(rival.supporters, f.supporters)
}

// isNeverPrinted reports whether the samples show that the field's values are composed, as a summary is.
func isNeverPrinted(spec doc.FieldSpec, samples []*sample) bool {
	values := map[string]bool{}
	for _, s := range filter(samples, (*sample).isUnexplained) {
		values[s.answer.Value] = true
	}
	return !hasOptions(spec) && len(values) >= minUnprinted && 5*count(samples, (*sample).isPrinted) <= len(values)
}

// readUnprinted returns the absence of a value, or a constant for which no passage was cited.
func readUnprinted(p *page, spec doc.FieldSpec, samples []*sample) (out finding) {
	if isNeverPrinted(spec, samples) {
		return finding{result: result{reason: ReasonNotPrinted}}
	}
	var values tally[string]
	unprinted := filter(samples, func(s *sample) bool { return !s.isPrinted() })
	for _, s := range unprinted {
		values.add(s.answer.Value, 1)
	}
	v, votes := values.best()
	mayBeCalculated := strings.ContainsAny(v, "123456789") && !value.HasLetters(v, 3)
	isLost := v != "" && count(samples, func(s *sample) bool { return s.answer.Value == v }) > 2*int(votes)
	if votes == 0 || mayBeCalculated || isLost || v != "" && votes < minConfirmed {
		return finding{result: result{reason: ReasonNotFound}}
	}
	out.value, out.isDerived, out.isAssumed = v, true, true
	// The examples' value may depend on something that is not text, such as a signature.
	out.isUnconfirmed = v != "" && !hasOneOption(spec) && !p.showsCurrency(v)
	out.supporters = filter(unprinted, func(s *sample) bool { return s.answer.Value == v })
	against := filter(unprinted, func(s *sample) bool { return s.answer.Value != v })
	out.doubtIf(v != "" && len(against) > 0, ReasonContradicted)
	out.doubtIf(v != "" && spec.Type == doc.YesNo && votes < minUnprinted, ReasonFewExamples)
	// Examples that show where the value would be also support its absence.
	out.requireSupport(against, -bit(v == "" && len(samples)-len(unprinted) >= minConfirmed))
	return out
}

// showsCurrency reports whether code is that of a currency whose symbol or name p prints.
func (p *page) showsCurrency(code string) bool {
	var signs []string
	for _, country := range locale.All() {
		for _, c := range country.Currencies {
			if c.Code == code {
				signs = slices.Concat(signs, c.Signs, c.Shared, []string{code})
			}
		}
	}
	isSign := func(t *token) bool { return slices.Contains(signs, t.text) || slices.Contains(signs, t.text+".") }
	return signs != nil && slices.ContainsFunc(p.lines, func(l *line) bool {
		text := textOf(l.tokens)
		found := slices.Concat(value.FindCurrencies(text, value.Hints{Currency: code}), value.FindCurrencyNames(text))
		return slices.ContainsFunc(l.tokens, isSign) || value.NamesCurrencyUnit(text, code) ||
			slices.ContainsFunc(found, func(f value.Found) bool { return f.Value == code })
	})
}

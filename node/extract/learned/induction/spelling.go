package induction

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// speller turns printed text into a value, in the spelling that a reviewer has entered or else in that of the majority.
type speller struct {
	spec       doc.FieldSpec
	conversion conversion
	// reason is set if the conversion does not explain nearly all examples, or rests on a single correction.
	reason Reason
	voters map[string][]*place // the places whose spelling counts, by spellingOf
	// variesCase means that the answers for one text differ in letter case. No text then has a case of its own.
	variesCase bool
}

func newSpeller(spec doc.FieldSpec, places []*place) *speller {
	s := &speller{spec: spec, voters: map[string][]*place{}}
	voters := s.chooseVoters(places)
	s.conversion, _ = s.chooseConversion(voters)
	agreeing, alike := 0, 0
	for _, p := range voters {
		text, v := spellingOf(p.tokens), s.conversion.apply(spec.Type, p.tokens)
		s.voters[text] = append(s.voters[text], p)
		first := s.voters[text][0].value
		s.variesCase = s.variesCase || first != p.value && strings.EqualFold(first, p.value)
		agreeing, alike = agreeing+bit(p.agreesWith(v)), alike+bit(strings.EqualFold(p.value, v))
	}
	if float64(agreeing) < 0.85*float64(len(voters)) || 2*alike <= len(voters) {
		s.reason = ReasonNotation
	} else if len(voters) < len(places) && countSamples(voters) < minConfirmed {
		s.reason = ReasonFewExamples
	}
	return s
}

// chooseConversion returns the conversion that gives most values of places, and their number. In a tie, the letter case
// stays as printed.
func (s *speller) chooseConversion(places []*place) (conversion, int) {
	var listed, fitting tally[conversion]
	var merged conversion
	list := func(c conversion) {
		asPrinted := c
		asPrinted.letterCase = 0
		listed.add(asPrinted, 1)
		listed.add(c, 1)
	}
	for _, p := range places {
		list(p.conversion)
		merged = merged.merge(p.conversion)
	}
	list(merged)
	for _, c := range listed.keys {
		fitting.add(c, float64(count(places, func(p *place) bool { return s.converts(c, p) })))
	}
	best, fits := fitting.best()
	return best, int(fits)
}

func (s *speller) converts(c conversion, p *place) bool {
	return p.isConverted && (p.conversion == c || c.apply(s.spec.Type, p.tokens) == p.value)
}

// chooseVoters returns places without those whose conversion a reviewer has overruled.
func (s *speller) chooseVoters(places []*place) []*place {
	for _, correction := range correctionsIn(places) {
		own := filter(places, func(p *place) bool { return p.sample == correction })
		others := filter(places, func(p *place) bool { return p.yieldsTo(correction) })
		entered, ownFits := s.chooseConversion(own)
		_, otherFits := s.chooseConversion(others)
		if _, fits := s.chooseConversion(slices.Concat(own, others)); fits < ownFits+otherFits {
			return filter(places, func(p *place) bool {
				return !p.yieldsTo(correction) || p.sample.answer.Corrected && s.converts(entered, p)
			})
		}
	}
	return places
}

// spell returns the value of tokens. The result is known if the examples settle the spelling of this very text.
func (s *speller) spell(tokens []*token) result {
	out := result{value: s.conversion.apply(s.spec.Type, tokens), tokens: tokens}
	voters := s.voters[spellingOf(tokens)]
	if corrections := correctionsIn(voters); corrections != nil {
		entered := voters[slices.IndexFunc(voters, func(p *place) bool { return p.sample == corrections[0] })].value
		voters = filter(voters, func(p *place) bool { return p.value == entered || !p.yieldsTo(corrections[0]) })
		out.doubtIf(entered != out.value && len(voters) < minConfirmed, ReasonFewExamples)
		out.value = entered
	} else {
		var spellings tally[string]
		for _, p := range voters {
			spellings.add(p.value, 1)
		}
		usual, ok := spellings.consensus()
		if ok && spellings.total > 1 && !(s.variesCase && strings.EqualFold(usual, out.value)) {
			out.value = usual
		}
	}
	var agreement tally[bool]
	for _, p := range voters {
		agreement.add(p.agreesWith(out.value), 1)
	}
	agrees, isClear := agreement.consensus()
	out.isKnown = agrees && isClear
	out.doubtIf(!out.isKnown || s.reason == ReasonFewExamples, s.reason)
	out.doubtIf(len(voters) > 0 && 2*agreement.votes[true] <= agreement.total, ReasonNotation)
	out.doubtIf(!out.isKnown && s.conversion.regrouping.misses(out.value), ReasonNotation)
	return out
}

// agreesWith reports whether v is the value at p, or differs from it only as a model's answers for one text do.
func (p *place) agreesWith(v string) bool {
	switch {
	case p.sample.answer.Corrected, !p.isConverted && p.start().isScanned(): // the teacher may have corrected OCR
		return p.value == v
	case p.isConverted && p.start().line() == last(p.tokens).line():
		return IsSameText(p.value, v)
	}
	return strings.EqualFold(p.value, v)
}

// yieldsTo reports whether a correction outranks the answer at p.
func (p *place) yieldsTo(correction *sample) bool {
	return p.sample != correction && (!p.sample.Reviewed || correction.isNewerThan(p.sample))
}

// correctionsIn returns the corrected samples of places, newest first.
func correctionsIn(places []*place) (samples []*sample) {
	for _, p := range places {
		if p.sample.answer.Corrected && !slices.Contains(samples, p.sample) {
			samples = append(samples, p.sample)
		}
	}
	slices.SortFunc(samples, func(a, b *sample) int { return compareAge(&b.Example, &a.Example) })
	return samples
}

func countSamples(places []*place) int {
	var samples tally[*sample]
	for _, p := range places {
		samples.add(p.sample, 1)
	}
	return len(samples.keys)
}

// IsSameText reports whether two values spell one printed text. They may differ in letter case, and in spaces and
// punctuation that have no meaning.
func IsSameText(a, b string) bool {
	return strings.EqualFold(a, b) || value.HasLetters(a, 1) && strings.EqualFold(withoutSigns(a), withoutSigns(b)) &&
		value.IsRespelling(a, b) && strings.Count(a, itemBreak) == strings.Count(b, itemBreak)
}

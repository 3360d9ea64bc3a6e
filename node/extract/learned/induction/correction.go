package induction

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// This file lets a reviewer's answer outrank a model's, and recent answers outrank outdated ones.

// readField reads a field of any kind, with all samples counting alike.
func readField(p *page, spec doc.FieldSpec, samples []*sample) finding {
	readers := []func(*page, doc.FieldSpec, []*sample) finding{readSingle, readTable, readLeaves}
	switch {
	case len(samples) == 0:
		return finding{result: result{reason: ReasonFewExamples}}
	case count(samples, (*sample).isAbsent) == len(samples):
		return readUnprinted(p, spec, samples)
	case spec.Structured:
		readers = readers[2:]
	case spec.Type == doc.Table:
		readers = readers[1:]
	case !spec.Repeated || slices.ContainsFunc(samples, (*sample).isTicked):
		readers = readers[:1]
	}
	out := readers[0](p, spec, samples)
	for _, read := range readers[1:] {
		// A reader that explains the examples has the last word, so that no other overrides its doubt.
		if out.reason == "" || 3*len(out.supporters) > 2*len(samples) {
			break
		}
		other := read(p, spec, samples)
		if other.isPlausible() || len(other.supporters) > len(out.supporters) && len(other.rows) > 0 {
			out = other
		}
	}
	return out
}

func (s *sample) isTicked() bool { return s.isPrinted() && s.places[0].start().isTick() }

// matches reports whether f is the answer of s.
func (f *finding) matches(spec doc.FieldSpec, s *sample) bool {
	if len(f.rows) == 0 {
		return f.value == s.answer.Value && len(s.answer.Rows) == 0
	}
	rows := mapLeaves(spec, s.answer, func(_ doc.FieldSpec, v string) result { return result{value: v} })
	return slices.EqualFunc(f.rows, rows, func(a, b []result) bool { return slices.EqualFunc(a, b, hasSameValue) })
}

func (f *finding) hasValue() bool { return f.value != "" || len(f.rows) > 0 }

// minRecent is the number of answers in a row that replace the earlier ones.
const minRecent = 4

func reproduces(spec doc.FieldSpec, from []*sample, s *sample) bool {
	f := readField(s.page, spec, from)
	return f.matches(spec, s)
}

// readCurrent is like readField, but leaves out a model's earlier answers if all recent answers depart from them.
func readCurrent(p *page, spec doc.FieldSpec, samples []*sample) finding {
	out := readField(p, spec, samples)
	if out.reason != ReasonContradicted && out.reason != ReasonContext || len(samples) <= minRecent {
		return out
	}
	byAge := slices.SortedFunc(slices.Values(samples), func(a, b *sample) int {
		return compareAge(&b.Example, &a.Example)
	})
	recent := byAge[:minRecent]
	current := readField(p, spec, recent)
	if current.reason != "" || len(current.supporters) < minRecent {
		return out
	}
	earlier := filter(byAge[minRecent:], func(s *sample) bool { return !reproduces(spec, recent, s) })
	isOutdated := len(earlier) >= minSupport && last(earlier) == last(byAge) &&
		earlier[0] == byAge[len(byAge)-len(earlier)]
	if !isOutdated || slices.ContainsFunc(earlier, func(s *sample) bool { return s.Reviewed }) ||
		slices.ContainsFunc(recent, func(s *sample) bool { return reproduces(spec, earlier, s) }) {
		return out
	}
	return current
}

// readReviewed is like readCurrent. If a reviewer has corrected what the other samples read, only the reviews that
// agree with that correction count. One correction may concern only its own document, so it gives only a proposal.
// If it rewrites a text that confirmed samples take as printed, it gives only a doubt. Reviews that contradict each
// other are a doubt too.
func readReviewed(p *page, spec doc.FieldSpec, samples []*sample) finding {
	usual := readCurrent(p, spec, samples)
	var correction *sample
	for _, s := range samples {
		isLearnable := s.isPrinted() || s.isAbsent() || spec.Type == doc.Table || spec.Repeated || spec.Structured
		if s.answer.Corrected && isLearnable && (correction == nil || s.isNewerThan(correction)) {
			correction = s
		}
	}
	if correction == nil || usual.isCorrected || len(usual.supporters) == len(samples) {
		return usual
	}
	others := filter(samples, func(s *sample) bool {
		return !s.answer.Corrected && (!s.Reviewed || correction.isNewerThan(s))
	})
	own := []*sample{correction}
	if len(others) == 0 || reproduces(spec, others, correction) || !reproduces(spec, own, correction) {
		return usual
	}
	trusted := filter(samples, func(s *sample) bool {
		return s == correction ||
			s.Reviewed && (s.isNewerThan(correction) || s.answer.Corrected && reproduces(spec, own, s))
	})
	out := readField(p, spec, trusted)
	dissent := findDissent(spec, samples, trusted)
	isConfirmed := func(s *sample) bool { return s.answer.Confirmed }
	switch {
	case len(out.supporters) < minConfirmed && slices.ContainsFunc(usual.supporters, isConfirmed) && out.rewrites(spec, usual):
		usual.doubtIf(true, ReasonContradicted)
	case dissent != nil && out.isPlausible():
		if slices.ContainsFunc(trusted, dissent.isNewerThan) { // reviewers have gone back and forth
			out = usual
		} else {
			out.isCorrected = true
		}
		out.doubtIf(true, ReasonContradicted)
		return out
	case out.isPlausible(), out.hasValue() && out.reason != ReasonContradicted && usual.reason == ReasonContradicted:
		out.isCorrected = true
		return out
	case out.reason != ReasonContradicted && out.hasValue() && (out.value != usual.value || len(out.rows) > 0):
		usual.doubtIf(true, ReasonContradicted)
	}
	return usual
}

// findDissent returns the newest review whose value the trusted samples would read from another place, or nil. A review
// is outdated once minSupport trusted samples have followed it.
func findDissent(spec doc.FieldSpec, samples, trusted []*sample) (newest *sample) {
	for _, s := range samples {
		if !s.Reviewed || !s.answer.Confirmed || slices.Contains(trusted, s) || newest != nil && newest.isNewerThan(s) ||
			count(trusted, func(t *sample) bool { return t.isNewerThan(s) }) >= minSupport {
			continue
		}
		// A doubt about the reviewed document shows that the trusted samples tell it from their own.
		if f := readField(s.page, spec, trusted); f.isPlausible() && !f.matches(spec, s) {
			newest = s
		}
	}
	return newest
}

// upholdCorrection keeps a correction in force once the answers that it contradicts are no longer among the neighbours.
// The later answers that it has overruled are stored without the field.
func (r *reader) upholdCorrection(field string) {
	f := r.findings[field]
	hasOverruled := func(s *sample) bool {
		return s.answer.Corrected && slices.ContainsFunc(r.near, func(n *neighbour) bool {
			return !n.Reviewed && !n.Partial && n.samples[field] == nil && compareAge(&n.Example, &s.Example) > 0
		})
	}
	f.isCorrected = f.isCorrected || f.isPlausible() && slices.ContainsFunc(f.supporters, hasOverruled)
}

package induction

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// textReader reads a text as the examples' places suggest.
type textReader struct {
	*speller
	extents  extentChoice
	values   tally[string]   // in lower case
	hasLines bool            // an example has several lines
	known    map[string]bool // the texts of the examples, by spellingOf
}

func newTextReader(spec doc.FieldSpec, places []*place) *textReader {
	r := &textReader{speller: newSpeller(spec, places), extents: chooseExtents(places), known: map[string]bool{}}
	for _, p := range places {
		r.known[spellingOf(p.tokens)] = true
		r.hasLines = r.hasLines || p.start().line() != last(p.tokens).line()
		r.values.add(strings.ToLower(p.value), 1)
	}
	return r
}

// spellingOf returns the text by which a value is recognised. OCR is unreliable about the spaces and signs in a name.
func spellingOf(tokens []*token) string {
	text := textOf(withLeadingSigns(tokens))
	if tokens[0].isScanned() && !value.HasDigit(text) {
		return value.Squash(text)
	}
	return text
}

func (r *textReader) isKnown(tokens []*token) bool { return r.known[spellingOf(tokens)] }

func (r *textReader) read(start *token, in *row) (out result) {
	if out = r.extents.read(start, in, r.isKnown); len(out.tokens) == 0 || !out.tokens[0].isText() {
		return result{reason: ReasonNotFound}
	}
	extentReason := out.reason
	if out = r.spell(out.tokens); extentReason != "" {
		out.reason = extentReason
	}
	if out.isKnown {
		return out
	}
	isFirstWrap := !r.hasLines && in == nil && start.line() != last(out.tokens).line()
	mayBeList := r.spec.Repeated && r.conversion.separator == 0 && strings.ContainsAny(out.value, ",;/|") ||
		r.spec.Repeated && r.hasNewConjunction(out.value)
	out.doubtIf(isFirstWrap || mayBeList || out.value == "", ReasonNotation)
	out.doubtIf(slices.ContainsFunc(r.values.keys, func(known string) bool {
		return r.values.votes[known] > 1 && strings.HasPrefix(known, strings.ToLower(out.value)+" ") // the text may be cut short
	}), ReasonAmbiguous)
	out.doubtIf(start.isScanned() && r.resemblesKnown(out.value), ReasonIllegible)
	return out
}

// hasNewConjunction reports whether an item of list has a short word like "and" that no item of the examples has.
func (r *textReader) hasNewConjunction(list string) bool {
	for _, joint := range conjunctionPattern.FindAllString(list, -1) {
		if !slices.ContainsFunc(r.values.keys, func(known string) bool { return strings.Contains(known, joint) }) {
			return true
		}
	}
	return false
}

var conjunctionPattern = regexp.MustCompile(` (\p{Ll}{1,3}|[&+]) `)

// resemblesKnown reports whether text may be a misreading of a value in the examples.
func (r *textReader) resemblesKnown(text string) bool {
	const minLetters = 8
	text = value.Squash(text)
	limit := 1 + len(text)/8
	for known := range r.known {
		if value.HasLetters(known, minLetters) && value.Distance(text, value.Squash(known), limit) <= limit {
			return true
		}
	}
	return false
}

// extentChoice holds the extents that fit the examples, with the number of places that each reproduces.
type extentChoice struct {
	ranked []extent
	fits   map[extent]float64
	places float64
}

func chooseExtents(places []*place) extentChoice {
	const maxExtents = 16
	var listed, fitting tally[extent]
	for _, p := range places {
		for _, e := range p.extents {
			listed.add(e, 1)
		}
	}
	for _, e := range listed.top(maxExtents) {
		fitting.add(e, float64(count(places, func(p *place) bool {
			return slices.Contains(p.extents, e) || slices.Equal(e.tokens(p.start(), p.row), p.tokens)
		})))
	}
	return extentChoice{fitting.top(maxExtents), fitting.votes, float64(len(places))}
}

// read returns the tokens on which the best extents agree. If they differ or do not fit all examples, a text that the
// examples have decides, unless it is the shorter reading.
func (c extentChoice) read(start *token, in *row, isKnown func([]*token) bool) (out result) {
	var most float64
	var known []*token
	var first extent
	longest := 0 // of the best extents
	for _, e := range c.ranked {
		if c.fits[e] < most && most == c.places {
			break
		}
		tokens := e.tokens(start, in)
		switch {
		case len(tokens) == 0:
			continue
		case out.tokens == nil:
			out.tokens, most, first = tokens, c.fits[e], e
		case first.stop == beforeLine && e.stop == afterCells && most == c.places && len(tokens) > len(out.tokens):
			continue // the line that follows the text in every example is no part of it
		case c.fits[e] == most:
			out.doubtIf(!slices.Equal(tokens, out.tokens), ReasonAmbiguous)
		}
		longest = max(longest, len(tokens)*bit(c.fits[e] == most))
		if len(tokens) > len(known) && isKnown(tokens) {
			known = tokens
		}
	}
	if known != nil && len(known) >= longest {
		return result{tokens: known}
	}
	out.doubtIf(most < 0.85*c.places || known != nil && len(known) < len(out.tokens) && most < c.places, ReasonAmbiguous)
	return out
}

package induction

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
)

// mode is the way in which a value is printed.
type mode uint8

const (
	asText mode = iota
	asNumber
	asDate
	asOption
)

// place is one occurrence of an answered value, with all ways of reading the value there.
type place struct {
	mode   mode
	value  string
	tokens []*token
	sample *sample
	row    *row // nil unless the value is a table's cell
	frame  frame

	extents     []extent
	conversion  conversion
	isConverted bool // the conversion gives exactly the value
	numbers     []locate.NumberFormat
	dates       []dateFormat
}

func (p *place) start() *token { return p.tokens[0] }

// describe returns a copy of p with its frame and, for a text, its extents and conversion.
func (p place) describe(spec doc.FieldSpec, s *sample, r *row) *place {
	p.sample, p.row, p.frame = s, r, frameOf(p.tokens, p.mode)
	if p.extents == nil && (p.mode == asText || p.mode == asOption) {
		p.extents = extentsOf(p.tokens, r)
	}
	if p.mode == asText {
		p.conversion, p.isConverted = findConversion(spec, p.tokens, p.value)
		if !p.isConverted && p.sample.Reviewed && !spec.Repeated {
			p.conversion.regrouping, p.isConverted = findRegrouping(p.conversion.apply(spec.Type, p.tokens), p.value)
		}
	}
	return &p
}

// locate returns every place where the value want is printed, in reading order.
func (p *page) locate(spec doc.FieldSpec, want string) (places []*place) {
	if spec.Type == doc.YesNo || want == "" {
		return nil
	}
	var numbers []*place
	for _, m := range p.numbers.Find(want) {
		numbers = append(numbers, &place{mode: asNumber, tokens: []*token{m.At}, value: want, numbers: m.Formats})
	}
	isExact := func(at *place) bool { return at.numbers[0].Scale == 0 }
	exact := filter(numbers, isExact)
	if isNumeric(spec.Type) && !spec.Repeated { // a short number in another scale may match by chance
		return filter(numbers, func(at *place) bool { return exact == nil || isExact(at) || len(at.start().text) > 2 })
	}
	isISO := strings.IndexByte(want, '-') == len("2006") && len(want) >= len("2006-01-02")
	if isISO || strings.Contains(want, ":") {
		if places = p.datePlaces(want); places != nil {
			return places
		}
	}
	isConverted := false
	for _, tokens := range append(p.findText(want), p.findEnumeration(want)...) {
		if places = append(places, &place{tokens: tokens, value: want}); !isConverted {
			_, isConverted = findConversion(spec, tokens, want)
		}
	}
	if !isConverted {
		if others := append(exact, p.datePlaces(want)...); others != nil {
			return others
		}
	}
	return places
}

// findText returns the runs of tokens that have the letters and digits of text, with the signs that end it.
func (p *page) findText(text string) (found [][]*token) {
	const maxTokenLength = 96
	squashed := value.Squash(text)
	ending := normalise(plainSigns.Replace(text[len(strings.TrimRightFunc(text, isSign)):]))
	for _, start := range locate.Starts(p.byText, maxTokenLength, squashed) {
		for _, f := range []flow{inCell, alongLine, downColumn, inGridCell, paragraph} {
			tokens := f.tokens(start, nil)
			n, rest := locate.Spell(tokens, func(t *token) string { return t.squashed }, squashed)
			if rest == "" {
				signs, _ := locate.Spell(tokens[n:], func(t *token) string { return plainSigns.Replace(t.text) }, ending)
				found = append(found, slices.Clip(tokens[:n+signs]))
			}
			if rest == "" || f == inCell && n < len(tokens) {
				break
			}
		}
	}
	slices.SortFunc(found, func(a, b []*token) int { return a[0].index - b[0].index })
	return found
}

// findEnumeration returns the places of a list that has a conjunction before its last item.
func (p *page) findEnumeration(list string) (found [][]*token) {
	const maxConjunction = 4 // bytes
	at := strings.LastIndex(list, itemBreak)
	for _, head := range p.findText(list[:max(0, at)]) {
		next := filter(firstN(p.tokens[last(head).index+1:], 2), (*token).isWord)
		if len(next) > 0 && len(next[0].text) <= maxConjunction {
			all := p.findText(list[:at] + next[0].text + list[at:])
			found = append(found, filter(all, func(tokens []*token) bool { return tokens[0] == head[0] })...)
		}
	}
	return found
}

// bestPlaces returns the places of a text that match it best, and any that begin at a cited token. Letter case
// counts only in a reviewed answer, because a model varies it.
func (s *sample) bestPlaces(places []*place) []*place {
	if len(places) < 2 || places[0].mode != asText {
		return places
	}
	want := s.answer.Value
	if !s.Reviewed {
		want = strings.ToLower(want)
	}
	best := locate.Best(places, func(p *place) locate.Grade {
		first, end := p.start(), last(p.tokens)
		before := strings.TrimSuffix(textOf(first.cell.tokens[:len(first.before())+1]), first.text)
		return locate.Rate(before, textOf(p.tokens), textOf(end.rest())[len(end.text):], want)
	})
	return filter(places, func(p *place) bool {
		return slices.Contains(best, p) || slices.Contains(s.answer.Cited, p.start().index)
	})
}

// result is a value that has been read, or its absence.
type result struct {
	value  string
	tokens []*token
	reason Reason // the first gate that is closed, or ""

	isKnown       bool // an example has the same text
	isDerived     bool // the value is not printed as such
	isCorrected   bool
	isUnconfirmed bool // nothing on the page is known from confirmed examples to mean this value
}

// dependOn makes r no better confirmed than part, which is one of its cells or items.
func (r *result) dependOn(part result) {
	r.isUnconfirmed = r.isUnconfirmed || part.isUnconfirmed
}

// doubtIf records a closed gate. A lack of examples gives way to any other reason.
func (r *result) doubtIf(isClosed bool, reason Reason) {
	if isClosed && reason != "" && (r.reason == "" || r.reason == ReasonFewExamples) {
		r.reason = reason
	}
}

// isPlausible reports whether no gate is closed, except for a lack of examples.
func (r *result) isPlausible() bool { return r.reason == "" || r.reason == ReasonFewExamples }

// valueReader reads a value from its first token. The row is nil outside a table.
type valueReader interface {
	read(start *token, in *row) result
}

// placeReader reads values like those at some places of the examples, and checks that they look alike.
type placeReader struct {
	valueReader
	mode   mode
	places []*place // those that have the mode
	frames frames
}

func newPlaceReader(spec doc.FieldSpec, places []*place) *placeReader {
	var modes tally[mode]
	if isTextual(spec) {
		modes.add(asText, 0) // wins a tie, so that a code keeps its leading zeros
	}
	for _, p := range places {
		modes.add(p.mode, 1)
	}
	r := new(placeReader)
	r.mode, _ = modes.best()
	r.places = filter(places, func(p *place) bool { return p.mode == r.mode })
	r.frames = collectFrames(r.places)
	switch r.mode {
	case asText:
		r.valueReader = newTextReader(spec, r.places)
	case asNumber:
		r.valueReader = newNumberReader(spec, r.places)
	case asDate:
		r.valueReader = newDateReader(r.places)
	case asOption:
		r.valueReader = newOptionReader(spec, r.places)
	}
	return r
}

// readChecked reads the value at start, and applies the gates for its frame and its legibility.
func (r *placeReader) readChecked(start *token, in *row) result {
	out := r.read(start, in)
	if len(out.tokens) == 0 {
		return out
	}
	own := frameOf(out.tokens, r.mode)
	if reason := r.frames.check(own, in != nil, out.isKnown && r.mode == asText); reason != "" {
		out.reason = reason
	}
	if texts, ok := r.valueReader.(*textReader); ok && in == nil && !out.isKnown && !r.frames.hasLabel(own) &&
		!isNamed(texts.spec, start) {
		// Without a label, nothing shows that a new text is what has always been the same.
		out.doubtIf(texts.values.total >= minSupport && texts.values.isSteady(), ReasonContext)
		out.doubtIf(!value.HasDigit(out.value) && !r.frames.resembles(start.line().text), ReasonContext)
	}
	if r.mode == asText && !out.isKnown && overprintsNextCell(last(out.tokens).cell) {
		out.doubtIf(r.frames.parts[partNext].votes[own[partNext]] == 0, ReasonContext)
	}
	out.doubtIf(r.mode == asNumber && in == nil && hasLeftColumn(start, r.places), ReasonContext)
	out.doubtIf(!out.isKnown && slices.ContainsFunc(out.tokens, (*token).isIllegible), ReasonIllegible)
	return out
}

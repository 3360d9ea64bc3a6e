package induction

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

// This file finds the places of an example's values.

// occurrence is one place of a value. Any of its anchors, with any of its extents and conversions, reads the value.
type occurrence struct {
	rect
	format
	Anchors []placedAnchor `json:"anchors"`
	Extents []extent       `json:"extents"`
	Options []option       `json:"options,omitempty"` // for the conversion lookup
	Traits  traits         `json:"traits,omitempty"`
	// After is the word before the value in its cell, or 0 if that varies. Lengths has a bit for the value's number of words.
	After   hash   `json:"after,omitempty"`
	Lengths uint32 `json:"lengths,omitempty"`
	// Short is the value if it has so few characters that it may be printed there by chance.
	Short  string `json:"short,omitempty"`
	Shared bool   `json:"shared,omitempty"` // another field is read from the same words
}

// narrow returns what o and other, two occurrences at one anchor, have in common, and false if that reads nothing.
func (o occurrence) narrow(other occurrence) (occurrence, bool) {
	o.Conversions &= other.Conversions
	o.Extents = slices.DeleteFunc(slices.Clone(o.Extents), func(e extent) bool { return !slices.Contains(other.Extents, e) })
	o.Traits, o.Shared = o.Traits|other.Traits, o.Shared || other.Shared
	if o.Lengths |= other.Lengths; o.After != other.After {
		o.After = 0
	}
	if o.Short != other.Short {
		o.Short = ""
	}
	for _, added := range other.Options {
		if i := slices.IndexFunc(o.Options, func(x option) bool { return x.Text == added.Text }); i < 0 {
			o.Options = append(slices.Clip(o.Options), added)
		} else if o.Options[i].Value != added.Value {
			return o, false
		}
	}
	return o, o.Conversions != 0 && len(o.Extents) > 0 && o.Prefix == other.Prefix && o.Suffix == other.Suffix
}

// match is an occurrence with its words.
type match struct {
	occurrence
	tokens []*token
}

func newMatch(tokens []*token, f format, extents []extent) match {
	return match{occurrence{rect: rectOf(tokens), format: f, Extents: extents, Traits: traitsOf(tokens), After: wordBefore(tokens[0]), Lengths: lengthOf(tokens)}, tokens}
}

// wordBefore returns the digest of the word before t in its cell.
func wordBefore(t *token) hash {
	if at := t.index - t.cell.tokens[0].index; at > 0 {
		return withinCell.add(t.cell.tokens[at-1].key)
	}
	return cellStart
}

func lengthOf(tokens []*token) uint32 { return 1 << min(len(tokens), 31) }

const (
	maxOccurrences = 16
	maxShort       = 2 // characters
	maxValueTokens = 7 // of a number or date
	maxOptionWords = 3 // of a text that is learned like an option
)

// findValue returns the places of the values of field spec. It sets s.Unproven if they are no more than a guess.
func (l *learner) findValue(spec doc.FieldSpec, fields []doc.Field, s *sample) (found []match) {
	var values []string
	for _, f := range fields {
		values = append(values, f.Value)
	}
	want := strings.Join(values, "\n")
	if spec.Type != doc.YesNo {
		found = l.findCaptions(spec, fields)
	}
	if len(found) == 0 && (!hasOptions(spec) || spec.Repeated) {
		found = l.findPrinted(newTarget(spec, want))
	}
	mayLookUp := hasOptions(spec) || !isNumeric(spec.Type) && !value.HasDigit(want) && len(strings.Fields(want)) <= maxOptionWords
	if len(found) == 0 && mayLookUp && !spec.Repeated {
		if passage := l.tokensAt(fields[0]); s.Corrected && hasOptions(spec) {
			s.Uncited = true
			return l.findPhrases(spec, want)
		} else if len(passage) > 0 {
			found = l.findOption(spec, want, passage)
		} else if spec.Type == doc.YesNo {
			found, s.Unproven = l.findTruths(spec, want), true
		}
	}
	if len(found) > maxOccurrences { // those at the model's own place are kept
		at := make([]bool, len(l.tokens))
		mark(at, l.tokensAt(fields[0]))
		found = slices.Concat(found[:maxOccurrences], slices.DeleteFunc(slices.Clone(found[maxOccurrences:]), func(m match) bool { return !anyMarked(at, m.tokens) }))
	}
	if len(found) == 1 && !s.Unproven {
		mark(l.certain, found[0].tokens)
	}
	return found
}

// target is a value to look for.
type target struct {
	spec            doc.FieldSpec
	want, squashed  string
	possible        conversions
	isNumber, isDay bool
}

func newTarget(spec doc.FieldSpec, want string) target {
	t := target{spec: spec, want: want, squashed: value.Squash(want), possible: conversionsTo(spec, want)}
	t.isNumber, t.isDay = t.possible&between(firstNumber, firstList) != 0, t.possible&between(firstDate, lookupBit) != 0
	return t
}

// mayBeginAt is a quick test of whether the value may begin with a token.
func (t target) mayBeginAt(start *token) bool {
	const probe = 3
	switch {
	case t.isDay && start.key == numberKey, t.isNumber && strings.Contains(start.Text, t.squashed[:min(1, len(t.squashed))]):
		return true
	case t.possible&verbatim == 0:
		return false
	case start.Squash == "":
		return strings.HasPrefix(t.want, start.Text)
	}
	return strings.HasPrefix(t.squashed, start.Squash) || strings.Contains(start.Squash, t.squashed[:min(probe, len(t.squashed))])
}

// matchStart returns the match of the value at the start of the tokens of a cell.
func (t target) matchStart(tokens []*token) (m match, ok bool) {
	size := 0
	for n := 1; n <= len(tokens) && (n > 1 || t.mayBeginAt(tokens[0])); n++ {
		size += len(tokens[n-1].Squash)
		fits := size >= len(t.squashed) && size <= len(t.squashed)+2*maxAffix
		if !fits && !((t.isNumber || t.isDay) && n <= maxValueTokens) {
			continue
		}
		if f := findFormat(t.spec, t.possible, tokens[:n], "", t.want); f.Conversions != 0 {
			if m = newMatch(tokens[:n], f, extentsOf(tokens, n)); len(t.squashed) <= maxShort {
				m.Short = t.want
			}
			return m, true
		}
	}
	return m, false
}

// findPrinted returns the places where a value is printed in any known format. Only a list may be part of a table.
func (l *learner) findPrinted(t target) []match {
	var outside, inside []match
	for _, start := range l.tokens {
		if start.cell.row.isPageHeader || !t.mayBeginAt(start) {
			continue
		}
		m, ok := t.matchStart(start.rest())
		isText := t.possible&verbatim != 0 && !t.isDay && !t.isNumber
		if isText && (!ok || len(m.tokens) == len(start.rest())) {
			m, ok = l.matchBlock(t, start, m, ok)
		}
		if ok && l.inTable[start.index] {
			inside = append(inside, m)
		} else if ok {
			outside = append(outside, m)
		}
	}
	if len(outside) == 0 && t.spec.Repeated {
		return inside
	}
	return outside
}

// matchBlock adds the extents of several lines to m, the match of one line if isMatch is set.
func (l *learner) matchBlock(t target, start *token, m match, isMatch bool) (match, bool) {
	lines := l.block(start)
	for n := 1; n <= len(lines); n++ {
		tokens := slices.Concat(lines[:n]...)
		for _, lineBreak := range lineBreaks {
			if n > 1 && !isMatch {
				if f := findFormat(t.spec, t.possible, tokens, lineBreak, t.want); f.Conversions != 0 {
					m, isMatch = newMatch(tokens, f, []extent{{Lines: n, LineBreak: lineBreak}}), true
				}
			}
			isWhole := isMatch && n == len(lines) && len(m.tokens) == len(tokens)
			if isWhole && m.Conversions.giving(t.spec, m.strip(textOf(tokens, lineBreak)), t.want) != 0 {
				m.Extents = append(m.Extents, extent{Lines: wholeBlock, LineBreak: lineBreak})
			}
		}
	}
	return m, isMatch
}

// findOption returns the places of the text that stands for the value want. The model has cited passage, but the same
// words may be printed in several places.
func (l *learner) findOption(spec doc.FieldSpec, want string, passage []*token) (found []match) {
	if boxes := l.findTicked(spec, want, passage); len(boxes) > 0 {
		return boxes
	}
	cited := l.phraseOf(passage)
	text := textOf(cited, "")
	if value.HasDigit(text) && (spec.Type == doc.YesNo || !hasOptions(spec)) && !newOption(spec, text, want).Evident {
		return nil // the model has calculated the value
	}
	for _, start := range l.tokens {
		rest := start.rest()
		if start.Squash != cited[0].Squash || len(rest) < len(cited) || l.inTable[start.index] || start.cell.row.isPageHeader {
			continue
		}
		if tokens := rest[:len(cited)]; strings.EqualFold(textOf(tokens, ""), text) && len(l.phraseOf(tokens)) == len(tokens) {
			found = append(found, newOptionMatch(spec, want, tokens))
		}
	}
	return found
}

func newOptionMatch(spec doc.FieldSpec, want string, tokens []*token) match {
	m := newMatch(tokens, format{Conversions: lookup}, extentsOf(tokens[0].rest(), len(tokens)))
	m.Options = []option{newOption(spec, textOf(tokens, ""), want)}
	return m
}

// phraseOf returns the text around the end of a passage, without its label, numbers and other values. A word such as
// "not" beside the passage thereby belongs to the option.
func (l *learner) phraseOf(passage []*token) []*token {
	last := passage[len(passage)-1]
	belongs := func(i int) bool {
		if i < 0 || i >= len(l.tokens) {
			return false
		}
		t := l.tokens[i]
		return t.cell == last.cell && !t.endsLabel() && !t.isTick() && (slices.Contains(passage, t) || t.key != numberKey && !l.certain[i])
	}
	from, to := last.index, last.index+1
	for belongs(from - 1) {
		from--
	}
	for belongs(to) {
		to++
	}
	return l.tokens[from:to]
}

// findPhrases returns the short texts and the groups of tick boxes that may stand for the option want.
func (l *learner) findPhrases(spec doc.FieldSpec, want string) (found []match) {
	const maxPhrases, maxWords = 200, 8
	for _, t := range l.tokens {
		switch {
		case l.certain[t.index] || len(found) == maxPhrases:
		case t.isTick():
			found = addGroups(found, l.matchGroups(spec, want, t))
		case t.isWord() && !t.endsLabel():
			if phrase := l.phraseOf([]*token{t}); phrase[0] == t && len(phrase) <= maxWords {
				found = append(found, newOptionMatch(spec, want, phrase))
			}
		}
	}
	return found
}

// findTruths returns the words and tick boxes that state want, which is "yes" or "no".
func (l *learner) findTruths(spec doc.FieldSpec, want string) (found []match) {
	for _, t := range l.tokens {
		switch {
		case l.inTable[t.index]:
		case t.isTick():
			found = addGroups(found, slices.DeleteFunc(l.matchGroups(spec, want, t), func(m match) bool { return !m.Options[0].Evident }))
		case len(t.rest()) == 1 && truthOf(t.Text) == want:
			found = append(found, newOptionMatch(spec, want, t.rest()))
		}
	}
	return found
}

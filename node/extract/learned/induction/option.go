package induction

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
)

// This file reads values that a text stands for, such as "passed" for "Safe to operate".

// hasOptions reports whether the values of s come from a closed set.
func hasOptions(s doc.FieldSpec) bool {
	isEnum := bytes.Contains(s.Schema, []byte(`"enum":`)) || bytes.Contains(s.Schema, []byte(`"const":`))
	return s.Type == doc.YesNo || s.Type == doc.Choice || isEnum
}

// listedOptions returns the textual options that s declares.
func listedOptions(s doc.FieldSpec) []string {
	if s.Type == doc.YesNo {
		return []string{"yes", "no"}
	}
	var schema struct{ Enum []string }
	if json.Unmarshal(s.Schema, &schema) != nil {
		return nil
	}
	return schema.Enum
}

// hasOneOption reports whether the schema of the text field s allows only one value.
func hasOneOption(s doc.FieldSpec) bool {
	var schema struct{ Const string }
	return len(listedOptions(s)) == 1 || json.Unmarshal(s.Schema, &schema) == nil && schema.Const != ""
}

// truthOf returns "yes" or "no" if text states that by itself, and otherwise "".
func truthOf(text string) string {
	switch strings.ToUpper(text) {
	case ticks.On, "OK":
		return "yes"
	case ticks.Off, "NOK":
		return "no"
	}
	truth, _ := value.Canonical(doc.YesNo, text, value.Hints{})
	return truth
}

// spells reports whether text states the value v by itself, so that their pairing is not a coincidence.
func spells(s doc.FieldSpec, text, v string) bool {
	if s.Type == doc.YesNo {
		return truthOf(text) == v
	}
	return value.HasAlnum(v) && value.Squash(text) == value.Squash(v)
}

// optionTexts returns the text of tokens, or the ticked captions if they are a group of boxes.
func optionTexts(tokens []*token) []string {
	if len(tokens) > 1 && count(tokens, (*token).isTick) == len(tokens) {
		return tickedCaptions(tokens)
	}
	return []string{textOf(withLeadingSigns(tokens))}
}

// locateOption returns the places of the text that stands for want. The cited words may be printed in several places.
// isTaken reports whether a token is part of another value.
func (p *page) locateOption(spec doc.FieldSpec, want string, passage []*token, isTaken func(*token) bool) []*place {
	for i, t := range slices.Backward(passage) {
		if t.endsLabel() && slices.ContainsFunc(passage[i:], (*token).isText) {
			passage = passage[i+1:]
			break
		}
	}
	var texts [][]*token
	switch {
	case slices.ContainsFunc(passage, (*token).isText):
		texts = p.findText(textOf(passage))
		if passage[0].cell != last(passage).cell && passage[0].line() == last(passage).line() {
			texts = append(texts, last(passage).cell.first().rest()) // a model cites the label only at times
		}
	case spec.Type == doc.YesNo:
		for _, t := range p.tokens {
			if t.isWord() && len(t.rest()) == 1 && truthOf(t.text) == want {
				texts = append(texts, t.rest())
			}
		}
	default:
		texts = p.findText(want)
	}
	var places []*place
	for _, tokens := range texts {
		places = append(places, &place{mode: asOption, tokens: widenToPhrase(tokens, isTaken), value: want})
	}
	return places
}

// widenToPhrase adds the adjacent words, so that a word such as "not" belongs to the option.
func widenToPhrase(tokens []*token, isTaken func(*token) bool) []*token {
	belongs := func(t *token) bool { return t.isWord() && t.key != calendar && !isTaken(t) }
	before, after := tokens[0].before(), last(tokens).rest()[1:]
	from, to := len(before), 0
	for from > 0 && belongs(before[from-1]) {
		from--
	}
	for to < len(after) && belongs(after[to]) {
		to++
	}
	return slices.Concat(before[from:], tokens, after[:to])
}

// meanings holds the values for which texts stand in the examples.
type meanings struct {
	spec   doc.FieldSpec
	byText map[string][]meaning
	// byWords is like byText with the digits left out.
	byWords tallies[string, string]
	values  tally[string]
	// spelled and copied count the texts that spell their value, and those that equal it.
	spelled, copied float64
}

type meaning struct {
	value  string
	sample *sample
}

func newMeanings(spec doc.FieldSpec) *meanings {
	return &meanings{spec: spec, byText: map[string][]meaning{}, byWords: tallies[string, string]{}}
}

func normalise(text string) string { return strings.ToLower(strings.ReplaceAll(text, " ", "")) }

func withoutDigits(text string) string {
	isNumeral := func(r rune) bool { return value.IsDigit(r) || r == '.' || r == ',' }
	return strings.Join(strings.FieldsFunc(normalise(text), isNumeral), "")
}

func (m *meanings) add(text, v string, from *sample) {
	key := normalise(text)
	m.byText[key] = append(m.byText[key], meaning{v, from})
	m.byWords.of(withoutDigits(text)).add(v, 1)
	m.values.add(v, 1)
	m.spelled += float64(bit(spells(m.spec, text, v)))
	m.copied += float64(bit(text == v))
}

// lookUp returns the value for which text stands.
func (m *meanings) lookUp(text string) (out result) {
	seen := m.byText[normalise(text)]
	if len(seen) == 0 {
		return m.infer(text)
	}
	var all, reviewed tally[string]
	var latest *meaning
	for i, s := range seen {
		if all.add(s.value, 1); s.sample.Reviewed {
			reviewed.add(s.value, 1)
			if latest == nil || s.sample.isNewerThan(latest.sample) {
				latest = &seen[i]
			}
		}
	}
	v, agrees := all.consensus()
	if latest != nil && len(all.keys) > 1 && len(reviewed.keys) == 1 {
		v, agrees, out.isCorrected = latest.value, true, true
		out.doubtIf(reviewed.total < minConfirmed, ReasonFewExamples)
	}
	out.value, out.isKnown, out.isDerived = v, true, !spells(m.spec, text, v)
	out.doubtIf(!agrees, ReasonContradicted)
	// A single answer may be a slip if another text has the same value.
	out.doubtIf(all.total == 1 && latest == nil && out.isDerived && m.values.votes[v] > 1, ReasonNewOption)
	// The place needs two confirmed examples, but a meaning that no example disputes needs only one.
	confirmed := filter(seen, func(s meaning) bool { return s.value == v && s.sample.answer.Confirmed })
	isSettled := len(confirmed) >= minConfirmed || len(confirmed) == 1 && len(all.keys) == 1
	out.isUnconfirmed = out.isDerived && !isSettled
	return out
}

// verdict matches a passage that ends with words which a sign sets off, as in "203 psi – Passed".
var verdict = regexp.MustCompile(`( [-–]|[,;:]) \pL{2}[\pL .]*$`)

// infer returns the value of a text that no example has, if the examples leave no doubt about it.
func (m *meanings) infer(text string) result {
	options := filter(listedOptions(m.spec), func(v string) bool { return spells(m.spec, text, v) })
	switch {
	case m.spelled == m.values.total && len(options) == 1:
		return result{value: options[0]}
	case m.copied == m.values.total && listedOptions(m.spec) == nil && text != "":
		return result{value: text}
	}
	// The numbers in a passage do not matter once its words alone have been seen to decide between values.
	var decided tally[string]
	wordsDecide := true
	for _, votes := range m.byWords {
		v, agrees := votes.consensus()
		decided.add(v, 1)
		wordsDecide = wordsDecide && agrees
	}
	wordsDecide = wordsDecide && len(decided.keys) > 1
	if votes := m.byWords[withoutDigits(text)]; votes != nil && votes.total > 1 {
		v, agrees := votes.consensus()
		isNamed := m.spec.Type != doc.YesNo && value.HasLetters(v, 3) &&
			strings.Contains(value.Squash(text), value.Squash(v))
		if agrees && !value.HasDigit(v) &&
			(wordsDecide || isNamed || votes.total >= minSupport && verdict.MatchString(text)) {
			return result{value: v, isDerived: true, isUnconfirmed: true}
		}
	}
	return result{reason: ReasonNewOption}
}

// optionReader reads a text or a group of tick boxes, and looks up its meaning.
type optionReader struct {
	*meanings
	extents extentChoice
}

func newOptionReader(spec doc.FieldSpec, places []*place) *optionReader {
	r := &optionReader{newMeanings(spec), chooseExtents(places)}
	for _, p := range places {
		r.learn(p.tokens, p.sample)
	}
	return r
}

// learn records that tokens stand for the value of s.
func (r *optionReader) learn(tokens []*token, s *sample) {
	if texts, values := r.textsOf(tokens), strings.Split(s.answer.Value, itemBreak); len(texts) == len(values) {
		for i := range texts {
			r.add(texts[i], values[i], s)
		}
	}
}

func (r *optionReader) textsOf(tokens []*token) []string {
	if r.spec.Repeated {
		return optionTexts(tokens)
	}
	return []string{strings.Join(optionTexts(tokens), ", ")}
}

func (r *optionReader) isKnown(tokens []*token) bool {
	return r.byText[normalise(strings.Join(optionTexts(tokens), ", "))] != nil
}

func (r *optionReader) read(start *token, in *row) (out result) {
	found := r.extents.read(start, in, r.isKnown)
	if len(found.tokens) == 0 {
		return result{reason: ReasonNotFound}
	}
	var values []string
	for _, text := range r.textsOf(found.tokens) {
		item := r.lookUp(text)
		// An answer against the ticks concerns only its own document. A boolean may negate the printed question,
		// which takes several answers to show.
		isNegated := r.spec.Type == doc.YesNo && len(r.byText[normalise(text)]) >= minConfirmed
		if !isNegated && contradictsTicks(r.spec, found.tokens, item.value) {
			item = result{reason: ReasonContradicted}
		}
		item.dependOn(out)
		out = item
		found.doubtIf(true, out.reason)
		values = append(values, out.value)
	}
	out.tokens, out.reason = found.tokens, found.reason
	out.isUnconfirmed = out.isUnconfirmed || out.isDerived && r.isOnlyLabel(found.tokens)
	if !slices.Contains(values, "") {
		out.value = strings.Join(values, itemBreak)
	}
	out.doubtIf(out.value == "", ReasonNewOption)
	return out
}

// isOnlyLabel reports whether tokens label a space for a signature or another entry. A form prints them for either value
// of a boolean, unless the examples have shown another text for the other value.
func (r *optionReader) isOnlyLabel(tokens []*token) bool {
	if r.spec.Type != doc.YesNo || len(r.values.keys) > 1 || tokens[0].isTick() {
		return false
	}
	isEntry := slices.ContainsFunc(firstN(tokens[0].line().tokens, tokens[0].index-tokens[0].line().tokens[0].index), (*token).endsLabel)
	isSignature := !isEntry && locale.Has("signatures", textOf(tokens)) // unlike "Status: signed"
	return isSignature || slices.ContainsFunc(firstN(last(tokens).rest(), 2), func(t *token) bool {
		return t.endsLabel() || t.text == "_"
	})
}

package induction

import (
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// alignment holds the cues of a value's places in the neighbours, and the tokens to which they lead.
type alignment struct {
	spec    doc.FieldSpec
	samples []*sample
	weights []float64  // by cue
	here    []*token   // by cue
	there   [][]*token // by sample and cue
}

// align weighs each cue by the samples in which it leads to the value, and against those in which it leads elsewhere.
func align(p *page, spec doc.FieldSpec, samples []*sample) *alignment {
	var cues tally[cue]
	relevance := relevanceOf(p, samples)
	for i, s := range samples {
		for _, c := range s.cues {
			cues.add(c, relevance[i])
		}
	}
	a := &alignment{spec: spec, samples: samples, here: p.cues().follow(cues.keys)}
	for _, s := range samples {
		a.there = append(a.there, s.page.cues().follow(cues.keys))
	}
	if word := findLeadingWord(samples); word != 0 {
		for _, targets := range append([][]*token{a.here}, a.there...) {
			moveAfterWord(targets, word)
		}
	}
	for k, c := range cues.keys {
		misses := 0.0
		for i, s := range samples {
			if t := a.there[i][k]; t != nil && !s.isUnexplained() && s.placeAt(t) == nil && !(s.isAbsent() && isBlank(t)) {
				misses += relevance[i]
			}
		}
		a.weights = append(a.weights, cues.votes[c]*cues.votes[c]*math.Exp2(-2*misses))
	}
	return a
}

// findLeadingWord returns the key of the word that precedes the value in all samples, if another value comes earlier in
// the same cell, or 0. That value's length varies, so counting words does not find the place.
func findLeadingWord(samples []*sample) (word hash) {
	for _, s := range samples {
		for _, p := range s.places {
			before := p.start().before()
			if !s.hasValueIn(before) || !last(before).isWording() || s.taken[last(before)] || word != 0 && word != last(before).key {
				return 0
			}
			word = last(before).key
		}
	}
	return word
}

// moveAfterWord replaces each target by the token that follows word in the target's cell, if the cell has word once.
func moveAfterWord(targets []*token, word hash) {
	for k, t := range targets {
		if t == nil {
			continue
		}
		found := filter(t.cell.tokens, func(o *token) bool { return o.key == word })
		if len(found) == 1 && len(found[0].rest()) > 1 && found[0].rest()[1].kind == t.kind {
			targets[k] = found[0].rest()[1]
		}
	}
}

// relevanceOf returns a weight of up to 1 for each sample, so that the document's own variant of a form prevails.
func relevanceOf(p *page, samples []*sample) (weights []float64) {
	for _, s := range samples {
		weights = append(weights, max(minSimilarity, p.fingerprint.similarity(s.Fingerprint)))
	}
	best := slices.Max(weights)
	for i := range weights {
		weights[i] = math.Pow(weights[i]/best, 3)
	}
	return weights
}

// isLikeVariant reports whether start has most of the cues that its counterpart has in two samples.
func (a *alignment) isLikeVariant(start *token) bool {
	const minShare = 0.7
	n := 0
	for i, s := range a.samples {
		t, shared := a.score(a.there[i], start).best()
		n += bit(s.placeAt(t) != nil && shared >= minShare*a.score(a.there[i], nil).votes[t])
	}
	return n >= minConfirmed
}

// isLabelled reports whether start directly follows a label that is printed once, and that the value follows in at
// least two samples and nothing else in any. Such a value may move about the page.
func (a *alignment) isLabelled(start *token) bool {
	p, label := start.line().text, labelOf(start)
	cues := p.cues().labelCues(start)
	if len(label) == 0 || count(p.tokens[last(label).index:start.index], (*token).isText) > 1 ||
		numbersBeside(start.cell, 1) > 0 || !slices.Equal(p.cues().follow(cues), []*token{start, start}) {
		return false
	}
	n := 0
	for _, s := range a.samples {
		if t := s.page.cues().follow(cues)[0]; s.placeAt(t) != nil {
			n++
		} else if t != nil && !s.isUnexplained() {
			return false
		}
	}
	return n >= minConfirmed
}

// isNamed reports whether the name of the field is the label of t, or heads a column that holds only t.
func isNamed(spec doc.FieldSpec, t *token) bool {
	isName := func(tokens []*token) bool {
		label := value.Squash(textOf(tokens))
		return label != "" && (label == value.Squash(spec.Name) || label == value.Squash(spec.Title))
	}
	c := t.cell
	isAlone := c.below == nil || c.below.line.index > c.line.index+1 || len(c.below.line.cells) < len(c.line.cells)
	return isName(labelOf(t)) ||
		t == c.first() && isAlone && c.above != nil && c.above.line.index == c.line.index-1 && isName(c.above.tokens)
}

// score adds up the weights of the cues by their targets. If via is set, only the cues that lead to that token of the
// document count.
func (a *alignment) score(targets []*token, via *token) *tally[*token] {
	scores := new(tally[*token])
	for k, t := range targets {
		if t != nil && (via == nil || a.here[k] == via) {
			scores.add(t, a.weights[k])
		}
	}
	return scores
}

// usualScore returns a score that the value's place reaches in two thirds of the samples.
func (a *alignment) usualScore() float64 {
	var all []float64
	for i, s := range a.samples {
		scores, best := a.score(a.there[i], nil), 0.0
		for _, p := range s.places {
			best = max(best, scores.votes[p.start()])
		}
		if s.isPrinted() {
			all = append(all, best)
		}
	}
	slices.Sort(all)
	return all[len(all)/3]
}

// isOtherEntry reports whether every sample prints the label of t before something other than the value.
func (a *alignment) isOtherEntry(t *token) bool {
	label := keyOf(labelOf(t))
	hasLabel := func(p *place) bool { return p.frame[partLabel] == label }
	return label != 0 && !slices.ContainsFunc(a.samples, func(s *sample) bool {
		return slices.ContainsFunc(s.places, hasLabel) || findEquivalent(t, s.page) == nil
	})
}

// isNextLabel reports whether t begins a label or other fixed text, which the cues reach because the entry is blank.
// Each sample prints that text apart from its value, and at least as often as the document.
func (a *alignment) isNextLabel(t *token) bool {
	if t != t.cell.first() || !t.isWord() {
		return false
	}
	phrase, label := leadingPhrase(t.cell), keyOf(labelOf(t))
	key := keyOf(phrase)
	occurrences := func(p *page, own []*place) int {
		return count(p.tokens, func(o *token) bool {
			isValue := func(at *place) bool { return slices.Contains(at.tokens, o) }
			return o.key == t.key && o == o.cell.first() && keyOf(leadingPhrase(o.cell)) == key && !slices.ContainsFunc(own, isValue)
		})
	}
	here := occurrences(t.line().text, nil)
	followsOwnLabel := func(p *place) bool { return label != 0 && p.frame[partLabel] == label }
	return !slices.ContainsFunc(a.samples, func(s *sample) bool {
		return occurrences(s.page, s.places) < here || !last(phrase).endsLabel() && slices.ContainsFunc(s.places, followsOwnLabel)
	})
}

// leadingPhrase returns the tokens of c up to and including its first colon, or all tokens.
func leadingPhrase(c *cell) []*token {
	if i := slices.IndexFunc(c.tokens, (*token).endsLabel); i >= 0 {
		return c.tokens[:i+1]
	}
	return c.tokens
}

// isAlwaysRepeated reports whether each sample prints its value in two places that the cues do not tell apart.
func (a *alignment) isAlwaysRepeated() bool {
	for i, s := range a.samples {
		scores := a.score(a.there[i], nil)
		_, most := scores.best()
		if s.isPrinted() && count(s.places, func(p *place) bool { return scores.votes[p.start()] >= rivalFrom*most }) < 2 {
			return false
		}
	}
	return true
}

// readAt reads the value at start in the way of the corresponding places of the samples.
func (a *alignment) readAt(start *token, score float64) (out finding) {
	var places []*place
	var against, blank, unexplained []*sample
	counterparts := map[*sample]*token{}
	for i, s := range a.samples {
		t, weight := a.score(a.there[i], start).best()
		if s.placeAt(t) == nil || weight < rivalFrom*score {
			if same := findEquivalent(start, s.page); same != nil && s.placeAt(same) == nil {
				t, weight = same, score
			}
		}
		switch counterparts[s] = t; {
		case t == nil || weight < rivalFrom*score:
		case s.placeAt(t) != nil:
			places = append(places, s.placeAt(t))
		case s.isUnexplained():
			unexplained = append(unexplained, s)
		case s.isAbsent() && blankText(t) == blankText(start):
			blank = append(blank, s)
		case s.isAbsent() && (t.kind != start.kind || isBlank(t) || start.line().text.phrases[t.cell.key] && t.isWord()):
		case s.isAbsent() && t.isLowerCase() && !start.isLowerCase(): // a placeholder in another language
		case isShiftedColumn(t, start):
		case weight >= unusualBelow*score:
			against = append(against, s)
		}
	}
	isSameText := func(p *place) bool { return blankText(p.start()) == blankText(start) }
	if len(blank) > 1 && !slices.ContainsFunc(places, isSameText) {
		return readUnprinted(start.line().text, a.spec, a.samples)
	} else if len(places) == 0 {
		return finding{result: result{reason: ReasonNotFound}}
	}
	reader := newPlaceReader(a.spec, places)
	for _, p := range reader.places {
		out.supporters = append(out.supporters, p.sample)
	}
	if options, ok := reader.valueReader.(*optionReader); ok { // a reviewer cites no passage
		for _, s := range unexplained {
			if found := options.extents.read(counterparts[s], nil, options.isKnown); len(found.tokens) > 0 {
				options.learn(found.tokens, s)
				out.supporters = append(out.supporters, s)
			}
		}
		unexplained = nil
	}
	out.result = reader.readChecked(start, nil)
	out.doubtIf(reader.mode == asText && !out.isKnown && isFixedText(start, places), ReasonNotFound)
	out.doubtIf(!isNamed(a.spec, start) && losesRank(start, reader.places), ReasonAmbiguous)
	out.doubtIf(len(blank) > 0 && !slices.ContainsFunc(places, isSameText), ReasonContradicted)
	for _, s := range unexplained { // the teacher has made something else of this very text
		isRepeated := blankText(counterparts[s]) == blankText(start) && !slices.ContainsFunc(places, isSameText)
		out.doubtIf(isRepeated, ReasonContradicted)
	}
	// A misreading by OCR that closes a gate itself is no evidence against the place.
	unexplained = slices.DeleteFunc(unexplained, func(s *sample) bool {
		return counterparts[s].isScanned() && reader.readChecked(counterparts[s], nil).reason != ""
	})
	// A sample that lacks both the label and the value supports the label too.
	isOptional := len(places) == minConfirmed && slices.ContainsFunc(a.samples, (*sample).isAbsent) && a.isLabelled(start)
	out.requireSupport(append(against, blank...), len(unexplained)+len(places)-len(reader.places)-bit(isOptional))
	return out
}

// isShiftedColumn reports whether the number t has only the position of start, in a table with other columns.
func isShiftedColumn(t, start *token) bool {
	a, b := t.cell, start.cell
	return t.isNumber() && a.Heading != 0 && b.Heading != 0 && a.Heading != b.Heading && len(a.line.cells) != len(b.line.cells)
}

// findEquivalent returns the token of other that has many of the cues of t, and the same label and heading, or nil. The
// weighted cues cannot show that an example contradicts a place, because that very contradiction weakens them.
func findEquivalent(t *token, other *page) *token {
	var votes tally[*token]
	cues := t.line().text.cues().cuesOf(t)
	for _, target := range other.cues().follow(cues) {
		votes.add(target, float64(bit(target != nil)))
	}
	best, n := votes.best()
	if best == nil || n < rivalFrom*float64(len(cues)) || keyOf(labelOf(best)) != keyOf(labelOf(t)) ||
		t.isNumber() && best.cell.Heading != t.cell.Heading {
		return nil
	}
	return best
}

// keepCode discards the cues that lead to another line, if the value's label has the same code in all samples and the
// document has a line with that code.
func (a *alignment) keepCode() {
	var places []*place
	for _, s := range a.samples {
		places = append(places, s.places...)
	}
	frames := collectFrames(places)
	hasCode := func(t *token) bool { return t != nil && t.kind == places[0].start().kind && codeOf(t) == frames.code() }
	if frames.code() == 0 || !slices.ContainsFunc(a.here, hasCode) {
		return
	}
	for k, t := range a.here {
		if t != nil && !hasCode(t) {
			a.weights[k] = 0
		}
	}
}

// blankText returns the text from t onwards, by which a zero, a dash or an unticked group is recognised as no value.
func blankText(t *token) string {
	if t.isTick() {
		return textOf(groupOf(t, rowOfBoxes)) + textOf(groupOf(t, columnOfBoxes))
	}
	return textOf(t.rest())
}

func isBlank(t *token) bool {
	return t.isTick() || isPlaceholder(blankText(t))
}

func isPlaceholder(text string) bool {
	return slices.Contains(placeholders, strings.Trim(value.Squash(text), "0"))
}

// isZero reports whether a value is zero or empty.
func isZero(v string) bool { return strings.Trim(v, "0.") == "" }

// isFixedText reports whether the cell of t is printed beside the value in all examples. It may then have moved into
// the place of a missing value.
func isFixedText(t *token, places []*place) bool {
	return t == t.cell.first() && t.isWord() && !slices.ContainsFunc(places, func(p *place) bool {
		return !p.sample.page.phrases[t.cell.key] || p.start().cell.key == t.cell.key
	})
}

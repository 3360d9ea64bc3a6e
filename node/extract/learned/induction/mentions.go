package induction

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file finds text that may correct a value: a field's label, or a second value of its kind. Such a mention is a
// change even where text may vary.

// The kinds of values, which are mixed with their unit, their number of decimals or their shape.
const (
	figureWithUnit hash = iota + 1
	figureDecimal
	figureInSentence
	figureCode
	figureDate
	figurePeriod // two dates that end a cell, with at most one word between them
)

// minCodeLength is the length from which the shape of a code is unlikely to recur by chance.
const minCodeLength = 5

// maxRemarkWords is the number of words in a cell beyond which it is running text.
const maxRemarkWords = 12

// subject is what text may mention of one field.
type subject struct {
	labels [][]*token
	kinds  []hash
	nouns  []*token // the last words of the labels of a number, which mention the field in a cell with another number
}

// findMentions returns the first token of each label and each value that the document has in addition to those of its
// examples, in order. If the examples usually mention a field in words of their own, the document may do so as often.
func (r *reader) findMentions(c *comparison) (found []*token) {
	own, isValue := indexOtherText(c.phrases), map[*token]bool{}
	examples := make([]textIndex, len(c.examples))
	for i, e := range c.examples {
		examples[i] = indexOtherText(e.phrases)
	}
	for _, f := range r.findings {
		mark(isValue, f.tokens)
	}
	for _, spec := range r.docType.Fields {
		s, f := r.subjectOf(spec), r.findings[spec.Name]
		usual := make([]map[hash][]*token, len(examples))
		for i, e := range c.examples {
			usual[i] = examples[i].find(s, e.correctedCells(spec.Name))
		}
		if surplus := findSurplus(own.find(s, nil), usual, -1); len(surplus) > usualSurplus(usual) {
			found = append(found, filter(surplus, func(t *token) bool { return !isValue[t] && !repeatsValue(t, f) })...)
		}
	}
	slices.SortFunc(found, func(a, b *token) int { return a.index - b.index })
	return slices.Compact(found)
}

// findSurplus returns those of mentions that no example, apart from that at the index except, has after the same word.
func findSurplus(mentions map[hash][]*token, examples []map[hash][]*token, except int) (surplus []*token) {
	for context, tokens := range mentions {
		known := 0
		for i, e := range examples {
			if i != except {
				known = max(known, len(e[context]))
			}
		}
		surplus = append(surplus, tokens[min(known, len(tokens)):]...)
	}
	return surplus
}

// usualSurplus returns the number of mentions of their own that at least half of the examples have.
func usualSurplus(examples []map[hash][]*token) int {
	if len(examples) < minConfirmed {
		return 0
	}
	counts := make([]int, len(examples))
	for i, e := range examples {
		counts[i] = len(findSurplus(e, examples, i))
	}
	slices.Sort(counts)
	return counts[len(counts)/2]
}

// correctedCells returns the cells from which a reviewer has corrected the named field. Their wording is not harmless.
func (n *neighbour) correctedCells(field string) (cells []*cell) {
	if s := n.samples[field]; s != nil && s.answer.Corrected {
		for _, p := range s.places {
			cells = append(cells, p.start().cell)
		}
	}
	return cells
}

// repeatsValue reports whether the text that begins with the number t is the value of f again.
func repeatsValue(t *token, f *finding) bool {
	same := func(a, b *token) bool { return a.text == b.text }
	printed := f.tokens[max(0, slices.IndexFunc(f.tokens, (*token).isNumber)):]
	return t.isNumber() && len(printed) > 0 && slices.EqualFunc(firstN(t.rest(), len(printed)), printed, same)
}

func (r *reader) subjectOf(spec doc.FieldSpec) (s subject) {
	for _, field := range append([]doc.FieldSpec{spec}, spec.Columns...) {
		for _, label := range append([]string{cmp.Or(field.Title, field.Name)}, field.Labels...) {
			var words []*token
			for _, part := range tokenPattern.FindAllString(label, -1) {
				words = append(words, new(newToken(part, 0)))
			}
			if field.Type != doc.Table && !strings.HasPrefix(label, "!") {
				s.labels = append(s.labels, filter(words, (*token).isText))
			}
		}
	}
	if f := r.findings[spec.Name]; len(f.tokens) > 0 && len(f.rows) == 0 {
		if label := labelOf(f.tokens[0]); len(label) > 0 && slices.ContainsFunc(last(label).rest(), (*token).endsLabel) {
			s.labels = append(s.labels, label)
		}
		s.kinds = kindsOfValue(spec, f.tokens)
	}
	s.labels = filter(s.labels, func(label []*token) bool {
		return slices.ContainsFunc(label, func(t *token) bool { return t.isWord() && len(t.text) >= maxSymbol })
	})
	for _, label := range s.labels {
		if noun := last(label); isNumeric(spec.Type) && noun.isWord() && len(noun.text) > maxSymbol {
			s.nouns = append(s.nouns, noun)
		}
	}
	return s
}

// kindsOfValue returns the kinds of figures that could replace the value of spec that tokens print.
func kindsOfValue(spec doc.FieldSpec, tokens []*token) []hash {
	i := slices.IndexFunc(tokens, (*token).isNumber)
	switch {
	case i < 0:
		return nil
	case spec.Type == doc.Date:
		dates := findDateTokens(tokens[i].cell)
		if countDates(dates) > 1 {
			return []hash{figureDate, figurePeriod}
		}
		return []hash{figureDate}
	case isNumeric(spec.Type):
		return kindsOfNumber(tokens[i])
	case countWords(tokens) == 1:
		return []hash{codeKind(tokens[i])}
	}
	return nil
}

// unitKey returns the key of the currency or the unit of the number t, or 0.
func unitKey(t *token) hash {
	if after := t.rest()[1:]; len(after) > 0 && after[0].text == "%" {
		return after[0].key
	}
	if u := findUnit(t); u != nil && (isCurrencySign(u) || value.IsUnit(u.text) || len(value.FindCurrencies(u.text, value.Hints{})) > 0) {
		return u.key
	}
	return 0
}

// kindsOfNumber returns the kinds of a value that is the number t. If a unit follows, equal decimals alone mean nothing.
func kindsOfNumber(t *token) []hash {
	kinds := []hash{figureInSentence.with(decimalsOf(t))}
	if unit := unitKey(t); unit != 0 {
		kinds = append(kinds, figureWithUnit.mix(unit))
	}
	hasUnit := slices.ContainsFunc(firstN(t.rest()[1:], 2), (*token).isWord)
	if decimalsOf(t) > 0 && !hasUnit {
		kinds = append(kinds, figureDecimal.with(decimalsOf(t)))
	}
	return kinds
}

func decimalsOf(t *token) int { return value.DecimalsIn(strings.ReplaceAll(t.text, ",", ".")) }

// wordAround returns the tokens of the printed word that t is part of.
func wordAround(t *token) []*token {
	all, from := t.cell.tokens, len(t.before())
	to := from + 1
	for from > 0 && all[from].isAttached() && !all[from-1].endsLabel() {
		from--
	}
	for to < len(all) && all[to].isAttached() {
		to++
	}
	for !all[from].isText() {
		from++
	}
	for !all[to-1].isText() {
		to--
	}
	return all[from:to]
}

// codeKind returns the kind of the word around the number t: its letters and signs, and the lengths of its numbers.
func codeKind(t *token) hash {
	h, length := figureCode, 0
	for _, part := range wordAround(t) {
		h, length = h.mix(part.key).with(len(part.text), decimalsOf(part)), length+len(part.text)
	}
	return h * hash(bit(length >= minCodeLength))
}

// figuresOf returns the numbers of p by their kinds. It leaves out the dates in paragraphs, which tell of other events.
func figuresOf(p *page) map[hash][]*token {
	const minSentence = 2 // words in lower case
	figures := map[hash][]*token{}
	for _, l := range p.lines {
		for _, c := range filter(l.cells, func(c *cell) bool { return slices.ContainsFunc(c.tokens, (*token).isNumber) }) {
			dates, isSentence := findDateTokens(c), count(c.tokens, (*token).isLowerCase) >= minSentence
			var word []*token
			dateKind := figureDate
			if rest := c.tokens[slices.IndexFunc(c.tokens, (*token).isNumber):]; countDates(dates) == 2 && count(rest, (*token).isWording) <= 1 {
				dateKind = figurePeriod
			}
			for _, t := range filter(c.tokens, (*token).isNumber) {
				if isFirst, ok := dates[t]; ok {
					if isFirst && !c.isInParagraph() {
						figures[dateKind] = append(figures[dateKind], t)
					}
					continue
				}
				if len(word) == 0 || t.index > last(word).index {
					word = wordAround(t)
					figures[codeKind(t)] = append(figures[codeKind(t)], t)
				}
				unit := unitKey(t)
				if unit != 0 {
					figures[figureWithUnit.mix(unit)] = append(figures[figureWithUnit.mix(unit)], t)
				}
				if n := decimalsOf(t); len(word) == 1 && n > 0 {
					figures[figureDecimal.with(n)] = append(figures[figureDecimal.with(n)], t)
				}
				if kind := figureInSentence.with(decimalsOf(t)); len(word) == 1 && isSentence && unit == 0 {
					figures[kind] = append(figures[kind], t)
				}
			}
		}
	}
	delete(figures, 0)
	return figures
}

// findDateTokens returns the numbers of c that are part of a date, each with whether it is the first of its date.
func findDateTokens(c *cell) map[*token]bool {
	dates := value.FindDates(textOf(c.tokens), value.Hints{})
	if len(dates) == 0 {
		return nil
	}
	tokens, offset, open := map[*token]bool{}, 0, -1
	for i, t := range c.tokens {
		offset += bit(i > 0 && !t.isAttached())
		if k := slices.IndexFunc(dates, func(d value.DateSpan) bool { return d.Start <= offset && offset < d.End }); k >= 0 && t.isNumber() {
			tokens[t], open = k != open, k
		}
		offset += len(t.text)
	}
	return tokens
}

func countDates(tokens map[*token]bool) (n int) {
	for _, isFirst := range tokens {
		n += bit(isFirst)
	}
	return n
}

// textIndex holds the text of a document outside its values and the rows of its tables.
type textIndex struct {
	isOther map[*token]bool
	byKey   map[hash][]*token
	figures map[hash][]*token
}

func indexOtherText(phrases []*phrase) textIndex {
	x := textIndex{isOther: map[*token]bool{}, byKey: map[hash][]*token{}}
	for _, p := range filter(phrases, func(p *phrase) bool { return !p.isInRow }) {
		x.figures = p.line().text.figures()
		for _, t := range p.tokens {
			x.isOther[t], x.byKey[t.key] = true, append(x.byKey[t.key], t)
		}
	}
	return x
}

// isPlainNoun reports whether the label of n tokens that begins with t is only a part of a sentence. That is so in running
// text, and for a word in lower case if the field holds a figure, unless a colon or a number follows.
func (s subject) isPlainNoun(t *token, n int) bool {
	const reach = 3 // tokens after the label
	isEntry := func(o *token) bool { return o.isNumber() || o.endsLabel() }
	if countWords(t.cell.tokens) > maxRemarkWords {
		return !slices.ContainsFunc(firstN(t.rest(), n+reach), isEntry)
	}
	return n == 1 && len(s.kinds) > 0 && t.isLowerCase() && !slices.ContainsFunc(t.rest(), isEntry)
}

// isInParagraph reports whether c is a line of running text that has several lines.
func (c *cell) isInParagraph() bool {
	const minWords = 4
	adjoins := func(o *cell, words int) bool {
		return o != nil && c.line.isCloseTo(o.line) && countWords(o.tokens) >= words
	}
	if countWords(c.tokens) <= maxRemarkWords {
		return adjoins(c.above, maxRemarkWords+1) && (last(c.above.tokens).isWord() || last(c.above.tokens).text == ",")
	}
	return adjoins(c.above, minWords) || adjoins(c.below, minWords)
}

// withoutLists returns figures without those that begin several lines in the same way, as the rows of a list do.
func withoutLists(figures []*token) []*token {
	const minRows = 3
	isRow := func(t *token) bool { return t.cell.index == 0 && t.cell.first().isNumber() }
	rows, isCounted := map[hash]int{}, map[*cell]bool{}
	for _, t := range filter(figures, isRow) {
		rows[t.cell.key] += bit(!isCounted[t.cell])
		isCounted[t.cell] = true
	}
	return filter(figures, func(t *token) bool { return !isRow(t) || rows[t.cell.key] < minRows })
}

// find returns the mentions of s outside the given cells, by a digest of their kind and the word before them.
func (x textIndex) find(s subject, except []*cell) map[hash][]*token {
	mentions, isSeen := map[hash][]*token{}, map[*token]bool{}
	add := func(t *token, kind hash, before []*token) {
		if x.isOther[t] && !isSeen[t] && !slices.Contains(except, t.cell) {
			context := kind.mix(keyOf(before[max(0, len(before)-1):]))
			mentions[context], isSeen[t] = append(mentions[context], t), true
		}
	}
	for _, label := range s.labels {
		for _, t := range x.byKey[label[0].key] {
			if words := filter(firstN(t.rest(), 3*len(label)), (*token).isText); keyOf(firstN(words, len(label))) == keyOf(label) && !s.isPlainNoun(t, len(label)) {
				add(t, word, filter(t.before(), (*token).isWord))
			}
		}
	}
	for _, noun := range s.nouns {
		for _, t := range x.byKey[noun.key] {
			if slices.ContainsFunc(t.rest(), (*token).isNumber) && !s.isPlainNoun(t, 1) {
				add(t, word, filter(t.before(), (*token).isWord))
			}
		}
	}
	for _, kind := range s.kinds {
		for _, t := range withoutLists(x.figures[kind]) {
			add(t, kind, labelOf(wordAround(t)[0]))
		}
	}
	return mentions
}

package induction

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// frame holds digests of what gives a value its meaning. A part that is steady in the examples must be the same in a
// new document.
type frame [frameParts]hash

const (
	partHeading    = iota // of the column, according to package structure
	partAbove             // the words above, for want of such a heading
	partLabelAbove        // the cell directly above a text, an option or a number with its unit
	partQualifier         // signs such as "<" and "$"
	partUnit
	partShape
	partMarks   // what else the cell of a number holds, or the unusual signs in a text
	partSymbols // the cells on either side of a number, if they hold only a symbol such as "kg" or "DR"
	partRemark  // the words in the cell after a number, or in the line after a sentence
	// The following parts do not apply to the cells of a table.
	partLastWord // of the label
	partLabel
	partCommas  // how many commas divide the cell of which a text is one part
	partCode    // the digits in the label, as in "10 years"
	partNumbers // how many numbers stand side by side
	partNext    // the label of the amount below a number, or the cell that a text runs into
	partStray   // whether an amount stands alone above, as when a skewed scan shifts amounts against their labels
	frameParts
)

// placeholders are the abbreviations that stand for a missing value in many languages, squashed.
var placeholders = []string{"", "na", "nd", "nn", "nil", "none", "null", "tba", "tbc", "tbd", "unknown"}

func frameOf(tokens []*token, m mode) (f frame) {
	start, c := tokens[0], tokens[0].cell
	label := labelOf(start)
	f[partLastWord], f[partLabel] = keyOf(label[max(0, len(label)-1):]), keyOf(label)
	if c.RowKind != structure.RowHeader {
		f[partHeading] = c.Heading
	}
	f[partCode], f[partQualifier] = codeOf(start), qualifierOf(start)
	if a := c.above; (m == asText || m == asOption || c.isQuantity()) && a != nil && a.words != 0 &&
		a.line.index == c.line.index-1 &&
		count(a.line.cells, func(o *cell) bool { return o.key == a.key }) == 1 {
		f[partLabelAbove] = a.key
	}
	switch m {
	case asText:
		f[partShape], f[partMarks] = shapeOf(tokens), marksOf(tokens)
		f[partRemark], f[partCommas] = paragraphAfter(tokens), hash(countDividingCommas(tokens))
		f[partSymbols] = hash(bit(followsLoneDash(start)))
		if end := last(tokens); len(end.rest()) == 1 && len(end.restOfLine()) > 1 {
			if next := end.restOfLine()[1]; end.cell.isCut || next.left-end.right < end.line().height {
				f[partNext] = next.cell.key
			}
		}
	case asOption:
		if start.isTick() {
			f[partShape] = keyOf(captionOf(start)).with(len(tokens))
		}
	case asDate:
		if c.Heading != 0 ||
			len(c.line.cells) > 1 && c.above != nil && !slices.ContainsFunc(c.above.tokens, (*token).isNumber) {
			f[partAbove] = wordsAbove(c)
		}
	case asNumber:
		before, after := numbersBeside(c, -1), numbersBeside(c, 1)
		f[partAbove], f[partMarks], f[partUnit] = wordsAbove(c), tailOf(start), unitOf(start)
		f[partShape] = hash(0).with(adjoiningNumbers(start))
		if start.isScanned() { // OCR may lose the decimal point
			f[partShape] = f[partShape].with(value.DecimalsIn(start.text))
		}
		f[partSymbols], f[partRemark] = symbolsBeside(c), remarkAfter(c)
		f[partNumbers] = hash(before + after)
		if a := c.above; a != nil && len(a.line.cells) == 1 && a.line.isCloseTo(c.line) && c.index > 0 {
			f[partStray] = hash(bit(a.key == c.key))
		}
		if b := c.below; b != nil && before+after < 2 && b.line.index <= c.line.index+2 && b.endsWithAmount() {
			f[partNext] = keyOf(labelOf(last(b.tokens)))
		}
	}
	return f
}

// labelOf returns the last words before t in the nearest cell of its line that has any.
func labelOf(t *token) []*token {
	const maxWords = 3
	words := filter(t.before(), (*token).isWord)
	for i := t.cell.index - 1; i >= 0 && len(words) == 0; i-- {
		words = filter(t.line().cells[i].tokens, (*token).isWord)
	}
	return words[max(0, len(words)-maxWords):]
}

// codeOf returns a digest of the numbers that name the line of t, or 0. Dates and years name no line.
func codeOf(t *token) (h hash) {
	for _, c := range t.line().cells[:t.cell.index+1] {
		isDated := count(c.tokens, (*token).isNumber) > 3 || slices.ContainsFunc(c.tokens, func(o *token) bool {
			return o.key == calendar
		})
		isName := c.words != 0 || c.index == 0 && count(c.tokens, (*token).isNumber) == 1
		if last(c.tokens).endsLabel() || c.words != 0 && c.index > 1 {
			h = 0 // the earlier cells belong to another value
		}
		for _, o := range c.tokens {
			isYear := len(o.text) == len("2006") && strings.HasPrefix(o.text, "20")
			if o.index < t.index && o.isNumber() && isName && !isDated && !isYear {
				h = h.mix(hashOf(o.text))
			}
		}
	}
	return h
}

// tailOf returns a digest of all that follows a number in a short cell, and of a credit mark in the next cell.
func tailOf(t *token) (h hash) {
	const maxWords = 6
	if countWords(t.cell.tokens) > maxWords {
		return word
	}
	isBracketed := strings.Contains(signsOf(t), "(")
	for _, o := range t.rest()[1:] {
		if !strings.Contains(".,;", o.text) && (o.text != ")" || !isBracketed) {
			h = h.mix(o.key)
		}
	}
	if next := last(t.rest()).restOfLine()[1:]; len(next) > 0 && (next[0].text == "CR" || next[0].text == "DR") {
		h = h.mix(next[0].key)
	}
	return h
}

// marksOf returns a set of bits for the features of a text that may set off a footnote, a remark or a stamp.
func marksOf(tokens []*token) (set hash) {
	isName := countWords(tokens) > 1 && slices.ContainsFunc(tokens, (*token).isWording) // may have digits
	for i, t := range tokens {
		followsGap := i > 0 && t.cell == tokens[i-1].cell && t.left-tokens[i-1].right > t.line().height
		for k, has := range [...]bool{
			t.isNumber() && !isName, t.isWord() && t.key != calendar, strings.ContainsAny(t.text, "*†‡¹²³"),
			strings.Contains("([", t.text),
			t.endsLabel(), strings.Contains("-–|", t.text) && !t.isAttached(), followsGap,
			i == 0 && t.isLowerCase(), // as "none" in the place of a name
		} {
			set |= hash(bit(has)) << k
		}
	}
	return set
}

// countDividingCommas returns the number of commas in the cell of a text that a comma sets off, or else 0.
func countDividingCommas(tokens []*token) int {
	isComma := func(t *token) bool { return t.text == "," }
	before, after := tokens[0].before(), last(tokens).rest()[1:]
	if len(before) > 0 && isComma(last(before)) || len(after) > 0 && isComma(after[0]) {
		return count(tokens[0].cell.tokens, isComma)
	}
	return 0
}

// unitOf returns the key of the word or the sign that follows a number in its cell, or 0.
func unitOf(t *token) hash {
	for _, next := range t.rest()[1:] {
		if next.isWord() && len(next.text) <= len("mW") && !next.isScanned() { // letter case tells mW from MW
			return hashOf(next.text)
		} else if next.isWord() || isCurrencySign(next) || strings.Contains("%‰±", next.text) {
			return next.key
		} else if next.isNumber() || strings.Contains(".,;(", next.text) {
			break
		}
	}
	return 0
}

// qualifierOf returns a digest of the currency and comparison signs before a value.
func qualifierOf(t *token) (h hash) {
	for _, o := range slices.Backward(t.line().tokens[:t.index-t.line().tokens[0].index]) {
		if o.isText() {
			break
		} else if isCurrencySign(o) && o.cell == t.cell || strings.Contains("<>≤≥~≈±", o.text) {
			h = h.mix(o.key)
		}
	}
	return h
}

// adjoiningNumbers counts the numbers that no word separates from t in its cell, as in a range.
func adjoiningNumbers(t *token) (before, after int) {
	for _, o := range t.before() {
		before = (before + bit(o.isNumber())) * bit(!o.isWord())
	}
	for _, o := range slices.Backward(t.rest()[1:]) {
		after = (after + bit(o.isNumber())) * bit(!o.isWord())
	}
	return before, after
}

// numbersBeside counts the cells without words that follow c in the given direction.
func numbersBeside(c *cell, direction int) (n int) {
	cells := c.line.cells
	for i := c.index + direction; i >= 0 && i < len(cells) && cells[i].words == 0; i += direction {
		n += bit(!isCurrencySign(cells[i].first()) && !cells[i].first().isTick())
	}
	return n
}

// wordsAbove returns a digest of the first lines of words above a column of numbers.
func wordsAbove(c *cell) (h hash) {
	const maxLines = 3
	isValue := func(o *cell) bool {
		return o.words == 0 || o.words == c.words || o.Heading != 0 && o.RowKind != structure.RowHeader
	}
	top := c.above
	for top != nil && isValue(top) {
		top = top.above
	}
	for n := 0; top != nil && n < maxLines; n++ {
		if h = h.mix(top.key); top.above == nil || !top.above.line.isCloseTo(top.line) {
			break
		}
		top = top.above
	}
	return h
}

// shapeOf returns the features of a text that may change what a model makes of it. The shape of a scanned code is
// exact, because OCR confuses letters with digits.
func shapeOf(tokens []*token) hash {
	hasDigits, hasWords := slices.ContainsFunc(tokens, (*token).isNumber), slices.ContainsFunc(tokens, (*token).isWord)
	isMissing := len(tokens) <= 4 && slices.Contains(placeholders, value.Squash(textOf(tokens)))
	isCode := hasDigits && (!hasWords || countWords(tokens) == 1)
	h := hash(0).with(bit(isCode), bit(isMissing), bit(last(tokens).endsLabel()))
	if isCode && tokens[0].isScanned() {
		for _, t := range tokens {
			h = h.mix(t.kind).with(len(t.text))
		}
	} else if isCode && hasWords {
		text := textOf(tokens)
		h = h.with(bit(strings.Contains(text, "-")), bit(strings.Contains(text, "/")))
	}
	return h
}

// frames holds the frames of a value's places in the examples.
type frames struct {
	parts  [frameParts]tally[hash]
	pages  []*page
	isText bool
	marks  hash // of all texts
	// hasVaryingLabel means that the words before the value are varying text, and no label.
	hasVaryingLabel bool
	// hasShortLabel means that the words before the value include another value, so only the last word is compared.
	hasShortLabel bool
}

func collectFrames(places []*place) (f frames) {
	type vote struct {
		page   *page
		part   int
		digest hash
	}
	isCounted := map[vote]bool{}
	for _, p := range places {
		f.isText, f.marks = p.mode == asText, f.marks|p.frame[partMarks]
		for i, digest := range p.frame {
			if i <= partAbove { // a heading counts once for a document, however many rows it has
				key := vote{p.start().line().text, i, digest}
				if isCounted[key] {
					continue
				}
				isCounted[key] = true
			}
			f.parts[i].add(digest, 1)
		}
		if text := p.start().line().text; !slices.Contains(f.pages, text) {
			f.pages = append(f.pages, text)
		}
	}
	f.hasVaryingLabel = !slices.ContainsFunc(places, func(p *place) bool { return !f.followsVaryingText(p) })
	f.hasShortLabel = !slices.ContainsFunc(places, func(p *place) bool { return !p.sample.hasValueIn(labelOf(p.start())) })
	return f
}

// followsVaryingText reports whether the words before p are another value, or lack a colon and differ among at least
// three examples.
func (f *frames) followsVaryingText(p *place) bool {
	label := labelOf(p.start())
	return len(label) > 0 && p.sample.taken[last(label)] || len(f.parts[partLastWord].keys) >= minSupport &&
		(len(label) == 0 || !slices.ContainsFunc(last(label).rest(), (*token).endsLabel) &&
			slices.ContainsFunc(f.pages, func(o *page) bool { return !o.vocabulary[last(label).key] }))
}

// check returns the reason why a value with the frame own may mean something else than those of the examples, or "".
func (f *frames) check(own frame, isCell, isKnownText bool) Reason {
	isInGrid := isCell || own[partNumbers] > 0 || !f.hasLabel(own)
	above := &f.parts[partLabelAbove] // a form's labels and entries may be mistaken for a table's header
	isLabelled := !isCell && own[partLabelAbove] != 0 && above.total >= minSupport && above.votes[own[partLabelAbove]] == above.total
	if !isLabelled && (f.isOtherColumn(own) || isInGrid && !isKnownText && f.hasNewHeading(own)) {
		return ReasonHeading
	}
	parts := frameParts
	if isCell {
		parts = partLastWord
	}
	for i := partQualifier; i < parts; i++ {
		seen := &f.parts[i]
		isExempt := i >= partNext && own[i] == 0 || i == partCode && f.code() == 0 ||
			isKnownText && i != partRemark || i == partSymbols && (own[i] == 0 && len(seen.keys) > 1 || isCell && f.isText) ||
			i == partRemark && (own[i] == 0 || len(seen.keys) > 2 || isCell && f.isText) ||
			(i == partLastWord || i == partLabel) && f.hasVaryingLabel || i == partLabel && f.hasShortLabel ||
			i == partMarks && f.isText && own[i]&^f.marks == 0
		if seen.rejects(own[i]) && !isExempt {
			return ReasonContext
		}
	}
	return ""
}

// code returns the code that all of several examples have in their label, or 0.
func (f *frames) code() hash {
	if seen := &f.parts[partCode]; len(seen.keys) == 1 && len(f.pages) > 1 {
		return seen.keys[0]
	}
	return 0
}

// hasLabel reports whether the value follows the same word as in most examples.
func (f *frames) hasLabel(own frame) bool {
	words := &f.parts[partLastWord]
	return own[partLastWord] != 0 && 2*words.votes[own[partLastWord]] > words.total
}

// resembles reports whether p is much like one of the examples, and not merely printed by the same program.
func (f *frames) resembles(p *page) bool {
	const minShared = 0.55
	return slices.ContainsFunc(f.pages, func(o *page) bool {
		return p.fingerprint.similarity(o.fingerprint) >= minShared
	})
}

// isOtherColumn reports whether the value's heading is that of another column in the examples.
func (f *frames) isOtherColumn(own frame) bool {
	heading, seen := own[partHeading], &f.parts[partHeading]
	usual, votes := seen.best()
	return heading != 0 && seen.votes[heading] == 0 && usual != 0 && (2*votes > seen.total || seen.isSteady()) &&
		slices.ContainsFunc(f.pages, func(p *page) bool { return p.headings[heading] })
}

// hasNewHeading reports whether the column's heading has changed. If a table's header is recognised only at times, the
// words above the value decide.
func (f *frames) hasNewHeading(own frame) bool {
	headings, above := &f.parts[partHeading], &f.parts[partAbove]
	switch heading := own[partHeading]; {
	case heading != 0 && headings.votes[heading] > 0:
		return false
	case heading != 0 && len(headings.keys) == 1 && headings.keys[0] != 0:
		return true
	case own[partAbove] == 0 && heading != 0:
		return headings.votes[0] == 0 && headings.isSteady()
	}
	return above.rejects(own[partAbove])
}

// surroundingsOf returns a digest of the text that adjoins a value in its cell.
func surroundingsOf(tokens []*token) (h hash) {
	for _, t := range slices.Backward(tokens[0].before()) {
		if !isDash(t) {
			h = h.mix(t.key)
		}
		if t.isText() {
			break
		}
	}
	h = h.mix(tailOf(last(tokens)), qualifierOf(tokens[0]), hashOf(strings.TrimPrefix(signsOf(tokens[0]), "-")))
	for _, t := range last(tokens).rest()[1:] {
		if h = h.mix(t.key); t.isText() {
			break
		}
	}
	return h
}

package induction

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file divides the text around a document's values into phrases, and describes their places and kinds.

// phrase is a run of text within a cell. It ends after a colon and before a value.
type phrase struct {
	tokens []*token
	words  []*token // without months, weekdays and noise
	key    hash     // of the words, or 0

	isInRow bool   // of a table that the type does not ask for
	isFixed bool   // every example prints the phrase
	isEntry bool   // the phrase fills in a form's field that the type does not ask for
	gaps    []hash // the names of the place between the fixed phrases
}

func (p *phrase) cell() *cell { return p.tokens[0].cell }
func (p *phrase) line() *line { return p.cell().line }

func (p *phrase) isLoneNumber() bool {
	return len(p.line().cells) == 1 && !slices.ContainsFunc(p.cell().tokens, (*token).isWording)
}

// textAfter returns the words and numbers that follow p in its line.
func (p *phrase) textAfter() []*token {
	return filter(last(p.tokens).restOfLine()[1:], (*token).isText)
}

// isWording reports whether t is a word whose spelling is compared.
func (t *token) isWording() bool {
	const maxLength = 64 // a longer word is the text of a barcode
	if !t.isWord() || t.key == calendar || t.isOpaque || len(t.text) > maxLength {
		return false
	}
	before, after := t.before(), t.rest()[1:]
	touchesDigit := len(before) > 0 && t.isAttached() && last(before).isNumber() ||
		len(after) > 0 && after[0].isAttached() && after[0].isNumber()
	return !touchesDigit || len(t.text) > maxSymbol && t.text != strings.ToUpper(t.text) // else part of a code
}

// markOpaqueCodes marks the runs without spaces in which letters, digits and underscores alternate, as in a UUID or a
// file name. "30-day" is wording, and so is text in a script that has no spaces.
func markOpaqueCodes(tokens []*token) {
	const minJoints = 3
	isPart := func(t *token) bool { return t.text < "\x80" && t.text != ":" }
	for start, end := 0, 0; start < len(tokens); start = end {
		joints := 0
		for end++; end < len(tokens) && tokens[end].isAttached() && isPart(tokens[end]) && isPart(tokens[start]); end++ {
			joints += bit(tokens[end-1].isText() && (tokens[end].isText() || tokens[end].text == "_"))
		}
		if run := tokens[start:end]; joints >= minJoints && slices.ContainsFunc(run, (*token).isNumber) {
			for _, t := range run {
				t.isOpaque = !t.isScanned() // OCR joins words
			}
		}
	}
}

// maxSymbol is the length of the longest unit, currency code or part of an identifier.
const maxSymbol = 3

// splitPhrases returns the phrases of p without the tokens of values.
func splitPhrases(p *page, values map[*token]bool) (phrases []*phrase) {
	var open *phrase
	isInRow := false
	for _, t := range p.tokens {
		if t == t.line().tokens[0] {
			isInRow = t.line().isTableRow()
		}
		if open != nil && (values[t] || t.cell != open.cell() || last(open.tokens).endsLabel()) {
			open = nil
		}
		if open == nil {
			if values[t] || !t.isText() {
				continue
			}
			open = &phrase{isInRow: isInRow}
			phrases = append(phrases, open)
		}
		if open.tokens = append(open.tokens, t); t.isWording() {
			open.words, open.key = append(open.words, t), open.key.mix(t.key)
		}
	}
	return phrases
}

// pairAt returns a digest of word i of p with the word before it, if any.
func (p *phrase) pairAt(i int) hash { return keyOf(p.words[max(0, i-1) : i+1]) }

// pairsOf returns the digests of the words among tokens, and of each two in a row, however the lines are wrapped.
func pairsOf(tokens []*token) map[hash]bool {
	pairs, all := map[hash]bool{}, phrase{words: filter(tokens, (*token).isWording)}
	for i, t := range all.words {
		pairs[all.pairAt(i)], pairs[hash(0).mix(t.key)] = true, true
		if below := t.cell.below; below != nil && (t == last(all.words) || all.words[i+1].cell != t.cell) {
			pairs[hash(0).mix(t.key, below.first().key)] = true
		}
	}
	return pairs
}

func (c *cell) isNumeric() bool { return c.words == 0 && c.first().isNumber() }

// endsWithAmount reports whether c ends with a number that is not the last part of a code, such as "GU10-2".
func (c *cell) endsWithAmount() bool {
	isCode := countWords(c.tokens) == 1 && c.first().isWord() && count(c.tokens, (*token).isNumber) > 1
	return last(c.tokens).isNumber() && !isCode
}

// isQuantity reports whether c holds only a number and its unit.
func (c *cell) isQuantity() bool {
	return len(c.tokens) == 2 && c.tokens[0].isNumber() && value.IsUnit(c.tokens[1].text)
}

// continues reports whether c stands where the text of above would wrap.
func (c *cell) continues(above *cell) bool {
	return c.line.isCloseTo(above.line) && value.Abs(c.left-above.left) < c.line.height
}

// continuesSentence reports whether p is the next line of a varying sentence that is unfinished in above.
func (p *phrase) continuesSentence(above *phrase) bool {
	const minFullLine = 12 // words
	end := last(above.tokens)
	isUnfinished := (end.isWord() || end.text == ",") && (p.tokens[0].isLowerCase() || len(above.words) >= minFullLine)
	return isUnfinished && !above.isFixed && !p.isInRow && p.cell().above == above.cell() && p.cell().continues(above.cell())
}

// isTableRow reports whether l is a row of data, as opposed to a label with its value.
func (l *line) isTableRow() bool {
	const minCells, minWide = 3, 6
	numbers, end := count(l.cells, (*cell).isNumeric), last(l.cells)
	codes := count(l.cells, func(c *cell) bool { // including the numbers
		return slices.ContainsFunc(c.tokens, (*token).isNumber) && countWords(c.tokens) == 1 || c.isNumeric()
	})
	isWide := len(l.cells) >= minWide && // labels and values in turn would have digits in only half of the cells
		2*count(l.cells, func(c *cell) bool { return slices.ContainsFunc(c.tokens, (*token).isNumber) }) > len(l.cells)
	hasQuantity := numbers > 0 || slices.ContainsFunc(l.cells, (*cell).isQuantity)
	return len(l.cells) >= minCells && end.RowKind != structure.RowHeader &&
		(hasQuantity && end.Heading != 0 && end.RowKind == structure.RowData || numbers > 0 && (isWide || 2*codes > len(l.cells)))
}

// markEntries finds the phrases that follow a fixed label, directly above or below another label with varying text.
func markEntries(phrases []*phrase) {
	labels := map[*token]*phrase{} // by the token that follows
	fixed := map[*token]bool{}
	for _, p := range phrases {
		fixed[p.tokens[0]] = p.isFixed && !slices.ContainsFunc(p.tokens, (*token).isNumber)
		if rest := last(p.tokens).restOfLine(); fixed[p.tokens[0]] && len(rest) > 1 && labels[p.tokens[0]] == nil {
			labels[rest[1]] = p
		}
	}
	isFilledIn := func(c *cell) bool {
		return c != nil && slices.ContainsFunc(c.tokens, func(t *token) bool { return labels[t] != nil && !fixed[t] })
	}
	for _, p := range phrases {
		c := p.cell()
		p.isEntry = labels[p.tokens[0]] != nil && p.tokens[0].isWord() && len(textOf(p.words)) > maxSymbol &&
			!last(p.tokens).endsLabel() && c.RowKind != structure.RowHeader && (isFilledIn(c.above) || isFilledIn(c.below))
	}
}

// nameGaps names the place of each phrase after the anchors beside it, or else after those above and below it. The text
// before a table, within it and after it is in different gaps. A table's cell is also named after its column.
func nameGaps(phrases []*phrase, isAnchor func(*phrase) bool) {
	reversed, between := slices.Clone(phrases), map[*phrase]hash{}
	slices.Reverse(reversed)
	for side, ordered := range [][]*phrase{phrases, reversed} {
		var anchor hash
		var at *line
		isPastRows := false
		for _, p := range ordered {
			if at == p.line() || p.isInRow || p.key == 0 {
				p.gaps = append(p.gaps, anchor.with(side, bit(at == p.line())))
			}
			between[p], isPastRows = between[p].mix(anchor).with(bit(isPastRows)), isPastRows || p.isInRow
			if isAnchor(p) {
				anchor, at, isPastRows = p.key, p.line(), false
			}
		}
	}
	var wrapped *cell
	for i, p := range phrases {
		if i > 0 && (p.cell() == wrapped || p.continuesSentence(phrases[i-1])) {
			p.gaps, wrapped = slices.Clone(phrases[i-1].gaps), p.cell()
		} else if p.gaps == nil {
			p.gaps = []hash{between[p]}
		}
		if c := p.cell(); c.Heading != 0 && len(c.line.cells) > 1 {
			p.gaps = append(p.gaps, c.Heading)
		}
	}
}

// textKind is a kind of varying text. Variation of one kind does not explain text of another.
type textKind int

const (
	kindNumber     textKind = iota // no words
	kindLoneNumber                 // a number on a line of its own
	kindName                       // a few words
	kindCapitals                   // a name in capitals on a line of its own
	kindProse                      // a sentence or a part of one
	kindAmount                     // the label of an amount
	kindDeduction                  // the label of a negative amount
	kindRow                        // a cell of a table
)

// kindOf returns the kind of the given words of p.
func (p *phrase) kindOf(words []*token) textKind {
	const minProse, maxLabel = 3, 4 // words
	l, text := p.line(), textOf(words)
	numbers := filter(p.tokens[0].restOfLine(), (*token).isNumber)
	hasAmount := len(numbers) > 0 && len(last(numbers).restOfLine()) <= 2 &&
		(value.DecimalsIn(last(numbers).text) == 2 || last(numbers).cell.isNumeric())
	continuesSentence := hasAmount && len(p.words) > maxLabel && count(p.words, (*token).isLowerCase) == len(p.words)
	isProse := continuesSentence || len(words) >= minProse && count(words, (*token).isLowerCase) >= minProse-1
	switch {
	case len(words) == 0:
		return kindNumber
	case p.isInRow:
		return kindRow
	case hasAmount && isDeduction(last(numbers)):
		return kindDeduction
	case hasAmount && (!isProse || len(p.words) <= maxLabel):
		return kindAmount
	case isProse:
		return kindProse
	case len(l.cells) == 1 && len(words) == len(p.words) && !p.tokens[0].isNumber() && // not a street
		text == strings.ToUpper(text) && text != strings.ToLower(text):
		return kindCapitals
	}
	return kindName
}

// typeSize is the height of a line, and the width of ten characters.
type typeSize struct{ height, width int }

func sizeOf(words ...*token) typeSize {
	width, length := 0, 0
	for _, t := range words {
		width, length = width+t.right-t.left, length+utf8.RuneCountInString(t.text)
	}
	return typeSize{words[0].line().height, 10 * width / max(1, length)}
}

func (s typeSize) union(o typeSize) typeSize {
	return typeSize{max(s.height, o.height), max(s.width, o.width)}
}

// exceeds reports whether s is clearly larger than o. A line's height alone may be that of another cell.
func (s typeSize) exceeds(o typeSize) bool { return 5*s.height >= 7*o.height && 5*s.width >= 6*o.width }

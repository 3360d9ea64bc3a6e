package induction

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file derives from the examples which text is fixed, and where and how the other text varies.

// maxCoincidence is the number of examples that may have the same entry by chance.
const maxCoincidence = 3

// wording is the text of a document without its values.
type wording struct {
	*neighbour // nil for the document that is being read
	phrases    []*phrase
}

// frequencies counts the examples that print a phrase, and a word or a pair of words.
type frequencies struct{ phrases, pairs map[hash]int }

func (f *frequencies) add(phrases []*phrase, tokens []*token) {
	if f.phrases == nil {
		f.phrases, f.pairs = map[hash]int{}, map[hash]int{}
	}
	isCounted := map[hash]bool{}
	for _, p := range phrases {
		f.phrases[p.key] += bit(!isCounted[p.key])
		isCounted[p.key] = true
	}
	for pair := range pairsOf(tokens) {
		f.pairs[pair]++
	}
}

// gap is a place between fixed phrases, with a kind of text.
type gap struct {
	name hash
	kind textKind
}

// variation is what the examples print in a gap.
type variation struct {
	texts   tally[hash] // one vote for each example
	novel   int         // the number of examples with words that no other prints
	size    int         // the most such words of one example
	largest typeSize
	isData  bool // the gap holds numbers, rows or an entry, which may differ even if the examples agree
}

// expectsNew reports whether new text of a kind is usual in the gap. A sentence or a line in capitals may be a notice,
// so over a third of the examples must have had a new one too. Footnotes that recur are no free text.
func (v *variation) expectsNew(kind textKind) bool {
	isRoutine := v.novel > 1 && float64(3*v.novel) > v.texts.total
	return v.isData || len(v.texts.keys) > 1 && (isRoutine || kind != kindProse && kind != kindCapitals)
}

// comparison holds a document and its examples.
type comparison struct {
	wording
	page        *page
	examples    []wording
	isPrinted   map[hash]bool     // the keys of the document's phrases
	pairs       map[hash]bool     // of all text of the document
	printed     frequencies       // of all text of the examples
	around      frequencies       // of the text around their values
	largest     map[hash]typeSize // by word
	usualHeight int               // of the document's lines
	valueTexts  map[string]bool   // the squashed tokens of the document's single values
	valueCells  map[*cell]bool    // of those tokens
	valueLines  map[*line]bool    // of all values, including tables
	variations  map[gap]*variation
	sizes       map[gap]int // the number of the document's new words
}

// newComparison prepares the comparison of the document with near, which must not be empty.
func (r *reader) newComparison(near []*neighbour) *comparison {
	c := &comparison{
		page: r.page, largest: map[hash]typeSize{}, valueCells: map[*cell]bool{}, valueLines: map[*line]bool{},
		valueTexts: map[string]bool{}, variations: map[gap]*variation{}, sizes: map[gap]int{}, isPrinted: map[hash]bool{},
	}
	c.phrases, c.pairs = splitPhrases(r.page, r.valueTokens()), pairsOf(r.page.tokens)
	c.usualHeight = slices.MinFunc(r.page.lines, func(a, b *line) int { return a.height - b.height }).height
	for _, f := range r.findings {
		for _, t := range f.tokens {
			c.valueTexts[t.squashed], c.valueCells[t.cell] = true, true
		}
		for _, v := range append(slices.Concat(f.rows...), f.result) {
			for _, t := range v.tokens {
				c.valueLines[t.line()] = true
			}
		}
	}
	for _, n := range near {
		values, lacking := n.valueTokens(r.docType, r.findings)
		c.addExample(n, values, lacking)
	}
	for _, p := range c.phrases {
		c.isPrinted[p.key] = true
	}
	for _, w := range append([]wording{c.wording}, c.examples...) {
		for _, p := range w.phrases {
			p.isFixed = p.key != 0 && c.around.phrases[p.key] == len(near)
		}
		markEntries(w.phrases)
		nameGaps(w.phrases, func(p *phrase) bool { return p.isFixed && c.isPrinted[p.key] && !c.isData(p) })
	}
	for _, e := range c.examples {
		c.addVariation(e)
	}
	for _, p := range c.phrases {
		words := c.findNewWords(p)
		for _, name := range p.gaps {
			c.sizes[gap{name, p.kindOf(words)}] += len(words)
		}
	}
	return c
}

// addExample adds n. The text of a value that the document seems to lack is not known text, so that it is noticed.
func (c *comparison) addExample(n *neighbour, values, lacking map[*token]bool) {
	e := wording{n, splitPhrases(n.page, values)}
	printed := slices.Concat(e.phrases, splitPhrases(n.page, lacking))
	c.around.add(e.phrases, filter(n.page.tokens, func(t *token) bool { return !values[t] }))
	c.printed.add(printed, filter(n.page.tokens, func(t *token) bool { return !lacking[t] }))
	for _, t := range filter(n.page.tokens, (*token).isWord) {
		c.largest[t.key] = c.largest[t.key].union(sizeOf(t))
	}
	c.examples = append(c.examples, e)
}

func (c *comparison) isData(p *phrase) bool {
	return p.key == 0 || p.isInRow || p.isEntry && c.around.phrases[p.key] <= maxCoincidence
}

func (c *comparison) addVariation(e wording) {
	texts, sizes := map[gap]hash{}, map[gap]int{}
	for _, p := range e.phrases {
		words, own := c.findRareWords(p, len(c.examples)), c.findRareWords(p, 2)
		if c.isData(p) {
			words, own = p.words, p.words
		}
		var kinds []textKind
		if slices.ContainsFunc(p.tokens, (*token).isAmount) {
			kinds = append(kinds, kindNumber)
		}
		if p.isLoneNumber() {
			kinds = append(kinds, kindLoneNumber)
		}
		if kind := p.kindOf(words); kind == kindProse || kind == kindCapitals {
			kinds = append(kinds, kind, kindName)
		} else if kind != kindNumber {
			kinds = append(kinds, kind)
		}
		for _, kind := range kinds {
			for _, name := range p.gaps {
				g := gap{name, kind}
				if c.variations[g] == nil {
					c.variations[g] = new(variation)
				}
				texts[g], sizes[g] = texts[g].mix(p.key), sizes[g]+len(own)
				v := c.variations[g]
				v.size, v.largest = max(v.size, sizes[g]), v.largest.union(sizeOf(p.tokens...))
				v.isData = v.isData || c.isData(p) || kind == kindNumber
			}
		}
	}
	for g, text := range texts {
		c.variations[g].texts.add(text, 1)
		c.variations[g].novel += bit(sizes[g] > 0)
	}
}

// findRareWords returns the words of p that fewer than n examples print in their size, and in this phrase or beside
// the same word.
func (c *comparison) findRareWords(p *phrase, n int) (rare []*token) {
	for i, t := range p.words {
		isFragment := len(p.words) == 1 && (t.isLowerCase() || len(p.tokens) < len(t.cell.tokens) && !p.isEntry)
		isCommon := c.printed.phrases[p.key] >= n || (i > 0 || isFragment) && c.printed.pairs[p.pairAt(i)] >= n ||
			i+1 < len(p.words) && c.printed.pairs[p.pairAt(i+1)] >= n
		if !isCommon || !t.isScanned() && sizeOf(t).exceeds(c.largest[t.key]) {
			rare = append(rare, t)
		}
	}
	return rare
}

// findNewWords returns the words of the document's phrase p that no example prints, and that repeat no value.
func (c *comparison) findNewWords(p *phrase) []*token {
	return filter(c.findRareWords(p, 1), func(t *token) bool { return !c.valueTexts[t.squashed] && !c.isMisread(t) })
}

// explains reports whether the examples differ from each other in the place of p, by text of the same kind as the new
// words, and of a similar length and type size.
func (c *comparison) explains(p *phrase, words []*token) bool {
	const factor, slack = 3, 2
	kind, old := p.kindOf(words), filter(p.words, func(t *token) bool { return !slices.Contains(words, t) })
	extendsFixed := len(old) > 1 && c.around.phrases[keyOf(old)] == len(c.examples)
	if !c.isData(p) && extendsFixed || kind == kindProse && c.isOnFurtherPage(p.line()) {
		return false
	}
	if kind == kindNumber && c.isStray(p) {
		kind = kindLoneNumber
	}
	return slices.ContainsFunc(p.gaps, func(name hash) bool {
		v, names := c.variations[gap{name, kind}], c.variations[gap{name, kindName}]
		if v == nil && kind == kindProse && p.isEntry && names != nil && len(p.words) <= names.size+1 {
			v = names // one more word does not make a sentence of an entry
		}
		return v != nil && v.expectsNew(kind) && (kind == kindNumber || !sizeOf(p.tokens...).exceeds(v.largest)) &&
			(kind == kindRow || c.sizes[gap{name, kind}] <= factor*v.size+slack)
	})
}

// isStray reports whether p is a number without a label, directly above or below a value.
func (c *comparison) isStray(p *phrase) bool {
	own := p.cell()
	return p.isLoneNumber() && !c.valueCells[own] && !p.tokens[0].isScanned() &&
		(c.valueCells[own.above] && own.line.isCloseTo(own.above.line) ||
			c.valueCells[own.below] && own.line.isCloseTo(own.below.line))
}

// findFilledBlank returns the text after the label p, if every example leaves that label blank and no value is there.
func (c *comparison) findFilledBlank(p *phrase) []*token {
	rest := p.textAfter()
	isFilled := func(o *phrase) bool { return o.key == p.key && len(o.textAfter()) > 0 }
	if !p.isFixed || !last(p.tokens).endsLabel() || len(rest) == 0 || c.valueCells[rest[0].cell] ||
		slices.ContainsFunc(c.examples, func(e wording) bool { return slices.ContainsFunc(e.phrases, isFilled) }) {
		return nil
	}
	return rest
}

func (c *comparison) isOnFurtherPage(l *line) bool {
	return !slices.ContainsFunc(c.examples, func(e wording) bool { return l.page < e.Pages })
}

// isGone reports whether the document lacks wording that every example has in common with the example's phrase p. A
// phrase that is mostly varying text shares words with the others only by chance.
func (c *comparison) isGone(p *phrase) bool {
	fixed, gone := 0, 0
	for i, t := range p.words {
		if pair := p.pairAt(i); c.around.pairs[pair] == len(c.examples) {
			fixed++
			isUnit := len(p.words) == 1 && len(t.text) <= maxSymbol && c.page.vocabulary[t.key] // may touch its number
			gone += bit(!c.pairs[pair] && !isUnit && !((t.isScanned() || c.isScan()) && c.page.hasSimilarWord(t)))
		}
	}
	return gone > 0 && !c.isData(p) && (p.isFixed || fixed > 1 && 3*fixed >= 2*len(p.words))
}

func (c *comparison) isScan() bool { return c.page.tokens[len(c.page.tokens)/2].isScanned() }

// isNewWord reports whether t is a word that no example has.
func (c *comparison) isNewWord(t *token) bool {
	return t.isWord() && !slices.ContainsFunc(c.examples, func(e wording) bool { return e.page.vocabulary[t.key] })
}

// isMisread reports whether t is probably noise, or OCR's reading of a word of the nearest examples.
func (c *comparison) isMisread(t *token) bool {
	return t.isScanned() &&
		slices.ContainsFunc(firstN(c.examples, minSupport), func(e wording) bool { return e.page.hasSimilarWord(t) })
}

// hasSimilarWord reports whether OCR may have read t for a word of p, or the reverse. OCR also joins and divides words,
// and makes short ones up.
func (p *page) hasSimilarWord(t *token) bool {
	if len(t.squashed) < maxSymbol || p.vocabulary[t.key] || strings.Contains(p.letters(), t.squashed) {
		return true
	}
	limit := 1 + len(t.squashed)/6
	for known := range p.byText {
		if value.Distance(t.squashed, known, limit) <= limit {
			return true
		}
	}
	return false
}

// valueTokens returns the words of the values of n with the lines of its tables, and the tokens of those values that
// the document seems to lack. Numbers stay in their phrases, because other numbers may equal a value by chance.
func (n *neighbour) valueTokens(t doc.Type, findings map[string]*finding) (values, lacking map[*token]bool) {
	values, lacking = map[*token]bool{}, map[*token]bool{}
	for _, spec := range t.Fields {
		s, f := n.samples[spec.Name], findings[spec.Name]
		var own []*token
		isLacking := f.isAssumed && !f.hasValue()
		switch {
		case s == nil || s.isAbsent():
		case len(f.lines) > 0 || spec.Type == doc.Table && !f.hasValue():
			for l := range s.table().isUsed {
				own = append(own, l.tokens...)
			}
		default:
			for _, p := range s.places {
				own = append(own, filter(p.tokens, func(t *token) bool { return isLacking || t.isWording() })...)
			}
		}
		if mark(values, own); isLacking {
			mark(lacking, own)
		}
	}
	return values, lacking
}

// valueTokens returns the words of the document's values wherever it repeats them, and the lines of its tables.
func (r *reader) valueTokens() map[*token]bool {
	values, rows := map[*token]bool{}, map[*line]bool{}
	isSame := func(a, b *token) bool { return a.squashed == b.squashed }
	for _, f := range r.findings {
		for _, v := range append(slices.Concat(f.rows...), f.result) {
			mark(values, filter(v.tokens, (*token).isWording))
			for _, t := range v.tokens {
				if len(f.lines) > 0 && !rows[t.line()] {
					rows[t.line()] = true
					mark(values, t.line().tokens)
				}
			}
		}
		if len(f.tokens) == 0 {
			continue
		}
		for _, t := range r.page.byText[f.tokens[0].squashed] {
			if run := firstN(r.page.tokens[t.index:], len(f.tokens)); slices.EqualFunc(run, f.tokens, isSame) {
				mark(values, filter(run, (*token).isWording))
			}
		}
	}
	return values
}

func mark(set map[*token]bool, tokens []*token) {
	for _, t := range tokens {
		set[t] = true
	}
}

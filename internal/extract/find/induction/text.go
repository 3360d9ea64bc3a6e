package induction

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/read/ocr/ticks"
)

// This file compares the text that is no value with that of the examples. New text may hold a value that has been absent
// so far, or change the meaning of one.

// piece is a run of words within a cell that belong to no value. A label ends a piece.
type piece struct {
	rect
	Text  hash      `json:"text"`
	Flags pieceFlag `json:"flags,omitempty"`
}

type pieceFlag uint8

const (
	beginsPhrase pieceFlag = 1 << iota // its digest is among page.labels
	hasWords
	hasNumbers
	isFixed // a label, a ticked box or a stamp, which is never taken for varying text
	isSpare // one of several places of a value, so it may be no value
	isLong
	hasAmount    // see token.isAmount
	hasDeduction // see token.isDeduction
)

// isZero reports whether p has numbers, and all of them are zero.
func (p piece) isZero() bool { return p.Flags&(hasNumbers|hasAmount) == hasNumbers }

func (p piece) beginsNear(x0 int) bool { return value.Abs(p.X0-x0) <= maxPhraseShift }

func (p piece) has(flags pieceFlag) bool { return p.Flags&flags == flags }

// piecesOf returns the text of the tokens that are not used.
func (p *page) piecesOf(used []bool) (out []piece) {
	isOpen := false
	for i, t := range p.tokens {
		switch {
		case used[i] || t.cell.row.isPageHeader || t.Text == ticks.Off:
			isOpen = false
			continue
		case t.isTick():
			out, isOpen = append(out, piece{t.rect, nameOf(t).add(ticks.On), isFixed}), false
			continue
		case t == t.first:
			out = append(out, piece{t.rect, cellStart, beginsPhrase})
		case !isOpen:
			out = append(out, piece{t.rect, withinCell, 0})
		case t.key == numberKey && p.tokens[i-1].key == numberKey:
			out[len(out)-1].X1 = t.X1
			out[len(out)-1].Flags |= numberFlags(t)
			continue
		}
		last := &out[len(out)-1]
		last.Text, last.X1, isOpen = last.Text.add(t.key), t.X1, !t.endsLabel()
		last.Flags |= numberFlags(t)
		const maxPlaceholderWidth = 250
		for flag, has := range map[pieceFlag]bool{
			hasWords: t.isWord(), hasNumbers: t.key == numberKey, isFixed: t.endsLabel(), isLong: last.X1-last.X0 > maxPlaceholderWidth,
		} {
			if has {
				last.Flags |= flag
			}
		}
	}
	for _, source := range p.pages {
		for _, overlay := range source.Overlays {
			words := strings.FieldsFunc(overlay, func(r rune) bool { return isSign(r) || value.IsDigit(r) })
			out = append(out, piece{Text: keyOf(strings.Join(words, " ")), Flags: isFixed})
		}
	}
	return out
}

// numberFlags returns the flags that the digits of t give its piece.
func numberFlags(t *token) pieceFlag {
	switch {
	case t.isDeduction():
		return hasAmount | hasDeduction
	case t.isAmount():
		return hasAmount
	}
	return 0
}

// describeText returns the text of an example. possible marks the tokens that may belong to a value, and certain those
// that do.
func (p *page) describeText(possible, certain []bool) []piece {
	out := p.piecesOf(possible)
	known := map[piece]bool{}
	for _, x := range out {
		known[x] = true
	}
	for _, x := range p.piecesOf(certain) {
		if !known[x] {
			x.Flags |= isSpare
			out = append(out, x)
		}
	}
	sortPieces(out)
	return out
}

func sortPieces(pieces []piece) {
	slices.SortStableFunc(pieces, func(a, b piece) int {
		if a.Y != b.Y {
			return a.Y - b.Y
		}
		return a.X0 - b.X0
	})
}

// Limits on the phrases that a document must share with an example of its layout.
const (
	minSharedPhrases  = 3
	manySharedPhrases = 12 // then a third suffices, because the rest may be a table that is not read
	maxPhraseShift    = 30
)

// resembles reports whether the document has the layout of e.
func (p *page) resembles(e *Example) bool {
	return e.isFoundIn(func(x piece) bool {
		return slices.ContainsFunc(p.labels[x.Text], func(t *token) bool { return x.beginsNear(t.first.X0) })
	})
}

// isFoundIn reports whether another document has the layout of e. hasPhrase reports whether it has a phrase in the same column.
func (e *Example) isFoundIn(hasPhrase func(piece) bool) bool {
	all, shared := 0, 0
	for _, x := range e.Text {
		if !x.has(beginsPhrase|hasWords) || x.has(isSpare) {
			continue
		}
		if all++; hasPhrase(x) {
			shared++
		}
	}
	return shared >= minSharedPhrases && 2*shared > all || shared >= manySharedPhrases && 3*shared > all
}

// outline is the text of the examples of a layout.
type outline struct {
	constant map[hash]piece     // the phrases that every example has equally often
	most     map[hash]int       // how often a text occurs in one example
	zeros    map[hash]int       // how often every example has a text with nothing but zeros as its numbers
	sections []map[hash][]piece // by example: the other pieces, by the constant phrase that they follow
	// deductions is the greatest number of negative amounts in one example. A further one, such as an advance payment, may
	// separate two amounts that were equal so far, such as the total and the amount due.
	deductions int
}

func newOutline(examples []*Example) *outline {
	o := &outline{constant: map[hash]piece{}, most: map[hash]int{}}
	counts := make([]map[hash]int, len(examples))
	for i, e := range examples {
		all := map[hash]int{}
		counts[i] = map[hash]int{}
		for _, x := range e.Text {
			all[x.Text]++
			if o.most[x.Text] = max(o.most[x.Text], all[x.Text]); !x.has(isSpare) {
				counts[i][x.Text]++
			}
		}
	}
	for _, x := range examples[0].Text {
		differs := func(other map[hash]int) bool { return other[x.Text] != counts[0][x.Text] }
		if x.has(hasWords) && !x.has(isSpare) && !slices.ContainsFunc(counts, differs) {
			o.constant[x.Text] = x
		}
	}
	o.zeros = countZeros(examples[0].Text)
	for _, e := range examples {
		o.sections = append(o.sections, o.divide(e.Text))
		o.deductions = max(o.deductions, countDeductions(e.Text))
		own := countZeros(e.Text)
		for text, n := range o.zeros {
			o.zeros[text] = min(n, own[text])
		}
	}
	return o
}

func countZeros(pieces []piece) map[hash]int {
	counts := map[hash]int{}
	for _, x := range pieces {
		if x.isZero() && !x.has(isSpare) {
			counts[x.Text]++
		}
	}
	return counts
}

func countDeductions(pieces []piece) (n int) {
	for _, x := range pieces {
		if x.has(hasDeduction) {
			n++
		}
	}
	return n
}

// divide groups the pieces that are not constant by the constant phrase that they follow.
func (o *outline) divide(pieces []piece) map[hash][]piece {
	sections, seen := map[hash][]piece{}, map[hash]int{}
	var current hash
	for _, x := range pieces {
		seen[x.Text]++
		if _, ok := o.constant[x.Text]; ok && seen[x.Text] <= o.most[x.Text] {
			current = x.Text
		} else {
			sections[current] = append(sections[current], x)
		}
	}
	return sections
}

// hasChanged reports whether the document lacks a constant phrase, or has text that the examples do not explain. used
// marks its values. If a field has never had a value, a zero or two texts in one place may be its placeholders.
func (o *outline) hasChanged(p *page, used []bool, hasAbsent bool) bool {
	pieces, counts, minVariants := p.piecesOf(used), map[hash]int{}, minExamples
	if countDeductions(pieces) > o.deductions {
		return true
	}
	if sortPieces(pieces); hasAbsent {
		minVariants++
		zeros := countZeros(pieces)
		for text, n := range o.zeros {
			if zeros[text] < n {
				return true
			}
		}
	}
	for _, x := range pieces {
		counts[x.Text]++
	}
	for text := range o.constant {
		if counts[text] == 0 && len(p.labels[text]) == 0 {
			return true
		}
	}
	for section, own := range o.divide(pieces) {
		if len(own) > maxPieces {
			return true
		}
		for _, x := range own {
			isKnown := x.Flags&(hasWords|isFixed) != 0 && counts[x.Text] <= o.most[x.Text]
			if !isKnown && !o.fitsPlace(section, x, len(alignedWith(x, own)), minVariants) {
				return true
			}
		}
	}
	return false
}

func alignedWith(x piece, pieces []piece) []piece {
	return slices.DeleteFunc(slices.Clone(pieces), func(o piece) bool { return !o.isAligned(x.rect) })
}

// fitsPlace reports whether the examples have the text of x, or varying text, in its section and column. The document has
// count pieces there. A place counts as varying once the examples have minVariants different texts there.
func (o *outline) fitsPlace(section hash, x piece, count, minVariants int) bool {
	texts, sizes, filled, most := map[hash]bool{}, map[int]bool{}, 0, 0
	for _, sections := range o.sections {
		there := alignedWith(x, sections[section])
		for _, other := range there {
			texts[other.Text] = true
		}
		if len(there) > 0 {
			sizes[len(there)], filled, most = true, filled+1, max(most, len(there))
		}
	}
	isVarying := filled >= minExamples && len(texts) >= minVariants && len(texts) > most && !x.has(isFixed)
	return (texts[x.Text] || isVarying) && (count <= most || len(sizes) > 1)
}

// findPiece returns the nth piece of e with the given text.
func (e *Example) findPiece(text hash, nth int) (piece, bool) {
	for _, x := range e.Text {
		if x.Text == text {
			if nth--; nth < 0 {
				return x, true
			}
		}
	}
	return piece{}, false
}

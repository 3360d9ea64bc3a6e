package pdfium

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// PDFium reverses some parts of a right-to-left line and not others, depending on how the generator drew them, and it
// separates the diacritics of Thai from their letters. The words of a page with such shaped text are therefore rebuilt
// from the positions of the glyphs, with their characters from left to right.

const (
	markReach   = 24   // how many characters before and after a diacritic are searched for its letter
	arabicGap   = 0.11 // replaces wordGap, because Arabic fonts have narrow spaces
	sideBearing = 0.06 // × font size: assumed space after the ink of a span, whose advance PDFium does not return
)

// isShapedLetter reports whether c is a letter of the blocks from Hebrew to Myanmar, of Khmer, or a presentation form.
func isShapedLetter(c rune) bool {
	return c >= 0x590 && (c < 0x10a0 || c >= 0x1780 && c < 0x1800 || c >= 0xfb1d && c < 0xff00) && unicode.IsLetter(c)
}

func isRightToLeft(c rune) bool { return isShapedLetter(c) && (c < 0x900 || c >= 0xfb1d) }

// Thai fonts draw the vowel sara am as a nikhahit and a sara aa. Generators often map only one of the two glyphs.
const saraAa, saraAm, nikhahit = '\u0e32', '\u0e33', '\u0e4d'

// thaiVariants are the characters for which Thai fonts have shifted glyphs in the private use area, from U+F700 on.
var thaiVariants = []rune("\u0e10\u0e34\u0e35\u0e36\u0e37\u0e48\u0e49\u0e4a\u0e4b\u0e4c\u0e48\u0e49\u0e4a\u0e4b\u0e4c\u0e0d" +
	"\u0e31\u0e4d\u0e47\u0e48\u0e49\u0e4a\u0e4b\u0e4c\u0e38\u0e39\u0e3a")

// ligatures returns the expansions of the Arabic presentation forms that have several letters.
var ligatures = sync.OnceValue(func() map[string]bool {
	all := map[string]bool{}
	for c := rune(0xfc00); c <= 0xfefc; c++ {
		if text := norm.NFKC.String(string(c)); isRightToLeft(c) && utf8.RuneCountInString(text) > 1 {
			all[text] = true
		}
	}
	return all
})

// orderLigature orders the characters of a glyph from left to right. PDFium has done so if the font maps the glyph to
// several characters, but it expands a presentation form in logical order.
func orderLigature(cluster []rune) {
	if ligatures()[string(cluster)] {
		if slices.Reverse(cluster); ligatures()[string(cluster)] {
			slices.Reverse(cluster)
		}
	}
}

// readShaped reads the words of a page that has shaped text.
func (r *textReader) readShaped(ctx context.Context, chars []rune) error {
	if err := r.findSpans(ctx); err != nil {
		return err
	}
	isThai := slices.ContainsFunc(chars, func(c rune) bool { return unicode.Is(unicode.Thai, c) })
	var glyphs []positionedChar
	for i, c := range chars {
		if i%512 == 0 && ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if k := int(c - 0xf700); isThai && k >= 0 && k < len(thaiVariants) {
			c = thaiVariants[k]
		}
		g, ok, err := r.readGlyph(uint64(i), c)
		if err != nil {
			return err
		}
		if ok {
			glyphs = r.addGlyph(glyphs, g)
		}
	}
	for i, g := range glyphs {
		if g.isLigature {
			orderLigature(g.cluster)
			glyphs[i].cluster = slices.DeleteFunc(g.cluster, isBlank) // the expansion of a diacritic starts with a space
		}
	}
	r.addShapedWords(attachMarks(glyphs))
	return nil
}

// addShapedWords groups glyphs into words, and adds the words.
func (r *textReader) addShapedWords(glyphs []positionedChar) {
	layers := map[[2]uint8][]positionedChar{} // hidden text must not become part of visible words
	for _, g := range glyphs {
		key := [2]uint8{uint8(g.style.Hidden), g.style.Luma / 64}
		layers[key] = append(layers[key], g)
	}
	for _, key := range slices.SortedFunc(maps.Keys(layers), func(a, b [2]uint8) int { return cmp.Or(cmp.Compare(a[0], b[0]), cmp.Compare(a[1], b[1])) }) {
		for _, run := range groupIntoWords(layers[key]) {
			completeSaraAm(run)
			r.addRun(run)
		}
	}
}

// readGlyph is like readChar, for shaped text.
func (r *textReader) readGlyph(i uint64, c rune) (g positionedChar, ok bool, err error) {
	if generated, err := r.in.quick("FPDFText_IsGenerated", r.page, i); err != nil || int32(generated) == 1 {
		return g, false, err
	}
	if g, ok, err = r.readChar(i, c); !ok {
		return g, false, err
	}
	g.style.Visual, g.style.Broken = true, 0
	if g.unmapped, err = r.isUnmapped(i); err == nil && c == ' ' && r.spans[r.object] == nil {
		err = r.blank(i)
	}
	if isFloating := g.style.Angle == 0 && (g.box.Y1 < g.base-0.45*g.size || g.box.Y0 > g.base); isFloating && g.unmapped {
		g.char = unknownMark
	} else if isFloating && c == saraAm {
		g.char = nikhahit
	}
	return g, true, err
}

// unknownMark stands for a diacritic without a mapping. Its generator gave the cluster's text to another glyph.
const unknownMark = '\u034f'

// completeSaraAm restores the unmapped half of each sara am in a word, and removes other unknown marks.
func completeSaraAm(word []positionedChar) {
	for i := range word {
		g := &word[i]
		if i > 0 && g.unmapped && slices.Contains(word[i-1].cluster, nikhahit) {
			g.char, g.unmapped = saraAa, false
		}
		if slices.Contains(g.cluster, unknownMark) {
			g.cluster = slices.DeleteFunc(g.cluster, func(c rune) bool { return c == unknownMark })
			if i+1 < len(word) && word[i+1].char == saraAa {
				g.cluster = append(g.cluster, nikhahit)
			}
		}
	}
}

// addGlyph appends g to glyphs, unless g is a further character of the previous glyph or of a span.
func (r *textReader) addGlyph(glyphs []positionedChar, g positionedChar) []positionedChar {
	if s := r.spans[r.object]; s != nil {
		if s.used {
			return glyphs
		}
		s.used, g.box, g.unmapped = true, s.box, false
		g.setPosition(s.box, s.x, s.y)
		g.from, g.to = min(g.from, g.origin), g.to+sideBearing*g.size
		return appendSpan(glyphs, g, s.text)
	}
	if n := len(glyphs) - 1; n >= 0 && glyphs[n].box == g.box && glyphs[n].origin == g.origin && glyphs[n].order == g.order {
		last := &glyphs[n]
		last.cluster = append(last.runes(), g.char)
		last.isLigature = true
		return glyphs
	}
	g.from = g.origin // the ink may reach into the space before the glyph
	if unicode.Is(unicode.Arabic, g.char) && unicode.IsLetter(g.char) {
		g.to -= (wordGap - arabicGap) * g.size
	}
	return append(glyphs, g)
}

// appendSpan appends the glyph g of a span with its text, which is in logical order. A span of several words is
// divided evenly.
func appendSpan(glyphs []positionedChar, g positionedChar, text []rune) []positionedChar {
	text = slices.Clone(text)
	if slices.ContainsFunc(text, isRightToLeft) {
		reverseRightToLeft(text)
	}
	if g.char = text[0]; g.style.Angle != 0 || !slices.Contains(text, ' ') {
		g.cluster = text
		return append(glyphs, g)
	}
	left, width := g.box.X0, g.box.W()/float64(len(text))
	for i, c := range text {
		g.char, g.from, g.to = c, left+float64(i)*width, left+float64(i+1)*width
		g.box.X0, g.box.X1 = g.from, g.to
		glyphs = append(glyphs, g)
	}
	return glyphs
}

// reverseRightToLeft reverses text, except for its numbers and Latin runs.
func reverseRightToLeft(text []rune) {
	slices.Reverse(text)
	first, last := -1, -1
	for i := 0; i <= len(text); i++ {
		switch {
		case i == len(text) || isRightToLeft(text[i]):
			if first >= 0 {
				slices.Reverse(text[first : last+1])
			}
			first = -1
		case unicode.IsLetter(text[i]) || unicode.IsDigit(text[i]):
			if last = i; first < 0 {
				first = i
			}
		}
	}
}

// attachMarks makes each diacritic part of the nearest letter's cluster, and removes direction marks.
func attachMarks(glyphs []positionedChar) []positionedChar {
	isMark := func(g positionedChar) bool {
		return !slices.ContainsFunc(g.runes(), func(c rune) bool { return !unicode.Is(unicode.Mn, c) })
	}
	for i, mark := range glyphs {
		if !isMark(mark) {
			continue
		}
		var letter *positionedChar
		least := mark.size
		for k := max(0, i-markReach); k < min(len(glyphs), i+markReach); k++ {
			g := &glyphs[k]
			dx, dy := (g.box.X0+g.box.X1-mark.box.X0-mark.box.X1)/2, (g.box.Y0+g.box.Y1-mark.box.Y0-mark.box.Y1)/2
			if mark.style.Angle%180 != 0 {
				dx, dy = dy, dx
			}
			if math.Abs(dx) < least && math.Abs(dy) < 1.2*mark.size && slices.ContainsFunc(g.runes(), unicode.IsLetter) && g.style.Hidden == mark.style.Hidden {
				letter, least = g, math.Abs(dx)
			}
		}
		switch {
		case letter == nil:
			continue
		case slices.ContainsFunc(letter.runes(), isRightToLeft):
			letter.cluster = slices.Concat(mark.runes(), letter.runes())
		default:
			letter.cluster = slices.Concat(letter.runes(), mark.runes())
			if unicode.Is(unicode.Thai, letter.char) && !slices.ContainsFunc(letter.cluster[1:], unicode.IsLetter) {
				slices.Sort(letter.cluster[1:]) // vowels precede tone marks
			}
		}
		letter.box = letter.box.Union(mark.box)
	}
	return slices.DeleteFunc(glyphs, func(g positionedChar) bool {
		return isMark(g) || strings.TrimFunc(string(g.runes()), isDirectionMark) == ""
	})
}

func isDirectionMark(c rune) bool { return unicode.Is(unicode.Bidi_Control, c) }

package pdfium

import (
	"cmp"
	"context"
	"math"
	"slices"
	"unicode"
)

// Some programs draw glyphs in arbitrary order, or draw each glyph two or three times with a small offset to
// simulate bold. PDFium returns them in drawing order, so for such pages the words are rebuilt from the glyphs'
// positions.

const (
	minWordsForScramble = 20   // with fewer words, single characters are no evidence
	overprintTolerance  = 0.15 // × font size: largest offset of a redrawn glyph
	wordGap             = 0.15 // × font size: largest gap within a word
	baselineTolerance   = 0.35 // × font size: largest baseline difference in a line
)

// positionedChar is one character on a PDF page, with its position. Positions are relative to the writing
// direction, so that rotated text can be grouped into words in the same way as horizontal text.
type positionedChar struct {
	char       rune
	cluster    []rune // all characters of the glyph, from left to right; may be nil if char is the only one
	unmapped   bool
	isLigature bool    // cluster is in the order in which PDFium returned it
	origin     float64 // in the writing direction
	from, to   float64 // where the character starts and ends, in the writing direction
	base       float64 // position of the baseline, at right angles to the writing direction
	// size is the font size.
	size  float64
	box   Rect // ink bounds on the page
	style Word // drawing style
	order int  // drawing order among the page's objects
	// line is the number of the text line that the character was assigned to.
	line int
}

func (c positionedChar) runes() []rune {
	if len(c.cluster) == 0 {
		return []rune{c.char}
	}
	return c.cluster
}

// sortKey returns the position by which c is ordered in its line. Shaped glyphs overlap, and may share their origin.
func (c positionedChar) sortKey() float64 {
	if !c.style.Visual {
		return c.from
	}
	c.setPosition(c.box, 0, 0)
	return (c.from + c.to) / 2
}

// setPosition sets the position of c from the box that it occupies and its origin x, y on the page.
func (c *positionedChar) setPosition(box Rect, x, y float64) {
	c.style.Baseline = y
	switch c.style.Angle {
	case 90:
		c.from, c.to, c.origin, c.base = box.Y0, box.Y1, y, -x
	case 180:
		c.from, c.to, c.origin, c.base = -box.X1, -box.X0, -x, -y
	case 270:
		c.from, c.to, c.origin, c.base = -box.Y1, -box.Y0, -y, x
	default:
		c.from, c.to, c.origin, c.base = box.X0, box.X1, x, y
	}
}

// looksScrambled reports whether words show signs of out-of-order or repeated drawing: mostly single characters,
// identical words on top of each other, or words with every character doubled.
func looksScrambled(words []Word) bool {
	single, doubled := 0, 0
	byText := map[string][]Word{}
	for _, w := range words {
		runes := []rune(w.Text)
		if len(runes) == 1 && (unicode.IsLetter(runes[0]) || unicode.IsDigit(runes[0])) {
			single++
		}
		if hasDoubledChars(runes) {
			doubled++
		}
		for _, o := range byText[w.Text] {
			if near := overprintTolerance * math.Max(w.Size, 1); math.Abs(o.Box.X0-w.Box.X0) <= near && math.Abs(o.Box.Y0-w.Box.Y0) <= near {
				return true
			}
		}
		if len(byText[w.Text]) < 50 {
			byText[w.Text] = append(byText[w.Text], w)
		}
	}
	return len(words) >= minWordsForScramble && 2*single > len(words) || doubled > 2
}

// hasDoubledChars reports whether word has at least six characters and each is doubled, as in "TToottaall".
func hasDoubledChars(word []rune) bool {
	if len(word) < 6 || len(word)%2 == 1 {
		return false
	}
	for i := 0; i < len(word); i += 2 {
		if word[i] != word[i+1] {
			return false
		}
	}
	return word[0] != word[2]
}

// rebuildWords discards the words read so far from a PDF page and assembles new words from the positions of the
// individual characters. chars holds all characters of the page, in PDFium's order.
func (r *textReader) rebuildWords(ctx context.Context, chars []rune) error {
	positioned := make([]positionedChar, 0, len(chars))
	r.object = 0
	for i, c := range chars {
		if i%512 == 0 && ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if isBlank(c) {
			continue
		}
		l, ok, err := r.readChar(uint64(i), c)
		if err != nil {
			return err
		}
		if ok {
			positioned = append(positioned, l)
		}
	}
	r.words = r.words[:0]
	for _, run := range groupIntoWords(positioned) {
		r.addRun(run)
	}
	return nil
}

// addRun adds the word that consists of the characters of run.
func (r *textReader) addRun(run []positionedChar) {
	w := run[0].style
	text, chars := make([]rune, 0, len(run)), make([]Char, 0, len(run))
	missing := w.Broken > 0
	w.Broken, w.Box = 0, Rect{}
	for _, l := range run {
		w.Box = w.Box.Union(l.box)
		for _, c := range l.runes() {
			c, bad := meaning(c)
			if bad || missing || l.unmapped && w.Visual {
				w.Broken++
			}
			w.Garbled = w.Garbled || bad || missing || l.unmapped
			text, chars = append(text, c), append(chars, newChar(l.style, l.box))
		}
		if l.char >= '0' && l.char <= '9' && len(l.cluster) <= 1 && w.Angle == 0 {
			w.Digits = append(w.Digits, Digit{l.char, l.box})
		}
	}
	w.Text = string(text)
	w.setChars(text, chars)
	r.place(&w, run[0].order)
	r.words = append(r.words, w)
}

// readChar returns the position and drawing style of one character of a PDF page. i is the character's index in
// the page's text, and c is the character itself. ok is false if the character occupies no space on the page.
func (r *textReader) readChar(i uint64, c rune) (l positionedChar, ok bool, err error) {
	in := r.in
	obj, err := in.quick("FPDFText_GetTextObject", r.page, i)
	if err != nil || uint32(obj) == 0 { // a character that PDFium generated
		return l, false, err
	}
	if uint32(obj) != r.object {
		if err := r.paint(i, obj); err != nil {
			return l, false, err
		}
		r.object = uint32(obj)
	}
	got, err := in.quick("FPDFText_GetCharBox", r.page, i, in.out(0, 8), in.out(1, 8), in.out(2, 8), in.out(3, 8))
	if err != nil || got == 0 {
		return l, false, err
	}
	l = positionedChar{char: c, unmapped: r.unmapped[int(i)], style: r.style, size: math.Max(r.style.Size, 1), order: r.s.order[uint32(obj)]}
	l.box = r.g.rect(in.float64At(0), in.float64At(2), in.float64At(1), in.float64At(3))
	if got, err = in.quick("FPDFText_GetLooseCharBox", r.page, i, in.out(0, 4)); err != nil {
		return l, false, err
	}
	looseBox := l.box
	if got != 0 { // left, top, right, bottom
		looseBox = r.g.rect(in.float32At(0), in.float32At(3), in.float32At(2), in.float32At(1))
	}
	if _, err = in.quick("FPDFText_GetCharOrigin", r.page, i, in.out(0, 8), in.out(1, 8)); err != nil {
		return l, false, err
	}
	x, y := r.g.point(in.float64At(0), in.float64At(1))
	l.setPosition(looseBox, x, y)
	return l, true, nil
}

// groupIntoWords groups the characters of a PDF page into lines and then into words, by position. A character that
// is drawn several times at the same position is kept only once.
func groupIntoWords(chars []positionedChar) (words [][]positionedChar) {
	slices.SortStableFunc(chars, func(a, b positionedChar) int {
		return cmp.Or(cmp.Compare(a.style.Angle, b.style.Angle), cmp.Compare(a.base, b.base))
	})
	for i := range chars {
		l := &chars[i]
		l.line = i
		if i > 0 {
			if o := chars[i-1]; o.style.Angle == l.style.Angle && l.base-o.base <= baselineTolerance*math.Min(o.size, l.size) {
				l.line = o.line
			}
		}
	}
	slices.SortStableFunc(chars, func(a, b positionedChar) int {
		return cmp.Or(cmp.Compare(a.line, b.line), cmp.Compare(a.sortKey(), b.sortKey()))
	})
	var word []positionedChar
	spacing := findLetterSpacing(chars)
	for _, l := range chars {
		if isOverprint(word, l) {
			continue
		}
		blank := isBlank(l.char) && len(l.cluster) <= 1
		if n := len(word); n > 0 && (blank || word[n-1].line != l.line || l.from-word[n-1].to > (wordGap+spacing[l.run()])*math.Max(l.size, word[n-1].size)) {
			words, word = append(words, word), nil
		}
		if n := len(word); n > 0 && l.style.Visual { // a shaped glyph may lie within its neighbour
			l.to = max(l.to, word[n-1].to)
		}
		if !blank {
			word = append(word, l)
		}
	}
	if len(word) > 0 {
		words = append(words, word)
	}
	return words
}

// isOverprint reports whether char is a second copy of a character that is already in word, drawn at nearly the
// same position. Only the last four characters of word are compared.
func isOverprint(word []positionedChar, char positionedChar) bool {
	for k := len(word) - 1; k >= max(0, len(word)-4); k-- {
		o := word[k]
		isCopy := o.char == char.char && o.line == char.line && o.style.Hidden == char.style.Hidden
		if isCopy && math.Abs(o.from-char.from) <= overprintTolerance*char.size {
			return true
		}
	}
	return false
}

package decode

import (
	"image"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// This file removes from a text layer the characters and words that the rendered page does not show.

// keepVisible returns the words that the visible characters of words form. hidden is the number of words that are
// wholly or partly invisible.
func (v *view) keepVisible(words []PDFWord) (visible []PDFWord, hidden int) {
	parts := make([]PDFWord, 0, len(words))
	for _, w := range words {
		if isHidden := v.findHiddenChars(w); isHidden != nil {
			parts, hidden = append(parts, visibleParts(w, isHidden)...), hidden+1
		} else {
			parts = append(parts, w)
		}
	}
	visible = v.keepContrasting(parts)
	return joinNumbers(visible), hidden + len(parts) - len(visible)
}

// detailed returns the view with the highest resolution.
func (v *view) detailed() *view {
	if v.fine == nil {
		return v
	}
	return &view{img: v.fine, scale: 2 * v.scale}
}

// isNear reports whether two levels of brightness are too close for print on paper.
func isNear(a, b int) bool { return max(a-b, b-a) <= contrast }

// findHiddenChars reports for each character of w whether it is invisible. It returns nil if none is.
func (v *view) findHiddenChars(w PDFWord) (isHidden []bool) {
	if len(w.Chars) != utf8.RuneCountInString(w.Text) {
		return nil
	}
	v = v.detailed()
	darkest, lightest := 255, 0
	for _, c := range w.Chars {
		darkest, lightest = min(darkest, int(c.Luma)), max(lightest, int(c.Luma))
	}
	hasTwoColours := !isNear(darkest, lightest)
	for i, r := range []rune(w.Text) {
		c := w.Chars[i]
		hasGroundColour := hasTwoColours && v.hasGround(c.Box, c.Size, c.Luma)
		if c.Invisible || c.Tiny || hasGroundColour || !isThin(r, c) && v.isBlankAt(c) {
			if isHidden == nil {
				isHidden = make([]bool, len(w.Chars))
			}
			isHidden[i] = true
		}
	}
	if isHidden == nil {
		return nil
	}
	// A thin character is hidden with the hidden start or end of its word: the comma of a covered "1,".
	for i := 1; i < len(isHidden) && isHidden[i-1]; i++ {
		isHidden[i] = isHidden[i] || v.isBlankAt(w.Chars[i])
	}
	for i := len(isHidden) - 2; i >= 0 && isHidden[i+1]; i-- {
		isHidden[i] = isHidden[i] || v.isBlankAt(w.Chars[i])
	}
	return isHidden
}

// isThin reports whether the ink of the character r may lie outside its box, because glyphs are moved to whole pixels.
// A blank box then does not show that, for example, a decimal comma is hidden.
func isThin(r rune, c PDFChar) bool {
	const minWidth = 1.8 // points
	isBroad := unicode.In(r, unicode.L, unicode.Nd, unicode.Sc, unicode.Dash) || r == '(' || r == ')'
	return !isBroad || c.Box.X1-c.Box.X0 < minWidth
}

// hasGround reports whether the background around text of the given font size has the brightness luma.
func (v *view) hasGround(text PDFRect, size float64, luma uint8) bool {
	around := v.box(text, 1+int(min(size, stampSize)*v.scale/4))
	return !around.Empty() && isNear(v.ground(around), int(luma))
}

// isBlankAt reports whether the page shows only its background in the place of c, which is then covered, clipped away or
// of the background's colour.
func (v *view) isBlankAt(c PDFChar) bool {
	const (
		noise     = 3   // levels of brightness; a pale decimal point differs by more
		minExtent = 0.3 // points; a smaller box is not that of the ink
		solid     = 0.3 // × font size; a smaller character, such as a dash, may fill its box
	)
	inner, width, height := c.Box, c.Box.X1-c.Box.X0, c.Box.Y1-c.Box.Y0
	if min(width, height) < minExtent {
		return false
	}
	inner.X0, inner.X1 = inner.X0+width/5, inner.X1-width/5 // clear of the neighbours
	if min(width, height) < solid*c.Size {
		inner.Y0, inner.Y1 = inner.Y0-1, inner.Y1+1
	}
	b := v.box(inner, 0)
	if b.Empty() {
		return true
	}
	first := v.img.GrayAt(b.Min.X, b.Min.Y).Y
	for y := b.Min.Y; y < b.Max.Y; y++ {
		for _, g := range v.img.Pix[y*v.img.Stride:][b.Min.X:b.Max.X] {
			if max(g, first)-min(g, first) > noise {
				return false
			}
		}
	}
	return v.hasGround(c.Box, c.Size, first)
}

// distance returns the gap between two rectangles, which is negative if they overlap.
func distance(a, b PDFRect) float64 { return max(b.X0-a.X1, a.X0-b.X1, b.Y0-a.Y1, a.Y0-b.Y1) }

func union(a, b PDFRect) PDFRect {
	return PDFRect{min(a.X0, b.X0), min(a.Y0, b.Y0), max(a.X1, b.X1), max(a.Y1, b.Y1)}
}

// visibleParts returns the words that remain of w without its hidden characters. Hidden characters separate two words if
// they leave a gap.
func visibleParts(w PDFWord, isHidden []bool) (parts []PDFWord) {
	const minSpace, maxSideBearings = 0.3, 0.5 // × font size
	var texts [][]rune
	maxGap := math.Inf(1)
	for i, r := range []rune(w.Text) {
		c := w.Chars[i]
		if isHidden[i] {
			if maxGap = min(maxGap, maxSideBearings); !c.Tiny {
				maxGap = minSpace
			}
			continue
		}
		if len(parts) == 0 || distance(parts[len(parts)-1].Box, c.Box) > maxGap*c.Size {
			part := w
			part.Box, part.Baseline, part.Size, part.Luma = c.Box, c.Baseline, c.Size, c.Luma
			part.Chars, part.Digits, part.isTrimmed = nil, nil, true
			parts, texts = append(parts, part), append(texts, nil)
		}
		last := len(parts) - 1
		parts[last].Box, texts[last], maxGap = union(parts[last].Box, c.Box), append(texts[last], r), math.Inf(1)
		if r >= '0' && r <= '9' && len(w.Digits) > 0 {
			parts[last].Digits = append(parts[last].Digits, PDFDigit{r, c.Box})
		}
	}
	for i, text := range texts {
		parts[i].Text, parts[i].Broken = string(text), min(w.Broken, len(text))
	}
	return parts
}

// joinNumbers joins the adjacent parts of a number between which hidden text was drawn. It modifies words.
func joinNumbers(words []PDFWord) []PDFWord {
	const maxGap, maxLength, numeric = 0.25, 40, "0123456789.," // the gap is × font size
	out := words[:0]
	for _, w := range words {
		if len(out) > 0 {
			last := &out[len(out)-1]
			wasInterrupted := w.Order > last.Order+1 || w.isTrimmed || last.isTrimmed
			isAdjacent := w.Size == last.Size && w.Baseline == last.Baseline && math.Abs(w.Box.X0-last.Box.X1) < maxGap*w.Size
			isNumber := len(w.Digits) > 0 && len(last.Digits) > 0 && len(last.Text) < maxLength &&
				strings.TrimRight(last.Text, numeric) != last.Text && strings.TrimLeft(w.Text, numeric) != w.Text
			if wasInterrupted && isAdjacent && isNumber {
				last.Text, last.Box, last.Digits = last.Text+w.Text, union(last.Box, w.Box), slices.Concat(last.Digits, w.Digits)
				last.Broken, last.Garbled, last.Chars = last.Broken+w.Broken, last.Garbled || w.Garbled, nil
				continue
			}
		}
		out = append(out, w)
	}
	return out
}

// appearance is how a word compares with its background.
type appearance int

const (
	unseen appearance = iota
	contrasting
	// likeGround means that most of the word's box has the word's colour. The word is hidden, or very bold.
	likeGround
)

// keepContrasting returns the words that stand out from their background. It modifies words.
func (v *view) keepContrasting(words []PDFWord) []PDFWord {
	looks := make([]appearance, len(words))
	for i, w := range words {
		looks[i] = v.appearanceOf(w)
	}
	var explained []bool // by pixel: the ink belongs to a contrasting word
	if slices.Contains(looks, likeGround) {
		explained = make([]bool, len(v.img.Pix))
		for i, w := range words {
			if looks[i] == contrasting && !w.Slanted {
				v.forPixels(v.box(w.Box, 1), func(at int) { explained[at] = true })
			}
		}
	}
	kept := words[:0]
	for i, w := range words {
		if looks[i] == contrasting || looks[i] == likeGround && v.hasOwnEdges(w, explained) {
			kept = append(kept, w)
		}
	}
	return kept
}

// forPixels calls visit with the offset of each pixel in b.
func (v *view) forPixels(b image.Rectangle, visit func(at int)) {
	for y := b.Min.Y; y < b.Max.Y; y++ {
		for x := b.Min.X; x < b.Max.X; x++ {
			visit(y*v.img.Stride + x)
		}
	}
}

// hasOwnEdges reports whether the box of w has sharp edges that the pixels of other words do not explain.
func (v *view) hasOwnEdges(w PDFWord, explained []bool) bool {
	isBold := !v.detailed().hasGround(w.Box, w.Size, w.Luma)
	darkest, lightest := 255, 0
	v.forPixels(v.box(w.Box, 1), func(at int) {
		if g := int(v.img.Pix[at]); isBold || !explained[at] {
			darkest, lightest = min(darkest, g), max(lightest, g)
		}
	})
	return lightest-darkest > 4*contrast
}

// appearanceOf compares w with its background, in the direction of its colour: dark on light, or light on dark.
func (v *view) appearanceOf(w PDFWord) appearance {
	b := v.box(w.Box, 1)
	if b.Empty() {
		return unseen
	}
	var count [16]int // brightness in steps of 16
	darkest, lightest := 255, 0
	v.forPixels(b, func(at int) {
		g := int(v.img.Pix[at])
		count[g/16]++
		darkest, lightest = min(darkest, g), max(lightest, g)
	})
	commonest := 0
	for i, n := range count {
		if n >= count[commonest] {
			commonest = i
		}
	}
	ground := commonest*16 + 8
	if commonest == 15 {
		ground = 255
	}
	switch ink, darker, lighter := int(w.Luma), ground-contrast/2, ground+contrast/2; {
	case ink >= darker && ink <= lighter:
		return likeGround
	case ink < darker && darkest < darker, ink > lighter && lightest > lighter:
		return contrasting
	}
	return unseen
}

// Package ticks detects check boxes. Find locates boxes drawn in an image and determines whether each holds a
// cross or tick. MergeIntoWords inserts all boxes of a page among its words as ☐ and ☒, whether they are drawn,
// characters, typed like "(x)" or form fields.
//
// The package does not interpret what a box means.
package ticks

import (
	"bytes"
	"encoding/binary"
	"image"
	"math/bits"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

const (
	leastSide = 7    // pixels; a smaller box cannot be told from a letter
	straight  = 0.9  // minimum fraction of ink along each side of a box
	darker    = 0.82 // maximum brightness of ink relative to its surroundings
	someInk   = 0.05 // minimum fraction of ink inside a ticked box
	inkBehind = 0.3  // maximum fraction of ink just right of a box, where its label may start
	mostBoxes = 400  // a page with more boxes has a pattern and is not a form
)

// Find returns the check boxes drawn in an upright page image, with whether each is ticked. wordHeight is the
// typical height of the page's words in pixels.
func Find(img image.Image, wordHeight int) []doc.Tick { return FindOutside(img, wordHeight, nil) }

// FindOutside is like Find for a page with a text layer, whose words are given in pixels of img. It does not search
// within the words that DropLetters would take for letters.
func FindOutside(img image.Image, wordHeight int, words []doc.Word) []doc.Tick {
	if wordHeight <= 0 {
		return nil
	}
	p := binarise(img)
	defer inkMaps.Put(p)
	letters := letterRows(words, p.w, p.h)
	minSide, maxSide := max(leastSide, wordHeight*72/100), max(2*leastSide, wordHeight*5/2)
	var out []doc.Tick
	level := make([]uint8, p.w)
	for y := 0; y+minSide < p.h; y++ {
		if bytes.IndexByte(p.ink[y*p.w:][:2*p.w], 1) < 0 {
			continue
		}
		p.markHorizontalInk(y, level)
		for _, span := range letters[y] {
			clear(level[span[0]:span[1]])
		}
		for x := 0; ; {
			if x = nextInk(level, x); x == p.w {
				break
			}
			from := x
			for x+8 <= p.w && binary.LittleEndian.Uint64(level[x:]) == 0x0101010101010101 { // along a rule
				x += 8
			}
			for x < p.w && (level[x] == 1 || x+1 < p.w && level[x+1] == 1) { // a one-pixel gap does not break a line
				x++
			}
			if n := x - from; n < minSide || n > maxSide {
				continue
			}
			b, ok := p.boxUnder(from, x, y, minSide)
			if !ok || slices.ContainsFunc(out, func(t doc.Tick) bool { return t.Box.Overlaps(innerHalf(b)) }) {
				continue
			}
			if out = append(out, doc.Tick{Box: b, On: p.isTicked(b)}); len(out) > mostBoxes {
				return nil
			}
		}
	}
	return out
}

// letterRows returns, for each pixel row of a w×h image, the column ranges of the words that are not check boxes.
func letterRows(words []doc.Word, w, h int) [][][2]int {
	rows := make([][][2]int, h)
	for _, word := range words {
		if b := image.Rect(word.Box[0], word.Box[1], word.Box[2], word.Box[3]).Intersect(image.Rect(0, 0, w, h)); isLettering(word.Text) {
			for y := b.Min.Y; y < b.Max.Y; y++ {
				rows[y] = append(rows[y], [2]int{b.Min.X, b.Max.X})
			}
		}
	}
	return rows
}

// isLettering reports whether a word of a text layer is neither a box character nor a tick.
func isLettering(word string) bool {
	_, size := leadingBox(word, true)
	return size == 0 && !isTickCharacter(word)
}

// nextInk returns the index of the first 1 in row from x on, or len(row).
func nextInk(row []uint8, x int) int {
	if x+8 <= len(row) { // within text, the next stroke is near
		if v := binary.LittleEndian.Uint64(row[x:]); v != 0 {
			return x + bits.TrailingZeros64(v)/8
		}
	}
	if next := bytes.IndexByte(row[x:], 1); next >= 0 {
		return x + next
	}
	return len(row)
}

// DropLetters removes false check boxes, which are really letters inside a word, and returns the rest. found holds
// the boxes detected in the page image, and words holds the page's words. exact is true if the words come from a
// PDF text layer and not from OCR. A real box may then overlap only a tick or box character.
func DropLetters(found []doc.Tick, words []doc.Word, exact bool) []doc.Tick {
	return slices.DeleteFunc(found, func(t doc.Tick) bool {
		return slices.ContainsFunc(words, func(w doc.Word) bool {
			x, y := (t.Box[0]+t.Box[2])/2, (t.Box[1]+t.Box[3])/2
			if x < w.Box[0] || x >= w.Box[2] || y < w.Box[1] || y >= w.Box[3] {
				return false
			}
			if exact {
				return isLettering(w.Text)
			}
			half := t.Box.W() / 2
			return w.Box[0] < t.Box[0]-half && w.Box[2] > t.Box[2]+half
		})
	})
}

// WordHeight returns the median height of words in pixels, ignoring one-byte words.
func WordHeight(words []doc.Word) int {
	heights := make([]int, 0, len(words))
	for _, w := range words {
		if len(w.Text) > 1 {
			heights = append(heights, w.Box.H())
		}
	}
	return Median(heights)
}

// Median returns the median of the numbers, or 0 if there are none. It sorts its argument in place.
func Median(numbers []int) int {
	if len(numbers) == 0 {
		return 0
	}
	slices.Sort(numbers)
	return numbers[len(numbers)/2]
}

// innerHalf returns the central half of b. Adjacent boxes may share a side, so overlap is tested on this part.
func innerHalf(b doc.Box) doc.Box {
	return doc.Box{b[0] + b.W()/4, b[1] + b.H()/4, b[2] - b.W()/4, b[3] - b.H()/4}
}

// inkAt reports whether the pixel (x, y) is ink. Pixels outside the image are not.
func (p *inkMap) inkAt(x, y int) bool {
	return x >= 0 && y >= 0 && x < p.w && y < p.h && p.ink[y*p.w+x] == 1
}

// onHorizontalLine reports whether a horizontal line may pass through (x, y), allowing one pixel for skewed scans.
func (p *inkMap) onHorizontalLine(x, y int) bool { return p.inkAt(x, y) || p.inkAt(x, y+1) }

// markHorizontalInk prepares pixel row y for the search for horizontal lines. It sets mark[x] to 1 if column x has
// ink in row y or in the row below, and to 0 otherwise. y must not be the last row.
func (p *inkMap) markHorizontalInk(y int, mark []uint8) {
	row, under := p.ink[y*p.w:][:p.w], p.ink[(y+1)*p.w:][:p.w]
	x := 0
	for ; x+8 <= p.w; x += 8 {
		binary.LittleEndian.PutUint64(mark[x:], binary.LittleEndian.Uint64(row[x:])|binary.LittleEndian.Uint64(under[x:]))
	}
	for ; x < p.w; x++ {
		mark[x] = row[x] | under[x]
	}
}

// onVerticalLine reports whether a vertical line may pass through (x, y), allowing one pixel for skewed scans.
func (p *inkMap) onVerticalLine(x, y int) bool { return p.inkAt(x, y) || p.inkAt(x+1, y) }

// boxUnder tests whether a horizontal line in the image is the top side of a check box, and returns that box. The
// line runs from x0 to x1 at height y. It returns false unless there is a box with sides of at least minSide
// pixels. The tick inside may extend beyond the sides.
func (p *inkMap) boxUnder(x0, x1, y, minSide int) (doc.Box, bool) {
	width := x1 - x0
	if !p.hasVerticalSides(x0, x1, y, minSide) {
		return doc.Box{}, false
	}
	for h := width * 7 / 10; h <= width*13/10; h++ { // the first line below is the bottom side
		if h < minSide || y+h+1 >= p.h {
			continue
		}
		if !p.mayBeBottomSide(x0, x1, y+h) {
			continue
		}
		side := func(x int) bool { return p.isVerticalSide(x, y, h) }
		left, right := -1, -1
		for d := 0; d <= width/4; d++ {
			if left < 0 && side(x0+d-1) {
				left = x0 + d - 1
			}
			if right < 0 && side(x1-d-1) {
				right = x1 - d - 1
			}
		}
		if left < 0 || right-left < minSide || 10*h < 8*(right-left) || 10*h > 13*(right-left) ||
			p.fractionWhere(left+1, right, func(x int) bool { return p.onHorizontalLine(x, y+h) }) < straight {
			continue
		}
		if b := (doc.Box{left, y, right + 2, y + h + 2}); p.hasSquareCorners(b) && p.isIsolated(b) {
			return b, true
		}
	}
	return doc.Box{}, false
}

// mayBeBottomSide is a quick test of whether row y could hold the bottom side of a box whose top side runs from x0 to
// x1. The sides of a box lie in the outer quarters, so the middle may lack no more ink than the whole side.
func (p *inkMap) mayBeBottomSide(x0, x1, y int) bool {
	width := x1 - x0
	gaps := int(float64(width)*(1-straight)) + 1
	for x := x0 + width/4; x < x1-width/4-1 && gaps >= 0; x++ {
		if !p.onHorizontalLine(x, y) {
			gaps--
		}
	}
	return gaps >= 0
}

// isVerticalSide reports whether a nearly unbroken vertical line of height h starts at (x, y).
func (p *inkMap) isVerticalSide(x, y, h int) bool {
	inked := h
	for k := y; k < y+h; k++ {
		if !p.onVerticalLine(x, k) {
			if inked--; float64(inked)/float64(h) < straight {
				return false
			}
		}
	}
	return true
}

// hasVerticalSides is a quick test of whether a horizontal line could be the top side of a check box. The line
// runs from x0 to x1 at height y. It reports whether vertical lines of at least minSide pixels run down from both
// ends. Most lines fail the test, because they are parts of letters.
func (p *inkMap) hasVerticalSides(x0, x1, y, minSide int) bool {
	width := x1 - x0
	lowest, highest := max(minSide, width*7/10), width*13/10
	gaps := int(float64(highest)*(1-straight)) + 1 // maximum missing pixels in a side
	hasSide := func(x int) bool {
		missing := 0
		for k := y; k < y+lowest && missing <= gaps; k++ {
			if !p.onVerticalLine(x, k) {
				missing++
			}
		}
		return missing <= gaps
	}
	left, right := false, false
	for d := 0; d <= width/4 && !(left && right); d++ {
		left, right = left || hasSide(x0+d-1), right || hasSide(x1-d-1)
	}
	return left && right
}

// hasSquareCorners reports whether all four corners of b have ink. The corners of letters are round.
func (p *inkMap) hasSquareCorners(b doc.Box) bool {
	for _, x := range []int{b[0], b[2] - 2} {
		for _, y := range []int{b[1], b[3] - 2} {
			if !p.onHorizontalLine(x, y) && !p.onHorizontalLine(x+1, y) {
				return false
			}
		}
	}
	return true
}

// isIsolated reports whether b has clear space on both sides, unlike a letter in a word. A tick may extend beyond
// the right side.
func (p *inkMap) isIsolated(b doc.Box) bool {
	wide := max(3, b.W()/6)
	return p.inkFraction(doc.Box{b[0] - wide - 1, b[1], b[0] - 1, b[3]}) <= someInk && p.inkFraction(doc.Box{b[2] + 1, b[1], b[2] + 1 + wide, b[3]}) <= inkBehind
}

// fractionWhere returns the fraction of the integers in [from, to) for which match returns true.
func (p *inkMap) fractionWhere(from, to int, match func(int) bool) float64 {
	n := 0
	for i := from; i < to; i++ {
		if match(i) {
			n++
		}
	}
	return float64(n) / float64(max(1, to-from))
}

// isTicked reports whether b has ink inside, away from its sides.
func (p *inkMap) isTicked(b doc.Box) bool {
	edge := max(3, b.W()/5)
	return p.inkFraction(doc.Box{b[0] + edge, b[1] + edge, b[2] - edge, b[3] - edge}) >= someInk
}

// inkFraction returns the fraction of the pixels in b that are ink.
func (p *inkMap) inkFraction(b doc.Box) float64 {
	if b.Empty() {
		return 0
	}
	inked, inside := 0, image.Rect(b[0], b[1], b[2], b[3]).Intersect(image.Rect(0, 0, p.w, p.h))
	for y := inside.Min.Y; y < inside.Max.Y; y++ {
		for _, ink := range p.ink[y*p.w+inside.Min.X : y*p.w+inside.Max.X] {
			inked += int(ink)
		}
	}
	return float64(inked) / float64(b.W()*b.H())
}

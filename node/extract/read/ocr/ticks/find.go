// Package ticks detects check boxes. Find locates boxes drawn in an image and determines whether each holds a
// cross or tick. MergeIntoWords inserts all boxes of a page among its words as ☐ and ☒, whether they are drawn,
// characters, typed like "(x)" or form fields.
//
// The package does not interpret what a box means.
package ticks

import (
	"image"
	"math"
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
)

// MaxBoxes is the number of boxes above which a page is taken for a pattern, and not for a form.
const MaxBoxes = 400

// Find returns the check boxes drawn in an upright page image, with whether each is ticked. wordHeight is the
// typical height of the page's words in pixels. If there are more than MaxBoxes, it returns none and sets tooMany.
func Find(img image.Image, wordHeight int) (boxes []doc.Tick, tooMany bool) {
	return FindOutside(img, wordHeight, nil)
}

// FindOutside is like Find for a page with a text layer, whose words are given in pixels of img. It does not search
// within the words that DropLetters would take for letters.
func FindOutside(img image.Image, wordHeight int, words []doc.Word) (boxes []doc.Tick, tooMany bool) {
	if wordHeight <= 0 {
		return nil, false
	}
	g := toGrey(img)
	p := binarise(g)
	letters := newInkMap(p.w, p.h)
	defer inkBuffers.Put(p.ink)
	defer inkBuffers.Put(letters.ink)
	for _, w := range words {
		if isLettering(w.Text) {
			letters.fill(image.Rect(w.Box[0], w.Box[1], w.Box[2], w.Box[3]))
		}
	}
	minSide, maxSide := max(leastSide, wordHeight*72/100), max(2*leastSide, wordHeight*5/2)
	var out []doc.Tick
	level := make([]uint64, p.stride)
	for y := 0; y+minSide < p.h; y++ {
		p.markHorizontalInk(y, letters.row(y), level)
		for from, x := nextRun(level, 0); from < x; from, x = nextRun(level, x) {
			if n := x - from; n < minSide || n > maxSide {
				continue
			}
			b, ok := p.boxUnder(from, x, y, minSide)
			if !ok || slices.ContainsFunc(out, func(t doc.Tick) bool { return t.Box.Overlaps(innerHalf(b)) }) {
				continue
			}
			if p.isSolid(b) && !newSolidArea(p, g, b).isSquare() {
				continue
			}
			if out = append(out, doc.Tick{Box: b, On: p.isTicked(b)}); len(out) > MaxBoxes {
				return nil, true
			}
		}
	}
	return p.dropSolidShapes(g, out), false
}

// isLettering reports whether a word of a text layer is neither a box character nor a tick.
func isLettering(word string) bool {
	_, size := leadingBox(word, true)
	return size == 0 && !isTickCharacter(word)
}

// nextRun returns the first run of set bits in row from x on, which is empty if there is none.
func nextRun(row []uint64, x int) (from, to int) {
	next := func(x int, invert uint64) int {
		for ; x>>6 < len(row); x = x&^63 + 64 {
			if v := (row[x>>6] ^ invert) >> (x & 63); v != 0 {
				return x + bits.TrailingZeros64(v)
			}
		}
		return x
	}
	from = next(x, 0)
	return from, next(from, math.MaxUint64)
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

// DropAt removes from found the boxes that contain one of letters, the centres of characters that OCR read with
// confidence, and returns the rest.
func DropAt(found []doc.Tick, letters []image.Point) []doc.Tick {
	return slices.DeleteFunc(found, func(t doc.Tick) bool {
		box := image.Rect(t.Box[0], t.Box[1], t.Box[2], t.Box[3])
		return slices.ContainsFunc(letters, func(p image.Point) bool { return p.In(box) })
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
	return uint(x) < uint(p.w) && uint(y) < uint(p.h) && p.ink[y*p.stride+x>>6]>>(x&63)&1 == 1
}

// onHorizontalLine reports whether a horizontal line may pass through (x, y), allowing one pixel for skewed scans.
func (p *inkMap) onHorizontalLine(x, y int) bool { return p.inkAt(x, y) || p.inkAt(x, y+1) }

// markHorizontalInk prepares pixel row y for the search for horizontal lines. It sets the bit of a column in mark if
// the column has ink in row y or in the row below and is not set in skip, or if it is a one-pixel gap between two such
// columns. y must not be the last row.
func (p *inkMap) markHorizontalInk(y int, skip, mark []uint64) {
	row, under := p.row(y), p.row(y+1)
	var left, v uint64
	for i := range mark {
		right := (row[i] | under[i]) &^ skip[i]
		if i > 0 {
			mark[i-1] = v | (v<<1|left>>63)&(v>>1|right<<63)
		}
		left, v = v, right
	}
	mark[len(mark)-1] = v | (v<<1|left>>63)&(v>>1)
}

// hasVerticalLine reports whether a line of height h runs down from (x, y) and lacks at most gaps pixels. It may deviate
// one pixel to the right, for skewed scans. y must not be negative.
func (p *inkMap) hasVerticalLine(x, y, h, gaps int) bool {
	if x < -1 || x >= p.w {
		return h <= gaps
	}
	left, right, end := max(x, 0), x+1, min(y+h, p.h)
	gaps -= y + h - end
	for row := y * p.stride; row < end*p.stride && gaps >= 0; row += p.stride {
		gaps -= int(^(p.ink[row+left>>6]>>(left&63) | p.ink[row+right>>6]>>(right&63)) & 1)
	}
	return gaps >= 0
}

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
		gaps := allowedGaps(h)
		side := func(x int) bool { return p.hasVerticalLine(x, y, h, gaps) }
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

// allowedGaps returns the number of pixels that a side of a box, of the given length, may lack.
func allowedGaps(length int) (gaps int) {
	for float64(length-gaps-1)/float64(length) >= straight {
		gaps++
	}
	return gaps
}

// hasVerticalSides is a quick test of whether a horizontal line could be the top side of a check box. The line
// runs from x0 to x1 at height y. It reports whether vertical lines of at least minSide pixels run down from both
// ends. Most lines fail the test, because they are parts of letters.
func (p *inkMap) hasVerticalSides(x0, x1, y, minSide int) bool {
	width := x1 - x0
	lowest, highest := max(minSide, width*7/10), width*13/10
	gaps := int(float64(highest)*(1-straight)) + 1 // maximum missing pixels in a side
	hasSide := func(x int) bool { return p.hasVerticalLine(x, y, lowest, gaps) }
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
	inked := 0
	for y := b[1]; y < b[3]; y++ {
		for x := b[0]; x < b[2]; x++ {
			if p.inkAt(x, y) {
				inked++
			}
		}
	}
	return float64(inked) / float64(b.W()*b.H())
}

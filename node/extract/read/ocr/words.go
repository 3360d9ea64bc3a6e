package ocr

import (
	"image"
	"math"
	"slices"
	"unicode"
)

// line is a line of text as read.
type line struct {
	quad  quad    // as read: w along the text
	unit  float64 // pixels of the page along the line a pixel of its strip
	words []word
	conf  float64 // mean of its characters' posteriors, 0..1
	n     int     // characters

	baseline []point   // in pixels of the strip
	stretch  float64   // with which the strip was cut
	head     steps     // the scripts along the line
	features []float32 // neckFeatures for each step, for another output layer
	external bool      // a LineRecogniser read the words, whose confidence may be low although they are right
}

// isLegible reports whether l was read as text, unlike a logo, a stamp or a stroke.
func (l line) isLegible() bool { return l.n > 0 && (l.conf >= poor || l.external) }

// legibleLines returns a copy of lines without the illegible ones.
func legibleLines(lines []line) []line {
	return slices.DeleteFunc(slices.Clone(lines), func(l line) bool { return !l.isLegible() })
}

// appendClearEnds appends to points the positions of the first and last character of w, a word of l, if these are letters
// or digits beyond doubt. An X or a V does not count, because it may be a tick.
func (l line) appendClearEnds(points []image.Point, w word) []image.Point {
	const minConfidence = 0.98
	for i := 0; i < len(w.chars); i += max(1, len(w.chars)-1) {
		c := w.chars[i]
		if r := unicode.ToUpper(c.r); c.p >= minConfidence && r != 'X' && r != 'V' && unicode.In(r, unicode.Latin, unicode.Digit) {
			at := l.quad.at(c.x*l.unit, (w.y0+w.y1)/2*l.quad.h/stripHeight)
			points = append(points, image.Pt(int(at.x), int(at.y)))
		}
	}
	return points
}

// word is a word within a line; x and y are pixels of the strip.
type word struct {
	chars          []char
	text           string
	conf           float64 // geometric mean of its characters' posteriors, 0..1
	x0, y0, x1, y1 float64

	handwritten, struck bool
	mergedWeakest       float64 // the result of findWeakest before mergeExternal dropped chars
}

// spell joins characters to words and measures where their ink is. It erases the rulings from s.ink.
func spell(s strip, chars []char) (words []word, conf float64) {
	layout := layoutOf(chars, columns(s.ink, s.w)) // the model of blanks was trained with the rulings
	s.eraseRulings()
	cols := columns(s.ink, s.w)
	from := 0
	for i, c := range chars {
		conf += c.p / float64(len(chars))
		if i+1 < len(chars) && !layout.parted(c, chars[i+1]) {
			continue
		}
		left, right := 0.0, float64(s.w)
		if from > 0 {
			_, left = gap(cols, chars[from-1].x, chars[from].x)
		}
		if i+1 < len(chars) {
			right, _ = gap(cols, c.x, chars[i+1].x)
		}
		words = append(words, measure(chars[from:i+1], s.ink, s.w, left, right))
		from = i + 1
	}
	return words, conf
}

// measure makes one word of chars, its box drawn around the ink between left
// and right.
func measure(chars []char, ink []bool, w int, left, right float64) word {
	out := word{chars: chars}
	out.spell()
	l, r := int(left), min(w, int(math.Ceil(right)))
	x0, x1, y0, y1 := r, l, stripHeight, 0
	for y := range stripHeight {
		row, first, end := ink[y*w:][:w], l, r
		for first < end && !row[first] {
			first++
		}
		for first < end && !row[end-1] {
			end--
		}
		if first < end {
			x0, x1, y0, y1 = min(x0, first), max(x1, end), min(y0, y), y+1
		}
	}
	if x1 <= x0 || y1-y0 < 4 { // no ink to go by: faint print
		x0, x1, y0, y1 = l, r, stripHeight/8, stripHeight-stripHeight/8
	}
	out.x0, out.x1, out.y0, out.y1 = float64(x0), float64(x1), float64(y0), float64(y1)
	return out
}

// spell sets text and confidence by the word's characters.
func (w *word) spell() { w.text, w.conf = textOf(w.chars), confidenceOf(w.chars) }

func textOf(chars []char) string {
	text := make([]rune, len(chars))
	for i, c := range chars {
		text[i] = c.r
	}
	return string(text)
}

// confidenceOf returns the geometric mean of the posteriors of chars.
func confidenceOf(chars []char) float64 {
	var logs float64
	for _, c := range chars {
		logs += math.Log(math.Max(c.p, 1e-6))
	}
	return math.Exp(logs / float64(len(chars)))
}

// columns counts the ink of each column, away from the upper and lower edge
// where the neighbours' strokes reach in.
func columns(ink []bool, w int) []int {
	cols := make([]int, w)
	for y := stripHeight / 8; y < stripHeight-stripHeight/8; y++ {
		for x, isInk := range ink[y*w:][:w] {
			cols[x] += countOf(isInk)
		}
	}
	return cols
}

// gap gives the longest stretch without ink between a and b, or their middle.
func gap(cols []int, a, b float64) (from, to float64) {
	lo, hi := max(0, int(a)), min(len(cols), int(math.Ceil(b)))
	start := -1
	for x := lo; x <= hi; x++ {
		if x < hi && cols[x] <= 1 {
			if start < 0 {
				start = x
			}
			continue
		}
		if start >= 0 && float64(x-start) > to-from {
			from, to = float64(start), float64(x)
		}
		start = -1
	}
	if to == from {
		return (a + b) / 2, (a + b) / 2
	}
	return from, to
}

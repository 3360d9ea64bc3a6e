package ocr

import (
	"cmp"
	"image"
	"math"
	"slices"
	"unicode"

	"github.com/recto-edge/recto/internal/extract/read/ink"
	"github.com/recto-edge/recto/internal/extract/read/ocr/handwriting"
)

// describe returns the text of l between the pixels x0 and x1 of its strip, with its score for handwriting.
func (l line) describe(text string, x0, x1 float64) handwriting.Word {
	covered := l.head.between(x0, x1)
	w := handwriting.Word{Text: text, Steps: len(covered)}
	for _, t := range covered {
		w.Score += float64(t.handwriting) / float64(len(covered))
	}
	return w
}

// markPen sets the members struck and handwritten of all words on the upright image r.
func markPen(r raster, lines []line) {
	described := make([][]handwriting.Word, len(lines))
	for i, l := range lines {
		for k, w := range l.words {
			d := l.describe(w.text, w.x0, w.x1)
			d.Struck = l.isStruck(r, w)
			if k > 0 {
				d.Gap = (w.x0 - l.words[k-1].x1) / stripHeight
			}
			described[i] = append(described[i], d)
		}
	}
	for i, flags := range handwriting.Classify(described) {
		for k, isHandwritten := range flags {
			lines[i].words[k].handwritten, lines[i].words[k].struck = isHandwritten, described[i][k].Struck
		}
	}
}

// isStruck reports whether a line runs through the word w of l, on the upright image r.
func (l line) isStruck(r raster, w word) bool {
	width, height := r.size()
	b := l.box(w, width, height)
	return hasDigit(w.text) && ink.IsStruck(r.greyWindow, image.Rect(b[0], b[1], b[2], b[3]))
}

// separateHandwriting divides each word of l in which handwriting adjoins a printed number or label. s is the strip of l.
func (l *line) separateHandwriting(r raster, s strip) {
	var cols []int
	for i := 0; i < len(l.words); i++ {
		w := l.words[i]
		if !slices.ContainsFunc(l.head.between(w.x0, w.x1), func(t step) bool { return t.handwriting > 0 }) {
			continue
		}
		if cols == nil {
			cols = columns(s.ink, s.w)
		}
		if parts := l.splitAtHandwriting(r, s, cols, w); parts != nil {
			l.words = slices.Replace(l.words, i, i+1, parts...)
		}
	}
}

// splitAtHandwriting returns the printed and the handwritten part of w from left to right, or nil if w is all of a kind.
func (l line) splitAtHandwriting(r raster, s strip, cols []int, w word) []word {
	var best handwriting.Split
	var at int
	var end, start float64                // of the left and the right part
	gaps := make([]float64, len(w.chars)) // before each character
	for i := 1; i < len(w.chars); i++ {
		from, to := gap(cols, w.chars[i-1].x, w.chars[i].x)
		gaps[i] = (to - from) / stripHeight
		split := handwriting.Split{Left: l.describe(textOf(w.chars[:i]), w.x0, from), Right: l.describe(textOf(w.chars[i:]), to, w.x1)}
		if from > w.x0 && to < w.x1 && split.Evidence() > best.Evidence() {
			best, at, end, start = split, i, from, to
		}
	}
	if at == 0 {
		return nil
	}
	left, right := measure(w.chars[:at:at], s.ink, s.w, w.x0, end), measure(w.chars[at:], s.ink, s.w, start, w.x1)
	best.Left.Struck, best.Right.Struck, best.Right.Gap = l.isStruck(r, left), l.isStruck(r, right), gaps[at]
	printGaps := gaps[at+1:]
	if best.IsLeftPrinted() {
		printGaps = gaps[1:at]
	}
	if !best.IsCertain(slices.Max(append([]float64{-1}, printGaps...))) {
		return nil
	}
	return []word{left, right}
}

// findWeakest returns doc.Word.Weakest for w. If another reading has disputed or confirmed w, its confidence counts too.
func (w word) findWeakest() float64 {
	if len(w.chars) == 0 {
		return min(w.conf, cmp.Or(w.mergedWeakest, 1))
	}
	weakest := 1.0
	for _, c := range w.chars {
		if w.handwritten || unicode.IsLetter(c.r) || unicode.IsDigit(c.r) {
			weakest = min(weakest, c.p)
		}
	}
	switch own := confidenceOf(w.chars); {
	case w.conf < own:
		return min(weakest, w.conf)
	case w.conf > own:
		return max(weakest, w.conf)
	}
	return weakest
}

// roundWeakest rounds p down to four decimals, but not to 0, which means that it was not measured.
func roundWeakest(p float64) float32 { return float32(max(1, math.Floor(p*1e4)) / 1e4) }

// greyWindow returns the part of the upright image within rect, in the coordinates of that image.
func (r raster) greyWindow(rect image.Rectangle) *image.Gray {
	w, h := r.size()
	img := image.NewGray(rect.Intersect(image.Rect(0, 0, w, h)))
	pix := r.window(img.Rect, 1).pix
	for i := range img.Pix {
		img.Pix[i] = uint8((77*int(pix[3*i]) + 150*int(pix[3*i+1]) + 29*int(pix[3*i+2])) >> 8)
	}
	return img
}

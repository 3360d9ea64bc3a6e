package ocr

import (
	"cmp"
	"image"
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ink"
	"github.com/recto-edge/recto/node/extract/read/ocr/handwriting"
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
		lines[i].markStruckGroups(r)
	}
}

// markStruckGroups marks the words of each long number in groups, such as an IBAN, that one line runs through, alone or
// with the rest of l. Judged by a single group, that line would pass for a ruling.
func (l line) markStruckGroups(r raster) {
	const minDigits, maxBankCode = 10, 4 // the bank code has letters in a British IBAN
	isGroup := func(w word) bool {
		return hasDigit(w.text) || len(w.text) <= maxBankCode && !strings.ContainsFunc(w.text, func(c rune) bool { return !unicode.IsUpper(c) })
	}
	for from := 0; from < len(l.words); from++ {
		to, digits := from, 0
		for ; to < len(l.words) && isGroup(l.words[to]); to++ {
			digits += countDigits(l.words[to].chars)
		}
		groups := l.words[from:to]
		isStruck := func(words []word) bool { return l.isStruck(r, spanOf(words, groups[0])) }
		if digits >= minDigits && len(l.words) > 1 && (isStruck(groups) || len(groups) < len(l.words) && isStruck(l.words)) {
			for k := range groups {
				groups[k].struck = groups[k].struck || hasDigit(groups[k].text)
			}
		}
		from = to
	}
}

// spanOf returns one word with the characters and the width of words, and the height of like.
func spanOf(words []word, like word) word {
	span := word{x0: words[0].x0, y0: like.y0, x1: words[len(words)-1].x1, y1: like.y1}
	for _, w := range words {
		span.text, span.chars = span.text+w.text, append(span.chars, w.chars...)
	}
	return span
}

// isStruck reports whether a line runs through the word w of l on the upright image r, or through the number in w if w
// also has a label or a unit.
func (l line) isStruck(r raster, w word) bool {
	const reach = 2.5 * stepWidth // from the middle of a character; the box of w may include ink of a neighbour
	const minDigits = 3
	if math.Abs(math.Remainder(l.quad.angle, math.Pi)) > math.Pi/4 { // a sideways 1 is a level line itself
		return false
	}
	width, height := r.size()
	isStruckBetween := func(x0, x1 float64) bool {
		part := w
		part.x0, part.x1 = max(w.x0, x0), min(w.x1, x1)
		b := l.box(part, width, height)
		return ink.IsStruck(r.greyWindow, image.Rect(b[0], b[1], b[2], b[3]))
	}
	first, last := slices.IndexFunc(w.chars, func(c char) bool { return unicode.IsDigit(c.r) }), len(w.chars)-1
	if first < 0 {
		return hasDigit(w.text) && isStruckBetween(w.x0, w.x1) // the words of a LineRecogniser have no chars
	}
	if isStruckBetween(w.chars[0].x-reach, w.chars[last].x+reach) {
		return true
	}
	for !unicode.IsDigit(w.chars[last].r) {
		last--
	}
	return w.hasLetter() && countDigits(w.chars) >= minDigits && isStruckBetween(w.chars[first].x-stepWidth, w.chars[last].x+stepWidth)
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
	locateGap := func(after int) (from, to float64) {
		from, to = gap(cols, w.chars[after].x, w.chars[after+1].x)
		return max(w.x0, min(w.x1, from)), max(w.x0, min(w.x1, to))
	}
	divide := func(after int) []word {
		from, to := locateGap(after)
		return []word{measure(slices.Clip(w.chars[:after+1]), s.ink, s.w, w.x0, from), measure(w.chars[after+1:], s.ink, s.w, to, w.x1)}
	}
	splits := make([]handwriting.Split, len(w.chars)-1)
	for i := range splits {
		from, to := locateGap(i)
		splits[i] = handwriting.Split{Left: l.describe(textOf(w.chars[:i+1]), w.x0, from), Right: l.describe(textOf(w.chars[i+1:]), to, w.x1)}
		splits[i].Right.Gap = (to - from) / stripHeight
	}
	at := handwriting.ChooseSplit(splits, func(i int, left bool) bool {
		parts := divide(i)
		if !left {
			parts = parts[1:]
		}
		return l.isStruck(r, parts[0]) && !l.isStruck(r, w)
	})
	if at < 0 {
		return nil
	}
	parts := divide(at)
	if w.chars[at+1].r == '-' && l.isStruck(r, parts[0]) { // the end of the stroke is no minus sign of the new number
		parts[0].chars, parts[1].chars = slices.Clip(w.chars[:at+2]), w.chars[at+2:]
		parts[0].spell()
		parts[1].spell()
	}
	return parts
}

// locateWriting returns the places of the words on lines that may be discarded later: those that are clearly handwritten,
// and those that are certainly in another script. Other illegible lines are usually noise.
func (p *page) locateWriting(lines []line) (found []doc.Box) {
	width, height := p.r.size()
	for _, l := range lines {
		_, foreign := l.script()
		for _, w := range l.words {
			if foreign > 0 && l.isLegible() || l.describe(w.text, w.x0, w.x1).IsClearlyWritten() {
				found = append(found, l.box(w, width, height))
			}
		}
	}
	return found
}

// dropRead returns the boxes of which words cover less than half, or nil if there are none.
func dropRead(boxes []doc.Box, words []doc.Word) (unread []doc.Box) {
	for _, b := range boxes {
		covered := 0
		for _, w := range words {
			if w.Box.Overlaps(b) {
				covered += (min(b[2], w.Box[2]) - max(b[0], w.Box[0])) * (min(b[3], w.Box[3]) - max(b[1], w.Box[1]))
			}
		}
		if 2*covered < b.W()*b.H() {
			unread = append(unread, b)
		}
	}
	return unread
}

// findWeakest returns doc.Word.Weakest for w. If another reading has disputed or confirmed w, its confidence counts too.
func (w word) findWeakest() float64 {
	if len(w.chars) == 0 {
		return min(w.conf, cmp.Or(w.mergedWeakest, 1))
	}
	weakest := 1.0
	label := measureLabel(w.chars)
	for i, c := range w.chars {
		if w.handwritten {
			weakest = min(weakest, c.p)
		} else if i >= label && (unicode.IsLetter(c.r) || unicode.IsDigit(c.r)) {
			weakest = min(weakest, rateInContext(w.chars, i))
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

// measureLabel returns the length of the label that is joined to the number in chars, such as "Date:" in
// "Date:03.09.2022", or 0. A weak letter of the label says nothing about the number.
func measureLabel(chars []char) int {
	const minLength = 3 // before the colon; two letters may be the misread hour of a time
	colon := slices.IndexFunc(chars, func(c char) bool { return c.r == ':' })
	if colon < minLength || countDigits(chars[:colon]) > 0 || countDigits(chars[colon:]) == 0 {
		return 0
	}
	return colon + 1
}

// rateInContext returns the probability that the printed character chars[i] is right. Many typefaces have one shape for
// a zero and the letter O, and only a zero fits within a number. Beside a letter it may be either, as in "PO123".
func rateInContext(chars []char, i int) float64 {
	c := chars[i]
	if c.r != '0' || i == 0 || !unicode.IsDigit(chars[i-1].r) || i+1 < len(chars) && unicode.IsLetter(chars[i+1].r) {
		return c.p
	}
	for _, other := range c.others {
		if unicode.ToUpper(other.r) == 'O' {
			c.p += other.p
		}
	}
	return min(c.p, 1)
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

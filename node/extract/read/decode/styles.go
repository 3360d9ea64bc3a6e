package decode

import (
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// A PDF does not state that a word is raised or struck out. Both follow from positions.

// markRaised flags the short words that are set smaller than, and above the baseline of, a word that they touch, and gives
// them that word's baseline. words are in drawing order.
func markRaised(words []PDFWord) {
	const maxRunes = 5
	for i := range words {
		w := &words[i]
		if w.Angle != 0 || w.Font == 0 || utf8.RuneCountInString(w.Text) > maxRunes {
			continue
		}
		for _, k := range [...]int{i - 1, i + 1} {
			if k < 0 || k == len(words) {
				continue
			}
			other := words[k]
			rise, gap := other.Baseline-w.Baseline, max(w.Box.X0, other.Box.X0)-min(w.Box.X1, other.Box.X1)
			isRaised := w.Size < 0.86*other.Size && w.Size > 0.4*other.Size && rise > 0.18*other.Size && rise < 0.72*other.Size
			// Only a mark of one or two characters may stand a space apart. A longer number there is a value beside a large label.
			isNear := gap < 0.2*other.Size || gap < 0.4*other.Size && len(w.Text) <= 2
			if other.Angle == 0 && other.Font != 0 && isRaised && isNear && gap > -0.2*other.Size {
				w.Style, w.Baseline = w.Style|doc.StyleRaised, other.Baseline
				break
			}
		}
	}
}

// maxStrokeTests limits the pairs of a word and a stroke that are examined on a page.
const maxStrokeTests = 20_000_000

// separateStruck returns words with the struck-out ones flagged. It divides a word that is struck out in part, as in a
// printed tracked change.
func (v *view) separateStruck(words []PDFWord, strokes []PDFRect) (out []PDFWord) {
	if len(strokes) == 0 || len(strokes)*len(words) > maxStrokeTests {
		v.markStruck(words, strokes)
		return words
	}
	parts := make([]PDFWord, 0, len(words))
	starts := make([]int, len(words)+1) // of each word in parts
	for i, w := range words {
		var crossing []PDFRect
		for _, s := range strokes {
			if s.X0 < w.Box.X1 && s.X1 > w.Box.X0 && math.Abs(w.Baseline-0.3*w.Size-(s.Y0+s.Y1)/2) < 0.15*w.Size {
				crossing = append(crossing, s)
			}
		}
		if len(crossing) == 0 || w.Angle != 0 || w.Garbled || len(w.Chars) != utf8.RuneCountInString(w.Text) {
			parts = append(parts, w)
		} else {
			parts = append(parts, splitCrossed(w, crossing)...)
		}
		starts[i+1] = len(parts)
	}
	v.markStruck(parts, strokes)
	out = slices.Grow(out, len(words))
	for i := range words {
		own := parts[starts[i]:starts[i+1]]
		if !slices.ContainsFunc(own, func(w PDFWord) bool { return w.Style&doc.StyleStruck != 0 }) {
			own = words[i : i+1]
		}
		for _, part := range own {
			const minShare = 3 // a shorter part is rather what a stroke has missed than a replacement
			isRemnant := minShare*len(part.Text) <= len(words[i].Text) && value.HasAlnum(part.Text)
			part.isCrossed = part.Style&doc.StyleStruck == 0 && (isRemnant || v.isCrossed(part, strokes))
			out = append(out, part)
		}
	}
	return out
}

// isCrossed reports whether a visible stroke runs through most of w. It may strike w out, or be a line of a form.
func (v *view) isCrossed(w PDFWord, strokes []PDFRect) bool {
	const minRise, maxRise, maxThickness = 0.18, 0.55, 0.3 // in font sizes
	return w.Angle == 0 && w.Font != 0 && !w.Slanted && value.HasAlnum(w.Text) && slices.ContainsFunc(strokes, func(s PDFRect) bool {
		rise := w.Baseline - (s.Y0+s.Y1)/2
		if rise < minRise*w.Size || rise > maxRise*w.Size || s.Y1-s.Y0 >= maxThickness*w.Size {
			return false
		}
		s.X0, s.X1 = max(s.X0, w.Box.X0), min(s.X1, w.Box.X1)
		return 2*(s.X1-s.X0) > w.Box.X1-w.Box.X0 && v.showsStroke(s)
	})
}

// splitCrossed returns the runs of characters of w that strokes cross, and those between them.
func splitCrossed(w PDFWord, strokes []PDFRect) (parts []PDFWord) {
	isCrossed := func(c PDFChar) bool {
		x := (c.Box.X0 + c.Box.X1) / 2
		return slices.ContainsFunc(strokes, func(s PDFRect) bool { return s.X0 < x && x < s.X1 })
	}
	text, from, part := []rune(w.Text), 0, w
	for to := 1; to < len(text); to++ {
		if isCrossed(w.Chars[to]) != isCrossed(w.Chars[to-1]) && w.Chars[to].Box.X0 > part.Box.X0 {
			part.Text, part.Chars, part.Box.X1 = string(text[from:to]), w.Chars[from:to], w.Chars[to-1].Box.X1
			parts, from, part.Box.X0 = append(parts, part), to, w.Chars[to].Box.X0
		}
	}
	part.Text, part.Chars, part.Box.X1 = string(text[from:]), w.Chars[from:], w.Box.X1
	return append(parts, part)
}

// markStruck flags the words that a visible stroke crosses from end to end. The stroke must end with the words that it
// crosses, unlike a line of a form onto which text was printed.
func (v *view) markStruck(words []PDFWord, strokes []PDFRect) {
	if len(strokes) == 0 {
		return
	}
	const maxTests = 1_000_000
	middle := func(w *PDFWord) float64 { return w.Baseline - 0.3*w.Size }
	var sorted []*PDFWord
	for i := range words {
		if w := &words[i]; w.Angle == 0 && w.Font != 0 && !w.Slanted {
			sorted = append(sorted, w)
		}
	}
	slices.SortFunc(sorted, func(a, b *PDFWord) int { return int(math.Copysign(1, middle(a)-middle(b))) })
	tests := 0
	for _, s := range strokes {
		const reach = 6 // points
		y := (s.Y0 + s.Y1) / 2
		at, _ := slices.BinarySearchFunc(sorted, y-reach, func(w *PDFWord, y float64) int { return int(math.Copysign(1, middle(w)-y)) })
		var crossed []*PDFWord
		left, right, covered := math.Inf(1), math.Inf(-1), 0.0
		for ; at < len(sorted) && middle(sorted[at]) < y+reach && tests < maxTests; at, tests = at+1, tests+1 {
			w := sorted[at]
			if slack := 0.25 * w.Size; math.Abs(middle(w)-y) < 0.15*w.Size && s.X0 < w.Box.X0+slack && s.X1 > w.Box.X1-slack && s.Y1-s.Y0 < 0.3*w.Size {
				crossed, left, right, covered = append(crossed, w), min(left, w.Box.X0), max(right, w.Box.X1), covered+w.Box.X1-w.Box.X0+w.Size
			}
		}
		if len(crossed) == 0 || max(left-s.X0, s.X1-right) > crossed[0].Size || covered < s.X1-s.X0 || !v.showsStroke(s) {
			continue
		}
		for _, w := range crossed {
			if strings.Trim(w.Text, "-–—−=_") != "" {
				w.Style |= doc.StyleStruck
			}
		}
	}
}

// showsStroke reports whether the page has ink along all of a horizontal stroke, also between letters.
func (v *view) showsStroke(s PDFRect) bool {
	img, scale := v.img, v.scale
	if v.fine != nil {
		img, scale = v.fine, 2*scale
	}
	around := v.box(s, 6)
	if around.Empty() {
		return false
	}
	ground, y := v.ground(around), int((s.Y0+s.Y1)/2*scale)
	for x := int(s.X0*scale) + 2; x < int(s.X1*scale)-2; x++ {
		differs := func(y int) bool { return math.Abs(float64(int(img.GrayAt(x, y).Y)-ground)) > contrast }
		if !differs(y-1) && !differs(y) && !differs(y+1) {
			return false
		}
	}
	return true
}

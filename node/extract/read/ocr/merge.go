package ocr

import (
	"cmp"
	"context"
	"math"
	"regexp"
	"slices"

	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
)

// The built-in recogniser drops or invents characters next to letters that it does not know, but reads a number or a
// Latin word well in isolation. A line is therefore divided at the edges of the external words, and each segment that
// may be a number or a Latin word is read again on its own.

// Distances in pixels of the strip.
const (
	segmentMargin = 6  // of paper on each side of a segment that is read again
	edgeTolerance = 4  // by which the two recognisers may differ about the edge of a word
	minSpace      = 8  // between two words
	minSkipped    = 10 // width of ink that is more than the rule of a table
)

// certainWord is the confidence from which a word of the built-in recogniser is not read again.
const certainWord = 0.99

// cutThousands matches an amount in won, baht or the like that has a space beside a thousands separator.
var cutThousands = regexp.MustCompile(`^[0-9][0-9,]*(, | ,)[0-9]{3}(\S*[,.\p{Hangul}\p{Thai}]\S*)$`)

// segment is a part of a line. Its text is empty if the external recogniser skipped the ink there.
type segment struct {
	word
	from, to float64 // the part with its margins
}

// isCut reports whether no space separates s from a neighbour on a strip of the given width.
func (s segment) isCut(width int) bool {
	return s.from > 0 && s.x0-s.from < segmentMargin || s.to < float64(width) && s.to-s.x1 < segmentMargin
}

// mergeExternal returns the words of l from left to right, given the words that a LineRecogniser read on its strip s.
func (p *page) mergeExternal(ctx context.Context, script alphabet.Script, l line, s strip, external ExternalLine) ([]word, error) {
	unit := l.quad.w / float64(s.w) // l.unit is smaller if the line was stretched
	first := moveWords(l.words, 0, l.unit/unit)
	var out []word
	for _, seg := range divideLine(s, joinCutNumbers(first, external.Words)) {
		own, isSettled := ownWordsIn(first, seg)
		if !isSettled {
			q := l.quad
			centre := q.at((seg.from+seg.to)/2*unit, q.h/2)
			q.cx, q.cy, q.w = centre.x, centre.y, (seg.to-seg.from)*unit
			again, err := p.e.readLine(ctx, p.r, q)
			if err != nil {
				return nil, err
			}
			own = moveWords(again.words, seg.from, again.unit/unit)
		}
		words := chooseWords(script, own, seg.word)
		if script.RightToLeft() && seg.isCut(s.w) { // Tesseract's box of the neighbour may hide some digits
			disputeNumbers(words)
		}
		out = append(out, words...)
	}
	for i := range out {
		out[i].mergedWeakest, out[i].chars = out[i].findWeakest(), nil
		// Both recognisers may read the legal form ООО as zeros, with which no number begins.
		if script == alphabet.Cyrillic && out[i].text == "000" && len(out) > 1 && (i == 0 || !hasDigit(out[i-1].text)) {
			out[i].text = "ООО"
		}
	}
	return moveWords(out, 0, unit/l.unit), nil
}

// moveWords returns a copy of words whose positions along the line are scaled, and then shifted by offset.
func moveWords(words []word, offset, scale float64) []word {
	out := slices.Clone(words)
	for i := range out {
		w := &out[i]
		w.x0, w.x1, w.chars = offset+w.x0*scale, offset+w.x1*scale, slices.Clone(w.chars)
		for k := range w.chars {
			w.chars[k].x = offset + w.chars[k].x*scale
		}
	}
	return out
}

// joinCutNumbers returns a copy of external in which each clear number of own lies within one word. The external
// recogniser may have cut the number or skipped a part of it, and the parts would be read again as separate numbers.
func joinCutNumbers(own []word, external []ExternalWord) []ExternalWord {
	out := slices.Clone(external)
	for _, w := range own {
		if w.conf < clearDigit || !hasDigit(w.text) || !coversInk(w) {
			continue
		}
		joined := ExternalWord{X0: int(w.x0), X1: int(w.x1), Confidence: 1}
		var rest []ExternalWord
		for _, x := range out {
			if overlap := min(float64(x.X1), w.x1) - max(float64(x.X0), w.x0); 2*overlap < min(float64(x.X1-x.X0), w.x1-w.x0) {
				rest = append(rest, x)
				continue
			}
			joined = ExternalWord{Text: joined.Text + x.Text, X0: min(joined.X0, x.X0), X1: max(joined.X1, x.X1), Confidence: min(joined.Confidence, x.Confidence)}
		}
		// Several words with letters stay apart: own may be a misreading of them.
		if parts := len(out) - len(rest); parts == 1 || parts > 1 && (!hasForeignRune(joined.Text) || joined.Confidence < reliableExternal) {
			out = append(rest, joined)
		}
	}
	return out
}

// divideLine returns the segments of s from left to right: the external words, fitted to their ink, and the ink between them.
func divideLine(s strip, words []ExternalWord) []segment {
	slices.SortStableFunc(words, func(a, b ExternalWord) int { return cmp.Compare(a.X0+a.X1, b.X0+b.X1) })
	cols := columns(s.ink, s.w)
	var out []segment
	end := 0 // of the last word
	addSkipped := func(to int) {
		if w := fitToInk(s, end+edgeTolerance, to-edgeTolerance); w.x1-w.x0 >= minSkipped && slices.Max(cols[int(w.x0):int(w.x1)]) > 1 {
			out = append(out, segment{word: w})
		}
	}
	for i, w := range words {
		if i+1 < len(words) && w.X1 > words[i+1].X0 { // boxes overlap where a word's strokes reach over or under its neighbour
			next := &words[i+1]
			from, to := gap(cols, float64(max(next.X0-minSkipped, (w.X0+w.X1)/2)), float64(min(w.X1+minSkipped, (next.X0+next.X1)/2)))
			w.X1, next.X0 = int(from), int(to)
		}
		addSkipped(w.X0)
		fitted := fitToInk(s, max(end, w.X0), w.X1)
		fitted.text, fitted.conf = w.Text, w.Confidence
		out, end = append(out, segment{word: fitted}), int(fitted.x1)
	}
	addSkipped(s.w)
	out = joinTouching(out)
	for i := range out {
		left, right := 0.0, float64(s.w)
		if i > 0 {
			left = out[i-1].x1
		}
		if i+1 < len(out) {
			right = out[i+1].x0
		}
		out[i].from, out[i].to = max(left, out[i].x0-segmentMargin), min(right, out[i].x1+segmentMargin)
	}
	return out
}

// isOneNumber reports whether a and its right neighbour b are parts of one number: they have no foreign letters and no
// space between them, or a narrow gap at a thousands separator.
func isOneNumber(a, b word) bool {
	width := b.x0 - a.x1
	return width < minSpace && !hasForeignRune(a.text+b.text) || width < 2*minSpace && cutThousands.MatchString(a.text+" "+b.text)
}

// joinTouching joins the segments that are parts of one number.
func joinTouching(segments []segment) (out []segment) {
	for _, s := range segments {
		last := len(out) - 1
		if last < 0 || !isOneNumber(out[last].word, s.word) {
			out = append(out, s)
			continue
		}
		w := &out[last].word
		w.text, w.conf, w.x1, w.y0, w.y1 = w.text+s.text, min(w.conf, s.conf), s.x1, min(w.y0, s.y0), max(w.y1, s.y1)
	}
	return out
}

// fitToInk returns a word without text around the ink of s between left and right.
func fitToInk(s strip, left, right int) word {
	left = min(left, s.w-1)
	return measure(nil, s.ink, s.w, float64(left), float64(max(left+1, min(right, s.w))))
}

// ownWordsIn returns the words of the first reading that lie in seg. isSettled reports that reading seg again would not help.
func ownWordsIn(first []word, seg segment) (own []word, isSettled bool) {
	mayBeOwn := seg.text == "" || seg.conf < reliableExternal || hasDigit(seg.text) || !hasForeignRune(seg.text)
	for _, w := range first {
		if w.x0 >= seg.x0-edgeTolerance && w.x1 <= seg.x1+edgeTolerance {
			own = append(own, w)
		}
		mayBeOwn = mayBeOwn || w.conf >= clearLatin && hasDigit(w.text) && w.x0 < seg.x1 && seg.x0 < w.x1
	}
	whole := joinWords(own)
	if len(own) == 0 || math.Abs(whole.x0-seg.x0) > edgeTolerance || math.Abs(whole.x1-seg.x1) > edgeTolerance {
		return nil, !mayBeOwn
	}
	return own, !mayBeOwn || whole.text == seg.text || whole.conf >= certainWord && coversInk(whole)
}

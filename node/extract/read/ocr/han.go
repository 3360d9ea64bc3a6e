package ocr

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode"
)

// Gaps in the ink that separate words in Chinese and Japanese, in pixels of the strip. A character is about 30 wide.
const (
	hanGap      = 20  // always; the margins of narrow characters are smaller
	hanSpaceGap = 7   // if the recogniser also reports a space
	hanSpace    = 0.3 // the posterior from which it does
)

// readHan reads l again with the output layer for Chinese and Japanese. A line without such characters is not changed.
func (p *page) readHan(ctx context.Context, l *line) error {
	out, _, err := p.e.cfg.Han.Run(ctx, l.features, []int64{1, int64(len(l.head)), neckFeatures})
	if err != nil {
		return fmt.Errorf("recognise Chinese or Japanese: %w", err)
	}
	chars := decodeHan(out, p.e.hanCharset())
	if !slices.ContainsFunc(chars, func(c char) bool { return isHan(c.r) }) {
		return nil
	}
	keepLatin(chars, l.words)
	l.words, l.conf = spell(cut(p.r, l.quad, l.stretch), chars)
	l.n = len(chars)
	return nil
}

// decodeHan is like decode for the output of Config.Han.
func decodeHan(out []float32, charset []rune) []char {
	var chars []char
	before, space := 0, 0.0
	for t := range len(out) / 3 {
		class, p := int(out[3*t]), float64(out[3*t+1])
		space = max(space, float64(out[3*t+2]))
		if class > 0 && class < len(charset) { // neither the blank nor the space
			if class != before {
				chars = append(chars, char{space: space})
			}
			if c := &chars[len(chars)-1]; p > c.p {
				c.letter, c.x = letter{r: narrow(charset[class-1]), p: p}, (float64(t)+0.5)*stepWidth
			}
			space = 0
		}
		before = class
	}
	return chars
}

// narrow returns the ASCII form of a full-width character. An image does not show reliably which form was printed.
func narrow(r rune) rune {
	switch {
	case r >= '！' && r <= '～':
		return r - '！' + '!'
	case r == '￥':
		return '¥'
	}
	return r
}

// keepLatin prefers the Latin output layer's digits, separators and clearly read words to the characters at the same
// positions in chars, because only that layer was trained on business documents.
func keepLatin(chars []char, latin []word) {
	for _, w := range latin {
		isClear := w.conf >= clearLatin && len(w.chars) >= 3
		for _, own := range w.chars {
			i := slices.IndexFunc(chars, func(c char) bool { return math.Abs(c.x-own.x) <= stepWidth && c.r == own.r })
			if i < 0 {
				i = slices.IndexFunc(chars, func(c char) bool { return c.x == own.x })
			}
			if i < 0 || own.p <= chars[i].p {
				continue
			}
			isNumeric := unicode.IsDigit(own.r) || own.r == '.' || own.r == ','
			if isNumeric && !isHan(chars[i].r) || isClear && unicode.IsLetter(own.r) && own.p >= certainWord && chars[i].p < sure {
				chars[i].letter = letter{r: own.r, p: own.p}
			}
		}
	}
}

// isHan reports whether r is a Chinese character, a kana, or a sign that is used only with them.
func isHan(r rune) bool { return r >= 0x2E80 }

// partedHan is like parted if a or b is a Chinese or Japanese character, on which the model for spaces was not trained.
func (l layout) partedHan(a, b char) bool {
	from, to := gap(l.cols, a.x, b.x)
	return a.r == ':' || to-from >= hanGap && b.r != ':' || to-from >= hanSpaceGap && b.space >= hanSpace
}

// minRepeatedDigits is the length from which a number is unlikely to be part of another one by chance.
const minRepeatedDigits = 8

// splitJoinedNumbers divides each long number that begins or ends with another number of lines. Chinese tax invoices
// repeat their code directly after the preprinted number, without a space.
func splitJoinedNumbers(lines []*line) {
	var numbers []string
	for _, l := range lines {
		for _, w := range l.words {
			if len(w.text) >= minRepeatedDigits && digitsOf(w.text) == w.text {
				numbers = append(numbers, w.text)
			}
		}
	}
	for _, l := range lines {
		var words []word
		for _, w := range l.words {
			words = append(words, splitAtNumber(w, numbers)...)
		}
		l.words = words
	}
}

// splitAtNumber returns w in two parts if w is one of numbers, and another one lies at either end of w.
func splitAtNumber(w word, numbers []string) []word {
	if !slices.Contains(numbers, w.text) || len(w.chars) != len(w.text) {
		return []word{w}
	}
	for _, number := range numbers {
		at := len(w.text) - len(number)
		if at < minRepeatedDigits || !strings.HasPrefix(w.text, number) && !strings.HasSuffix(w.text, number) {
			continue
		}
		if strings.HasPrefix(w.text, number) {
			at = len(number)
		}
		left, right, middle := w, w, (w.chars[at-1].x+w.chars[at].x)/2
		left.chars, left.x1, right.chars, right.x0 = w.chars[:at:at], middle-edgeTolerance, w.chars[at:], middle+edgeTolerance
		left.spell()
		right.spell()
		return []word{left, right}
	}
	return []word{w}
}

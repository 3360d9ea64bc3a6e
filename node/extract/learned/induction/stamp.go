package induction

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
)

// This file recognises level stamps and warnings, which hold a document even in a free area.

// maxStamp is the number of words of the longest stamp or warning.
const maxStamp = 4

var (
	stampWords   = sync.OnceValue(func() map[string]bool { return squashedWords("copies", "paid stamps", "refusal stamps") })
	refusalWords = sync.OnceValue(func() map[string]bool { return squashedWords("refusal stamps") })
)

// hasTerm reports whether isTerm accepts a run of words, which it also receives squashed and joined.
func hasTerm(words []*token, isTerm func(run []*token, joined string) bool) bool {
	for i := range words {
		joined := ""
		for k, next := range firstN(words[i:], maxStamp) {
			if joined += next.squashed; isTerm(words[i:i+k+1], joined) {
				return true
			}
		}
	}
	return false
}

// hasNewWarning reports whether words have a warning that no example prints: one of several words, such as "no longer
// valid", or a refusal in a short text, such as "do not use". In a sentence, "failed" is an ordinary verb.
func (c *comparison) hasNewWarning(words []*token) bool {
	return hasTerm(words, func(run []*token, joined string) bool {
		isWarning := len(run) > 1 && warningWords()[joined] || len(words) <= maxStamp && refusalWords()[joined]
		return isWarning && c.printed.pairs[keyOf(run[max(0, len(run)-2):])] == 0
	})
}

// isStamp reports whether text is a warning, is a short text with a mark such as "copy", or stands out by its type.
func (j *areaJudge) isStamp(text []*token) bool {
	words := filter(text, (*token).isWording)
	isMark := func(_ []*token, joined string) bool { return stampWords()[joined] }
	if j.hasNewWarning(words) || len(words) <= maxStamp && hasTerm(words, isMark) {
		return true
	}
	// The margins are smaller than in typeSize.exceeds. Capitals do not fill the height of a line.
	size, body := sizeOf(text...), j.bodySize()
	isTall := 5*size.height >= 6*body.height || isInCapitals(words) && 10*size.height >= 11*body.height
	return isTall && 5*size.width >= 6*body.width || j.hasStampFont(words)
}

func isInCapitals(words []*token) bool {
	text := textOf(words)
	return len(text) > maxSymbol && text == strings.ToUpper(text) && text != strings.ToLower(text)
}

// hasStampFont reports whether the file sets one of words in a larger font than the page's text and the values, or a
// short text in bold capitals although no value is bold. A scan has no fonts, and no reading has colours.
func (j *areaJudge) hasStampFont(words []*token) bool {
	const minRatio = 1.2
	if len(words) == 0 {
		return false
	}
	usual := j.bodyFont(words[0].line().page)
	isBold := func(t *token) bool { return j.source.wordOf(t).Style&doc.StyleBold != 0 }
	isLarge := func(t *token) bool { return usual.size > 0 && j.source.wordOf(t).Size >= minRatio*usual.size }
	return slices.ContainsFunc(words, isLarge) ||
		!usual.isBold && len(words) <= maxStamp && isInCapitals(words) && count(words, isBold) == len(words)
}

// font is the size of a text as its file states it, or 0, and its weight.
type font struct {
	size   float32
	isBold bool
}

// bodyFont returns the median font size of a page, or that of the smallest single value if that is larger. The font is
// bold if most of those values are.
func (j *areaJudge) bodyFont(page int) font {
	if f, ok := j.fonts[page]; ok {
		return f
	}
	var sizes, ofValues []float32
	for _, w := range j.source.pages[page].Words {
		sizes = append(sizes, w.Size)
	}
	bold := 0
	for c := range j.valueCells {
		w := j.source.wordOf(last(c.tokens))
		ofValues, bold = append(ofValues, w.Size), bold+bit(w.Style&doc.StyleBold != 0)
	}
	f := font{isBold: 2*bold > len(ofValues)}
	if slices.Sort(sizes); len(sizes) > 0 {
		f.size = sizes[len(sizes)/2]
	}
	if len(ofValues) > 0 {
		f.size = max(f.size, slices.Min(ofValues))
	}
	j.fonts[page] = f
	return f
}

// wordOf returns the word of the page that holds t, or the zero value.
func (s *source) wordOf(t *token) doc.Word {
	box := s.boxes[t.index]
	x, y := (box[0]+box[2])/2, (box[1]+box[3])/2
	for _, w := range s.pages[t.line().page].Words {
		if w.Box.Overlaps(doc.Box{x, y, x + 1, y + 1}) && strings.Contains(w.Text, t.text) {
			return w
		}
	}
	return doc.Word{}
}

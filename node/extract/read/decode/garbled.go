package decode

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
)

// Some PDF printers take accented letters from a second font that has no Unicode mapping. The text layer then spells
// "Částka" as "ýástka", but its numbers and most words are exact. Only the garbled words need OCR.
const (
	maxGarbledShare = 0.3 // of a page's words; with more, OCR reads the whole page
	maxGarbledWords = 200
)

// splitGarbled separates the words that OCR must read: all garbled words of an unreadable text layer, and otherwise the
// words that lack a character. It returns all words as intact if too many are garbled, or if one of them is not upright.
func splitGarbled(words []PDFWord) (intact, garbled []PDFWord) {
	isReadable := readable(words)
	if isReadable && !slices.ContainsFunc(words, lacksCharacter) {
		return words, nil
	}
	for _, w := range words {
		if w.Garbled && !isReadable || lacksCharacter(w) {
			garbled = append(garbled, w)
		} else {
			intact = append(intact, w)
		}
	}
	turned := mainAngle(words) != 0 || slices.ContainsFunc(garbled, func(w PDFWord) bool { return w.Angle != 0 || w.Slanted })
	if turned || len(garbled) > maxGarbledWords || float64(len(garbled)) > maxGarbledShare*float64(len(words)) {
		return words, nil
	}
	return intact, garbled
}

// lacksCharacter reports whether w has a glyph without a meaning, such as an unmapped ligature, beside letters or digits.
func lacksCharacter(w PDFWord) bool {
	return w.Garbled && strings.ContainsRune(w.Text, unicode.ReplacementChar) &&
		strings.ContainsFunc(w.Text, func(c rune) bool { return unicode.IsLetter(c) || unicode.IsDigit(c) })
}

// GarbledWord is a word of a text layer whose characters are not the ones that the page shows.
type GarbledWord struct {
	Index int     // in Page.Words
	Strip doc.Box // the word with the margin that OCR needs
}

// locateGarbled finds each of garbled among words, the words of the page in reading order.
func locateGarbled(garbled []PDFWord, words []doc.Word, place placer) (out []GarbledWord) {
	const beside, above, below = 0.2, 1.05, 0.4 // from the ink and the baseline, in font sizes
	for _, g := range garbled {
		box := place.box(g.Box)
		if i := slices.IndexFunc(words, func(w doc.Word) bool { return w.Box == box && (g.Visual || w.Text == normalise(g.Text)) }); i >= 0 {
			strip := PDFRect{g.Box.X0 - beside*g.Size, g.Baseline - above*g.Size, g.Box.X1 + beside*g.Size, g.Baseline + below*g.Size}
			out = append(out, GarbledWord{i, place.box(strip).Union(box)})
		}
	}
	return out
}

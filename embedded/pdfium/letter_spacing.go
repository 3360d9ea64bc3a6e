package pdfium

import (
	"math"
	"slices"
	"unicode"
)

// Limits of the gap between the characters of letter-spaced text, × font size.
const minLetterSpacing, maxLetterSpacing = 0.08, 0.45

// textRun identifies the characters of one line that have the same font size.
type textRun struct {
	line int
	size float64
}

func (c positionedChar) run() textRun { return textRun{c.line, math.Round(c.size)} }

// findLetterSpacing returns the median gap between the characters of each run, as a multiple of the font size. chars are
// sorted by line and position. The result is nil unless most letters on the page stand apart, so that a page of
// single digits is left as it is.
func findLetterSpacing(chars []positionedChar) map[textRun]float64 {
	gaps, letterPairs, spacedPairs := map[textRun][]float64{}, 0, 0
	for i := 1; i < len(chars); i++ {
		left, c := chars[i-1], chars[i]
		gap := (c.from - left.to) / c.size
		if left.run() != c.run() || gap > maxLetterSpacing {
			continue
		}
		gaps[c.run()] = append(gaps[c.run()], gap)
		if unicode.IsLetter(left.char) && unicode.IsLetter(c.char) {
			if letterPairs++; gap >= minLetterSpacing {
				spacedPairs++
			}
		}
	}
	if spacedPairs < minWordsForScramble || 2*spacedPairs <= letterPairs {
		return nil
	}
	spacing := map[textRun]float64{}
	for run, all := range gaps {
		slices.Sort(all)
		spacing[run] = max(0, all[(len(all)-1)/2])
	}
	return spacing
}

package handwriting

import (
	"math"
	"slices"
	"strings"
	"unicode"
)

// Word describes a word of a line.
type Word struct {
	Text   string
	Score  float64 // the mean Score of its steps
	Steps  int     // a character is two to four steps wide
	Gap    float64 // to the word before it, in heights of the line
	Struck bool
}

// IsClearlyWritten reports whether w is handwriting, judging by w alone.
func (w Word) IsClearlyWritten() bool {
	const minScore = 4
	return w.Score >= minScore && w.Steps >= usualSteps
}

// The costs are in the unit of Score, for a word of usualSteps.
const (
	usualSteps = 8
	entryCost  = 1.25 // of each run of handwritten words, on a page that may be all print
	changeCost = 1.5  // of a change between print and handwriting within a phrase
)

// On a page that was evidently filled in or corrected by hand, a lower score suffices.
const (
	filledInShare    = 0.06 // of the steps of the page
	filledInDiscount = 1.25
)

// Classify reports for each word of each line of a page whether it is handwritten. A short word shows too little by
// itself, so its neighbours and the rest of the page count too.
func Classify(lines [][]Word) [][]bool {
	all := slices.Concat(lines...)
	threshold := chooseThreshold(all)
	out, written, steps := make([][]bool, len(lines)), 0, 0
	for i, words := range lines {
		out[i] = classifyLine(words, threshold, entryCost)
		for k, w := range words {
			if steps += w.Steps; out[i][k] {
				written += w.Steps
			}
		}
	}
	if float64(written) < filledInShare*float64(steps) && !slices.ContainsFunc(all, func(w Word) bool { return w.Struck }) {
		return out
	}
	for i, words := range lines {
		out[i] = classifyLine(words, threshold-filledInDiscount, 0)
	}
	return out
}

// chooseThreshold returns the score that separates handwriting from the print among words. Poor print and unusual
// typefaces raise the scores of a whole page.
func chooseThreshold(words []Word) float64 {
	const maxPrint, minWords, clean, poor = 2, 8, -7, -3
	var scores []float64
	for _, w := range words {
		if w.Score < maxPrint {
			scores = append(scores, w.Score)
		}
	}
	median := -6.0
	if slices.Sort(scores); len(scores) >= minWords {
		median = max(clean, min(poor, scores[len(scores)/2]))
	}
	return 3.6 + 0.6*median
}

// classifyLine returns the assignment of words to print and handwriting with the most evidence, by Viterbi's algorithm.
func classifyLine(words []Word, threshold, entry float64) []bool {
	printed, written := 0.0, math.Inf(-1)  // the evidence for the best assignments that end in each class
	changes := make([][2]bool, len(words)) // whether the best way to a printed and a written word is from the other class
	for i, w := range words {
		cost := 0.0
		if i > 0 {
			cost = costOfChange(words[i-1], w)
		}
		changes[i] = [2]bool{written-cost > printed, printed-cost-entry > written}
		printed, written = max(printed, written-cost), max(written, printed-cost-entry)+w.evidence(threshold)
	}
	out, isWritten := make([]bool, len(words)), written > printed
	for i := len(words) - 1; i >= 0; i-- {
		if out[i] = isWritten; isWritten {
			isWritten = !changes[i][1]
		} else {
			isWritten = changes[i][0]
		}
	}
	return out
}

// evidence returns how strongly w speaks for handwriting. It is negative for print.
func (w Word) evidence(threshold float64) float64 {
	const maxMargin, maxSteps, strokeScore = 6, 12, 2
	if strings.ContainsFunc(w.Text, func(r rune) bool { return unicode.IsLetter(r) && !unicode.Is(unicode.Latin, r) }) {
		return math.Inf(-1) // the layer was trained on Latin script only
	}
	if w.Struck {
		threshold += strokeScore
	}
	return max(-maxMargin, min(maxMargin, w.Score-threshold)) * float64(min(w.Steps, maxSteps)) / usualSteps
}

// costOfChange returns the cost of a change between print and handwriting from a to the next word b. An entry usually
// begins after a label, a wide gap or the number that it corrects.
func costOfChange(a, b Word) float64 {
	const wideGap = 0.7
	switch {
	case strings.HasSuffix(a.Text, ":") || b.Gap > wideGap || a.Struck || b.Struck:
		return 0
	case hasDigit(a.Text) && hasDigit(b.Text) && min(a.Steps, b.Steps) >= minSteps && math.Abs(a.Score-b.Score) >= clearDifference:
		return -entryCost
	case hasDigit(a.Text) && hasDigit(b.Text):
		return changeCost / 2
	}
	return changeCost
}

func hasDigit(text string) bool { return strings.ContainsFunc(text, unicode.IsDigit) }

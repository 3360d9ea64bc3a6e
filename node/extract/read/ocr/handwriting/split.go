package handwriting

import (
	"math"
	"regexp"
)

// Limits for two adjacent words, or parts of a word, that differ clearly.
const (
	minSteps        = 5
	minGap          = 0.06
	clearDifference = 9 // between their scores
)

var (
	endsNumber   = regexp.MustCompile(`\d-?$`) // a stroke may have been read as a minus sign
	beginsNumber = regexp.MustCompile(`^-?\d`)
	endsLabel    = regexp.MustCompile(`\pL{2}\.?:$|\pL{4}\.$`)
	hasTwoDigits = regexp.MustCompile(`\d.*\d`)
)

// Split is a division of a word between two characters. Right.Gap is the width of the paper between them.
type Split struct{ Left, Right Word }

// ChooseSplit returns the index of the split that separates handwriting from a printed label or number, or -1 if there
// is none. splits holds all divisions of one word, from left to right. isStruck reports whether a line runs through the
// left or the right part of a split, but not through the whole word.
func ChooseSplit(splits []Split, isStruck func(index int, left bool) bool) int {
	best, longest := -1, 0
	for i, s := range splits { // each part of a struck number is struck too, so the longest one counts
		if printed, _ := s.parts(); printed.Steps > longest && s.mayBeCorrection() && isStruck(i, s.isLeftPrinted()) {
			best, longest = i, printed.Steps
		}
	}
	if best >= 0 {
		return best
	}
	most := 0.0
	for i, s := range splits {
		if evidence := s.evidence(); evidence > most {
			best, most = i, evidence
		}
	}
	if best < 0 || !splits[best].followsLabel() && !isApart(splits, best) {
		return -1
	}
	return best
}

func (s Split) isLeftPrinted() bool { return s.Left.Score < s.Right.Score }

func (s Split) parts() (printed, written Word) {
	if s.isLeftPrinted() {
		return s.Left, s.Right
	}
	return s.Right, s.Left
}

func (s Split) followsLabel() bool { return s.isLeftPrinted() && endsLabel.MatchString(s.Left.Text) }

func (s Split) dividesNumber() bool {
	return endsNumber.MatchString(s.Left.Text) && beginsNumber.MatchString(s.Right.Text)
}

// mayBeCorrection reports whether s may lie between a struck-out number and its replacement. The stroke raises the
// score of the print, so a small difference suffices.
func (s Split) mayBeCorrection() bool {
	const minDifference, minScore, digitSteps = 2, -3, 3
	printed, written := s.parts()
	isSeparate := written.Steps >= usualSteps-1 || written.Steps >= digitSteps && s.Right.Gap >= minGap
	return written.Score >= max(minScore, printed.Score+minDifference) && isSeparate && s.dividesNumber() && hasTwoDigits.MatchString(printed.Text)
}

// evidence returns 0 unless s lies after a label or between two numbers, and the parts differ clearly. The result is
// largest at the best such place.
func (s Split) evidence() float64 {
	printed, written := s.parts()
	difference := written.Score - printed.Score
	if difference < clearDifference || written.Score <= 0 || min(printed.Steps, written.Steps) < minSteps ||
		!s.followsLabel() && !s.dividesNumber() {
		return 0
	}
	return difference * math.Sqrt(float64(printed.Steps*written.Steps))
}

// isApart reports whether the gap at splits[at] is wider than all gaps within the printed part. A pen's mark on some
// digits of a printed number raises their score too, but leaves no gap.
func isApart(splits []Split, at int) bool {
	const minLoneGap = 0.3
	within := splits[at+1:]
	if splits[at].isLeftPrinted() {
		within = splits[:at]
	}
	widest := minGap
	if len(within) == 0 {
		widest = minLoneGap
	}
	for _, s := range within {
		widest = max(widest, s.Right.Gap)
	}
	return splits[at].Right.Gap > widest
}

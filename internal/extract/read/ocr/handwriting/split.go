package handwriting

import (
	"math"
	"regexp"
)

// Limits for two adjacent words, or parts of a word, that differ clearly.
const (
	minSteps        = 5
	clearDifference = 9 // between their scores
)

var (
	endsNumber   = regexp.MustCompile(`\d-?$`) // a stroke may have been read as a minus sign
	beginsNumber = regexp.MustCompile(`^\d([^-]|$)`)
	endsLabel    = regexp.MustCompile(`\pL{2}\.?:$|\pL{4}\.$`)
	hasTwoDigits = regexp.MustCompile(`\d.*\d`)
)

// Split is a possible division of a word into a printed and a handwritten part.
type Split struct{ Left, Right Word }

// IsLeftPrinted reports whether the left part is the printed one.
func (s Split) IsLeftPrinted() bool { return s.Left.Score < s.Right.Score }

func (s Split) followsLabel() bool { return s.IsLeftPrinted() && endsLabel.MatchString(s.Left.Text) }

// Evidence returns a number that is largest at the best place to divide a word. It is 0 unless s lies after a label or
// between two numbers, and the parts differ.
func (s Split) Evidence() float64 {
	const minDifference = 4
	difference := math.Abs(s.Left.Score - s.Right.Score)
	if difference < minDifference || min(s.Left.Steps, s.Right.Steps) < minSteps ||
		!s.followsLabel() && !(endsNumber.MatchString(s.Left.Text) && beginsNumber.MatchString(s.Right.Text)) {
		return 0
	}
	return difference * math.Sqrt(float64(s.Left.Steps*s.Right.Steps))
}

// IsCertain reports whether a word must be divided at s, which has Evidence. A pen's mark on a printed number raises the
// score too, so numbers must also stand apart, or the printed one must be struck out. printGap is the widest gap within
// the printed part in the unit of Word.Gap, and is negative if that part has one character.
func (s Split) IsCertain(printGap float64) bool {
	const minGap, minLoneGap = 0.06, 0.3
	printed, written := s.Left, s.Right
	if !s.IsLeftPrinted() {
		printed, written = written, printed
	}
	isClear := written.Score-printed.Score >= clearDifference && written.Score > 0
	isApart := s.Right.Gap >= minGap && s.Right.Gap > printGap && (printGap >= 0 || s.Right.Gap >= minLoneGap)
	return isClear && (isApart || s.followsLabel()) || printed.Struck && hasTwoDigits.MatchString(printed.Text)
}

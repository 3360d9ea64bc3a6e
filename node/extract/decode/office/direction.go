package office

import (
	"slices"
	"unicode"
)

// direction is the writing direction of a word.
type direction int

const (
	neutral direction = iota // no letters, as in a number
	leftToRight
	rightToLeft
)

// directionOf returns the direction of the first letter of w.
func directionOf(w Word) direction {
	for _, r := range w.Text {
		switch {
		case !unicode.IsLetter(r):
		case unicode.In(r, unicode.Hebrew, unicode.Arabic, unicode.Syriac, unicode.Thaana):
			return rightToLeft
		default:
			return leftToRight
		}
	}
	return neutral
}

// placeRightToLeft moves the words of a line, which were placed from left to right in reading order, to where they are
// printed. The first letter decides the direction of the line.
func placeRightToLeft(line []Word) {
	if !slices.ContainsFunc(line, func(w Word) bool { return directionOf(w) == rightToLeft }) {
		return
	}
	base := directionOf(line[slices.IndexFunc(line, func(w Word) bool { return directionOf(w) != neutral })])
	if base == rightToLeft {
		mirror(line)
	}
	first, last := -1, -1 // of the current run against the line's direction
	for i := 0; i <= len(line); i++ {
		switch {
		case i == len(line) || directionOf(line[i]) == base:
			if first >= 0 {
				mirror(line[first : last+1])
			}
			first = -1
		case directionOf(line[i]) == neutral:
		case first < 0:
			first, last = i, i
		default:
			last = i
		}
	}
}

// mirror reverses the positions of adjacent words within the space that they occupy.
func mirror(words []Word) {
	a, z := words[0], words[len(words)-1]
	left, right := min(a.X, z.X), max(a.X+a.Width, z.X+z.Width)
	for i, w := range words {
		words[i].X = left + right - w.X - w.Width
	}
}

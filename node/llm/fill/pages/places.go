package pages

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
)

// Limits on the extent of one value.
const (
	maxValueLines = 8  // of a table row
	maxTextLines  = 60 // of a text, such as a clause
	maxLineGap    = 3  // to the next line of a text; lines of other columns may lie between
)

// inside reports whether box small lies entirely within box large.
func inside(small, large doc.Box) bool {
	return small[0] >= large[0] && small[1] >= large[1] && small[2] <= large[2] && small[3] <= large[3]
}

// Limits on the other words in a value's cell, beyond which the cell counts as a sentence rather than a form
// entry.
const (
	maxLabelWords = 4 // before the value
	unitLetters   = 3 // of a word after the value: "EUR", "kg"
	unitWords     = 1
)

// InProse reports whether the words at p are part of a sentence.
func (f *Finder) InProse(p Location) bool {
	rw := f.text.Rows[p.Row]
	at := locate.TokensIn(rw, doc.Box{p.Box[0], rw.Box[1], p.Box[2], rw.Box[3]})
	return at.To > 0 && inSentence(rw, at)
}

// inSentence reports whether the words in span at are part of a sentence: other words follow them in their cell,
// or many precede them. Forms and tables put a value at the end of a cell, whereas a prompt injection puts it in a
// sentence.
func inSentence(rw *layout.Row, at layout.Span) bool {
	before, after := 0, 0
	for i, t := range rw.Tokens {
		switch {
		case t.Cell != rw.Tokens[at.From].Cell && t.Cell != rw.Tokens[at.To-1].Cell:
		case i < at.From && t.Squash != "":
			before++
		case i >= at.To && value.HasLetters(t.Text, unitLetters+1):
			return true
		case i >= at.To && value.HasLetters(t.Text, 1):
			after++
		}
	}
	return after > unitWords || before > maxLabelWords
}

// onLines returns the locations on the lines [from, to). places must be sorted by line.
func onLines(places []Location, from, to int) []Location {
	return places[firstFrom(places, from):firstFrom(places, max(from, to))]
}

// firstFrom returns the index of the first location on or below the given line. places must be sorted by line.
func firstFrom(places []Location, line int) int {
	i, _ := slices.BinarySearchFunc(places, line, func(p Location, line int) int { return p.Row - line })
	return i
}

// IsLegible reports whether OCR is confident of all words on the first line of p.
func (f *Finder) IsLegible(p Location) bool {
	return !slices.ContainsFunc(f.text.Rows[p.Row].Tokens, func(word layout.Token) bool {
		return word.Conf < locate.MinLegibleConfidence && inside(word.Box, p.Box)
	})
}

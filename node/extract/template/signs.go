package template

import (
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// This file handles the signs and units that change the meaning of a value, although comparisons of text ignore them.

const (
	comparisonSigns = "<>≤≥~≈±"
	minusSigns      = "-−–"
)

// textAround returns the text of the cell of s before and after s.
func textAround(s *span) (before, after string) {
	cell := s.row.CellOf(s.at.From)
	before, after, _ = strings.Cut(s.row.TextOf(layout.Span{From: s.at.From, To: cell.To}), s.text)
	return s.row.TextOf(layout.Span{From: cell.From, To: s.at.From}) + before, after
}

// signBefore returns the run of signs from set, and of equals signs after them, that precedes s in its cell.
func signBefore(s *span, set string) string {
	before, _ := textAround(s)
	before = strings.TrimSpace(before)
	return strings.TrimLeft(before[len(strings.TrimRight(before, set+"=")):], "=")
}

// qualifiersOf returns the digest of the sign before a number and of the short word after it, as in "< 5 kg", or 0.
func qualifiersOf(ft doc.FieldType, s *span) hash {
	const maxUnitLength = 6
	if kindOf(ft) != numberSpan {
		return 0
	}
	_, after := textAround(s)
	unit, _, _ := strings.Cut(strings.TrimSpace(after), " ")
	if len(unit) > maxUnitLength || !strings.ContainsFunc(unit, unicode.IsLetter) {
		unit = ""
	}
	if all := signBefore(s, comparisonSigns+minusSigns) + value.Squash(unit); all != "" {
		return hashOf(all)
	}
	return 0
}

// isRespelling reports whether two texts differ only in case, spaces and punctuation that has no meaning.
func isRespelling(a, b string) bool {
	return value.Squash(a) == value.Squash(b) && signsOf(a) == signsOf(b)
}

// signsOf returns the digits of text with the signs that have a meaning: comparisons, plus and per cent signs, a minus
// at the start of a number or the end of a word, and punctuation between digits.
func signsOf(text string) string {
	var signs strings.Builder
	previous := ' '
	runes := []rune(text + " ")
	for i, r := range runes[:len(runes)-1] {
		next := runes[i+1]
		switch isMinus := strings.ContainsRune(minusSigns, r); {
		case isMinus && (value.IsAlnum(previous) && next == ' ' || !unicode.IsLetter(previous) && value.IsDigit(next)):
			signs.WriteByte('-')
		case value.IsDigit(r), strings.ContainsRune(comparisonSigns+"+%", r), unicode.IsPunct(r) && value.IsDigit(previous) && value.IsDigit(next):
			signs.WriteRune(r)
		}
		previous = r
	}
	return signs.String()
}

package list

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// isBlank reports whether a cell is empty, a dash or a database's word for a missing value. The error #N/A is not blank.
func isBlank(cell string) bool {
	return strings.Trim(cell, " -–") == "" || cell[0] != '#' && containsWord(loadVocabulary().Blank, cell)
}

// isNo reports whether a cell is blank, zero or a word for "no".
func isNo(cell string) bool {
	return isBlank(cell) || containsWord(loadVocabulary().No, cell) || hasMagnitude(cell, 0)
}

// isYes reports whether a cell is one or a word for "yes".
func isYes(cell string) bool {
	return containsWord(loadVocabulary().Yes, cell) || hasMagnitude(cell, 1)
}

// isFlag reports whether a cell means yes or no.
func isFlag(cell string) bool { return isNo(cell) || isYes(cell) }

// hasMagnitude reports whether a cell is the number n or -n, with any decimal places.
func hasMagnitude(cell string, n float64) bool {
	x, err := strconv.ParseFloat(strings.Replace(cell, ",", ".", 1), 64)
	return err == nil && math.Abs(x) == n
}

// isLetterCode reports whether a cell is a single letter.
func isLetterCode(cell string) bool {
	r, size := utf8.DecodeRuneInString(cell)
	return size == len(cell) && unicode.IsLetter(r)
}

// isBlock reports whether a status is a word for a block, or begins with one, as "Blocked for payment" does.
func (w *vocabulary) isBlock(status string) bool {
	first, _, _ := strings.Cut(status, " ")
	return containsWord(w.Blocks, status) || containsWord(w.Blocks, first)
}

// suggestsBlock reports whether an unrecognised heading may be that of a payment block.
func (w *vocabulary) suggestsBlock(heading string) bool {
	return containsStem(w.BlockStems, heading) && !w.isUnrelated(heading)
}

// isUnrelated reports whether a heading is known not to be about a payment block.
func (w *vocabulary) isUnrelated(heading string) bool { return containsStem(w.UnrelatedStems, heading) }

// containsStem reports whether s, once normalised with value.Squash, contains one of the normalised stems.
func containsStem(stems []string, s string) bool {
	s = value.Squash(s)
	return slices.ContainsFunc(stems, func(stem string) bool { return strings.Contains(s, stem) })
}

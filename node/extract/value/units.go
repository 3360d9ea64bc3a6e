package value

import (
	"cmp"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/locale"
)

// PieceCode is the UN/ECE unit code for a counted item ("one"). E-invoices use it for nearly everything printed as
// pieces or without a unit.
const PieceCode = "C62"

// units returns a map from printed units, normalised with Squash, to the UN/ECE Recommendation 20 codes that
// e-invoices use.
var units = lazyLocaleMap(func(e *locale.Entry, to map[string]string) {
	for code, words := range e.Units {
		to[Squash(code)] = code
		for _, w := range words {
			to[Squash(w)] = code
		}
	}
})

// IsUnit reports whether word is a known unit.
func IsUnit(word string) bool { return units()[Squash(word)] != "" }

// UnitCode returns the UN/ECE code of the printed unit s, or s itself, tidied, if the unit is unknown.
func UnitCode(s string) string { return cmp.Or(units()[Squash(s)], Tidy(s)) }

// UnitFromHeading returns the UN/ECE code of a unit of time or measure among the words of the column heading s, or false if
// there is none.
func UnitFromHeading(s string) (string, bool) {
	for _, w := range strings.FieldsFunc(s, func(c rune) bool { return !unicode.IsLetter(c) && c != '²' && c != '³' }) {
		if c, ok := units()[Squash(w)]; ok && c != PieceCode && len([]rune(w)) > 2 {
			return c, true
		}
	}
	return "", false
}

var perUnit = locale.NewPattern(`(?i)(?:\(|\b{per}\s)\s?([\p{L}²³]{2,14})\b`)

// UnitFromDescription returns the UN/ECE code of the unit that an item description names, as in "Travel (hours)" or "per
// litre", or false if it names none.
func UnitFromDescription(s string) (string, bool) {
	for _, m := range perUnit.FindAllStringSubmatch(s, -1) {
		if c, ok := units()[Squash(m[1])]; ok && len([]rune(m[1])) > 2 {
			return c, true
		}
	}
	return "", false
}

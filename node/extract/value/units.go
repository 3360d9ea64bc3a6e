package value

import (
	"cmp"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/locale"
)

// PieceCode is the code of a thing counted ("one"): what e-invoices write for
// nearly everything that is printed as pieces, or without a unit.
const PieceCode = "C62"

// units maps printed units, in the form of Squash, to the codes of UN/ECE Recommendation 20, in
// which e-invoices write them.
var units = table(func(e *locale.Entry, to map[string]string) {
	for code, words := range e.Units {
		to[Squash(code)] = code
		for _, w := range words {
			to[Squash(w)] = code
		}
	}
})

// IsUnit says whether a word is a unit.
func IsUnit(word string) bool { return units()[Squash(word)] != "" }

// UnitCode gives the code of a printed unit, or the unit as printed.
func UnitCode(s string) string { return cmp.Or(units()[Squash(s)], Tidy(s)) }

// UnitIn finds a unit of time or measure among the words of a table's head.
func UnitIn(s string) (string, bool) {
	for _, w := range strings.FieldsFunc(s, func(c rune) bool { return !unicode.IsLetter(c) && c != '²' && c != '³' }) {
		if c, ok := units()[Squash(w)]; ok && c != PieceCode && len([]rune(w)) > 2 {
			return c, true
		}
	}
	return "", false
}

var perUnit = locale.NewPattern(`(?i)(?:\(|\b{per}\s)\s?([\p{L}²³]{2,14})\b`)

// UnitNamed finds the unit that a description names: "Travel (hours)", "per litre".
func UnitNamed(s string) (string, bool) {
	for _, m := range perUnit.FindAllStringSubmatch(s, -1) {
		if c, ok := units()[Squash(m[1])]; ok && len([]rune(m[1])) > 2 {
			return c, true
		}
	}
	return "", false
}

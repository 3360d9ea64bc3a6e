package value

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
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

// UnitColumn is the column of a built-in table that stores the unit of a row's quantity, as a UN/ECE code if it has one.
const UnitColumn = "unit"

// PrintedUnit returns a cell of UnitColumn as the page prints it, or "" if the cell is only the default for a row without a
// unit. If the cell has a code but no printed form, because it comes from an e-invoice or a reviewer, PrintedUnit returns
// the code and true.
func PrintedUnit(cell doc.Field) (unit string, isCode bool) {
	if !IsUnit(cell.Value) || UnitCode(cell.Value) != cell.Value {
		return cell.Value, false
	}
	if cell.Source == doc.FromXML {
		return cell.Value, true
	}
	isNoLetter := func(r rune) bool { return !unicode.IsLetter(r) }
	for _, word := range slices.Concat([]string{cell.Raw}, strings.Fields(cell.Raw), strings.FieldsFunc(cell.Raw, isNoLetter)) {
		if word = strings.Trim(word, " ()[]/"); word != "" && UnitCode(word) == cell.Value {
			return word, false
		}
	}
	if cell.Value == PieceCode && cell.Raw == "" && cell.Source != doc.FromPerson {
		return "", false
	}
	return cell.Value, true
}

// unitAbbreviations returns the usual English form of each UN/ECE code, which is the first in the locale data.
var unitAbbreviations = lazyLocaleMap(func(e *locale.Entry, to map[string]string) {
	for code, words := range e.Units {
		if e.Name == "English" {
			to[code] = words[0]
		}
	}
})

// AbbreviateUnit returns the English abbreviation of a UN/ECE code, such as "kg" for KGM, or else the code.
func AbbreviateUnit(code string) string { return cmp.Or(unitAbbreviations()[code], code) }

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

package value

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
)

// Quantity is a number and its unit, as printed; "" where none stands beside it.
type Quantity struct {
	Found
	Unit string
}

var (
	numberForm = pattern.New(`[-–−+]?(?:\d{1,3}(?:[ \x{a0}\x{202f}]\d{3}\b(?:[.,]\d+)?)+|\d(?:[\d.,'’]*\d)?)`)
	unitForm   = pattern.New(`^[ \x{a0}\x{202f}]?((?:°|º) ?[CFK]\b|[\p{L}°%‰µ²³"/][\p{L}\d°%‰µ²³/.·^-]*)`)
	// unitSaid is a unit in a caption or a head: "Gewicht (kg)", "Höhe in cm".
	unitSaid = locale.NewPattern(`[(\[]\s*(?:{measured in} )?((?:°|º) ?[CFK]|[\p{L}°%‰µ²³/][\p{L}\d°%‰µ²³/.·^-]*)\s*[)\]]|\s{measured in} ((?:°|º) ?[CFK]|[\p{L}%µ²³/]{1,6})\s*:?$`)
)

// longestUnit is how many letters a unit has at most: "Umdrehungen/min" is none that is worth more.
const longestUnit = 12

// FindQuantities finds the numbers of a text with their units. What is part of a word, a date or a
// time is none.
func FindQuantities(s string, h Hints) []Quantity {
	var out []Quantity
	at := 0
	for m := findFrom(numberForm, s, at); m != nil; m = findFrom(numberForm, s, at) {
		start, end := m[0], m[1]
		at = end
		before, _ := utf8.DecodeLastRuneInString(s[:start])
		after, size := utf8.DecodeRuneInString(s[end:])
		next, _ := utf8.DecodeRuneInString(s[end+size:])
		if start > 0 && (IsAlnum(before) || strings.ContainsRune("./:", before) && start > 1) || strings.ContainsRune("/:-.", after) && IsDigit(next) {
			at = len(s) - len(strings.TrimLeft(s[end:], "0123456789./:-"))
			continue
		}
		v, ok := CanonicalNumber(s[start:end], h)
		if !ok {
			continue
		}
		if glued := wordAt(s[end:]); !unitLike(glued) && utf8.RuneCountInString(glued) > 3 || HasDigit(glued) {
			at = end + len(glued) // "1EMH0012345678"
			continue
		}
		q := Quantity{Found: Found{Value: v, Start: start, End: end}}
		if u := unitForm.FindStringSubmatchIndex(s[end:]); u != nil && isUnit(s[end:], u[2], u[3]) {
			q.Unit, q.End = strings.TrimRight(s[end+u[2]:end+u[3]], "./-"), end+u[3]
			at = q.End
		}
		out = append(out, q)
	}
	return out
}

// wordAt gives the letters and digits that a text begins with.
func wordAt(s string) string {
	return strings.TrimSuffix(s, strings.TrimLeftFunc(s, func(r rune) bool { return IsAlnum(r) || strings.ContainsRune("°²³", r) }))
}

// unitLike says whether a word is a unit that is known, or has a sign that only units have.
func unitLike(word string) bool { return IsUnit(word) || strings.ContainsAny(word, "°%‰µ²³") }

// isUnit says whether a word behind a number is its unit: one that is known, or the last of its cell.
func isUnit(s string, from, to int) bool {
	word := s[from:to]
	if utf8.RuneCountInString(word) > longestUnit {
		return false
	}
	rest := strings.TrimLeft(s[to:], " ")
	return unitLike(word) || rest == "" || rest[0] == '\t' || !IsAlnum([]rune(rest)[0]) && rest[0] != '('
}

// UnitSaid gives the unit that a caption names for the values beside or under it.
func UnitSaid(caption string) string {
	m := unitSaid.FindStringSubmatch(caption)
	if m == nil || utf8.RuneCountInString(m[1]+m[2]) > longestUnit {
		return ""
	}
	return m[1] + m[2]
}

// canonicalQuantity reads a number, with a unit behind it perhaps.
func canonicalQuantity(s string, h Hints) (string, bool) {
	if v, ok := CanonicalNumber(s, h); ok {
		return v, true
	}
	t := strings.TrimSpace(norm.NFKC.String(s))
	qs := FindQuantities(t, h)
	if len(qs) != 1 || qs[0].Start > 0 || qs[0].End < len(strings.TrimRight(t, ". ")) {
		return "", false
	}
	return qs[0].Value, true
}

// canonicalYesNo reads a word for yes or no.
func canonicalYesNo(s string) (string, bool) {
	switch s = strings.TrimFunc(s, func(r rune) bool { return !unicode.IsLetter(r) }); {
	case locale.Is("assents", s):
		return "yes", true
	case locale.Is("denials", s):
		return "no", true
	}
	return "", false
}

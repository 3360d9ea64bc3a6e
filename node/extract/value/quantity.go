package value

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/rules/pattern"
)

// Quantity is a number with its unit as printed. Unit is "" if none follows the number.
type Quantity struct {
	Found
	Unit string
}

var (
	numberForm = pattern.New(`[-–−+]?(?:\d{1,3}(?:[ \x{a0}\x{202f}]\d{3}\b(?:[.,]\d+)?)+|\d(?:[\d.,'’]*\d)?)`)
	unitForm   = pattern.New(`^[ \x{a0}\x{202f}]?((?:°|º) ?[CFK]\b|[\p{L}°%‰µ²³"/][\p{L}\d°%‰µ²³/.·^-]*)`)
	// unitInLabel matches a unit in a label or column heading: "Gewicht (kg)", "Höhe in cm".
	unitInLabel = locale.NewPattern(`[(\[]\s*(?:{measured in} )?((?:°|º) ?[CFK]|[\p{L}°%‰µ²³/][\p{L}\d°%‰µ²³/.·^-]*)\s*[)\]]|\s{measured in} ((?:°|º) ?[CFK]|[\p{L}%µ²³/]{1,6})\s*:?$`)
)

// longestUnit is the maximum length of a unit in characters. Longer words, such as "Umdrehungen/min", are ignored.
const longestUnit = 12

// FindQuantities returns the numbers in s with their units. It skips numbers that are part of a word, date or
// time.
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
		if glued := leadingWord(s[end:]); !looksLikeUnit(glued) && utf8.RuneCountInString(glued) > 3 || HasDigit(glued) {
			at = end + len(glued) // "1EMH0012345678"
			continue
		}
		q := Quantity{Found: Found{Value: v, Start: start, End: end}}
		if u := unitForm.FindStringSubmatchIndex(s[end:]); u != nil && isUnitAfterNumber(s[end:], u[2], u[3]) {
			q.Unit, q.End = strings.TrimRight(s[end+u[2]:end+u[3]], "./-"), end+u[3]
			at = q.End
		}
		out = append(out, q)
	}
	return out
}

// leadingWord returns the letters and digits at the start of s.
func leadingWord(s string) string {
	return strings.TrimSuffix(s, strings.TrimLeftFunc(s, func(r rune) bool { return IsAlnum(r) || strings.ContainsRune("°²³", r) }))
}

// looksLikeUnit reports whether word is a known unit or contains a symbol that only units have.
func looksLikeUnit(word string) bool {
	return IsUnit(word) || strings.ContainsAny(word, "°%‰µ²³")
}

// isUnitAfterNumber reports whether s[from:to], the word after a number, is its unit: a known unit, or the last
// word of its cell.
func isUnitAfterNumber(s string, from, to int) bool {
	word := s[from:to]
	if utf8.RuneCountInString(word) > longestUnit {
		return false
	}
	rest := strings.TrimLeft(s[to:], " ")
	return looksLikeUnit(word) || rest == "" || rest[0] == '\t' || !IsAlnum([]rune(rest)[0]) && rest[0] != '('
}

// UnitFromLabel returns the unit that a label or column heading states for its values, such as "kg" for "Gewicht (kg)",
// or "".
func UnitFromLabel(label string) string {
	m := unitInLabel.FindStringSubmatch(label)
	if m == nil || utf8.RuneCountInString(m[1]+m[2]) > longestUnit {
		return ""
	}
	return m[1] + m[2]
}

// canonicalQuantity parses a number that may be followed by a unit and returns the number in canonical form.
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

// canonicalYesNo returns "yes" or "no" for a word with that meaning in any supported language.
func canonicalYesNo(s string) (string, bool) {
	switch s = strings.TrimFunc(s, func(r rune) bool { return !unicode.IsLetter(r) }); {
	case locale.Is("assents", s):
		return "yes", true
	case locale.Is("denials", s):
		return "no", true
	}
	return "", false
}

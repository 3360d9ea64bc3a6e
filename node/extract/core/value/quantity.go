package value

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// Quantity is a number with its unit as printed. Unit is "" if none follows the number.
type Quantity struct {
	Found
	Unit string
}

var (
	unitForm = pattern.New(`^(?:(?:°|º) ?[CFK]\b|[\p{L}°%‰µ"/][\p{L}\d°%‰µ²³/.·^-]*(?:\(\p{L}{1,3}\))?)`)
	// unitInLabel matches a unit in a label or column heading: "Gewicht (kg)", "Höhe in cm".
	unitInLabel = locale.NewPattern(`[(\[]\s*(?:{measured in} )?((?:°|º) ?[CFK]|[\p{L}°%‰µ²³/][\p{L}\d°%‰µ²³/.·^-]*)\s*[)\]]|\s{measured in} ((?:°|º) ?[CFK]|[\p{L}%µ²³/]{1,6})\s*:?$`)
)

// longestUnit is the maximum length of a unit in characters. Longer words, such as "Umdrehungen/min", are ignored.
const longestUnit = 14

// FindQuantities returns the numbers in s with their signs and units. It skips numbers that are part of a word, date or
// time.
func FindQuantities(s string, h Hints) []Quantity {
	var out []Quantity
	for start, end := nextDigits(s, 0); start >= 0; start, end = nextDigits(s, end) {
		n := scanNumber(doc.Number, s, start, end, h)
		before, after := s[:n.start], s[end:]
		glued := leadingWord(after)
		switch {
		case IsAlnum(lastRune(before)), continuesCode(s[:start], after), len(before) > 1 && isCodeMark(before):
			end = len(s) - len(strings.TrimLeft(after, "0123456789./:-"))
		case !looksLikeUnit(glued) && n.factor == 0 && (utf8.RuneCountInString(glued) > 3 || HasDigit(glued)):
			end += len(glued) // "1EMH0012345678"
		case n.convert():
			out, end = append(out, Quantity{Found{n.Value, n.start, n.end}, n.Unit}), n.end
		}
	}
	return out
}

// isCodeMark reports whether text ends in a mark that makes the number after it part of a code, as in "A.1" and "B/2".
func isCodeMark(text string) bool { return strings.ContainsRune("./:", lastRune(text)) }

// leadingWord returns the letters and digits at the start of s.
func leadingWord(s string) string {
	return strings.TrimSuffix(s, strings.TrimLeftFunc(s, func(r rune) bool { return IsAlnum(r) || strings.ContainsRune("°²³", r) }))
}

// looksLikeUnit reports whether word is a known unit, a quotient of such units, or contains a symbol that only units have.
func looksLikeUnit(word string) bool {
	if top, bottom, ok := strings.Cut(word, "/"); ok && looksLikeUnit(bottom) {
		return top == "" || looksLikeUnit(top)
	}
	return IsUnit(word) || strings.ContainsAny(word, `°º%‰µμ²³"`) || locale.IsExactly("unit symbols", strings.ToLower(word)) ||
		word != "" && locale.Is("measures", word)
}

// isUnitAfterNumber reports whether word, which follows a number and precedes rest, is its unit: a known unit, or the last
// word of its cell.
func isUnitAfterNumber(word, rest string) bool {
	if utf8.RuneCountInString(word) > longestUnit {
		return false
	}
	next := firstRune(strings.TrimLeft(rest, " "))
	return looksLikeUnit(word) || !IsAlnum(next) && next != '(' && !HasDigit(word)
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

// canonicalYesNo returns "yes" or "no" for a word with that meaning in any supported language.
func canonicalYesNo(s string) (string, bool) {
	switch s = strings.TrimFunc(s, func(r rune) bool { return !unicode.IsLetter(r) }); {
	case locale.Is("assents", s), strings.EqualFold(s, "true"):
		return "yes", true
	case locale.Is("denials", s), strings.EqualFold(s, "false"):
		return "no", true
	}
	return "", false
}

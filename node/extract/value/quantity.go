package value

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/extract/locale"
)

// Quantity is a number and its unit, as printed; "" where none stands beside it.
type Quantity struct {
	Found
	Unit string
}

var (
	numberForm = regexp.MustCompile(`[-–−+]?\d[\d.,'’]*(?:[ \x{a0}\x{202f}]\d{3}\b(?:[.,]\d+)?)*`)
	unitForm   = regexp.MustCompile(`^[ \x{a0}\x{202f}]?((?:°|º) ?[CFK]\b|[\p{L}°%‰µ²³"/][\p{L}\d°%‰µ²³/.·^-]*)`)
	// unitSaid is a unit in a caption or a head: "Gewicht (kg)", "Höhe in cm".
	unitSaid = locale.NewPattern(`[(\[]\s*(?:{measured in} )?((?:°|º) ?[CFK]|[\p{L}°%‰µ²³/][\p{L}\d°%‰µ²³/.·^-]*)\s*[)\]]|\s{measured in} ((?:°|º) ?[CFK]|[\p{L}%µ²³/]{1,6})\s*:?$`)
)

// longestUnit is how many letters a unit has at most: "Umdrehungen/min" is none that is worth more.
const longestUnit = 12

// FindQuantities finds the numbers of a text with their units. What is part of a word, a date or a
// time is none.
func FindQuantities(s string, h Hints) []Quantity {
	var out []Quantity
	for at := 0; at < len(s); {
		m := numberForm.FindStringIndex(s[at:])
		if m == nil {
			break
		}
		start, end := at+m[0], at+m[1]
		text := s[start:end]
		if first, _, spaced := strings.Cut(strings.Map(plainBlank, text), " "); spaced && (len(strings.TrimLeft(first, "-–−+")) > 3 || strings.ContainsAny(first, ".,'’")) {
			text = text[:len(first)]
		}
		text = strings.TrimRight(text, ".,'’")
		end = start + len(text)
		at = end
		before, _ := utf8.DecodeLastRuneInString(s[:start])
		after, size := utf8.DecodeRuneInString(s[end:])
		next, _ := utf8.DecodeRuneInString(s[end+size:])
		if start > 0 && (IsAlnum(before) || strings.ContainsRune("./:", before) && start > 1) || strings.ContainsRune("/:-.", after) && IsDigit(next) {
			at = end + len(s[end:]) - len(strings.TrimLeft(s[end:], "0123456789./:-"))
			continue
		}
		v, ok := CanonicalNumber(text, h)
		if !ok {
			continue
		}
		if glued := wordAt(s[end:]); glued != "" && !IsUnit(glued) && !strings.ContainsAny(glued, "°%‰µ²³") && utf8.RuneCountInString(glued) > 3 || HasDigit(glued) {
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
	for i, r := range s {
		if !IsAlnum(r) && r != '°' && r != '²' && r != '³' {
			return s[:i]
		}
	}
	return s
}

func plainBlank(r rune) rune {
	if r == '\u00a0' || r == '\u202f' {
		return ' '
	}
	return r
}

// isUnit says whether a word behind a number is its unit: one that is known, or the last of its cell.
func isUnit(s string, from, to int) bool {
	word := s[from:to]
	if utf8.RuneCountInString(word) > longestUnit {
		return false
	}
	rest := strings.TrimLeft(s[to:], " ")
	return IsUnit(word) || strings.ContainsAny(word, "°%‰µ²³") || rest == "" || rest[0] == '\t' || !IsAlnum([]rune(rest)[0]) && rest[0] != '('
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

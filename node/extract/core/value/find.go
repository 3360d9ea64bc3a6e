package value

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
)

// Found is a value found in a text, with its byte range.
type Found struct {
	Value      string
	Start, End int
}

// overlaps reports whether f overlaps the byte range [start, end).
func (f Found) overlaps(start, end int) bool { return f.Start < end && start < f.End }

// finder is the part of a regular expression's API that findFrom needs.
type finder interface{ FindStringSubmatchIndex(string) []int }

// findFrom returns the first match of re in s that starts at or after the byte offset, or nil. The result holds
// submatch indexes as in package regexp, counted from the start of s.
func findFrom(re finder, s string, offset int) []int {
	m := re.FindStringSubmatchIndex(s[offset:])
	for i := range m {
		if m[i] >= 0 {
			m[i] += offset
		}
	}
	return m
}

// Find returns the dates, durations, amounts, numbers or percentages in s, depending on ft, in text order.
func Find(ft doc.FieldType, s string, h Hints) []Found {
	var out []Found
	switch ft {
	case doc.Date:
		for _, d := range FindDates(s, h) {
			out = append(out, d.Found)
		}
	case doc.Duration:
		out = findDurations(s)
	case doc.Money:
		for _, m := range moneyForm.FindAllStringIndex(s, -1) {
			if v, ok := Canonical(ft, s[m[0]:m[1]], h); ok && StandsAlone(s, m[0], m[1]) {
				out = append(out, Found{v, m[0], m[1]})
			}
		}
	case doc.Number:
		for _, q := range FindQuantities(s, h) {
			out = append(out, q.Found)
		}
	case doc.Percent:
		for _, m := range PercentForm.FindAllStringSubmatchIndex(s, -1) {
			if v, ok := CanonicalPercent(s[m[2]:m[3]], h); ok {
				out = append(out, Found{v, m[0], m[1]})
			}
		}
	}
	slices.SortFunc(out, func(a, b Found) int { return a.Start - b.Start })
	return out
}

// StandsAlone reports whether s[start:end] is not part of a longer word or number.
func StandsAlone(s string, start, end int) bool {
	if start > 0 {
		switch c := s[start-1]; {
		case locale.IsUnspaced(lastRune(s[:start])) && !DigitsOnly(s[start:end]):
		case IsDigit(rune(c)), c >= 'a' && c <= 'z', c >= 'A' && c <= 'Z', c >= 0x80 && !strings.HasSuffix(s[:start], "€") && !strings.HasSuffix(s[:start], "£"):
			return false
		case (c == '/' || c == '-' || c == '.' || c == ',') && start > 1 && IsAlnum(rune(s[start-2])):
			return false
		}
	}
	if end < len(s) {
		switch c := s[end]; {
		case c == '%', IsDigit(rune(c)), c == '/', c == '@':
			return false
		case c == ' ' && end+1 < len(s) && s[end+1] == '%':
			return false
		case c >= 'a' && c <= 'z', c >= 'A' && c <= 'Z':
			// a tax code may be attached to an amount with decimals: 12.00A
			return end+1 == len(s) || s[end+1] == ' ' || s[end+1] == '\t' || end+2 == len(s)
		case (c == '-' || c == ':' || c == '.' || c == ',') && end+1 < len(s) && IsDigit(rune(s[end+1])):
			return false
		}
	}
	return true
}

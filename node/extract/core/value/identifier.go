package value

import (
	"strings"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

var (
	gluedMark = locale.NewPattern(`(?i)^(?:(?:{numbers}|id)[.:#]+|n[°º]|№)\s*`)
	gluedTail = locale.NewPattern(`(?i)\s*(?:[-–,;/(]+\s*{pages}|{-pages-}\.?\s*\d.*)$`)
)

// BareIdentifier returns s without attached text that is not part of the identifier: a leading word for "number",
// or a trailing page count or date.
func BareIdentifier(s string) string {
	if m := gluedMark.FindString(s); m != "" && HasDigit(s[len(m):]) {
		s = s[len(m):]
	}
	if i := gluedTail.FindStringIndex(s); i != nil && i[0] > 0 && HasDigit(s[:i[0]]) {
		s = s[:i[0]]
	}
	for _, mark := range []string{"/", "-", ",", "|"} {
		before, after, _ := strings.Cut(s, mark)
		if strings.TrimSpace(before) == before && strings.TrimSpace(after) == after && strings.Contains(after, mark) {
			continue // "0143/MAG/09/2026" is one number and does not end in 9 May
		}
		before, after = strings.TrimSpace(before), strings.TrimSpace(after)
		if ds := FindDates(after, Hints{}); len(ds) == 1 && !ds[0].Loose && ds[0].Start == 0 && ds[0].End == len(after) && HasDigit(before) && len(before) > 3 {
			return before
		}
	}
	return s
}

// LooksLikeIdentifier reports whether v has a digit and not too many letters, and is not a date, an amount or an
// e-mail address.
func LooksLikeIdentifier(v string) bool {
	d, l := Counts(v)
	marks := strings.Join(strings.FieldsFunc(v, IsAlnum), "")
	mixed := marks != "" && strings.Trim(marks, marks[:1]) != "" // "2026/09-03" is a document number
	if ds := FindDates(v, Hints{}); len(ds) > 0 && ds[0].End-ds[0].Start == len(v) && !mixed {
		return false
	}
	return d > 0 && l <= 3*d+6 && !withCents.MatchString(v) && !strings.Contains(v, "@")
}

// withCents matches an amount, such as the one next to "Total this invoice".
var withCents = pattern.New(`^[-–−]?\p{Sc}?(?:(?:\d{1,3}(?:,\d{3})*|\d+)\.\d{2}|[1-9]\d{0,2}(?:\.\d{3})*,\d{2})$`)

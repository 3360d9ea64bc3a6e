package value

import (
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/extract/locale"
)

var (
	// NumberMark is a word that announces a number, such as "No".
	NumberMark = locale.NewPattern(`(?i)^\W*{numbers}[.:]*$|^#$`)
	gluedMark  = locale.NewPattern(`(?i)^(?:(?:{numbers}|id)[.:#]+|n[°º]|№)\s*`)
	gluedTail  = locale.NewPattern(`(?i)\s*(?:[-–,;/(]+\s*{pages}|{-pages-}\.?\s*\d.*)$`)
)

// BareIdentifier cuts off what is glued to an identifier and is none of it: the
// word for a number before it, a count of pages or a date behind it.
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
			continue // "0143/MAG/09/2026" is one number, not one of the ninth of May
		}
		before, after = strings.TrimSpace(before), strings.TrimSpace(after)
		if ds := FindDates(after, Hints{}); len(ds) == 1 && !ds[0].Loose && ds[0].Start == 0 && ds[0].End == len(after) && HasDigit(before) && len(before) > 3 {
			return before
		}
	}
	return s
}

// TaxOffice is a number behind that of the office which gave it: "81 214/3387".
var TaxOffice = regexp.MustCompile(`^\d{2,3} \d{3,4}/\d{4,5}$`)

// DayOrMonth is a number like many, but behind words it is a date: "by phone 12/01", "next service 05.2027".
var DayOrMonth = regexp.MustCompile(`^\d{1,2}[./]\d{2,4}$`)

// KindCode is the code of a kind of document in brackets: "Rechnung (575)".
var KindCode = regexp.MustCompile(`^\(\d{2,3}\)$`)

// DigitsOnly says whether s has nothing but digits.
func DigitsOnly(s string) bool {
	d, _ := Counts(s)
	return d == len(s)
}

// AllUpper says whether s has no small letters.
func AllUpper(s string) bool { return s == strings.ToUpper(s) }

// HasAlnum says whether a letter or digit is in s.
func HasAlnum(s string) bool { return strings.ContainsFunc(s, IsAlnum) }

// LooksLikeIdentifier wants a digit, not too many letters around it, and neither a date nor an amount.
func LooksLikeIdentifier(v string) bool {
	d, l := Counts(v)
	if ds := FindDates(v, Hints{}); !DigitsOnly(v) && len(ds) > 0 && ds[0].End-ds[0].Start == len(v) && !mixedMarks(v) {
		return false
	}
	return d > 0 && l <= 3*d+6 && !withCents.MatchString(v) && !strings.Contains(v, "@")
}

// withCents is an amount, as it stands beside "Total this invoice".
var withCents = regexp.MustCompile(`^[-–−]?\p{Sc}?(?:(?:\d{1,3}(?:,\d{3})*|\d+)\.\d{2}|[1-9]\d{0,2}(?:\.\d{3})*,\d{2})$`)

// mixedMarks says whether what looks like a date has different marks, or a number of five digits or
// more: "2026/09-03" and "904418-00" are numbers of documents.
func mixedMarks(v string) bool {
	marks := strings.Map(func(c rune) rune {
		if IsAlnum(c) {
			return -1
		}
		return c
	}, v)
	return len(marks) > 1 && strings.Trim(marks, marks[:1]) != "" || len(marks) == 1 && strings.IndexAny(v, marks) > 4
}

// PersonalReference is a reference without digits by who wrote: "mk/ab", "DT/Moreau".
var PersonalReference = regexp.MustCompile(`^\pL{1,4}/\pL{1,12}$|^\p{Lu}{2,3}-\pL{2,12}$`)

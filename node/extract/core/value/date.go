package value

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// Pattern fragments for the parts of a date.
const (
	dg        = `[\dOolI]` // a digit or its OCR lookalike
	dayPart   = `(` + dg + `{1,2})`
	yearPart  = `((?:19|2[0Oo])` + dg + `{2}|` + dg + `{2})`
	clearYear = `((?:19|20)\d{2}|\d{2})`
)

// dateForm describes one way in which a date can be printed, such as 31.12.2026.
type dateForm struct {
	// finder is the regular expression that matches the format.
	finder
	parts string // one letter per regexp group: y year, d day, m month, n month name; "dmy" may also be month first
	// loose is true if the separators may differ or have spaces around them.
	loose bool
}

// dateForms lists the date formats by precedence: of overlapping matches, the earlier format wins.
var dateForms = []dateForm{
	{pattern.New(`((?:19|20|2O)` + dg + `{2})\s?[-/.]\s?` + dayPart + `\s?[-/.]\s?` + dayPart), "ymd", false},
	strictDate(`/`), strictDate(`\.`), strictDate(`-`),
	{pattern.New(dayPart + `\s?[-/.,'’]\s?` + dayPart + `\s?[-/.,'’]\s?((?:19|2[0Oo])` + dg + `{2}|['’]?` + dg + `{2})`), "dmy", true},
	{pattern.New(`(\d{2})\s(\d{2})[-/](20\d{2}|\d{2})`), "dmy", true},    // OCR missed a thin first separator
	{pattern.New(`(\d{2})[-/.:]?(\d{2})[-/.:]?(20\d{2})`), "dmy", true},  // 27:032018: OCR missed a separator
	{pattern.New(`^(\d{1,2}) (\d{1,2}) ((?:19|20)\d{2})$`), "dmy", true}, // separate boxes of a form, and nothing else
	{locale.NewPattern(`(?i)(\d{1,2})(?:{-ordinals-}|\.)?(?:\s+{date links}\s)?[\s\-/.,]{0,3}([\p{L}01]{3,12})\.?(?:\s+{date links}\s)?[\s\-/.,']{0,3}` + clearYear), "dny", false},
	{locale.NewPattern(`(?i)([\p{L}01]{3,10}?)\.?[\s\-/.]{0,2}(\d{1,2}){-ordinals-}?[\s,.\-/'’]{1,3}` + clearYear), "ndy", false},
	{pattern.New(`(?i)((?:19|20)\d{2})[\s\-/.]{1,2}([\p{L}01]{3,10})\.?[\s\-/.]{1,2}(\d{1,2})`), "ynd", false},
}

// separatedForms is the number of leading dateForms whose matches all contain a match of twoSeparators.
const separatedForms = 5

var twoSeparators = pattern.New(dg + `\s?[-/.,'’]\s?` + dg + `{1,2}\s?[-/.,'’]\s?['’]?` + dg)

// strictDate returns the format of a numeric date without spaces, such as 31.12.2026. sep is the regular
// expression for both separators. The year comes last; either the day or the month may come first.
func strictDate(sep string) dateForm {
	return dateForm{pattern.New(dayPart + sep + dayPart + sep + yearPart), "dmy", false}
}

// noYear matches text that shows the two preceding digits to be a day, a month or a price and not a year: "M5C 1
// September 30, 2026", "9/24-11/02", "2 Mac 12.90". A time, as in "10-Mar-18/22:23", does not match.
var noYear = pattern.New(`^(?:,?\s?|\s,\s?|\s?/)(?:19|20)\d{2}\b|^/\d+(?:[^\d:]|$)|^[.,]\d\d(?:\D|$)`)

// TimeOfDay matches hours and minutes, which receipts print next to the date and invoices do not.
var TimeOfDay = pattern.New(`\b[0-2]?\d:[0-5]\d(?:\D|$)`)

// DateSpan is a date found in a text.
type DateSpan struct {
	Found
	Loose bool // the separators differ or have spaces around them
	Order int  // +1 if valid only day first, -1 if only month first, otherwise 0

	unclearCalendar bool // the year may belong to another calendar
}

// FindDates finds all dates in s.
func FindDates(s string, h Hints) []DateSpan {
	if d, _ := Counts(s); d < 2 || d < 3 && isASCII(s) { // the shortest dates are "5 Mai 9" and "令和元年5月1日"
		return nil
	}
	out := findTwoDayDates(s)
	if local := findLocalDates(s, h); local != nil {
		out = slices.DeleteFunc(out, func(d DateSpan) bool {
			return slices.ContainsFunc(local, func(o DateSpan) bool { return o.overlaps(d.Start, d.End) })
		})
		out = append(out, local...)
	}
	forms := dateForms
	if !twoSeparators.MatchString(s) {
		forms = forms[separatedForms:]
	}
	for _, form := range forms {
		for m := findFrom(form.finder, s, 0); m != nil; {
			d, ok := form.parseMatch(s, m, h)
			follows := slices.ContainsFunc(out, func(o DateSpan) bool { return o.End == d.Start-1 }) // the second of a range
			if ok && !isInsideLongerToken(s, d.Start, d.End, follows) && !slices.ContainsFunc(out, func(o DateSpan) bool { return o.overlaps(d.Start, d.End) }) {
				out = append(out, d)
			}
			next := m[1]
			if !ok && form.parts == "dny" { // "9 Datum 19. Januar 2026": a failed match must not hide a date
				next = m[5]
			}
			m = findFrom(form.finder, s, next)
		}
	}
	return out
}

// parseMatch converts a match of f in s, given by its submatch indexes m, to a date. It returns false if the match
// is not a valid date.
func (f dateForm) parseMatch(s string, m []int, h Hints) (d DateSpan, ok bool) {
	part := func(letters string) string {
		i := 2 + 2*strings.IndexAny(f.parts, letters)
		return s[m[i]:m[i+1]]
	}
	year, month, day := part("y"), Int(part("mn")), Int(part("d"))
	named, isShort := strings.Contains(f.parts, "n"), len(year) == 2
	if named {
		month = parseMonthName(part("n"))
	}
	text, rest := s[m[0]:m[1]], s[m[1]:]
	markLost := m[3] == m[4] || m[5] == m[6]
	switch {
	case len(year) == 2 && (named || f.loose) && noYear.MatchString(rest),
		len(year) == 2 && f.parts == "ndy" && strings.ContainsAny(s[m[6]-1:m[6]], ".,"), // a price: "Big Mac 12.90"
		f.parts == "dny" && m[0] > 0 && IsAlnum(rune(s[m[0]-1])),
		isShort && isLunarDate(s[:m[0]], rest),
		f.loose && (DigitsOnly(text) || markLost && LeadingDigits(rest) > 0): // an ordinary number
		return d, false
	}
	if isShort && h.Calendar != "" {
		year, _ = gregorianYear(year, "", h, false)
	}
	d = DateSpan{Found: Found{formatISODate(year, month, day), m[0], m[1]}, Loose: f.loose, unclearCalendar: isShort && !named && mayOmitEra(day, h)}
	if f.parts != "dmy" {
		return d, d.Value != ""
	}
	if iso, ok := ParseYearFirst(text); ok && h.YearFirst {
		d.Value = iso
		return d, true
	}
	dotted := !f.loose && strings.Contains(text, ".") // dotted dates are day first everywhere
	switch other := formatISODate(year, day, month); {
	case other == "":
		d.Order = 1
	case d.Value == "":
		d.Value, d.Order = other, -1
	case h.MonthFirst && !dotted:
		d.Value = other
	}
	if f.loose {
		d.Order = 0
	}
	return d, d.Value != ""
}

// ParseYearFirst parses a date of three two-digit parts that begins with a year of this century, such as 26-01-12.
// It returns the date as YYYY-MM-DD, or false if s is not a date in that form.
func ParseYearFirst(s string) (string, bool) {
	if len(s) != len("06-01-02") || s[2] != s[5] || !strings.Contains("-/.", s[2:3]) || !DigitsOnly(s[:2]+s[3:5]+s[6:]) {
		return "", false
	}
	iso := formatISODate("20"+s[:2], Int(s[3:5]), Int(s[6:]))
	return iso, iso != ""
}

// isInsideLongerToken reports whether s[start:end] only looks like a date and is really part of a word or a longer
// number. A time attached to a four-digit year, as OCR often produces, does not count as a longer number.
// endsRange is true if the date follows another date after one character, as in "01.02.26-28.02.26". The digits
// before it are then ignored.
func isInsideLongerToken(s string, start, end int, endsRange bool) bool {
	before, _ := utf8.DecodeLastRuneInString(s[:start])
	if first, _ := utf8.DecodeRuneInString(s[start:]); IsAlnum(before) && unicode.IsLetter(first) {
		return true // "l. 06.76" in "Tél. 06.76.33.57.67" is not 1 June
	}
	if !endsRange && (IsDigit(before) || strings.ContainsRune("./-", before) && start > 1 && IsDigit(rune(s[start-2]))) {
		return true
	}
	glued := LeadingDigits(s[end:])
	fullYear := end-start >= 8 && (s[end-4] == '2' || s[end-4] == '1') && DigitsOnly(s[end-3:end-1])
	return glued > 0 && (!fullYear || glued > 1 && !strings.HasPrefix(s[end+2:], ":"))
}

// Int parses a non-negative integer, reading OCR lookalikes as digits. It returns -1 if s is not a number.
func Int(s string) int {
	if n, err := strconv.ParseUint(strings.Map(AsDigit, s), 10, 31); err == nil {
		return int(n)
	}
	return -1
}

// formatISODate returns the date as YYYY-MM-DD, or "" if it is invalid. A two-digit year lies between 1970 and
// 2069.
func formatISODate(year string, month, day int) string {
	y := Int(strings.TrimLeft(year, "'’"))
	if y >= 0 && y < 100 {
		y = 1970 + (y+30)%100
	}
	t := time.Date(y, time.Month(month), day, 0, 0, 0, 0, time.UTC)
	if y < 1900 || y > 2199 || int(t.Month()) != month || t.Day() != day {
		return ""
	}
	return t.Format(time.DateOnly)
}

// canonicalDate returns the first date in s as YYYY-MM-DD.
func canonicalDate(s string, h Hints) (string, bool) {
	t := Tidy(s)
	if v, ok := ParseCompactDate(t); ok {
		return v, true
	}
	if ds := FindDates(t, h); len(ds) > 0 {
		return ds[0].Value, true
	}
	return parseUnmarkedDate(t)
}

// ParseCompactDate parses eight digits without separators as a date, with the year first or last.
func ParseCompactDate(s string) (string, bool) {
	if len(s) != len("20060102") || !DigitsOnly(s) {
		return "", false
	}
	for _, d := range [][3]string{{s[:4], s[4:6], s[6:]}, {s[4:], s[2:4], s[:2]}} {
		if v := formatISODate(d[0], Int(d[1]), Int(d[2])); v != "" && (d[0][:2] == "19" || d[0][:2] == "20") {
			return v, true
		}
	}
	return "", false
}

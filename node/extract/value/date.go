package value

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
)

// The parts of a date.
const (
	dg        = `[\dOolI]` // a digit, or what OCR makes of one
	dayPart   = `(` + dg + `{1,2})`
	yearPart  = `((?:19|2[0Oo])` + dg + `{2}|` + dg + `{2})`
	clearYear = `((?:19|20)\d{2}|\d{2})`
)

// dateForm is a way to print a date.
type dateForm struct {
	finder
	parts string // what its groups are: y the year, d the day, m the month, n its name; "dmy" may have the month first
	loose bool
}

// dateForms are in the order in which they win over what lies across them.
var dateForms = []dateForm{
	{pattern.New(`((?:19|20|2O)` + dg + `{2})\s?[-/.年]\s?` + dayPart + `\s?[-/.月]\s?` + dayPart), "ymd", false},
	strictDate(`/`), strictDate(`\.`), strictDate(`-`),
	{pattern.New(dayPart + `\s?[-/.,'’]\s?` + dayPart + `\s?[-/.,'’]\s?((?:19|2[0Oo])` + dg + `{2}|['’]?` + dg + `{2})`), "dmy", true},
	{pattern.New(`(\d{2})\s(\d{2})[-/](20\d{2}|\d{2})`), "dmy", true},   // a thin first mark that was not read
	{pattern.New(`(\d{2})[-/.:]?(\d{2})[-/.:]?(20\d{2})`), "dmy", true}, // 27:032018: a mark that was not read
	{locale.NewPattern(`(?i)(\d{1,2})(?:{-ordinals-}|\.)?(?:\s+{date links}\s)?[\s\-/.,]{0,3}([\p{L}01]{3,12})\.?(?:\s+{date links}\s)?[\s\-/.,']{0,3}` + clearYear), "dny", false},
	{locale.NewPattern(`(?i)([\p{L}01]{3,10}?)\.?[\s\-/.]{0,2}(\d{1,2}){-ordinals-}?[\s,.\-/'’]{1,3}` + clearYear), "ndy", false},
	{pattern.New(`(?i)((?:19|20)\d{2})[\s\-/.]{1,2}([\p{L}01]{3,10})\.?[\s\-/.]{1,2}(\d{1,2})`), "ynd", false},
}

// strictDate is day, month and year, or month, day and year, with twice the same
// mark and no blank.
func strictDate(mark string) dateForm {
	return dateForm{pattern.New(dayPart + mark + dayPart + mark + yearPart), "dmy", false}
}

// noYear follows two digits that are a day, a month or a price, and no year: "M5C 1 September 30, 2026", "9/24-11/02", "2 Mac 12.90".
var noYear = pattern.New(`^,?\s?(?:19|20)\d{2}\b|^/\d|^[.,]\d\d(?:\D|$)`)

// TimeOfDay is hours and minutes, as tills print them beside the day and invoices do not.
var TimeOfDay = pattern.New(`\b[0-2]?\d:[0-5]\d(?:\D|$)`)

// DateSpan is a date found in a text.
type DateSpan struct {
	Found
	Loose bool // marks that differ or have blanks around them
	Order int  // +1 when only day-first works, -1 when only month-first does, 0 when both or neither matters
}

// FindDates finds all dates in s.
func FindDates(s string, h Hints) []DateSpan {
	if d, _ := Counts(s); d < 3 { // fewer make no date: "5 Mai 9"
		return nil
	}
	var out []DateSpan
	for _, form := range dateForms {
		for m := findFrom(form, s, 0); m != nil; {
			d, ok := form.read(s, m, h)
			follows := slices.ContainsFunc(out, func(o DateSpan) bool { return o.End == d.Start-1 }) // the second of a range
			if ok && !cutOut(s, d.Start, d.End, follows) && !slices.ContainsFunc(out, func(o DateSpan) bool { return o.overlaps(d.Start, d.End) }) {
				out = append(out, d)
			}
			next := m[1]
			if !ok && form.parts == "dny" { // "9 Datum 19. Januar 2026": a word that is no month hides none
				next = m[5]
			}
			m = findFrom(form, s, next)
		}
	}
	return out
}

// read gives the date of which m says where it and its parts stand in s.
func (f dateForm) read(s string, m []int, h Hints) (d DateSpan, ok bool) {
	part := func(letters string) string {
		i := 2 + 2*strings.IndexAny(f.parts, letters)
		return s[m[i]:m[i+1]]
	}
	year, month, day := part("y"), Int(part("mn")), Int(part("d"))
	named := strings.Contains(f.parts, "n")
	if named {
		month = monthOf(part("n"))
	}
	text, rest := s[m[0]:m[1]], s[m[1]:]
	markLost := m[3] == m[4] || m[5] == m[6]
	switch {
	case len(year) == 2 && (named || f.loose) && noYear.MatchString(rest),
		len(year) == 2 && f.parts == "ndy" && strings.ContainsAny(s[m[6]-1:m[6]], ".,"), // a price: "Big Mac 12.90"
		f.parts == "dny" && m[0] > 0 && IsAlnum(rune(s[m[0]-1])),
		f.loose && (DigitsOnly(text) || markLost && LeadingDigits(rest) > 0): // a number like others
		return d, false
	}
	d = DateSpan{Found: Found{ymd(year, month, day), m[0], m[1]}, Loose: f.loose}
	if f.parts != "dmy" {
		return d, d.Value != ""
	}
	dotted := !f.loose && strings.Contains(text, ".") // dots are written day first everywhere
	switch other := ymd(year, day, month); {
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

// cutOut says whether the span is cut out of a word or a longer number. A year of
// four digits may be followed by anything: OCR glues the time to it. A date that
// follows another by one mark is the end of a range.
func cutOut(s string, start, end int, follows bool) bool {
	before, _ := utf8.DecodeLastRuneInString(s[:start])
	if first, _ := utf8.DecodeRuneInString(s[start:]); IsAlnum(before) && unicode.IsLetter(first) {
		return true // "l. 06.76" in "Tél. 06.76.33.57.67" is no first of June
	}
	if !follows && (IsDigit(before) || strings.ContainsRune("./-", before) && start > 1 && IsDigit(rune(s[start-2]))) {
		return true
	}
	glued := LeadingDigits(s[end:])
	fullYear := end-start >= 8 && (s[end-4] == '2' || s[end-4] == '1') && DigitsOnly(s[end-3:end-1])
	return glued > 0 && (!fullYear || glued > 1 && !strings.HasPrefix(s[end+2:], ":"))
}

// Int reads digits with OCR's mistakes; -1 when it is none.
func Int(s string) int {
	if n, err := strconv.ParseUint(strings.Map(AsDigit, s), 10, 31); err == nil {
		return int(n)
	}
	return -1
}

// ymd makes an ISO date, "" of what is none; a year of two digits lies between 1970 and 2069.
func ymd(year string, month, day int) string {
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

func canonicalDate(s string, h Hints) (string, bool) {
	t := Tidy(s)
	if v, ok := FlatDate(t); ok {
		return v, true
	}
	if ds := FindDates(t, h); len(ds) > 0 {
		return ds[0].Value, true
	}
	return "", false
}

// FlatDate reads eight digits without marks as a date, with the year first or last.
func FlatDate(s string) (string, bool) {
	if len(s) != len("20060102") || !DigitsOnly(s) {
		return "", false
	}
	for _, d := range [][3]string{{s[:4], s[4:6], s[6:]}, {s[4:], s[2:4], s[:2]}} {
		if v := ymd(d[0], Int(d[1]), Int(d[2])); v != "" && (d[0][:2] == "19" || d[0][:2] == "20") {
			return v, true
		}
	}
	return "", false
}

package value

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// This file finds dates in other calendars than the Gregorian, and in the formats of other scripts than Latin.

// calendar is a way of counting years, with the code of the country that uses it.
type calendar struct {
	locale.Calendar
	country string
	months  []string
}

var calendars = sync.OnceValue(func() (out []calendar) {
	for _, e := range locale.All() {
		for _, c := range e.Calendars {
			out = append(out, calendar{c, e.Code, e.Months})
		}
	}
	return out
})

// eraNames returns a regular expression for the names of the eras of all lunar or of all solar calendars.
func eraNames(lunar bool) string {
	var names []string
	for _, c := range calendars() {
		for _, name := range c.Eras {
			if c.Lunar == lunar {
				names = append(names, strings.ReplaceAll(regexp.QuoteMeta(name), `\.`, `\.? ?`))
			}
		}
	}
	slices.SortFunc(names, func(a, b string) int { return len(b) - len(a) })
	return `(?:` + strings.Join(names, `|`) + `)`
}

// localForm is a date format. parts has one letter per group: e era, y year, m month, n month name, d day.
type localForm struct {
	finder
	parts string
}

// translation matches the bracketed translation of a word in a date: "17 tháng (month) 03".
const translation = `\s*(?:\([\pL ]{2,8}\)|/\s?[A-Za-z]{2,8})?\s*`

var localForms = sync.OnceValue(func() []localForm {
	era := `(?:(` + eraNames(false) + `)\s?)?`
	return []localForm{
		{locale.NewPattern(era + `(\d{1,4}|{first years})\s?(?:{year marks}|[-/.])\s?(\d{1,2})\s?(?:{month marks}|[-/.])\s?(\d{1,2})(?:\s?{day marks})?`), "eymd"},
		{pattern.New(`(\d{1,2}) ?[-/.] ?(\d{1,2}) ?[-/.] ?` + era + `(\d{4})`), "dmey"},
		{locale.NewPattern(`(?i)(\d{1,2})[»"”]?[\s\-/]*(?:{before months}\s*)?([^\x00-\x{36f}\x{2000}-\x{2bff}][^\d,/A-Za-z-]{1,16}?)[\s,،\-/]*` +
			era + `(\d{4}|\d\d)`), "dney"},
		{pattern.New(`(\d{1,2})[\s\-/]([A-Za-z]{3,9})\.?[\s,\-/]{1,2}(2[1-9]\d\d)`), "dny"},
		{locale.NewPattern(`(?i)(\d{1,2})[\s,]*{before months}` + translation + `(\d{1,2})[\s,]*{before years}` + translation + `(\d{4})`), "dmy"},
	}
})

// mayHaveLocalDate matches Latin text that may hold one of localForms: an era's letter, a word for "year", or a high year.
var mayHaveLocalDate = pattern.Lazy(func() string {
	return `\b` + eraNames(false) + `\s?\d|\b2[1-9]\d\d[-/.]\d|(?:\d[-/.]|\d \pL{3,9} )2[1-9]\d\d\b|(?i:` + locale.Any("before years") + `)`
})

// boxedDate matches a date whose year, month and day stand in separate boxes of a form.
var boxedDate = localForm{pattern.New(`(20\d\d) (\d\d?) (\d\d?)(?: |$)`), "ymd"}

// findLocalDates returns the dates in s that have one of localForms.
func findLocalDates(s string, h Hints) (out []DateSpan) {
	if h.Calendar == "" && !locale.HasNonLatin(s) && !mayHaveLocalDate.MatchString(s) {
		return nil
	}
	forms := localForms()
	if e := locale.Country(h.Calendar); e != nil && e.YearFirst {
		forms = append(slices.Clip(forms), boxedDate)
	}
	for _, form := range forms {
		for m := findFrom(form, s, 0); m != nil; {
			d, next := form.parseMatch(s, m, h), m[1]
			if d.Value == "" {
				next = m[2*strings.IndexAny(form.parts, "mn")+2] // a failed match must not hide a date
			} else if !slices.ContainsFunc(out, func(o DateSpan) bool { return o.overlaps(d.Start, d.End) }) {
				out = append(out, d)
			}
			m = findFrom(form, s, next)
		}
	}
	return out
}

// parseMatch converts a match of f to a date. The date has no value if the match is invalid or an ordinary numeric date.
func (f localForm) parseMatch(s string, m []int, h Hints) DateSpan {
	part := func(letter string) string {
		if i := 2*strings.Index(f.parts, letter) + 2; i > 0 && m[i] >= 0 {
			return s[m[i]:m[i+1]]
		}
		return ""
	}
	text := strings.TrimRight(s[m[0]:m[1]], " ")
	start, end, month := m[0], m[0]+len(text), Int(part("m"))
	if name := part("n"); name != "" {
		month = cmp.Or(months()[Squash(name)], monthPrefixes()[Squash(name)])
		h.Calendar = cmp.Or(countryOfMonth(name), h.Calendar)
	}
	before := lastRune(s[:start])
	isInWord := before <= unicode.MaxASCII && IsAlnum(before) || before == '-' && IsDigit(lastRune(s[:start-1]))
	if isInWord || IsDigit(lastRune(text)) && LeadingDigits(s[end:]) > 0 || len(part("y")) == 2 && part("n") != "" && noYear.MatchString(s[end:]) {
		return DateSpan{}
	}
	hasWords := HasLetters(text, 1)
	year, isOther := gregorianYear(part("y"), part("e"), h, hasWords)
	if !isOther && (f.parts == "dny" || !hasWords && f.finder != boxedDate.finder || !isRecentYear(year)) {
		return DateSpan{}
	}
	// A letter before two digits may also be a mark before an ordinary date.
	isUnclear := h.Calendar == "" && len(part("e")) == 1 && len(part("y")) > 1
	return DateSpan{Found: Found{formatISODate(year, month, Int(part("d"))), start, end}, unclearCalendar: isUnclear}
}

// isRecentYear reports whether year, with four or two digits, is Gregorian rather than the year of an unnamed era.
func isRecentYear(year string) bool {
	return len(year) == 4 || len(year) == 2 && Int(year) > maxUnnamedEraYear
}

// maxUnnamedEraYear is the largest two-digit year that may count from the start of an era whose name is omitted.
const maxUnnamedEraYear = 12

// countryOfMonth returns the country whose own calendar goes with a month name, or "".
func countryOfMonth(name string) string {
	isName := func(form string) bool { return Squash(form) == Squash(name) }
	for _, c := range calendars() {
		if slices.ContainsFunc(c.months, func(forms string) bool { return slices.ContainsFunc(strings.Fields(forms), isName) }) {
			return c.country
		}
	}
	return ""
}

// gregorianYear converts a printed year of another calendar and reports true, or else returns year unchanged. era is the
// printed name of an era, or "". Without it, a four-digit year identifies its calendar. A shorter year needs the
// document's country, or for three digits the words for year and month.
func gregorianYear(year, era string, h Hints, hasWords bool) (string, bool) {
	n := Int(year)
	if locale.IsExactly("first years", year) {
		n = 1
	}
	for _, c := range calendars() {
		isNamed := era != "" && slices.ContainsFunc(c.Eras, func(name string) bool { return Squash(name) == Squash(era) })
		isLocal, full := c.country == h.Calendar, n
		if len(year) == 2 && c.Years[0] >= 1000 && (isLocal || isNamed) {
			full += c.Years[0] / 100 * 100
		}
		inRange := full >= c.Years[0] && full <= c.Years[1] && (len(year) == 4 || isLocal || hasWords)
		if !c.Lunar && full > 0 && (isNamed || era == "" && inRange) {
			return strconv.Itoa(full + c.Offset), true
		}
	}
	return year, false
}

// Patterns for the name of a lunar era directly after or before a date.
var (
	lunarEraAfter  = pattern.Lazy(func() string { return `^\s?` + eraNames(true) + `(?:\PL|$)` })
	lunarEraBefore = pattern.Lazy(func() string { return `(?:^|\PL)` + eraNames(true) + `[\s:]*$` })
)

// isLunarDate reports whether a date with a two-digit year between the texts before and after is marked as lunar.
func isLunarDate(before, after string) bool {
	return !isASCII(after) && lunarEraAfter.MatchString(after) || !isASCII(before) && lunarEraBefore.MatchString(before)
}

// HasLunarYear reports whether the numeric date s begins or ends with a year of a lunar calendar, such as 1447.
func HasLunarYear(s string) bool {
	return slices.ContainsFunc(strings.FieldsFunc(s, isNotAlnum), func(part string) bool {
		return slices.ContainsFunc(calendars(), func(c calendar) bool { return c.Lunar && Int(part) >= c.Years[0] && Int(part) <= c.Years[1] })
	})
}

// mayOmitEra reports whether a date of three short numbers, of which first is the first, may begin with the year of an
// era that the document's country counts from.
func mayOmitEra(first int, h Hints) bool {
	return h.Calendar != "" && first <= maxUnnamedEraYear &&
		slices.ContainsFunc(calendars(), func(c calendar) bool { return c.country == h.Calendar && c.Years[1] == 0 })
}

// parseUnmarkedDate parses s, which is nothing but a date, in the first calendar whose years have three digits.
func parseUnmarkedDate(s string) (string, bool) {
	for _, c := range calendars() {
		if found := findLocalDates(s, Hints{Calendar: c.country}); LeadingDigits(s) == 3 && len(found) == 1 && found[0].End-found[0].Start == len(s) {
			return found[0].Value, true
		}
	}
	return "", false
}

package value

import (
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/locale"
)

// rangeWords matches the separator of a date range. A range prints shared parts only once: "June 1 thru June 28,
// 2015", "10/9 - 11/5/12", "Oct 6-26, 2014". It may also continue on the next line.

const rangeWords = `(?:[-–—~]|{-until-})`

var (
	// RangeMark matches the text between the two dates of a range.
	RangeMark = locale.NewPattern(`(?i)^\s*` + rangeWords + `\s*$`)
	// halfDate matches a date without a year, not part of a longer date, followed by a range separator. The second
	// group captures the end date if that has no year either.
	halfDate = locale.NewPattern(`(?i)(?:^|[^\pL\d/.\-])(\p{L}{3,9}\.?\s?\d{1,2}{-ordinals-}?|\d{1,2}\.?\s\p{L}{3,9}|\d{1,2}[/.]\d{1,2}\.?)\s*` + rangeWords +
		`\s*(?:(\p{L}{3,9}\.?\s?\d{1,2}|\d{1,2}/\d{1,2})(?:[^\d/.,\-]|[.,]?$))?`)
	// inMonth matches a range of days within one month, with the month and year.
	inMonth = locale.NewPattern(`(?i)(\p{L}{3,9})\.?\s(\d{1,2}){-ordinals-}?\s?` + rangeWords + `\s?(\d{1,2}){-ordinals-}?,?\s((?:19|20)\d{2})\b`)
)

// CompleteRanges finds the abbreviated dates in the date ranges of s, such as "Dec 28" in "Dec 28 - Jan 3, 2016".
// Each takes its missing year, or month and year, from the other date of its range. found holds the full dates
// already found in s. The result is found with the completed dates added.
func CompleteRanges(s string, h Hints, found []DateSpan) []DateSpan {
	for _, m := range inMonth.FindAllStringSubmatchIndex(s, -1) {
		if end, ok := canonicalDate(s[m[2]:m[3]]+" "+s[m[6]:m[7]]+" "+s[m[8]:m[9]], h); ok {
			found = slices.DeleteFunc(found, func(d DateSpan) bool { return d.overlaps(m[0], m[1]) }) // "6-26, 2014"
			found = append(found, DateSpan{Found: Found{end, m[6], m[1]}})
		}
	}
	dated := len(found) > 0
	for m := findFrom(halfDate, s, 0); m != nil; m = findFrom(halfDate, s, m[3]) {
		if i := slices.IndexFunc(found, func(d DateSpan) bool { return d.Start == m[1] || d.Start == m[4] }); dated && i >= 0 {
			end := found[i].Value
			v := parseDateInYear(s[m[2]:m[3]], Int(end[:4]), h)
			if v == "" || v > end { // "Dec 28 - Jan 3, 2016"
				v = parseDateInYear(s[m[2]:m[3]], Int(end[:4])-1, h)
			}
			if v != "" {
				found = append(found, DateSpan{Found: Found{v, m[2], m[3]}})
			}
		} else if !dated && m[4] >= 0 && h.Year > 0 { // the year is printed elsewhere in the document
			if from, to := parseDateInYear(s[m[2]:m[3]], h.Year, h), parseDateInYear(s[m[4]:m[5]], h.Year, h); from != "" && from <= to {
				found = append(found, DateSpan{Found: Found{from, m[2], m[3]}, Loose: true}, DateSpan{Found: Found{to, m[4], m[5]}, Loose: true})
			}
		}
	}
	return found
}

// parseDateInYear parses text, a date without a year such as "Oct 6", as a date in the given year and returns it
// as YYYY-MM-DD. It returns "" on failure.
func parseDateInYear(text string, year int, h Hints) string {
	text, sep := strings.TrimRight(text, "."), " "
	if i := strings.IndexAny(text, "/."); i > 0 && !strings.Contains(text, " ") {
		sep = text[i : i+1]
	}
	v, _ := canonicalDate(text+sep+strconv.Itoa(year), h)
	return v
}

// IsRange reports whether the consecutive dates a and b in text form a range.
func IsRange(text string, a, b DateSpan) bool {
	return a.End < b.Start && a.Value <= b.Value && RangeMark.MatchString(text[a.End:b.Start])
}

// RangeOrder uses the date ranges in text to detect dates that put the month first. dayFirst holds the dates in
// text, parsed with the day first. It returns -1, meaning month first, if a range would otherwise end before it
// starts. In every other case it returns 0, meaning unknown.
func RangeOrder(text string, dayFirst []DateSpan) int {
	monthFirst := FindDates(text, Hints{MonthFirst: true})
	for i := 1; i < min(len(dayFirst), len(monthFirst)); i++ {
		a, b := dayFirst[i-1], dayFirst[i]
		if a.End < b.Start && a.Value > b.Value && RangeMark.MatchString(text[a.End:b.Start]) && monthFirst[i-1].Value <= monthFirst[i].Value {
			return -1
		}
	}
	return 0
}

// twoDayForms match a date with two days, such as that of an event: "April 25, 26 /2016", "18 et 19 juin 2018". The
// groups are named by the letters in parts: n is the month, d the first day, e the second day and y the year.
var twoDayForms = []struct {
	*locale.Pattern
	parts string
}{
	{locale.NewPattern(`(?i)(\p{L}{3,10})\.?\s?(\d{1,2}){-ordinals-}?\s?(?:[,.&+]|{conjunctions})\s?(\d{1,2}){-ordinals-}?(?:\s?[,/]\s?|\s)((?:19|20)\d{2})\b`), "ndey"},
	{locale.NewPattern(`(?i)\b(\d{1,2})(?:{-ordinals-}|\.)?\s?(?:[&+]|{conjunctions})\s?(\d{1,2})(?:{-ordinals-}|\.)?\s(\p{L}{3,10})\.?,?\s((?:19|20)\d{2})\b`), "deny"},
}

// findTwoDayDates returns the dates in s that have two days, each with the value of its first day.
func findTwoDayDates(s string) (out []DateSpan) {
	if !strings.Contains(s, "20") && !strings.Contains(s, "19") {
		return nil // no year, so the costly patterns cannot match
	}
	for _, form := range twoDayForms {
		for _, m := range form.FindAllStringSubmatchIndex(s, -1) {
			part := func(letter string) string {
				i := 2 + 2*strings.Index(form.parts, letter)
				return s[m[i]:m[i+1]]
			}
			if v := formatISODate(part("y"), parseMonthName(part("n")), Int(part("d"))); v != "" && Int(part("d")) < Int(part("e")) {
				out = append(out, DateSpan{Found: Found{v, m[0], m[1]}})
			}
		}
	}
	return out
}

// HasTwoDays reports whether the printed date raw names two days, as "April 25, 26 /2016" does.
func HasTwoDays(raw string) bool { return len(findTwoDayDates(raw)) > 0 }

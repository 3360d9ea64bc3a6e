package value

import (
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/extract/locale"
)

// Ranges of dates print once what both dates have in common: "June 1 thru June 28, 2015",
// "10/9 - 11/5/12", "Oct 6-26, 2014". They also run over the end of a line.

const rangeWords = `(?:[-–—~]|{-until-})`

// halfForm is a date without its year, not cut out of a longer one.
const halfForm = `(?i)(?:^|[^\pL\d/.\-])(\p{L}{3,9}\.?\s?\d{1,2}{-ordinals-}?|\d{1,2}\.?\s\p{L}{3,9}|\d{1,2}[/.]\d{1,2}\.?)`

var (
	// RangeMark is what stands between the two dates of a range.
	RangeMark = locale.NewPattern(`(?i)^\s*` + rangeWords + `\s*$`)
	// halfDate is a date without its year before the mark of a range.
	halfDate = locale.NewPattern(halfForm + `\s*` + rangeWords + `\s*$`)
	// yearless is a range whose year stands elsewhere in the document.
	yearless = locale.NewPattern(halfForm + `\s*` + rangeWords + `\s*(\p{L}{3,9}\.?\s?\d{1,2}|\d{1,2}/\d{1,2})(?:[^\d/.,\-]|[.,]?$)`)
	// inMonth is a range of days, with their month and year behind or around them.
	inMonth = locale.NewPattern(`(?i)(\p{L}{3,9})\.?\s(\d{1,2}){-ordinals-}?\s?` + rangeWords + `\s?(\d{1,2}){-ordinals-}?,?\s((?:19|20)\d{2})\b`)
)

// halfReach is over how many bytes a date without its year and the mark of a range may stand.
const halfReach = 32

// CompleteRanges adds to the dates of a text those that take their year, or month and year, from the
// other date of their range.
func CompleteRanges(s string, h Hints, found []DateSpan) []DateSpan {
	for _, m := range inMonth.FindAllStringSubmatchIndex(s, -1) {
		if end, ok := canonicalDate(s[m[2]:m[3]]+" "+s[m[6]:m[7]]+" "+s[m[8]:m[9]], h); ok {
			found = slices.DeleteFunc(found, func(d DateSpan) bool { return d.Start < m[1] && m[0] < d.End }) // "6-26, 2014"
			found = append(found, DateSpan{Value: end, Start: m[6], End: m[1]})
		}
	}
	for _, d := range found {
		from := max(0, d.Start-halfReach)
		m := halfDate.FindStringSubmatchIndex(s[from:d.Start])
		if m == nil {
			continue
		}
		year := Int(d.Value[:4])
		for _, y := range []int{year, year - 1} { // "Dec 28 - Jan 3, 2016"
			if v, ok := inYear(s[from+m[2]:from+m[3]], y, h); ok && v <= d.Value {
				found = append(found, DateSpan{Value: v, Start: from + m[2], End: from + m[3]})
				break
			}
		}
	}
	if len(found) > 0 || h.Year == 0 {
		return found
	}
	for _, m := range yearless.FindAllStringSubmatchIndex(s, -1) {
		from, fine := inYear(s[m[2]:m[3]], h.Year, h)
		to, ok := inYear(s[m[4]:m[5]], h.Year, h)
		if fine && ok && from <= to {
			found = append(found, DateSpan{Value: from, Start: m[2], End: m[3], Loose: true}, DateSpan{Value: to, Start: m[4], End: m[5], Loose: true})
		}
	}
	return found
}

// inYear reads a date without its year as one of a given year.
func inYear(half string, year int, h Hints) (string, bool) {
	half, mark := strings.TrimRight(half, "."), " "
	if i := strings.IndexAny(half, "/."); i > 0 && !strings.Contains(half, " ") {
		mark = half[i : i+1]
	}
	return canonicalDate(half+mark+strconv.Itoa(year), h)
}

// IsRange says whether two dates that follow each other make a range.
func IsRange(text string, a, b DateSpan) bool {
	return a.End < b.Start && a.Value <= b.Value && RangeMark.MatchString(text[a.End:b.Start])
}

// RangeOrder says what the ranges of a text tell of the order of day and month: -1 where they only run
// forwards when the month comes first. The dates are those found with the day first.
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

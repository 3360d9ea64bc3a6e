package citation

import (
	"regexp"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// period is a calendar week, month or quarter, from its first day to the day after its last.
type period struct{ from, to time.Time }

func (p period) contains(day time.Time) bool { return !day.Before(p.from) && day.Before(p.to) }

// NamesPeriodOf reports whether text is only a week, a month or a quarter, and the date v lies within it.
func (j *Judge) NamesPeriodOf(text, v string) bool {
	day, err := time.Parse(time.DateOnly, v)
	p, found := j.readPeriod(text)
	return err == nil && found && p.contains(day)
}

// monthInFigures matches the notations of a month whose year is unmistakable, or follows a month of two digits and a slash.
var monthInFigures = regexp.MustCompile(`\d ?[-/.] ?\d{4}|\d{4} ?[-/.] ?\d|\d\d/\d\d`)

// readPeriod returns the week, month or quarter that text names, and false if text has any other figure.
func (j *Judge) readPeriod(text string) (period, bool) {
	const weeksInYear, monthsInYear, monthsInQuarter, daysInWeek = 53, 12, 3, 7
	tokens, months := tokensOf(text), j.findMonths(text)
	year, numbers := splitYear(slices.DeleteFunc(slices.Clone(tokens), func(token string) bool { return !value.DigitsOnly(token) }))
	inMonths := func(first, length int) (period, bool) {
		from := time.Date(year, time.Month(first), 1, 0, 0, 0, 0, time.UTC)
		return period{from, from.AddDate(0, length, 0)}, first >= 1 && first <= monthsInYear
	}
	switch {
	case year == 0:
	case len(numbers) == 0 && len(months) == 1:
		return inMonths(months[0], 1)
	case len(numbers) != 1 || len(months) > 0:
	case hasWord(tokens, "weeks"):
		const alwaysInFirstWeek = 4 // of January, in ISO 8601
		day := time.Date(year, time.January, alwaysInFirstWeek, 0, 0, 0, 0, time.UTC)
		from := day.AddDate(0, 0, (numbers[0]-1)*daysInWeek-(int(day.Weekday())+daysInWeek-1)%daysInWeek)
		return period{from, from.AddDate(0, 0, daysInWeek)}, numbers[0] >= 1 && numbers[0] <= weeksInYear
	case hasWord(tokens, "quarters"):
		return inMonths((numbers[0]-1)*monthsInQuarter+1, monthsInQuarter)
	case monthInFigures.MatchString(text):
		return inMonths(numbers[0], 1)
	}
	return period{}, false
}

// splitYear returns the year among figures, or 0, and the other numbers. The second of two figures may be a year without its
// century, unless it may be a month.
func splitYear(figures []string) (year int, numbers []int) {
	const century = 2000
	for i, figure := range figures {
		switch {
		case year == 0 && printedYear.MatchString(figure):
			year = value.Int(figure)
		case year == 0 && i == 1 && len(figures) == 2 && len(figure) == len("06") && figure > "12":
			year = century + value.Int(figure)
		default:
			numbers = append(numbers, value.Int(figure))
		}
	}
	return year, numbers
}

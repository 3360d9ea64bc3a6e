package statement

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/rules/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// date is a printed date, which may lack its year.
type date struct {
	place
	text    string // with placeholderYear if no year is printed
	hasYear bool
	order   int    // see value.DateSpan
	value   string // ISO 8601; empty until resolveDates finds the year
}

// placeholderYear is a leap year, so that every day and month is valid in it.
const placeholderYear = "2000"

var (
	fullDate  = pattern.New(`^(?:\d{4}-\d\d-\d\d|\d\d?[./-]\d\d?[./-](?:\d{4}|\d\d)|\d\d?\.?[ -]?\pL{3,9}\.?[ -](?:20\d\d|\d\d)|\pL{3,9}\.? \d\d?,? 20\d\d)`)
	shortDate = pattern.New(`^(?:\d\d?[./-]\d\d?\.?|\d\d?\.?[ -]?\pL{3,9}\.?|\pL{3,9}\.? \d\d?)`)
	// numberAndYear matches a year, which may follow the number of a statement or month: "11/2026".
	numberAndYear = pattern.New(`(?:^|\s)(?:(\d{1,3}) ?/ ?)?(20\d\d)(?:\s|$)`)
)

// parseDate returns the date that starts at token i of a row.
func parseDate(row *layout.Row, i int) (date, bool) {
	start := row.Starts[i]
	for _, form := range []*pattern.Pattern{fullDate, shortDate} {
		text := form.FindString(row.Text[start:])
		if text == "" || !isBoundary(row.Text, start+len(text)) {
			continue
		}
		d := date{place: place{row, row.SpanAt(start, start+len(text))}, text: text, hasYear: form == fullDate}
		if !d.hasYear {
			separator := " "
			if at := strings.IndexAny(text, "./-"); at >= 0 && !value.HasLetters(text, 1) {
				separator = text[at : at+1]
			}
			d.text = strings.TrimSuffix(text, ".") + separator + placeholderYear
		}
		if found := value.FindDates(d.text, value.Hints{}); len(found) > 0 {
			d.order = found[0].Order
			return d, true
		}
	}
	return date{}, false
}

// resolveDates sets the value of each date of the transactions. references are the rows that may state the
// statement's period, and monthFirst is the order to assume if no date shows it.
func (s *Statement) resolveDates(references []*layout.Row, monthFirst bool) {
	var dates []*date
	order := 0
	for _, t := range s.transactions {
		for _, d := range []*date{&t.date, &t.valueDate} {
			if d.row != nil {
				dates, order = append(dates, d), order+d.order
			}
		}
	}
	hints := value.Hints{MonthFirst: order < 0 || order == 0 && monthFirst}
	months := map[string]bool{}
	for _, d := range dates {
		if found := value.FindDates(d.text, hints); len(found) > 0 {
			d.value = found[0].Value
			months[d.value[len("2006-"):len("2006-01")]] = true
		}
	}
	latest, known := latestDate(references, hints, months["12"] && months["01"] && !months["06"])
	for _, d := range dates {
		if d.hasYear || d.value == "" {
			continue
		}
		monthAndDay, year := strings.TrimPrefix(d.value, placeholderYear), latest.Year()
		if monthAndDay > latest.Format("-01-02") {
			year--
		}
		d.value = strconv.Itoa(year) + monthAndDay
		if _, err := time.Parse(time.DateOnly, d.value); err != nil || !known {
			d.value = ""
		}
	}
}

// latestDate returns the last day of the twelve months in which the transactions of a statement lie, judging by the
// dates or the year in rows. newYear means that the transactions run from December into January.
func latestDate(rows []*layout.Row, hints value.Hints, newYear bool) (time.Time, bool) {
	var days []string
	for _, row := range rows {
		for _, d := range value.FindDates(row.Text, hints) {
			if !d.Loose {
				days = append(days, d.Value)
			}
		}
	}
	if len(days) > 0 {
		last, err := time.Parse(time.DateOnly, slices.Max(days))
		if slices.Min(days) == slices.Max(days) { // a single date may be the start of a quarter
			return last.AddDate(0, 3, 7), err == nil
		}
		return last.AddDate(0, 0, 7), err == nil // value dates may lie ahead
	}
	for _, row := range rows {
		m := numberAndYear.FindStringSubmatch(row.Text)
		if m == nil {
			continue
		}
		end := time.Date(value.Int(m[2]), time.December, 31, 0, 0, 0, 0, time.UTC)
		switch number := value.Int(m[1]); {
		case !newYear:
			return end, true
		case number > 6: // one of the last statements of its year
			return end.AddDate(0, 6, 0), true
		}
		return end.AddDate(0, -6, 0), true
	}
	return time.Time{}, false
}

// isNewestFirst reports whether the dates of the transactions descend.
func (s *Statement) isNewestFirst() bool {
	n := len(s.transactions)
	return n > 1 && s.transactions[n-1].date.value != "" && s.transactions[0].date.value > s.transactions[n-1].date.value
}

// chronological returns the transactions, oldest first.
func (s *Statement) chronological() []*transaction {
	out := slices.Clone(s.transactions)
	if s.isNewestFirst() {
		slices.Reverse(out)
	}
	return out
}

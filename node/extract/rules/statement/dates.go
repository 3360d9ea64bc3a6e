package statement

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// date is a printed date, which may lack its year.
type date struct {
	place
	text    string // with placeholderYear if no year is printed
	hasYear bool
	value   string // ISO 8601; empty until resolveDates finds the year
}

// placeholderYear is a leap year, so that every day and month is valid in it.
const placeholderYear = "2000"

var (
	fullDate = pattern.New(`^(?:\d{4}[./-]\d\d[./-]\d\d|\d\d?[./-]\d\d?[./-](?:\d{4}|\d\d)|` +
		`\d\d?(?:\.|st|nd|rd|th)?[ /-]?\pL{3,9}[.,]?[ /-]?'?(?:20\d\d|\d\d)|\pL{3,9}\.? \d\d?,? 20\d\d)`)
	shortDate = pattern.New(`^(?:\d\d?[./-]\d\d?\.?|\d\d?(?:\.|st|nd|rd|th)?[ -]?\pL{3,9}\.?|\pL{3,9}\.?[ -]?\d\d?)`)
	// numberAndYear matches a year, which may follow the number of a statement or month: "11/2026".
	numberAndYear = pattern.New(`(?:^|\s)(?:(\d{1,3}) ?/ ?)?(20\d\d)(?:\s|$)`)
	longYear      = pattern.New(`20\d\d`)
)

// findYears returns the last two digits of the years that are printed in full on the first page.
func findYears(text *layout.Text) map[string]bool {
	years := map[string]bool{}
	for _, row := range text.Rows {
		if row.Page > 0 {
			break
		}
		for _, year := range longYear.FindAllString(row.Text, -1) {
			years[year[2:]] = true
		}
	}
	return years
}

// parseDate returns the date that starts at token i of a row. years is the result of findYears.
func parseDate(row *layout.Row, i int, years map[string]bool) (date, bool) {
	start := row.Starts[i]
	for _, form := range []*pattern.Pattern{fullDate, shortDate} {
		text := form.FindString(row.Text[start:])
		if text == "" || !isBoundary(row.Text, start+len(text)) && row.Text[start+len(text)] != '*' {
			continue
		}
		d := date{place: place{row, row.SpanAt(start, start+len(text))}, text: text, hasYear: form == fullDate}
		last := row.Tokens[d.span.To-1].Text
		if d.hasYear && len(last) == 2 && len(years) > 0 && !years[last] && row.CellOf(d.span.To-1).To > d.span.To {
			continue // the number begins the description: "17 Mar 76 Fuels"
		}
		if !d.hasYear {
			separator := " "
			if at := strings.IndexAny(text, "./-"); at >= 0 && !value.HasLetters(text, 1) {
				separator = text[at : at+1]
			}
			d.text = strings.TrimSuffix(text, ".") + separator + placeholderYear
		}
		if len(value.FindDates(d.text, value.Hints{})) > 0 {
			return d, true
		}
	}
	return date{}, false
}

// calendar is the result of reading all dates of a statement in one order of day and month.
type calendar struct {
	period period
	values []string // of the dates of the transactions; empty where the year is unknown
	misfit int      // how badly the dates fit the order and the period
}

// resolveDates sets the period and the value of each date of the transactions. It chooses the order of day and month
// in which they fit best, or monthFirst if they fit both.
func (s *Statement) resolveDates(monthFirst bool) {
	var dates []*date
	for _, t := range s.transactions {
		for _, d := range []*date{&t.date, &t.valueDate} {
			if d.row != nil {
				dates = append(dates, d)
			}
		}
	}
	chosen, other := s.readCalendar(dates, monthFirst), s.readCalendar(dates, !monthFirst)
	if other.misfit < chosen.misfit {
		chosen, other = other, chosen
	}
	s.period = chosen.period
	s.orderUnclear = other.misfit == chosen.misfit && !slices.Equal(chosen.values, other.values)
	for i, d := range dates {
		d.value = chosen.values[i]
	}
}

// readCalendar reads the period and the dates in one order of day and month.
func (s *Statement) readCalendar(dates []*date, monthFirst bool) calendar {
	const wrongOrder = 1000 // outweighs all dates outside the period
	hints := value.Hints{MonthFirst: monthFirst}
	c := calendar{period: s.findPeriod(hints), values: make([]string, len(dates))}
	orders := []int{c.period.start.order, c.period.end.order}
	for i, d := range dates {
		found := value.FindDates(d.text, hints)
		if len(found) == 0 {
			continue
		}
		c.values[i], orders = found[0].Value, append(orders, found[0].Order)
		if monthFirst && strings.Count(d.text, ".") == 2 && !value.HasLetters(d.text, 1) {
			c.misfit++ // a date with full stops begins with the day
		}
	}
	c.misfit += wrongOrder * count(orders, func(order int) bool { return order != 0 && order < 0 != monthFirst })
	if c.period.from.IsZero() {
		c.period.from, c.period.to = s.guessBounds(c.period, dates, c.values, hints)
	}
	for i, d := range dates {
		if !d.hasYear && c.values[i] != "" {
			c.values[i] = c.period.addYear(strings.TrimPrefix(c.values[i], placeholderYear))
		}
		if c.period.end.found() && c.period.daysOutside(c.values[i]) > maxValueDays {
			c.misfit++
		}
	}
	return c
}

const (
	maxValueDays = 7  // between the period and a value date, or the purchase on a card
	maxPostDays  = 45 // between the period and a purchase that was posted within it
)

// findDateOutside returns the first date of a transaction that lies outside the period, or "". A transaction may have
// been made before the period if it was posted within it.
func (s *Statement) findDateOutside() string {
	for _, t := range s.transactions {
		allowed := 0
		if s.isCard {
			allowed = maxValueDays
		}
		if t.valueDate.value != "" && s.period.daysOutside(t.valueDate.value) == 0 {
			allowed = maxPostDays
		}
		if s.period.daysOutside(t.date.value) > allowed {
			return t.date.value
		}
	}
	return ""
}

// minDateConfidence is the OCR confidence from which a date counts as legible. No sum shows a misread day.
const minDateConfidence = 0.9

// isLegible reports whether d needed no OCR, or OCR is confident of it.
func (d date) isLegible() bool {
	if d.row == nil {
		return true
	}
	confidence := d.row.ConfOf(d.span)
	return confidence == 0 || confidence >= minDateConfidence
}

// count returns the number of elements of list for which match returns true.
func count[T any](list []T, match func(T) bool) (n int) {
	for _, x := range list {
		if match(x) {
			n++
		}
	}
	return n
}

// isNewestFirst reports whether the dates of the transactions descend.
func (s *Statement) isNewestFirst() bool {
	descents := 0
	for i := 1; i < len(s.transactions); i++ {
		if a, b := s.transactions[i-1].date.value, s.transactions[i].date.value; a != "" && b != "" {
			descents += strings.Compare(a, b)
		}
	}
	return descents > 0
}

// chronological returns the transactions, oldest first.
func (s *Statement) chronological() []*transaction {
	out := slices.Clone(s.transactions)
	if s.isNewestFirst() {
		slices.Reverse(out)
	}
	return out
}

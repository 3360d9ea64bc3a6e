package locate

import (
	"slices"
	"time"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// dateLayouts are the forms that a date or a time of day may have in an answer.
var dateLayouts = []string{
	time.DateOnly, "2006-01", "02.01.2006", "02/01/2006", "01/02/2006", "02-01-2006", "2006/01/02", "20060102",
	"2006-01-02T15:04:05", "2006-01-02T15:04:05Z", "2006-01-02T15:04", "2006-01-02 15:04", time.DateTime,
	"15:04", time.TimeOnly,
}

// monthLayouts are the forms of a month on its own.
var monthLayouts = []string{"1", "01", "January"}

// IsMonthLayout reports whether a layout of a DateQuery is that of a month on its own.
func IsMonthLayout(layout string) bool { return slices.Contains(monthLayouts, layout) }

// DateQuery is a known date, time of day or month. The zero value finds nothing.
type DateQuery struct {
	Layouts []string // of package time, in which the value may be written
	months  []int
	isTime  bool // without a date
}

// ParseDateQuery returns the query for a date or a time of day.
func ParseDateQuery(want string) (q DateQuery) {
	for _, layout := range dateLayouts {
		if date, err := time.Parse(layout, want); err == nil {
			q = DateQuery{append(q.Layouts, layout), append(q.months, int(date.Month()), AnyMonth), date.Year() == 0}
		}
	}
	return q
}

// ParseMonthQuery returns the query for a month that is given as a number or in English.
func ParseMonthQuery(want string) (q DateQuery) {
	for _, layout := range monthLayouts {
		if date, err := time.Parse(layout, want); err == nil && date.Format(layout) == want {
			q.Layouts, q.months = append(q.Layouts, layout), []int{int(date.Month())}
		}
	}
	return q
}

// AnyMonth is the month of a place that may print only a day.
const AnyMonth = -1

// Dates finds the candidates for dates of unknown format among places of type T. The zero value is an empty index.
type Dates[T any] struct {
	all     []T
	byMonth map[int][]int // indexes in all
}

// Add records a place with the numbers that may be its month.
func (x *Dates[T]) Add(at T, months ...int) {
	if x.byMonth == nil {
		x.byMonth = map[int][]int{}
	}
	for _, month := range months {
		if month <= int(time.December) {
			x.byMonth[month] = append(x.byMonth[month], len(x.all))
		}
	}
	x.all = append(x.all, at)
}

// Find returns the places that may have the month of q, or all places for a time of day, in the order in which they were
// added. A candidate is an occurrence only if a format reads it as the value; see [FindDateOrders].
func (x *Dates[T]) Find(q DateQuery) (out []T) {
	if q.isTime {
		return slices.Clone(x.all)
	}
	var found []int
	for _, month := range q.months {
		found = append(found, x.byMonth[month]...)
	}
	slices.Sort(found)
	for _, i := range slices.Compact(found) {
		out = append(out, x.all[i])
	}
	return out
}

// DateOrder holds the indexes of the day, the month and the year among consecutive numbers and month names.
type DateOrder struct{ Day, Month, Year int }

// The indexes of parts that a date leaves out.
const (
	NotPrinted = -1 // the first day of the month, or the month or year of the document
	EndOfMonth = -2
)

// Len returns the number of parts up to the last that o uses.
func (o DateOrder) Len() int { return max(o.Day, o.Month, o.Year) + 1 }

// dateOrders lists the known orders, in groups from the most to the least explicit.
var dateOrders = [][]DateOrder{
	{{0, 1, 2}, {1, 0, 2}, {2, 1, 0}},
	{{0, 2, 3}, {0, 1, 4}, {1, 0, 3}, {1, 0, 4}, {2, 0, 3}, {3, 1, 0}, {4, 3, 0}, {1, 0, 5}}, // ranges, time stamps
	{{NotPrinted, 0, 1}, {NotPrinted, 1, 0}, {EndOfMonth, 0, 1}, {EndOfMonth, 1, 0}},
	{{0, 1, NotPrinted}, {1, 0, NotPrinted}},
	{{0, NotPrinted, NotPrinted}},
}

// DateClass returns 'n' for one or two digits, 'Y' for four, 'M' for the name of a month, and 0 for any other text.
func DateClass(text string) byte {
	switch isNumber := value.DigitsOnly(text); {
	case isNumber && len(text) <= len("31"):
		return 'n'
	case isNumber && len(text) == len("2006"):
		return 'Y'
	case value.IsMonth(text):
		return 'M'
	}
	return 0
}

// FindDateOrders returns the most explicit orders in which parts with the given classes print a date. The function
// matches reports whether the caller reads that date in an order.
func FindDateOrders(classes string, matches func(DateOrder) bool) (found []DateOrder) {
	for i := 0; i < len(dateOrders) && found == nil; i++ {
		for _, o := range dateOrders[i] {
			if o.Len() <= len(classes) && (o.Day < 0 || classes[o.Day] == 'n') && (o.Year < 0 || classes[o.Year] != 'M') && matches(o) {
				found = append(found, o)
			}
		}
	}
	return found
}

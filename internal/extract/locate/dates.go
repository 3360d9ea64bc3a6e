package locate

import "github.com/recto-edge/recto/internal/extract/core/value"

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

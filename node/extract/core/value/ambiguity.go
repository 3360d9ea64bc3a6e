package value

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// DateOrderOf works out whether a printed date puts the day or the month first. raw is the date as printed, and iso is
// its known value as YYYY-MM-DD. It returns +1 for day first and -1 for month first. It returns 0 if the order
// cannot be determined or raw is a different date.
func DateOrderOf(raw, iso string) int {
	switch day, month := FindDates(raw, Hints{}), FindDates(raw, Hints{MonthFirst: true}); {
	case len(day) == 0 || len(month) == 0:
	case day[0].Value == iso && month[0].Value == iso:
		return day[0].Order
	case day[0].Value == iso:
		return 1
	case month[0].Value == iso:
		return -1
	}
	return 0
}

// IsAmbiguousDate reports whether the printed date raw differs when read day first and month first, as 02/03/2026 does.
func IsAmbiguousDate(raw string) bool {
	day, month := FindDates(raw, Hints{}), FindDates(raw, Hints{MonthFirst: true})
	return len(day) > 0 && len(month) > 0 && day[0].Value != month[0].Value
}

// DecimalSeparatorOf works out which decimal separator a printed amount or number uses. raw is the text as printed, and
// amount is its known value. It returns '.' or ',', or 0 if raw does not show the separator or has another value. A
// thousands separator shows that the other character marks decimals.
func DecimalSeparatorOf(raw, amount string) byte {
	if hasThirdDecimal(amount) {
		amount = CompareForm(doc.Number, amount) // only a number is parsed with three decimals, whatever the currency
	}
	for _, ft := range []doc.FieldType{doc.Number, doc.Money} {
		for _, decimal := range []byte(".,") {
			n, ok := parseExactly(ft, raw, Hints{Decimal: decimal})
			if !ok || n.Value != amount {
				continue
			}
			last := strings.LastIndexAny(n.digits, ".,")
			switch {
			case n.centsMark != "" || last < 0:
				return 0
			case n.Decimals > 0:
				return n.digits[last]
			}
			return byte(Swap(rune(n.digits[last]), ".,", ",."))
		}
	}
	return 0
}

// DecimalShownBy returns the decimal separator that the printed number raw shows by itself, or 0.
func DecimalShownBy(raw string) byte {
	n, ok := parseExactly(doc.Number, raw, Hints{})
	if !ok || n.Doubts != 0 {
		return 0
	}
	return DecimalSeparatorOf(raw, n.Value)
}

// IsAmbiguousAmount reports whether the printed amount raw is ambiguous, as "1.234" is: the point may mark decimals or
// thousands. h holds the document's conventions. The amount is not ambiguous if h shows that the document uses the
// other character for decimals.
func IsAmbiguousAmount(raw string, h Hints) bool {
	n, ok := parseExactly(doc.Money, raw, h)
	return ok && n.otherReading != "" && (h.Decimal == 0 || n.Decimals == groupLength && !n.hasThreeDecimals())
}

// DateOrderCount counts the dates of one source, such as a column, that are valid in only one order of day and month.
type DateOrderCount struct{ dayFirst, monthFirst int }

// Add counts the date that text begins with, if any. A date with full stops is day first everywhere, and so says
// nothing about the others.
func (n *DateOrderCount) Add(text string) {
	if !strings.ContainsAny(text, "/-") {
		return
	}
	switch dates := FindDates(text, Hints{}); {
	case len(dates) == 0 || dates[0].Start > 0:
	case dates[0].Order > 0:
		n.dayFirst++
	case dates[0].Order < 0:
		n.monthFirst++
	}
}

// MonthFirst reports whether the source writes the month first. ok is false if its dates show neither order, or both.
func (n DateOrderCount) MonthFirst() (monthFirst, ok bool) {
	return n.monthFirst > 0 && n.dayFirst == 0, n.monthFirst > 0 != (n.dayFirst > 0)
}

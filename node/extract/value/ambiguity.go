package value

import "strings"

// OrderOf infers the order of the printed date raw from its known value iso. It returns +1 for day first, -1 for
// month first, and 0 if the order is undecidable or raw is a different date.
func OrderOf(raw, iso string) int {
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

// TwoDays reports whether the printed date raw differs when read day first and month first, as 02/03/2026 does.
func TwoDays(raw string) bool {
	day, month := FindDates(raw, Hints{}), FindDates(raw, Hints{MonthFirst: true})
	return len(day) > 0 && len(month) > 0 && day[0].Value != month[0].Value
}

// DecimalOf infers the decimal separator of the printed amount raw from its known value. It returns 0 if that is
// undecidable.
func DecimalOf(raw, amount string) byte {
	point, _ := ParseMoney(raw, Hints{Decimal: '.'})
	comma, _ := ParseMoney(raw, Hints{Decimal: ','})
	switch {
	case point.Value == comma.Value:
		if i := strings.LastIndexAny(raw, ".,"); i >= 0 && point.Value == amount && point.Decimals == 2 {
			return raw[i]
		}
	case point.Value == amount:
		return '.'
	case comma.Value == amount:
		return ','
	}
	return 0
}

// TwoAmounts reports whether the printed amount raw could be read in two ways that differ by a factor of 1,000: it
// has one separator followed by three digits, and the document's decimal separator in h is unknown or is that
// separator.
func TwoAmounts(raw string, h Hints) bool {
	point, ok := ParseMoney(raw, Hints{Decimal: '.'})
	comma, okComma := ParseMoney(raw, Hints{Decimal: ','})
	if !ok || !okComma || point.Value == comma.Value {
		return false
	}
	parsed, _ := ParseMoney(raw, h)
	return h.Decimal == 0 || parsed.Decimals == 3
}

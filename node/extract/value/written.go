package value

import "strings"

// OrderOf says how a printed date is written that means the day iso: +1 with the day first, -1 with the month
// first, 0 where it does not tell or means another day.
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

// TwoDays says whether a printed date means another day where the month is first.
func TwoDays(raw string) bool {
	day, month := FindDates(raw, Hints{}), FindDates(raw, Hints{MonthFirst: true})
	return len(day) > 0 && len(month) > 0 && day[0].Value != month[0].Value
}

// DecimalOf gives the decimal mark with which a printed amount is written that means amount; 0 where it does
// not tell.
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

// TwoAmounts says whether a printed amount may be a thousand times as much: one mark with three digits behind
// it, on a document that does not show which mark its decimals have, or that has them behind this one.
func TwoAmounts(raw string, h Hints) bool {
	point, ok := ParseMoney(raw, Hints{Decimal: '.'})
	comma, also := ParseMoney(raw, Hints{Decimal: ','})
	if !ok || !also || point.Value == comma.Value {
		return false
	}
	now, _ := ParseMoney(raw, h)
	return h.Decimal == 0 || now.Decimals == 3
}

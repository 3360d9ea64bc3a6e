package eval

import (
	"encoding/json"
	"strconv"
	"time"
)

// readBothWays returns the date in label when read day first and month first. Either is zero if it is invalid.
func readBothWays(label string) (dayFirst, monthFirst time.Time) {
	parse := func(layouts ...string) time.Time {
		for _, layout := range layouts {
			if date, err := time.Parse(layout, label); err == nil {
				return date
			}
		}
		return time.Time{}
	}
	return parse("2/1/2006", "2/1/06", "2-1-2006", "2-1-06"), parse("1/2/2006", "1/2/06", "1-2-2006", "1-2-06")
}

// dateOrders records whether a set of labels has dates that are valid only day first, or only month first.
type dateOrders struct{ dayFirst, monthFirst bool }

// with returns o with the labels of c added.
func (o dateOrders) with(c Case) dateOrders {
	for name := range c.Labels {
		day, month := readBothWays(c.Label(name))
		o.dayFirst = o.dayFirst || month.IsZero() && !day.IsZero()
		o.monthFirst = o.monthFirst || day.IsZero() && !month.IsZero()
	}
	return o
}

// resolveMonthFirstDates rewrites the ambiguous dates among the labels as YYYY-MM-DD if the other dates show that the
// file puts the month first. In a file with both orders, each vendor's dates decide for that vendor. All other
// dates are read day first.
func resolveMonthFirstDates(cases []Case) {
	var file dateOrders
	byVendor := map[string]dateOrders{}
	for _, c := range cases {
		file, byVendor[c.Vendor] = file.with(c), byVendor[c.Vendor].with(c)
	}
	onlyMonthFirst := dateOrders{monthFirst: true}
	for _, c := range cases {
		if file != onlyMonthFirst && byVendor[c.Vendor] != onlyMonthFirst {
			continue
		}
		for name := range c.Labels {
			if day, month := readBothWays(c.Label(name)); !day.IsZero() && !month.IsZero() && !day.Equal(month) {
				c.Labels[name] = json.RawMessage(strconv.Quote(month.Format(time.DateOnly)))
			}
		}
	}
}

package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
)

var (
	// decimals is a mark, as the first group, before cents or, as the second, before thousandths.
	decimals  = pattern.New(`\d([.,])(?:\d\d(?:\D|$)|(\d{3})(?:[^\d.,]|$))`)
	dollar    = pattern.New(`\$\s?\d`)
	clockAMPM = pattern.New(`(?i)\d{1,2}:\d{2}(?::\d{2})?\s?[ap]m\b`)
)

// marks counts the points and commas that stand before cents, and before thousandths.
type marks struct{ cents, thousandths ['.' + 1]int }

func (n *marks) count(text string) {
	for _, m := range decimals.FindAllStringSubmatch(text, -1) {
		if m[2] == "" {
			n.cents[m[1][0]]++
		} else {
			n.thousandths[m[1][0]]++
		}
	}
}

// hints learns from the whole document how its dates and amounts are written.
func (o origin) hints() value.Hints {
	var h value.Hints
	var n marks
	dollars, order := 0, 0
	years, short := map[int]int{}, map[int]int{} // by year: days, and the order of those that may be other numbers
	for _, r := range o {
		if d, _ := value.Counts(r.Text); d < 3 {
			continue
		}
		ds := value.FindDates(r.Text, h)
		n.count(withoutDates(r.Text, ds))
		dollars += len(dollar.FindAllString(r.Text, -1))
		for _, d := range ds {
			switch year := value.Int(d.Value[:4]); {
			case strings.Contains(r.Text[d.Start:d.End], d.Value[:4]):
				order += d.Order
				years[year]++
			case !inLongerNumber(r.Text, d):
				short[year] += d.Order
				years[year]++
			}
		}
		if len(ds) > 1 {
			order += value.RangeOrder(r.Text, ds)
		}
	}
	for y, days := range years {
		if days > years[h.Year] || days == years[h.Year] && y > h.Year { // the later one of two, so that the same page always gives the same answer
			h.Year = y
		}
		if len(years) == 1 || days > 1 || years[y-1]+years[y+1] > 0 { // in a year of its own "04-25-77" is a bank's code
			order += short[y]
		}
	}
	h.Currency, h.Money = o.currency()
	h.Decimal, h.DollarSigns = n.decimal(h.Currency), dollars > 1
	if h.MonthFirst, h.Order = order < 0, value.Seen; order == 0 {
		h.MonthFirst, h.Order = o.shownOrder(h)
	}
	return h
}

// decimal gives the mark that far most cents stand behind or else, for a currency with thousandths, most of these; 0 for none.
func (n *marks) decimal(currency string) byte {
	switch {
	case n.cents['.'] > 2*n.cents[',']:
		return '.'
	case n.cents[','] > 2*n.cents['.']:
		return ','
	case !locale.Thousandths(currency):
		return 0
	case n.thousandths[','] > n.thousandths['.']:
		return ','
	}
	return '.'
}

// shownOrder says by the countries that a document shows, or else by its money, how it writes dates.
func (o origin) shownOrder(h value.Hints) (monthFirst bool, by value.Proof) {
	dayFirst := h.Money != value.Guessed && locale.DayFirst(h.Currency)
	for _, r := range o {
		if !value.HasDigit(r.Text) {
			continue
		}
		shown, _ := r.countries()
		for _, e := range shown {
			if e.Money() != "" && (h.Currency == "" || e.Money() == h.Currency) {
				if e.MonthFirst {
					return true, value.Shown
				}
				dayFirst = dayFirst || !e.EitherOrder()
			}
		}
	}
	if dayFirst && !o.showsMonthFirst() { // else one writes to the other, in the other's money
		return false, value.Shown
	}
	// Dollars and hours up to twelve are American enough.
	return h.Currency == "USD" && slices.ContainsFunc(o, func(r originRow) bool { return clockAMPM.MatchString(r.Text) }), value.Guessed
}

// showsMonthFirst says whether a document shows a country that writes the month first.
func (o origin) showsMonthFirst() bool {
	return slices.ContainsFunc(o, func(r originRow) bool {
		shown, _ := r.countries()
		return slices.ContainsFunc(shown, func(e *locale.Entry) bool { return e.MonthFirst })
	})
}

// inLongerNumber says whether what looks like a day goes on with its own mark and more digits, as the telephone number 02.25.77.99.96 does.
func inLongerNumber(text string, d value.DateSpan) bool {
	at := strings.IndexAny(text[d.Start:d.End], ".-")
	return at >= 0 && d.End < len(text) && text[d.End] == text[d.Start+at] && value.LeadingDigits(text[d.End+1:]) > 0
}

// withoutDates blanks the dates of a text: 22.01.2019 has no cents.
func withoutDates(text string, ds []value.DateSpan) string {
	for _, d := range ds {
		text = text[:d.Start] + strings.Repeat(" ", d.End-d.Start) + text[d.End:]
	}
	return text
}

// KnownHints gives the hints of a page with how its sender writes, or else the site itself, where the page says nothing of
// it and they would be guessed. sender may be nil.
func (r *Page) KnownHints(sender *site.Supplier) value.Hints {
	h := r.Hints
	for _, w := range r.Site.Writers(sender) {
		if h.Money == value.Guessed && w.Currency != "" && r.mayMean(w.Currency) {
			h.Currency, h.Money = w.Currency, value.Known
		}
		if h.Order == value.Guessed && w.Dates != "" && (sender != nil || w.Dates == site.MonthFirst || !r.origin.showsMonthFirst()) {
			h.MonthFirst, h.Order = w.Dates == site.MonthFirst, value.Known
		}
	}
	return h
}

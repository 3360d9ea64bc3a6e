package page

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
)

var (
	pointCents = regexp.MustCompile(`\d\.\d\d(?:\D|$)`)
	commaCents = regexp.MustCompile(`\d,\d\d(?:\D|$)`)
	pointMils  = regexp.MustCompile(`\d\.\d{3}(?:[^\d.,]|$)`)
	commaMils  = regexp.MustCompile(`\d,\d{3}(?:[^\d.,]|$)`)
	clockAMPM  = regexp.MustCompile(`(?i)\d{1,2}:\d{2}(?::\d{2})?\s?[ap]m\b`)
)

// unitRM is a unit, as of rolls and reams, in a column of its own or behind a stroke, and no ringgit.
var unitRM = regexp.MustCompile(`\d\tRM\t|/RM\b`)

// hintsOf learns from the whole document how its dates and amounts are written.
func hintsOf(l *layout.Text, x lands) value.Hints {
	var h value.Hints
	point, comma, dollar, clock, order := 0, 0, 0, 0, 0
	years, short := map[int]int{}, map[int]int{} // by year: days, and the order of those that may be other numbers
	for _, r := range l.Rows {
		if d, _ := value.Counts(r.Text); d < 3 {
			continue
		}
		ds := value.FindDates(r.Text, h)
		amounts := withoutDates(r.Text, ds)
		point += len(pointCents.FindAllString(amounts, -1))
		comma += len(commaCents.FindAllString(amounts, -1))
		dollar += len(value.DollarBefore.FindAllString(r.Text, -1))
		clock += len(clockAMPM.FindAllString(r.Text, -1))
		for _, d := range ds {
			switch year := value.Int(d.Value[:4]); {
			case inLongerNumber(r.Text, d):
			case strings.Contains(r.Text[d.Start:d.End], d.Value[:4]):
				order += d.Order
				years[year]++
			default:
				short[year] += d.Order
				years[year]++
			}
		}
		if len(ds) > 1 {
			order += value.RangeOrder(r.Text, ds)
		}
	}
	switch {
	case point > 2*comma:
		h.Decimal = '.'
	case comma > 2*point:
		h.Decimal = ','
	}
	h.DollarSigns = dollar > 1
	for y, n := range years { // the later one of two, so that the same page always gives the same answer
		if n > years[h.Year] || n == years[h.Year] && y > h.Year {
			h.Year = y
		}
	}
	for y, o := range short {
		if len(years) == 1 || years[y] > 1 || years[y-1]+years[y+1] > 0 { // in a year of its own "04-25-77" is a bank's code
			order += o
		}
	}
	h.Currency, h.Money = currencyOf(l, x)
	if h.Decimal == 0 && locale.Thousandths(h.Currency) {
		h.Decimal = thousandthsMark(l)
	}
	if h.MonthFirst, h.Order = order < 0, value.Seen; order == 0 {
		h.MonthFirst, h.Order = shownOrder(l, x, h)
		if h.Order == value.Guessed {
			h.MonthFirst = h.Currency == "USD" && clock > 0 // dollars and hours up to twelve are American enough
		}
	}
	return h
}

// inLongerNumber says whether what looks like a day goes on with its own mark and more digits, as the telephone number 02.25.77.99.96 does.
func inLongerNumber(text string, d value.DateSpan) bool {
	at := strings.IndexAny(text[d.Start:d.End], ".-")
	if at < 0 || strings.Contains(text[d.Start:d.End], d.Value[:4]) {
		return false
	}
	mark := text[d.Start+at]
	return d.End+1 < len(text) && text[d.End] == mark && value.HasDigit(text[d.End+1:d.End+2]) ||
		d.Start > 1 && text[d.Start-1] == mark && value.HasDigit(text[d.Start-2:d.Start-1])
}

// thousandthsMark gives the mark that stands before the last three digits of most amounts.
func thousandthsMark(l *layout.Text) byte {
	points, commas := 0, 0
	for _, r := range l.Rows {
		points += len(pointMils.FindAllString(r.Text, -1))
		commas += len(commaMils.FindAllString(r.Text, -1))
	}
	if commas > points {
		return ','
	}
	return '.'
}

// withoutDates blanks the dates of a text: 22.01.2019 has no cents.
func withoutDates(text string, ds []value.DateSpan) string {
	for _, d := range ds {
		text = text[:d.Start] + strings.Repeat(" ", d.End-d.Start) + text[d.End:]
	}
	return text
}

// currencyOf gives the currency that a document names most, and whether that is beyond doubt.
func currencyOf(l *layout.Text, x lands) (string, value.Proof) {
	said, named, rolls, seen := "", "", 0, map[string]int{}
	shared, sure := map[string][]string{}, map[string]bool{} // by currency: what else its sign may stand for, and whether it has another
	for _, r := range l.Rows {
		if exchange.MatchString(r.Text) {
			continue // it names two
		}
		for _, c := range value.FindCurrencies(r.Text, value.Hints{}) {
			seen[c.Value]++
			others := value.SharedSign(r.Text[c.Start:c.End])
			shared[c.Value], sure[c.Value] = others, sure[c.Value] || len(others) == 0
		}
		if in := value.CurrencyNamed(r.Text); len(in) == 1 && !converted.MatchString(r.Text) {
			named = in[0].Value
		}
		rolls += len(unitRM.FindAllString(r.Text, -1))
	}
	seen["MYR"] -= rolls
	delete(seen, "")
	most := 0
	for c, n := range seen { // ties go to the name that sorts first, so that the same page always gives the same answer
		if n > most || n == most && c < said {
			said, most = c, n
		}
	}
	if sure[said] {
		return said, value.Seen
	}
	if slices.Contains(shared[said], named) { // "Amounts are in Canadian funds"
		return named, value.Seen
	}
	return currencyHere(l, x, said, shared[said])
}

// shownOrder says by the countries that a document shows, or else by its money, how it writes dates.
func shownOrder(l *layout.Text, x lands, h value.Hints) (monthFirst bool, by value.Proof) {
	dayFirst := false
	for _, r := range l.Rows {
		if d, _ := value.Counts(r.Text); d == 0 {
			continue
		}
		shown, _ := x.on(r)
		for _, e := range shown {
			if len(e.Currencies) > 0 && (h.Currency == "" || e.Currencies[0].Code == h.Currency) {
				if e.MonthFirst {
					return true, value.Shown
				}
				dayFirst = dayFirst || !e.EitherOrder()
			}
		}
	}
	if showsMonthFirst(l, x) {
		return false, value.Guessed // one writes to the other, in the other's money
	}
	if dayFirst || h.Money != value.Guessed && locale.DayFirst(h.Currency) {
		return false, value.Shown
	}
	return false, value.Guessed
}

// showsMonthFirst says whether a document shows a country that writes the month first.
func showsMonthFirst(l *layout.Text, x lands) bool {
	return slices.ContainsFunc(l.Rows, func(r *layout.Row) bool {
		shown, _ := x.on(r)
		return slices.ContainsFunc(shown, func(e *locale.Entry) bool { return e.MonthFirst })
	})
}

// currencyHere gives the currency of the country that the document shows, where its amounts have no sign or one
// that several currencies share. shared are these currencies.
func currencyHere(l *layout.Text, x lands, said string, shared []string) (string, value.Proof) {
	if len(shared) > 0 {
		shared = append(slices.Clone(shared), said)
	}
	shown, suggested := map[string]int{}, map[string]int{}
	for _, r := range l.Rows {
		if inMiddle(l, r) {
			continue
		}
		if said == "USD" && strings.Contains(r.Text, "U.S.") {
			return said, value.Shown
		}
		sure, maybe := x.on(r)
		countMoney(shown, slices.Concat(sure, locale.Reached(r.Text)), shared)
		countMoney(suggested, maybe, shared)
	}
	if c := mostSeen(shown); c != "" && shown[c] > shown[said] {
		return c, value.Shown
	}
	if c := mostSeen(suggested); c != "" && shown[said] == 0 && suggested[c] > suggested[said] && (len(shared) > 0 || leads(suggested, c)) {
		return c, value.Guessed
	}
	if shown[said] > 0 {
		return said, value.Shown
	}
	return said, value.Guessed
}

// leads says whether words of the countries with a currency stand on two lines more than those of any other.
func leads(seen map[string]int, currency string) bool {
	for c, n := range seen {
		if c != currency && seen[currency] < n+2 {
			return false
		}
	}
	return seen[currency] > 1
}

// countMoney adds one to each currency of countries that is among those asked for; none asked for: all.
func countMoney(seen map[string]int, countries []*locale.Entry, among []string) {
	on := map[string]bool{}
	for _, e := range countries {
		if c := e.Currencies; len(c) > 0 && !on[c[0].Code] && (len(among) == 0 || slices.Contains(among, c[0].Code)) {
			on[c[0].Code] = true
			seen[c[0].Code]++
		}
	}
}

// mostSeen gives the currency that was counted most. Ties go to others than the euro, whose countries show most, and
// then to the code that sorts first, so that the same page always gives the same answer.
func mostSeen(seen map[string]int) string {
	best := ""
	for _, c := range slices.Sorted(maps.Keys(seen)) {
		if best == "" || seen[c] > seen[best] || seen[c] == seen[best] && best == "EUR" {
			best = c
		}
	}
	return best
}

// KnownHints gives the hints of a page with how its sender writes, or else the site itself, where the page says nothing of
// it and they would be guessed. sender may be nil.
func (r *Page) KnownHints(sender *site.Supplier) value.Hints {
	h := r.Hints
	for _, w := range r.Site.Writers(sender) {
		if h.Money == value.Guessed && w.Currency != "" && r.mayMean(w.Currency) {
			h.Currency, h.Money = w.Currency, value.Known
		}
		if h.Order == value.Guessed && w.Dates != "" && (sender != nil || w.Dates == site.MonthFirst || !showsMonthFirst(r.Layout, r.lands)) {
			h.MonthFirst, h.Order = w.Dates == site.MonthFirst, value.Known
		}
	}
	return h
}

// mayMean says whether the amounts of a page may be in a currency: no sign is that of others alone, and nothing suggests
// a country with another one.
func (r *Page) mayMean(currency string) bool {
	signed := false
	for _, rw := range r.Layout.Rows {
		for _, c := range value.FindCurrencies(rw.Text, value.Hints{}) {
			if c.Value != currency && !slices.Contains(value.SharedSign(rw.Text[c.Start:c.End]), currency) {
				return false
			}
			signed = true
		}
	}
	return signed || r.Hints.Currency == "" || r.Hints.Currency == currency
}

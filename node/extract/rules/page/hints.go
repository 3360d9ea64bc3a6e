package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

var (
	// decimals matches a separator (group 1) before two digits, or before three digits (group 2).
	decimals  = pattern.New(`\d([.,])(?:\d\d(?:\D|$)|(\d{3})(?:[^\d.,]|$))`)
	dollar    = pattern.New(`\$\s?\d`)
	clockAMPM = pattern.New(`(?i)\d{1,2}:\d{2}(?::\d{2})?\s?[ap]m\b`)
)

// separatorCounts counts the points and commas that precede two digits (cents) or three digits (thousandths). The
// arrays are indexed by the separator.
type separatorCounts struct{ cents, thousandths ['.' + 1]int }

// addText adds the separators in text to the counts.
func (n *separatorCounts) addText(text string) {
	for _, m := range decimals.FindAllStringSubmatch(text, -1) {
		if m[2] == "" {
			n.cents[m[1][0]]++
		} else {
			n.thousandths[m[1][0]]++
		}
	}
}

// inferHints infers the date order, usual year, decimal separator and currency from the whole document.
func (o originEvidence) inferHints() value.Hints {
	var h value.Hints
	var n separatorCounts
	h.YearFirst, h.YearUncertain = o.inferYearOrder()
	h.Currency, h.Money = o.inferCurrency()
	h.Calendar = o.inferCalendar(h.Currency)
	dollars, order := 0, 0
	years, short := map[int]int{}, map[int]int{} // by year: number of dates; date order of those with a two-digit year
	for _, r := range o {
		if d, _ := value.Counts(r.Text); d < 3 {
			continue
		}
		ds := r.Dates(h)
		n.addText(withoutDates(r.Text, ds))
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
	for y, count := range years {
		if count > years[h.Year] || count == years[h.Year] && y > h.Year { // break ties by the later year, for determinism
			h.Year = y
		}
		if len(years) == 1 || count > 1 || years[y-1]+years[y+1] > 0 { // "04-25-77" with an isolated year is a bank sort code
			order += short[y]
		}
	}
	h.Decimal, h.DollarSigns = n.decimalSeparator(), dollars > 1
	if o.hasCellThousandths() {
		h.Decimal = '.'
	}
	if h.Decimal == 0 && o.isNonLatin() && locale.IsWhole(h.Currency) {
		h.Decimal = n.oppositeOfThousands()
	}
	if h.Decimal == 0 && n.cents['.']+n.cents[','] == 0 {
		h.Decimal = o.decimalOfMeasurements()
	}
	if h.Decimal == 0 {
		h.UsualDecimal = o.usualDecimal()
	}
	if h.MonthFirst, h.Order = order < 0, value.Seen; order == 0 {
		h.MonthFirst, h.Order = o.dateOrderFromCountries(h)
	}
	return h
}

// decimalSeparator infers a document's decimal separator, '.' or ',', from the counts in n. It picks the character
// that clearly precedes two digits most often. It returns 0 if there is no clear winner.
func (n *separatorCounts) decimalSeparator() byte {
	switch {
	case n.cents['.'] > 2*n.cents[',']:
		return '.'
	case n.cents[','] > 2*n.cents['.']:
		return ','
	}
	return 0
}

// oppositeOfThousands returns the decimal separator of a document whose amounts have only thousands separators.
func (n *separatorCounts) oppositeOfThousands() byte {
	if n.thousandths['.'] > n.thousandths[','] {
		return ','
	}
	return '.'
}

// dateOrderFromCountries infers whether dates are written month first from the countries that the document
// indicates, or else from its currency. evidence is how strong the indication is.
func (o originEvidence) dateOrderFromCountries(h value.Hints) (monthFirst bool, evidence value.Certainty) {
	dayFirst := h.Money != value.Guessed && locale.DayFirst(h.Currency)
	for _, r := range o {
		if !value.HasDigit(r.Text) {
			continue
		}
		shown, _ := r.countries()
		for _, e := range shown {
			if e.CurrencyCode() != "" && (h.Currency == "" || e.CurrencyCode() == h.Currency) {
				if e.MonthFirst {
					return true, value.Shown
				}
				dayFirst = dayFirst || !e.UsesBothDateOrders()
			}
		}
	}
	if dayFirst && !o.hasMonthFirstCountry() { // otherwise it may be cross-border, in the recipient's currency
		return false, value.Shown
	}
	// US dollars and a 12-hour clock suggest the US order.
	return h.Currency == "USD" && slices.ContainsFunc(o, func(r originRow) bool { return clockAMPM.MatchString(r.Text) }), value.Guessed
}

// hasMonthFirstCountry reports whether the document indicates a country that writes the month first.
func (o originEvidence) hasMonthFirstCountry() bool {
	return slices.ContainsFunc(o, func(r originRow) bool {
		shown, _ := r.countries()
		return slices.ContainsFunc(shown, func(e *locale.Entry) bool { return e.MonthFirst })
	})
}

// inLongerNumber reports whether the apparent date d continues with the same separator and more digits, like the
// phone number 02.25.77.99.96.
func inLongerNumber(text string, d value.DateSpan) bool {
	at := strings.IndexAny(text[d.Start:d.End], ".-")
	return at >= 0 && d.End < len(text) && text[d.End] == text[d.Start+at] && value.LeadingDigits(text[d.End+1:]) > 0
}

// withoutDates replaces the dates ds in text with spaces, so that 22.01.2019 is not read as having cents.
func withoutDates(text string, ds []value.DateSpan) string {
	for _, d := range ds {
		text = text[:d.Start] + strings.Repeat(" ", d.End-d.Start) + text[d.End:]
	}
	return text
}

// HintsWithMasterData returns the conventions for parsing the document's dates and amounts, improved with master data. If
// the currency or the day and month order was only guessed, the known convention of sender replaces the guess. If
// sender has none or is nil, your organisation's convention is used, except for the dates of an invoice.
func (r *Page) HintsWithMasterData(sender *masterdata.Supplier) value.Hints {
	return r.hintsWithMasterData(r.Hints, sender)
}

// HintsForIssuer is like HintsWithMasterData, and takes the date order of an invoice from its issuer, unless the
// document or reviews settle the order. The supplier's master data decides, and otherwise its country. seller and
// buyer are the countries of the two parties, or "". The recipient's convention is never more than a guess.
func (r *Page) HintsForIssuer(sender *masterdata.Supplier, seller, buyer string) value.Hints {
	h := r.Hints
	if h.Order > value.Shown {
		return r.hintsWithMasterData(h, sender)
	}
	issuer, recipient := locale.Country(seller), locale.Country(buyer)
	switch {
	case sender != nil && sender.Dates != "":
		h.MonthFirst, h.Order = sender.Dates == masterdata.MonthFirst, value.Known
	case issuer != nil && !issuer.UsesBothDateOrders():
		h.MonthFirst, h.Order = issuer.MonthFirst, value.Shown
	case issuer != nil, recipient != nil && recipient.MonthFirst && h.MonthFirst:
		h.Order = value.Guessed
	}
	return r.hintsWithMasterData(h, sender)
}

// hintsWithMasterData replaces the guesses in h by the conventions of sender, which may be nil, and of your organisation.
func (r *Page) hintsWithMasterData(h value.Hints, sender *masterdata.Supplier) value.Hints {
	invoice := r.Type.IsInvoice()
	for i, w := range r.Site.DefaultConventions(sender) {
		if h.Money == value.Guessed && w.Currency != "" && r.allowsCurrency(w.Currency) {
			h.Currency, h.Money = w.Currency, value.Known
		}
		if h.Order == value.Guessed && w.Dates != "" && (sender != nil || w.Dates == masterdata.MonthFirst || !r.origin.hasMonthFirstCountry()) {
			if h.MonthFirst = w.Dates == masterdata.MonthFirst; !invoice || sender != nil && i == 0 {
				h.Order = value.Known
			}
		}
	}
	return h
}

package loose

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/digits"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// amount is a printed number that may be money.
type amount struct {
	value int64 // in thousandths, without a sign
	row   *layout.Row
	start int // the byte offset of the number in its row
	cell  layout.Span
	page  int
	box   doc.Box
	// before and after are the rest of the cell.
	before, after string
	hasCurrency   bool
	isNegative    bool
	isBare        bool   // without cents and currency
	isGrouped     bool   // with punctuation between its thousands
	currency      string // the code, if the printed sign has only one meaning
	separator     string // before the decimals
	words         int    // in the cell, apart from the currency

	isInTable bool // in an extracted table
	isPart    bool // in a column that adds up to an explained amount
	position  Position
}

var (
	number = pattern.New(`\p{Nd}{1,3}(?:\p{Zs}\p{Nd}{3})+\b(?:[.,]\p{Nd}+)*|\p{Nd}+(?:[.,'’·٫٬]\p{Nd}+)*`)
	// amountForm captures the whole units, the decimal separator and the decimals.
	amountForm = pattern.New(`^(0|[1-9]\d{0,11}|[1-9]\d{0,2}(?:,\d\d){0,3}(?:\D\d{3}){1,3})(?:([.,·٫])(\d{1,2}))?$`)
	// thousandthsForm is amountForm for the currencies with three decimals.
	thousandthsForm = pattern.New(`^(\d{1,12}|\d{1,3}(?:\D\d{3}){1,3})([.,·٫])(\d{3})$`)
	dashForCents    = pattern.New(`^[.,]\p{Pd}{1,2}`)
	// codeStart and codeEnd match the neighbours that make a number part of a reference, a time or a range.
	codeStart = pattern.New(`(?:[\pL/#]|§ ?|\d:|\pL-|\d\p{Pd}|\d \p{Pd} )$`)
	codeEnd   = pattern.New(`^(?:[\pL/]|:\d|\.? ?\p{Pd} ?\d)`)
	// minusStart and minusEnd match a minus sign that touches an amount, unlike a dash in a sentence or a range.
	minusStart = pattern.New(`(?:^|[^\d\p{Pd}.,])[-−–]$`)
	minusEnd   = pattern.New(`^[-−](?:\s|$)`)
	percent    = pattern.New(`^\s?[%٪％]`)
)

// scanRow returns the amounts other than zero in a row.
func (f *finder) scanRow(row *layout.Row) (out []*amount) {
	if !value.HasDigit(strings.Map(digits.ASCII, row.Text)) {
		return nil
	}
	currencies := value.FindCurrencies(row.Text, value.Hints{Currency: f.Currency})
	for _, at := range number.FindAllStringIndex(row.Text, -1) {
		a := &amount{row: row, start: at[0], page: f.Text.Pages[row.Page].Number}
		if a.value, a.separator = f.parse(row.Text[at[0]:at[1]]); a.value == 0 || percent.MatchString(row.Text[at[1]:]) {
			continue
		}
		dash := dashForCents.FindString(row.Text[at[1]:])
		start, end := a.attachCurrency(currencies, at[0], at[1]+len(dash))
		a.before = row.Text[strings.LastIndexByte(row.Text[:start], '\t')+1 : start]
		a.after, _, _ = strings.Cut(row.Text[end:], "\t")
		a.isNegative = minusStart.MatchString(a.before) || minusStart.MatchString(row.Text[start:at[0]]) ||
			a.separator != "" && minusEnd.MatchString(row.Text[at[1]:])
		if !a.hasCurrency {
			hasCents := a.separator != "" && at[1]-strings.LastIndex(row.Text[:at[1]], a.separator) > 2
			a.isBare = !hasCents && dash == ""
			f.recordFormOfTotal(a)
			a.isGrouped = a.isBare && strings.ContainsAny(row.Text[at[0]:at[1]], ".,'’٬")
			isSkipped := a.isBare && (!f.seeksBare || a.separator != "" && !f.hasTotalInTenths)
			if (isSkipped || codeStart.MatchString(a.before) || codeEnd.MatchString(a.after)) && !isNearAny(a.value, f.rivals) {
				continue
			}
		}
		isDate := func(d value.DateSpan) bool { return d.Start <= at[0] && at[1] <= d.End && !d.Loose }
		if slices.ContainsFunc(row.Dates(value.Hints{}), isDate) {
			continue
		}
		span := row.SpanAt(at[0], at[1])
		a.box, a.cell, a.words = row.BoxOf(span), row.CellOf(span.From), countWords(a.before+" "+a.after)
		out = append(out, a)
	}
	return out
}

// recordFormOfTotal records whether a is the total or the amount due without cents and currency. The deductions below a
// may have the same form.
func (f *finder) recordFormOfTotal(a *amount) {
	if a.isBare && (a.value == f.Due || a.value == f.Total) {
		f.hasBareTotal, f.hasTotalInTenths = true, f.hasTotalInTenths || a.separator != ""
	}
}

// parse returns a printed number in thousandths, and its decimal separator. It returns 0 if no amount has that form.
func (f *finder) parse(text string) (int64, string) {
	text = strings.Map(digits.ASCII, text)
	parts := amountForm.FindStringSubmatch(text)
	if value.CurrencyDecimals(f.Currency) == value.MaxDecimals && thousandthsForm.MatchString(text) {
		parts = thousandthsForm.FindStringSubmatch(text)
	}
	if parts == nil || parts[2] != "" && strings.Contains(parts[1], parts[2]) {
		return 0, ""
	}
	groups := strings.FieldsFunc(parts[1], func(r rune) bool { return !value.IsDigit(r) })
	return thousandths(strings.Join(groups, "") + "." + (parts[3] + "000")[:value.MaxDecimals]), parts[2]
}

// attachCurrency sets the currency of a, whose number has the byte range [start, end) of its row. It returns the range
// with the currency.
func (a *amount) attachCurrency(currencies []value.Found, start, end int) (from, to int) {
	text := a.row.Text
	isGap := func(from, to int) bool {
		return from <= to && to-from <= 4 && strings.Trim(text[from:to], " \u00a0\u202f-−.") == ""
	}
	for _, c := range currencies {
		precedes, follows := isGap(c.End, start), isGap(end, c.Start)
		if a.separator == "" { // a quantity may stand next to the currency of another number
			precedes = precedes && (c.End == start || !value.HasDigit(text[max(0, c.Start-2):c.Start]))
			follows = follows && (c.Start == end || !value.HasDigit(text[c.End:min(len(text), c.End+2)]))
		}
		if precedes || follows {
			if a.hasCurrency = true; len(value.CurrenciesForSign(text[c.Start:c.End])) == 0 {
				a.currency = c.Value
			}
			return min(start, c.Start), max(end, c.End)
		}
	}
	return start, end
}

func countWords(text string) (n int) {
	for word := range strings.FieldsSeq(text) {
		if value.HasLetters(word, 2) {
			n++
		}
	}
	return n
}

// thousandths returns the absolute value of a canonical number, or 0.
func thousandths(decimal string) int64 {
	n, _ := doc.Thousandths(decimal)
	return value.Abs(n)
}

package value

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
)

// Doubts is a set of reasons why a value may differ from its printed text.
type Doubts uint8

// The doubts. Package find/fields decides which evidence settles each.
const (
	TwoReadings   Doubts = 1 << iota // a separator or the order of day and month is open: 7.125, 02/03/2026
	Repaired                         // letters were read as digits, or a separator is irregular: 6O.3O, 10:05
	ExtraDecimals                    // an amount has more decimals than its currency
	Unclear                          // a mark or a word may or may not belong to the value: "Weight - 5", "12 void"
	Unexplained                      // the text has more than the value: a range, a fraction, further words
	Qualified                        // a comparison, an unclear multiplier or an unclear calendar changes the meaning: "< 5", "5k"
	OtherSign                        // an amount has the opposite of its printed sign
)

// Parsed is the result of parsing a printed value.
type Parsed struct {
	Value    string // canonical; the most likely reading if there are doubts
	Unit     string // of a number, as printed; a currency sign counts as a unit
	Currency string // ISO 4217, if the text names one
	Decimals int    // as printed
	Doubts   Doubts
}

// Parse reads s as a value of type ft and accounts for every character: what the value does not express is a doubt.
// It returns false if s contains no such value.
func Parse(ft doc.FieldType, s string, h Hints) (Parsed, bool) {
	if isNumeric(ft) {
		s = normalise(s)
		n, ok := parseNumber(ft, s, 0, len(s), h)
		if !ok {
			return Parsed{}, false
		}
		return n.Parsed, true
	}
	v, ok := Canonical(ft, s, h)
	if ok && ft == doc.Date {
		return Parsed{Value: v, Doubts: dateDoubts(Tidy(Plain(s)), h)}, true
	}
	return Parsed{Value: v}, ok
}

// Printed is the text of a value with the rest of its cell, apart from its label.
type Printed struct{ Before, Raw, After string }

// Verify compares v, a canonical value of type ft, with the text that it was read from. The result has the doubts about
// v, and the printed unit.
func Verify(ft doc.FieldType, v string, p Printed, h Hints) Parsed {
	out := Parsed{Value: v}
	switch {
	case v == "":
		out.Doubts = Unexplained
	case isNumeric(ft):
		return verifyNumber(ft, v, p, h)
	case ft == doc.Date:
		out.Doubts = dateDoubts(Tidy(Plain(p.Raw)), h) | doubtsBeforeDate(p)
	case ft == doc.Text:
		out.Doubts = textDoubts(v, p)
	}
	return out
}

func isNumeric(ft doc.FieldType) bool {
	return ft == doc.Money || ft == doc.Number || ft == doc.Percent
}

// verifyNumber implements Verify for amounts, numbers and percentages.
func verifyNumber(ft doc.FieldType, v string, p Printed, h Hints) Parsed {
	before, raw := normalise(p.Before), normalise(p.Raw)
	text := before + raw + normalise(p.After)
	n, ok := parseNumber(ft, text, len(before), len(before)+len(raw), h)
	if !ok {
		return Parsed{Value: v, Doubts: Unexplained}
	}
	alone, _ := parseNumber(ft, raw, 0, len(raw), h)
	switch {
	case Equal(ft, v, n.Value), n.Doubts&Unclear != 0 && Equal(ft, v, alone.Value):
	case n.otherReading != "" && Equal(ft, v, n.otherReading):
		n.Doubts = n.Doubts&^ExtraDecimals | TwoReadings
	case ft == doc.Money && alone.negative == n.negative && Equal(ft, v, Negate(n.Value)): // the reader saw the sign
		n.Doubts |= OtherSign
	default:
		n.Doubts |= Unexplained
	}
	n.Value = v
	return n.Parsed
}

// besideDate matches what may accompany a date without changing it: a weekday, an article and a time of day.
var besideDate = locale.NewPattern(`(?i){weekdays}|{before days}|T?\d{1,2}[:.]\d\d(?::\d\d(?:\.\d+)?)?(?:\s?\pL{1,3}\b\.?)?`)

// dateDoubts returns the doubts about the first date in s.
func dateDoubts(s string, h Hints) (doubts Doubts) {
	dates := FindDates(s, h)
	if len(dates) == 0 {
		return 0 // a compact date, or the start of a range that takes its year from the end
	}
	if h.Order == Guessed && IsAmbiguousDate(s) {
		doubts |= TwoReadings
	}
	if dates[0].unclearCalendar {
		doubts |= Qualified
	}
	rest := besideDate.ReplaceAllString(s[:dates[0].Start]+" "+s[dates[0].End:], "")
	if HasAlnum(rest) || strings.ContainsAny(rest, comparisonSigns+"?") {
		doubts |= Unexplained
	}
	return doubts
}

// dateQualifier matches a word before a date that makes it a limit or an estimate.
var dateQualifier = locale.NewPattern(`(?i)(?:{qualifiers}|{date qualifiers})\.?$`)

// doubtsBeforeDate returns the doubts that the text before a date raises. A word is only unclear, because it may end
// the label, as in "Gültig ab". So is a sign after other digits, which may link the dates of a range.
func doubtsBeforeDate(p Printed) Doubts {
	before := strings.TrimSpace(normalise(p.Before))
	switch hasSign := comparisonAtEnd(before) != ""; {
	case hasSign && !HasDigit(before):
		return Qualified
	case hasSign, dateQualifier.MatchString(before):
		return Unclear
	}
	return 0
}

package fill

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// This file decides whether a value can follow from the words that a model cites for it.
// Whether a passage means an option or a boolean is left to the model.

// bearing is the relation of a passage to a value.
type bearing int

const (
	supports    bearing = iota
	isSilent            // the value cannot come from the passage, which has no value of its kind
	isUnrelated         // the value is a text that the passage may mean, but has none of its words
	contradicts         // the passage has another value
)

// weighPassage returns the relation of a passage to v, the value of field s.
func (m *merger) weighPassage(s doc.FieldSpec, v, passage string) bearing {
	switch {
	case m.isForeignCurrency(s, v):
		return contradicts
	case s.Structured || hasOptions(s) || printsTime(s.Type, v, passage):
	case pages.IsNumeric(s.Type):
		return m.weighNumber(v, passage)
	case s.Type == doc.Date || isoDate.MatchString(v):
		return m.weighDate(v, passage)
	case value.CountWords(v) <= maxCodeWords && m.changesDigits(v, passage):
		return contradicts
	case isWords(s.Type) && !m.isRelated(s, v, passage):
		if s.Description != "" && m.mayConfirm() || pages.AsksForDerivedValue(s) { // a description may ask for other words
			return isUnrelated
		}
		return isSilent
	}
	return supports
}

// shortCode matches a code such as DE or EUR.
var shortCode = regexp.MustCompile(`^\pL{1,3}$`)

// isRelated reports whether a passage has a word of the text v or of the name of field s, or v is a code, a figure or a
// country, for which a page has other words.
func (m *merger) isRelated(s doc.FieldSpec, v, passage string) bool {
	const stemLength = 4
	printed := value.Squash(passage)
	_, isCountry := value.Canonical(doc.Country, v, m.finder.Hints())
	return isCountry || shortCode.MatchString(v) || value.HasDigit(v) || hasAllWords(passage, v) ||
		slices.ContainsFunc(strings.Fields(strings.ReplaceAll(v+" "+s.Name, "_", " ")), func(word string) bool {
			stem := []rune(value.Squash(word))
			return len(stem) >= stemLength && strings.Contains(printed, string(stem[:stemLength]))
		})
}

// hasOptions reports whether the values of s are a model's interpretation: a boolean, or one of the options of an enum.
func hasOptions(s doc.FieldSpec) bool {
	return s.Type == doc.YesNo || s.Type == doc.Choice || !s.Structured && strings.Contains(string(s.Schema), `"enum"`)
}

// notations returns the hints for reading the document's numbers and dates in either notation. An order of day and
// month that the document proves has no alternative.
func (m *merger) notations() []value.Hints {
	a, b := m.finder.Hints(), m.finder.Hints()
	a.Decimal, a.MonthFirst, b.Decimal, b.MonthFirst = '.', true, ',', false
	if own := m.finder.Hints(); own.Order == value.Seen {
		a.MonthFirst, b.MonthFirst = own.MonthFirst, own.MonthFirst
	}
	return []value.Hints{a, b}
}

// maxPassageNumbers limits the numbers of a passage that are combined.
const maxPassageNumbers = 24

// numbersIn returns the magnitudes of the numbers in text, once for each notation.
func (m *merger) numbersIn(text string) (readings [][]float64) {
	spans := value.NumberSpans(text)
	for _, hints := range m.notations() {
		var numbers []float64
		for _, span := range spans[:min(len(spans), maxPassageNumbers)] {
			if parsed, ok := value.Parse(doc.Number, text[span[0]:span[1]], hints); ok {
				numbers = append(numbers, magnitude(parsed.Value))
			}
		}
		readings = append(readings, numbers)
	}
	return readings
}

func magnitude(number string) float64 {
	n, _ := strconv.ParseFloat(number, 64) // 0 if it is out of range
	return math.Abs(n)
}

// scales are the factors between a printed number and its value: per cent, cents, thousands and millions.
var scales = []float64{1, 100, 1e3, 1e6, 1e9}

// periods are the factors between units of time.
var periods = []float64{7, 12, 24, 30, 52, 60, 365}

// isScaled reports whether want is n, multiplied or divided by one of factors.
func isScaled(want, n float64, factors []float64) bool {
	return slices.ContainsFunc(factors, func(k float64) bool { return isClose(want, n*k) || isClose(want*k, n) })
}

func isClose(a, b float64) bool { return math.Abs(a-b) <= 1e-9*max(a, b) }

// printsValue reports whether text has the number or date v in some notation, whatever its sign or scale.
func (m *merger) printsValue(t doc.FieldType, v, text string) bool {
	if pages.IsNumeric(t) {
		return slices.ContainsFunc(slices.Concat(m.numbersIn(text)...), func(n float64) bool { return isScaled(magnitude(v), n, scales) })
	}
	if !isoDate.MatchString(v) {
		return false
	}
	dates := m.datesIn(text)
	hasOtherYear := slices.ContainsFunc(dates, func(date string) bool {
		year, day, _ := strings.Cut(date, "-")
		return strings.HasSuffix(v, day) && strings.Contains(text, year)
	})
	return slices.Contains(dates, v) || !hasOtherYear && m.printsDayAndMonth(v, text)
}

// maxDayWords is the number of words in a day with its month: "13 de marzo".
const maxDayWords = 3

// printsDayAndMonth reports whether text has the date v without its year, as tables often do.
func (m *merger) printsDayAndMonth(v, text string) bool {
	words, year, day := strings.Fields(text), v[:len("2006")], strings.TrimPrefix(v[len("2006-01-"):], "0")
	for end := 1; end <= len(words); end++ {
		part := strings.Join(words[max(0, end-maxDayWords):end], " ")
		if strings.Contains(part, day) && slices.ContainsFunc([]string{" " + year, year, "/" + year}, func(suffix string) bool {
			return slices.Contains(m.datesIn(part+suffix), v)
		}) {
			return true
		}
	}
	return false
}

// maxCount is the greatest number that a model is assumed to count, or to read from words, without digits that show it.
const maxCount = 99

// weighNumber returns the relation of a passage to the number v, which may be a sum, a product or a share of its numbers.
func (m *merger) weighNumber(v, passage string) bearing {
	want, readings := magnitude(v), m.numbersIn(passage)
	isCount, count := want <= maxCount && want == math.Trunc(want), max(len(readings[0]), len(readings[1]))
	if count == 0 {
		if isRound := len(strings.Trim(v, "-0.")) <= len("25"); isCount || isRound { // such as "two thousand"
			return supports
		}
		return isSilent
	}
	for _, numbers := range readings {
		if isCalculable(want, numbers) {
			return supports
		}
	}
	if isCount && (want <= float64(count) || len(m.datesIn(passage)) > 0) { // a count of items, or the days of a period
		return supports
	}
	return contradicts
}

// isCalculable reports whether want is one of numbers in another unit, the result of two of them, or the sum of all.
func isCalculable(want float64, numbers []float64) bool {
	isRounded := func(n float64) bool { return math.Abs(want-math.Abs(n)) <= 0.0051 }
	sum := 0.0
	for i, a := range numbers {
		if sum += a; isScaled(want, a, scales) || isScaled(want, a, periods) || isRounded(a) || want == math.Round(a) {
			return true
		}
		for k, b := range numbers {
			if k != i && slices.ContainsFunc([]float64{a + b, a - b, a * b, a / b, a * b / 100, a * (1 + b/100), a * (1 - b/100), a / (1 + b/100)}, isRounded) {
				return true
			}
		}
	}
	return isRounded(sum)
}

// datesIn returns the dates in text, in either notation.
func (m *merger) datesIn(text string) (dates []string) {
	for _, hints := range m.notations() {
		for _, found := range value.FindDates(text, hints) {
			dates = append(dates, found.Value)
		}
	}
	return dates
}

// minPeriodWords is the number of words beside a date from which a passage may describe a period: "one year from".
const minPeriodWords = 3

// weighDate returns the relation of a passage to the date v, which may lie a period before or after a date in the passage.
func (m *merger) weighDate(v, passage string) bearing {
	want, err := time.Parse(time.DateOnly, v)
	dates, rest := m.datesIn(passage), passage
	if err != nil || len(dates) == 0 || slices.Contains(dates, v) {
		return supports
	}
	for _, found := range slices.Backward(value.FindDates(passage, m.finder.Hints())) {
		rest = rest[:found.Start] + " " + rest[found.End:]
	}
	for _, date := range dates {
		from, _ := time.Parse(time.DateOnly, date)
		days := math.Abs(want.Sub(from).Hours() / 24)
		isStated := slices.ContainsFunc(m.numbersIn(rest)[0], func(n float64) bool { return math.Abs(days-n) <= 1 || days == 7*n })
		isWholeMonths := days >= 27 && (want.Day() == from.Day() || want.AddDate(0, 0, 1).Day() == from.Day() || want.AddDate(0, 0, 1).Day() == 1)
		isWholePeriods := (math.Mod(days, 7) == 0 || math.Mod(days, 30) == 0) && len(value.Find(doc.Duration, rest, m.finder.Hints())) > 0
		if isStated || isWholePeriods || isWholeMonths && value.CountWords(rest) >= minPeriodWords {
			return supports
		}
	}
	return contradicts
}

// Limits on the texts whose digits must be printed in their passage.
const (
	maxCodeWords  = 3
	minCodeDigits = 5 // shorter runs may be a year, a time or a quantity that was converted
	maxCodeDigits = 8 // from the end of a run, because a telephone number may gain a country code
)

// changesDigits reports whether the code v has a long run of digits that its passage lacks, although the passage has digits.
func (m *merger) changesDigits(v, passage string) bool {
	isOther := func(r rune) bool { return !value.IsDigit(r) }
	printed := strings.Join(strings.FieldsFunc(passage, isOther), "")
	if len(printed) < minCodeDigits || len(m.datesIn(passage)) > 0 {
		return false
	}
	return slices.ContainsFunc(strings.FieldsFunc(v, isOther), func(run string) bool {
		return len(run) >= minCodeDigits && !strings.Contains(printed, strings.TrimLeft(run[max(0, len(run)-maxCodeDigits):], "0"))
	})
}

// hasAllWords reports whether v has several words, and text has each of them.
func hasAllWords(text, v string) bool {
	printed, words := value.Squash(text), strings.Fields(v)
	return len(words) > 1 && !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(printed, value.Squash(word)) })
}

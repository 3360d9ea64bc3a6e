package citation

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/measure"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// DatesIn returns the dates in text, in either notation.
func (j *Judge) DatesIn(text string) (dates []string) {
	for _, hints := range j.Notations() {
		for _, found := range value.FindDates(text, hints) {
			dates = append(dates, found.Value)
		}
	}
	return dates
}

// IsPeriod reports whether the fields start and end are the two ends of one period: their names differ only in a word for
// each end.
func IsPeriod(start, end doc.FieldSpec) bool {
	without := func(s doc.FieldSpec, meaning string) string {
		words := tokensOf(s.Name)
		if !hasWord(words, meaning) {
			return meaning
		}
		return strings.Join(slices.DeleteFunc(words, func(word string) bool { return hasWord([]string{word}, meaning) }), " ")
	}
	return without(start, "openings") == without(end, "closings")
}

// maxStarts limits the dates of a document from which a term may count.
const maxStarts = 200

// allDates returns the first different dates of the document.
func (j *Judge) allDates() []string {
	if j.dates == nil {
		j.dates = []string{}
		for _, line := range j.text.Rows {
			for _, date := range j.DatesIn(line.Text) {
				if len(j.dates) < maxStarts && !slices.Contains(j.dates, date) {
					j.dates = append(j.dates, date)
				}
			}
		}
	}
	return j.dates
}

var printedYear = regexp.MustCompile(`\b(?:19|20)\d\d\b`)

// statesDate reports whether text has the date v, or its day and month in a year that the document prints.
func (j *Judge) statesDate(v, text string) bool {
	dates := j.DatesIn(text)
	if !isoDate.MatchString(v) || slices.Contains(dates, v) || strings.Contains(text, strings.ReplaceAll(v, "-", "")) {
		return isoDate.MatchString(v)
	}
	hasOtherYear := slices.ContainsFunc(dates, func(date string) bool {
		printed, day, _ := strings.Cut(date, "-")
		return strings.HasSuffix(v, day) && (strings.Contains(text, printed) || len(tokensOf(text)) > 2 && strings.HasSuffix(text, printed[2:]))
	})
	return !hasOtherYear && j.printsDayAndMonth(v, text) && j.mayBeYear(v)
}

// mayBeYear reports whether the document prints the year of the date v, or none at all. A day early or late in the year
// may also lie within two months of a printed date.
func (j *Judge) mayBeYear(v string) bool {
	const maxDistance = 62 * 24 * time.Hour
	want, _ := time.Parse(time.DateOnly, v)
	return j.index.HasFragment(v[:len("2006")]) || len(j.allDates()) == 0 || slices.ContainsFunc(j.allDates(), func(date string) bool {
		other, _ := time.Parse(time.DateOnly, date)
		return other.Year() == want.Year() || want.Sub(other).Abs() <= maxDistance
	})
}

// maxDayWords is the number of words in a day with its month: "13 de marzo".
const maxDayWords = 3

// printsDayAndMonth reports whether text has the date v without its year, as tables often do.
func (j *Judge) printsDayAndMonth(v, text string) bool {
	words, year, day := strings.Fields(text), v[:len("2006")], strings.TrimPrefix(v[len("2006-01-"):], "0")
	for end := 1; end <= len(words); end++ {
		part := strings.Join(words[max(0, end-maxDayWords):end], " ")
		if strings.Contains(part, day) && slices.ContainsFunc([]string{" " + year, year, "/" + year}, func(suffix string) bool {
			return slices.Contains(j.DatesIn(part+suffix), v)
		}) {
			return true
		}
	}
	return false
}

// weighDate returns the relation of a passage to the date v, which may lie a printed term before or after another date.
func (j *Judge) weighDate(v, passage string) Bearing {
	want, err := time.Parse(time.DateOnly, v)
	if err != nil || j.statesDate(v, passage) {
		return Supports
	}
	dates, rest := j.DatesIn(passage), passage
	for _, found := range slices.Backward(value.FindDates(passage, j.hints)) {
		rest = rest[:found.Start] + " " + rest[found.End:]
	}
	starts, tokens := dates, tokensOf(rest)
	if len(dates) == 0 {
		starts = j.allDates()
	}
	terms := findTerms(tokens)
	for _, start := range starts {
		if from, _ := time.Parse(time.DateOnly, start); isReached(want, from, terms, tokens) {
			return Supports
		}
	}
	if len(dates) > 0 {
		return Contradicts
	}
	if p, isPeriod := j.readPeriod(passage); isPeriod {
		return supportsUnless(!p.contains(want))
	}
	return j.weighDateParts(want, passage, len(starts) > 0 && slices.ContainsFunc(terms, func(t term) bool { return t.hasUnit }))
}

// weighDateParts returns the relation of a passage without a whole date to the date want. hasOtherTerm reports that the
// passage has a term that leads from no printed date to want.
func (j *Judge) weighDateParts(want time.Time, passage string, hasOtherTerm bool) Bearing {
	years, months, numbers := printedYear.FindAllString(passage, -1), j.findMonths(passage), []int{}
	for _, token := range tokensOf(passage) {
		if len(token) <= len("31") && value.DigitsOnly(token) {
			numbers = append(numbers, value.Int(token))
		}
	}
	hasDay := slices.Contains(numbers, want.Day()) || len(numbers) == 0 && (want.Day() == 1 || isMonthEnd(want))
	switch {
	case len(years) > 0 && !slices.Contains(years, strconv.Itoa(want.Year())), len(years) == 0 && len(months) > 0 && !j.mayBeYear(want.Format(time.DateOnly)):
		return Contradicts
	case len(months) > 0 && hasDay && slices.Contains(months, int(want.Month())):
		return Supports
	case len(months) > 0 && len(years)+len(numbers) > 0, hasOtherTerm:
		return Contradicts
	}
	return IsUnrelated // such as "on receipt", or another calendar
}

// findMonths returns the numbers of the months that text names.
func (j *Judge) findMonths(text string) (months []int) {
	for _, word := range tokenPattern.FindAllString(text, -1) {
		if !value.IsMonth(word) {
			continue
		}
		if date, ok := value.Canonical(doc.Date, "15 "+word+" 2000", j.hints); ok {
			months = append(months, value.Int(date[len("2000-"):len("2000-01")]))
		}
	}
	return months
}

// term is a period in a passage. A number without a unit counts as days, as in "Net 30".
type term struct {
	days, months int
	hasUnit      bool
}

// findTerms returns the periods that tokens state.
func findTerms(tokens []string) (terms []term) {
	const maxUnitDistance, daysInMonth = 3, 30 // "three (3) calendar years"
	numbers := findNumerals(tokens)
	for i, token := range tokens {
		if len(token) <= len("999") && value.DigitsOnly(token) {
			numbers = append(numbers, numeral{float64(value.Int(token)), i + 1})
		} else if hasWord(tokens[i:i+1], "single") {
			numbers = append(numbers, numeral{1, i + 1})
		}
	}
	for _, number := range numbers[:min(len(numbers), maxFigures)] {
		t := term{days: int(number.n)}
		for k := min(len(tokens), number.end+maxUnitDistance) - 1; k >= number.end; k-- { // the nearest unit counts
			for _, u := range measure.UnitsIn(tokens[k : k+1]) {
				if days := number.n * u.Factor; u.Dimension == "time" && u.Factor >= daysInMonth {
					t = term{months: int(math.Round(days / (365.0 / 12))), hasUnit: true}
				} else if u.Dimension == "time" {
					t = term{days: int(days), hasUnit: true}
				}
			}
		}
		if t.hasUnit || number.n > 1 {
			terms = append(terms, t)
		}
	}
	return terms
}

func isMonthEnd(date time.Time) bool { return date.AddDate(0, 0, 1).Day() == 1 }

func endOfMonth(date time.Time) time.Time { return date.AddDate(0, 0, 1-date.Day()).AddDate(0, 1, -1) }

// isReached reports whether one of terms, or a rule among tokens such as "end of month", leads from one date to want.
func isReached(want, from time.Time, terms []term, tokens []string) bool {
	const day = 24 * time.Hour
	countsFromEnd, isFollowing := hasWord(tokens, "ends"), hasWord(tokens, "following")
	next := endOfMonth(endOfMonth(from).Add(day))
	if countsFromEnd && (want.Equal(endOfMonth(from)) || isFollowing && want.Equal(next)) {
		return true
	}
	for _, t := range terms {
		for _, direction := range []int{1, -1} {
			end := from.AddDate(0, direction*t.months, direction*t.days)
			switch distance := int(want.Sub(from) / day); {
			case want.Sub(end).Abs() <= day && (t.hasUnit || direction > 0),
				t.months > 0 && isMonthEnd(want) && end.Day() < from.Day() && want.Equal(end.AddDate(0, 0, -end.Day())), // 31 January to 28 February
				countsFromEnd && (want.Equal(endOfMonth(end)) || want.Equal(endOfMonth(from).AddDate(0, t.months, t.days))),
				isFollowing && t.days == want.Day() && endOfMonth(want).Equal(next),
				hasWord(tokens, "working") && t.days > 0 && direction*distance >= t.days && direction*distance <= t.days*7/5+4:
				return true
			}
		}
	}
	return false
}

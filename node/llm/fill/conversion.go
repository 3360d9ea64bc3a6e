package fill

import (
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// This file checks a cell of a converted or coded column against the other cells of that column.

// conversion describes how the values of one column relate to their printed rows.
type conversion struct {
	follows []bool // by row: the row prints the value in some form
	isUsual bool   // most values follow from their rows
	// codes counts the values that the model gives for each printed text.
	codes                 map[string]map[string]int
	hasMinus, hasUnsigned bool // of the printed numbers
}

// minConverted is the least number of cells that show how a column is converted.
const minConverted = 3

// conversionOf returns the conversion of column c, which it computes on first use.
func (l *tableLocator) conversionOf(c int) *conversion {
	if l.conversions[c] != nil {
		return l.conversions[c]
	}
	out := &conversion{follows: make([]bool, len(l.answers)), codes: map[string]map[string]int{}}
	column, filled, following := l.spec.Columns[c], 0, 0
	for i, row := range l.answers {
		a, finding, at := row[c], l.found.Findings[i][c], l.found.Cells[i][c]
		if a == nil || a.Value == "" || isZero(*a) {
			continue
		}
		if filled++; finding.Row != nil && l.followsFromRow(column, a.Value, finding.Row.Raw) {
			out.follows[i] = true
			following++
		}
		if at == nil {
			at = finding.Instead
		}
		if at == nil {
			continue
		}
		if out.codes[at.Raw] == nil {
			out.codes[at.Raw] = map[string]int{}
		}
		out.codes[at.Raw][a.Value]++
		if n, ok := value.Canonical(doc.Number, at.Raw, l.finder.Hints()); ok {
			out.hasMinus = out.hasMinus || isNegative(n) && !value.HasLetters(at.Raw, 1) // CR may mean either sign
			out.hasUnsigned = out.hasUnsigned || !isNegative(n)
		}
	}
	out.isUsual = following >= minConverted && 4*following >= 3*filled
	l.conversions[c] = out
	return out
}

// followsFromRow reports whether the text of a row has v in another unit, notation or word order.
func (l *tableLocator) followsFromRow(column doc.FieldSpec, v, text string) bool {
	if isCurrencyCode(v) {
		return slices.Contains(l.currenciesIn(text), v)
	}
	return !hasOptions(column) && (l.printsValue(column.Type, v, text) || hasAllWords(text, v))
}

// isContradicted reports whether the printed row contradicts answer a, the cell c of row i, which was not located.
func (l *tableLocator) isContradicted(a answer, i, c int) bool {
	column, finding := l.spec.Columns[c], l.found.Findings[i][c]
	if finding.Row == nil || finding.Only != nil || finding.IsGroup || !l.pages.IsLegible(*finding.Row) {
		return false
	}
	usual, instead := l.conversionOf(c), finding.Instead
	switch {
	case l.isForeignCurrency(column, a.Value):
		return true
	case finding.IsUnreliable && finding.Placement == pages.Misplaced:
		return false
	case usual.isUsual && !usual.follows[i] && l.printsRival(column, a, finding):
		return true
	case instead == nil || !finding.IsBelowHeading && !finding.IsVerbatim:
		return false
	case pages.IsNumeric(column.Type):
		return usual.hasMinus && usual.hasUnsigned && l.changesSign(a, i, c)
	case l.statesOther(column, a.Value, instead.Raw):
		return true
	case column.Type == doc.YesNo && len(usual.codes) == 2: // two marks, such as Y and N
		counts := usual.codes[instead.Raw]
		return counts[a.Value] <= min(counts["yes"], counts["no"])
	}
	return finding.IsBelowHeading && value.HasLetters(instead.Raw, 1) && column.Type != doc.Date &&
		isOddCode(usual.codes[instead.Raw], a.Value)
}

// isOddCode reports whether v is the exception among the codes of one printed word: another has two thirds of them.
func isOddCode(counts map[string]int, v string) bool {
	all, most := 0, 0
	for _, n := range counts {
		all, most = all+n, max(most, n)
	}
	return counts[v] < most && 3*most >= 2*all
}

// printsRival reports whether the row of answer a, which does not follow from that row, has another value of its kind.
func (l *tableLocator) printsRival(column doc.FieldSpec, a answer, finding pages.Finding) bool {
	text := finding.Row.Raw
	switch {
	case printsTime(column.Type, a.Value, text):
		return false
	case isCurrencyCode(a.Value):
		return len(l.currenciesIn(text)) > 0
	case finding.Instead != nil && !value.HasDigit(finding.Instead.Raw) && value.HasDigit(a.Value):
		return false // a figure in words
	case pages.IsNumeric(column.Type): // a product looks converted in the rows whose quantity is 1
		return !isZero(a) && !printsUnit(text) && !slices.ContainsFunc(l.numbersIn(text), func(numbers []float64) bool {
			return isCalculable(magnitude(a.Value), numbers) || isCalculable(magnitude(a.Value)/100, numbers)
		})
	case column.Type == doc.Date: // a day may be printed once for several rows
		return printsDay(text) && finding.Placement == pages.Absent
	}
	return finding.Instead != nil && value.CountWords(a.Value) > 1 && !pages.AsksForDerivedValue(column)
}

// printsUnit reports whether text has a number with a unit, from which a value may be converted by any factor.
func printsUnit(text string) bool {
	return hasPair(text, func(a, b string) bool {
		isSymbol := len(b) <= len("lbs") && value.HasLetters(b, len(b)) && b == strings.ToLower(b)
		return value.HasDigit(a) && (isSymbol || value.IsUnit(b))
	})
}

// printsDay reports whether text has a day beside the name of a month.
func printsDay(text string) bool {
	isDay := func(word string) bool { return len(value.Squash(word)) <= len("31") && value.HasDigit(word) }
	return hasPair(text, func(a, b string) bool { return isDay(a) && value.IsMonth(b) || value.IsMonth(a) && isDay(b) })
}

// hasPair reports whether two consecutive words of text satisfy match.
func hasPair(text string, match func(a, b string) bool) bool {
	words := strings.Fields(text)
	for i := 1; i < len(words); i++ {
		if match(words[i-1], words[i]) {
			return true
		}
	}
	return false
}

// changesSign reports whether answer a, the cell c of row i, has another sign than its printed number. The schema may
// define the sign, or have a coded column that holds it.
func (l *tableLocator) changesSign(a answer, i, c int) bool {
	printed, ok := value.Canonical(doc.Number, l.found.Findings[i][c].Instead.Raw, l.finder.Hints())
	for d, finding := range l.found.Findings[i] {
		ok = ok && (d == c || finding.IsVerbatim && !hasOptions(l.spec.Columns[d]))
	}
	return ok && isNegative(printed) != isNegative(a.Value) && !mayDropSign(l.spec.Columns[c]) && !mayDropSign(l.spec)
}

// clockTime matches a time of day or a duration: "7:30", "2:30 p.m.".
var clockTime = regexp.MustCompile(`(?i)\b(\d{1,3}):([0-5]\d)(?::00)?(?: ?([ap])\.?m\b)?`)

// minutesOf returns the minutes that a match of clockTime stands for.
func minutesOf(match []string) float64 {
	hours := value.Int(match[1])
	switch strings.ToLower(match[3]) {
	case "a":
		hours %= 12
	case "p":
		hours = hours%12 + 12
	}
	return float64(60*hours + value.Int(match[2]))
}

// printsTime reports whether text has a time that v, a value of type t, gives in hours, in minutes or on another clock.
func printsTime(t doc.FieldType, v, text string) bool {
	return slices.ContainsFunc(clockTime.FindAllStringSubmatch(text, -1), func(printed []string) bool {
		minutes := minutesOf(printed)
		if pages.IsNumeric(t) {
			return magnitude(v) == minutes || math.Abs(magnitude(v)-minutes/60) < 0.01
		}
		own := clockTime.FindStringSubmatch(v)
		return own != nil && own[0] == v && minutesOf(own) == minutes
	})
}

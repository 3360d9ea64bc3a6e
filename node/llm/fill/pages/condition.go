package pages

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file reads the condition by which a list's description selects its rows.

// SelectsRows reports whether the description of a list asks for only some of the printed rows. The page then shows that
// a row is printed, but not that it is wanted.
func SelectsRows(list doc.FieldSpec) bool {
	s := doc.FieldSpec{Description: list.Description}
	scope := readScope(s)
	hasNumber := value.HasDigit(s.Description) || slices.ContainsFunc(splitWords(s.Description), func(word string) bool { return value.HasDigit(scopeWords()[word]) })
	excludesItems := len(scope.excluded) > 0 && !scope.excludesTotals
	for word := range scope.excluded { // headings and empty lines are no rows anyway
		excludesItems = excludesItems && scopeWords()[word] != "furniture" && scopeWords()[word] != "empty"
	}
	_, hasCondition := ReadCondition(list)
	s.Description, _, _ = strings.Cut(s.Description, ". ") // later sentences explain the cells
	return hasCondition || excludesItems || mentions(s, "selections") || mentions(s, "extremes") || hasNumber && (mentions(s, "ranks") || AsksForLimit(s))
}

// Condition is a comparison with a number that the rows of a list must satisfy: "costs over 500".
type Condition struct {
	// Text is the comparison in the words of the description.
	Text string
	// Columns holds the indexes of the properties that the comparison may mean.
	Columns []int

	relation string // a key of relations
	limit    float64
}

// relations holds the comparisons by their names in comparisons.json.
var relations = map[string]func(n, limit float64) bool{
	">":  func(n, limit float64) bool { return n > limit },
	">=": func(n, limit float64) bool { return n >= limit },
	"<":  func(n, limit float64) bool { return n < limit },
	"<=": func(n, limit float64) bool { return n <= limit },
}

// IsMetBy reports whether the canonical number v satisfies c. An outflow may be printed with a sign, so its magnitude counts too.
func (c Condition) IsMetBy(v string) bool {
	n, err := strconv.ParseFloat(v, 64)
	return err != nil || relations[c.relation](n, c.limit) || c.limit > 0 && relations[c.relation](math.Abs(n), c.limit)
}

var (
	clauseEnd = regexp.MustCompile(`[;()\n]|\.\s|\.$`)
	signs     = strings.NewReplacer(">=", " at least ", "≥", " at least ", "<=", " at most ", "≤", " at most ", ">", " more than ", "<", " less than ")
)

// ReadCondition returns the comparison in the description of the list s. It returns false unless the first clause has one plain
// comparison, with no negation, alternative or unit that Recto cannot relate to a property, and no other clause adds rows.
func ReadCondition(s doc.FieldSpec) (Condition, bool) {
	text := clauseEnd.Split(s.Description, 2)[0]
	clause, named := withoutColumnNames(signs.Replace(strings.ToLower(text)), s.Columns)
	spans := value.NumberSpans(clause)
	if len(spans) != 1 || slices.ContainsFunc(splitWords(s.Description), func(word string) bool { return scopeWords()[word] == "include" }) {
		return Condition{}, false
	}
	number := clause[spans[0][0]:spans[0][1]]
	isCurrency := func(word string) bool { return len(value.FindCurrencies(strings.ToUpper(word), value.Hints{})) > 0 }
	before, after := splitWords(clause[:spans[0][0]]), splitWords(clause[spans[0][1]:])
	if n := len(before); n > 0 && isCurrency(before[n-1]) {
		before = before[:n-1]
	}
	c := Condition{Text: value.Tidy(text), limit: parseNumber(number, value.Hints{})}
	unit := ""
	if len(after) > 0 && scopeWords()[after[0]] != "or" && !strings.HasPrefix(comparisons()[strings.Join(after[:min(len(after), 2)], "")], "or ") && !isCurrency(after[0]) {
		unit = after[0]
	}
	rest := slices.Concat(before, after)
	for n := 1; n <= maxRelationWords; n++ { // the longest phrase decides: "not more than"
		if k := len(before) - n; k >= 0 && relations[comparisons()[strings.Join(before[k:], "")]] != nil {
			c.relation, rest = comparisons()[strings.Join(before[k:], "")], slices.Concat(before[:k], after)
		}
		for k := 0; k <= 1 && k+n <= len(after); k++ {
			if relation, isSuffix := strings.CutPrefix(comparisons()[strings.Join(after[k:k+n], "")], "or "); isSuffix {
				c.relation, rest = relation, slices.Concat(before, after[:k], after[k+n:])
			}
		}
	}
	isUnclear := func(word string) bool { return scopeWords()[word] == "exclude" || scopeWords()[word] == "or" }
	c.Columns = findCompared(s.Columns, named, unit)
	return c, c.relation != "" && len(c.Columns) > 0 && !math.IsNaN(c.limit) && !slices.ContainsFunc(rest, isUnclear) &&
		!yearPattern.MatchString(number) && !strings.Contains(clause, "%")
}

// maxRelationWords is the length of the longest phrase in comparisons.json.
const maxRelationWords = 3

// withoutColumnNames returns the indexes of the numeric columns that a clause in lower case names, and the clause without those
// names, whose words and figures are no part of a comparison.
func withoutColumnNames(clause string, columns []doc.FieldSpec) (rest string, named []int) {
	rest = " " + clause + " "
	for c, column := range columns {
		for _, words := range labelWords(column) {
			name := " " + strings.Join(words, " ") + " "
			if IsNumeric(column.Type) && strings.Contains(" "+clause+" ", name) && !slices.Contains(named, c) {
				rest, named = strings.Replace(rest, name, " ", 1), append(named, c)
			}
		}
	}
	return rest, named
}

// findCompared returns the indexes of the columns that a comparison may mean: the named ones, or else all numeric ones. If the
// limit has a unit, only a column whose name has that unit counts.
func findCompared(columns []doc.FieldSpec, named []int, unit string) (compared []int) {
	for c, column := range columns {
		isMeant := len(named) == 0 || slices.Contains(named, c)
		if IsNumeric(column.Type) && isMeant && (unit == "" || slices.Contains(slices.Concat(labelWords(column)...), unit)) {
			compared = append(compared, c)
		}
	}
	return compared
}

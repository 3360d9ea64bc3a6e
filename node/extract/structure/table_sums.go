package structure

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// amount is the number in a cell.
type amount struct {
	value float64
	unit  float64 // the value of its last digit, or 0 if the cell has no number
}

func parseAmount(c TableCell, hints value.Hints) amount {
	number := c.Number
	if number == "" && c.isNumeric() {
		text := value.Plain(c.Value())
		number, _ = value.CanonicalNumber(strings.TrimFunc(text, func(r rune) bool { return !value.IsDigit(r) }), hints)
		if strings.ContainsAny(text, "-−(") {
			number = "-" + number
		}
	}
	v, err := strconv.ParseFloat(number, 64)
	if err != nil {
		return amount{}
	}
	_, decimals, _ := strings.Cut(number, ".")
	return amount{v, math.Pow10(-len(decimals))}
}

// findDecimalSeparator returns the separator that the first figure of rows to show one has, or else a point.
func findDecimalSeparator(rows []Row) byte {
	for _, r := range rows {
		for _, c := range r.Cells {
			if c.content != contentFigure {
				continue
			}
			if separator := value.DecimalShownBy(c.Text); separator != 0 {
				return separator
			}
		}
	}
	return '.'
}

// countDigits returns the number of significant digits of a.
func (a amount) countDigits() int {
	return len(strings.Trim(strconv.FormatFloat(math.Abs(a.value/a.unit), 'f', 0, 64), "0"))
}

// columnSum is the sum of a column's numbers up to some row.
type columnSum struct {
	value float64
	terms int
	last  amount
}

// runningSums adds up the data rows of a table.
type runningSums struct {
	sums   []columnSum
	starts [][]columnSum // the sums at the places from which a total may count: groups, pages and other totals
}

// markStart lets later totals count from the next row. Only the first start and the latest ones are kept.
func (s *runningSums) markStart() {
	const maxStarts = 24
	if n := len(s.starts); n > 0 && slices.Equal(s.starts[n-1], s.sums) {
		return
	}
	if s.starts = append(s.starts, slices.Clone(s.sums)); len(s.starts) > maxStarts {
		s.starts = slices.Delete(s.starts, 1, 2)
	}
}

func (s *runningSums) add(amounts []amount) {
	for k, a := range amounts {
		if a.value != 0 {
			s.sums[k] = columnSum{s.sums[k].value + a.value, s.sums[k].terms + 1, a}
		}
	}
}

// countTerms returns the number of rows, at least two, whose sum in column k since start is a, or 0.
func (s *runningSums) countTerms(a amount, k int, start []columnSum) int {
	sum := s.sums[k]
	terms, tolerance := sum.terms-start[k].terms, min(a.unit, sum.last.unit)/2
	if mayBeRounded := math.Abs(a.value) > 1e6*tolerance; mayBeRounded {
		tolerance *= 5
	}
	if terms < 2 || math.Abs(sum.value-start[k].value-a.value) >= tolerance {
		return 0
	}
	return terms
}

// agreement describes how well the numbers of a row equal the sums of the rows above it.
type agreement struct {
	digits int // of the numbers that are sums. The more there are, the less likely is a coincidence.
	terms  int // the most rows that one of these numbers adds up
	// isWhole reports whether most numbers of the row are sums.
	isWhole bool
	// isMultiple reports whether each sum is also a multiple of the number above it, as a larger quantity gives.
	isMultiple bool
	// isOuter reports whether a sum is printed in the column after its terms, as in a balance sheet.
	isOuter bool
}

// compare returns the best agreement of amounts with the sums from any start.
func (s *runningSums) compare(amounts []amount) (best agreement) {
	numbers := count(amounts, func(a amount) bool { return a.value != 0 })
	for _, start := range s.starts {
		found, matches := agreement{isMultiple: true}, 0
		for k, a := range amounts {
			if a.value == 0 {
				continue
			}
			terms := s.countTerms(a, k, start)
			if terms == 0 && k > 0 && amounts[k-1].unit == 0 {
				terms = s.countTerms(a, k-1, start)
				found.isOuter = found.isOuter || terms > 0
			}
			if terms > 0 {
				found.digits, found.terms, matches = found.digits+a.countDigits(), max(found.terms, terms), matches+1
				found.isMultiple = found.isMultiple && math.Abs(math.Remainder(a.value, s.sums[k].last.value)) < a.unit/2
			}
		}
		if found.isWhole = 2*matches > numbers; found.digits > best.digits {
			best = found
		}
	}
	return best
}

// countMeanDigits returns the significant digits of amounts if each is the mean of its column, and otherwise 0. A
// number that repeats the one above it does not count.
func (s *runningSums) countMeanDigits(amounts []amount) (digits int) {
	const minTerms, floatError = 3, 1e-9
	for k, a := range amounts {
		switch sum := s.sums[k]; {
		case a.value == 0:
		case sum.terms < minTerms || math.Abs(sum.value/float64(sum.terms)-a.value) > a.unit/2+floatError:
			return 0
		case a.value != sum.last.value:
			digits += a.countDigits()
		}
	}
	return digits
}

// namingColumns is the number of leading columns whose values a total may name.
const namingColumns = 3

// namedSums adds up the data rows by their groups and first cells, for totals such as "North Total".
type namedSums struct {
	sums map[string]*namedSum  // by name, in lower case
	last [namingColumns]string // an empty cell stands for the name above it, as in a pivot table
}

type namedSum struct {
	values      []float64
	rows, cells int // cells counts the filled cells of the first row
}

func (n *namedSums) add(r Row, amounts []amount) {
	for k, c := range r.Cells[:min(len(r.Cells), namingColumns)] {
		if c.isFilled() {
			n.last[k] = strings.ToLower(c.Text)
		}
	}
	names := slices.Clone(n.last[:])
	for _, g := range r.Groups {
		names = append(names, strings.ToLower(g.Text))
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		sum := n.sums[name]
		if sum == nil {
			sum = &namedSum{values: make([]float64, len(amounts)), cells: r.countFilled()}
			n.sums[name] = sum
		}
		sum.rows++
		for k, a := range amounts {
			sum.values[k] += a.value
		}
	}
}

// settle reports whether r is the total of the rows that its label names. If so, that name's sum begins anew.
func (n *namedSums) settle(r Row, amounts []amount) bool {
	label := r.firstCell().Text
	if !strings.Contains(label, " ") || !totalWord.MatchString(label) {
		return false
	}
	name := strings.ToLower(strings.Trim(totalWord.ReplaceAllString(label, ""), " :-–"))
	sum := n.sums[name]
	if name == "" || sum == nil || sum.rows == 1 && r.countFilled() >= sum.cells {
		return false
	}
	for k, a := range amounts {
		if a.value != 0 && math.Abs(sum.values[k]-a.value) < a.unit/2 {
			delete(n.sums, name)
			return true
		}
	}
	return false
}

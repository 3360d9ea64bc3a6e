package pages

import (
	"math"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file handles the lists that select their rows by a number: "debits of 100 or more", "the first 5 rows".

// parseNumber returns the number that text consists of, or NaN.
func parseNumber(text string, hints value.Hints) float64 {
	v, _ := value.Canonical(doc.Number, text, hints)
	if n, err := strconv.ParseFloat(v, 64); err == nil {
		return n
	}
	return math.NaN()
}

// filterByNumber returns a function that reports whether a number in the list's description excludes a row. Either the
// list has the requested length, or a limit separates the row from all returned rows in some column.
func (t *tableMatcher) filterByNumber(returned []structure.Row) func(structure.Row) bool {
	var numbers []float64
	for _, span := range value.NumberSpans(t.spec.Description) {
		n := parseNumber(t.spec.Description[span[0]:span[1]], value.Hints{})
		numbers = append(numbers, n, -n) // a debit may be printed with a sign
	}
	hasLength := slices.Contains(numbers, float64(len(t.rows))) || mentions(t.spec, strconv.Itoa(len(t.rows)))
	isFull := hasLength && (mentions(t.spec, "ranks") || mentions(t.spec, "extremes"))
	if isFull || len(numbers) == 0 || !AsksForLimit(t.spec) {
		return func(structure.Row) bool { return isFull }
	}
	width := len(returned[0].Cells)
	least, most := slices.Repeat([]float64{math.Inf(1)}, width), slices.Repeat([]float64{math.Inf(-1)}, width)
	for _, row := range returned {
		for k, cell := range row.Cells {
			n := parseNumber(cell.Text, t.hints) // NaN rules the column out
			least[k], most[k] = min(least[k], n), max(most[k], n)
		}
	}
	return func(row structure.Row) bool {
		for k, cell := range row.Cells {
			n := parseNumber(cell.Text, t.hints)
			if slices.ContainsFunc(numbers, func(limit float64) bool {
				return n < least[k] && n <= limit && limit <= least[k] || n > most[k] && most[k] <= limit && limit <= n
			}) {
				return true
			}
		}
		return false
	}
}

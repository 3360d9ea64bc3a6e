// Package companyname compares company names as they are printed on invoices.
package companyname

import (
	"strings"

	"github.com/recto-edge/recto/node/extract/value"
)

// Same reports whether two company names match, ignoring legal forms, punctuation and a few misread letters.
func Same(a, b string) bool {
	a, b = Key(a), Key(b)
	if a == "" || b == "" {
		return false
	}
	if len(a) > len(b) {
		a, b = b, a
	}
	return a == b || len(a) >= 5 && strings.Contains(b, a) || EditDistance(a, b) <= len(a)/6
}

// Key normalises a company name for comparison, removing its legal form unless nothing else would remain.
func Key(name string) string {
	if short := value.Squash(value.LegalForm.ReplaceAllString(name, "")); short != "" {
		return short
	}
	return value.Squash(name)
}

// EditDistance returns the Levenshtein distance between a and b.
func EditDistance(a, b string) int {
	x, y := []rune(a), []rune(b)
	row := make([]int, len(y)+1)
	for j := range row {
		row[j] = j
	}
	for i := range x {
		last := row[0]
		row[0] = i + 1
		for j := range y {
			cost := last
			if x[i] != y[j] {
				cost++
			}
			last = row[j+1]
			row[j+1] = min(cost, last+1, row[j]+1)
		}
	}
	return row[len(y)]
}

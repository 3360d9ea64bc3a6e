package induction

import (
	"maps"
	"math/big"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file learns the lines, such as a surcharge, whose numbers reviewers add to the row directly above.

// splitSums sets t.added, and replaces each sum in the answer by its row's own number, whose places it adds to found.
func (t *tableSample) splitSums(columns []doc.FieldSpec, found []map[string][]*place) {
	t.added = map[*line][]int{}
	for i, r := range t.rows {
		l := r.numbersBelow()
		if !t.Reviewed || l == nil || l.index != r.main.index+1 {
			continue
		}
		isInRow := func(p *place) bool { return p.distanceTo(r.main) == 0 }
		for k, c := range t.columns {
			if !isNumeric(columns[k].Type) || c.values[i] == "" || slices.ContainsFunc(found[k][c.values[i]], isInRow) {
				continue
			}
			if own := findAddend(columns[k].Type, c.values[i], r.main, l); own != "" {
				c.values[i], found[k][own], t.added[l] = own, t.page.locate(columns[k], own), append(t.added[l], k)
			}
		}
	}
}

// findAddend returns the number in the line main that gives sum together with the number in the line below, or "".
func findAddend(kind doc.FieldType, sum string, main, below *line) string {
	for _, c := range filter(below.cells, func(c *cell) bool { return c.above != nil && c.above.line == main }) {
		for _, hints := range []value.Hints{{Decimal: '.'}, {Decimal: ','}} {
			own, _ := value.Canonical(kind, textOf(c.above.tokens), hints)
			part, _ := value.Canonical(kind, textOf(c.tokens), hints)
			if addNumbers(kind, own, part) == sum {
				return own
			}
		}
	}
	return ""
}

// addNumbers returns the canonical sum of a and b, or "" unless both are numbers.
func addNumbers(kind doc.FieldType, a, b string) string {
	x, okX := new(big.Rat).SetString(a)
	y, okY := new(big.Rat).SetString(b)
	if !okX || !okY {
		return ""
	}
	decimals, _ := x.Add(x, y).FloatPrec()
	if kind == doc.Money {
		decimals = max(decimals, value.DecimalsIn(a))
	}
	return x.FloatString(decimals)
}

// learnSums returns the columns to add, by the key of the line. Two reviews must have added a line with those words,
// and no example may have treated such a line otherwise.
func learnSums(tables []*tableSample) map[hash][]int {
	sums, reviews := map[hash][]int{}, map[hash]int{}
	for _, t := range tables {
		isCounted := map[hash]bool{}
		for l, columns := range t.added {
			reviews[l.key] += bit(!isCounted[l.key] && l.head != 0)
			sums[l.key], isCounted[l.key] = columns, true
		}
	}
	maps.DeleteFunc(sums, func(key hash, _ []int) bool { return reviews[key] < minConfirmed })
	for _, t := range tables {
		for _, l := range t.page.lines {
			if !slices.Equal(sums[l.key], t.added[l]) {
				delete(sums, l.key)
			}
		}
	}
	return sums
}

// addMergedLines adds the lines of p that are in sums to the rows of out. A line that cannot be added is a doubt.
func (r *tableReader) addMergedLines(out *finding, p *page, sums map[hash][]int) {
	for _, l := range p.lines {
		for _, k := range sums[l.key] {
			i, isRow := slices.BinarySearchFunc(out.lines, l.index, func(main *line, at int) int { return main.index - at })
			column, isPrinted := r.columns[k].(*printedColumn)
			isAdded := !isRow && i > 0 && isPrinted && column.addCellBelow(r.specs[k].Type, &out.rows[i-1][k], l)
			if !isAdded && out.isPlausible() {
				out.reason, out.column, out.quoted = ReasonRows, "", l.tokens
			}
		}
	}
}

// addCellBelow adds to own the number that l prints directly below it, and reports whether that number has no doubt.
func (c *printedColumn) addCellBelow(kind doc.FieldType, own *result, l *line) bool {
	if len(own.tokens) == 0 || own.isDerived {
		return false
	}
	below := own.tokens[0].cell.below
	if below == nil || below.line != l || count(below.tokens, (*token).isNumber) != 1 {
		return false
	}
	start := filter(below.tokens, (*token).isNumber)[0]
	part := c.readAt(start, rowOf(start))
	sum := addNumbers(kind, own.value, part.value)
	if sum != "" {
		own.value, own.tokens, own.isDerived = sum, slices.Concat(own.tokens, part.tokens), true
	}
	return sum != "" && part.reason == ""
}

package pages

import (
	"math"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// TableValidation is the result of cross-checking the located rows of a table against the page.
type TableValidation struct {
	Product  [][]bool // by row and column: the number fits its row, as in quantity × price = amount
	IsResult []bool   // by column: it is the product of two others
	Sum      []bool   // by column: it adds up to an amount printed elsewhere, so no row is missing or extra
	Totals   []bool   // by row: it contains the sums of the rows above
	Whole    [][]bool // by row and column: the value covers all the text of its cell
	Lines    []int    // by row: its first text line, or that of the last row that was found
}

// Thresholds that distinguish real arithmetic relations from coincidences.
const (
	minFittingRows        = 2      // rows in which a relation must hold
	minFittingShare       = 0.7    // share of the rows that have all three numbers
	minDistinctiveInteger = 100    // smaller integers occur on most pages
	roundingTolerance     = 0.0051 // maximum error of a rounded product
	maxContinuationGap    = 0.9    // gap to a continuation line, in word heights
)

// ValidateTable cross-checks the rows that Table returned for field s: their arithmetic and their column sums.
func (f *Finder) ValidateTable(s doc.FieldSpec, rows [][]*Location) TableValidation {
	numbers := make([][]float64, len(rows))
	p := TableValidation{Product: make([][]bool, len(rows)), Sum: make([]bool, len(s.Columns)), Whole: make([][]bool, len(rows))}
	line := 0
	for i, row := range rows {
		if first := firstRow(row, len(f.text.Rows)); first < len(f.text.Rows) {
			line = first
		}
		p.Lines = append(p.Lines, line)
		numbers[i], p.Product[i], p.Whole[i] = make([]float64, len(row)), make([]bool, len(row)), make([]bool, len(row))
		next := len(f.text.Rows)
		if i+1 < len(rows) {
			next = firstRow(rows[i+1], next)
		}
		for c, at := range row {
			numbers[i][c] = math.NaN()
			if at == nil {
				continue
			}
			if n, err := strconv.ParseFloat(at.Value, 64); err == nil && IsNumeric(s.Columns[c].Type) {
				numbers[i][c] = n
			}
			p.Whole[i][c] = f.coversCell(at, row, next)
		}
	}
	p.IsResult = make([]bool, len(s.Columns))
	markArithmetic(numbers, p.Product, p.IsResult)
	for c, spec := range s.Columns {
		if sum, ok := columnSum(numbers, c); ok && IsNumeric(spec.Type) && spec.Type != doc.Percent {
			p.Sum[c] = f.appearsOutsideTable(sum, rows)
		}
	}
	p.Totals = findTotalsRows(numbers)
	return p
}

func absDiff(a, b int) int { return max(a-b, b-a) }

// IsNumeric reports whether t is an amount, number or percentage type.
func IsNumeric(t doc.FieldType) bool { return t == doc.Money || t == doc.Number || t == doc.Percent }

// firstRow returns the index of the text line on which a table row begins. row holds the locations of the row's
// cells, with nil for cells that were not found. The result is at most limit, which is also returned if no cell
// was found.
func firstRow(row []*Location, limit int) int {
	for _, at := range row {
		if at != nil {
			limit = min(limit, at.Row)
		}
	}
	return limit
}

// markArithmetic marks the table cells that arithmetic confirms, as in quantity × price = amount. It looks for any
// three columns where one is the product or percentage of the other two in most rows. It sets marks to true
// for the cells that fit. numbers holds the cell values, with NaN for a cell without a number. Both arguments are
// indexed by row and column. It sets isResult for each column that holds a product.
func markArithmetic(numbers [][]float64, marks [][]bool, isResult []bool) {
	if len(numbers) == 0 {
		return
	}
	n := len(numbers[0])
	for x := range n {
		for y := x + 1; y < n; y++ {
			for z := range n {
				if z == x || z == y {
					continue
				}
				for _, op := range []func(a, b float64) float64{
					func(a, b float64) float64 { return a * b }, func(a, b float64) float64 { return a * b / 100 },
				} {
					for _, i := range rowsSatisfying(numbers, x, y, z, op) {
						marks[i][x], marks[i][y], marks[i][z], isResult[z] = true, true, true, true
					}
				}
			}
		}
	}
}

// rowsSatisfying tests whether table column z is calculated from columns x and y, as in amount = quantity × price.
// numbers holds the cell values by row and column, and op is the calculation. It returns the indexes of the rows
// that fit, ignoring sign and rounding. It returns nil if the matches are so few or so trivial that they may be a
// coincidence.
func rowsSatisfying(numbers [][]float64, x, y, z int, op func(a, b float64) float64) []int {
	var matching []int
	all, distinctive := 0, false // a product of small integers is weak evidence
	for i, row := range numbers {
		a, b, c := row[x], row[y], row[z]
		if product := a * b * c; product == 0 || math.IsNaN(product) {
			continue
		}
		all++
		if math.Abs(math.Abs(op(a, b))-math.Abs(c)) < roundingTolerance {
			matching = append(matching, i)
			distinctive = distinctive || IsDistinctive(c) && a != c && b != c
		}
	}
	if !distinctive || len(matching) < minFittingRows || float64(len(matching)) < minFittingShare*float64(all) {
		return nil
	}
	return matching
}

// IsDistinctive reports whether n is unlikely to match by chance: its magnitude is at least minDistinctiveInteger,
// or it is above 1 and not an integer.
func IsDistinctive(n float64) bool {
	n = math.Abs(n)
	return n >= minDistinctiveInteger || n >= 1 && math.Abs(n-math.Round(n)) > 1e-6
}

// columnSum adds up column c of a table whose cell values are in numbers, by row and column. ok reports whether
// the sum is useful as a check. That needs at least two numbers, and a sum that is unlikely to match by chance,
// unlike a small integer.
func columnSum(numbers [][]float64, c int) (sum float64, ok bool) {
	n := 0
	for _, row := range numbers {
		if !math.IsNaN(row[c]) {
			sum, n = sum+row[c], n+1
		}
	}
	return sum, n > 1 && IsDistinctive(sum)
}

// appearsOutsideTable reports whether sum, the total of a table column, is also printed elsewhere in the document.
// rows holds the locations of the table's cells, which do not count. An amount inside a sentence does not count
// either.
func (f *Finder) appearsOutsideTable(sum float64, rows [][]*Location) bool {
	cell := func(p Location) bool {
		return slices.ContainsFunc(rows, func(row []*Location) bool {
			return slices.ContainsFunc(row, func(at *Location) bool { return at != nil && at.Page == p.Page && at.Box.Overlaps(p.Box) })
		})
	}
	for _, t := range []doc.FieldType{doc.Money, doc.Number} {
		for v, places := range f.Values(t) {
			if n, err := strconv.ParseFloat(v, 64); err != nil || math.Abs(math.Abs(n)-math.Abs(sum)) >= roundingTolerance {
				continue
			}
			if slices.ContainsFunc(places, func(p Location) bool { return !cell(p) && !f.InProse(p) }) {
				return true
			}
		}
	}
	return false
}

// findTotalsRows reports for each row whether it holds the totals of the rows above it. numbers holds the cell values
// by row and column. Each number in such a row is the sum of two or more numbers directly above it. Numbers that could
// match by chance, such as small integers, are ignored; at least one other number is needed.
func findTotalsRows(numbers [][]float64) []bool {
	isTotals, isItem := make([]bool, len(numbers)), make([]bool, len(numbers))
	for c := 0; len(numbers) > 0 && c < len(numbers[0]); c++ {
		var sum, previous int64         // running totals in hundredths, after the last row and before it
		earlier := map[int64]struct{}{} // the running totals before those
		count := 0
		for i, row := range numbers {
			if math.IsNaN(row[c]) {
				continue
			}
			n := int64(math.Round(row[c] * 100))
			if _, isSum := earlier[sum-n]; IsDistinctive(row[c]) {
				isTotals[i], isItem[i] = isTotals[i] || isSum, isItem[i] || !isSum
			}
			if count++; count > 1 {
				earlier[previous] = struct{}{}
			}
			previous, sum = sum, sum+n
		}
	}
	for i := range isTotals {
		isTotals[i] = isTotals[i] && !isItem[i]
	}
	return isTotals
}

// coversCell reports whether the value located at p is the complete text of its table cell, so that the LLM did
// not omit part of it. row holds the locations of all values in the same table row; their words do not count as
// omitted. It also checks for text that wraps onto the lines below. nextRowLine is the index of the line on which
// the next table row begins.
func (f *Finder) coversCell(p *Location, row []*Location, nextRowLine int) bool {
	rw := f.text.Rows[p.Row]
	in := func(t layout.Token, p *Location) bool {
		return p != nil && t.Box[0] >= p.Box[0] && t.Box[2] <= p.Box[2] && t.Box[1] < p.Box[3]
	}
	unmatched := func(i, cell int) bool { // an unmatched word of the cell
		return i >= 0 && i < len(rw.Tokens) && rw.Tokens[i].Cell == cell && value.HasAlnum(rw.Tokens[i].Text) &&
			!slices.ContainsFunc(row, func(o *Location) bool { return in(rw.Tokens[i], o) })
	}
	for i, t := range rw.Tokens {
		if in(t, p) && (unmatched(i-1, t.Cell) || unmatched(i+1, t.Cell)) {
			return false
		}
	}
	h := float64(f.text.Heights[p.Page])
	if p.Row > firstRow(row, p.Row) && continuesTextAbove(f.text.Rows[p.Row-1], *p, row, h) {
		return false
	}
	for _, b := range f.text.Below(rw, maxValueLines) {
		if b.Index >= nextRowLine {
			break
		}
		for _, c := range b.Cells {
			box := b.BoxOf(c)
			gap := float64(box[1] - p.Box[3])
			if len(b.Cells) == 1 && gap > -h/2 && gap < maxContinuationGap*h && box[0] < p.Box[2] && box[2] > p.Box[0] && !value.HasDigit(b.Text) {
				return false
			}
		}
	}
	return true
}

// continuesTextAbove reports whether p is only the end of a wrapped text: directly above p, line has words that none of the
// locations in row uses. height is the text height.
func continuesTextAbove(line *layout.Row, p Location, row []*Location, height float64) bool {
	return slices.ContainsFunc(line.Cells, func(cell layout.Span) bool {
		box, text := line.BoxOf(cell), line.TextOf(cell)
		isUsed := slices.ContainsFunc(row, func(o *Location) bool { return o != nil && o.Row <= line.Index && o.Box.Overlaps(box) })
		return !isUsed && float64(p.Box[1]-box[3]) < maxContinuationGap*height && float64(absDiff(box[0], p.Box[0])) < height/2 &&
			value.HasAlnum(text) && !value.HasDigit(text)
	})
}

package loose

import (
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

const (
	tolerance    = 20 // two cents
	maxRowGap    = 6  // between two amounts of a column
	maxAddends   = 40
	maxFactors   = 12
	minGridCells = 3
)

func isClose(a, b int64) bool { return value.Abs(a-b) <= tolerance }

// times returns the product of two numbers in thousandths.
func times(a, b int64) int64 { return int64(math.Round(float64(a) * float64(b) / unit)) }

// endsCell reports whether a stands alone or after a label, and not within a sentence.
func (a *amount) endsCell() bool { return a.words < 2 || strings.TrimSpace(a.after) == "" }

// neighbour returns the next amount in the column of a, or nil. step is 1 for the amount below, and -1 for that above.
func (f *finder) neighbour(a *amount, step int) *amount {
	for n := 1; n <= maxRowGap && a.endsCell(); n++ {
		i := a.row.Index + n*step
		if i < 0 || i >= len(f.rows) {
			break
		}
		for _, b := range f.rows[i] {
			if b.page == a.page && b.endsCell() && layout.InColumn(a.row.BoxOf(a.cell), b.row.BoxOf(b.cell)) {
				return b
			}
		}
	}
	return nil
}

// markParts marks the amounts from first downwards if they add up to an explained amount. A payment and its remainder
// add up to the amount due too, so the parts of that amount must be followed by their sum, or be instalments.
func (f *finder) markParts(first *amount) {
	var parts []*amount
	var sum int64
	for a := first; a != nil && len(parts) < maxAddends; {
		if parts = append(parts, a); strings.HasSuffix(strings.TrimSpace(a.before), "-") {
			sum -= a.value
		} else {
			sum += a.value
		}
		a = f.neighbour(a, 1)
		if len(parts) < 2 || !f.known[sum] && !f.cells[sum] {
			continue
		}
		if !isClose(sum, f.Due) || a != nil && a.value == sum || !slices.ContainsFunc(parts, f.lacksLaterDate) {
			for _, part := range parts {
				part.isPart = true
			}
			return
		}
	}
}

// lacksLaterDate reports whether the row of a has no date after the invoice date.
func (f *finder) lacksLaterDate(a *amount) bool {
	return f.Date == "" || !slices.ContainsFunc(a.row.Dates(f.dateOrder), func(d value.DateSpan) bool { return d.Value > f.Date })
}

// markSettledBalance explains a previous balance and the payments below it, if they leave the invoice's arrears.
func (f *finder) markSettledBalance(balance *amount) {
	entries, rest := []*amount{balance}, balance.value
	for a := f.neighbour(balance, 1); a != nil && rest > f.Arrears && len(entries) < maxAddends; a = f.neighbour(a, 1) {
		entries, rest = append(entries, a), rest-a.value
	}
	if rest == f.Arrears && locale.Has("previous balances", balance.row.Text) {
		for _, a := range entries {
			f.deducted[a.value] = true
		}
	}
}

// isInProduct reports whether a is a factor or the result of a product in its row: a quantity times a price, or a base
// times a tax rate.
func (f *finder) isInProduct(a *amount) bool {
	row := f.rows[a.row.Index]
	if len(row) < 2 || len(row) > maxFactors {
		return false
	}
	for _, text := range number.FindAllString(a.row.Text, maxFactors) {
		factor, _ := f.parse(text)
		for _, b := range row {
			low, high := min(a.value, b.value), max(a.value, b.value)
			isTax := isClose(times(high, factor)/100, low) || isClose(low+times(low, factor)/100, high)
			if b != a && factor > 0 && (isClose(times(low, factor), high) || isTax && a.words < minSentenceWords) {
				return true
			}
		}
	}
	return false
}

// isCashDiscount reports whether a is a discount for early payment, or the amount to pay after that discount.
func (f *finder) isCashDiscount(a *amount) bool {
	const maxRate = 5 * unit
	var near string
	for _, row := range f.Text.Rows[max(0, a.row.Index-1):min(len(f.rows), a.row.Index+2)] {
		near += row.Text + "\t"
	}
	sentence := a.sentenceInRow()
	if locale.Has("kept back", a.row.Text) || locale.Has("advances", a.row.Text) {
		return false
	}
	if locale.Has("cash discounts", sentence) && min(a.value, f.Due-a.value) <= f.Due/10 {
		return true
	}
	return (locale.Has("cash discounts", near) || locale.Has("discounts", near)) &&
		slices.ContainsFunc(value.Find(doc.Percent, near, value.Hints{}), func(p value.Found) bool {
			rate := thousandths(p.Value)
			return rate <= maxRate && slices.ContainsFunc([]int64{f.Total, f.Net, f.Due}, func(base int64) bool {
				discount := times(base, rate) / 100
				return isClose(a.value, discount) || isClose(a.value, base-discount) || isClose(a.value, f.Due-discount)
			})
		})
}

// isInGrid reports whether a is a cell of a table that was not extracted, other than a list of payments.
func (f *finder) isInGrid(a *amount) bool {
	cells, hasAdjacent := 0, false
	for _, b := range f.rows[a.row.Index] {
		if b.words < 2 {
			cells++
		}
		hasAdjacent = hasAdjacent || a.words+b.words == 0 && (b.cell.From == a.cell.To || b.cell.To == a.cell.From)
	}
	if a.words < 2 && cells >= minGridCells || hasAdjacent && !paymentWords.MatchString(a.row.Text) {
		return true
	}
	cells, top := 1, a
	for _, step := range []int{1, -1} {
		for b, n := f.neighbour(a, step), 0; b != nil && n < maxRowGap; b, n = f.neighbour(b, step), n+1 {
			if !f.known[b.value] && !b.isInTable {
				if cells++; step < 0 {
					top = b
				}
			}
		}
	}
	isPayments := func(row *layout.Row) bool { return !value.HasDigit(row.Text) && locale.HasPrefix("payments", row.Text) }
	return cells >= minGridCells && !slices.ContainsFunc(f.Text.Rows[max(0, top.row.Index-2):top.row.Index], isPayments)
}

// isAboveNet reports whether a stands in the column that leads to the net total of a taxed invoice, as an item that was
// not extracted does.
func (f *finder) isAboveNet(a *amount) bool {
	for b, n := a, 0; b != nil && n < maxAddends && a.words < 2 && b.value != f.Total; b, n = f.neighbour(b, 1), n+1 {
		if b.isInTable {
			break
		}
		if b.value == f.Net {
			return true
		}
	}
	return false
}

// continuesTotals reports whether a is the only amount in its row, directly below the last mention of the amount due.
func (f *finder) continuesTotals(a *amount) bool {
	above := f.neighbour(a, -1)
	return above != nil && above == f.lastDue && a.words < 2 && len(f.rows[a.row.Index]) == 1 && a.row.Index == above.row.Index+1
}

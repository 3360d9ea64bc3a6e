package final

import (
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file accounts for the other amounts in the column of the total.

// entry is an amount in a column.
type entry struct {
	number
	row *layout.Row
}

func (e entry) field() doc.Field {
	return doc.Field{Type: doc.Money, Value: value.FromMinor(e.values[0] / cent), Raw: e.text, Page: e.page, Box: &e.box}
}

// minusSign matches the sign of a negative amount at the end of a row.
var minusSign = pattern.New(`\t\S{0,3} ?[-−–(]\D{0,4}\d[^\t]*$|\d ?(?:[-−]|CR)\D{0,4}$`)

func (e entry) signedValue() int64 {
	if minusSign.MatchString(e.row.Text) {
		return -e.values[0]
	}
	return e.values[0]
}

func sharesColumn(a, b doc.Box) bool { return a[0] < b[2] && b[0] < a[2] }

// amountsOn returns the numbers in row that are printed like the amount f: with decimals, unless f has none.
func (v *invoice) amountsOn(row *layout.Row, f doc.Field) []number {
	needsDecimals := hasDecimals(f)
	return slices.DeleteFunc(v.numbersOn([]*layout.Row{row}), func(n number) bool {
		return n.isPercent || len(n.values) == 0 || needsDecimals && value.DigitsOnly(n.text)
	})
}

var decimalsEnd = pattern.New(`[.,·٫]\p{Nd}{1,2}\P{Nd}*$`)

// hasDecimals reports whether the amount f is printed with decimals.
func hasDecimals(f doc.Field) bool {
	return decimalsEnd.MatchString(f.Raw) || signed(f.Value)%unit != 0
}

// neighbours returns the amounts in the column of e, in consecutive rows with as many amounts as the row of e. step is 1
// for the rows below, and -1 for those above.
func (v *invoice) neighbours(e entry, step int) (out []entry) {
	like := e.field()
	width := len(v.amountsOn(e.row, like))
	for i := e.row.Index + step; i >= 0 && i < len(v.text.Rows); i += step {
		row := v.text.Rows[i]
		amounts := v.amountsOn(row, like)
		k := slices.IndexFunc(amounts, func(n number) bool { return n.page == e.page && sharesColumn(n.box, e.box) })
		if k < 0 || len(amounts) != width {
			break
		}
		out = append(out, entry{amounts[k], row})
	}
	return out
}

// checkTotalCoversItems requires the total to be printed somewhere as more than one row of a list. The other rows would
// otherwise be part of no sum.
func (v *invoice) checkTotalCoversItems() []Failure {
	const maxPlaces = 20
	total := v.total()
	var omitted []doc.Field
	var words string
	places := 0
	for _, row := range slices.Concat(v.rowsAt(total), v.text.Rows) {
		for _, n := range v.amountsOn(row, total) {
			if !n.equals(magnitude(total.Value)) || places == maxPlaces {
				continue
			}
			others := v.itemsBeside(entry{n, row})
			if places++; len(others) == 0 {
				return nil
			}
			if omitted == nil {
				omitted, words = others, wordsOn(row)
			}
		}
	}
	if omitted == nil {
		return nil
	}
	f := Failure{Field: total.Name, Warning: doc.NewWarning(doc.WarnTotalAmongItems, total.Value), cause: omitted[0]}
	if other := wordsOn(v.rowsAt(omitted[0])...); other != "" {
		f.habit = fmt.Sprintf("%s: one of %d rows outside the total %q", other, len(omitted), words)
	}
	return []Failure{f}
}

// itemsBeside returns the other amounts of the list in which e stands, unless e is their sum. The list consists of the
// line items, or of rows with the same columns of amounts.
func (v *invoice) itemsBeside(e entry) (others []doc.Field) {
	if locale.Has("sums", e.row.Text) {
		return nil
	}
	if len(v.amountsOn(e.row, e.field())) > 1 {
		isNoItem := func(o entry) bool { return o.values[0] == 0 || locale.Has("sums", o.row.Text) }
		above := slices.DeleteFunc(v.neighbours(e, -1), isNoItem)
		if len(above) > 0 && e.equals(value.Abs(sumOf(above))) && wordsOn(above[0].row) != wordsOn(e.row) {
			return nil
		}
		for _, o := range append(above, slices.DeleteFunc(v.neighbours(e, 1), isNoItem)...) {
			others = append(others, o.field())
		}
	}
	if len(others) > 0 || e.equals(value.Abs(sum(v.column(itemsTable, itemSumField)))) {
		return others
	}
	own := v.itemIndex(e)
	for i, item := range v.field(itemsTable).Rows {
		if amount := lookup.FieldOrZero(item, itemSumField); own >= 0 && i != own && signed(amount.Value) != 0 {
			others = append(others, amount)
		}
	}
	return others
}

// itemIndex returns the index of the line item whose amount is in the row of e, or -1.
func (v *invoice) itemIndex(e entry) int {
	middle := (e.box[1] + e.box[3]) / 2
	return slices.IndexFunc(v.field(itemsTable).Rows, func(item []doc.Field) bool {
		cell := lookup.FieldOrZero(item, itemSumField)
		return cell.Box != nil && cell.Method != "sum" && cell.Page == e.page && cell.Box[1] < middle && middle < cell.Box[3]
	})
}

// unnamedDeductions returns the negative amounts that lead to the total in its column, and that are neither a line item,
// a term of the calculation, a named discount nor the settlement of the amount above.
func (v *invoice) unnamedDeductions() (out []doc.Field) {
	total := v.total()
	rows, numbers := v.rowsAt(total), v.numbersAt(total)
	if len(numbers) != 1 || len(numbers[0].values) == 0 || signed(total.Value) <= 0 {
		return nil
	}
	above, known := v.neighbours(entry{numbers[0], rows[0]}, -1), v.knownAmounts()
	rest := signed(total.Value)
	for _, e := range above {
		n := e.signedValue()
		if n <= -unit && !slices.Contains(known, -n) && !locale.Has("discounts", e.row.Text) && v.itemIndex(e) < 0 && !v.isLoose(e.field()) {
			out = append(out, e.field())
		}
		out = slices.DeleteFunc(out, func(f doc.Field) bool { return signed(f.Value) == n })
		if rest -= n; rest == 0 {
			return out
		}
	}
	return nil
}

func sumOf(entries []entry) (total int64) {
	for _, e := range entries {
		total += e.signedValue()
	}
	return total
}

// wordsOn returns the words of rows that have no digits.
func wordsOn(rows ...*layout.Row) string {
	var words []string
	for _, row := range rows {
		words = append(words, slices.DeleteFunc(strings.Fields(row.Text), value.HasDigit)...)
	}
	return strings.Join(words, " ")
}

package items

import (
	"math/big"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/value"
)

// countPositions fills in positions that were not read between or beside those
// that were, or that are not printed at all.
func (r *Reader) countPositions(spec doc.FieldSpec, rows [][]doc.Field) {
	k := columnIndex(spec, "pos")
	if k < 0 {
		return
	}
	at := make([]int, len(rows))
	read := 0
	for i, row := range rows {
		at[i] = -1
		if f := check.Cell(row, "pos"); f != nil {
			read++
			if n, err := strconv.Atoi(f.Value); err == nil {
				at[i] = n
			}
		}
	}
	for i := range at {
		if at[i] < 0 && i > 0 && at[i-1] >= 0 {
			at[i] = at[i-1] + 1
		}
	}
	for i := len(at) - 1; i >= 0; i-- {
		if at[i] < 0 && i+1 < len(at) && at[i+1] > 0 {
			at[i] = at[i+1] - 1
		}
	}
	for i := range rows {
		n := at[i]
		if read == 0 {
			n = i + 1
		}
		if n < 0 || check.Cell(rows[i], "pos") != nil {
			continue
		}
		f := doc.Field{Name: "pos", Value: strconv.Itoa(n), Type: spec.Columns[k].Type, Confidence: cellDerived, Method: "derived",
			Page: rows[i][0].Page, Source: rows[i][0].Source, Box: rows[i][0].Box}
		rows[i] = slices.Insert(rows[i], 0, f)
	}
}

// derive adds to the rows of a table what the page says elsewhere, or by arithmetic.
func (r *Reader) derive(spec doc.FieldSpec, rows [][]doc.Field) {
	r.clean(spec, rows)
	r.third(spec, rows)
	r.countPositions(spec, rows)
	r.unroundPrices(rows)
	r.oneRate(spec, rows)
}

// priceDigits are the decimals that prices are kept with where they are printed with fewer.
const priceDigits = 4

// unroundPrices gives prices the decimals that were not printed: 5,000 at 0.05 for 260.00
// are 0.052 each. The amounts must be known to be right: they make a sum of the document.
func (r *Reader) unroundPrices(rows [][]doc.Field) {
	if sum := amountOf(rows); sum == 0 || !r.page.LabelledAmounts()[sum] {
		return
	}
	for _, row := range rows {
		q, p, t := check.Cell(row, "quantity"), check.Cell(row, "unit_price"), check.Cell(row, "line_total")
		if v, ok := unrounded(p, q, t); ok {
			p.Alternatives = append(p.Alternatives, doc.Alternative{Value: p.Value, Confidence: p.Confidence})
			p.Value, p.Confidence, p.Method = v, cellDerived, "derived"
		}
	}
}

// unrounded gives the price that makes amount of quantity, where the one printed is that
// price with fewer decimals, and does not.
func unrounded(price, quantity, amount *doc.Field) (string, bool) {
	p, q, t := exact(price), exact(quantity), exact(amount)
	if p == nil || q == nil || t == nil || q.Sign() == 0 || isProduct(q, p, t) {
		return "", false
	}
	decimals, ok := value.DecimalsOf(price.Raw)
	full, _ := new(big.Rat).SetString(new(big.Rat).Quo(t, q).FloatString(priceDigits))
	if !ok || decimals >= priceDigits || !isProduct(q, full, t) || full.FloatString(decimals) != p.FloatString(decimals) {
		return "", false
	}
	return decimalOf(full), true
}

// exact gives the number in a cell; nil where there is none.
func exact(f *doc.Field) *big.Rat {
	if f == nil {
		return nil
	}
	v, _ := new(big.Rat).SetString(f.Value)
	return v
}

// oneRate gives all rows the tax rate of the document, where it has only one and the table
// has no column for it.
func (r *Reader) oneRate(spec doc.FieldSpec, rows [][]doc.Field) {
	k := columnIndex(spec, "tax_rate")
	taxes := r.taxes.Find()
	if k < 0 || len(taxes) == 0 || slices.ContainsFunc(rows, func(row []doc.Field) bool { return check.HasField(row, "tax_rate") }) {
		return
	}
	for _, t := range taxes {
		if t.Rate.Value != taxes[0].Rate.Value {
			return
		}
	}
	for i, row := range rows {
		rows[i] = inOrder(spec, append(slices.Clone(row), r.page.NewCell(spec.Columns[k], taxes[0].Rate, cellDerived, "derived")))
	}
}

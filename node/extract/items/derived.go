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
	known := slices.Clone(at)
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
		if check.Cell(rows[i], "pos") != nil || known[i] >= 0 {
			continue
		}
		n := at[i]
		if n < 0 {
			if read > 0 {
				continue
			}
			n = i + 1
		}
		if read == 0 {
			n = i + 1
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
	var sum int64
	for _, row := range rows {
		t := check.Cell(row, "line_total")
		if t == nil {
			return
		}
		n, ok := value.Minor(t.Value)
		if !ok {
			return
		}
		sum += n
	}
	if !r.page.LabelledAmounts()[sum] {
		return
	}
	for _, row := range rows {
		q, p, t := check.Cell(row, "quantity"), check.Cell(row, "unit_price"), check.Cell(row, "line_total")
		if q == nil || p == nil {
			continue
		}
		if v, ok := unrounded(p.Value, p.Raw, q.Value, t.Value); ok {
			p.Alternatives = append(p.Alternatives, doc.Alternative{Value: p.Value, Confidence: p.Confidence})
			p.Value, p.Confidence, p.Method = v, cellDerived, "derived"
		}
	}
}

// unrounded gives the price that makes amount of quantity, where the one printed is that
// price with fewer decimals, and does not.
func unrounded(price, printed, quantity, amount string) (string, bool) {
	decimals, ok := value.DecimalsOf(printed)
	p, okP := new(big.Rat).SetString(price)
	q, okQ := new(big.Rat).SetString(quantity)
	t, okT := new(big.Rat).SetString(amount)
	if !ok || !okP || !okQ || !okT || decimals >= priceDigits || q.Sign() == 0 || isProduct(q, p, t) {
		return "", false
	}
	exact, _ := new(big.Rat).SetString(new(big.Rat).Quo(t, q).FloatString(priceDigits))
	if !isProduct(q, exact, t) || exact.FloatString(decimals) != p.FloatString(decimals) {
		return "", false
	}
	return decimalOf(exact), true
}

// oneRate gives all rows the tax rate of the document, where it has only one and the table
// has no column for it.
func (r *Reader) oneRate(spec doc.FieldSpec, rows [][]doc.Field) {
	k := columnIndex(spec, "tax_rate")
	taxes := r.taxes.Find()
	if k < 0 || len(taxes) == 0 {
		return
	}
	for _, t := range taxes {
		if t.Rate.Value != taxes[0].Rate.Value {
			return
		}
	}
	for _, row := range rows {
		if check.Cell(row, "tax_rate") != nil {
			return
		}
	}
	for i := range rows {
		at := 0
		for at < len(rows[i]) && columnIndex(spec, rows[i][at].Name) < k {
			at++
		}
		cell := r.page.NewCell(spec.Columns[k], taxes[0].Rate, cellDerived, "derived")
		rows[i] = append(rows[i][:at:at], append([]doc.Field{cell}, rows[i][at:]...)...)
	}
}

package items

import (
	"math/big"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// derive adds to the rows of a table what the page says elsewhere, or by arithmetic.
func (r *Reader) derive(spec doc.FieldSpec, rows [][]doc.Field) {
	clean(rows)
	r.third(spec, rows)
	countPositions(spec, rows)
	r.unroundPrices(rows)
	r.oneRate(spec, rows)
}

// with gives a row with one more cell, where the table has that column: its value follows from another cell, and has its place.
func with(spec doc.FieldSpec, row []doc.Field, name, v string, from doc.Field) []doc.Field {
	k := check.Column(spec, name)
	if k < 0 {
		return row
	}
	return check.InOrder(spec, append(row, doc.Field{Name: name, Value: v, Raw: from.Raw, Type: spec.Columns[k].Type,
		Confidence: check.CellDerived, Method: page.Derived, Page: from.Page, Source: from.Source, Box: from.Box}))
}

var dayBefore = pattern.New(`^(?:\d{1,2}[./]\d{1,2}[./]?(?:\d{2,4})?|\d{4}-\d{2}-\d{2})\s+`)

// clean takes off the descriptions what stood in a narrow column before all of them: the day of each
// entry, or its number.
func clean(rows [][]doc.Field) {
	day := func(_ int, text string) string { return dayBefore.FindString(text) }
	number := func(i int, text string) string {
		word, rest, _ := strings.Cut(text, " ")
		if strings.TrimRight(word, ".)") != strconv.Itoa(i+1) || strings.IndexFunc(rest, unicode.IsLetter) != 0 || check.HasField(rows[i], "pos") {
			return ""
		}
		return word + " "
	}
	for _, before := range []func(int, string) string{day, number} {
		var texts []*doc.Field
		for i, row := range rows {
			if f := check.Cell(row, "description"); f != nil && before(i, f.Value) != "" {
				texts = append(texts, f)
			}
		}
		for i := 0; i < len(rows) && len(rows) > 1 && len(texts) == len(rows); i++ {
			texts[i].Value = strings.TrimPrefix(texts[i].Value, before(i, texts[i].Value))
		}
	}
}

// figuresOf gives the quantity, price and amount of a row; nil for what it lacks.
func figuresOf(row []doc.Field) (q, p, t *big.Rat) {
	of := func(name string) *big.Rat {
		if f := check.Cell(row, name); f != nil {
			return exact(f.Value)
		}
		return nil
	}
	return of("quantity"), of("unit_price"), of("line_total")
}

// third works out the quantity or price of a row that has the other and the amount, where the rows
// beside it have all three: a single digit in a column of its own is easily not seen.
func (r *Reader) third(spec doc.FieldSpec, rows [][]doc.Field) {
	if !slices.ContainsFunc(rows, func(row []doc.Field) bool { q, p, t := figuresOf(row); return q != nil && p != nil && t != nil }) {
		return
	}
	for i, row := range rows {
		switch q, p, t := figuresOf(row); {
		case t == nil:
		case q == nil && p != nil && p.Sign()*t.Sign() > 0 && over(t, p).IsInt():
			rows[i] = with(spec, row, "quantity", decimalOf(over(t, p)), *check.Cell(row, "line_total"))
		case p == nil && q != nil && q.Sign()*t.Sign() > 0:
			rows[i] = with(spec, row, "unit_price", decimalOf(over(t, q)), *check.Cell(row, "line_total"))
		}
	}
}

// countPositions fills in positions that were not read between or beside those
// that were, or that are not printed at all.
func countPositions(spec doc.FieldSpec, rows [][]doc.Field) {
	read, next := map[int]int{}, 1
	for i, row := range slices.Backward(rows) {
		if f := check.Cell(row, "pos"); f != nil && value.DigitsOnly(f.Value) {
			read[i] = value.Int(f.Value)
			next = read[i] - i
		}
	}
	if len(read) == 0 && hasColumn(rows, "pos") {
		return // they are no whole numbers
	}
	for i, row := range rows {
		if n, ok := read[i]; ok {
			next = n
		} else if next >= 0 && !check.HasField(row, "pos") {
			rows[i] = with(spec, row, "pos", strconv.Itoa(next), doc.Field{Page: row[0].Page, Source: row[0].Source, Box: row[0].Box})
		}
		next++
	}
}

func hasColumn(rows [][]doc.Field, name string) bool {
	return slices.ContainsFunc(rows, func(row []doc.Field) bool { return check.HasField(row, name) })
}

// priceDigits are the decimals that a price has at most, and is kept with where it is printed with fewer.
const priceDigits = 4

// unroundPrices gives prices the decimals that were not printed: 5,000 at 0.05 for 260.00
// are 0.052 each. The amounts must be known to be right: they make a sum of the document.
func (r *Reader) unroundPrices(rows [][]doc.Field) {
	if sum := amountOf(rows); sum == 0 || !r.sums()[sum] {
		return
	}
	for _, row := range rows {
		q, p, t := figuresOf(row)
		if p == nil || q == nil || t == nil || q.Sign() == 0 || isProduct(q, p, t) {
			continue
		}
		price, full := check.Cell(row, "unit_price"), exact(over(t, q).FloatString(priceDigits))
		if decimals, ok := value.DecimalsOf(price.Raw); ok && decimals < priceDigits && isProduct(q, full, t) && full.FloatString(decimals) == p.FloatString(decimals) {
			price.Alternatives = append(price.Alternatives, doc.Alternative{Value: price.Value, Confidence: price.Confidence})
			price.Value, price.Confidence, price.Method = decimalOf(full), check.CellDerived, page.Derived
		}
	}
}

// oneRate gives all rows the tax rate of the document, where it has only one and the table
// has no column for it.
func (r *Reader) oneRate(spec doc.FieldSpec, rows [][]doc.Field) {
	ts := r.taxes.Find()
	if len(ts) == 0 || hasColumn(rows, "tax_rate") || slices.ContainsFunc(ts, func(t taxes.Row) bool { return t.Rate.Value != ts[0].Rate.Value }) {
		return
	}
	for i, row := range rows {
		rows[i] = with(spec, row, "tax_rate", ts[0].Rate.Value, r.page.NewCell(doc.FieldSpec{}, ts[0].Rate, 0, ""))
	}
}

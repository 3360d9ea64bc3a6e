package items

import (
	"math/big"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// deriveCells completes the rows of a table with values that are printed elsewhere on the page or follow by
// arithmetic.
func (r *Reader) deriveCells(spec doc.FieldSpec, rows [][]doc.Field) {
	trimDescriptionPrefixes(rows)
	r.deriveMissingFigure(spec, rows)
	fillPositions(spec, rows)
	r.unroundPrices(rows)
	r.applySingleTaxRate(spec, rows)
}

// withDerivedCell adds a computed cell to a table row and returns the row. name is the cell's column, and
// cellValue is its value. The new cell takes its position on the page from the cell source. The row is unchanged
// if the table's definition, spec, has no such column.
func withDerivedCell(spec doc.FieldSpec, row []doc.Field, name, cellValue string, source doc.Field) []doc.Field {
	k := validate.Column(spec, name)
	if k < 0 {
		return row
	}
	return validate.SortCells(spec, append(row, doc.Field{Name: name, Value: cellValue, Raw: source.Raw, Type: spec.Columns[k].Type,
		Confidence: validate.CellDerived, Method: page.Derived, Page: source.Page, Source: source.Source, Box: source.Box}))
}

var leadingDate = pattern.New(`^(?:\d{1,2}[./]\d{1,2}[./]?(?:\d{2,4})?|\d{4}-\d{2}-\d{2})\s+`)

// trimDescriptionPrefixes removes a leading date or sequence number from the descriptions if all of them have one.
// Such a prefix comes from a narrow column to the left.
func trimDescriptionPrefixes(rows [][]doc.Field) {
	date := func(_ int, text string) string { return leadingDate.FindString(text) }
	number := func(i int, text string) string {
		word, rest, _ := strings.Cut(text, " ")
		if strings.TrimRight(word, ".)") != strconv.Itoa(i+1) || strings.IndexFunc(rest, unicode.IsLetter) != 0 || validate.HasField(rows[i], "pos") {
			return ""
		}
		return word + " "
	}
	for _, prefixOf := range []func(int, string) string{date, number} {
		var texts []*doc.Field
		for i, row := range rows {
			if f := validate.Cell(row, "description"); f != nil && prefixOf(i, f.Value) != "" {
				texts = append(texts, f)
			}
		}
		for i := 0; i < len(rows) && len(rows) > 1 && len(texts) == len(rows); i++ {
			texts[i].Value = strings.TrimPrefix(texts[i].Value, prefixOf(i, texts[i].Value))
		}
	}
}

// rowFigures returns the quantity, unit price and line total of a row, or nil for each that is missing.
func rowFigures(row []doc.Field) (quantity, price, total *big.Rat) {
	figure := func(name string) *big.Rat {
		if f := validate.Cell(row, name); f != nil {
			return parseRat(f.Value)
		}
		return nil
	}
	return figure("quantity"), figure("unit_price"), figure("line_total")
}

// deriveMissingFigure computes a row's missing quantity or unit price from the other two figures, provided that
// some row has all three. OCR easily misses a single digit in a column of its own.
func (r *Reader) deriveMissingFigure(spec doc.FieldSpec, rows [][]doc.Field) {
	if !slices.ContainsFunc(rows, func(row []doc.Field) bool { q, p, t := rowFigures(row); return q != nil && p != nil && t != nil }) {
		return
	}
	for i, row := range rows {
		switch q, p, t := rowFigures(row); {
		case t == nil:
		case q == nil && p != nil && p.Sign()*t.Sign() > 0 && divRat(t, p).IsInt():
			rows[i] = withDerivedCell(spec, row, "quantity", formatRat(divRat(t, p)), *validate.Cell(row, "line_total"))
		case p == nil && q != nil && q.Sign()*t.Sign() > 0:
			rows[i] = withDerivedCell(spec, row, "unit_price", formatRat(divRat(t, q)), *validate.Cell(row, "line_total"))
		}
	}
}

// fillPositions fills in the line item numbers (column "pos") that were not read or are not printed, counting from
// those that were read.
func fillPositions(spec doc.FieldSpec, rows [][]doc.Field) {
	read, next := map[int]int{}, 1
	for i, row := range slices.Backward(rows) {
		if f := validate.Cell(row, "pos"); f != nil && value.DigitsOnly(f.Value) {
			read[i] = value.Int(f.Value)
			next = read[i] - i
		}
	}
	if len(read) == 0 && hasColumn(rows, "pos") {
		return // the positions are not integers
	}
	for i, row := range rows {
		if n, ok := read[i]; ok {
			next = n
		} else if next >= 0 && !validate.HasField(row, "pos") {
			rows[i] = withDerivedCell(spec, row, "pos", strconv.Itoa(next), doc.Field{Page: row[0].Page, Source: row[0].Source, Box: row[0].Box})
		}
		next++
	}
}

// hasColumn reports whether any row has a cell in the named column.
func hasColumn(rows [][]doc.Field, name string) bool {
	return slices.ContainsFunc(rows, func(row []doc.Field) bool { return validate.HasField(row, name) })
}

// priceDigits is the maximum number of decimals in a unit price, and the precision of a reconstructed price.
const priceDigits = 4

// unroundPrices corrects unit prices that were printed with too few decimals. For example, 5,000 units at a
// printed price of 0.05 with a line total of 260.00 get the price 0.052. It changes rows only if the line totals
// add up to a total that is printed on the document.
func (r *Reader) unroundPrices(rows [][]doc.Field) {
	if sum := sumLineTotals(rows); sum == 0 || !r.labelledTotals()[sum] {
		return
	}
	for _, row := range rows {
		q, p, t := rowFigures(row)
		if p == nil || q == nil || t == nil || q.Sign() == 0 || r.isProduct(q, p, t) {
			continue
		}
		price, full := validate.Cell(row, "unit_price"), parseRat(divRat(t, q).FloatString(priceDigits))
		if decimals, ok := value.DecimalsOf(price.Raw); ok && decimals < priceDigits && r.isProduct(q, full, t) && full.FloatString(decimals) == p.FloatString(decimals) {
			price.Alternatives = append(price.Alternatives, doc.Alternative{Value: price.Value, Confidence: price.Confidence})
			price.Value, price.Confidence, price.Method = formatRat(full), validate.CellDerived, page.Derived
		}
	}
}

// applySingleTaxRate sets the document's tax rate on every line item if there is only one rate and the table has
// no tax rate column.
func (r *Reader) applySingleTaxRate(spec doc.FieldSpec, rows [][]doc.Field) {
	ts := r.taxes.Find()
	if len(ts) == 0 || hasColumn(rows, "tax_rate") || slices.ContainsFunc(ts, func(t taxes.Row) bool { return t.Rate.Value != ts[0].Rate.Value }) {
		return
	}
	for i, row := range rows {
		rows[i] = withDerivedCell(spec, row, "tax_rate", ts[0].Rate.Value, r.page.NewCell(doc.FieldSpec{}, ts[0].Rate, 0, ""))
	}
}

package derive

import (
	"math/big"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// priceDecimals is the precision of a derived unit price.
const priceDecimals = 4

// UpdateRow is like Update for the cells of one table row. before is nil for a new row.
func UpdateRow(before, after []doc.Field) []doc.Field {
	old, row := &doc.Result{Fields: before}, &doc.Result{Fields: slices.Clone(after)}
	follows := func(name string, inputs ...string) bool {
		cell := row.Field(name)
		return cell != nil && IsDerived(*cell) && slices.ContainsFunc(inputs, func(in string) bool { return valueOf(old, in) != valueOf(row, in) })
	}
	total := valueOf(row, "line_total")
	if follows("quantity", "unit_price", "line_total") {
		quantity := divide(total, valueOf(row, "unit_price"))
		if strings.Contains(quantity, ".") { // extraction derives only whole quantities
			quantity = ""
		}
		row.Fields = withCell(row.Fields, "quantity", quantity)
	} else if follows("unit_price", "quantity", "line_total") {
		price := divide(total, valueOf(row, "quantity"))
		if others := row.Field("unit_price").Alternatives; len(others) > 0 { // the price is printed, and only its further decimals were derived
			if printed := others[len(others)-1].Value; price == "" || !isSameValue(parse(price).FloatString(decimalsOf(printed)), printed) {
				price = printed
			}
		}
		row.Fields = withCell(row.Fields, "unit_price", price)
	}
	if follows("category", "rate") {
		row.Fields = withCell(row.Fields, "category", "")
	}
	return row.Fields
}

// divide returns a / b without trailing zeros, or "" unless the quotient is positive.
func divide(a, b string) string {
	x, y := parse(a), parse(b)
	if x.Sign()*y.Sign() <= 0 {
		return ""
	}
	return strings.TrimSuffix(strings.TrimRight(new(big.Rat).Quo(x, y).FloatString(priceDecimals), "0"), ".")
}

// withCell returns a copy of row in which the named cell has the value v, or is removed if v is empty.
func withCell(row []doc.Field, name, v string) []doc.Field {
	row = slices.Clone(row)
	if v == "" {
		return slices.DeleteFunc(row, func(c doc.Field) bool { return c.Name == name })
	}
	if cell := validate.Cell(row, name); cell != nil && !isSameValue(cell.Value, v) {
		accept.RecordValue(cell, accept.Recalculated, v, 0)
	}
	return row
}

// updateTaxRates updates the rate that line items have taken from a tax table with a single rate.
func updateTaxRates(t doc.Type, before []doc.Field, r *doc.Result) {
	rates := Term{Field: nameWithRole(t, doc.RoleTaxBreakdown), Column: "rate"}
	items, now := r.Field(nameWithRole(t, doc.RoleLineItems)), slices.CompactFunc(rates.values(r), isSameValue)
	if items == nil || !rates.isUsable(r) || slices.Equal(now, slices.CompactFunc(rates.values(&doc.Result{Fields: before}), isSameValue)) {
		return
	}
	rate := ""
	if len(now) == 1 {
		rate = now[0]
	}
	items.Rows = slices.Clone(items.Rows)
	for i, row := range items.Rows {
		if cell := validate.Cell(row, "tax_rate"); cell != nil && IsDerived(*cell) {
			items.Rows[i] = withCell(row, "tax_rate", rate)
		}
	}
}

package review

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// This file checks quantity × unit price in corrected rows. The review screen applies the same rules while the
// reviewer types, in ui/static/js/review/rowcheck.js. Both are tested against testdata/rowchecks.json.

// Names of the checks that the e-invoice reader records on cells.
const (
	checkEInvoiceProduct = "quantity*price=line_total"
	checkEInvoiceTax     = "basis*rate=amount"
)

// rowChecks lists the checks of a cell that depend on other cells of its row.
var rowChecks = []string{validate.Product, validate.Sum, checkEInvoiceProduct, checkEInvoiceTax}

// lineFigures holds the arithmetic of one line item.
type lineFigures struct {
	expected  float64 // the line total that follows from the other cells
	total     float64 // the stated line total
	priceSlip float64 // the largest error in expected that a rounded unit price can cause
	taxRate   float64 // in per cent; 0 if the row has none
}

// readFigures returns the figures of a row. It returns false if the quantity, unit price or line total is missing.
func readFigures(row []doc.Field) (lineFigures, bool) {
	quantity, price, total := findCell(row, "quantity"), findCell(row, "unit_price"), findCell(row, "line_total")
	if quantity == nil || price == nil || total == nil {
		return lineFigures{}, false
	}
	number := func(name string) (n float64) {
		if cell := findCell(row, name); cell != nil {
			n, _ = strconv.ParseFloat(cell.Value, 64) // a cell that is not a number counts as zero
		}
		return n
	}
	units := number("quantity") / cmp.Or(number("price_quantity"), 1)
	_, decimals, _ := strings.Cut(price.Value, ".")
	return lineFigures{
		expected:  units*(number("unit_price")-number("unit_discount"))*(1-number("discount_percent")/100) - number("allowances") + number("charges"),
		total:     number("line_total"),
		priceSlip: math.Abs(units) * 0.5 / math.Pow10(max(2, len(decimals))),
		taxRate:   number("tax_rate"),
	}, true
}

// matches reports whether the expected amount times factor equals the line total, allowing for rounding.
func (f lineFigures) matches(factor float64) bool {
	return math.Abs(f.expected*factor-f.total) <= max(0.01, 0.005+f.priceSlip*math.Abs(factor))+1e-6
}

// maxImpliedDiscount is the largest discount, in per cent, that is assumed without a printed rate. From 50 % on, a
// wrong quantity is the likelier cause.
const maxImpliedDiscount = 49

// adjustmentTax is the result of impliedAdjustment if one of price and total includes tax and the other does not.
const adjustmentTax = -1

// impliedAdjustment returns what would explain a line total that differs from the expected amount: adjustmentTax, a
// discount in whole per cent, or 0 for neither.
func (f lineFigures) impliedAdjustment() int {
	if gross := 1 + f.taxRate/100; f.taxRate > 0 && (f.matches(gross) || f.matches(1/gross)) {
		return adjustmentTax
	}
	if percent := math.Round(100 - 100*f.total/f.expected); percent >= 1 && percent <= maxImpliedDiscount && f.matches(1-percent/100) {
		return int(percent)
	}
	return 0
}

// PriceFactor returns the ratio of a row's line total to quantity × unit price, if a check has confirmed that ratio.
// Extraction confirms it when the printed row states a discount, a tax or a price per 100 units, for which the table
// has no column. Otherwise PriceFactor returns 1.
func PriceFactor(row []doc.Field) float64 {
	f, ok := readFigures(row)
	if !ok || f.expected == 0 || f.matches(1) || !slices.Contains(findCell(row, "line_total").Checks, validate.Product) {
		return 1
	}
	return f.total / f.expected
}

// recordProducts records on each row's line total whether it follows from the row's other cells. factors holds each
// row's PriceFactor before the correction. A discount that no cell states is accepted if two rows have it. So is a
// difference by the tax rate, which is also accepted if no row adds up without it.
func recordProducts(rows [][]doc.Field, factors []float64) {
	plain, shared := 0, map[int]int{}
	for _, row := range rows {
		if f, ok := readFigures(row); ok && f.matches(1) {
			plain++
		} else if ok {
			shared[f.impliedAdjustment()]++
		}
	}
	for i, row := range rows {
		f, ok := readFigures(row)
		if !ok {
			continue
		}
		adjustment, total := f.impliedAdjustment(), findCell(row, "line_total")
		if f.matches(1) || f.matches(factors[i]) || adjustment != 0 && shared[adjustment] > 1 || adjustment == adjustmentTax && plain == 0 {
			accept.Check(total, validate.Product, true)
		} else {
			accept.Check(total, validate.Product, false)
		}
	}
}

// HasInconsistentRows reports whether table was corrected by a reviewer and failed a check of its sum or of a row.
func HasInconsistentRows(table doc.Field) bool {
	failsProduct := func(cell doc.Field) bool { return slices.Contains(cell.FailedChecks, validate.Product) }
	return table.Type == doc.Table && table.Source == doc.FromPerson && (slices.Contains(table.FailedChecks, validate.Sum) ||
		slices.ContainsFunc(table.Rows, func(row []doc.Field) bool { return slices.ContainsFunc(row, failsProduct) }))
}

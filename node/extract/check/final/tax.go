package final

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// checkTax requires the tax to fit the printed rates, or to deviate as on an approved invoice of the supplier.
func (v *invoice) checkTax() []Failure {
	tax, rates := v.field(taxField), v.printedRates()
	// A printed amount gets the question about its role instead; see isTaxConfirmed.
	if labelled := v.findLabelledTax(); labelled.Name != "" && !v.isPrintedInPlace(tax) && !v.awaitsReview(taxField) {
		return []Failure{{Field: taxField, Warning: doc.NewWarning(doc.WarnAmountUnconfirmed, tax.Value), cause: labelled}}
	}
	if tax.Name == "" || v.awaitsReview(taxField) || v.awaitsReview(netField) || len(rates) == 0 || v.taxFits(rates) {
		return nil
	}
	failure := newFailure(tax, doc.WarnTaxRateMismatch, tax.Value, formatRates(rates))
	failure.habit = v.taxHabit(rates)
	if v.isApproved(failure) {
		return nil
	}
	return []Failure{failure}
}

// findLabelledTax returns the tax that the totals label as zero, if the result has another tax and no line with such a
// label has an amount. Otherwise it returns a zero Field. Any other labelled amount that the result lacks is loose.
func (v *invoice) findLabelledTax() (zero doc.Field) {
	tax := v.field(taxField)
	if signed(tax.Value) == 0 || isExact(tax) {
		return doc.Field{}
	}
	rows, total := v.totalsBlock()
	for _, row := range rows {
		if !locale.Has("taxes", row.Text) || locale.Has("with or without", row.Text) {
			continue
		}
		for _, n := range v.numbersOn([]*layout.Row{row}) {
			switch {
			case n.isPercent || len(n.values) == 0 || !layout.InColumn(n.box, *total.Box):
			case n.values[0] != 0:
				return doc.Field{}
			default:
				zero = doc.Field{Name: taxField, Raw: value.Tidy(row.Text), Page: n.page, Box: &n.box}
			}
		}
	}
	return zero
}

// taxHabit describes how the tax deviates from rates. It returns "" if the tax may be misread: unless the printed
// amounts add up exactly, or if the tax includes a deduction.
func (v *invoice) taxHabit(rates []int64) string {
	c := v.calculation
	hasDeduction := slices.ContainsFunc(v.Totals, func(l doc.TotalLine) bool {
		return l.Role == doc.TotalTax && validate.ReducesAmount(signed(l.Amount), signed(c.Format(c.Net)))
	})
	isNetStated := v.isPrinted(v.field(netField)) || totals.IsSumOfParts(v.field(netField)) ||
		value.Abs(sum(v.column(itemsTable, itemSumField))) == v.amount(netField)
	if !totals.StatesExactTax(&v.Result, c) || !isNetStated || hasDeduction || v.amount(netField) == 0 {
		return ""
	}
	net, tax := float64(v.amount(netField)), float64(v.amount(taxField))
	excess, percent := tax-net*float64(sum(rates))/hundredPercent, 100*tax/net
	isOtherRate := math.Abs(net*math.Round(2*percent)/200-tax) <= cent/2
	switch {
	case math.Abs(excess) < unit && !isOtherRate:
		return "tax at " + formatRates(rates) + " is rounded"
	case excess < 0 && !isOtherRate:
		return "tax at " + formatRates(rates) + " is charged on a part of the net total"
	}
	return fmt.Sprintf("tax at %s is %.1f %% of the net total", formatRates(rates), percent)
}

// printedRates returns the rates that are printed for the tax. If the tax total itself is not printed, every percentage
// among the totals may be a rate.
func (v *invoice) printedRates() []int64 {
	tax := v.field(taxField)
	rows := v.rowsAt(tax)
	if !v.isPrintedInPlace(tax) {
		rows, _ = v.totalsBlock()
	}
	rates := percentagesOn(rows)
	for _, stated := range v.calculation.Rates {
		if rate := signed(stated); !slices.Contains(rates, rate) && v.isRatePrinted(rate) {
			rates = append(rates, rate)
		}
	}
	return rates
}

// isRatePrinted reports whether a rate is on the page, rather than calculated from the tax. In a table, it needs no per
// cent sign.
func (v *invoice) isRatePrinted(rate int64) bool {
	cells := slices.Concat(slices.Concat(v.field(taxesTable).Rows, v.field(itemsTable).Rows)...)
	return slices.Contains(percentagesOn(v.text.Rows), rate) || slices.ContainsFunc(cells, func(cell doc.Field) bool {
		return cell.Type == doc.Percent && signed(cell.Value) == rate && (isExact(cell) || v.isPrintedInPlace(cell))
	})
}

// taxFits reports whether the calculation, from which exports book, assigns all tax to printed rates. Taxes on the same
// base have the sum of their rates. A tax that is deducted from another counts only if the page prints the difference.
func (v *invoice) taxFits(rates []int64) bool {
	return !slices.ContainsFunc(v.calculation.Taxes, func(share totals.Tax) bool {
		if validate.ReducesAmount(share.Tax, v.calculation.Tax) && !v.isPrinted(v.field(taxField)) {
			return true
		}
		rate := signed(share.Rate)
		hasRate := share.Rate != "" && (isCombinedRate(rate, rates) || v.isRatePrinted(rate))
		return share.Tax != 0 && !hasRate
	})
}

// isCombinedRate reports whether rate is one of rates, or the sum of consecutive rates.
func isCombinedRate(rate int64, rates []int64) bool {
	for from := range rates {
		for to := from + 1; to <= len(rates); to++ {
			if sum(rates[from:to]) == rate {
				return true
			}
		}
	}
	return false
}

// isTaxOf reports whether tax is the tax at the given rate that is added to amount, or included in it.
func isTaxOf(tax, rate, amount int64) bool {
	rounding := float64(cent)
	if tax%unit == 0 {
		rounding = unit
	}
	return slices.ContainsFunc([]int64{hundredPercent, hundredPercent + rate}, func(whole int64) bool {
		return math.Abs(float64(value.Abs(amount))*float64(rate)/float64(whole)-float64(tax)) <= rounding
	})
}

func formatRates(rates []int64) string {
	texts := make([]string, len(rates))
	for i, rate := range rates {
		texts[i] = strconv.FormatFloat(float64(rate)/unit, 'f', -1, 64) + " %"
	}
	return strings.Join(slices.Compact(texts), ", ")
}

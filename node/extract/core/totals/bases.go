package totals

import (
	"math"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file finds the base of a tax that is printed only with its rate, and is not simply that rate of the net total.

const (
	// maxCoinShare is the largest part of a tax that rounding to more than ten cents may change. Neighbouring rates,
	// such as 20 and 21 %, differ by more.
	maxCoinShare = 0.02
	// centsPerSubset limits the search for the taxed items to one sum for every so many cents of the full tax. A wrong
	// tax then fits one of the sums with a probability of at most 1 in centsPerSubset.
	centsPerSubset = 100
	// maxSubsets bounds the time of that search.
	maxSubsets = 1 << 12
)

// item is a line item, a charge or a discount. rate is empty and quantity is 0 if the invoice does not state them.
type item struct {
	net, quantity int64
	rate          string
}

func sumItems(items []item) (sum int64) {
	for _, it := range items {
		sum += it.net
	}
	return sum
}

// items returns the parts of the net total, or nil unless they add up to it.
func (v invoice) items(net int64) (items []item) {
	for _, row := range v.field("line_items").Rows {
		if amount, _ := v.netAmount(cell(row, "line_total")); amount != 0 {
			quantity, _ := strconv.ParseInt(ShortestDecimal(cell(row, "quantity")), 10, 64) // 0 for a fraction
			items = append(items, item{amount, quantity, ShortestDecimal(cell(row, "tax_rate"))})
		}
	}
	for _, l := range v.Totals {
		isAdjustment := l.Role == doc.TotalCharge || l.Role == doc.TotalDiscount
		if amount, ok := v.parse(l.Amount); ok && isAdjustment && !l.Derived && sumItems(items) != net {
			items = append(items, item{net: amount})
		}
	}
	if sumItems(items) != net {
		return nil
	}
	return items
}

// StatesExactTax reports whether r states its tax and its total, and whether they add up without a difference that only
// Recto calls rounding. A misread tax would leave such a difference. c is the calculation of r.
func StatesExactTax(r *doc.Result, c Calculation) bool { return newInvoice(r).statesExactTax(c) }

func (v invoice) statesExactTax(c Calculation) bool {
	tax := v.field(FieldTax)
	printsRounding := slices.ContainsFunc(v.Totals, func(l doc.TotalLine) bool {
		return l.Role == doc.TotalRounding && !l.Derived && l.Amount == c.Format(c.Rounding)
	})
	return tax.Value != "" && (!IsDerived(tax) || IsSumOfParts(tax)) && !IsDerived(v.field(FieldGross)) &&
		v.facts.Gross != "" && c.TotalGap == 0 && (c.Rounding == 0 || printsRounding)
}

// isTaxApproved reports whether a reviewer has confirmed the tax as it was read, on this invoice or as a habit of its
// supplier.
func (v invoice) isTaxApproved() bool {
	isHabit := func(d doc.DismissedHold) bool {
		return d.Hold.Warning == doc.WarnTaxRateMismatch && d.Params["amount"] == v.value(FieldTax)
	}
	return !v.isEntered(FieldTax) && !v.isEntered(FieldNet) &&
		(accept.Has(v.field(FieldTax), accept.Reviewed) || slices.ContainsFunc(v.DismissedHolds, isHabit))
}

// ratedTaxes returns the stated taxes with their rates, or nil unless they add up to tax.
func (v invoice) ratedTaxes(tax int64) []Tax {
	isZero := func(t Tax) bool { return t.Tax == 0 }
	for i, stated := range [][]Tax{v.taxLines(), v.taxTable(), v.taxesOfItems()} {
		stated = slices.DeleteFunc(stated, isZero)
		if len(stated) == 1 && (i < 2 || len(v.statedRates()) == 0) {
			stated[0].Tax = tax
		}
		if _, sum := SumTaxes(stated); sum == tax {
			return stated
		}
	}
	return nil
}

// findBases returns the taxed shares of c, or nil unless the base of each stated tax is found.
func (v invoice) findBases(c Calculation) []Tax {
	if !v.statesExactTax(c) {
		return nil
	}
	taxes, items := v.ratedTaxes(c.Tax), v.items(c.Net)
	for i, t := range taxes {
		t.Net = c.Net
		if taxes[i].Net = v.findBase(t, items); taxes[i].Net == 0 {
			return nil
		}
	}
	taxed, _ := SumTaxes(taxes)
	isShared := len(taxes) == 2 && taxes[0].Net == taxes[1].Net
	switch {
	case isShared && 2*value.Abs(taxes[0].Net) <= value.Abs(c.Net): // one base, or two of the same size
		return nil
	case isShared || slices.ContainsFunc(taxes, func(t Tax) bool { return t.Net == c.Net }):
		return combineOverlapping(taxes, c.Net)
	case len(taxes) == 1 || taxed == c.Net || slices.ContainsFunc(items, item.hasRate):
		return taxes
	}
	return nil // the bases may overlap
}

func (it item) hasRate() bool { return it.rate != "" }

// findBase returns the part of t.Net, the sum of items, on which the tax t is charged, or 0.
func (v invoice) findBase(t Tax, items []item) int64 {
	if isPlausible := t.taxAtRate()*float64(t.Tax) > 0; !isPlausible {
		return 0
	}
	if slices.ContainsFunc(items, item.hasRate) { // the page states which items are taxed
		for _, rates := range [][]string{{t.Rate}, {t.Rate, ""}} {
			taxed := slices.DeleteFunc(slices.Clone(items), func(it item) bool { return !slices.Contains(rates, it.rate) })
			if t.Net = sumItems(taxed); v.isRounded(t, taxed) {
				return t.Net
			}
		}
		return 0
	}
	if base := v.findTaxedItems(t, items); base != 0 {
		return base
	}
	if v.isRounded(t, items) {
		return t.Net
	}
	return 0
}

// isRounded reports whether the tax of t follows from its rate by rounding. items may be nil, or else add up to t.Net.
func (v invoice) isRounded(t Tax, items []item) bool {
	return t.fitsRate(MaxRounding) &&
		(t.fitsRate(maxTaxError) || t.isRoundedToCoin() || t.isRoundedByLine(items) || v.isTaxApproved() && t.isClose())
}

// isClose reports whether the tax of t is too close to its rate to stem from another rate.
func (t Tax) isClose() bool { return t.fitsRate(maxCoinShare * math.Abs(float64(t.Tax))) }

// isRoundedToCoin reports whether the tax is rounded to the nearest 5, 10 or 50 cents, or either way to a whole unit.
func (t Tax) isRoundedToCoin() bool {
	isNearest := func(coin int64) bool { return t.Tax%coin == 0 && t.fitsRate(float64(coin)/2) }
	return isNearest(5) || isNearest(10) || t.isClose() && (isNearest(50) || t.Tax%100 == 0)
}

// isRoundedByLine reports whether the tax is exactly the sum of the rounded taxes of items, or of their single units.
func (t Tax) isRoundedByLine(items []item) bool {
	const hundredPercent = 100_000
	rate, _ := doc.Thousandths(t.Rate)
	for _, round := range []func(float64) float64{math.Round, math.RoundToEven, math.Trunc} {
		taxOn := func(net int64) int64 { return int64(round(float64(net) * float64(rate) / hundredPercent)) }
		var byLine, byUnit int64
		for _, it := range items {
			if it.quantity == 0 || it.net%it.quantity != 0 {
				it.quantity = 1
			}
			byLine, byUnit = byLine+taxOn(it.net), byUnit+it.quantity*taxOn(it.net/it.quantity)
		}
		if byLine == t.Tax || byUnit == t.Tax {
			return true
		}
	}
	return false
}

// findTaxedItems returns the only sum of some of items whose tax is that of t to the cent, or 0. t.Net is the sum of all
// items. With round prices, another rate on all items often gives the same tax, and only a reviewer can decide.
func (v invoice) findTaxedItems(t Tax, items []item) (base int64) {
	const halfCent = 0.5001
	otherRate := math.Round(2*t.percent()) / 2
	fitsOtherRate := otherRate >= minImpliedRate && math.Abs(float64(t.Net)*otherRate/100-float64(t.Tax)) <= halfCent
	limit := int(min(maxSubsets, math.Abs(t.taxAtRate())/centsPerSubset))
	if v.isTaxApproved() {
		limit, fitsOtherRate = maxSubsets, false
	}
	if fitsOtherRate || t.fitsRate(maxTaxError) {
		return 0
	}
	for _, sum := range partialSums(items, limit) {
		if (Tax{t.TaxClass, sum, t.Tax}).fitsRate(halfCent) && value.Abs(sum) < value.Abs(t.Net) {
			if base != 0 && base != sum {
				return 0
			}
			base = sum
		}
	}
	return base
}

// partialSums returns at most limit sums of some of items: those of all subsets, or else those of the usual subsets,
// which are one item, the first items, and the rest of either.
func partialSums(items []item, limit int) []int64 {
	const trivial = 2 // no item, and all items
	sums := []int64{0}
	for i := 0; i < len(items) && len(sums)-trivial <= limit; i++ {
		for _, sum := range sums {
			sums = append(sums, sum+items[i].net)
		}
		slices.Sort(sums)
		sums = slices.Compact(sums)
	}
	if len(sums)-trivial <= limit {
		return sums
	}
	sums = nil
	all, first := sumItems(items), int64(0)
	for _, it := range items {
		first += it.net
		sums = append(sums, it.net, all-it.net, first, all-first)
	}
	if len(sums) > limit {
		return nil
	}
	return sums
}

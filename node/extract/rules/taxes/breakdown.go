package taxes

import (
	"cmp"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Breakdown holds the printed net amounts and taxes that add up to a total: either one of each, or one per tax rate.
type Breakdown struct{ Nets, Taxes []page.Candidate }

// taxedAmount is a net amount and its tax. A zero-rated amount has no tax.
type taxedAmount struct {
	net, tax page.Candidate
	// exact is true if the tax follows exactly from its rate, or the sum of the two amounts is printed.
	exact bool
}

const (
	maxRowAmounts   = 12 // a row with more numbers is not part of a tax summary
	maxPairDistance = 4  // maximum number of rows between a net amount and its tax
	maxRates        = 6  // maximum number of tax rates on one document
	headingReach    = 60 // maximum number of rows between a table's tax heading and its totals row
	currencyUnit    = 100
)

// BreakDown finds the net amounts and taxes that add up to total, in hundredths, exactly or after rounding. It
// ignores labels and the number of decimals. Instead, each tax must agree with a printed tax rate. The result is
// false if the document has no such amounts.
func (r *Reader) BreakDown(total int64) (Breakdown, bool) {
	if total <= 0 || len(r.Lines()) == 0 {
		return Breakdown{}, false
	}
	var rounded Breakdown
	for _, parts := range slices.Concat(r.pairsNear(total), r.rateCombinations()) {
		var b Breakdown
		exact := true
		for _, p := range parts {
			if b.Nets, exact = append(b.Nets, p.net), exact && p.exact; p.tax.Value != "" {
				b.Taxes = append(b.Taxes, p.tax)
			}
		}
		switch sum := Sum(b.Nets) + Sum(b.Taxes); {
		case b.Taxes == nil:
		case sum == total:
			return b, true
		case rounded.Taxes == nil && (exact && r.page.IsRounding(sum, total) || slices.Contains(r.page.Roundings(sum), total)):
			rounded = b
		}
	}
	return rounded, rounded.Taxes != nil
}

// pairsNear returns the pairs of a net amount and its tax whose sum is within one currency unit of total, bottom
// first. Each element holds one pair.
func (r *Reader) pairsNear(total int64) (out [][]taxedAmount) {
	amounts := r.summaryAmounts()
	for row, on := range slices.Backward(amounts) {
		for _, tax := range on {
			if !IsPlausible(tax.Minor(), total-tax.Minor()+currencyUnit) {
				continue
			}
			rest := total - tax.Minor()
			for _, near := range amounts[max(0, row-maxPairDistance):min(len(amounts), row+maxPairDistance+1)] {
				for _, net := range near {
					if value.Abs(net.Minor()-rest) >= currencyUnit || net.Page != tax.Page {
						continue
					}
					if p, ok := r.matchPair(net, tax); ok {
						out = append(out, []taxedAmount{p})
					}
				}
			}
		}
	}
	return out
}

// matchPair reports whether tax is the tax on net. Either it agrees with a printed rate, or the two amounts and
// their sum form the totals row of a table with several rates.
func (r *Reader) matchPair(net, tax page.Candidate) (taxedAmount, bool) {
	sum, rates := net.Minor()+tax.Minor(), r.printedRates()
	p := taxedAmount{net: net, tax: tax, exact: len(r.page.Places(doc.Money, r.page.FormatAmount(sum))) > 0}
	if net.Row != tax.Row && !r.HasKeywordFor(tax) && len(r.page.CandidatesOnRow(tax.Row, doc.Percent)) == 0 {
		return p, false
	}
	for _, rate := range slices.Concat(rates, r.ratesOnRow(r.page.Layout.Rows[tax.Row], net, tax)) {
		if fits, exact := fitsRate(rate, net.Minor(), tax.Minor()); fits {
			p.exact = p.exact || exact
			return p, true
		}
	}
	mixed := len(rates) > 1 && tax.Minor()*Whole > net.Minor()*rates[0] && tax.Minor()*Whole < net.Minor()*rates[len(rates)-1]
	return p, mixed && net.Row == tax.Row && r.HasKeywordNear(tax.Row, headingReach) &&
		slices.ContainsFunc(r.summaryAmounts()[tax.Row], func(c page.Candidate) bool { return c.Minor() == sum })
}

// fitsRate reports whether tax is the tax on net at rate. exact is true if it is correct to the cent, or is
// rounded to a whole currency unit. Otherwise the tax may be a sum of rounded line taxes or be calculated with a
// rounded coefficient. Amounts are in hundredths, and rate is in hundredths of a percent.
func fitsRate(rate, net, tax int64) (fits, exact bool) {
	const coefficientError, leastWholeTax = 2000, 20 * currencyUnit // one part in 2,000
	if rate <= 0 || net < leastBasis {
		return false, false
	}
	deviation, exact := taxFits(rate, net, tax)
	whole := tax%currencyUnit == 0 && tax >= leastWholeTax && deviation < currencyUnit*Whole
	return exact || whole || deviation/Whole <= tax/coefficientError, exact || whole
}

// rateCombinations returns every combination of the document's per-rate totals, largest combination first. The
// total of a rate is the row with the largest net amount at that rate, because the other rows are line items. The
// result is cached.
func (r *Reader) rateCombinations() [][]taxedAmount {
	if r.combinations != nil {
		return r.combinations
	}
	byRate := map[int64]taxedAmount{}
	for row, on := range r.summaryAmounts() {
		if len(on) == 0 || !r.HasKeywordNear(row, headingReach) {
			continue
		}
		for rate, p := range r.taxedAmountsOn(r.page.Layout.Rows[row], on) {
			if p.net.Minor() >= byRate[rate].net.Minor() {
				byRate[rate] = p
			}
		}
	}
	rates := slices.SortedFunc(maps.Keys(byRate), func(a, b int64) int {
		return cmp.Or(cmp.Compare(byRate[b].net.Minor(), byRate[a].net.Minor()), cmp.Compare(b, a))
	})
	r.combinations = [][]taxedAmount{nil}
	for _, rate := range rates[:min(len(rates), maxRates)] {
		for _, set := range r.combinations {
			r.combinations = append(r.combinations, append(slices.Clip(set), byRate[rate]))
		}
	}
	slices.Reverse(r.combinations)
	return r.combinations
}

// IsRateRow reports whether the row with the given index holds a tax rate, a net amount and the tax on that amount.
func (r *Reader) IsRateRow(row int) bool {
	found := r.taxedAmountsOn(r.page.Layout.Rows[row], r.summaryAmounts()[row])
	delete(found, 0)
	return len(found) > 0 && r.HasKeywordNear(row, Reach)
}

// taxedAmountsOn returns, by rate, the net amounts among on whose rate and tax are printed on the same row rw.
func (r *Reader) taxedAmountsOn(rw *layout.Row, on []page.Candidate) map[int64]taxedAmount {
	out := map[int64]taxedAmount{}
	if rates := r.page.CandidatesOnRow(rw.Index, doc.Percent); len(on) > 0 && len(rates) == 1 && value.Hundredths(rates[0].Value) == 0 {
		out[0] = taxedAmount{net: on[0], exact: true}
	}
	for _, net := range on {
		for _, tax := range on {
			if !IsPlausible(tax.Minor(), net.Minor()) {
				continue
			}
			for _, rate := range r.ratesOnRow(rw, net, tax) {
				if fits, exact := fitsRate(rate, net.Minor(), tax.Minor()); fits && !out[rate].exact {
					out[rate] = taxedAmount{net, tax, exact}
				}
			}
		}
	}
	return out
}

// ratesOnRow returns the numbers on rw that may be the tax rate of the given amounts, in hundredths of a percent.
// Numbers without a percent sign count only below a tax keyword.
func (r *Reader) ratesOnRow(rw *layout.Row, amounts ...page.Candidate) (out []int64) {
	rates := r.page.CandidatesOnRow(rw.Index, doc.Percent)
	if len(rates) == 0 && r.HasKeywordNear(rw.Index, Reach) {
		rates = r.BareRates(rw)
	}
	for _, p := range rates {
		if !exceedsMaxRate(p) && !slices.ContainsFunc(amounts, func(a page.Candidate) bool { return a.Row == p.Row && a.At.Overlaps(p.At) }) {
			out = append(out, value.Hundredths(p.Value))
		}
	}
	return out
}

// printedRates returns the distinct percentages that may be tax rates, in hundredths of a percent and in
// ascending order. The result is cached.
func (r *Reader) printedRates() []int64 {
	if r.rates == nil {
		r.rates = []int64{}
		for _, c := range r.page.Candidates {
			if c.Type == doc.Percent && !exceedsMaxRate(c) && !r.hasOtherRate(r.page.Layout.Rows[c.Row]) {
				r.rates = append(r.rates, value.Hundredths(c.Value))
			}
		}
		slices.Sort(r.rates)
		r.rates = slices.Compact(r.rates)
	}
	return r.rates
}

// summaryAmounts returns, by row, the positive amounts that may be a net amount, a tax or their sum. The result is
// cached.
func (r *Reader) summaryAmounts() [][]page.Candidate {
	if r.amounts == nil {
		r.amounts = make([][]page.Candidate, len(r.page.Layout.Rows))
		for i, rw := range r.page.Layout.Rows {
			rates := r.page.CandidatesOnRow(i, doc.Percent)
			on := slices.DeleteFunc(r.page.CandidatesOnRow(i, doc.Money), func(c page.Candidate) bool { return c.Minor() <= 0 || page.OverlapsAny(c.At, rates) })
			if len(on) > 0 && len(on) <= maxRowAmounts && !r.hasOtherRate(rw) {
				r.amounts[i] = r.withoutUnitPrices(rw, on)
			}
		}
	}
	return r.amounts
}

// hasOtherRate reports whether a rate on rw is that of a discount, surcharge, tip or early payment.
func (r *Reader) hasOtherRate(rw *layout.Row) bool {
	return r.isOtherCharge(rw) || locale.Has("cash discounts", rw.Text)
}

// Package taxes finds the rates, bases and amounts of taxes in a document. Its results are consistent: rate times
// basis equals the amount, within rounding.
package taxes

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Reader finds the taxes of one document. It caches its results and is not safe for concurrent use.
type Reader struct {
	page *page.Page

	lines []Line // cached result of Lines
	taxes []Row  // cached result of Find
	// searched is true once Find has run.
	searched bool

	byBasis, byAmount map[string][]Row // the rows found so far, by basis and by amount

	rates        []int64            // cached result of printedRates
	amounts      [][]page.Candidate // cached result of summaryAmounts
	combinations [][]taxedAmount    // cached result of rateCombinations
}

// New returns a Reader for p.
func New(p *page.Page) *Reader { return &Reader{page: p} }

// Row is one row of an invoice's tax table, such as "19 % of 100.00: 19.00". Basis is the taxable net amount, and
// Amount is the tax on it. A row is recognised by its arithmetic: Rate times Basis equals Amount.
type Row struct {
	Rate, Basis, Amount page.Candidate

	nearKeyword bool   // a tax keyword is on or near the row
	half        string // the tax's name, such as CGST, if it is levied in two halves with the same rate and basis
	secondHalf  bool   // the row is the second of the two halves, so its basis is not counted again
}

// halfTax matches the name of a tax that is levied together with another at the same rate on the same basis.
var halfTax = locale.NewPattern(`(?i){half taxes}`)

// rate returns the tax rate in hundredths of a percent.
func (t Row) rate() int64 { return value.Hundredths(t.Rate.Value) }

// Totals adds up the rows of a tax table. net is the sum of the taxable amounts, and tax is the sum of the taxes.
// Both are in hundredths.
func Totals(rows []Row) (net, tax int64) {
	for _, t := range rows {
		if tax += t.Amount.Minor(); !t.secondHalf {
			net += t.Basis.Minor()
		}
	}
	return net, tax
}

// Amounts returns the tax amount of each row.
func Amounts(rows []Row) (out []page.Candidate) {
	for _, t := range rows {
		out = append(out, t.Amount)
	}
	return out
}

// Rates are in hundredths of a percent.
const (
	// Whole is a rate of 100%.
	Whole = 100 * 100
	// MaxRate is the highest plausible tax rate.
	MaxRate = 30 * 100
)

func exceedsMaxRate(rate page.Candidate) bool { return value.Hundredths(rate.Value) > MaxRate }

// IsPlausible reports whether tax is small enough to be the tax on the amount net. It must not exceed the tax at the
// highest plausible rate, MaxRate. Both amounts are in hundredths, and their signs are ignored.
func IsPlausible(tax, net int64) bool { return Whole*value.Abs(tax) <= MaxRate*value.Abs(net) }

// IsIncludedInGross reports whether the gross amount total includes exactly tax at the given rate, allowing for rounding. For
// example, 11.90 includes 1.90 at 19%. Amounts are in hundredths, and rate is in hundredths of a percent.
func IsIncludedInGross(total, tax, rate int64) bool {
	return value.Abs(total*rate-tax*(Whole+rate)) <= Whole+rate
}

// RateIn parses text as a tax rate, with or without a percent sign. It returns false unless the rate is between 0
// and MaxRate.
func RateIn(text string, h value.Hints) (string, bool) {
	v, ok := value.CanonicalPercent(strings.Trim(text, "()[]"), h)
	return v, ok && value.Hundredths(v) >= 0 && value.Hundredths(v) <= MaxRate
}

// Reach is the maximum number of rows between a tax keyword and its amounts.
const Reach = 8

// Find returns the rows of the document's tax breakdown, each with a rate, a taxable amount and a tax. It
// recognises them by arithmetic, so any layout works. The taxable amount may be on the same row or nearby. If
// several rows match, it keeps those that add up to a total printed in the document. The result is cached.
func (r *Reader) Find() []Row {
	if r.searched {
		return r.taxes
	}
	r.searched, r.byBasis, r.byAmount = true, map[string][]Row{}, map[string][]Row{}
	var near []Row
	for _, rw := range r.page.Layout.Rows {
		amounts := r.page.CandidatesOnRow(rw.Index, doc.Money)
		if len(amounts) == 0 || r.isOtherCharge(rw) {
			continue
		}
		r.addRows(r.taxesUnder(rw)...)
		next := r.page.Layout.Below(rw, 1)
		nearKeyword := r.HasKeywordNear(rw.Index, Reach) || len(next) > 0 && r.HasKeywordNear(next[0].Index, 0)
		rates := r.page.CandidatesOnRow(rw.Index, doc.Percent)
		possible := r.withoutUnitPrices(rw, amounts)
		found := matchTaxesOnRow(rates, amounts, possible, nearKeyword)
		if found == nil && nearKeyword { // a percentage may be printed beside the table
			found = matchTaxesOnRow(r.BareRates(rw), amounts, possible, nearKeyword)
		}
		if found == nil && nearKeyword && len(rates) == 0 { // a small amount can also look like a rate
			rates = r.ratesInColumnHeadings(rw, amounts)
			found = matchTaxesOnRow(rates, amounts, possible, nearKeyword)
		}
		r.addRows(found...)
		r.addRows(r.findSecondHalves(found)...)
		if len(r.taxes) > 0 || len(rates) != 1 || value.Hundredths(rates[0].Value) == 0 || !strings.Contains(rates[0].Raw, "%") ||
			exceedsMaxRate(rates[0]) && !r.HasKeywordNear(rw.Index, 0) { // a row that names the tax may have a higher rate
			continue
		}
		for basis := range slices.Chunk(r.page.AmountsAround(rw, Reach), 1) { // the first basis that fits
			if t, ok := matchRateBasisAmount(rates, basis, possible); ok {
				t.nearKeyword = nearKeyword
				near = append(near, t)
				break
			}
		}
	}
	if len(r.taxes) == 0 {
		r.addRows(near...)
	}
	r.taxes = r.selectConfirmedRows(r.taxes)
	return r.taxes
}

// matchTaxesOnRow finds the taxes printed on one text row, given its rates, its amounts as bases, and those of its
// amounts that may be taxes. The rate times the basis equals the tax. A row may hold several taxes.
// nearKeyword states whether a word such as "VAT" is on or near the row, and is copied into each result.
func matchTaxesOnRow(rates, bases, amounts []page.Candidate, nearKeyword bool) (out []Row) {
	rates = slices.DeleteFunc(slices.Clone(rates), exceedsMaxRate)
	for {
		t, ok := matchRateBasisAmount(rates, bases, amounts)
		if !ok {
			return out
		}
		t.nearKeyword = nearKeyword
		out = append(out, t)
		rates = slices.DeleteFunc(rates, func(c page.Candidate) bool { return c.At == t.Rate.At || !strings.Contains(c.Raw, "%") })
		isUsed := func(c page.Candidate) bool { return c.At == t.Basis.At || c.At == t.Amount.At }
		bases, amounts = slices.DeleteFunc(slices.Clone(bases), isUsed), slices.DeleteFunc(slices.Clone(amounts), isUsed)
	}
}

// findSecondHalves handles taxes that are levied in two equal halves, such as India's CGST and SGST. rows holds
// the first halves, and the result holds the second halves. A second half repeats the rate and the tax, but not
// the taxable amount. It is either on the same row, under headings that name both halves, or on a lower row that
// names it.
func (r *Reader) findSecondHalves(rows []Row) (out []Row) {
	for _, t := range rows {
		own := r.page.Layout.Rows[t.Rate.Row]
		headed := slices.ContainsFunc(r.linesUpTo(own), func(l Line) bool { return len(halfTax.FindAllStringIndex(l.Text, 2)) == 2 })
		if !headed && halfTaxName(own) == "" {
			continue
		}
		for _, rw := range append([]*layout.Row{own}, r.page.Layout.Below(own, Reach)...) {
			rate, amount := r.findRepeat(t.Rate, rw), r.findRepeat(t.Amount, rw)
			if rate != nil && amount != nil && (rw == own && headed || halfTaxName(own) != "" && halfTaxName(rw) != "" && halfTaxName(rw) != halfTaxName(own)) {
				out = append(out, Row{Rate: *rate, Basis: t.Basis, Amount: *amount, nearKeyword: t.nearKeyword, secondHalf: true})
				break
			}
		}
	}
	return out
}

// findRepeat returns another occurrence of c's value on rw, or nil.
func (r *Reader) findRepeat(c page.Candidate, rw *layout.Row) *page.Candidate {
	for _, o := range r.page.CandidatesOnRow(rw.Index, c.Type) {
		if o.Value == c.Value && o.Box != c.Box {
			return &o
		}
	}
	return nil
}

// halfTaxName returns the name of the first half-tax mentioned on row rw, in upper case, or "" if there is none. A
// half-tax is one of the two equal parts in which a tax is levied, such as India's CGST and SGST.
func halfTaxName(rw *layout.Row) string { return strings.ToUpper(halfTax.FindString(rw.Text)) }

// mostTaxRows is the maximum number of rows searched for a subset that matches a total.
const mostTaxRows = 10

// selectConfirmedRows filters possible tax table rows by checking them against the document's totals. It keeps the
// largest subset whose net amounts and taxes add up to a labelled total. Rows with a word such as "VAT" are
// preferred. If no subset adds up, it keeps all rows that are near such a word.
func (r *Reader) selectConfirmedRows(rows []Row) []Row {
	if len(rows) == 0 || len(rows) > mostTaxRows {
		return rows
	}
	totals := r.page.LabelledAmounts()
	best, bestScore := slices.DeleteFunc(slices.Clone(rows), func(t Row) bool { return !t.nearKeyword }), -1
	for _, set := range Subsets(rows) {
		score := 2 * len(set)
		for i, t := range set {
			if t.Amount.Minor() != 0 && !t.secondHalf && slices.ContainsFunc(set[:i], func(o Row) bool { return o.Rate.Value == t.Rate.Value }) {
				score -= 3 // a tax table lists each rate once; line items repeat rates
			}
			if r.HasKeywordNear(t.Rate.Row, 0) {
				score++
			}
		}
		if net, tax := Totals(set); score > bestScore && slices.ContainsFunc(r.page.Roundings(net+tax), func(n int64) bool { return totals[n] }) {
			best, bestScore = set, score
		}
	}
	return best
}

// Subsets returns all non-empty subsets of rows, which must be few. The full set is last.
func Subsets(rows []Row) [][]Row {
	sets := [][]Row{nil}
	for _, t := range rows {
		for _, set := range sets {
			sets = append(sets, append(slices.Clip(set), t))
		}
	}
	return sets[1:]
}

// addRows records the tax rows that are not duplicates of rows already found.
func (r *Reader) addRows(rows ...Row) {
	for _, t := range rows {
		t.half = halfTaxName(r.page.Layout.Rows[t.Rate.Row])
		otherHalf := func(o Row) bool {
			return o.Basis.Value == t.Basis.Value && (t.secondHalf && !o.secondHalf || o.half != "" && t.half != "" && o.half != t.half)
		}
		like := slices.Concat(r.byBasis[t.Basis.Value], r.byAmount[t.Amount.Value])
		t.secondHalf = slices.ContainsFunc(like, otherHalf)
		if slices.ContainsFunc(like, func(o Row) bool { return !otherHalf(o) && o.Rate.Value == t.Rate.Value }) {
			continue
		}
		r.taxes, r.byBasis[t.Basis.Value] = append(r.taxes, t), append(r.byBasis[t.Basis.Value], t)
		if !value.IsZeroAmount(t.Amount.Value) { // zero fits any basis
			r.byAmount[t.Amount.Value] = append(r.byAmount[t.Amount.Value], t)
		}
	}
}

// BareRates returns the small numbers on a row that may be tax rates, with or without a percent sign.
func (r *Reader) BareRates(rw *layout.Row) (out []page.Candidate) {
	for i, t := range rw.Tokens {
		if v, ok := RateIn(t.Text, r.page.Hints); ok && len(v) <= len("19.25") {
			out = append(out, page.CandidateAt(rw, doc.Percent, rw.Starts[i], rw.Starts[i]+len(t.Text), v))
		}
	}
	return out
}

// matchRateBasisAmount looks for a tax rate, a taxable amount and a tax that agree: rate times taxable amount
// equals tax. rates, bases and amounts hold the candidates for the three. It uses the first rate that fits, with
// the pair of amounts that has the smallest rounding error. ok is false if no rate fits.
func matchRateBasisAmount(rates, bases, amounts []page.Candidate) (best Row, ok bool) {
	same := func(a, b page.Candidate) bool { return a.Row == b.Row && a.At == b.At }
	bases, amounts = WithCents(bases), WithCents(amounts)
	for _, p := range rates {
		rate, minDeviation := thousandths(p), int64(math.MaxInt64)
		for _, b := range bases {
			for _, a := range amounts {
				if deviation, fits := taxFitsFine(rate, b.Minor(), a.Minor()); fits && deviation < minDeviation && !same(a, b) && !same(a, p) && !same(b, p) {
					best, minDeviation, ok = Row{Rate: p, Basis: b, Amount: a}, deviation, true
				}
			}
		}
		if ok {
			break
		}
	}
	return best, ok
}

// leastBasis is the smallest credible tax basis, in hundredths. Below it, any cent fits some rate.
const leastBasis = 50

// taxFits reports whether amount is the tax on basis at rate, within one and a half cents. Amounts are in
// hundredths and rate is in hundredths of a percent. deviation is the error, in ten-thousandths of a cent.
func taxFits(rate, basis, amount int64) (deviation int64, ok bool) {
	deviation, ok = taxFitsFine(10*rate, basis, amount)
	return deviation / 10, ok
}

// thousandths returns a printed rate in thousandths of a percent, as Quebec's 9.975 % needs.
func thousandths(rate page.Candidate) int64 {
	percent, _ := strconv.ParseFloat(rate.Value, 64)
	return int64(math.Round(1000 * percent))
}

// IsTaxOn reports whether amount is the tax on basis at the printed rate. Both amounts are in hundredths.
func IsTaxOn(rate page.Candidate, basis, amount int64) bool {
	_, fits := taxFitsFine(thousandths(rate), basis, amount)
	return fits
}

// taxFitsFine is like taxFits, with rate and deviation in units that are ten times smaller.
func taxFitsFine(rate, basis, amount int64) (deviation int64, ok bool) {
	if basis < 0 && amount <= 0 { // a credit note
		basis, amount = -basis, -amount
	}
	if rate < 0 || basis <= 0 || amount < 0 || (rate > 0) != (amount > 0) || rate > 0 && basis < leastBasis {
		return 0, false
	}
	deviation = value.Abs(basis*rate - amount*10*Whole)
	return deviation, 2*deviation <= 30*Whole
}

// taxesUnder finds taxes that are printed on two rows, such as "VAT 9% of 200.00" with 18.00 below it. rw is the
// upper row, which holds the rate and the taxable amount.
func (r *Reader) taxesUnder(rw *layout.Row) (out []Row) {
	for _, p := range r.page.CandidatesOnRow(rw.Index, doc.Percent) {
		cell := rw.CellOf(p.At.From)
		box := rw.BoxOf(cell)
		bases := slices.DeleteFunc(r.page.CandidatesOnRow(rw.Index, doc.Money), func(b page.Candidate) bool { return b.At.From < p.At.To || b.At.To > cell.To })
		for _, under := range r.page.Layout.Below(rw, 2) {
			amounts := slices.DeleteFunc(r.page.CandidatesOnRow(under.Index, doc.Money), func(a page.Candidate) bool { return !layout.InColumn(a.Box, box) })
			if t, ok := matchRateBasisAmount([]page.Candidate{p}, bases, amounts); ok && HasKeyword(rw.TextOf(cell)) {
				t.nearKeyword = true
				out = append(out, t)
			}
		}
	}
	return out
}

// ratesInColumnHeadings finds a tax rate in a column heading above row rw, such as "VAT 25 %" above 1,840.00.
// amounts holds the amounts on rw; the heading must be above one of them. The heading may be left-aligned and the
// amount right-aligned. The result has one element, or is nil if there is no such heading.
func (r *Reader) ratesInColumnHeadings(rw *layout.Row, amounts []page.Candidate) []page.Candidate {
	for i := rw.Index - 1; i >= 0 && i >= rw.Index-6 && r.page.Layout.Rows[i].Page == rw.Page; i-- {
		for _, p := range r.page.CandidatesOnRow(i, doc.Percent) {
			heads := r.page.Layout.Rows[i]
			right := p.Box[2]
			if next := heads.Tokens[p.At.From].Cell + 1; next < len(heads.Cells) {
				right = heads.BoxOf(heads.Cells[next])[0]
			}
			over := func(a page.Candidate) bool { return a.Box[0] < right && p.Box[0] < a.Box[2] }
			if r.HasKeywordNear(i, 0) && slices.ContainsFunc(amounts, over) {
				return []page.Candidate{p}
			}
		}
	}
	return nil
}

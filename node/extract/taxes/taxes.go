// Package taxes finds the rates, bases and amounts of taxes in a document. Its results are consistent: rate times
// basis equals the amount, within rounding.
package taxes

import (
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Reader finds the taxes of one document. It caches its results and is not safe for concurrent use.
type Reader struct {
	page *page.Page

	lines    []Line // see Lines
	taxes    []Row  // see Find
	searched bool

	byBasis, byAmount map[string][]Row // the rows found so far, by basis and by amount
}

// New returns a Reader for p.
func New(p *page.Page) *Reader { return &Reader{page: p} }

// Row is a row of a tax table, recognised by its arithmetic: rate times basis equals the amount.
type Row struct {
	Rate, Basis, Amount page.Candidate

	nearKeyword bool   // a tax keyword is on or near the row
	half        string // the tax's name, if it is one of two halves with the same rate and basis
	secondHalf  bool   // second half; the basis is counted with the first
}

// halfTax matches the name of a tax that is levied together with another at the same rate on the same basis.
var halfTax = locale.NewPattern(`(?i){half taxes}`)

// rate returns the tax rate in hundredths of a percent.
func (t Row) rate() int64 { return value.Hundredths(t.Rate.Value) }

// Totals returns the sum of the bases and the sum of the tax amounts of rows, in hundredths.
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

// Possible reports whether tax is at most the highest plausible tax rate (MaxRate) of basis, ignoring signs. Both
// are in hundredths.
func Possible(tax, basis int64) bool { return Whole*value.Abs(tax) <= MaxRate*value.Abs(basis) }

// Within reports whether tax is the tax that the gross amount total includes at the given rate, within rounding.
// Amounts are in hundredths, and rate is in hundredths of a percent.
func Within(total, tax, rate int64) bool {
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

// Find returns the rows of tax tables in any layout: rows on which a rate, a basis and an amount agree, and rows
// with a rate and an amount whose basis is nearby. Of several rows it keeps those whose sum is printed in the
// document. The result is cached.
func (r *Reader) Find() []Row {
	if r.searched {
		return r.taxes
	}
	r.searched, r.byBasis, r.byAmount = true, map[string][]Row{}, map[string][]Row{}
	var near []Row
	for _, rw := range r.page.Layout.Rows {
		amounts := r.page.OnRow(rw.Index, doc.Money)
		if len(amounts) == 0 || Adjusts(rw.Text) || Served(rw.Text) {
			continue
		}
		r.addRows(r.taxesUnder(rw)...)
		next := r.page.Layout.Below(rw, 1)
		nearKeyword := r.Near(rw.Index, Reach) || len(next) > 0 && r.Near(next[0].Index, 0)
		rates := r.page.OnRow(rw.Index, doc.Percent)
		found := matchTaxesOnRow(rates, amounts, nearKeyword)
		if found == nil && nearKeyword { // a percentage may be printed beside the table
			found = matchTaxesOnRow(r.BareRates(rw), amounts, nearKeyword)
		}
		if found == nil && nearKeyword && len(rates) == 0 { // a small amount can also look like a rate
			rates = r.ratesInColumnHeadings(rw, amounts)
			found = matchTaxesOnRow(rates, amounts, nearKeyword)
		}
		r.addRows(found...)
		r.addRows(r.findSecondHalves(found)...)
		if len(r.taxes) > 0 || len(rates) != 1 || value.Hundredths(rates[0].Value) == 0 || !strings.Contains(rates[0].Raw, "%") ||
			exceedsMaxRate(rates[0]) && !r.Near(rw.Index, 0) { // a row that names the tax may have a higher rate
			continue
		}
		for basis := range slices.Chunk(r.page.AmountsAround(rw, Reach), 1) { // the first basis that fits
			if t, ok := matchRateBasisAmount(rates, basis, amounts); ok {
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

// matchTaxesOnRow returns the taxes whose rate, basis and amount are all on one row and agree arithmetically. A
// row may hold several rates. nearKeyword records in each result whether a tax keyword is on or near the row.
func matchTaxesOnRow(rates, amounts []page.Candidate, nearKeyword bool) (out []Row) {
	rates = slices.DeleteFunc(slices.Clone(rates), exceedsMaxRate)
	for {
		t, ok := matchRateBasisAmount(rates, amounts, amounts)
		if !ok {
			return out
		}
		t.nearKeyword = nearKeyword
		out = append(out, t)
		rates = slices.DeleteFunc(rates, func(c page.Candidate) bool { return c.At == t.Rate.At || !strings.Contains(c.Raw, "%") })
		amounts = slices.DeleteFunc(slices.Clone(amounts), func(c page.Candidate) bool { return c.At == t.Basis.At || c.At == t.Amount.At })
	}
}

// findSecondHalves returns the second halves of the split taxes in rows, such as SGST after CGST, which do not
// repeat their basis. The rate and amount appear again on the same row, under headings that name both halves, or
// on a lower row that names the other half.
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
	for _, o := range r.page.OnRow(rw.Index, c.Type) {
		if o.Value == c.Value && o.Box != c.Box {
			return &o
		}
	}
	return nil
}

// halfTaxName returns, in upper case, the first name on rw of a tax that is levied in two halves, such as CGST or
// SGST, or "".
func halfTaxName(rw *layout.Row) string { return strings.ToUpper(halfTax.FindString(rw.Text)) }

// mostTaxRows is the maximum number of rows searched for a subset that matches a total.
const mostTaxRows = 10

// selectConfirmedRows returns the largest subset of rows whose bases and taxes add up to a labelled total in the
// document, preferring rows with a tax keyword. If no subset does, it returns all rows near a tax keyword.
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
			if r.Near(t.Rate.Row, 0) {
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
		if t.Amount.Value != "0.00" { // zero fits any basis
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

// matchRateBasisAmount returns the tax row for the first of rates at which one of bases yields one of amounts,
// choosing the pair with the smallest rounding error. ok is false if no rate fits.
func matchRateBasisAmount(rates, bases, amounts []page.Candidate) (best Row, ok bool) {
	same := func(a, b page.Candidate) bool { return a.Row == b.Row && a.At == b.At }
	bases, amounts = WithCents(bases), WithCents(amounts)
	for _, p := range rates {
		rate, minDeviation := value.Hundredths(p.Value), int64(math.MaxInt64)
		for _, b := range bases {
			for _, a := range amounts {
				if deviation, fits := taxFits(rate, b.Minor(), a.Minor()); fits && deviation < minDeviation && !same(a, b) && !same(a, p) && !same(b, p) {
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
	if basis < 0 && amount <= 0 { // a credit note
		basis, amount = -basis, -amount
	}
	if rate < 0 || basis <= 0 || amount < 0 || (rate > 0) != (amount > 0) || rate > 0 && basis < leastBasis {
		return 0, false
	}
	deviation = value.Abs(basis*rate - amount*Whole)
	return deviation, 2*deviation <= 3*Whole
}

// taxesUnder returns the taxes whose rate and basis are on rw and whose amount is below: "VAT 9% of 200.00" above
// 18.00.
func (r *Reader) taxesUnder(rw *layout.Row) (out []Row) {
	for _, p := range r.page.OnRow(rw.Index, doc.Percent) {
		cell := rw.CellOf(p.At.From)
		box := rw.BoxOf(cell)
		bases := slices.DeleteFunc(r.page.OnRow(rw.Index, doc.Money), func(b page.Candidate) bool { return b.At.From < p.At.To || b.At.To > cell.To })
		for _, under := range r.page.Layout.Below(rw, 2) {
			amounts := slices.DeleteFunc(r.page.OnRow(under.Index, doc.Money), func(a page.Candidate) bool { return !layout.InColumn(a.Box, box) })
			if t, ok := matchRateBasisAmount([]page.Candidate{p}, bases, amounts); ok && Named(rw.TextOf(cell)) {
				t.nearKeyword = true
				out = append(out, t)
			}
		}
	}
	return out
}

// ratesInColumnHeadings returns the rate in the column heading above one of amounts: "VAT 25 %" above 1,840.00.
// The heading may be left-aligned and the amount right-aligned.
func (r *Reader) ratesInColumnHeadings(rw *layout.Row, amounts []page.Candidate) []page.Candidate {
	for i := rw.Index - 1; i >= 0 && i >= rw.Index-6 && r.page.Layout.Rows[i].Page == rw.Page; i-- {
		for _, p := range r.page.OnRow(i, doc.Percent) {
			heads := r.page.Layout.Rows[i]
			right := p.Box[2]
			if next := heads.Tokens[p.At.From].Cell + 1; next < len(heads.Cells) {
				right = heads.BoxOf(heads.Cells[next])[0]
			}
			over := func(a page.Candidate) bool { return a.Box[0] < right && p.Box[0] < a.Box[2] }
			if r.Near(i, 0) && slices.ContainsFunc(amounts, over) {
				return []page.Candidate{p}
			}
		}
	}
	return nil
}

// Package taxes finds the rates, bases and amounts of taxes on a page. What it reports adds up:
// rate times basis is the amount, within what rounding does.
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

// Reader reads taxes off one page. What it has worked out it keeps; it is not safe for concurrent use.
type Reader struct {
	page *page.Page

	lines []Line // see Lines
	taxes []Row  // see Find
	known bool

	byBasis, byAmount map[string][]Row // the taxes that Find has come upon
}

// New makes the reader of a page.
func New(p *page.Page) *Reader { return &Reader{page: p} }

// Row is a line of a tax table, recognised by its arithmetic: the rate of the
// basis is the amount.
type Row struct {
	Rate, Basis, Amount page.Candidate

	spoken bool   // words about taxes stand on the row or near it
	half   string // its name, where a tax comes in two halves of the same rate and basis
	second bool   // the first half counts the basis
}

// halfTax is the name of a tax that comes with another of the same rate, on the same amount.
var halfTax = locale.NewPattern(`(?i){half taxes}`)

func (t Row) rate() int64 { return value.Hundredths(t.Rate.Value) }

// Totals adds up what some rows tax, and their taxes, in hundredths.
func Totals(rows []Row) (net, tax int64) {
	for _, t := range rows {
		if tax += t.Amount.Minor(); !t.second {
			net += t.Basis.Minor()
		}
	}
	return net, tax
}

// Amounts gives the amounts of tax of some rows.
func Amounts(rows []Row) (out []page.Candidate) {
	for _, t := range rows {
		out = append(out, t.Amount)
	}
	return out
}

// Rates are kept in hundredths of a percent.
const (
	// Whole is all of an amount.
	Whole = 100 * 100
	// MaxRate is the highest tax rate believed.
	MaxRate = 30 * 100
)

func tooHigh(rate page.Candidate) bool { return value.Hundredths(rate.Value) > MaxRate }

// Possible says whether a tax is small enough for its basis.
func Possible(tax, basis int64) bool { return Whole*value.Abs(tax) <= MaxRate*value.Abs(basis) }

// Within says whether a total has a tax in it at a rate, but for rounding.
func Within(total, tax, rate int64) bool {
	return value.Abs(total*rate-tax*(Whole+rate)) <= Whole+rate
}

// RateIn reads a text that may be the rate of a tax, with its sign or without.
func RateIn(text string, h value.Hints) (string, bool) {
	v, ok := value.CanonicalPercent(strings.Trim(text, "()[]"), h)
	return v, ok && value.Hundredths(v) >= 0 && value.Hundredths(v) <= MaxRate
}

// Reach is how many rows from a word for a tax its amounts stand at most.
const Reach = 8

// Find finds the lines of tax tables in any layout: rows where a rate, a
// basis and an amount agree, and rows with a rate and an amount whose basis
// stands nearby. Of several, those stay whose sum stands on the document.
func (r *Reader) Find() []Row {
	if r.known {
		return r.taxes
	}
	r.known, r.byBasis, r.byAmount = true, map[string][]Row{}, map[string][]Row{}
	var near []Row
	for _, rw := range r.page.Layout.Rows {
		amounts := r.page.OnRow(rw.Index, doc.Money)
		if len(amounts) == 0 || Adjusts(rw.Text) || Served(rw.Text) {
			continue
		}
		r.add(r.taxesUnder(rw)...)
		next := r.page.Layout.Below(rw, 1)
		spoken := r.Near(rw.Index, Reach) || len(next) > 0 && r.Near(next[0].Index, 0)
		rates := r.page.OnRow(rw.Index, doc.Percent)
		found := sideBySide(rates, amounts, spoken)
		if found == nil && spoken { // a percentage may stand beside the table
			found = sideBySide(r.BareRates(rw), amounts, spoken)
		}
		if found == nil && spoken && len(rates) == 0 { // a small amount passes for a rate too
			rates = r.ratesOver(rw, amounts)
			found = sideBySide(rates, amounts, spoken)
		}
		r.add(found...)
		r.add(r.otherHalves(found)...)
		if len(r.taxes) > 0 || len(rates) != 1 || value.Hundredths(rates[0].Value) == 0 || !strings.Contains(rates[0].Raw, "%") ||
			tooHigh(rates[0]) && !r.Near(rw.Index, 0) { // a row that names the tax may have a higher rate
			continue
		}
		for basis := range slices.Chunk(r.page.AmountsAround(rw, Reach), 1) { // the first that agrees
			if t, ok := agreeing(rates, basis, amounts); ok {
				t.spoken = spoken
				near = append(near, t)
				break
			}
		}
	}
	if len(r.taxes) == 0 {
		r.add(near...)
	}
	r.taxes = r.provenTaxes(r.taxes)
	return r.taxes
}

// sideBySide gives the taxes that a row has with their bases: several rates may stand on it.
func sideBySide(rates, amounts []page.Candidate, spoken bool) (out []Row) {
	rates = slices.DeleteFunc(slices.Clone(rates), tooHigh)
	for {
		t, ok := agreeing(rates, amounts, amounts)
		if !ok {
			return out
		}
		t.spoken = spoken
		out = append(out, t)
		rates = slices.DeleteFunc(rates, func(c page.Candidate) bool { return c.At == t.Rate.At || !strings.Contains(c.Raw, "%") })
		amounts = slices.DeleteFunc(slices.Clone(amounts), func(c page.Candidate) bool { return c.At == t.Basis.At || c.At == t.Amount.At })
	}
}

// otherHalves gives the second halves of some taxes, which do not print their basis again: the rate and the amount stand once
// more on the row, under heads that name halves, or on a row below it that names the other half.
func (r *Reader) otherHalves(rows []Row) (out []Row) {
	for _, t := range rows {
		own := r.page.Layout.Rows[t.Rate.Row]
		headed := slices.ContainsFunc(r.linesUpTo(own), func(l Line) bool { return len(halfTax.FindAllStringIndex(l.Text, 2)) == 2 })
		if !headed && halfOn(own) == "" {
			continue
		}
		for _, rw := range append([]*layout.Row{own}, r.page.Layout.Below(own, Reach)...) {
			rate, amount := r.again(t.Rate, rw), r.again(t.Amount, rw)
			if rate != nil && amount != nil && (rw == own && headed || halfOn(own) != "" && halfOn(rw) != "" && halfOn(rw) != halfOn(own)) {
				out = append(out, Row{Rate: *rate, Basis: t.Basis, Amount: *amount, spoken: t.spoken, second: true})
				break
			}
		}
	}
	return out
}

// again gives another place of a value on a row; nil for none.
func (r *Reader) again(c page.Candidate, rw *layout.Row) *page.Candidate {
	for _, o := range r.page.OnRow(rw.Index, c.Type) {
		if o.Value == c.Value && o.Box != c.Box {
			return &o
		}
	}
	return nil
}

// halfOn gives the first name of half a tax on a row.
func halfOn(rw *layout.Row) string { return strings.ToUpper(halfTax.FindString(rw.Text)) }

// mostTaxRows bounds the lines among which those are sought that make a sum.
const mostTaxRows = 10

// provenTaxes gives those lines whose bases and amounts together stand on the
// document as a sum with a label: the most of them for which this holds, and
// lines that speak of taxes before others. When no sum holds, it keeps all that
// stand near a word about taxes.
func (r *Reader) provenTaxes(rows []Row) []Row {
	if len(rows) == 0 || len(rows) > mostTaxRows {
		return rows
	}
	totals := r.page.LabelledAmounts()
	best, most := slices.DeleteFunc(slices.Clone(rows), func(t Row) bool { return !t.spoken }), -1
	for _, set := range Subsets(rows) {
		worth := 2 * len(set)
		for i, t := range set {
			if t.Amount.Minor() != 0 && !t.second && slices.ContainsFunc(set[:i], func(o Row) bool { return o.Rate.Value == t.Rate.Value }) {
				worth -= 3 // a table of taxes has a rate once, line items as often as they like
			}
			if r.Near(t.Rate.Row, 0) {
				worth++
			}
		}
		if net, tax := Totals(set); worth > most && slices.ContainsFunc(r.page.Roundings(net+tax), func(n int64) bool { return totals[n] }) {
			best, most = set, worth
		}
	}
	return best
}

// Subsets gives each choice of one or more of a few rows. That of all of them is the last.
func Subsets(rows []Row) [][]Row {
	sets := [][]Row{nil}
	for _, t := range rows {
		for _, set := range sets {
			sets = append(sets, append(slices.Clip(set), t))
		}
	}
	return sets[1:]
}

// add takes the taxes that are not known yet.
func (r *Reader) add(rows ...Row) {
	for _, t := range rows {
		t.half = halfOn(r.page.Layout.Rows[t.Rate.Row])
		otherHalf := func(o Row) bool {
			return o.Basis.Value == t.Basis.Value && (t.second && !o.second || o.half != "" && t.half != "" && o.half != t.half)
		}
		like := slices.Concat(r.byBasis[t.Basis.Value], r.byAmount[t.Amount.Value])
		t.second = slices.ContainsFunc(like, otherHalf)
		if slices.ContainsFunc(like, func(o Row) bool { return !otherHalf(o) && o.Rate.Value == t.Rate.Value }) {
			continue
		}
		r.taxes, r.byBasis[t.Basis.Value] = append(r.taxes, t), append(r.byBasis[t.Basis.Value], t)
		if t.Amount.Value != "0.00" { // that is the tax of any basis
			r.byAmount[t.Amount.Value] = append(r.byAmount[t.Amount.Value], t)
		}
	}
}

// BareRates gives the small numbers of a row that may be rates, with a sign or without.
func (r *Reader) BareRates(rw *layout.Row) (out []page.Candidate) {
	for i, t := range rw.Tokens {
		if v, ok := RateIn(t.Text, r.page.Hints); ok && len(v) <= len("19.25") {
			out = append(out, page.CandidateAt(rw, doc.Percent, rw.Starts[i], rw.Starts[i]+len(t.Text), v))
		}
	}
	return out
}

// agreeing finds the basis and the amount that agree best with the first rate with which any do.
func agreeing(rates, bases, amounts []page.Candidate) (best Row, ok bool) {
	same := func(a, b page.Candidate) bool { return a.Row == b.Row && a.At == b.At }
	bases, amounts = WithCents(bases), WithCents(amounts)
	for _, p := range rates {
		rate, least := value.Hundredths(p.Value), int64(math.MaxInt64)
		for _, b := range bases {
			for _, a := range amounts {
				if off, fits := taxFits(rate, b.Minor(), a.Minor()); fits && off < least && !same(a, b) && !same(a, p) && !same(b, p) {
					best, least, ok = Row{Rate: p, Basis: b, Amount: a}, off, true
				}
			}
		}
		if ok {
			break
		}
	}
	return best, ok
}

// leastBasis is the least amount, in hundredths, of which a tax is believed: of less, any cent is one at some rate.
const leastBasis = 50

// taxFits says whether an amount may be the tax of a basis, within a cent and a half, and how far it is off.
func taxFits(rate, basis, amount int64) (off int64, ok bool) {
	if basis < 0 && amount <= 0 { // a credit note
		basis, amount = -basis, -amount
	}
	if rate < 0 || basis <= 0 || amount < 0 || (rate > 0) != (amount > 0) || rate > 0 && basis < leastBasis {
		return 0, false
	}
	off = value.Abs(basis*rate - amount*Whole)
	return off, 2*off <= 3*Whole
}

// taxesUnder gives the taxes whose rates, and what these are taken of, stand over them: "VAT 9% of 200.00"
// over 18.00.
func (r *Reader) taxesUnder(rw *layout.Row) (out []Row) {
	for _, p := range r.page.OnRow(rw.Index, doc.Percent) {
		cell := rw.CellOf(p.At.From)
		box := rw.BoxOf(cell)
		bases := slices.DeleteFunc(r.page.OnRow(rw.Index, doc.Money), func(b page.Candidate) bool { return b.At.From < p.At.To || b.At.To > cell.To })
		for _, under := range r.page.Layout.Below(rw, 2) {
			amounts := slices.DeleteFunc(r.page.OnRow(under.Index, doc.Money), func(a page.Candidate) bool { return !layout.InColumn(a.Box, box) })
			if t, ok := agreeing([]page.Candidate{p}, bases, amounts); ok && Named(rw.TextOf(cell)) {
				t.spoken = true
				out = append(out, t)
			}
		}
	}
	return out
}

// ratesOver gives the rates that stand in the heads of the columns of amounts: "VAT 25 %" over 1,840.00.
// A head may be set to the left of its column and the amount to the right.
func (r *Reader) ratesOver(rw *layout.Row, amounts []page.Candidate) []page.Candidate {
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

// Package taxes finds the rates, bases and amounts of taxes on a page. What it reports adds up:
// rate times basis is the amount, within what rounding does.
package taxes

import (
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

	taxes []Row // see Find
	known bool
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

// Net gives the amount that is taxed, in hundredths; 0 where another line has it too.
func (t Row) Net() int64 {
	if t.second {
		return 0
	}
	return t.Basis.Minor()
}

// MaxRate is the highest tax rate believed, in percent.
const MaxRate = 30

// TaxWord is a word for a tax on sales.
var TaxWord = locale.NewPattern(`(?i){taxes}`)

// Find finds the lines of tax tables in any layout: rows where a rate, a
// basis and an amount agree, and rows with a rate and an amount whose basis
// stands nearby. Of several, those stay whose sum stands on the document.
func (r *Reader) Find() []Row {
	if r.known {
		return r.taxes
	}
	r.known = true
	var near []Row
	last := -1 << 30 // the last row that spoke of taxes
	for _, rw := range r.page.Layout.Rows {
		if TaxWord.MatchString(rw.Text) {
			last = rw.Index
		}
		amounts := r.page.OnRow(rw.Index, doc.Money)
		if len(amounts) == 0 || Adjusts(rw.Text) || Served(rw.Text) {
			continue
		}
		for _, t := range r.taxesUnder(rw) {
			r.addTax(t)
		}
		spoken := r.taxSpoken(rw, last)
		rates := r.RatesOn(rw, spoken)
		t, ok := taxOnRow(rates, amounts)
		if !ok && spoken { // a percentage may stand beside the table
			t, ok = taxOnRow(r.bareRates(rw), amounts)
		}
		if !ok && spoken && len(r.page.OnRow(rw.Index, doc.Percent)) == 0 { // a small amount passes for a rate too
			if over := r.ratesOver(rw, amounts); len(over) > 0 {
				rates = over
				t, ok = taxOnRow(rates, amounts)
			}
		}
		if !ok {
			if t, ok = r.taxNearby(rw, rates, amounts); ok {
				t.spoken = spoken
				near = append(near, t)
			}
			continue
		}
		for ok { // several rates may stand side by side
			t.spoken = spoken
			r.addTax(t)
			rates = slices.DeleteFunc(slices.Clone(rates), func(c page.Candidate) bool { return c.At == t.Rate.At || !strings.Contains(c.Raw, "%") })
			amounts = slices.DeleteFunc(slices.Clone(amounts), func(c page.Candidate) bool { return c.At == t.Basis.At || c.At == t.Amount.At })
			t, ok = taxOnRow(rates, amounts)
		}
	}
	if len(r.taxes) == 0 {
		for _, t := range near {
			r.addTax(t)
		}
	}
	r.taxes = r.provenTaxes(r.taxes)
	return r.taxes
}

// taxSpoken says whether a row stands in a table of taxes: the head or a row not
// far above it on its page, or the row under it, speaks of taxes.
func (r *Reader) taxSpoken(rw *layout.Row, last int) bool {
	if last >= 0 && rw.Index-last <= 8 && r.page.Layout.Rows[last].Page == rw.Page {
		return true
	}
	next := rw.Index + 1
	return next < len(r.page.Layout.Rows) && r.page.Layout.Rows[next].Page == rw.Page && TaxWord.MatchString(r.page.Layout.Rows[next].Text)
}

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
	for set := 1; set < 1<<len(rows); set++ {
		var sum int64
		v := 0
		rates := map[string]bool{}
		for i, t := range rows {
			if set&(1<<i) == 0 {
				continue
			}
			if rates[t.Rate.Value] && t.Amount.Value != "0.00" && !t.second {
				v -= 3 // a table of taxes has a rate once, line items as often as they like
			}
			rates[t.Rate.Value] = true
			sum, v = sum+t.Net()+t.Amount.Minor(), v+2
			if TaxWord.MatchString(r.page.Layout.Rows[t.Rate.Row].Text) {
				v++
			}
		}
		if v > most && totals[sum] {
			best, most = nil, v
			for i, t := range rows {
				if set&(1<<i) != 0 {
					best = append(best, t)
				}
			}
		}
	}
	return best
}

func (r *Reader) addTax(t Row) {
	t.half = strings.ToUpper(halfTax.FindString(r.page.Layout.Rows[t.Rate.Row].Text))
	otherHalf := func(o Row) bool {
		return o.half != "" && t.half != "" && o.half != t.half && o.Basis.Value == t.Basis.Value
	}
	t.second = slices.ContainsFunc(r.taxes, otherHalf)
	same := func(o Row) bool {
		return !otherHalf(o) && o.Rate.Value == t.Rate.Value && (o.Basis.Value == t.Basis.Value || o.Amount.Value == t.Amount.Value && t.Amount.Value != "0.00")
	}
	if !slices.ContainsFunc(r.taxes, same) {
		r.taxes = append(r.taxes, t)
	}
}

// RatesOn gives the percentages of a row, and where it stands among taxes also
// bare small numbers that may be one.
func (r *Reader) RatesOn(rw *layout.Row, amongTaxes bool) []page.Candidate {
	out := r.page.OnRow(rw.Index, doc.Percent)
	if len(out) > 0 || !amongTaxes {
		return out
	}
	return r.bareRates(rw)
}

func (r *Reader) bareRates(rw *layout.Row) (out []page.Candidate) {
	for i, t := range rw.Tokens {
		if v, ok := value.CanonicalPercent(strings.Trim(t.Text, "()[]"), r.page.Hints); ok && len(v) <= 5 && value.Hundredths(v) >= 0 && value.Hundredths(v) <= MaxRate*100 {
			out = append(out, page.CandidateAt(rw, doc.Percent, rw.Starts[i], rw.Starts[i]+len(t.Text), v))
		}
	}
	return out
}

// Within says whether a total has a tax in it at a rate in hundredths of a percent, but for rounding.
func Within(total, tax, rate int64) bool {
	return value.Abs(total*rate-tax*(10000+rate)) <= 10000+rate
}

// agrees says whether amount is rate percent of basis, but for rounding.
func agrees(rate, basis, amount int64) bool {
	return value.Abs(basis*rate-amount*10000) <= 10000+5000
}

// taxOnRow finds the rate, basis and amount on a row that agree best.
func taxOnRow(rates, amounts []page.Candidate) (Row, bool) {
	var best Row
	least := int64(-1)
	for _, p := range rates {
		rate := value.Hundredths(p.Value)
		if rate < 0 || rate > MaxRate*100 {
			continue
		}
		for _, b := range amounts {
			for _, a := range amounts {
				if b.At == a.At || b.At == p.At || a.At == p.At || b.Decimals != 2 || a.Decimals != 2 {
					continue
				}
				if off, ok := taxFits(rate, b, a); ok && (least < 0 || off < least) {
					best, least = Row{Rate: p, Basis: b, Amount: a}, off
				}
			}
		}
		if least >= 0 {
			return best, true
		}
	}
	return Row{}, false
}

// taxFits says whether amount may be rate percent of basis, and how far it is off.
func taxFits(rate int64, b, a page.Candidate) (off int64, ok bool) {
	basis, _ := value.Minor(b.Value)
	amount, _ := value.Minor(a.Value)
	if basis < 0 && amount <= 0 { // a credit note
		basis, amount = -basis, -amount
	}
	if basis <= 0 || amount < 0 || (rate > 0) != (amount > 0) || rate > 0 && basis < 50 {
		return 0, false
	}
	return value.Abs(basis*rate - amount*10000), agrees(rate, basis, amount)
}

// taxNearby takes a row with one amount, and looks for its basis a few rows off.
func (r *Reader) taxNearby(rw *layout.Row, rates, amounts []page.Candidate) (Row, bool) {
	if len(amounts) == 0 || len(rates) != 1 || value.Hundredths(rates[0].Value) == 0 || !strings.Contains(rates[0].Raw, "%") {
		return Row{}, false
	}
	nearby := r.page.AmountsAround(rw, 8)
	for _, a := range amounts {
		amount, _ := value.Minor(a.Value)
		sign := int64(1)
		if amount < 0 { // a credit note
			sign, amount = -1, -amount
		}
		if a.Decimals != 2 || amount == 0 || a.At == rates[0].At {
			continue
		}
		for _, b := range nearby {
			basis, _ := value.Minor(b.Value)
			basis *= sign
			if b.Decimals != 2 || basis <= amount {
				continue
			}
			if agrees(value.Hundredths(rates[0].Value), basis, amount) {
				return Row{Rate: rates[0], Basis: b, Amount: a}, true
			}
		}
	}
	return Row{}, false
}

// Amounts gives the amounts of tax of some rows.
func Amounts(rows []Row) []page.Candidate {
	var out []page.Candidate
	for _, x := range rows {
		out = append(out, x.Amount)
	}
	return out
}

// Table answers a table of taxes by rate.
func (r *Reader) Table(spec doc.FieldSpec) (doc.Field, bool) {
	rows := r.taxesOfTotals(r.Find())
	if len(rows) == 0 {
		return doc.Field{}, false
	}
	f := doc.Field{Name: spec.Name, Type: doc.Table, Source: layout.SourceOf(r.page.Layout.Pages[rows[0].Amount.Page]), Method: "sum", Confidence: sureRow}
	var box doc.Box
	for _, x := range rows {
		var cells []doc.Field
		for _, c := range []struct {
			name string
			c    page.Candidate
		}{{"rate", x.Rate}, {"basis", x.Basis}, {"amount", x.Amount}, {"category", r.category(x)}} {
			if col, ok := (doc.Type{Fields: spec.Columns}).Field(c.name); ok && c.c.Value != "" {
				method, sure := "sum", sureRow
				if c.name == "category" && c.c.Raw == x.Rate.Raw { // not printed: it follows from the rate
					method, sure = "derived", sureCategory
				}
				cells = append(cells, r.page.NewCell(col, c.c, sure, method))
			}
		}
		f.Rows = append(f.Rows, cells)
		if x.Amount.Page == rows[0].Amount.Page {
			box = box.Union(x.Rate.Box).Union(x.Basis.Box).Union(x.Amount.Box)
		}
	}
	f.Page, f.Box = r.page.PageNumber(rows[0].Amount.Page), &box
	return f, true
}

// Confidences in the table of taxes.
const (
	sureRow      = 0.8 // rate, basis and amount bear each other out
	sureCategory = 0.6 // of one that only follows from the rate
)

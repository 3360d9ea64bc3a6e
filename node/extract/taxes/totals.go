package taxes

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Sum adds amounts, in hundredths.
func Sum(cs []page.Candidate) (n int64) {
	for _, c := range cs {
		n += c.Minor()
	}
	return n
}

// Many invoices have no table of taxes: their totals name a rate and its tax, without what it is
// taken of, or only the tax, whose rate stands beside the items.

// taxesOfTotals gives the taxes that the totals name, where rows are none, or those of items or payments.
func (r *Reader) taxesOfTotals(rows []Row) []Row {
	alike := len(rows) > 0 && value.Hundredths(rows[0].Rate.Value) > 0 &&
		!slices.ContainsFunc(rows, func(t Row) bool { return t.Rate.Value != rows[0].Rate.Value })
	switch {
	case alike:
		if t, ok := r.taxOfAll(rows[0].Rate); ok && (len(rows) > 1 || Sum([]page.Candidate{t.Amount}) > Sum(Amounts(rows))) {
			return []Row{t}
		}
	case len(rows) == 0:
		return r.taxesBeside()
	}
	return rows
}

// taxOfAll gives the highest tax with a label that is a rate of an amount with one, where both make a
// third: payments in advance have their taxes too.
func (r *Reader) taxOfAll(rate page.Candidate) (Row, bool) {
	totals, sums := r.page.Totals(), r.page.LabelledAmounts()
	best, most := Row{}, int64(0)
	for _, a := range totals {
		for _, b := range totals {
			amount, _ := value.Minor(a.Value)
			basis, _ := value.Minor(b.Value)
			if amount > most && TaxWord.MatchString(r.page.Layout.Rows[a.Row].Text) && agrees(value.Hundredths(rate.Value), basis, amount) && sums[basis+amount] {
				best, most = Row{Rate: rate, Basis: b, Amount: a}, amount
			}
		}
	}
	return best, most > 0
}

// taxesBeside gives the lines that have a word for a tax, its rate and an amount, where what they
// come to lies between two totals. What they are taken of is not printed.
func (r *Reader) taxesBeside() []Row {
	var out []Row
	sum := int64(0)
	for _, rw := range r.page.Layout.Rows {
		rates, amounts := r.page.OnRow(rw.Index, doc.Percent), r.page.OnRow(rw.Index, doc.Money)
		amounts = slices.DeleteFunc(amounts, func(c page.Candidate) bool { return c.Decimals != 2 || page.OverlapsAny(c.At, rates) })
		if len(rates) != 1 || len(amounts) != 1 || value.Hundredths(rates[0].Value) > MaxRate*100 || !TaxWord.MatchString(rw.TextOf(rw.Cells[rw.Tokens[rates[0].At.From].Cell])) {
			continue
		}
		out, sum = append(out, Row{Rate: rates[0], Amount: amounts[0]}), sum+amounts[0].Minor()
	}
	totals := r.page.LabelledAmounts()
	for net := range totals {
		if sum > 0 && net > sum && totals[net+sum] {
			return out
		}
	}
	if len(out) == 1 && sum == 0 && value.Hundredths(out[0].Rate.Value) == 0 {
		return r.untaxedTotal(out[0])
	}
	return nil
}

// untaxedTotal completes a line that says that there is no tax: of the largest sum, which is then the
// same before and after it.
func (r *Reader) untaxedTotal(t Row) []Row {
	before, most := map[int64]page.Candidate{}, int64(0)
	for _, c := range r.page.Totals() {
		n, _ := value.Minor(c.Value)
		if first, ok := before[n]; ok && n > most && first.Row < t.Rate.Row && c.Row > t.Rate.Row {
			t.Basis, most = first, n
		}
		if _, ok := before[n]; !ok {
			before[n] = c
		}
	}
	if most == 0 || most < r.page.Largest {
		return nil
	}
	return []Row{t}
}

// taxesUnder gives the taxes whose rates, and what these are taken of, stand over them: "VAT 9% of 200.00"
// over 18.00.
func (r *Reader) taxesUnder(rw *layout.Row) []Row {
	var out []Row
	for _, p := range r.page.OnRow(rw.Index, doc.Percent) {
		cell := rw.Cells[rw.Tokens[p.At.From].Cell]
		box := rw.BoxOf(cell)
		for _, b := range r.page.OnRow(rw.Index, doc.Money) {
			if !TaxWord.MatchString(rw.TextOf(cell)) || b.Decimals != 2 || b.At.From < p.At.To || b.At.To > cell.To {
				continue
			}
			for _, under := range r.page.Layout.Below(rw, 2) {
				for _, a := range r.page.OnRow(under.Index, doc.Money) {
					if _, ok := taxFits(value.Hundredths(p.Value), b, a); ok && a.Decimals == 2 && a.Box[0] < box[2] && a.Box[2] > box[0] {
						out = append(out, Row{Rate: p, Basis: b, Amount: a, spoken: true})
					}
				}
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
			if TaxWord.MatchString(heads.Text) && slices.ContainsFunc(amounts, over) {
				return []page.Candidate{p}
			}
		}
	}
	return nil
}

package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

const (
	summedScore  = 0.7 // of an amount that a sum puts first: enough to prove others, and less than a clear caption gives
	refutedScore = 0.3 // of one that a sum speaks against: still an answer, and too little to prove others
	highestRate  = 0.3 // no tax on sales reaches it
	halfCent     = 0.5 // by so much a tax is rounded at most
)

// maxTotals is how many candidates for a total are tried.
const maxTotals = 5

// maxTaxRows bounds the search for the rows of a tax table that make a total.
const maxTaxRows = 6

// deriveTaxes answers net and tax where the page prints them only in parts: as
// one amount for each rate, or as two amounts side by side that make the total.
// Nothing is derived that does not add up to a total printed on the page.
func (r *Reader) deriveTaxes(t doc.Type, ranked [][]page.Scored, proven map[int]bool) {
	net, tax, gross, ok := check.TaxCheck(t)
	if !ok || proven[net] && proven[tax] {
		return
	}
	rows := r.summaryRows()
	for k, total := range ranked[gross] {
		if k == maxTotals {
			return
		}
		sum, ok := value.Minor(total.Value)
		if k == 0 && ok && (r.taxBetween(sum, net, tax, ranked) || r.netBefore(sum, net, tax, ranked)) {
			proven[net], proven[tax] = true, true
			return
		}
		if !ok || sum <= 0 || total.Decimals != 2 || total.Score < max(page.MinScore, ranked[gross][0].Score/2) {
			continue
		}
		nets, ts := r.partsByRate(rows, sum)
		for _, by := range r.page.RoundedBy {
			for _, exact := range []int64{sum - by, sum + by} { // the parts come to what was there before
				if ts != nil {
					break
				}
				if nets, ts = r.partsByRate(rows, exact); ts != nil {
					sum = exact
				}
			}
		}
		if ts == nil {
			nets, ts = r.pairOnRow(rows, sum)
		}
		if ts == nil {
			continue
		}
		if ranked[gross][0].Score < ProvenScore { // a total with a label may be rounded: it stays
			ranked[gross] = append([]page.Scored{total}, append(ranked[gross][:k:k], ranked[gross][k+1:]...)...)
		}
		n := taxes.Sum(ts)
		r.put(tax, n, ts, ranked)
		proven[tax] = true
		if nets != nil || r.page.LastAmount(sum-n) != nil {
			r.put(net, sum-n, nets, ranked)
			proven[net] = true
		}
		return
	}
}

// taxBetween answers the tax that lies between a net amount and the total, each
// with a label, where it is printed somewhere.
func (r *Reader) taxBetween(total int64, net, tax int, ranked [][]page.Scored) bool {
	if len(ranked[net]) == 0 || ranked[net][0].Score < ProvenScore || ranked[net][0].Decimals != 2 {
		return false
	}
	n, ok := value.Minor(ranked[net][0].Value)
	d := total - n
	if !ok || n == 0 || value.Abs(d)*10 > value.Abs(n)*3 || d != 0 && (d < 0) != (n < 0) {
		return false
	}
	for k, c := range ranked[tax] { // the sign of a credit note's tax is often lost
		v, _ := value.Minor(c.Value)
		if v == d || v == -d {
			if v != d {
				c.Value = value.Negate(c.Value)
			}
			c.Score = max(c.Score, summedScore)
			ranked[tax] = append([]page.Scored{c}, append(ranked[tax][:k:k], ranked[tax][k+1:]...)...)
			return true
		}
	}
	c := r.page.LastAmount(d)
	if d > 0 && c == nil {
		return r.taxesTogether(d, tax, ranked)
	}
	return d > 0 && c != nil && !r.noTax(*c) && r.promote(tax, d, ranked)
}

// noTax says whether an amount is none of a tax, though with the net sum it comes to the total: that of a service or of freight, or
// the price of a thing, on a row with that of one piece.
func (r *Reader) noTax(c page.Candidate) bool {
	rw := r.page.Layout.Rows[c.Row]
	if taxes.Served(rw.Text) {
		return true
	}
	if taxes.TaxWord.MatchString(rw.Text) || taxes.TaxWord.MatchString(r.page.Layout.TextOver(rw, rw.Cells[rw.Tokens[c.At.From].Cell])) {
		return false
	}
	return taxes.CarriageStart.MatchString(r.labelOf(c)) || slices.ContainsFunc(r.page.OnRow(c.Row, doc.Money), func(o page.Candidate) bool {
		return o.Decimals == 2 && o.At.To <= c.At.From && o.Minor() > 0 && o.Minor() <= c.Minor()
	})
}

// taxesTogether answers the tax as the sum of several that stand one a row, without their rates: "TAX1 0.45", "TAX2 0.20".
func (r *Reader) taxesTogether(sum int64, tax int, ranked [][]page.Scored) bool {
	var parts []page.Candidate
	for _, rw := range r.page.Layout.Rows {
		on := slices.DeleteFunc(slices.Clone(r.page.OnRow(rw.Index, doc.Money)), func(c page.Candidate) bool { return c.Decimals != 2 }) // "VAT 1  4.30"
		if len(on) == 1 && on[0].Minor() > 0 && on[0].Minor() < sum && !taxes.Exempt.MatchString(rw.Text) && taxes.TaxWord.MatchString(rw.TextOf(layout.Span{From: 0, To: on[0].At.From})) {
			parts = append(parts, on[0])
		}
	}
	if len(parts) < 2 || taxes.Sum(parts) != sum {
		return false
	}
	r.putParts(tax, parts, ranked)
	return true
}

// netBefore answers the net amount that a tax with a label leaves of the total, where it is printed.
func (r *Reader) netBefore(total int64, net, tax int, ranked [][]page.Scored) bool {
	if len(ranked[tax]) == 0 || ranked[tax][0].Score < 2*page.MinScore || ranked[tax][0].Decimals != 2 {
		return false
	}
	n, ok := value.Minor(ranked[tax][0].Value)
	return ok && n > 0 && 100*n <= taxes.MaxRate*(total-n) && r.promote(net, total-n, ranked)
}

// equate answers a field of a check whose optional terms are all absent with the
// one other term that is left: nothing to pay in advance means that all is due. The field
// open is left out; -1 is none.
func (r *Reader) equate(t doc.Type, ranked [][]page.Scored, open int) {
	for _, rule := range t.Checks {
		terms, ok := check.ParseSum(t, rule)
		if !ok {
			continue
		}
		var left []int
		optional := 0
		for _, x := range terms {
			answered := len(ranked[x.Field]) > 0 && ranked[x.Field][0].Score >= page.MinScore
			switch {
			case !x.Optional:
				left = append(left, x.Field)
			case answered && strings.Trim(ranked[x.Field][0].Value, "-0.") != "":
				optional = len(terms)
			default:
				optional++
			}
		}
		if len(left) != 2 || optional == 0 || optional >= len(terms) {
			continue
		}
		for k, f := range left {
			other := ranked[left[1-k]]
			if f != open && (len(ranked[f]) == 0 || ranked[f][0].Score < page.MinScore) && len(other) > 0 && other[0].Score >= ProvenScore {
				c := other[0]
				c.Score, c.Method = ProvenScore, page.Derived
				ranked[f] = append([]page.Scored{c}, ranked[f]...)
			}
		}
	}
}

// dropUnproven drops the answers of optional fields with which a check does not hold, where it holds
// without them: where all is due, nothing was paid in advance. A zero that is printed for one
// is its answer then.
func dropUnproven(t doc.Type, ranked [][]page.Scored, proven map[int]bool) {
	for _, rule := range t.Checks {
		terms, ok := check.ParseSum(t, rule)
		if !ok {
			continue
		}
		var required, optional []int
		var without, with int64
		sure := true
		for _, x := range terms {
			if len(ranked[x.Field]) == 0 {
				sure = sure && x.Optional
				continue
			}
			c := ranked[x.Field][0]
			n, _ := value.Minor(c.Value)
			with += x.Sign * n
			if x.Optional && !proven[x.Field] {
				optional = append(optional, x.Field)
				continue
			}
			required = append(required, x.Field)
			without += x.Sign * n
			sure = sure && c.Score >= ProvenScore
		}
		if !sure || without != 0 || with == 0 || len(required) != 2 || standTogether(ranked[required[0]][0], ranked[required[1]][0]) {
			continue
		}
		for _, f := range optional {
			zero := slices.IndexFunc(ranked[f], func(c page.Scored) bool { return strings.Trim(c.Value, "-0.") == "" })
			if zero < 0 {
				ranked[f] = nil
				continue
			}
			ranked[f] = ranked[f][zero:]
		}
	}
}

// standTogether says whether two answers are one piece of the page.
func standTogether(a, b page.Scored) bool { return a.Row == b.Row && a.At == b.At }

// put puts the amount n first among the candidates of a field: where it is
// printed, else as the sum of its parts.
func (r *Reader) put(f int, n int64, parts []page.Candidate, ranked [][]page.Scored) {
	if !r.promote(f, n, ranked) && len(parts) > 0 {
		r.putParts(f, parts, ranked)
	}
}

// putParts puts the sum of parts first among the candidates of a field.
func (r *Reader) putParts(f int, parts []page.Candidate, ranked [][]page.Scored) {
	c, n, method := parts[0], taxes.Sum(parts), page.Derived
	if len(parts) == 1 {
		method = "sum" // it is printed
	}
	raw := []string{c.Raw}
	for _, p := range parts[1:] {
		raw = append(raw, p.Raw)
		c.Conf = min(c.Conf, p.Conf)
		if p.Page == c.Page {
			c.Box = c.Box.Union(p.Box)
		}
	}
	c.Raw, c.Value = strings.Join(raw, " + "), value.FromMinor(n)
	ranked[f] = append([]page.Scored{{Candidate: c, Features: r.page.FeaturesOf(c), Score: summedScore, Method: method}}, ranked[f]...)
}

// partsByRate gives the net and tax amounts of two or more rates that together
// make a total. Where no net amounts are printed, what each rate implies must
// come to the total, within what rounding to a cent allows.
func (r *Reader) partsByRate(near []summaryRow, total int64) (nets, ts []page.Candidate) {
	rows := r.taxes.Find()
	for set := 1<<min(len(rows), maxTaxRows) - 1; set > 0; set-- { // all of them first
		nets, ts = nil, nil
		for i, x := range rows[:min(len(rows), maxTaxRows)] {
			if set&(1<<i) == 0 {
				continue
			}
			ts = append(ts, x.Amount)
			if !slices.ContainsFunc(nets, func(c page.Candidate) bool { return c.Row == x.Basis.Row && c.At == x.Basis.At }) { // a province may tax what the state does
				nets = append(nets, x.Basis)
			}
		}
		if taxes.Sum(ts) > 0 && taxes.Sum(nets)+taxes.Sum(ts) == total {
			return nets, ts
		}
	}
	ts = nil
	rates := map[string]bool{}
	implied, slack := 0.0, 1.0
	for _, rw := range near {
		ps := r.page.OnRow(rw.Index, doc.Percent)
		if len(ps) != 1 || rates[ps[0].Value] || !rw.tax {
			continue
		}
		rate := float64(value.Hundredths(ps[0].Value)) / 10000
		for _, a := range r.page.OnRow(rw.Index, doc.Money) {
			n, _ := value.Minor(a.Value)
			if a.Decimals == 2 && n > 0 && rate > 0 && rate < highestRate && a.At != ps[0].At {
				rates[ps[0].Value] = true
				ts = append(ts, a)
				implied += float64(n) * (1 + 1/rate)
				slack += halfCent * (1 + 1/rate)
				break
			}
		}
	}
	if len(ts) > 1 && implied-slack <= float64(total) && float64(total) <= implied+slack {
		return nil, ts
	}
	return nil, nil
}

// pairOnRow finds two amounts side by side that make a total, the smaller a tax
// of the larger at a rate that is printed on the page.
func (r *Reader) pairOnRow(rows []summaryRow, total int64) (nets, taxes []page.Candidate) {
	for _, rw := range rows {
		if rw.since > taxReach {
			continue
		}
		amounts := r.page.OnRow(rw.Index, doc.Money)
		for i, a := range amounts {
			for _, b := range amounts[i+1:] {
				x, _ := value.Minor(a.Value)
				y, _ := value.Minor(b.Value)
				if a.Decimals != 2 || b.Decimals != 2 || x+y != total || min(x, y) <= 0 || min(x, y)*10 > max(x, y)*3 {
					continue
				}
				if x < y {
					a, b = b, a
				}
				return []page.Candidate{a}, []page.Candidate{b}
			}
		}
	}
	return nil, nil
}

// taxReach is how many rows under a word for a tax its amounts may stand.
const taxReach = 7

// summaryRow is a row on a page where a document sums up.
type summaryRow struct {
	*layout.Row
	tax   bool // it names a tax
	since int  // rows since one that does
}

// summaryRows gives the rows of the first and last pages: what lies between them
// in a long document are its lines.
func (r *Reader) summaryRows() []summaryRow {
	var out []summaryRow
	since := taxReach + 1
	for _, rw := range r.page.Layout.Rows {
		if rw.Page > 1 && rw.Page < len(r.page.Layout.Pages)-2 || offer.MatchString(rw.Text) {
			continue
		}
		s := summaryRow{Row: rw, tax: taxes.TaxWord.MatchString(rw.Text), since: since + 1}
		if s.tax {
			s.since = 0
		}
		since = s.since
		out = append(out, s)
	}
	return out
}

// offer is said of what may be taken off by who pays soon.
var offer = locale.NewPattern(`(?i){cash discounts}`)

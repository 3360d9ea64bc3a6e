package sums

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// includedTax answers the tax that a line says to be part of the likeliest total, at a rate it
// prints: "incl. 19 % VAT 1.90" under 11.90. A receipt of two
// items would else pass for a net amount and its tax, since these too make the total.
func (r *Reader) includedTax() {
	total := r.gross.minor()
	if total <= 0 {
		return
	}
	tips := taxes.Sum(slices.DeleteFunc(taxes.WithCents(r.page.Candidates), func(c page.Candidate) bool { return !taxes.Served(r.text(c)) }))
	rated := slices.DeleteFunc(slices.Clone(r.taxes.Lines()), func(l taxes.Line) bool {
		return !slices.ContainsFunc(l.Rates, func(p page.Candidate) bool { return value.Hundredths(p.Value) > 0 })
	})
	for _, l := range rated {
		for _, p := range l.Rates {
			for _, a := range l.Amounts {
				n, rate := a.Minor(), value.Hundredths(p.Value)
				within := taxes.Within(total, n, rate) || taxes.Within(total-tips, n, rate) || // there is no tax of a tip
					len(rated) == 1 && slices.ContainsFunc(r.page.OnRow(l.Index, doc.Money), func(b page.Candidate) bool {
						return b.Minor() > n && b.Minor() < total && taxes.Within(b.Minor(), n, rate)
					})
				if within && n > 0 && rate > 0 && rate <= taxes.MaxRate && r.promote(r.tax, n) {
					r.tax.proven = true
					return
				}
			}
		}
	}
}

// settleTaxes moves to the front the net, tax and gross amounts that the tax table proves. The table is believed
// when basis and tax together stand on the document as an amount of their own, rounded or not.
func (r *Reader) settleTaxes() {
	if r.checks.Tax < 0 {
		return
	}
	rows := r.taxes.Find()
	net, tax := taxes.Totals(rows)
	if tax == 0 {
		return
	}
	totals := slices.DeleteFunc(r.page.Roundings(net+tax), func(n int64) bool { return r.page.LastAmount(n) == nil })
	if len(totals) == 0 {
		if tax > 0 && !r.taxAdds() && slices.ContainsFunc(rows, func(x taxes.Row) bool { return x.Basis.Value == r.tax.best().Value }) {
			r.put(r.tax, taxes.Amounts(rows)...) // a part has no tax; "10 % VAT of 90.00  9.00"
		}
		return
	}
	if n := r.gross.minor(); len(r.gross.list) > 0 && n >= 0 && n <= net {
		r.gross.list[0].Score = min(r.gross.best().Score, refutedScore) // the total is more than what is taxed
	}
	untaxed := len(r.tax.list) > 0 && value.Abs(r.tax.minor()) <= page.MaxTwin // net and nothing are a total as well
	for i, f := range []*field{r.net, r.tax, r.gross} {
		n := []int64{net, tax, totals[0]}[i]
		stays := f.sure() && (f == r.gross || f.best().Method == page.ByScorer) || r.roundedFrom(f.best(), n) // a total with a label may be rounded
		if (!stays || untaxed && f != r.gross) && r.promote(f, n) {
			f.proven = true
		}
	}
}

// taxAdds says whether the likeliest net sum and tax come to the likeliest total.
func (r *Reader) taxAdds() bool {
	return r.tax.proven && r.net.minor()+r.tax.minor() == r.gross.minor()
}

// deriveTaxes answers net and tax where the page prints them only in parts: as
// one amount for each rate, or as two amounts side by side that make the total.
// Nothing is derived that does not add up to a total printed on the page.
func (r *Reader) deriveTaxes() {
	// Discounts and charges may come to some small amount by chance, which the tax cannot be of.
	if r.net.proven && r.tax.proven && taxes.Possible(r.tax.minor(), r.net.minor()) || len(r.gross.list) == 0 {
		return
	}
	if r.taxBetween() || r.netBefore() {
		r.net.proven, r.tax.proven = true, true
		return
	}
	for k, total := range r.gross.tried() {
		if total.Minor() <= 0 || total.Decimals != 2 || total.Score < max(page.MinScore, r.gross.best().Score/2) {
			continue
		}
		nets, ts, sum := r.partsOf(total.Minor())
		if ts == nil {
			continue
		}
		if !r.gross.sure() { // a total with a label may be rounded: it stays
			r.gross.lift(k, 0)
		}
		r.put(r.tax, ts...)
		r.tax.proven = true
		if nets != nil {
			r.put(r.net, nets...)
		}
		if net := sum - taxes.Sum(ts); nets != nil || r.page.LastAmount(net) != nil && r.promote(r.net, net) {
			r.net.proven = true
		}
		return
	}
}

// taxBetween answers the tax that lies between a net amount and the total, each
// with a label, where it is printed somewhere.
func (r *Reader) taxBetween() bool {
	net := r.net.minor()
	d := r.gross.minor() - net
	if !r.net.sure() || r.net.best().Decimals != 2 || net == 0 || !taxes.Possible(d, net) || d != 0 && (d < 0) != (net < 0) {
		return false
	}
	if k := slices.IndexFunc(r.tax.list, func(c page.Scored) bool { return value.Abs(c.Minor()) == value.Abs(d) }); k >= 0 {
		r.tax.lift(k, summedScore)
		r.tax.list[0].Value = value.FromMinor(d) // the sign of a credit note's tax is often lost
		return true
	}
	if c := r.page.LastAmount(d); d <= 0 || c != nil {
		return d > 0 && !r.noTax(*c) && r.promote(r.tax, d)
	}
	var parts []page.Candidate // one a row, without their rates: "TAX1 0.45", "TAX2 0.20"
	for _, l := range r.taxes.Lines() {
		if on := l.Amounts; len(on) == 1 && on[0].Minor() > 0 && on[0].Minor() < d && !taxes.Exempt.MatchString(l.Text) && taxes.Named(r.label(on[0])) {
			parts = append(parts, on[0])
		}
	}
	if taxes.Sum(parts) != d {
		return false
	}
	r.putParts(r.tax, parts...)
	return true
}

// noTax says whether an amount is none of a tax, though with the net sum it comes to the total: that of a service or of freight, or
// the price of a thing, on a row with that of one piece.
func (r *Reader) noTax(c page.Candidate) bool {
	price := func(o page.Candidate) bool { return o.At.To <= c.At.From && o.Minor() > 0 && o.Minor() <= c.Minor() }
	return taxes.Served(r.text(c)) || !r.taxes.Names(c) && (taxes.Carriage(r.label(c)) || slices.ContainsFunc(taxes.WithCents(r.page.ByRow[c.Row]), price))
}

// netBefore answers the net amount that a tax with a label leaves of the total, where it is printed.
func (r *Reader) netBefore() bool {
	tax, net := r.tax.minor(), r.gross.minor()-r.tax.minor()
	return r.taxSaid() && r.tax.best().Decimals == 2 && tax > 0 && net > 0 && taxes.Possible(tax, net) && r.promote(r.net, net)
}

// taxSaid says whether the tax is likely enough to reckon with: its captions lead to other amounts too, and score less.
func (r *Reader) taxSaid() bool { return r.tax.best().Score >= 2*page.MinScore }

// partsOf gives the net and tax amounts that make a total, and what they come to: that may be what the total was rounded from.
func (r *Reader) partsOf(total int64) (nets, ts []page.Candidate, sum int64) {
	for _, sum := range r.page.Roundings(total) {
		if nets, ts = r.partsByRate(sum); ts != nil {
			return nets, ts, sum
		}
	}
	nets, ts = r.pairOnRow(total)
	return nets, ts, total
}

const (
	maxTaxRows = 6   // of a tax table, among which those are sought that make a total
	halfCent   = 0.5 // by so much a tax is rounded at most
)

// partsByRate gives the net and tax amounts of two or more rates that together
// make a total. Where no net amounts are printed, what each rate implies must
// come to the total, within what rounding to a cent allows.
func (r *Reader) partsByRate(total int64) (nets, ts []page.Candidate) {
	rows := r.taxes.Find()
	for _, set := range slices.Backward(taxes.Subsets(rows[:min(len(rows), maxTaxRows)])) {
		nets, ts = nil, taxes.Amounts(set)
		for _, x := range set {
			if !slices.ContainsFunc(nets, func(c page.Candidate) bool { return together(c, x.Basis) }) { // a province may tax what the state does
				nets = append(nets, x.Basis)
			}
		}
		if taxes.Sum(ts) > 0 && taxes.Sum(nets)+taxes.Sum(ts) == total {
			return nets, ts
		}
	}
	ts = nil
	seen := map[int64]bool{}
	implied, slack := 0.0, 1.0
	for _, l := range r.taxes.Lines() {
		if len(l.Rates) != 1 {
			continue
		}
		rate := value.Hundredths(l.Rates[0].Value)
		k := slices.IndexFunc(l.Amounts, func(a page.Candidate) bool { return a.Minor() > 0 && a.At != l.Rates[0].At })
		if k >= 0 && !seen[rate] && rate > 0 && rate <= taxes.MaxRate && r.sumsUp(l.Row) {
			perCent := 1 + taxes.Whole/float64(rate) // of the total, for each cent of its tax
			seen[rate], ts = true, append(ts, l.Amounts[k])
			implied, slack = implied+perCent*float64(l.Amounts[k].Minor()), slack+perCent*halfCent
		}
	}
	if len(ts) < 2 || math.Abs(implied-float64(total)) > slack {
		return nil, nil
	}
	return nil, ts
}

// pairOnRow finds two amounts side by side, under a word for a tax, that make a total as a net amount and its tax do.
func (r *Reader) pairOnRow(total int64) (nets, ts []page.Candidate) {
	for _, rw := range r.page.Layout.Rows {
		amounts := taxes.WithCents(r.page.ByRow[rw.Index])
		for _, net := range amounts {
			for _, tax := range amounts {
				if net.Minor()+tax.Minor() == total && tax.Minor() > 0 && taxes.Possible(tax.Minor(), net.Minor()) && r.taxes.Near(rw.Index, taxes.Reach) && r.sumsUp(rw) {
					return []page.Candidate{net}, []page.Candidate{tax}
				}
			}
		}
	}
	return nil, nil
}

// sumsUp says whether a row stands on the first or last pages, and offers nothing: what lies between them
// in a long document are its lines.
func (r *Reader) sumsUp(rw *layout.Row) bool {
	return (rw.Page < 2 || rw.Page >= len(r.page.Layout.Pages)-2) && !offers(rw.Text)
}

// untaxed are the words by which an invoice says why it has no tax.
var untaxed = locale.NewPattern(`(?i){reverse charge}|{tax free}|{outside tax}`)

// deriveUntaxed answers net and tax of an invoice that says to have no tax: all of the total, and zero.
func (r *Reader) deriveUntaxed() {
	otherNet := len(r.net.list) > 0 && (r.net.proven || r.net.answered()) && r.net.minor() != r.gross.minor()
	if r.tax.proven || !r.gross.sure() || otherNet || slices.ContainsFunc(r.tax.list, func(c page.Scored) bool { return c.Score >= page.MinScore && c.Value != "0.00" }) {
		return
	}
	for _, rw := range r.page.Layout.Rows {
		if m := untaxed.FindStringIndex(rw.Text); m != nil && !taxes.Denied(rw.Text) {
			r.net.push(inferred(r.gross.best()))
			r.tax.push(r.nothing(rw, m[0], m[1]))
			return
		}
	}
}

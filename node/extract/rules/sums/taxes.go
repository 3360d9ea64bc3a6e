package sums

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// findIncludedTax sets the tax field from a line such as "incl. 19 % VAT 1.90" under a total of 11.90. The amount
// must be the tax that the total includes at the printed rate. Without this step, the two prices on a two-item
// receipt could be mistaken for a net amount and its tax.
func (r *Reader) findIncludedTax() {
	total := r.gross.minor()
	if total <= 0 {
		return
	}
	tips := taxes.Sum(slices.DeleteFunc(taxes.WithCents(r.page.Candidates), func(c page.Candidate) bool { return !taxes.IsServiceCharge(r.rowText(c)) }))
	rated := slices.DeleteFunc(slices.Clone(r.taxes.Lines()), func(l taxes.Line) bool {
		return !slices.ContainsFunc(l.Rates, func(p page.Candidate) bool { return value.Hundredths(p.Value) > 0 })
	})
	for _, l := range rated {
		for _, p := range l.Rates {
			for _, a := range l.Amounts {
				n, rate := a.Minor(), value.Hundredths(p.Value)
				within := taxes.IsIncludedInGross(total, n, rate) || taxes.IsIncludedInGross(total-tips, n, rate) || // tips are not taxed
					len(rated) == 1 && slices.ContainsFunc(r.page.CandidatesOnRow(l.Index, doc.Money), func(b page.Candidate) bool {
						return b.Minor() > n && b.Minor() < total && taxes.IsIncludedInGross(b.Minor(), n, rate)
					})
				if within && n > 0 && rate > 0 && rate <= taxes.MaxRate && r.promoteAmount(r.tax, n) {
					r.tax.proven = true
					return
				}
			}
		}
	}
}

// applyTaxTable uses the document's tax table to choose the net, tax and gross amounts. The table's totals become
// the first candidates of those fields. The table is trusted only if its taxable amounts plus its taxes equal an
// amount printed in the document, possibly after rounding.
func (r *Reader) applyTaxTable() {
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
		if tax > 0 && !r.taxAddsUp() && slices.ContainsFunc(rows, func(x taxes.Row) bool { return x.Basis.Value == r.tax.best().Value }) {
			r.setToSum(r.tax, taxes.Amounts(rows)...) // part of the total is untaxed: "10 % VAT of 90.00  9.00"
		}
		return
	}
	if n := r.gross.minor(); len(r.gross.list) > 0 && n >= 0 && n <= net {
		r.gross.list[0].Score = min(r.gross.best().Score, refutedScore) // the total must exceed the taxed amount
	}
	untaxed := len(r.tax.list) > 0 && value.Abs(r.tax.minor()) <= page.MaxTwin // net plus zero tax also adds up
	for i, f := range []*amountField{r.net, r.tax, r.gross} {
		n := []int64{net, tax, totals[0]}[i]
		stays := f.isConfident() && (f == r.gross || f.best().Method == page.ByScorer) || r.isRoundedFrom(f.best(), n) // a labelled total may be rounded
		if (!stays || untaxed && f != r.gross) && r.promoteAmount(f, n) {
			f.proven = true
		}
	}
}

// taxAddsUp reports whether the tax is confirmed and the best net amount plus tax equals the best gross total.
func (r *Reader) taxAddsUp() bool {
	return r.tax.proven && r.net.minor()+r.tax.minor() == r.gross.minor()
}

// deriveTaxes derives net and tax if the document prints them only in parts: one amount per rate, or two amounts
// side by side that make up the total. It derives nothing that does not add up to a printed total.
func (r *Reader) deriveTaxes() {
	// Discounts and charges may by chance add up to an amount too small to be the basis of the tax.
	if r.net.proven && r.tax.proven && taxes.IsPlausible(r.tax.minor(), r.net.minor()) || len(r.gross.list) == 0 {
		return
	}
	if r.deriveTaxFromDifference() || r.deriveNetFromTax() {
		r.net.proven, r.tax.proven = true, true
		return
	}
	for k, total := range r.gross.topCandidates() {
		if total.Minor() <= 0 || total.Decimals != 2 || total.Score < max(page.MinScore, r.gross.best().Score/2) {
			continue
		}
		nets, ts, sum := r.findNetAndTaxParts(total.Minor())
		if ts == nil {
			continue
		}
		if !r.gross.isConfident() { // keep a labelled total, which may be rounded
			r.gross.moveToFront(k, 0)
		}
		r.setToSum(r.tax, ts...)
		r.tax.proven = true
		if nets != nil {
			r.setToSum(r.net, nets...)
		}
		if net := sum - taxes.Sum(ts); nets != nil || r.page.LastAmount(net) != nil && r.promoteAmount(r.net, net) {
			r.net.proven = true
		}
		return
	}
}

// deriveTaxFromDifference sets the tax to the difference between the gross total and a confident net amount, if
// that difference is printed, whole or in parts. It reports whether it set the tax.
func (r *Reader) deriveTaxFromDifference() bool {
	net := r.net.minor()
	d := r.gross.minor() - net
	if !r.net.isConfident() || r.net.best().Decimals != 2 || net == 0 || !taxes.IsPlausible(d, net) || d != 0 && (d < 0) != (net < 0) {
		return false
	}
	if k := slices.IndexFunc(r.tax.list, func(c page.Scored) bool { return value.Abs(c.Minor()) == value.Abs(d) }); k >= 0 {
		r.tax.moveToFront(k, summedScore)
		r.tax.list[0].Value = r.page.FormatAmount(d) // the sign of a credit note's tax is often lost
		return true
	}
	if c := r.page.LastAmount(d); d <= 0 || c != nil {
		return d > 0 && !r.isNonTaxAmount(*c) && r.promoteAmount(r.tax, d)
	}
	var parts []page.Candidate // one per row, without rates: "TAX1 0.45", "TAX2 0.20"
	for _, l := range r.taxes.Lines() {
		if on := l.Amounts; len(on) == 1 && on[0].Minor() > 0 && on[0].Minor() < d && !taxes.Exempt.MatchString(l.Text) && taxes.HasKeyword(r.textBefore(on[0])) {
			parts = append(parts, on[0])
		}
	}
	if taxes.Sum(parts) != d {
		return false
	}
	r.setFromParts(r.tax, parts...)
	return true
}

// isNonTaxAmount reports whether c is not a tax even if it adds up with the net amount to the total: c is a
// service charge, freight, a fee, a discount, or an item's price on a row that also has the unit price.
func (r *Reader) isNonTaxAmount(c page.Candidate) bool {
	price := func(o page.Candidate) bool { return o.At.To <= c.At.From && o.Minor() > 0 && o.Minor() <= c.Minor() }
	label := r.entryAt(c).label
	return taxes.IsServiceCharge(r.rowText(c)) || (taxes.IsNamedDiscount(label) || isNamedFee(label)) && !r.taxes.HasKeywordNear(c.Row, 0) ||
		!r.taxes.HasKeywordFor(c) && (taxes.IsFreight(r.textBefore(c)) || slices.ContainsFunc(taxes.WithCents(r.page.ByRow[c.Row]), price))
}

// isDeduction reports whether c, a candidate for the tax, is withheld, or reduces the total under a label that does not
// name only a tax.
func (r *Reader) isDeduction(c page.Candidate) bool {
	label := r.textBefore(c)
	return locale.Has("withholding taxes", r.entryAt(c).label) ||
		validate.ReducesAmount(c.Minor(), r.gross.minor()) && (!r.taxes.HasKeywordFor(c) || locale.Has("discounts", label))
}

// deriveNetFromTax sets the net amount to the gross total minus a labelled tax, if that amount is printed. It
// reports whether it set the amount.
func (r *Reader) deriveNetFromTax() bool {
	tax, net := r.tax.minor(), r.gross.minor()-r.tax.minor()
	return r.hasUsableTax() && r.tax.best().Decimals == 2 && tax > 0 && net > 0 && taxes.IsPlausible(tax, net) && r.promoteAmount(r.net, net)
}

// hasUsableTax reports whether the tax scores high enough to calculate with. Tax labels also match other amounts,
// which score lower.
func (r *Reader) hasUsableTax() bool { return r.tax.best().Score >= 2*page.MinScore }

// findNetAndTaxParts looks for printed net amounts and taxes that together add up to total, which is in
// hundredths. sum is what they add up to; it may differ from total by cash rounding. taxAmounts is nil if no such
// amounts are found.
func (r *Reader) findNetAndTaxParts(total int64) (nets, taxAmounts []page.Candidate, sum int64) {
	for _, sum := range r.page.Roundings(total) {
		if nets, taxAmounts = r.partsByRate(sum); taxAmounts != nil {
			return nets, taxAmounts, sum
		}
	}
	nets, taxAmounts = r.findNetTaxPair(total)
	return nets, taxAmounts, total
}

const (
	maxTaxRows = 6   // maximum tax table rows searched for a subset that makes the total
	halfCent   = 0.5 // maximum rounding error of a tax, in cents
)

// partsByRate looks for one net amount and one tax per tax rate that together add up to total, which is in
// hundredths. Both results are nil if there are none. If the document prints no net amounts, they are calculated
// from each tax and its rate, and only the taxes are returned. That needs at least two rates, and allows for
// rounding to the cent.
func (r *Reader) partsByRate(total int64) (nets, taxAmounts []page.Candidate) {
	rows := r.taxes.Find()
	for _, set := range slices.Backward(taxes.Subsets(rows[:min(len(rows), maxTaxRows)])) {
		nets, taxAmounts = nil, taxes.Amounts(set)
		for _, x := range set {
			if !slices.ContainsFunc(nets, func(c page.Candidate) bool { return samePosition(c, x.Basis) }) { // provincial and federal tax may share a basis
				nets = append(nets, x.Basis)
			}
		}
		if taxes.Sum(taxAmounts) > 0 && taxes.Sum(nets)+taxes.Sum(taxAmounts) == total {
			return nets, taxAmounts
		}
	}
	taxAmounts = nil
	seen := map[int64]bool{}
	implied, slack := 0.0, 1.0
	for _, l := range r.taxes.Lines() {
		if len(l.Rates) != 1 {
			continue
		}
		rate := value.Hundredths(l.Rates[0].Value)
		k := slices.IndexFunc(l.Amounts, func(a page.Candidate) bool { return a.Minor() > 0 && a.At != l.Rates[0].At })
		if k >= 0 && !seen[rate] && rate > 0 && rate <= taxes.MaxRate && r.mayHoldTotals(l.Row) {
			perCent := 1 + taxes.Whole/float64(rate) // cents of the total per cent of tax
			seen[rate], taxAmounts = true, append(taxAmounts, l.Amounts[k])
			implied, slack = implied+perCent*float64(l.Amounts[k].Minor()), slack+perCent*halfCent
		}
	}
	if len(taxAmounts) < 2 || math.Abs(implied-float64(total)) > slack {
		return nil, nil
	}
	return nil, taxAmounts
}

// findNetTaxPair looks for a net amount and its tax side by side on one row, under a word such as "VAT". The two
// must add up to total, which is in hundredths. Each result has one element, or is nil if there is no such pair.
func (r *Reader) findNetTaxPair(total int64) (nets, taxAmounts []page.Candidate) {
	for _, rw := range r.page.Layout.Rows {
		amounts := taxes.WithCents(r.page.ByRow[rw.Index])
		for _, net := range amounts {
			for _, tax := range amounts {
				if net.Minor()+tax.Minor() == total && tax.Minor() > 0 && taxes.IsPlausible(tax.Minor(), net.Minor()) && r.taxes.HasKeywordNear(rw.Index, taxes.Reach) && r.mayHoldTotals(rw) {
					return []page.Candidate{net}, []page.Candidate{tax}
				}
			}
		}
	}
	return nil, nil
}

// mayHoldTotals reports whether a row is on the first two or last two pages and mentions no cash discount. The
// middle pages of a long document hold line items.
func (r *Reader) mayHoldTotals(rw *layout.Row) bool {
	return (rw.Page < 2 || rw.Page >= len(r.page.Layout.Pages)-2) && !mentionsCashDiscount(rw.Text)
}

// untaxed matches the wording by which an invoice explains why it has no tax.
var untaxed = locale.NewPattern(`(?i){reverse charge}|{tax free}|{outside tax}`)

// deriveUntaxed sets net to the gross total and tax to zero if the invoice states that no tax applies.
func (r *Reader) deriveUntaxed() {
	otherNet := len(r.net.list) > 0 && (r.net.proven || r.net.hasValue()) && r.net.minor() != r.gross.minor()
	if r.tax.proven || !r.gross.isConfident() || otherNet || slices.ContainsFunc(r.tax.list, func(c page.Scored) bool { return c.Score >= page.MinScore && !value.IsZeroAmount(c.Value) }) {
		return
	}
	for _, rw := range r.page.Layout.Rows {
		if m := untaxed.FindStringIndex(rw.Text); m != nil && !taxes.DeniesExemption(rw.Text) {
			r.net.pushFront(asDerived(r.gross.best()))
			r.tax.pushFront(r.derivedZero(rw, m[0], m[1]))
			return
		}
	}
}

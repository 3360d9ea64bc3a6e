package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
)

// deriveNetOfIncludedTax sets the net amount of an invoice whose prices include the tax, so that its subtotal is
// already the total. Standard forms in several scripts state only "of which tax", and use one word for both subtotals.
func (r *Reader) deriveNetOfIncludedTax() {
	isCalculated := r.calculation != nil && r.isTaxIncluded(r.calculation) && r.net.hasValue()
	if !r.page.NonLatin && !isCalculated || !r.isInvoice() || !r.gross.isConfident() || r.totalsAddUp() || r.net.isConfident() && r.net.minor() != r.gross.minor() {
		return
	}
	gross := r.gross.best().Candidate
	slack := max(1, locale.RoundingStep(r.page.Hints.Currency))
	rates := slices.DeleteFunc(slices.Clone(r.page.Candidates), func(c page.Candidate) bool { return c.Type != doc.Percent })
	for _, tax := range r.tax.topCandidates() {
		isIncluded := func(c page.Candidate) bool {
			rate := value.Hundredths(c.Value)
			return rate > 0 && value.Abs(gross.Minor()*rate/(taxes.Whole+rate)-tax.Minor()) <= slack
		}
		isStated := len(rates) == 0 && locale.Has("thereof", r.textBefore(tax.Candidate)) && taxes.IsPlausible(tax.Minor(), gross.Minor()-tax.Minor())
		if tax.Relation != page.NoLabel && tax.Minor() > 0 && (isStated || slices.ContainsFunc(rates, isIncluded)) {
			r.setExactly(r.tax, tax.Candidate)
			r.setExactly(r.net, gross, entry{Candidate: tax.Candidate}.negated().Candidate)
			r.tax.proven, r.net.proven, r.TaxMatchesRate = !isStated, !isStated, !isStated // without a rate, nothing tests the tax
			r.base.list = nil                                                              // the line items include the tax
			return
		}
	}
}

// dropTaxOfDeduction discards a tax that stands in a sentence about a credit or a deposit, as in "Credit memo for 140.00
// including tax", and a net amount from the same sentence.
func (r *Reader) dropTaxOfDeduction() {
	const minSentenceWords = 6
	isDeduction := func(c page.Scored) bool {
		row, before := r.page.Layout.Rows[c.Row], r.textBefore(c.Candidate)
		return row.Cells[0].To >= max(minSentenceWords, c.At.To) && !taxes.HasKeyword(before) &&
			(locale.Has("credit notes", before) || locale.Has("deducting", before) || MentionsAdvance(before))
	}
	if !r.isInvoice() || r.tax.minor() == 0 || !isDeduction(r.tax.best()) {
		return
	}
	row := r.tax.best().Row
	for _, f := range []*amountField{r.net, r.tax} {
		f.list, f.proven = slices.DeleteFunc(f.list, func(c page.Scored) bool { return c.Row == row }), false
	}
}

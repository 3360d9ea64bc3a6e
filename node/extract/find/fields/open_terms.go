package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// currencyUnit is one unit of a currency in hundredths. Smaller differences are rounding.
const currencyUnit = 100

// listOpenTerms returns the open terms of an invoice's total as loose amounts. fs are the final fields, and reading is nil
// if no template was used.
func (r *reader) listOpenTerms(fs []doc.Field, reading *template.Reading, transform layout.Transform) (out []doc.LooseAmount) {
	i := slices.IndexFunc(fs, func(f doc.Field) bool { return isTotal(r.specOf(f)) })
	if i < 0 || !r.isInvoice() {
		return nil
	}
	r.found = fs
	total := fs[i]
	var near []template.Amount
	if reading != nil && !reading.AmountsYielded {
		near = r.match.AmountsNear(total.Value, r.extractedField(r.checks.Due).Value)
	}
	for _, c := range r.findOpenTerms(total, near, reading) {
		at := transform.ToOriginal(doc.Place{Page: r.page.PageNumber(c.Page), Box: c.Box})
		out = append(out, doc.LooseAmount{
			Amount: r.page.FormatAmount(value.Abs(c.Minor())), Text: value.Tidy(r.text(c)), Page: at.Page, Box: at.Box, InTotal: true,
		})
	}
	return out
}

// findOpenTerms returns the terms of total that have no role: the possible arrears under a new label, and the terms
// without a price. The final check decides whether they hold the invoice. reading is nil if no template was used.
func (r *reader) findOpenTerms(total doc.Field, near []template.Amount, reading *template.Reading) []page.Candidate {
	arrears := r.sums.Account.PossibleArrears(minorUnits(total))
	// A known label is not a charge if the reviewer agreed with the rules, which keep its amount out of the total.
	wasArrears := len(arrears) > 0 && r.sums.Account.Separated && reading != nil && reading.Source.RulesRight[total.Name]
	terms := slices.DeleteFunc(slices.Clone(arrears), func(c page.Candidate) bool { return isKnownAmount(c, near) && !wasArrears })
	rest := minorUnits(total)
	for _, c := range terms {
		rest -= c.Minor()
	}
	for _, c := range r.findUnpricedTerms(total, near) {
		isListed := slices.ContainsFunc(terms, func(o page.Candidate) bool { return o.Row == c.Row || c.Minor() == rest })
		if len(arrears) == 0 || !isListed {
			terms = append(terms, c)
		}
	}
	return terms
}

// findUnpricedTerms returns the terms of an untaxed total that have no price and no known label, and that stand beside
// priced items or add a row to the layout.
func (r *reader) findUnpricedTerms(total doc.Field, near []template.Amount) (terms []page.Candidate) {
	net, tax, _ := r.netTaxGross()
	if minorUnits(tax) == 0 {
		terms = r.sums.UnpricedAmounts(minorUnits(total))
	} else if value.Abs(minorUnits(net)+minorUnits(tax)-minorUnits(total)) < currencyUnit && !r.isTaxSumCircular() {
		return nil
	}
	hasPrices := slices.ContainsFunc(near, func(a template.Amount) bool { return a.Priced })
	for _, a := range near {
		if !a.New || !a.Additional || a.Below || a.Priced || r.taxes.IsRateRow(a.Row) ||
			slices.ContainsFunc(terms, func(c page.Candidate) bool { return c.Row == a.Row }) {
			continue
		}
		for _, c := range r.page.CandidatesOnRow(a.Row, doc.Money) {
			isItem := r.sums.IsPricedItem(c) || r.sums.IsLineItem(c) && !hasPrices
			if c.At.Overlaps(a.At) && !isItem && !r.isExtractedAmount(c.Minor()) {
				terms = append(terms, c)
			}
		}
	}
	return slices.DeleteFunc(terms, func(c page.Candidate) bool {
		return value.Abs(c.Minor()) < currencyUnit || isKnownAmount(c, near) || r.sums.Account.Explains(c) || r.adjustmentRows[c.Row]
	})
}

// isKnownAmount reports whether a confirmed invoice had an amount under the label of c, which is among near.
func isKnownAmount(c page.Candidate, near []template.Amount) bool {
	return slices.ContainsFunc(near, func(a template.Amount) bool { return a.Known && a.Row == c.Row && a.At.Overlaps(c.At) })
}

// isExtractedAmount reports whether amount, in hundredths and with either sign, is in the tax table or is the value of
// a field that has passed a check.
func (r *reader) isExtractedAmount(amount int64) bool {
	is := func(n int64) bool { return value.Abs(value.Abs(n)-value.Abs(amount)) < currencyUnit }
	for _, x := range r.taxes.Find() {
		if is(x.Basis.Minor()) || is(x.Amount.Minor()) || is(x.Basis.Minor()+x.Amount.Minor()) {
			return true
		}
	}
	return slices.ContainsFunc(r.found, func(f doc.Field) bool {
		checked := isTotal(r.specOf(f)) || isConfirmed(f) || slices.Contains(f.Checks, validate.Sum)
		return f.Type == doc.Money && checked && is(minorUnits(f))
	})
}

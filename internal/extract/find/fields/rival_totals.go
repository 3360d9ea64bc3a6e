package fields

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/learned/template"
	"github.com/recto-edge/recto/internal/extract/rules/page"
	"github.com/recto-edge/recto/internal/extract/rules/validate"
	"github.com/recto-edge/recto/node/doc"
)

// currencyUnit is one unit of a currency in hundredths. Smaller differences are rounding.
const currencyUnit = 100

// findLooseAmounts returns the amounts of an invoice that only its labels or its learned layout show to need a role. The
// final check decides whether they hold the invoice. fs are the final fields, and reading is nil if no template was used.
func (r *reader) findLooseAmounts(fs []doc.Field, reading *template.Reading, transform layout.Transform) (out []doc.LooseAmount) {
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
	terms := r.findOpenTerms(total, near, reading)
	for k, c := range slices.Concat(terms, r.findLargerTotals(total, reading)) {
		at := transform.ToOriginal(doc.Place{Page: r.page.PageNumber(c.Page), Box: c.Box})
		out = append(out, doc.LooseAmount{
			Amount: r.page.FormatAmount(value.Abs(c.Minor())), Text: value.Tidy(r.text(c)), Page: at.Page, Box: at.Box,
			InTotal: k < len(terms), AmongTotals: k >= len(terms),
		})
	}
	return out
}

// isKnownAmount reports whether a confirmed invoice had an amount under the label of c, which is among near.
func isKnownAmount(c page.Candidate, near []template.Amount) bool {
	return slices.ContainsFunc(near, func(a template.Amount) bool { return a.Known && a.Row == c.Row && a.At.Overlaps(c.At) })
}

// findLargerTotals returns the amounts that exceed total, that no field or sum accounts for, and that stand where the
// confirmed invoices had their total or their amount due. The final check cannot find them, because on the page alone
// they resemble a credit limit or a contract sum. reading is nil if no template was used.
func (r *reader) findLargerTotals(total doc.Field, reading *template.Reading) (out []page.Candidate) {
	if reading == nil {
		return nil
	}
	for _, amount := range reading.Payable {
		if value.Abs(amount) < value.Abs(minorUnits(total))+currencyUnit || r.isExtractedAmount(amount) ||
			amount == minorUnits(r.extractedField(r.checks.Due)) || r.isDiscountedItem(amount, total) {
			continue
		}
		at, _ := r.sourceAmount(total) // if only the template can parse the amount
		at.Value = r.page.FormatAmount(amount)
		if places := r.page.Places(doc.Money, at.Value); len(places) > 0 {
			at = places[len(places)-1]
		}
		out = append(out, at)
	}
	return out
}

// isDiscountedItem reports whether amount, in hundredths, is printed only as a line item of an invoice whose net amount
// and tax add up to total. Such an item exceeds the total if another item is a discount.
func (r *reader) isDiscountedItem(amount int64, total doc.Field) bool {
	net, tax, _ := r.netTaxGross()
	places := r.page.Places(doc.Money, r.page.FormatAmount(amount))
	return minorUnits(tax) != 0 && minorUnits(net)+minorUnits(tax) == minorUnits(total) && !r.isTaxSumCircular() && len(places) > 0 &&
		!slices.ContainsFunc(places, func(c page.Candidate) bool { return !r.sums.IsLineItem(c) })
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

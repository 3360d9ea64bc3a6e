package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
)

// dropContradictedTax omits a receipt's tax if the page contradicts it. A receipt is approved on its total alone,
// so no reviewer would see the wrong tax. An invoice keeps its tax, which then fails a check and is reviewed.
func (r *Reader) dropContradictedTax() {
	if r.checks.Tax < 0 || r.isInvoice() || r.tax.minor() <= 0 || r.gross.minor() <= 0 || !r.isTaxContradicted() {
		return
	}
	if r.net.minor()+r.tax.minor() == r.gross.minor() && r.net.best().Relation == page.NoLabel && !locale.Has("service", r.rowText(r.tax.best().Candidate)) {
		r.net.list = nil // chosen only because it adds up with the wrong tax
	}
	r.tax.list, r.tax.proven, r.net.proven = nil, false, false
}

// isTaxContradicted reports whether the best candidate for the tax cannot be the tax. It is too large for the
// total, is a taxable amount in the tax table, or is a service charge or rounding. An amount without a tax label is
// also contradicted by a tax table with other amounts, and by a net amount and total that do not add up with it.
func (r *Reader) isTaxContradicted() bool {
	tax, total, rows := r.tax.best().Candidate, r.gross.minor(), r.taxes.Find()
	places := r.page.Places(doc.Money, tax.Value)
	named := len(places) == 0 || slices.ContainsFunc(places, r.taxes.HasKeywordFor) // a sum of several taxes is not printed
	if !named && (locale.Has("service", r.rowText(tax)) || locale.Has("rounding", r.rowText(tax))) {
		return true
	}
	if _, sum := taxes.Totals(rows); sum == tax.Minor() && sum < total {
		return false
	}
	if tax.Minor() >= total || r.gross.isConfident() && !taxes.IsPlausible(tax.Minor(), total-tax.Minor()) ||
		slices.ContainsFunc(rows, func(x taxes.Row) bool { return x.Basis.Value == tax.Value }) {
		return true
	}
	if named || r.taxes.IsRateRow(tax.Row) || r.tax.best().Relation == page.RightOf && r.tax.best().Label >= minLabelMatch {
		return false
	}
	if r.sameAfterRounding(r.net.minor()+tax.Minor(), total) {
		return len(rows) > 0 && r.net.best().Row != tax.Row // side by side, they are a row of the tax table
	}
	return len(rows) > 0 || r.net.hasValue()
}

package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// An invoice is approved on its totals, so nobody reviews its other amounts. Those that contradict the totals are left out.

// dropContradictedTaxTable returns fs without a tax table that does not add up to the confirmed tax total.
func (r *reader) dropContradictedTaxTable(fs []doc.Field) []doc.Field {
	r.found = fs
	_, tax, _ := r.netTaxGross()
	if !r.isInvoice() || len(tax.FailedChecks) > 0 || !isConfirmed(tax) && !slices.Contains(tax.Checks, validate.Sum) {
		return fs
	}
	return slices.DeleteFunc(slices.Clone(fs), func(f doc.Field) bool {
		if r.specOf(f).Role() != doc.RoleTaxBreakdown {
			return false
		}
		sum := int64(0)
		for _, row := range f.Rows {
			cell := validate.Cell(row, "amount")
			if cell == nil {
				return false
			}
			sum += minorUnits(*cell)
		}
		return value.Abs(value.Abs(sum)-value.Abs(minorUnits(tax))) >= currencyUnit
	})
}

// dropContradictedAdjustments returns fs without the discounts and charges that do not lead from the sum of the line
// items to the confirmed net total. That sum stays only if it is the net total.
func (r *reader) dropContradictedAdjustments(fs []doc.Field) []doc.Field {
	r.found = fs
	base, net := r.extractedField(r.checks.Base), r.extractedField(r.checks.Adjusted)
	if !r.isInvoice() || !isConfirmed(net) || len(net.FailedChecks) > 0 || !slices.Contains(base.FailedChecks, validate.Sum) {
		return fs
	}
	var out []doc.Field
	for _, f := range fs {
		switch i := r.fieldIndex(f.Name); {
		case i == r.checks.Base && f.Value == net.Value:
			accept.Withdraw(&f, validate.Sum)
		case (i == r.checks.Base || i == r.checks.Taken || i == r.checks.Added) && !r.page.Type.RequiresVerified(f.Name):
			continue
		}
		out = append(out, f)
	}
	return out
}

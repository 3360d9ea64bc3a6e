package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
)

// deductionRoles are the deductions whose fields have no labels, so that only a calculation sets them.
var deductionRoles = []doc.TotalRole{doc.TotalDiscountAfterTax, doc.TotalWithholding, doc.TotalRetention, doc.TotalCredit}

// fieldOfRole returns the index of the field that holds the sum of the lines with a role, or -1.
func (r *Reader) fieldOfRole(role doc.TotalRole) int {
	return slices.IndexFunc(r.page.Fields, func(f doc.FieldSpec) bool { return f.Name == totals.FieldOf(role) })
}

// setDeduction sets the field of a role to the sum of the negative amounts in terms, without its sign.
func (r *Reader) setDeduction(role doc.TotalRole, terms block) {
	if f := r.fieldAt(r.fieldOfRole(role)); len(terms) > 0 {
		r.setExactly(f, terms.negated().candidates()...)
		f.confirm(-terms.sum())
		r.taken.removeCandidates(func(c page.Scored) bool { return terms.contains(c.Candidate) })
	}
}

// setDeductions sets the fields for the withholding taxes, retentions and credits of c, and returns its payments.
func (r *Reader) setDeductions(c *calculation) (payments block) {
	byRole := map[doc.TotalRole]block{doc.TotalDiscountAfterTax: r.discountsAfterTax()}
	for _, e := range c.deductions() {
		if role := r.deductionRole(e); slices.Contains(deductionRoles, role) && r.fieldOfRole(role) >= 0 {
			byRole[role] = append(byRole[role], e)
		} else if !c.lines(roleWithheld).contains(e.Candidate) {
			payments = append(payments, e)
		}
	}
	for _, role := range deductionRoles {
		r.setDeduction(role, byRole[role])
	}
	return payments
}

// splitAtTax divides the discounts and charges of c into those that change the taxable amount and those that do not. The
// printed rate decides, or else the printed order.
func (r *Reader) splitAtTax(c *calculation) (taxed, untaxed block) {
	all := c.adjustments()
	if len(c.taxes()) == 0 {
		return all, nil
	}
	tax := c.taxes()[0]
	for n := len(all); n >= 0; n-- {
		fits := func(rate page.Candidate) bool { return taxes.IsTaxOn(rate, c.opening.sum()+all[:n].sum(), tax.Minor()) }
		isOnlyRate := len(c.taxes()) == 1 || n == len(all) // a second rate may apply to the rest
		if isOnlyRate && slices.ContainsFunc(r.page.CandidatesOnRow(tax.Row, doc.Percent), fits) {
			return all[:n], all[n:]
		}
	}
	if n := slices.IndexFunc(all, func(e entry) bool { return e.Row > tax.Row }); n >= 0 {
		return all[:n], all[n:]
	}
	return all, nil
}

// discountsAfterTax returns the labelled discounts of the calculation that leave its tax unchanged.
func (r *Reader) discountsAfterTax() block {
	if r.calculation == nil || r.fieldOfRole(doc.TotalDiscountAfterTax) < 0 {
		return nil
	}
	_, untaxed := r.splitAtTax(r.calculation)
	return slices.DeleteFunc(untaxed, func(e entry) bool { return r.roleOf(e) != roleDiscount })
}

// netTerms returns the amounts that add up to the net total of the calculation. They include charges after the tax, but no
// discounts after the tax.
func (r *Reader) netTerms() block {
	discounts := r.discountsAfterTax()
	return slices.DeleteFunc(r.calculation.net(), func(e entry) bool { return discounts.contains(e.Candidate) })
}

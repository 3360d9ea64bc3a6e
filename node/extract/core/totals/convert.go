package totals

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// term is an amount that follows the tax. field is empty if no flat field states the amount.
type term struct {
	role   doc.TotalRole
	field  string
	amount int64
}

func sumTerms(terms []term) (sum int64) {
	for _, t := range terms {
		sum += t.amount
	}
	return sum
}

// conversion is a calculation that was built from the flat fields.
type conversion struct {
	Calculation
	v invoice
	// toTotal leads from net plus tax to the stated total, and toDue from there to the amount due.
	toTotal, toDue []term
}

// convert builds the calculation from the flat fields. stored holds the sums of the stored lines, if there are any.
func (v invoice) convert(stored Calculation) conversion {
	c := v.placeTerms(stored)
	c.Taxes = v.splitTax(c.Calculation)
	c.Lines = c.lines()
	return c
}

// placeTerms is convert without the lines and the taxes by rate.
func (v invoice) placeTerms(stored Calculation) conversion {
	c := conversion{Calculation: Calculation{Decimals: v.decimals, HasTotal: true, Rates: stored.Rates}, v: v}
	open := slices.DeleteFunc([]term{
		{doc.TotalDiscountAfterTax, FieldDiscount, v.deduction(FieldDiscount)},
		{doc.TotalWithholding, FieldWithholding, v.withheld()},
		{doc.TotalRetention, FieldRetention, v.deduction(FieldRetention)},
		{doc.TotalCredit, FieldCredit, v.deduction(FieldCredit)},
	}, func(t term) bool { return t.amount == 0 })
	c.setNetAndTax(stored)
	c.reachDue(c.reachTotal(open, stored))
	for _, t := range slices.Concat(c.toTotal, c.toDue) {
		c.add(t.role, t.amount)
	}
	return c
}

// setNetAndTax sets the net total and the tax. The tax table and the total supply what the fields do not state.
func (c *conversion) setNetAndTax(stored Calculation) {
	v := c.v
	var hasNet, hasTax bool
	if c.Tax, hasTax = v.netAmount(v.facts.Tax); !hasTax {
		_, c.Tax = SumTaxes(v.taxTable())
	}
	if c.Net, hasNet = v.netAmount(v.facts.Net); !hasNet {
		c.Net = v.gross - c.Tax
	}
	if stored.Charge != 0 && c.Net == stored.Net+stored.Charge { // the flat net total includes an untaxed charge
		c.Net, c.toTotal = stored.Net, []term{{doc.TotalChargeAfterTax, "", stored.Charge}}
	}
}

// reachTotal finds the terms between net plus tax and the stated total, and returns the other terms of open. Invoices
// print their total before or after a deduction, so only the arithmetic shows where a term belongs.
func (c *conversion) reachTotal(open []term, stored Calculation) []term {
	v := c.v
	rest := v.gross - c.Net - c.Tax - sumTerms(c.toTotal)
	if terms, ok := v.statedGrossTerms(); ok && sumTerms(terms) == rest {
		c.toTotal = append(c.toTotal, terms...)
		return withoutWithheld(open, terms[len(terms)-1].amount)
	}
	charge := term{doc.TotalChargeAfterTax, FieldCharges, v.netSign * v.amount(FieldCharges)}
	if charge.amount == 0 {
		charge = term{doc.TotalChargeAfterTax, "", stored.Charge}
	}
	allowance := term{doc.TotalDiscountAfterTax, fieldAllowances, v.deduction(fieldAllowances)}
	chosen := closestSubset(slices.Concat(open, []term{charge, allowance}), rest)
	c.toTotal = append(c.toTotal, chosen...)
	switch rest -= sumTerms(chosen); {
	case c.Tax == 0 && v.facts.Tax == "" && v.isImpliedTax(Tax{Net: c.Net, Tax: rest}):
		c.Tax = rest
	case value.Abs(rest) <= MaxRounding:
		c.toTotal = append(c.toTotal, term{doc.TotalRounding, "", rest})
	default:
		c.TotalGap, c.Conflicts = rest, append(c.Conflicts, FieldGross)
		c.toTotal = append(c.toTotal, term{doc.TotalUnknown, "", rest})
	}
	return slices.DeleteFunc(open, func(t term) bool { return slices.Contains(chosen, t) })
}

// closestSubset returns the terms whose sum is closest to want, or nil if no sum differs only by rounding. It prefers
// earlier terms.
func closestSubset(terms []term, want int64) (best []term) {
	distance := min(value.Abs(want), MaxRounding+1)
	for set := 1; set < 1<<len(terms) && distance > 0; set++ {
		var subset []term
		for i, t := range terms {
			if set&(1<<i) != 0 {
				subset = append(subset, t)
			}
		}
		if d := value.Abs(want - sumTerms(subset)); d < distance {
			best, distance = subset, d
		}
	}
	return best
}

// reachDue sets the terms between the stated total and the amount due. open holds the deductions that the total lacks.
func (c *conversion) reachDue(open []term) {
	v := c.v
	c.toDue = slices.Concat(open, []term{
		{doc.TotalPayment, FieldPaid, v.paid()},
		{doc.TotalArrears, fieldArrears, v.amount(fieldArrears)},
	})
	due, ok := v.statedDue()
	if !ok {
		return
	}
	c.dropUndeducted(due)
	rest := due - v.gross - sumTerms(c.toDue)
	if rest == 0 {
		return
	}
	if terms, ok := v.statedDueTerms(rest); ok {
		c.toDue = append(c.toDue, terms...)
		if last := terms[len(terms)-1]; last.role == doc.TotalUnknown {
			c.DueGap = last.amount
		}
		return
	}
	role := doc.TotalUnknown
	switch {
	case due == 0 && v.amount(FieldPaid) == 0 && rest*v.sign < 0: // nothing is due, so the invoice is settled
		role = doc.TotalPayment
		if arrears := &c.toDue[len(c.toDue)-1]; arrears.amount > 0 { // and so are the earlier invoices
			rest, arrears.amount = rest+arrears.amount, 0
		}
	case value.Abs(rest) <= MaxRounding && c.TotalGap == 0:
		role = doc.TotalRounding
	default:
		c.Arrears = v.gapInArrears(rest)
		c.DueGap, c.Conflicts = rest-c.Arrears, append(c.Conflicts, FieldDue)
	}
	c.toDue = append(c.toDue, term{role, "", rest})
}

// gapInArrears returns the part of a gap before the amount due that counts towards the arrears. The amount to pay is
// then either the printed amount due, or the total less the printed deductions, and never depends on the gap.
func (v invoice) gapInArrears(gap int64) int64 {
	switch arrears := v.amount(fieldArrears); {
	case arrears == 0 || v.isEntered(fieldArrears) || v.isEntered(FieldDue):
		return 0
	case arrears > 0:
		return max(gap, -arrears)
	}
	return gap
}

// dropUndeducted removes a withheld tax, a payment or arrears that a field has, but that the amount due does not
// include. An amount that a reviewer entered always counts.
func (c *conversion) dropUndeducted(due int64) {
	excess := c.v.gross + sumTerms(c.toDue) - due
	find := func(role doc.TotalRole) *term {
		if i := slices.IndexFunc(c.toDue, func(t term) bool { return t.role == role && !c.v.isEntered(t.field) }); i >= 0 {
			return &c.toDue[i]
		}
		return &term{}
	}
	switch withheld, paid := find(doc.TotalWithholding), find(doc.TotalPayment); {
	case excess == withheld.amount && value.Abs(paid.amount) >= value.Abs(excess):
		paid.amount -= excess // EN 16931 has no withholding tax, so issuers include it in the prepayment
	case excess == withheld.amount:
		withheld.amount = 0
	case excess == paid.amount:
		paid.amount = 0
	case excess == find(doc.TotalArrears).amount && excess == -c.v.paid(): // the payment was also read as arrears
		find(doc.TotalArrears).amount = 0
	}
}

// statedDue returns the amount due that the invoice states. A derived amount states nothing, unless it is zero because
// the invoice is marked as paid.
func (v invoice) statedDue() (int64, bool) {
	due, ok := v.parse(v.value(FieldDue))
	if !ok || due != 0 && IsDerived(v.field(FieldDue)) || v.hasSupersededDue() {
		return 0, false
	}
	if v.facts.Credit || v.gross < 0 && v.amount(fieldArrears) == 0 { // a refund is printed with or without a minus sign
		due = v.sign * value.Abs(due)
	}
	return due, true
}

// deductionFields are the deductions that the equations of the invoice type do not name, because their place varies.
var deductionFields = []string{FieldDiscount, FieldWithholding, FieldRetention, FieldCredit}

// DeductionFields returns the fields that Deductions assigns to the total or to the amount due.
func DeductionFields() []string { return slices.Clone(deductionFields) }

// IsDeductionField reports whether t is the invoice type, and name is one of DeductionFields.
func IsDeductionField(t doc.Type, name string) bool {
	return t.Name == doc.TypeBooked && slices.Contains(deductionFields, name)
}

// Deductions returns the fields, besides those in the type's equations, that are deducted to reach the field total of
// the invoice with the fields fs. total is FieldGross or FieldDue. A field without a value belongs to FieldDue.
func Deductions(total string, fs []doc.Field) []string {
	if total != FieldGross && total != FieldDue {
		return nil
	}
	var inTotal []term
	if slices.ContainsFunc(fs, func(f doc.Field) bool { return slices.Contains(deductionFields, f.Name) }) {
		inTotal = newInvoice(&doc.Result{Fields: fs}).placeTerms(Calculation{}).toTotal
	}
	return slices.DeleteFunc(slices.Clone(deductionFields), func(name string) bool {
		// The adjustments of an e-invoice include its withholding tax.
		isAdjustment := slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Name == name && f.Source == doc.FromXML })
		isInTotal := slices.ContainsFunc(inTotal, func(t term) bool { return t.field == name })
		return isAdjustment || isInTotal != (total == FieldGross)
	})
}

// HasEnteredChargeAfterTax reports whether a reviewer has entered a charge that lies between net plus tax and the total
// of the invoice with the fields fs. Any other charge is part of the net total.
func HasEnteredChargeAfterTax(fs []doc.Field) bool {
	r := &doc.Result{Fields: fs}
	if charge := r.Field(FieldCharges); charge == nil || charge.Source != doc.FromPerson {
		return false
	}
	isCharge := func(t term) bool { return t.field == FieldCharges }
	return slices.ContainsFunc(newInvoice(r).placeTerms(Calculation{}).toTotal, isCharge)
}

// BeforeDeductions returns the stated total of r plus any withheld tax, retention and credit that this total deducts.
// They change who is paid and when, but not what the invoice charges.
func BeforeDeductions(r *doc.Result) string {
	v := newInvoice(r)
	if !v.hasGross {
		return v.facts.Gross
	}
	c := v.placeTerms(Calculation{})
	deducted := sumTerms(slices.DeleteFunc(c.toTotal, func(t term) bool {
		return t.role != doc.TotalWithholding && t.role != doc.TotalRetention && t.role != doc.TotalCredit
	}))
	if deducted == 0 {
		return v.facts.Gross
	}
	return c.Format(v.gross - deducted)
}

// Package totals implements the arithmetic on the calculation of an invoice's totals, doc.Result.Totals.
//
// Readers store the printed lines. Reviewers, language models and layout templates change only the flat fields, such
// as net_total. Of returns the calculation that agrees with both, so review, checks and exports have the same amounts.
package totals

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// MaxRounding is the largest difference, in cents, that counts as rounding. Some countries round totals to whole units.
const MaxRounding = 99

// Calculation holds the lines of an invoice's totals and their sums. Each amount is an integer with Decimals decimals,
// and has the sign with which it counts: a payment is negative if the stated total is positive.
type Calculation struct {
	Lines    []doc.TotalLine
	Decimals int
	// HasTotal is false if the invoice has no usable total. All amounts are then zero.
	HasTotal bool

	// The terms of Gross. Discount and Charge follow the tax, and are not part of Net.
	Net, Tax, Discount, Charge, Rounding int64
	// The terms that lead from Gross to Due.
	Withheld, Retained, Credit, Paid int64
	// Arrears is the balance of earlier invoices.
	Arrears int64
	// TotalGap and DueGap are the parts of Gross and Due that have no known role.
	TotalGap, DueGap int64

	// Taxes divides Tax, and Net except for rounding, by tax class.
	Taxes []Tax
	// Rates lists the rates that the tax lines and the tax table state.
	Rates []string
	// Conflicts names the fields that do not follow from the other amounts: FieldGross, FieldDue or both.
	Conflicts []string
}

// Gross returns the total that the invoice charges, before withholding tax, retention, credits and payments.
func (c Calculation) Gross() int64 {
	return c.Net + c.Tax + c.Discount + c.Charge + c.Rounding + c.TotalGap
}

// Due returns the amount that is payable to the supplier now, without Arrears.
func (c Calculation) Due() int64 {
	return c.Gross() + c.Withheld + c.Retained + c.Credit + c.Paid + c.DueGap
}

// HasDeduction reports whether c has a discount after tax, a withheld tax, a retention or a credit.
func (c Calculation) HasDeduction() bool {
	return c.Discount != 0 || c.Withheld != 0 || c.Retained != 0 || c.Credit != 0
}

// Format returns an amount of c in canonical form.
func (c Calculation) Format(n int64) string { return value.FormatScaled(n, c.Decimals) }

// ContradictsRates reports whether the invoice states tax rates, and they do not yield its tax.
func (c Calculation) ContradictsRates() bool {
	return len(c.Rates) > 0 && slices.ContainsFunc(c.Taxes, func(t Tax) bool { return t.Rate == "" })
}

// add adds n to the sum of a role, and reports whether the role changes the running sum.
func (c *Calculation) add(role doc.TotalRole, n int64) bool {
	switch role {
	case doc.TotalItems, doc.TotalDiscount, doc.TotalBilled, doc.TotalCharge:
		c.Net += n
	case doc.TotalTax:
		c.Tax += n
	case doc.TotalDiscountAfterTax:
		c.Discount += n
	case doc.TotalChargeAfterTax:
		c.Charge += n
	case doc.TotalRounding:
		c.Rounding += n
	case doc.TotalWithholding:
		c.Withheld += n
	case doc.TotalRetention:
		c.Retained += n
	case doc.TotalCredit:
		c.Credit += n
	case doc.TotalPayment:
		c.Paid += n
	case doc.TotalArrears:
		c.Arrears += n
	case doc.TotalIncludedTax:
		c.Net, c.Tax = c.Net-n, c.Tax+n
		return false
	default:
		return false
	}
	return true
}

// Of returns the calculation of the invoice r, which may be nil. It has the stored lines if they agree with the flat
// fields. Otherwise, and if r has no lines, the flat fields are converted to lines.
func Of(r *doc.Result) Calculation {
	v := newInvoice(r)
	if !v.hasGross {
		return Calculation{Lines: v.Totals, Decimals: v.decimals}
	}
	c, agrees := v.sumStored()
	if !agrees {
		return v.convert(c).Calculation
	}
	c.Taxes = v.splitTax(c)
	return c
}

// Store sets r.Totals to the lines of Of(r), if r is an invoice. Call it after the amounts of r have changed.
func Store(r *doc.Result) {
	if r.Type == doc.TypeBooked {
		r.Totals = append([]doc.TotalLine{}, Of(r).Lines...)
	}
}

// sumStored adds up the stored lines, and reports whether they agree with the flat fields.
func (v invoice) sumStored() (c Calculation, agrees bool) {
	c = Calculation{Lines: v.Totals, Decimals: v.decimals, HasTotal: true, Rates: v.statedRates()}
	firstTax := slices.IndexFunc(v.Totals, isTax)
	hasGap, passesTotal := false, false
	for i, l := range v.Totals {
		n, ok := v.parse(l.Amount)
		role := l.Role
		if role == doc.TotalUnknown { // the flat fields must confirm one of these roles
			role, hasGap = doc.TotalPayment, hasGap || l.Derived
			if i < firstTax {
				role = doc.TotalCharge
			}
		}
		if c.add(role, n) && !ok || role == doc.TotalUnexplained && l.Derived {
			hasGap = true
		}
		isAfterTaxes := !slices.ContainsFunc(v.Totals[i+1:], func(o doc.TotalLine) bool { return o.Role == doc.TotalTax })
		passesTotal = passesTotal || isAfterTaxes && c.Paid == 0 && c.Due() == v.gross
	}
	due, hasDue := v.parse(v.value(FieldDue))
	hasTotal := c.Gross() == v.gross || passesTotal && (hasDue || c.Rounding+c.Charge == 0)
	if len(v.Totals) == 0 || hasGap || !hasTotal || hasDue && due != c.Due()+c.Arrears {
		return c, false
	}
	return c, v.hasTermsOf(c)
}

// hasTermsOf reports whether the flat fields have the net total, the tax and the deductions of c.
func (v invoice) hasTermsOf(c Calculation) bool {
	if slices.ContainsFunc([]string{fieldItems, fieldAllowances, FieldCharges, FieldTaxes}, v.isEntered) {
		return false
	}
	net, hasNet := v.netAmount(v.facts.Net)
	tax, _ := v.netAmount(v.facts.Tax)
	if hasNet && net != c.Net && net != c.Net+c.Charge || tax != c.Tax {
		return false
	}
	stated := [...]int64{
		v.deduction(FieldDiscount), v.withheld(), v.deduction(FieldRetention), v.deduction(FieldCredit),
		v.paid(), v.amount(fieldArrears),
	}
	return stated == [...]int64{c.Discount, c.Withheld, c.Retained, c.Credit, c.Paid, c.Arrears}
}

func isTax(l doc.TotalLine) bool { return l.Role == doc.TotalTax || l.Role == doc.TotalIncludedTax }

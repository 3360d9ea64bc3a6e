package totals

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// The flat fields of an invoice's totals. A deduction counts with or without a minus sign.
const (
	FieldCharges     = "charge_total"
	FieldNet         = "net_total"
	FieldTax         = "tax_total"
	FieldTaxes       = "taxes"
	FieldGross       = "gross_total"
	FieldDiscount    = "discount_after_tax"
	FieldWithholding = "withholding_total"
	FieldRetention   = "retention_total"
	FieldCredit      = "credit_total"
	FieldPaid        = "prepaid_total"
	FieldDue         = "due_total"

	fieldItems      = "line_total"
	fieldAllowances = "allowance_total"
	fieldArrears    = "previous_balance"
)

var fieldOfRole = map[doc.TotalRole]string{
	doc.TotalItems: fieldItems, doc.TotalDiscount: fieldAllowances, doc.TotalCharge: FieldCharges,
	doc.TotalTax: FieldTax, doc.TotalIncludedTax: FieldTax,
	doc.TotalDiscountAfterTax: FieldDiscount, doc.TotalChargeAfterTax: FieldCharges,
	doc.TotalWithholding: FieldWithholding, doc.TotalRetention: FieldRetention, doc.TotalCredit: FieldCredit,
	doc.TotalPayment: FieldPaid, doc.TotalArrears: fieldArrears,
}

// FieldOf returns the flat field that holds the sum of the lines with a role, or "" if there is none.
func FieldOf(role doc.TotalRole) string { return fieldOfRole[role] }

// IsAmountField reports whether the named field of an invoice is a term or a result of its calculation.
func IsAmountField(name string) bool {
	return slices.Contains(slices.AppendSeq([]string{FieldNet, FieldGross, FieldDue}, maps.Values(fieldOfRole)), name)
}

// inferringMethods are the methods that report a derived amount only through its evidence.
var inferringMethods = []string{"sum", "statement", accept.MethodTemplate}

// IsDerived reports whether Recto calculated the value of f instead of reading it.
func IsDerived(f doc.Field) bool {
	switch {
	case f.Source != doc.FromText && f.Source != doc.FromOCR || f.Type == doc.Table:
		return false
	case f.Method == accept.Derived:
		return true
	case f.Type != doc.Money || !slices.Contains(inferringMethods, f.Method) || !slices.Contains(f.Checks, accept.Derived):
		return false
	}
	return accept.Has(f, accept.Inferred) || f.Box == nil || IsSumOfParts(f) // evidence is optional
}

// IsSumOfParts reports whether f adds up amounts that are printed separately, such as the tax of each rate.
func IsSumOfParts(f doc.Field) bool { return strings.Contains(f.Raw, " + ") }

// invoice reads the flat fields of a result as integers.
type invoice struct {
	*doc.Result
	facts    doc.Facts
	decimals int
	gross    int64 // the stated total
	hasGross bool
	// sign is that of the total. netSign is -1 for a credit note that prints a minus sign only on the total, or only on
	// the other amounts.
	sign, netSign int64
}

func newInvoice(r *doc.Result) invoice {
	v := invoice{Result: cmp.Or(r, &doc.Result{}), facts: r.Facts(), sign: 1, netSign: 1}
	v.decimals = Decimals(v.Result)
	v.gross, v.hasGross = v.parse(v.facts.Gross)
	net, hasNet := v.parse(v.facts.Net)
	if tax, hasTax := v.parse(v.facts.Tax); v.facts.Gross == "" && hasNet && hasTax {
		v.gross, v.hasGross = net+tax, true
	}
	if v.gross < 0 {
		v.sign = -1
	}
	if hasNet && (v.facts.Credit || v.gross < 0) && (net < 0) != (v.gross < 0) {
		v.netSign = -1
	}
	return v
}

// Decimals returns the decimals of the calculation of r: three if an amount needs them, and otherwise two.
func Decimals(r *doc.Result) int {
	for _, f := range r.Fields {
		if hasThirdDecimal(f) || f.Name == FieldTaxes && slices.ContainsFunc(slices.Concat(f.Rows...), hasThirdDecimal) {
			return value.MaxDecimals
		}
	}
	return value.UsualDecimals
}

func hasThirdDecimal(f doc.Field) bool {
	if f.Type != doc.Money {
		return false
	}
	n, ok := doc.Thousandths(f.Value)
	return ok && n%10 != 0
}

func (v invoice) parse(amount string) (int64, bool) {
	parse := doc.Cents
	if v.decimals == value.MaxDecimals {
		parse = doc.Thousandths
	}
	if n, ok := parse(amount); ok {
		return n, true
	}
	return 0, false
}

// field returns the named field, or the zero value.
func (v invoice) field(name string) doc.Field {
	if f := v.Field(name); f != nil {
		return *f
	}
	return doc.Field{}
}

func (v invoice) value(name string) string { return strings.TrimSpace(v.field(name).Value) }

// amount returns the amount in the named field, or zero.
func (v invoice) amount(name string) int64 {
	n, _ := v.parse(v.value(name))
	return n
}

// netAmount parses a net amount or a tax, and gives it the sign with which it counts towards the total.
func (v invoice) netAmount(amount string) (int64, bool) {
	n, ok := v.parse(amount)
	return v.netSign * n, ok
}

// deduction returns the amount in the named field with the opposite sign to the total.
func (v invoice) deduction(name string) int64 { return -v.sign * value.Abs(v.amount(name)) }

// paid returns the prepayment as a term. Only an e-invoice can state a prepayment that adds to the amount due.
func (v invoice) paid() int64 {
	if v.field(FieldPaid).Source == doc.FromXML {
		return -v.amount(FieldPaid)
	}
	return v.deduction(FieldPaid)
}

// withheld returns the taxes that the buyer pays to the state, as a deduction.
func (v invoice) withheld() int64 {
	return v.deduction(FieldWithholding) + v.deduction(fieldSplitPayment)
}

// isEntered reports whether a reviewer entered the named field.
func (v invoice) isEntered(name string) bool { return v.field(name).Source == doc.FromPerson }

// cell returns the value of a column in a table row, or "".
func cell(row []doc.Field, column string) string {
	if i := slices.IndexFunc(row, func(f doc.Field) bool { return f.Name == column }); i >= 0 {
		return row[i].Value
	}
	return ""
}

package validate

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/totals"
)

// adjustments lists, for each total of an invoice, the signed amounts that only e-invoices state and that are part
// of the total. They are not fields of the invoice type, because they are never extracted from a page.
var adjustments = map[string][]string{
	"gross_total": {"gross_adjustment"},
	"due_total":   {"rounding", "third_party_total", "due_adjustment"},
}

// statedAdjustments returns a term for each of the e-invoice amounts in fs that adjust the field total.
func statedAdjustments(total string, fs []doc.Field) (terms []doc.EquationTerm) {
	for _, name := range adjustments[total] {
		if f := Cell(fs, name); f != nil && f.Source == doc.FromXML && f.Value != "" {
			terms = append(terms, doc.EquationTerm{Field: name})
		}
	}
	return terms
}

// TermsOf is like ParseSum for a document with the fields fs. An invoice's equation also has the deductions, such as
// withholding tax, that its calculation places before the total of that equation.
func TermsOf(t doc.Type, check string, fs []doc.Field) ([]Term, bool) {
	terms, ok := ParseSum(t, check)
	if !ok {
		return nil, false
	}
	if t.Name == doc.TypeBooked && totals.HasEnteredChargeAfterTax(fs) {
		terms = moveChargeAfterTax(t, terms)
	}
	return slices.Insert(terms, len(terms)-1, DeductionsOf(t, terms[len(terms)-1].Field, fs)...), true
}

// moveChargeAfterTax removes the charge from the equation of the net total, and adds it to that of the gross total.
func moveChargeAfterTax(t doc.Type, terms []Term) []Term {
	charge := slices.IndexFunc(t.Fields, func(f doc.FieldSpec) bool { return f.Name == totals.FieldCharges })
	isCharge, last := func(x Term) bool { return x.Field == charge }, len(terms)-1
	switch total := t.Fields[terms[last].Field].Name; {
	case total == totals.FieldNet:
		return slices.DeleteFunc(slices.Clone(terms), isCharge)
	case total == totals.FieldGross && charge >= 0 && !slices.ContainsFunc(terms, isCharge):
		return slices.Insert(slices.Clone(terms), last, Term{Field: charge, Sign: 1, Optional: true})
	}
	return terms
}

// DeductionsOf returns the terms that TermsOf adds to the equation of the field with the index total.
func DeductionsOf(t doc.Type, total int, fs []doc.Field) (terms []Term) {
	if t.Name != doc.TypeBooked || total < 0 {
		return nil
	}
	for _, name := range totals.Deductions(t.Fields[total].Name, fs) {
		i := slices.IndexFunc(t.Fields, func(f doc.FieldSpec) bool { return f.Name == name })
		isInEquation := slices.ContainsFunc(t.Checks, func(check string) bool { return strings.Contains(check, name) })
		if i >= 0 && !isInEquation {
			terms = append(terms, Term{Field: i, Sign: -1, Optional: true, Unsigned: true})
		}
	}
	return terms
}

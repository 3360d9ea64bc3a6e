package payment

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// amount returns what remains payable according to the calculation c, or "" if the invoice has no total.
func (v invoice) amount(c totals.Calculation) string {
	facts := v.Facts()
	if c.HasTotal {
		if facts.Credit && c.Gross() >= 0 {
			return c.Format(-c.Due())
		}
		return c.Format(c.Due())
	}
	due := v.field(totals.FieldDue).Value // the total may be too large or too precise for a calculation
	if due == "" && len(Deductions(v.Result)) == 0 {
		due = facts.Gross
	}
	switch {
	case !doc.IsDecimal(due):
		return ""
	case facts.Credit && strings.Trim(due, "-0.") != "":
		return "-" + strings.TrimPrefix(due, "-")
	}
	return due
}

// UnverifiedInputs returns the unverified fields on which the amount of the invoice r depends.
func UnverifiedInputs(r *doc.Result) []doc.Field {
	return invoice{Result: r}.unverifiedInputs(totals.Of(r))
}

func (v invoice) unverifiedInputs(c totals.Calculation) []doc.Field {
	gross, due := v.field(v.FactField("gross")), v.field(totals.FieldDue)
	inputs := []doc.Field{v.field("type_code"), due} // the type code sets the sign
	switch {
	case strings.TrimPrefix(due.Value, "-") == c.Format(value.Abs(c.Due())):
		if totals.IsDerived(due) {
			inputs = append(inputs, gross)
		}
	case gross.Value == "":
		inputs = append(append(inputs, v.field(totals.FieldNet), v.field(totals.FieldTax)), Deductions(v.Result)...)
	case strings.TrimPrefix(gross.Value, "-") == c.Format(value.Abs(c.Due())):
		inputs = append(inputs, gross)
	default:
		inputs = append(append(inputs, gross), Deductions(v.Result)...)
	}
	return slices.DeleteFunc(inputs, func(f doc.Field) bool { return f.Value == "" || isDecided(f) })
}

// Deductions returns the payments and deductions of the invoice r that have an amount.
func Deductions(r *doc.Result) (fs []doc.Field) {
	for _, name := range append(totals.DeductionFields(), totals.FieldPaid) {
		if f := r.Field(name); f != nil && strings.Trim(f.Value, "-0.") != "" {
			fs = append(fs, *f)
		}
	}
	return fs
}

// MixesCurrencies reports whether the amount due or a deduction of the invoice r is printed in another currency than its
// total, and no reviewer has entered the amount to pay. An approval does not settle that, because it converts nothing.
func MixesCurrencies(r *doc.Result) bool {
	v := invoice{Result: r}
	gross, due := v.field(v.FactField("gross")), v.field(totals.FieldDue)
	if !isInvoice(r) || gross.Currency == "" || gross.Source == doc.FromPerson || due.Source == doc.FromPerson {
		return false
	}
	return slices.ContainsFunc(append(Deductions(r), due), func(f doc.Field) bool {
		return f.Currency != "" && f.Currency != gross.Currency && f.Source != doc.FromPerson && !value.IsZeroAmount(f.Value)
	})
}

// isDecided reports whether no reviewer has to be asked about f. doc.Field.IsVerified is stricter.
func isDecided(f doc.Field) bool { return f.Accepted || f.Source == doc.FromPerson }

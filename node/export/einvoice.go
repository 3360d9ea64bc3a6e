package export

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/totals"
)

// eInvoiceColumns hold values that only e-invoices state, and that are therefore not fields of the invoice type. The
// amounts explain why the total differs from net plus tax, and the amount due from the total. A domestic account
// and withholding tax may also come from the page.
var eInvoiceColumns = []column{
	{"withholding_total", kindMoney}, {"split_payment_total", kindMoney}, {"gross_adjustment", kindMoney}, {"due_adjustment", kindMoney},
	{"invoice_series", kindText}, {"account_number", kindText},
}

// DeductionFields are the fields of the deductions from an invoice's total. Their columns follow the established ones.
var DeductionFields = []string{totals.FieldWithholding, totals.FieldRetention, totals.FieldCredit, totals.FieldDiscount}

// addedFields lists the fields that built-in types have gained, which follow the others, in the order of their columns.
var addedFields = map[string][]string{
	doc.TypeBooked:   append([]string{"previous_balance"}, DeductionFields...),
	"bank_statement": {"account_number", "account_holder", "period_start", "period_end"},
}

// SplitAddedFields returns t without its addedFields, and those fields, whose columns come last. A user's own type of the
// same name has keywords, and keeps its order.
func SplitAddedFields(t doc.Type) (rest doc.Type, added []doc.FieldSpec) {
	for _, name := range addedFields[t.Name] {
		if f, ok := t.Field(name); ok && (t.Name == doc.TypeBooked || len(t.Keywords) == 0) && f.Type != doc.Table {
			added = append(added, f)
			t.Fields = slices.DeleteFunc(slices.Clone(t.Fields), func(o doc.FieldSpec) bool { return o.Name == name })
		}
	}
	return t, added
}

// trailingColumns returns the eInvoiceColumns for an export of type t, without those that existing has. They come last,
// so that the other columns keep their positions. Only the invoice type with its amount due has them.
func trailingColumns(t doc.Type, existing []column) []column {
	if _, hasDue := t.Field("due_total"); t.Name != doc.TypeBooked || !hasDue {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(eInvoiceColumns), func(c column) bool { return uniqueColumnName(c.name, existing) != c.name })
}

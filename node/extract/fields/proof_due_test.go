package fields_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/types"
)

// TestWhatStandsUnderTheTotal: which amount is proven to be due, if any.
func TestWhatStandsUnderTheTotal(t *testing.T) {
	t.Parallel()
	invoice := types.Shipped()[slices.IndexFunc(types.Shipped(), func(x doc.Type) bool { return x.Name == "invoice" })]
	for _, c := range []struct {
		under []string
		due   string
	}{
		{[]string{"Thank you for your order."}, "110.00"},
		{[]string{"We accept Visa and Mastercard."}, "110.00"},
		{[]string{"A fee of 25.00 applies to all overdue accounts."}, "110.00"},
		{[]string{"Equivalent in EUR|128.70"}, "110.00"},
		{[]string{"First on 28.03.2026|50.00", "Second on 28.04.2026|60.00"}, "110.00"},
		{[]string{"Less retention|5.50", "Now payable|104.50"}, "104.50"},
		{[]string{"EFTPOS|110.00", "Owing|0.00"}, "0.00"},
		{[]string{"Visa ending 4417|110.00"}, ""},
		{[]string{"Sorted out on your Amex, many thanks."}, ""},
		{[]string{"We have put the 30.00 that we hold towards this."}, ""},
		{[]string{"Labour|70.00", "Parts|40.00"}, ""},
		{[]string{"First on 28.03.2026|50.00"}, ""},
	} {
		lines := append([]string{"Invoice No 4711", "Date 14.03.2026", "Net total|100.00", "VAT 10%|10.00", "Gross total|110.00"}, c.under...)
		got := ""
		if f := get(fields.Pick(page(lines...), invoice), "due_total"); f != nil && slices.Contains(f.Checks, "proven") {
			got = f.Value
		}
		if got != c.due {
			t.Errorf("%q: %q is proven to be due, want %q", c.under, got, c.due)
		}
	}
}

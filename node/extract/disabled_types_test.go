package extract

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

func TestDisabledType_IsNeverDetected(t *testing.T) {
	t.Parallel()
	const reminder = "Northway Estates\n\nPayment reminder\n\nReference:     L-1041\nDate:          14 March 2026\n\nPlease pay the open amount of 120.00."
	const order = "Northway Estates\n\nPurchase order\n\nOrder no:     PO-1041\nOrder date:   14 March 2026\n\nTotal:   120.00 EUR"
	own := doc.Type{Name: "payment_reminder", Title: "Payment reminder", Fields: []doc.FieldSpec{{Name: "reference", Type: doc.Identifier}}}
	for _, c := range []struct {
		disabled, want string
		reading        doc.Reading
		own            []doc.Type
	}{
		{"invoice", "generic", joineryInvoice("below", ""), []doc.Type{own}},
		{"purchase_order", "generic", printedFrom(doc.FromText, order), nil},
		{"notice", "generic", printedFrom(doc.FromText, reminder), nil},
		{"notice", own.Name, printedFrom(doc.FromText, reminder), []doc.Type{own}},
	} {
		all := append(types.Shipped(), c.own...)
		all[slices.IndexFunc(all, func(t doc.Type) bool { return t.Name == c.disabled })].Disabled = true
		out, err := New(Config{}).Answer(WordsFromPages(c.reading), Question{Types: all})
		isHeld := out.Result.Route == doc.RouteReview && out.Result.HasWarning(doc.WarnTypeDisabled)
		if err != nil || out.Result.Type != c.want || isHeld != (c.want == "generic") {
			t.Errorf("without %s: type %s, warnings %v, error %v", c.disabled, out.Result.Type, out.Result.Warnings, err)
		}
	}
}

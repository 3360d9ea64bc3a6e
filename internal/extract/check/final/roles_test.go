package final

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/internal/extract/papertest"
	"github.com/recto-edge/recto/node/doc"
)

func isUnexplained(f Failure) bool { return f.Warning.Code == doc.WarnAmountUnexplained }

func TestRolesNeedEvidence(t *testing.T) {
	t.Parallel()
	invoice, copied := papertest.Type(t, types.Invoice), papertest.Type(t, types.Invoice)
	copied.Name = "bill"
	const taxed = "net=100.00@100.00 tax=12.00@12.00 gross=112.00@112.00"
	for _, c := range []struct {
		page, values string
		want         bool
	}{
		{"Net=100.00;Sales tax=12.00;Total=112.00", taxed, false},
		{"Net=100.00;Zuzzle 12%=12.00;Total=112.00", taxed, false},
		{"Net=100.00;Zuzzle=12.00;Total=112.00", taxed, true},
		{"Net=100.00;Tourist tax=12.00;Total=112.00", taxed, true},
		{"Net=100.00;Tip 12%=12.00;Total=112.00", taxed, true},
		{"Left over=-20.00;March=90.00;Postage=5.00;Total=75.00", "gross=75.00@75.00", true},
		{"March=90.00;Discount=-20.00;Postage=5.00;Total=75.00", "gross=75.00@75.00", false},
		{"Net=100;Zuzzle=60;Total=160", "net=100.00@100 tax=60.00@60 gross=160.00@160", true},
		{"Hire      2      400=800;Van       3      300=900", "gross=800.00@800", true},
		{"Hire      2      400=800;Van       3      300=900;Zuzzle=1700", "gross=1700.00@1700", false},
	} {
		pages := pageWith(c.page)
		for _, typ := range []doc.Type{invoice, copied} {
			if got := Check(typ, acceptedAs(t, pages, c.values), pages); slices.ContainsFunc(got, isUnexplained) != c.want {
				t.Errorf("%s with %s: got %+v, want unexplained: %v", typ.Name, c.page, got, c.want)
			}
		}
	}
}

func TestReceiptWithExcessPaymentFails(t *testing.T) {
	t.Parallel()
	for rows, want := range map[string]bool{
		"Visa=53.00": true, "Visa=26.50;Mastercard=26.50": true, "Tip=£5;Card=£53": true,
		"Visa=48.00;Visa=48.00": false, "Visa=24.00;Mastercard=24.00": false, "Cash=50.00": false,
	} {
		pages := pageWith("Total=£48.00;" + rows)
		res := acceptedAs(t, pages, "gross=48.00@£48.00")
		res.Fields[0].Name = receiptTotalField
		if got := Check(papertest.Type(t, types.Receipt), res, pages); slices.ContainsFunc(got, isUnexplained) != want {
			t.Errorf("%s: got %+v, want unexplained: %v", rows, got, want)
		}
	}
}

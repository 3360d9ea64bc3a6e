package final

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/store/migrate"
)

func isUnexplained(f Failure) bool { return f.Warning.Code == doc.WarnAmountUnexplained }

func TestRolesNeedEvidence(t *testing.T) {
	t.Parallel()
	invoice, copied := fixturetest.Type(t, types.Invoice), fixturetest.Type(t, types.Invoice)
	copied.Name = "bill"
	imported := copied
	imported.Schema = []byte("{}")
	const taxed = "net=100.00@100.00 tax=12.00@12.00 gross=112.00@112.00"
	for _, c := range []struct {
		page, values string
		want         doc.WarningCode
	}{
		{"Net=100.00;Sales tax=12.00;Total=112.00", taxed, ""},
		{"Net=100.00;Zuzzle 12%=12.00;Total=112.00", taxed, ""},
		{"Net=100.00;Zuzzle=12.00;Total=112.00", taxed, doc.WarnRoleAssumed},
		{"Net=100.00;Tourist tax=12.00;Total=112.00", taxed, doc.WarnRoleAssumed},
		{"Net=100.00;Tip 12%=12.00;Total=112.00", taxed, doc.WarnRoleAssumed},
		{"Left over=-20.00;March=90.00;Postage=5.00;Total=75.00", "gross=75.00@75.00", doc.WarnRoleAssumed},
		{"March=90.00;Discount=-20.00;Postage=5.00;Total=75.00", "gross=75.00@75.00", ""},
		{"Net=100;Zuzzle=60;Total=160", "net=100.00@100 tax=60.00@60 gross=160.00@160", doc.WarnRoleAssumed},
		{"Hire      2      400=800;Van       3      300=900", "gross=800.00@800", doc.WarnTotalAmongItems},
		{"Hire      2      400=800;Van       3      300=900;Zuzzle=1700", "gross=1700.00@1700", ""},
	} {
		pages := pageWith(c.page)
		for _, typ := range []doc.Type{invoice, copied, imported} {
			got := slices.DeleteFunc(Check(typ, acceptedAs(t, pages, c.values), pages), func(f Failure) bool {
				return f.Warning.Code != doc.WarnRoleAssumed && f.Warning.Code != doc.WarnTotalAmongItems
			})
			if w := append(got, Failure{})[0].Warning; w.Code != c.want {
				t.Errorf("%s with %s: got %q, want %q", typ.Name, c.page, w.Code, c.want)
			}
		}
	}
}

func TestRoleThatAnEarlierReleaseDismissed(t *testing.T) {
	t.Parallel()
	pages := pageWith("Net=100.00;Zuzzle=12.00;Total=112.00")
	for name, want := range map[string]int{taxField: 0, netField: 1} {
		res := acceptedAs(t, pages, "net=100.00@100.00 tax=12.00@12.00 gross=112.00@112.00")
		res.DismissedHolds = []doc.DismissedHold{{Hold: doc.ReviewHold{Warning: doc.WarnAmountUnexplained, Habit: "Zuzzle: tax", Page: 1, Box: res.Field(name).Box}}}
		if got := Check(fixturetest.Type(t, types.Invoice), migrate.WithDismissedRoles(res), pages); len(got) != want {
			t.Errorf("dismissed at %s: got %d failures, want %d", name, len(got), want)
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
		if got := Check(fixturetest.Type(t, types.Receipt), res, pages); slices.ContainsFunc(got, isUnexplained) != want {
			t.Errorf("%s: got %+v, want unexplained: %v", rows, got, want)
		}
	}
}

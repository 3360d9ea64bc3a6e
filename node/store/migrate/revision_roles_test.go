package migrate

import (
	"fmt"
	"reflect"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

const roleHold = `{"code":"final_check","warning":"amount_unexplained","page":1,"box":[10,10,50,20],"quote":"12,00 EUR"}`

// withHabit returns the hold of 0.14.0 with the given habit.
func withHabit(t *testing.T, habit string) doc.ReviewHold {
	t.Helper()
	h := decode(t, `{"result":{"holds":[`+roleHold+`]}}`).Result.Holds[0]
	h.Habit = habit
	return h
}

func TestApprovedAnswers(t *testing.T) {
	t.Parallel()
	invoice, err := types.Find(types.Shipped(), doc.TypeBooked)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ habit, readTotal, want string }{
		{"Tourist tax: tax", "112.00", "Tourist tax=12.00 is tax;"},
		{"Note: left over: previous balance", "112.00", "Note: left over=40.00 is arrears;"},
		{"Tourist tax: tax", "121.00", ""},
		{`Gross: one of 2 rows outside the total "Hire"`, "112.00", "total_among_items;"},
		{"", "112.00", "amount_unexplained;"}, // a receipt
	} {
		r := decode(t, `{"result":{"type":"invoice","fields":[{"name":"tax_total","value":"12.00"},{"name":"gross_total","value":"112.00"},
			{"name":"previous_balance","value":"-40.00"}]},"review":{"type":"invoice"}}`)
		r.Result.Holds, r.Review.Read = []doc.ReviewHold{withHabit(t, c.habit)}, []doc.Pick{{Field: "gross_total", Value: c.readTotal}}
		cleared, amounts := ApprovedAnswers(invoice, r)
		got := ""
		for _, h := range cleared {
			got += string(h.Warning) + ";"
		}
		for _, a := range amounts {
			got += fmt.Sprintf("%s=%s is %s;", a.Text, a.Amount, a.AssumedRole)
		}
		if got != c.want || r.Result.Holds[0].Warning != doc.WarnAmountUnexplained {
			t.Errorf("%+v: got %q, and the record has %+v", c, got, r.Result.Holds)
		}
	}
}

func TestWithDismissedRoles(t *testing.T) {
	t.Parallel()
	r := doc.Result{DismissedHolds: []doc.DismissedHold{{Hold: withHabit(t, "Tourist tax: tax")}, {Hold: withHabit(t, "")}}}
	want := []doc.LooseAmount{{
		Amount: "12.00", Text: "Tourist tax", Page: 1, Box: doc.Box{10, 10, 50, 20}, Role: doc.TotalNote, AmongTotals: true, AssumedRole: doc.TotalTax,
	}}
	for round := range 2 {
		if r = WithDismissedRoles(r); !reflect.DeepEqual(r.LooseAmounts, want) {
			t.Errorf("round %d: got %+v", round, r.LooseAmounts)
		}
	}
}

package review

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestRoleOfCountedAmountDeductsItOnce(t *testing.T) {
	t.Parallel()
	invoice, box := fixturetest.Type(t, "invoice"), doc.Box{100, 100, 160, 120}
	for _, role := range []doc.TotalRole{doc.TotalNote, doc.TotalPayment, doc.TotalRetention} {
		r := doc.Result{Type: invoice.Name, Fields: []doc.Field{
			{Name: totals.FieldGross, Type: doc.Money, Value: "120.00"},
			{Name: totals.FieldPaid, Type: doc.Money, Value: "45.00", Page: 1, Box: &box},
			{Name: totals.FieldDue, Type: doc.Money, Value: "75.00"},
		}, LooseAmounts: []doc.LooseAmount{{Amount: "45.00", Page: 1, Box: box, AmongTotals: true}}}
		labels, c := map[string]string{}, doc.Correction{AmountRoles: []doc.AmountRole{{Page: 1, Box: box, Role: role}}}
		if err := applyAmountRoles(&r, invoice, &c, labels); err != nil {
			t.Fatal(err)
		}
		got := totals.Of(new(Confirm(r, invoice, labels, nil)))
		if got.Due() != 7500 || got.DueGap != 0 || (got.Retained != 0) != (role == doc.TotalRetention) {
			t.Errorf("%s: got %+v", role, got)
		}
	}
}

func TestRolesMayAnswerEachEntryOfOnePlace(t *testing.T) {
	t.Parallel()
	invoice, box := fixturetest.Type(t, "invoice"), doc.Box{100, 100, 160, 120}
	for second, isValid := range map[doc.TotalRole]bool{doc.TotalPayment: true, doc.TotalNote: false} {
		amount := doc.LooseAmount{Amount: "45.00", Page: 1, Box: box}
		r := doc.Result{
			Type: invoice.Name, Fields: []doc.Field{{Name: totals.FieldGross, Type: doc.Money, Value: "120.00"}},
			LooseAmounts: []doc.LooseAmount{amount, amount},
		}
		labels := map[string]string{}
		c := doc.Correction{AmountRoles: []doc.AmountRole{{Page: 1, Box: box, Role: doc.TotalPayment}, {Page: 1, Box: box, Role: second}}}
		if err := applyAmountRoles(&r, invoice, &c, labels); (err == nil) != isValid || isValid && labels[totals.FieldPaid] != "45.00" {
			t.Errorf("%s: labels %v, error %v", second, labels, err)
		}
	}
}

package final

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// The pages of a hybrid PDF can have words whose answer is remembered. Only a reviewer of this invoice answers for its parts.
func TestAnswerToPaymentParts(t *testing.T) {
	t.Parallel()
	part := func(means payment.Means, amount string) []doc.Field {
		return []doc.Field{{Name: payment.ColumnMethod, Value: string(means)}, {Name: payment.ColumnAmount, Value: amount}}
	}
	card, mixed := [][]doc.Field{part(payment.Card, "120.00")}, [][]doc.Field{part(payment.DirectDebit, "20.00"), part(payment.Transfer, "100.00")}
	for name, c := range map[string]struct {
		parts  [][]doc.Field
		answer doc.Source
		isOpen bool
	}{
		"card":                      {card, "", true},
		"card, remembered answer":   {card, doc.FromText, false},
		"mixed":                     {mixed, "", true},
		"mixed, remembered answer":  {mixed, doc.FromText, true},
		"mixed, reviewer's answer":  {mixed, doc.FromPerson, false},
		"less, remembered answer":   {mixed[1:], doc.FromText, true},
		"unreadable amount":         {[][]doc.Field{part(payment.Transfer, "all")}, "", true},
		"method of a later release": {[][]doc.Field{part("barter", "120.00")}, "", true},
	} {
		res := doc.Result{Type: types.Invoice, Fields: []doc.Field{
			{Name: grossField, Value: "120.00", Source: doc.FromXML, Accepted: true}, {Name: payment.FieldParts, Rows: c.parts},
		}}
		if c.answer != "" {
			res.Fields = append(res.Fields, doc.Field{Name: payment.FieldMethod, Value: string(doc.PayByTransfer), Source: c.answer})
			res.DismissedHolds = []doc.DismissedHold{{Hold: doc.ReviewHold{Habit: payment.AnsweredHabit}}}
		}
		if _, got := UnansweredSettlement(fixturetest.Type(t, types.Invoice), res, fixturetest.Pages("Invoice").Pages); got != c.isOpen {
			t.Errorf("%s: the question is open: %t, want %t", name, got, c.isOpen)
		}
	}
}

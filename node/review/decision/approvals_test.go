package decision_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/decision"
)

func TestApprovalLimitsByCurrency(t *testing.T) {
	t.Parallel()
	const second = "second_approval"
	arrives := func(result, want string) step { return step{by: "worker", result: result, want: want} }
	for name, steps := range map[string][]step{
		"below the limit":     {arrives("bill gross_total=6000 currency=CZK", "")},
		"above the limit":     {arrives("bill gross_total=6000 currency=EUR", second)},
		"currency not listed": {arrives("bill gross_total=1 currency=GBP", second)},
		"no currency":         {arrives("bill gross_total=1", second), {"user:anna", "bill gross_total=1 currency=EUR", approve, ""}},
		"currency changed": {
			arrives("bill gross_total=6000 currency=EUR", second),
			{"user:anna", "bill gross_total=6000", decision.Request{}, second},
			{"user:anna", "bill gross_total=6000 currency=CZK", approve, second},
			{"user:bob", "", approve, ""},
		},
		"type and currency changed": {
			arrives("bill gross_total=6000 currency=EUR", second), {"user:anna", "receipt gross_total=6000 currency=CZK", approve, second},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			run(t, &decision.Decider{Types: types{}, Records: records{}}, doc.Record{}, steps...)
		})
	}
}

package extract

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestOrderReportsWhatItsPricedItemsLack(t *testing.T) {
	t.Parallel()
	const order = `Purchase order
Order number: PO-4471
Order date: 12 March 2026

Description            Quantity     Unit price      Amount
Oak board              12           10.50           126.00
Pine batten            40           2.25            90.00
Wood glue              3            4.10            12.30
EXTRA
Total                                               228.30`
	for extra, isOmitted := range map[string]bool{
		"":                    false,
		"Delivery: week 14\n": false,
		"Brass hinge            25           on request      open\n": true,
	} {
		words := WordsFromPages(fixturetest.Pages(strings.Replace(order, "EXTRA\n", extra, 1)))
		out, err := New(Config{}).AnswerFirstDocument(words, Question{Type: "purchase_order", Types: types.Shipped()})
		if err != nil {
			t.Fatal(err)
		}
		rows := fixturetest.Field(out.Result.Fields, "line_items").Rows
		isReported := out.Result.HasWarning(doc.WarnTextOmitted)
		if len(rows) != 3+strings.Count(extra, "hinge") || isReported != isOmitted || out.Result.HasWarning(doc.WarnRowsOmitted) {
			t.Errorf("%q: got %d rows and the warnings %q", extra, len(rows), out.Result.Warnings)
		}
	}
}

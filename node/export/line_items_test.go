package export

import (
	"bytes"
	"encoding/csv"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestIncompleteLineItemsAreStatedInEachRow(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: doc.TypeBooked, Fields: slices.Clone(invoice.Fields)}
	typ.Fields[slices.IndexFunc(typ.Fields, func(f doc.FieldSpec) bool { return f.Name == "line_items" })].Hint = "items"
	r := bill(1)
	r.Result.Type, r.Result.LineItemStatus = typ.Name, doc.LineItemsPartial
	for _, table := range []string{"", "line_items"} {
		rows, err := csv.NewReader(bytes.NewReader(write(t, shelf{r}, doc.Export{Format: doc.ExportCSV, Table: table}, typ))).ReadAll()
		if err != nil {
			t.Fatal(err)
		}
		last, doubts := slices.Index(rows[0], "data_handwritten")-1, rows[1][slices.Index(rows[0], "data_doubts")]
		if table == "" {
			last-- // the basis of the payment method follows
		}
		if rows[0][last] != "line_items_status" || rows[1][last] != "partial" || !strings.Contains(doubts, "failed_check /line_items") {
			t.Errorf("table %q: the last column is %s with %q, and the doubts are %q", table, rows[0][last], rows[1][last], doubts)
		}
	}
}

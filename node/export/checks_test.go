package export

import (
	"bytes"
	"encoding/csv"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestFailedChecksColumn(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: invoice.Name, Fields: slices.Clone(invoice.Fields)}
	typ.Fields[slices.IndexFunc(typ.Fields, func(f doc.FieldSpec) bool { return f.Name == "line_items" })].Hint = "items"
	r := bill(1)
	table := r.Result.Field("line_items")
	table.Accepted, table.FailedChecks = false, []string{"sum"}
	for _, acceptedOnly := range []bool{false, true} {
		rows, err := csv.NewReader(bytes.NewReader(write(t, shelf{r}, doc.Export{Format: doc.ExportCSV, Sure: acceptedOnly}, typ))).ReadAll()
		if err != nil {
			t.Fatal(err)
		}
		if last := slices.Index(rows[0], "data_problems") - 1; rows[0][last] != "failed_checks" || rows[1][last] != "line_items:sum" {
			t.Errorf("accepted only %t: the column before the verdict is %s with %q", acceptedOnly, rows[0][last], rows[1][last])
		}
	}
}

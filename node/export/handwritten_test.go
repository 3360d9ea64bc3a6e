package export

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestHandwrittenValuesAreListed(t *testing.T) {
	t.Parallel()
	r := bill(1)
	r.Result.Field("total").Handwritten = true
	r.Result.Field("line_items").Rows[0][1].Handwritten = true
	for want, request := range map[string]doc.Export{
		",\"/line_items/0/quantity\n/total\"": {Format: doc.ExportCSV},
		",,quantity":                          {Format: doc.ExportCSV, Table: "line_items"},
		`"data_handwritten":["/line_items/0/quantity","/total"]`: {Format: doc.ExportLines},
	} {
		if got := strings.ReplaceAll(string(write(t, shelf{r}, request, invoice)), "\r", ""); strings.Count(got, want) != 1 {
			t.Errorf("%s of table %q: want %s once in %s", request.Format, request.Table, want, got)
		}
	}
}

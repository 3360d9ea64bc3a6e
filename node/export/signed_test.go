package export

import (
	"bytes"
	"encoding/csv"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestKindAndSignedGross(t *testing.T) {
	t.Parallel()
	typed := doc.Type{Name: "invoice", Fields: []doc.FieldSpec{{Name: "type_code", Type: doc.Identifier}, {Name: "gross_total", Type: doc.Money}}}
	for _, c := range []struct {
		typ, code, gross string
		source           doc.Source
		unverified       bool
		kind, signed     string
	}{
		{"invoice", "", "119.00", doc.FromText, false, "invoice", "119.00"},
		{"invoice", "381", "119.00", doc.FromXML, false, "credit_note", "-119.00"},
		{"invoice", "381", "-119.00", doc.FromText, false, "credit_note", "-119.00"},
		{"invoice", "381", "0.00", doc.FromXML, false, "credit_note", "0.00"},
		{"invoice", "381", "119.00", doc.FromText, true, "credit_note", ""},
		{"invoice", "384", "119.00", doc.FromXML, false, "correction", "119.00"},
		{"invoice", "384", "119.00", doc.FromText, false, "correction", ""},
		{"invoice", "325", "119.00", doc.FromXML, false, "pro_forma", ""},
		{"receipt", "", "12.40", doc.FromOCR, false, "", "12.40"},
		{"notice", "", "119.00", doc.FromText, false, "", ""},
	} {
		r := bill(0)
		r.Result = &doc.Result{Type: c.typ, Fields: []doc.Field{
			{Name: "type_code", Value: c.code, Source: c.source, Accepted: true}, {Name: "gross_total", Value: c.gross, Accepted: !c.unverified},
		}}
		for _, typ := range []doc.Type{{}, typed} {
			rows, err := csv.NewReader(bytes.NewReader(write(t, shelf{r}, doc.Export{Format: doc.ExportCSV, Sure: true}, typ))).ReadAll()
			if err != nil {
				t.Fatal(err)
			}
			n := slices.Index(rows[0], "in_doubt") + 1
			if !slices.Equal(rows[0][n-4:n], []string{"tags", "kind", "signed_gross", "in_doubt"}) || rows[1][n-3] != c.kind || rows[1][n-2] != c.signed {
				t.Errorf("%+v: %q", c, rows)
			}
		}
	}
}

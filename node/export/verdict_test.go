package export

import (
	"bytes"
	"encoding/csv"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestFilesHaveTheVerdict(t *testing.T) {
	t.Parallel()
	rejected, withField := bill(1), invoice
	rejected.State, rejected.Reason = doc.StateFailed, doc.Rejection{Code: doc.RejectedOther}.Reason("")
	withField.Fields = append(slices.Clone(invoice.Fields), doc.FieldSpec{Name: "verdict", Type: doc.Text})
	for _, c := range []struct {
		typ            doc.Type
		table, heading string
	}{{invoice, "", "verdict"}, {invoice, "line_items", "verdict"}, {doc.Type{}, "", "verdict"}, {withField, "", "document_verdict"}} {
		rows, err := csv.NewReader(bytes.NewReader(write(t, shelf{rejected}, doc.Export{Format: doc.ExportCSV, Table: c.table}, c.typ))).ReadAll()
		if err != nil {
			t.Fatal(err)
		}
		if at := slices.Index(rows[0], c.heading); at < slices.Index(rows[0], "data_handwritten") || rows[1][at] != "rejected" {
			t.Errorf("type %q, table %q: want rejected in a column %s after those of 0.15.0, got %q", c.typ.Name, c.table, c.heading, rows)
		}
	}
}

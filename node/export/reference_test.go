package export

import (
	"bytes"
	"encoding/json"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestLines_HaveTheReferenceAndMetadata(t *testing.T) {
	t.Parallel()
	docs := some(1)
	docs[0].Reference, docs[0].Metadata = `PO "1"`, doc.NewMetadata(map[string]string{"team": "R&D"})
	withField := invoice
	withField.Fields = append(slices.Clone(invoice.Fields), doc.FieldSpec{Name: "reference", Type: doc.Identifier})
	for key, typ := range map[string]doc.Type{"reference": invoice, "upload_reference": withField} {
		var got map[string]json.RawMessage
		line := write(t, docs, doc.Export{Format: doc.ExportLines}, typ)
		if err := json.Unmarshal(line, &got); err != nil || string(got[key]) != `"PO \"1\""` || string(got["metadata"]) != `{"team":"R&D"}` {
			t.Errorf("want the reference in %s: %s, %v", key, line, err)
		}
	}
	csv := doc.Export{Format: doc.ExportCSV}
	if !bytes.Equal(write(t, docs, csv, invoice), write(t, some(1), csv, invoice)) {
		t.Error("the reference changed the columns of a CSV export")
	}
}

package export

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/lab/sourcetest"
	"github.com/recto-edge/recto/node/doc"
)

func TestEveryFormatHasAnEncoder(t *testing.T) {
	t.Parallel()
	if len(encoders) != len(doc.ExportFormats) {
		t.Errorf("%d encoders for the formats %v", len(encoders), doc.ExportFormats)
	}
	for _, format := range doc.ExportFormats {
		f, err := New(nil, doc.Export{Format: format}, doc.Type{})
		if err != nil {
			t.Fatalf("%s has no encoder: %v", format, err)
		}
		var file strings.Builder
		w, err := f.encoder.open(&file, f.tables)
		if err != nil {
			t.Fatal(err)
		}
		if err := w.close(); err != nil || !strings.HasPrefix(file.String(), format.Signature()) {
			t.Errorf("%s begins with %.8q, want %q: %v", format, &file, format.Signature(), err)
		}
	}
}

func TestReferenceFormats(t *testing.T) {
	t.Parallel()
	layouts := map[tableLayout]string{
		oneTable: "one, selected with `table`", separateTables: "one sheet each", nestedTables: "inside their document",
	}
	rows := [][]string{{"format", "name", "tables, such as line items"}}
	for _, format := range doc.ExportFormats {
		rows = append(rows, []string{"`" + string(format) + "`", format.Title(), layouts[encoders[format].layout]})
	}
	sourcetest.CheckReferenceTable(t, "outputs.md", "## Files", rows)
}

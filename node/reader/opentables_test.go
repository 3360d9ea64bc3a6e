package reader_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export"
)

func TestLongTableOfAGenericDocumentIsLimited(t *testing.T) {
	t.Parallel()
	in := input([]byte("Part,Stock,Bin,Price,Size\n" + strings.Repeat("Hinge,12,A4,3.5,40\n", 1100)))
	in.Name, in.Type = "stock.csv", "generic"
	out, err := openReader(t).Read(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	table := out.Result.Field("table")
	if table == nil || len(out.Result.Fields) != 1 {
		t.Fatalf("the result has %d fields, want only a table", len(out.Result.Fields))
	}
	isTruncated := slices.ContainsFunc(out.Result.WarningDetails, func(w doc.Warning) bool { return w.Code == doc.WarnValuesTruncated })
	if lines := export.KeyValueLines(*table); len(lines) != 1000 || !isTruncated || lines[999] != "table[999]: part: Hinge; stock: 12; bin: A4; price: 3.5; size: 40" {
		t.Errorf("%d rows, the last is %q, warnings %q", len(lines), lines[len(lines)-1], out.Result.Warnings)
	}
}

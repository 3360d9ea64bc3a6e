package templates

import (
	"bytes"
	"os/exec"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// printSheets prints the name of each worksheet, and the document and the value of each of its rows.
const printSheets = `
import io, sys, openpyxl
for sheet in openpyxl.load_workbook(io.BytesIO(sys.stdin.buffer.read())):
    head, *rows = sheet.values
    rows = [dict(zip(head, row)) for row in rows]
    print(sheet.title + ":", *(r["document"] + "=" + r.get("value", "") for r in rows))`

func TestCompleteWorkbook_HasTheFieldsAndRowsOfEveryType(t *testing.T) {
	t.Parallel()
	const python = "/usr/bin/python3"
	testenv.Require(t, "openpyxl", exec.CommandContext(t.Context(), python, "-c", "import openpyxl").Run())
	a := record("a", "assay", "value=A", "tests:value=iron", "tests:value=zinc")
	b := record("b", "survey", "value=B", "tests:value=roof")
	const assays = "assay: a=A\ntests: a=iron a=zinc\n"
	for name, c := range map[string]struct {
		stored []doc.Record
		ticked []doc.ID
		want   string
	}{
		"no documents": {want: "documents:\n"},
		"one type":     {stored: []doc.Record{a}, want: assays},
		"ticked":       {stored: []doc.Record{a, b}, ticked: []doc.ID{"a"}, want: assays},
		"several types, one of them deleted": {
			stored: []doc.Record{a, record("c", "deleted"), b},
			want:   "documents: a= c= b=\nassay: a=A\ntests - assay: a=iron a=zinc\nsurvey: b=B\ntests - survey: b=roof\n",
		},
	} {
		f := newFixture(t, c.stored...)
		fields := append(specs("value:text"), doc.FieldSpec{Name: "tests", Type: doc.Table, Columns: specs("value:text")})
		for _, typeName := range []string{"assay", "survey"} {
			f.types = append(f.types, doc.Type{Name: typeName, Title: typeName, Fields: fields})
		}
		book, err := f.NewCompleteWorkbook(t.Context(), doc.Export{Format: doc.ExportXLSX, IDs: c.ticked}, untranslated)
		if err != nil {
			t.Fatal(err)
		}
		var file bytes.Buffer
		if err := book.Write(t.Context(), &file); err != nil {
			t.Fatal(err)
		}
		cmd := exec.CommandContext(t.Context(), python, "-W", "ignore", "-c", printSheets)
		cmd.Stdin = &file
		if got, err := cmd.CombinedOutput(); err != nil || string(got) != c.want {
			t.Errorf("%s: %v: got\n%swant\n%s", name, err, got, c.want)
		}
	}
}

package export

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

func (s shelf) Get(_ context.Context, id doc.ID) (doc.Record, error) {
	i := slices.IndexFunc(s, func(r doc.Record) bool { return r.ID == id })
	if i < 0 {
		return doc.Record{}, doc.Errorf(doc.NotFound, "there is no document %s", id)
	}
	return s[i], nil
}

// List gives two documents at a time, the last one first.
func (s shelf) List(_ context.Context, q doc.Query) (doc.List, error) {
	var out doc.List
	from := len(s)
	if q.Cursor != "" {
		from = slices.IndexFunc(s, func(r doc.Record) bool { return string(r.ID) == q.Cursor })
	}
	for i := from - 1; i >= 0 && i >= from-2; i-- {
		out.Documents = append(out.Documents, doc.Summary{ID: s[i].ID})
		if out.Next = string(s[i].ID); i == 0 {
			out.Next = ""
		}
	}
	return out, nil
}

// german says some words; what it does not know stays.
func german(group, word string) string {
	words := map[string]string{
		"excel_title Bill": "Rechnung / Beleg", "excel_field number": "Rechnungsnummer", "excel_field seller_name": "Verkäufer", "excel_field line_items": "Positionen", "excel vendor": "Lieferant",
		"excel number": "Nummer", "excel row": "Zeile", "excel in_doubt": "Unsicher", "excel note": "Unsicher: bitte vergleichen.", "excel_state done": "Fertig", "excel state": "Status",
	}
	if w, ok := words[group+" "+word]; ok {
		return w
	}
	return word
}

const readReadable = `
import openpyxl
b = openpyxl.load_workbook("bills.xlsx")
assert b.sheetnames == ["Rechnung   Beleg", "Positionen", "taxes"], b.sheetnames
s = b.worksheets[0]
head = [c.value for c in s[1]]
assert head[:4] == ["Verkäufer", "Rechnungsnummer", "date", "total"], head
assert s.max_row == 6 and s.auto_filter.ref.startswith("A1:") and s.auto_filter.ref.endswith("6"), s.auto_filter.ref
row = dict(zip(head, s[2]))
assert row["Verkäufer"].value == "Müller & Söhne <GmbH>" and row["total"].value == -1234.5 and row["Status"].value == "Fertig"
assert row["date"].is_date and row["date"].number_format == "mm-dd-yy", row["date"].number_format
assert row["total"].comment.text == "Unsicher: bitte vergleichen." and row["Unsicher"].value == "total"
files = [r[head.index("file")].value for r in s.iter_rows(min_row=2)]
assert files == FILES, files
lines = b["Positionen"]
assert [c.value for c in lines[1]] == ["Lieferant", "Nummer", "Zeile", "description", "quantity", "row", "Unsicher", "quantity (unit)"], [c.value for c in lines[1]]
assert [c.value for c in lines[2]][:5] == ["Müller & Söhne <GmbH>", "0012E5", 1, "@home", 0.333]
`

// An accountant's file: in the order of the list, or of what was ticked, with headings in words.
func TestReadable_IsForPeople(t *testing.T) {
	t.Parallel()
	typ, docs := invoice, some(5)
	typ.Title = "Bill"
	for i := range docs {
		docs[i].Result.Field("total").Accepted = false
	}
	python := "/usr/bin/python3"
	testenv.Require(t, "openpyxl", exec.CommandContext(t.Context(), python, "-c", "import openpyxl").Run())
	ticked := []doc.ID{docs[3].ID, docs[0].ID, docs[4].ID, docs[1].ID, docs[2].ID}
	for name, c := range map[string]struct {
		ids   []doc.ID
		order []int
	}{"as listed": {nil, []int{4, 3, 2, 1, 0}}, "as ticked": {ticked, []int{3, 0, 4, 1, 2}}} {
		f, err := NewReadable(docs, doc.Export{Format: doc.ExportXLSX, Readable: true, IDs: c.ids}, typ, german)
		if err != nil {
			t.Fatal(err)
		}
		var out bytes.Buffer
		if err := f.Write(t.Context(), &out); err != nil {
			t.Fatal(err)
		}
		dir, files := t.TempDir(), "FILES = ["
		for _, i := range c.order {
			files += `"""` + docs[i].Name + `""",`
		}
		if err := os.WriteFile(filepath.Join(dir, "bills.xlsx"), out.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
		cmd := exec.CommandContext(t.Context(), python, "-c", files+"]\n"+readReadable)
		cmd.Dir = dir
		if said, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%s: %v\n%s", name, err, said)
		}
	}
	if _, err := NewReadable(docs, doc.Export{Format: doc.ExportCSV}, typ, german); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("a readable CSV file: %v", err)
	}
}

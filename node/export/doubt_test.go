package export

import (
	"archive/zip"
	"bytes"
	"encoding/csv"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// unsure is a bill with two values in doubt, and a table with one.
func unsure() shelf {
	r := bill(1)
	r.Result.Field("total").Accepted = false
	r.Result.Field("seller_name").Accepted = false
	r.Result.Field("line_items").Rows[0][1].Accepted = false
	return shelf{r}
}

// Every value is there, and each file names which of them are in doubt.
func TestDoubts_AreNamedInEveryFormat(t *testing.T) {
	t.Parallel()
	sheet := func(ask doc.Export, typ doc.Type) (out []map[string]string) {
		t.Helper()
		rows, err := csv.NewReader(bytes.NewReader(write(t, unsure(), ask, typ))).ReadAll()
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range rows[1:] {
			now := map[string]string{}
			for i, v := range r {
				now[rows[0][i]] = v
			}
			out = append(out, now)
		}
		return out
	}
	if r := sheet(doc.Export{Format: doc.ExportCSV}, invoice)[0]; r["total"] != "-1234.50" || r["in_doubt"] != "seller_name, total, line_items" {
		t.Errorf("bills: %v", r)
	}
	if r := sheet(doc.Export{Format: doc.ExportCSV, Sure: true}, invoice)[0]; r["total"] != "" || r["number"] != "0012E5" || r["in_doubt"] != "seller_name, total, line_items" {
		t.Errorf("what is sure of bills: %v", r)
	}
	if r := sheet(doc.Export{Format: doc.ExportCSV}, doc.Type{})[0]; r["gross"] != "-1234.50" || r["in_doubt"] != "vendor, gross" {
		t.Errorf("documents of any type: %v", r)
	}
	if r := sheet(doc.Export{Format: doc.ExportCSV, Table: "line_items"}, invoice); r[0]["in_doubt"] != "quantity" || r[0]["quantity"] != "0.333" || r[1]["in_doubt"] != "" {
		t.Errorf("items: %v", r)
	}
	var got struct {
		Total json.Number
		Doubt []string `json:"in_doubt"`
		Items []struct {
			Quantity json.Number
			Doubt    []string `json:"in_doubt"`
		} `json:"line_items"`
	}
	if err := json.Unmarshal(write(t, unsure(), doc.Export{Format: doc.ExportLines}, invoice), &got); err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff([]string{"seller_name", "total", "line_items"}, got.Doubt); d != "" || got.Total != "-1234.50" || len(got.Items) != 2 || got.Items[0].Doubt[0] != "quantity" {
		t.Errorf("a line of JSON: %+v", got)
	}
}

// A table that may lack rows, or have some that are none, is named where only its rows are given.
func TestDoubts_OfAWholeTable(t *testing.T) {
	t.Parallel()
	docs := unsure()
	docs[0].Result.Field("line_items").Accepted = false
	ask := doc.Export{Format: doc.ExportCSV, Table: "line_items"}
	if got := string(write(t, docs, ask, invoice)); strings.Count(got, "line_items")-strings.Count(got, "/line_items/") != 2 {
		t.Errorf("rows: %s", got)
	}
	ask.Sure = true
	if got := string(write(t, docs, ask, invoice)); strings.Count(got, "\n") != 1 {
		t.Errorf("what is sure: %s", got)
	}
}

const readDoubts = `
import openpyxl
b = openpyxl.load_workbook("doubt.xlsx")
s = b["documents"]
head = [c.value for c in s[1]]
cell = dict(zip(head, s[2]))
for name in ("total", "seller_name"):
    assert cell[name].comment and "Unverified" in cell[name].comment.text and cell[name].fill.fgColor.rgb == "FFFFE699", name
assert cell["total"].number_format == "#,##0.00" and cell["number"].comment is None and cell["number"].fill.fill_type is None
assert b["line_items"]["D2"].comment and not b["line_items"]["C2"].comment
`

func TestDoubts_AreSeenInTheCell(t *testing.T) {
	t.Parallel()
	raw := write(t, unsure(), doc.Export{Format: doc.ExportXLSX}, invoice)
	z, err := zip.NewReader(bytes.NewReader(raw), int64(len(raw)))
	if err != nil {
		t.Fatal(err)
	}
	f, err := z.Open("xl/notes/sheet1-1.xml")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if text, err := io.ReadAll(f); err != nil || strings.Count(string(text), machineStyle.note) != 2 || !strings.Contains(string(text), `ref="M2"`) {
		t.Errorf("notes %s, %v", text, err)
	}
	python := os.Getenv("RECTO_PYTHON")
	if python == "" {
		python = "/usr/bin/python3"
	}
	testenv.Require(t, "openpyxl", exec.CommandContext(t.Context(), python, "-c", "import openpyxl").Run())
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "doubt.xlsx"), raw, 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), python, "-c", readDoubts)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

// Excel takes names of sheets of 31 characters, each once, whatever fields are called.
func TestSheets_HaveNamesThatExcelTakes(t *testing.T) {
	t.Parallel()
	long := "positions_of_the_delivery_notes_that_"
	typ := doc.Type{Name: "bill", Fields: []doc.FieldSpec{{Name: "total", Type: doc.Money}}}
	r := bill(1)
	r.Result.Fields = []doc.Field{{Name: "total", Value: "_x000D_", Type: doc.Text, Accepted: true}}
	for _, name := range []string{"documents", "history", "pages", long + "came", long + "went"} {
		typ.Fields = append(typ.Fields, doc.FieldSpec{Name: name, Type: doc.Table, Columns: []doc.FieldSpec{{Name: "text", Type: doc.Text}}})
		r.Result.Fields = append(r.Result.Fields, doc.Field{Name: name, Type: doc.Table, Accepted: true, Rows: [][]doc.Field{{{Name: "text", Value: name, Accepted: true}}}})
	}
	raw := write(t, shelf{r}, doc.Export{Format: doc.ExportXLSX}, typ)
	z, err := zip.NewReader(bytes.NewReader(raw), int64(len(raw)))
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for _, f := range z.File {
		rc, err := f.Open()
		if err != nil {
			t.Fatal(err)
		}
		b, err := io.ReadAll(rc)
		if _, twice := files[f.Name]; twice || err != nil {
			t.Errorf("%s is there twice, or broken: %v", f.Name, err)
		}
		files[f.Name] = string(b)
	}
	var names []string
	for _, part := range strings.Split(files["xl/workbook.xml"], `<sheet name="`)[1:] {
		names = append(names, part[:strings.IndexByte(part, '"')])
	}
	want := []string{"documents", "documents 2", "history 2", "pages", long[:31], long[:29] + " 2"}
	if d := cmp.Diff(want, names); d != "" {
		t.Error(d)
	}
	if !strings.Contains(files["xl/worksheets/sheet1-1.xml"], "_x005F_x000D_") {
		t.Error("a text became an end of a line")
	}
	var line map[string]any
	if err := json.Unmarshal(write(t, shelf{r}, doc.Export{Format: doc.ExportLines}, typ), &line); err != nil || line["pages"] != 2. || line["field_pages"] == nil {
		t.Errorf("%v, %v", line, err)
	}
}

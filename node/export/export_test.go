package export

import (
	"archive/zip"
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
)

var noon = time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC)

var invoice = doc.Type{Name: "bill", Fields: []doc.FieldSpec{
	{Name: "number", Type: doc.Identifier}, {Name: "seller_name", Type: doc.Name}, {Name: "date", Type: doc.Date}, {Name: "total", Type: doc.Money},
	{Name: "party", Type: doc.Name, Repeated: true}, {Name: "state", Type: doc.Text},
	{Name: "line_items", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "description", Type: doc.Text}, {Name: "quantity", Type: doc.Number}, {Name: "row", Type: doc.Identifier}}},
	{Name: "taxes", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "rate", Type: doc.Percent}}},
}}

// bill is document n, with values that a spreadsheet would take for something else.
func bill(n int) doc.Record {
	sum := sha256.Sum256([]byte{byte(n), byte(n >> 8), byte(n >> 16)})
	r := doc.First(doc.Arrival{ID: doc.IDFromDigest(sum), Name: fmt.Sprintf("=cmd|'/c calc'!A%d.pdf", n), Channel: "http", ReceivedAt: noon.Add(time.Duration(n) * time.Second)})
	defer func() { acceptAll(r.Result.Fields) }()
	r.State, r.Revision = doc.StateDone, 3
	r.Result = &doc.Result{Type: "bill", Pages: 2, Fields: []doc.Field{
		{Name: "number", Type: doc.Identifier, Value: "0012E5", Confidence: 0.9},
		{Name: "seller_name", Type: doc.Name, Value: "Müller & Söhne <GmbH>", Confidence: 0.97},
		{Name: "date", Type: doc.Date, Value: "2026-11-02", Confidence: 0.97},
		{Name: "total", Type: doc.Money, Value: "-1234.50", Currency: "EUR", Confidence: 0.97},
		{Name: "party", Type: doc.Name, Value: "Ada", Confidence: 1}, {Name: "party", Type: doc.Name, Value: "Bob", Confidence: 1},
		{Name: "state", Type: doc.Text, Value: "-SUM(A1)", Confidence: 1},
		{Name: "line_items", Type: doc.Table, Confidence: 1, Rows: [][]doc.Field{
			{{Name: "description", Value: "@home"}, {Name: "quantity", Value: "0.333"}, {Name: "row", Value: "A"}},
			{{Name: "description", Value: "tab\there"}},
		}},
	}}
	return r
}

func acceptAll(fields []doc.Field) {
	for i := range fields {
		fields[i].Accepted = true
		for _, row := range fields[i].Rows {
			acceptAll(row)
		}
	}
}

// shelf is documents in the order of their IDs.
type shelf []doc.Record

func (s shelf) Select(_ context.Context, q doc.Query, after doc.ID, limit int) ([]doc.Record, doc.ID, error) {
	var out []doc.Record
	for _, r := range s {
		if r.ID <= after {
			continue
		}
		if len(out) == limit {
			return out, out[limit-1].ID, nil
		}
		out = append(out, r)
	}
	return out, "", nil
}

func some(n int) shelf {
	byID := map[doc.ID]doc.Record{}
	var out shelf
	for i := range n {
		r := bill(i)
		byID[r.ID] = r
	}
	for len(byID) > 0 {
		var least doc.ID
		for id := range byID {
			if least == "" || id < least {
				least = id
			}
		}
		out = append(out, byID[least])
		delete(byID, least)
	}
	return out
}

func write(t *testing.T, docs Documents, ask doc.Export, typ doc.Type) []byte {
	t.Helper()
	f, err := New(docs, ask, typ)
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if err := f.Write(t.Context(), &out); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func TestCSV_KeepsTextsFromBecomingFormulas(t *testing.T) {
	t.Parallel()
	got, err := csv.NewReader(bytes.NewReader(write(t, some(1), doc.Export{Format: doc.ExportCSV}, invoice))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	id := string(bill(0).ID)
	want := [][]string{
		{"document", "file", "state", "type", "received_at", "updated_at", "pages", "confidence", "reviewed_by", "number", "seller_name", "date", "total", "party", "field_state", "currency", "tags", "in_doubt", "review_deferred", "data_problems", "data_doubts", "data_unchecked", "data_handwritten", "verdict", "role"},
		{id, "'=cmd|'/c calc'!A0.pdf", "done", "bill", "2026-11-23T12:00:00Z", "2026-11-23T12:00:00Z", "2", "0.900", "", "0012E5", "Müller & Söhne <GmbH>", "2026-11-02", "-1234.50", "Ada\nBob", "'-SUM(A1)", "EUR", "", "", "", "", "", "", "", "accepted", "document"},
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Error(d)
	}
	items, err := csv.NewReader(bytes.NewReader(write(t, some(1), doc.Export{Format: doc.ExportCSV, Table: "line_items"}, invoice))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	want = [][]string{
		{"document", "row", "description", "quantity", "field_row", "in_doubt", "quantity_unit", "data_problems", "data_doubts", "data_unchecked", "data_handwritten", "verdict"},
		{id, "1", "'@home", "0.333", "A", "", "", "", "", "", "", "accepted"}, {id, "2", "tab\there", "", "", "", "", "", "", "", "", "accepted"},
	}
	if d := cmp.Diff(want, items); d != "" {
		t.Error(d)
	}
}

func TestLines_HoldTheTablesOfTheirDocument(t *testing.T) {
	t.Parallel()
	lines := strings.Split(strings.TrimSpace(string(write(t, some(3), doc.Export{Format: doc.ExportLines}, invoice))), "\n")
	if len(lines) != 3 {
		t.Fatalf("%d lines", len(lines))
	}
	for _, line := range lines {
		var got struct {
			Total json.Number
			Items []struct {
				Row         int
				Description string
			} `json:"line_items"`
		}
		if err := json.Unmarshal([]byte(line), &got); err != nil {
			t.Fatalf("%v: %s", err, line)
		}
		if got.Total != "-1234.50" || len(got.Items) != 2 || got.Items[1].Row != 2 || got.Items[0].Description != "@home" {
			t.Errorf("%+v from %s", got, line)
		}
	}
}

func TestEveryFormat_IsRepeatableAndGoesOn(t *testing.T) {
	t.Parallel()
	docs := some(450) // more than are held at once
	for _, format := range doc.ExportFormats {
		for _, typ := range []doc.Type{{}, invoice} {
			ask := doc.Export{Format: format}
			if !bytes.Equal(write(t, docs, ask, typ), write(t, docs, ask, typ)) {
				t.Errorf("%s: twice the same request, not the same bytes", format)
			}
		}
	}
	whole := write(t, docs, doc.Export{Format: doc.ExportLines}, invoice)
	rest := write(t, docs, doc.Export{Format: doc.ExportLines, After: docs[299].ID}, invoice)
	if !bytes.HasSuffix(whole, rest) || bytes.Count(rest, []byte("\n")) != 150 {
		t.Error("what comes after a document is not the end of the whole")
	}
}

func TestNew_SaysWhatCannotBe(t *testing.T) {
	t.Parallel()
	for _, ask := range []doc.Export{{Format: "pdf"}, {Format: doc.ExportCSV, Table: "nothing"}, {Format: doc.ExportCSV, Query: doc.Query{ByFacts: doc.ByFacts{Least: "much"}}}} {
		if _, err := New(shelf{}, ask, invoice); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%+v: %v", ask, err)
		}
	}
	if _, err := New(shelf{}, doc.Export{Format: doc.ExportCSV, Table: "line_items"}, doc.Type{}); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("a table of no type: %v", err)
	}
}

// broken fails after the first documents.
type broken struct{ shelf }

func (b broken) Select(_ context.Context, q doc.Query, after doc.ID, limit int) ([]doc.Record, doc.ID, error) {
	if after != "" {
		return nil, "", errors.New("the index is being rebuilt")
	}
	return b.shelf.Select(context.Background(), q, after, limit)
}

func TestWrite_NeverTakesAPartForTheWhole(t *testing.T) {
	t.Parallel()
	for _, format := range doc.ExportFormats {
		f, err := New(broken{some(450)}, doc.Export{Format: format}, invoice)
		if err != nil {
			t.Fatal(err)
		}
		if err := f.Write(t.Context(), io.Discard); err == nil {
			t.Errorf("%s: no error", format)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	f, err := New(some(3), doc.Export{Format: doc.ExportCSV}, invoice)
	if err != nil {
		t.Fatal(err)
	}
	if err := f.Write(ctx, io.Discard); !errors.Is(err, context.Canceled) {
		t.Errorf("nobody reads any more: %v", err)
	}
}

// Other programs open the files: openpyxl and pyarrow, where this machine has them
// (RECTO_PYTHON names a Python that does).
func TestOthersOpenTheFiles(t *testing.T) {
	t.Parallel()
	python := os.Getenv("RECTO_PYTHON")
	if python == "" {
		python = "/usr/bin/python3" // which Debian's packages are for
	}
	dir := t.TempDir()
	for name, ask := range map[string]doc.Export{
		"all.xlsx": {Format: doc.ExportXLSX}, "bills.parquet": {Format: doc.ExportParquet}, "items.parquet": {Format: doc.ExportParquet, Table: "line_items"},
	} {
		if err := os.WriteFile(filepath.Join(dir, name), write(t, some(450), ask, invoice), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for module, script := range map[string]string{"openpyxl": readSheets, "pyarrow": readParquet} {
		if exec.CommandContext(t.Context(), python, "-c", "import "+module).Run() != nil {
			t.Logf("no %s here", module)
			continue
		}
		cmd := exec.CommandContext(t.Context(), python, "-c", script)
		cmd.Dir = dir
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%s: %v\n%s", module, err, out)
		}
	}
}

const readSheets = `
import openpyxl, datetime
b = openpyxl.load_workbook("all.xlsx")
assert b.sheetnames == ["documents", "line_items", "taxes"], b.sheetnames
rows = list(b["documents"].iter_rows())
assert len(rows) == 451
d = dict(zip([c.value for c in rows[0]], rows[1]))
assert d["file"].data_type == "s" and d["file"].value.startswith("=cmd"), d["file"].value
assert d["field_state"].value == "-SUM(A1)" and d["field_state"].data_type == "s"
assert d["number"].value == "0012E5" and d["total"].value == -1234.5 and d["total"].data_type == "n"
assert d["date"].value == datetime.datetime(2026, 11, 2), d["date"].value
assert d["received_at"].value.replace(microsecond=0).year == 2026 and d["received_at"].is_date
assert d["seller_name"].value == "Müller & Söhne <GmbH>" and d["party"].value == "Ada\nBob"
assert len(list(b["line_items"].iter_rows())) == 901 and len(list(b["taxes"].iter_rows())) == 1
`

const readParquet = `
import pyarrow.parquet as pq, decimal, datetime
t = pq.read_table("bills.parquet")
assert t.num_rows == 450 and t.column_names[:3] == ["document", "file", "state"] and t.column_names[-3:] == ["currency", "tags", "in_doubt"], t.column_names
r = t.slice(0, 1).to_pylist()[0]
assert r["total"] == decimal.Decimal("-1234.50") and r["date"] == datetime.date(2026, 11, 2) and r["reviewed_by"] is None, r
assert r["file"].startswith("=cmd") and r["pages"] == 2 and r["received_at"].year == 2026
i = pq.read_table("items.parquet").to_pylist()
assert len(i) == 900 and i[0]["quantity"] == 0.333 and i[1]["quantity"] is None and i[1]["row"] == 2
`

func TestSheets_GoOnOnTheNextOne(t *testing.T) {
	t.Parallel()
	var out bytes.Buffer
	s, err := newXLSXWriter(&out, []table{{name: "documents", columns: []column{{"n", kindInteger}}}}, machineStyle)
	if err != nil {
		t.Fatal(err)
	}
	s.parts[0].rowLimit = 3
	for range 3 { // one more than there is room for beside the head
		if err := s.writeRow(0, row{values: []string{"1"}}); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.close(); err != nil {
		t.Fatal(err)
	}
	z, err := zip.NewReader(bytes.NewReader(out.Bytes()), int64(out.Len()))
	if err != nil {
		t.Fatal(err)
	}
	f, err := z.Open("xl/workbook.xml")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if raw, err := io.ReadAll(f); err != nil || !strings.Contains(string(raw), `name="documents 2" sheetId="2"`) {
		t.Errorf("%v: %s", err, raw)
	}
}

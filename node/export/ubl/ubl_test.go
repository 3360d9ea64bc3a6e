package ubl

import (
	"bufio"
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// read gives invoices that Recto has read, as recto extract --json prints them.
func read(t *testing.T, path string) []doc.Record {
	t.Helper()
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	var out []doc.Record
	lines := bufio.NewScanner(f)
	lines.Buffer(nil, 8<<20)
	for lines.Scan() {
		var in struct {
			File, ID string
			doc.Result
			Answer *doc.Result `json:"result"` // as packaging/answers.sh writes it
		}
		if err := json.Unmarshal(lines.Bytes(), &in); err != nil {
			t.Fatal(err)
		}
		if in.Answer != nil {
			in.Result, in.File = *in.Answer, in.ID
		}
		if in.Type == "invoice" {
			out = append(out, doc.Record{Arrival: doc.Arrival{Name: filepath.Base(in.File)}, Result: &in.Result})
		}
	}
	return out
}

func invoice(change map[string]string) doc.Record {
	values := map[string]string{
		"invoice_number": "R-1", "invoice_date": "2026-11-23", "seller_name": "Bei & Spiel GmbH", "seller_vat_id": "DE123456789", "buyer_name": "Apex", "currency": "EUR",
		"net_total": "100.00", "tax_total": "19.00", "gross_total": "119.00", "iban": "DE02120300000000202051",
	}
	for name, v := range change {
		values[name] = v
	}
	r := doc.Record{Result: &doc.Result{Type: "invoice"}}
	for name, v := range values {
		r.Result.Fields = append(r.Result.Fields, doc.Field{Name: name, Value: v})
	}
	return r
}

func TestWrite_SaysWhichValueIsMissing(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]map[string]string{
		"buyer_name": {"buyer_name": ""}, "invoice_number": {"invoice_number": ""}, "currency": {"currency": ""}, "seller_vat_id": {"seller_vat_id": "", "seller_country": "DE"},
		"gross_total": {"gross_total": "120.00"}, "taxes": {"tax_total": "18.33", "gross_total": "118.33"},
	} {
		if _, err := Write(invoice(change)); doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), name) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if _, err := Write(doc.Record{Result: &doc.Result{Type: "receipt"}}); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("a receipt: %v", err)
	}
}

func TestWrite_KeepsTheLinesThatAddUp(t *testing.T) {
	t.Parallel()
	r := invoice(nil)
	row := func(name, quantity, price, total string) []doc.Field {
		return []doc.Field{{Name: "description", Value: name}, {Name: "quantity", Value: quantity}, {Name: "unit", Value: "Std."}, {Name: "unit_price", Value: price}, {Name: "line_total", Value: total}}
	}
	table := doc.Field{Name: "line_items", Rows: [][]doc.Field{row("Work", "2", "60.00", "120.00"), row("Rebate", "1", "-20.00", "-20.00")}}
	r.Result.Fields = append(r.Result.Fields, table)
	got, err := Write(r)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{`<cbc:InvoicedQuantity unitCode="HUR">2<`, `<cbc:InvoicedQuantity unitCode="C62">-1<`, `>Bei &amp; Spiel GmbH<`} {
		if !strings.Contains(string(got), want) {
			t.Errorf("no %s in\n%s", want, got)
		}
	}
	table.Rows[0][4].Value = "130.00" // misread
	got, err = Write(r)
	if err != nil || strings.Contains(string(got), "Work") || !strings.Contains(string(got), "Total taxed at 19 %") {
		t.Errorf("%v:\n%s", err, got)
	}
}

// The official rules of EN 16931 judge every sample that is an invoice, and those of
// RECTO_INVOICES (files of recto extract --json), when RECTO_EN16931 names the
// EN16931-UBL-validation.xslt and RECTO_PYTHON a Python with saxonche. RECTO_UBL_XSD, the
// folder of the schemas of UBL 2.1, adds those.
func TestWrite_IsValidByTheOfficialRules(t *testing.T) {
	t.Parallel()
	dir, files := t.TempDir(), []string{"../../connect/postgres/testdata/samples.jsonl"}
	files = append(files, filepath.SplitList(os.Getenv("RECTO_INVOICES"))...)
	written := 0
	for _, file := range files {
		for _, r := range read(t, file) {
			raw, err := Write(r)
			if err != nil {
				t.Logf("%s: %v", r.Name, err)
				continue
			}
			written++
			for d := xml.NewDecoder(strings.NewReader(string(raw))); ; {
				if _, err := d.Token(); errors.Is(err, io.EOF) {
					break
				} else if err != nil {
					t.Fatalf("%s: %v", r.Name, err)
				}
			}
			if err := os.WriteFile(filepath.Join(dir, r.Name+".xml"), raw, 0o600); err != nil {
				t.Fatal(err)
			}
		}
	}
	if written < 2 {
		t.Fatalf("%d e-invoices", written)
	}
	rules, python := os.Getenv("RECTO_EN16931"), os.Getenv("RECTO_PYTHON")
	if rules == "" || python == "" {
		t.Skip("soak test: make soak NAME=ubl")
	}
	cmd := exec.CommandContext(t.Context(), python, "-c", judge, rules, dir)
	out, err := cmd.CombinedOutput()
	t.Logf("%d e-invoices\n%s", written, out)
	if err != nil {
		t.Error(err)
	}
}

const judge = `
import sys, glob, re, os
from saxonche import PySaxonProcessor
bad = n = 0
with PySaxonProcessor(license=False) as p:
    rules = p.new_xslt30_processor().compile_stylesheet(stylesheet_file=sys.argv[1])
    for f in sorted(glob.glob(glob.escape(sys.argv[2]) + "/*.xml")):
        out = rules.transform_to_string(source_file=f)
        found = re.findall(r"<svrl:failed-assert.*?<svrl:text>(.*?)</svrl:text>", out, re.S)
        if "svrl:fired-rule" not in out: found.append("no rule was applied")
        n, bad = n + 1, bad + (len(found) > 0)
        for x in found: print(f.rsplit("/")[-1], x.strip()[:200])
if os.getenv("RECTO_UBL_XSD"):
    from lxml import etree
    schemas = {k: etree.XMLSchema(etree.parse(os.environ["RECTO_UBL_XSD"] + "/maindoc/UBL-%s-2.1.xsd" % k)) for k in ("Invoice", "CreditNote")}
    for f in sorted(glob.glob(glob.escape(sys.argv[2]) + "/*.xml")):
        t = etree.parse(f)
        schema = schemas[etree.QName(t.getroot()).localname]
        if not schema.validate(t):
            bad += 1
            print(f.rsplit("/")[-1], schema.error_log.last_error)
print(n, "judged")
sys.exit(bad > 0 or n == 0)
`

func TestWrite_LeavesOutThePreviousBalance(t *testing.T) {
	t.Parallel()
	got, err := Write(invoice(map[string]string{"previous_balance": "50.00", "due_total": "169.00"}))
	if err != nil || !strings.Contains(string(got), `>119.00</cbc:PayableAmount>`) || strings.Contains(string(got), "50.00") {
		t.Errorf("%v:\n%s", err, got)
	}
}

func TestWrite_SumsIncompleteItems(t *testing.T) {
	t.Parallel()
	for status, isItemised := range map[doc.LineItemStatus]bool{"": true, doc.LineItemsComplete: true, doc.LineItemsPartial: false} {
		r := invoice(nil)
		rows := [][]doc.Field{{{Name: "description", Value: "Posters"}, {Name: "line_total", Value: "100.00"}}}
		r.Result.Fields = append(r.Result.Fields, doc.Field{Name: "line_items", Type: doc.Table, Rows: rows})
		r.Result.LineItemStatus = status
		out, err := Write(r)
		if got := string(out); err != nil || strings.Contains(got, "Posters") != isItemised || strings.Contains(got, "incomplete") == isItemised {
			t.Errorf("status %q: got %s, %v", status, got, err)
		}
	}
}

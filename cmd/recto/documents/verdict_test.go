package documents

import (
	"os"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/reader"
)

func noAdvice(doc.FieldSpec) string { return "" }

func TestVerdictNamesEachReasonOnce(t *testing.T) {
	t.Parallel()
	ticket := doc.Type{Name: "ticket", Fields: []doc.FieldSpec{{Name: "weight"}, {Name: "driver"}, {Name: "date", Required: true}}}
	r := doc.Result{Type: "ticket", Fields: []doc.Field{{Name: "weight", Value: "3180"}, {Name: "driver", Value: "Ole"}}}
	r.AddWarnings(doc.NewWarning(doc.WarnHiddenText, 3), doc.NewWarning(doc.WarnPDFDamaged))
	r.AddHolds(doc.ReviewHold{Code: doc.HoldChangedValue, Field: "weight", Quote: "lb", Former: "kg", Page: 1, Box: &doc.Box{1, 1, 9, 9}})
	var out strings.Builder
	printNotes(&out, &r, r.Holds)
	printVerdict(&out, ticket, reader.FileResult{Result: &r}.Outcome(ticket, false).Record, noAdvice)
	want := `  note: 3 words of hidden text were ignored
  Verdict: incomplete, needs review.
  - the PDF is damaged; the intact pages were read, others may be missing
  - ` + doc.HoldChangedValue.Sentence() + ` (weight, "lb", formerly "kg", page 1)
  - driver is unverified. Missing: a second source for this value, or enough reviews to accept it by its confidence.
    Check that the page shows this value for this field.
  - date was not found
    Check whether the page shows it, and whether the document is of the type ticket; --type sets another.
`
	if out.String() != want {
		t.Errorf("got\n%swant\n%s", out.String(), want)
	}
}

func TestExplainNamesMissingEvidence(t *testing.T) {
	t.Parallel()
	all, err := jsonschema.LoadTypes("")
	if err != nil {
		t.Fatal(err)
	}
	invoice, err := types.Find(all, "invoice")
	if err != nil {
		t.Fatal(err)
	}
	failed := doc.Field{Name: "tax_total", Type: doc.Money, Value: "19.00"}
	accept.Check(&failed, accept.Sum, false)
	fields := accept.Decide(invoice, []doc.Field{
		{Name: "invoice_number", Type: doc.Identifier, Value: "4711", Confidence: 0.99},
		{Name: "gross_total", Type: doc.Money, Value: "119.00", Confidence: 0.99}, failed,
	})
	for name, want := range map[string]string{"invoice_number": "missing_number", "gross_total": "missing_total", "tax_total": ""} {
		_, values, refused := explainField(invoice, fields, name)
		if refused != nil {
			t.Fatal(refused)
		}
		var printed textWriter
		printed.printValue(values[0])
		missing := values[0].Missing
		if (missing == nil) != (want == "") || missing != nil && (missing.Key != want || !strings.Contains(printed.String(), missing.Text)) {
			t.Errorf("%s: missing evidence %+v, want %q, in\n%s", name, missing, want, printed.String())
		}
	}
}

func TestVerdictNamesRowsThatMissTheTotal(t *testing.T) {
	t.Parallel()
	bill := doc.Type{Name: "bill", Fields: []doc.FieldSpec{{Name: "line_items", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "name", Type: doc.Text}}}}}
	items := doc.Field{Name: "line_items", Type: doc.Table, Rows: [][]doc.Field{{{Name: "name", Value: "Nails", Source: doc.FromPerson}}}}
	accept.Check(&items, accept.Sum, false)
	for route, want := range map[doc.Route]string{
		doc.RouteLocal:  "  Verdict: doubtful, needs review.\n  - line_items failed the check sum: its rows do not add up to the total\n",
		doc.RouteReview: "  Verdict: doubtful, needs review.\n  - line_items failed the check sum: its rows do not add up to the total\n",
	} {
		var out strings.Builder
		r := reader.FileResult{Result: &doc.Result{Type: bill.Name, Route: route, Fields: []doc.Field{items}}}
		printVerdict(&out, bill, r.Outcome(bill, false).Record, noAdvice)
		if !strings.HasPrefix(out.String(), want) || strings.Count(out.String(), "\n") != 2 {
			t.Errorf("got\n%swant\n%s", out.String(), want)
		}
	}
}

// The remedy for an ambiguous dollar sign works, and the advice about a model appears once for all files.
func TestVerdictGivesRemedies(t *testing.T) {
	t.Chdir(t.TempDir())
	const invoice = "INVOICE\nAcme Supplies Ltd\n12 Main Street, Springfield\nInvoice Number: INV-1001\nDate: 2026-03-15\n" +
		"Bill To: Globex Corporation\n\n" +
		"Item        Qty     Price    Amount\nWidget      2 pcs   50.00    100.00\nGadget      1       25.50    25.50\n\n" +
		"Subtotal: $125.50\nTax (10%): $12.55\nTotal: $138.05\n"
	for name, content := range map[string]string{
		"a.txt": invoice, "undated.txt": strings.Replace(invoice, "Date: 2026-03-15", "", 1),
		"site.json": `{"companies": [{"name": "Globex Corporation", "country": "US"}]}`,
	} {
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	run := func(args string) string {
		var out strings.Builder
		cli.Run([]cli.Group{{Commands: []cli.Command{Extract}}}, cli.Session{Out: &out, Err: &out}, strings.Fields("extract "+args))
		return out.String()
	}
	out := run("a.txt")
	if !strings.Contains(out, `currency is unverified. The page prints only "$"`) || !strings.Contains(out, "--site FILE") || strings.Contains(out, modelAdvice) {
		t.Errorf("want the dollar sign and its remedy, and no advice about a model:\n%s", out)
	}
	if !strings.Contains(out, "unit=pcs") || strings.Count(out, "unit=") != 1 {
		t.Errorf("want only the printed unit:\n%s", out)
	}
	if out = run("--site site.json a.txt"); !strings.Contains(out, "no review needed") {
		t.Errorf("the remedy does not work:\n%s", out)
	}
	if out = run("undated.txt undated.txt"); strings.Count(out, "invoice_date was not found") != 2 || strings.Count(out, modelAdvice) != 1 {
		t.Errorf("want two reasons, and the advice about a model once:\n%s", out)
	}
}

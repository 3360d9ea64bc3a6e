package documents

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/types"
)

func TestVerdictNamesEachReasonOnce(t *testing.T) {
	t.Parallel()
	ticket := doc.Type{Name: "ticket", Fields: []doc.FieldSpec{{Name: "weight"}, {Name: "driver"}, {Name: "date", Required: true}}}
	r := doc.Result{Type: "ticket", Fields: []doc.Field{{Name: "weight", Value: "3180"}, {Name: "driver", Value: "Ole"}}}
	r.AddWarnings(doc.NewWarning(doc.WarnHiddenText, 3), doc.NewWarning(doc.WarnPDFDamaged))
	r.AddHolds(doc.ReviewHold{Code: doc.HoldChangedValue, Field: "weight", Quote: "lb", Former: "kg", Page: 1, Box: &doc.Box{1, 1, 9, 9}})
	var out strings.Builder
	printNotes(&out, &r, r.AllHolds())
	printVerdict(&out, ticket, r)
	want := `  note: 3 words of hidden text were ignored
  Verdict: needs review.
  - the PDF is damaged; the intact pages were read, others may be missing
  - ` + doc.HoldChangedValue.Sentence() + ` (weight, "lb", formerly "kg", page 1)
  - driver is unverified; --explain driver shows why
  - date was not found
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
	const line = "  - line_items failed the check sum: its rows do not add up to the total\n"
	bill := doc.Type{Name: "bill", Fields: []doc.FieldSpec{{Name: "line_items", Type: doc.Table}}}
	for route, verdict := range map[doc.Route]string{doc.RouteLocal: "no review needed", doc.RouteReview: "needs review"} {
		var out strings.Builder
		printVerdict(&out, bill, doc.Result{Route: route, Fields: []doc.Field{{Name: "line_items", Type: doc.Table, FailedChecks: []string{accept.Sum}}}})
		if want := "  Verdict: " + verdict + ".\n" + line; out.String() != want {
			t.Errorf("got\n%swant\n%s", out.String(), want)
		}
	}
}

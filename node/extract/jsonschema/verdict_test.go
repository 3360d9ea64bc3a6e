package jsonschema

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
)

const ledgerSchema = `{"properties":{"deposit":{"type":"number"},"note":{"type":"string"},
	"rows":{"items":{"properties":{"debit":{"type":"number"}}}}}}`

// ledgerFields defines the type of ledgerSchema by its fields.
var ledgerFields = []doc.FieldSpec{
	{Name: "deposit", Type: doc.Number}, {Name: "note", Type: doc.Text},
	{Name: "rows", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "debit", Type: doc.Number}}},
}

// fromModel returns a value of a model that is printed on the given page, or on none if page is 0.
func fromModel(name, value string, page int) doc.Field {
	f := doc.Field{Name: name, Type: doc.Number, Value: value, Raw: value, Source: doc.FromLLMCloud, Page: page}
	if page > 0 {
		f.Box = &doc.Box{1, 1, 9, 9}
	}
	return f
}

// ledgerRows returns the table of ledgerSchema with one row on each of pages.
func ledgerRows(pages ...int) doc.Field {
	table := doc.Field{Name: "rows", Type: doc.Table, Source: doc.FromLLMCloud}
	for i, page := range pages {
		table.Rows = append(table.Rows, []doc.Field{fromModel("debit", fmt.Sprint(i+1), page)})
	}
	return table
}

func mustJudge(t *testing.T, typ doc.Type, r doc.Record, acceptedOnly bool) doc.Extraction {
	t.Helper()
	e, err := Judge(typ, r, acceptedOnly)
	if err != nil {
		t.Fatal(err)
	}
	return e
}

func listFindings(findings []doc.ExtractionProblem) string {
	var out []string
	for _, f := range findings {
		out = append(out, f.Code+f.Pointer)
	}
	return strings.Join(out, " ")
}

func TestFindingsAreTheSameForSchemasAndFields(t *testing.T) {
	t.Parallel()
	typ, deposit := mustConvert(t, ledgerSchema), fromModel("deposit", "5", 1)
	failing, erased := ledgerRows(1), doc.Field{Name: "deposit", Type: doc.Number, Source: doc.FromText, Alternatives: []doc.Alternative{{Value: "5", Confidence: 0.95}}}
	accept.Check(&failing, accept.Sum, false)
	accept.Record(&erased, accept.ModelFindsNone)
	paid := deposit
	accept.Record(&paid, accept.PaymentHinted)
	erasedGuess, erasedWeak := erased, erased
	erasedWeak.Alternatives = []doc.Alternative{{Value: "5", Confidence: 0.73}}
	accept.Record(&erasedGuess, accept.GuessedLabel)
	for name, c := range map[string]struct {
		fields           []doc.Field
		holds            []doc.ReviewHold
		warnings         []doc.Warning
		problems, doubts string
		data             string
	}{
		"printed values":    {fields: []doc.Field{deposit, ledgerRows(1, 2)}},
		"routine holds":     {holds: []doc.ReviewHold{{Code: doc.HoldReviewAll}, {Code: doc.HoldModelSample}}},
		"new text":          {holds: []doc.ReviewHold{{Code: doc.HoldNewText}}, doubts: "new_text"},
		"a hinted payment":  {fields: []doc.Field{paid}, doubts: "not_payable/deposit"},
		"a weak reading":    {fields: []doc.Field{erasedWeak}},
		"an invented value": {fields: []doc.Field{fromModel("deposit", "5", 0), ledgerRows(1, 0)}, doubts: "not_on_page/deposit not_on_page/rows/1/debit"},
		"many cells":        {fields: []doc.Field{ledgerRows(make([]int, 500)...)}, doubts: "not_on_page/rows"},
		"a failed check":    {fields: []doc.Field{failing}, doubts: "failed_check/rows"},
		"an erased value":   {fields: []doc.Field{erased}, doubts: "disputed/deposit"},
		"an erased guess":   {fields: []doc.Field{erasedGuess}},
		"another heading":   {warnings: []doc.Warning{doc.NewWarning(doc.WarnOtherHeading, "quotation")}, doubts: "not_payable"},
		"a cut":             {warnings: []doc.Warning{doc.NewWarning(doc.WarnValuesTruncated, 1, 2)}, problems: string(doc.WarnValuesTruncated)},
		"a failed model":    {warnings: []doc.Warning{doc.NewWarning(doc.WarnLLMFailed, "m", "timeout")}, problems: string(doc.WarnLLMFailed)},
		"a possible split":  {warnings: []doc.Warning{doc.NewWarning(doc.WarnPossibleSplit, 2, 80.0)}, doubts: "possible_split"},
		"a second document": {
			fields: []doc.Field{fromModel("deposit", "5", 2), ledgerRows(1, 2)}, warnings: []doc.Warning{doc.NewWarning(doc.WarnLLMSplit, "m", 2)},
			problems: doc.ProblemMixed, data: `{"rows":[{"debit":1}]}`,
		},
	} {
		note := fromModel("note", "a remark", 1) // an empty result would have a problem of its own
		note.Type = doc.Text
		if c.data == "" {
			c.fields = append(c.fields, note)
		}
		result := doc.Result{Type: typ.Name, Fields: c.fields}
		result.AddHolds(c.holds...)
		result.AddWarnings(c.warnings...)
		r := doc.Record{Result: &result}
		got := mustJudge(t, typ, r, false)
		if listFindings(got.Problems) != c.problems || listFindings(got.Doubts) != c.doubts || got.Complete != (c.problems == "") ||
			c.data != "" && string(got.Data) != c.data || FailsStrict(got) != (c.problems+c.doubts != "") {
			t.Errorf("%s: %s, problems %+v, doubts %+v", name, got.Data, got.Problems, got.Doubts)
		}
		byFields := mustJudge(t, doc.Type{Name: typ.Name, Fields: ledgerFields}, r, false)
		if c.problems != doc.ProblemMixed && !reflect.DeepEqual(byFields, got) {
			t.Errorf("%s, defined by fields: got %+v, want %+v", name, byFields, got)
		}
		for pointer, v := range got.Values {
			if v.Status == "" || (v.Evidence == "") != (v.Box == nil) {
				t.Errorf("%s: %s is %+v", name, pointer, v)
			}
		}
		if accepted := mustJudge(t, typ, r, true); listFindings(accepted.Doubts) != c.doubts || len(accepted.Values) > 0 || accepted.Complete {
			t.Errorf("%s, accepted values only: %+v, %v", name, accepted.Doubts, accepted.Values)
		}
		r.Review, result.Fields = &doc.Review{Type: typ.Name}, approve(typ, c.fields)
		if approved := mustJudge(t, typ, r, false); FailsStrict(approved) {
			t.Errorf("%s, approved: problems %+v, doubts %+v", name, approved.Problems, approved.Doubts)
		}
	}
}

// approve returns fields as they are after a reviewer was shown them, and has approved their document.
func approve(t doc.Type, fields []doc.Field) (out []doc.Field) {
	for _, f := range fields {
		accept.Record(&f, accept.Approved)
		accept.ForCells(&f, func(cell *doc.Field) { accept.Record(cell, accept.Approved) })
		out = append(out, f)
	}
	out = accept.Decide(t, out)
	for i, f := range out {
		out[i] = accept.VerifyShown(f)
	}
	return out
}

func TestNotFoundLeavesOutMissingProperties(t *testing.T) {
	t.Parallel()
	typ := mustConvert(t, `{"required":["id","pets"],"properties":{"id":{"type":"string"},"pets":{"type":["boolean","null"]},
		"tenant":{"properties":{"name":{"type":"string"}}},"rows":{"items":{"properties":{"debit":{"type":"number"},"credit":{"type":"number"}}}}}}`)
	got := mustShape(t, typ, doc.Result{Fields: []doc.Field{ledgerRows(1)}})
	if want := []string{"/pets", "/tenant/name", "/rows/*/credit"}; !reflect.DeepEqual(got.NotFound, want) {
		t.Errorf("got %q, want %q", got.NotFound, want)
	}
}

func TestUncheckedValuesAreListedOnceAndAreNoDoubt(t *testing.T) {
	t.Parallel()
	typ, table := mustConvert(t, ledgerSchema), ledgerRows(0, 1, 0)
	accept.ForCells(&table, func(cell *doc.Field) { accept.Record(cell, accept.Unchecked) })
	result := doc.Result{Type: typ.Name, Fields: accept.Decide(typ, []doc.Field{table})}
	got, err := Judge(typ, doc.Record{Result: &result}, false)
	if err != nil || listFindings(got.Unchecked) != "unchecked/rows/*/debit" || FailsStrict(got) || !FailsUnchecked(got) {
		t.Fatalf("got %+v, %v", got, err)
	}
	for pointer, v := range got.Values {
		if !v.Unchecked || v.Status != doc.ValueDerived {
			t.Errorf("%s is %+v", pointer, v)
		}
	}
	r := doc.Record{Result: &result}
	result.Fields = approve(typ, result.Fields)
	if approved := mustJudge(t, typ, r, false); len(approved.Unchecked) > 0 {
		t.Errorf("approved: %+v", approved.Unchecked)
	}
}

func TestManyDisputedCellsKeepTheirReason(t *testing.T) {
	t.Parallel()
	table := ledgerRows(make([]int, 40)...)
	accept.ForCells(&table, func(cell *doc.Field) { accept.Record(cell, accept.MisplacedCell) })
	accept.ForCells(&table, func(cell *doc.Field) { accept.Record(cell, accept.Inexact) })
	typ := mustConvert(t, ledgerSchema)
	got, err := Judge(typ, doc.Record{Result: &doc.Result{Fields: accept.Decide(typ, []doc.Field{table})}}, false)
	if err != nil || len(got.Doubts) != 1 || strings.Count(got.Doubts[0].Message, accept.MisplacedCell.Text) != 1 ||
		strings.Contains(got.Doubts[0].Message, accept.Inexact.Text) {
		t.Errorf("got %+v, %v", got.Doubts, err)
	}
}

func TestMissingValuesOfAnUnreviewedDeliveryAreReportedOnce(t *testing.T) {
	t.Parallel()
	for want, needed := range map[string][]string{
		"missing/deposit": {"deposit"}, "empty missing_field/rows": {"rows"}, "empty": nil,
	} {
		result := doc.Result{Type: "ledger", Route: doc.RouteReview, Holds: []doc.ReviewHold{}}
		typ := doc.Type{Name: result.Type, Fields: ledgerFields, Needed: needed}
		r := mustJudge(t, typ, doc.Record{State: doc.StateDone, Result: &result}, false)
		if got := listFindings(append(r.Problems, r.Doubts...)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestBuiltInTypesHaveAVerdict(t *testing.T) {
	t.Parallel()
	for _, typ := range types.Shipped() {
		result := doc.Result{Type: typ.Name, Holds: []doc.ReviewHold{{Code: doc.HoldCancelled}}}
		r := mustJudge(t, typ, doc.Record{Result: &result}, false)
		if listFindings(r.Doubts) != "cancelled" || strings.Contains(listFindings(r.Problems), doc.ProblemInvalid) {
			t.Errorf("%s: problems %+v, doubts %+v", typ.Name, r.Problems, r.Doubts)
		}
	}
}

func TestVerdictReportsFieldsThatWereNeverRead(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "ledger", Fields: ledgerFields}
	table := ledgerRows(1)
	table.Rows[0][0].Name = "credit"
	r := doc.Record{
		State: doc.StateDone, Review: &doc.Review{Type: typ.Name, Labels: map[string]string{"note": ""}},
		Result: &doc.Result{Type: typ.Name, TypeRevision: "earlier", Fields: []doc.Field{table}},
	}
	doubts := mustJudge(t, typ, r, false).Unchecked
	if listFindings(doubts) != doc.ProblemOutdated || !strings.HasSuffix(doubts[0].Message, ": deposit, rows (debit)") {
		t.Errorf("before the update: %v", doubts)
	}
	restored := doc.Type{Name: typ.Name, Fields: []doc.FieldSpec{{Name: "note", Title: "Remark", Type: doc.Text}}}
	r.Review.Labels["note"] = "corrected before the field was removed"
	if doubts = outdatedGaps(restored, r); len(doubts) != 1 || !strings.HasSuffix(doubts[0].Message, ": Remark") {
		t.Errorf("with a restored field: %v", doubts)
	}
	r.Result.TypeRevision = typ.Revision()
	if doubts = mustJudge(t, typ, r, false).Unchecked; len(doubts) > 0 {
		t.Errorf("after the update: %v", doubts)
	}
}

func TestVerdictReportsUnreadFieldsAddedToBuiltInType(t *testing.T) {
	t.Parallel()
	typ, _ := types.Find(types.Shipped(), "invoice")
	r := doc.Record{State: doc.StateDone, Result: &doc.Result{Type: typ.Name, TypeRevision: "earlier"}}
	if doubts := outdatedGaps(typ, r); len(doubts) > 0 {
		t.Errorf("after an upgrade: %v", doubts)
	}
	typ.Fields = append([]doc.FieldSpec{{Name: "depot", Type: doc.Text}}, typ.Fields...)
	if doubts := outdatedGaps(typ, r); len(doubts) != 1 || !strings.HasSuffix(doubts[0].Message, ": depot") {
		t.Errorf("after an edit: %v", doubts)
	}
}

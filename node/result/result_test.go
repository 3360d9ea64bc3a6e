package result

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

func printed(name string, kind doc.FieldType, value, currency string) doc.Field {
	return doc.Field{Name: name, Type: kind, Value: value, Currency: currency, Accepted: true, Source: doc.FromText, Page: 1, Box: &doc.Box{1, 1, 9, 9}}
}

func invoice() *doc.Result {
	return &doc.Result{Type: doc.TypeBooked, Route: doc.RouteLocal, Holds: []doc.ReviewHold{}, Fields: []doc.Field{
		printed("invoice_number", doc.Identifier, "0042", ""), printed("invoice_date", doc.Date, "2026-04-14", ""),
		printed("seller_name", doc.Name, "Tarnwick Ltd", ""), printed("currency", doc.Currency, "GBP", ""),
		printed("gross_total", doc.Money, "90071992547409.93", "GBP"),
	}}
}

func TestVerdict(t *testing.T) {
	t.Parallel()
	hold := func(h doc.ReviewHold) func(*doc.Record) { return func(r *doc.Record) { r.Result.AddHolds(h) } }
	unverify := func(r *doc.Record) { r.Result.Fields[0].Accepted, r.Result.Route = false, doc.RouteReview }
	for name, c := range map[string]struct {
		state  doc.State
		change func(*doc.Record)
		want   doc.ResultVerdict
	}{
		"finished":                 {doc.StateDone, nil, doc.VerdictAccepted},
		"not stored":               {"", nil, doc.VerdictAccepted},
		"not stored, needs review": {"", unverify, doc.VerdictUnverified},
		"a question of the ledger": {doc.StateReview, nil, doc.VerdictUnverified},
		"held":                     {doc.StateHeld, nil, doc.VerdictUnverified},
		"queued again":             {doc.StateQueued, nil, doc.VerdictUnverified},
		"read again":               {doc.StateReading, nil, doc.VerdictUnverified},
		"never reviewed":           {doc.StateDone, unverify, doc.VerdictUnverified},
		"reviewed afterwards":      {doc.StateDone, hold(doc.ReviewHold{Code: doc.HoldNewText, Deferred: true}), doc.VerdictDoubtful},
		"approved":                 {doc.StateDone, func(r *doc.Record) { unverify(r); r.Review = &doc.Review{Type: doc.TypeBooked} }, doc.VerdictAccepted},
		"cancelled":                {doc.StateReview, hold(doc.ReviewHold{Code: doc.HoldCancelled}), doc.VerdictDoubtful},
		"without a number":         {doc.StateReview, func(r *doc.Record) { r.Result.Fields = r.Result.Fields[1:] }, doc.VerdictIncomplete},
		"of a deleted type":        {doc.StateDone, func(r *doc.Record) { r.Result.Type = "gone" }, doc.VerdictIncomplete},
		"failed on a retry":        {doc.StateFailed, nil, doc.VerdictIncomplete},
		"rejected":                 {doc.StateFailed, func(r *doc.Record) { r.Reason = &doc.Error{Detail: doc.DetailRejected} }, doc.VerdictRejected},
		"replaced":                 {doc.StateFailed, func(r *doc.Record) { r.Replaced = true }, doc.VerdictRejected},
		"erased":                   {doc.StateErased, func(r *doc.Record) { r.Result = nil }, ""},
		"a container":              {doc.StateDone, func(r *doc.Record) { r.Result, r.Children = &doc.Result{Type: "generic"}, []doc.ID{"a"} }, ""},
	} {
		r := doc.Record{State: c.state, Result: invoice()}
		if c.change != nil {
			c.change(&r)
		}
		got, e := build(types.Shipped(), r, false)
		hasPayment := r.Kind() == doc.TypeBooked && c.state != doc.StateFailed
		if got.Verdict != c.want || (got.Payment != nil) != hasPayment || c.want == "" && got.Data != nil {
			t.Errorf("%s: got %+v, want %s", name, got.Derived(), c.want)
		}
		if fails := c.want == doc.VerdictIncomplete || c.want == doc.VerdictDoubtful; c.want != "" && jsonschema.FailsStrict(e) != fails {
			t.Errorf("%s: strict disagrees with the verdict %s", name, c.want)
		}
		if again := Of(types.Shipped(), got, false); !reflect.DeepEqual(again, got) {
			t.Errorf("%s: a second derivation gives %+v", name, again)
		}
		if got.Result, got.Review = r.Result, r.Review; !reflect.DeepEqual(got.WithoutDerived(), r) {
			t.Errorf("%s: a derived member remains in %+v", name, got.WithoutDerived())
		}
	}
}

func TestDataHasExactNumbersAndTheirCurrency(t *testing.T) {
	t.Parallel()
	r := doc.Record{State: doc.StateDone, Result: invoice()}
	r.Result.Fields = append(r.Result.Fields, printed("account_number", doc.Identifier, "20-55-34 70990417", ""))
	const want = `{"invoice_number":"0042","invoice_date":"2026-04-14","seller_name":"Tarnwick Ltd","currency":"GBP",` +
		`"gross_total":90071992547409.93,"account_number":"20-55-34 70990417"}`
	if got := Of(types.Shipped(), r, false); string(got.Data) != want || got.DataCurrency != "GBP" || got.DataCurrencies != nil || got.HasSchema {
		t.Errorf("got %s in %s", got.Data, got.DataCurrency)
	}
	r.Result.Field("currency").Accepted = false
	if got := Of(types.Shipped(), r, true); got.DataCurrency != "" || got.Payment.Currency != "" {
		t.Errorf("an unverified currency is not left out: %+v", got.Derived())
	}

	fees := doc.Type{Name: "fees", Fields: []doc.FieldSpec{{Name: "fee", Type: doc.Money, Repeated: true}}}
	got := OfFile(fees, doc.Result{Type: fees.Name, Fields: []doc.Field{printed("fee", doc.Money, "1.00", "EUR"), printed("fee", doc.Money, "2.00", "USD")}}, "", false)
	if got.DataCurrency != "" || !maps.Equal(got.Short().DataCurrencies, map[string]string{"/fee/0": "EUR", "/fee/1": "USD"}) {
		t.Errorf("two currencies: got %q and %v", got.DataCurrency, got.DataCurrencies)
	}
}

func TestDataKeepsTheUnitsOfNumbers(t *testing.T) {
	t.Parallel()
	ticket := doc.Type{Name: "ticket", Fields: []doc.FieldSpec{{Name: "weight", Type: doc.Number}, {Name: "axles", Type: doc.Number}}}
	weight := printed("weight", doc.Number, "16920", "")
	weight.Unit = "kg"
	got := OfFile(ticket, doc.Result{Type: ticket.Name, Fields: []doc.Field{weight, printed("axles", doc.Number, "3", "")}}, "", false).Short()
	if string(got.Data) != `{"weight":16920,"axles":3}` || !maps.Equal(got.DataUnits, map[string]string{"/weight": "kg"}) {
		t.Errorf("got %s with the units %v", got.Data, got.DataUnits)
	}
}

func TestUnknownDocumentHasItsLabelledValues(t *testing.T) {
	t.Parallel()
	table := doc.Field{Name: "table", Type: doc.Table, Rows: [][]doc.Field{
		{printed("part", doc.Text, "Brake", ""), printed("size", doc.Number, "7", "")},
		{printed("size", doc.Text, "XL", ""), printed("count", doc.Number, "2", "")},
	}}
	result := doc.Result{Type: "generic", Fields: []doc.Field{printed("depot", doc.Text, "Eastfield", ""), table}}
	generic, _ := types.Find(types.Shipped(), "generic")
	for _, typ := range []doc.Type{generic, {Name: "generic", OpenKeys: true}} {
		got := OfFile(typ, result, "", false)
		if string(got.Data) != `{"depot":"Eastfield","table":[{"part":"Brake","size":"7"},{"size":"XL","count":2}]}` || !got.Complete || len(got.Values) != 5 {
			t.Errorf("got %s, %+v", got.Data, got.Problems)
		}
		if empty := OfFile(typ, doc.Result{Type: typ.Name}, "", false); string(empty.Data) != "{}" || empty.Verdict != doc.VerdictIncomplete {
			t.Errorf("without values: got %s, %s", empty.Data, empty.Verdict)
		}
	}
}

func TestRecordCountsTheDoubtsThatItOmits(t *testing.T) {
	t.Parallel()
	findings := slices.Repeat([]doc.ExtractionProblem{{Code: "any", Message: strings.Repeat("é", 999)}}, maxFindings+2)
	got := limitFindings(findings)
	if len(got) != maxFindings || len(got[0].Message) > maxMessageBytes+len("…") || got[len(got)-1].Message != "3 more are not listed" {
		t.Errorf("got %+v", got)
	}
	if findings[0].Message == got[0].Message || findings[maxFindings-1].Code != "any" {
		t.Error("the full list was changed")
	}
}

func TestFileWarnsOfWhatItsDataDoesNotShow(t *testing.T) {
	t.Parallel()
	bill := doc.Type{Name: doc.TypeBooked, Needed: []string{"currency"}, Fields: []doc.FieldSpec{{Name: "currency", Type: doc.Currency}}}
	for want, c := range map[string]struct {
		typ   doc.Type
		field doc.Field
	}{
		"":                     {bill, doc.Field{Name: "currency", Value: "USD", Accepted: true}},
		"nobody has read":      {bill, doc.Field{Name: "currency", Value: "USD", Accepted: true}},
		"unverified: currency": {bill, doc.Field{Name: "currency", Value: "USD"}},
		"credit note":          {bill, doc.Field{Name: "type_code", Value: "381", Accepted: true}},
		"direct debit":         {bill, doc.Field{Name: "payment_method", Value: string(doc.PayByDirectDebit), Accepted: true}},
	} {
		result := doc.Result{Type: c.typ.Name, Fields: []doc.Field{c.field, {Name: "gross_total", Value: "5.00", Accepted: true}}}
		if result.DeriveRoute(c.typ, nil, doc.RouteLocal); want != "nobody has read" {
			result.Wording = &doc.Wording{Status: doc.WordingRead, ReadBy: doc.ReadByModel}
		}
		if text := strings.Join(OfFile(c.typ, result, "", false).Full().Warnings, "; "); !strings.Contains(text, want) || want == "" && text != "" {
			t.Errorf("got %q, want %q", text, want)
		}
	}
}

func TestFileReturnsAValueThatBreaksAConstraint(t *testing.T) {
	t.Parallel()
	limited, err := jsonschema.Convert(json.RawMessage(`{"properties":{"pallets":{"type":"number","maximum":100}}}`), "limited")
	if err != nil {
		t.Fatal(err)
	}
	result := doc.Result{Type: limited.Name, Fields: []doc.Field{{Name: "pallets", Value: "140"}}}
	got := OfFile(limited, result, "", false).Full()
	if string(got.Data) != `{"pallets":140}` || got.Verdict != doc.VerdictIncomplete || len(got.Problems) != 1 || got.Problems[0].Pointer != "/pallets" {
		t.Errorf("got %s, %s, %v", got.Data, got.Verdict, got.Problems)
	}
}

func TestFileIsIncompleteIfItsModelWasNotAsked(t *testing.T) {
	t.Parallel()
	typ, _ := types.Find(types.Shipped(), doc.TypeBooked)
	if got := OfFile(typ, *invoice(), "", true); got.Complete || got.Short().Verdict != doc.VerdictIncomplete || got.Problems[0].Code != doc.ProblemNoModel {
		t.Errorf("got %+v", got.Short())
	}
}

package review

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/review/decision"
	"github.com/recto-edge/recto/node/store/migrate"
)

var slipType = doc.Type{Name: "slip", Fields: []doc.FieldSpec{
	{Name: "company", Type: doc.Name, Hint: "top", Required: true},
	{Name: "amount", Type: doc.Money, Labels: []string{"amount"}, Required: true},
	{Name: "note", Type: doc.Text, Labels: []string{"note"}},
	{Name: "items", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "what", Type: doc.Text}, {Name: "price", Type: doc.Money}}},
}}

// reading makes a page of lines, a word each 8 pixels a letter.
func reading(lines ...string) doc.Reading {
	p := doc.Page{Number: 1, Width: 600, Height: 800, Source: doc.FromText}
	for n, line := range lines {
		x := 40
		for _, w := range strings.Fields(line) {
			p.Words = append(p.Words, doc.Word{Text: w, Box: doc.Box{x, 40 + 30*n, x + 8*len(w), 52 + 30*n}, Confidence: 0.99, Line: n})
			x += 8*len(w) + 6
		}
	}
	return doc.Reading{Pages: []doc.Page{p}}
}

// document is a document of lines, as picked by the rules.
func document(lines ...string) (doc.Record, doc.Reading) {
	words := reading(lines...)
	return doc.Record{
		Arrival: doc.Arrival{ID: "d"}, State: doc.StateReview, Revision: 3,
		Result: &doc.Result{Type: slipType.Name, Fields: fields.Pick(words, slipType), Warnings: []string{}},
	}, words
}

func pointer(v string) *string { return &v }

// correct lets anna correct a document.
func correct(t *testing.T, rec doc.Record, words doc.Reading, c doc.Correction) doc.Record {
	t.Helper()
	next, err := Correct(rec, slipType, words, c, "anna", time.Now().UTC())
	if err != nil {
		t.Fatal(err)
	}
	decide(t, slipType, &next)
	return next
}

// onlyType is a catalogue of one document type.
type onlyType doc.Type

func (o onlyType) Get(context.Context, string) (doc.Type, error) { return doc.Type(o), nil }

// decide sets the state of a corrected revision, as Service.Review does.
func decide(t *testing.T, typ doc.Type, next *doc.Record) {
	t.Helper()
	if err := (&decision.Decider{Types: onlyType(typ)}).Decide(t.Context(), *next, next, decision.Request{}); err != nil {
		t.Fatal(err)
	}
}

func TestCorrect_BringsValuesToTheirForm(t *testing.T) {
	t.Parallel()
	rec, pages := document("Papier GmbH", "Amount 12.50 EUR", "Other 1.234,56", "Note:", "see the", "back page of this")
	next := correct(t, rec, pages, doc.Correction{
		Fields: map[string]*string{"amount": pointer("€ 1.234,56"), "note": pointer("see the back page of this"), "company": nil},
		Rows:   map[string][]map[string]string{"items": {{"what": "back page", "price": "12,50"}, {"what": "nowhere"}}},
	})
	f := next.Result.Field("amount")
	if f.Value != "1234.56" || f.Box == nil || f.Alternatives[0].Value != "12.50" || f.Currency != "EUR" || !f.Accepted {
		t.Errorf("amount %+v", f)
	}
	if f := next.Result.Field("note"); f.Box == nil || f.Box[3] <= f.Box[1]+30 {
		t.Errorf("a note of two lines: %+v", f)
	}
	if next.Result.Field("company") != nil || next.Review.Labels["company"] != "" || next.State != doc.StateDone {
		t.Errorf("company %+v, labels %v, %s", next.Result.Field("company"), next.Review.Labels, next.State)
	}
	items := next.Result.Field("items")
	if len(items.Rows) != 2 || items.Rows[0][1].Value != "12.50" || items.Rows[0][1].Box == nil || items.Rows[1][0].Box != nil {
		t.Errorf("items %+v", items)
	}
	if rec.Result.Field("company") == nil {
		t.Error("the revision before was changed")
	}
	if d := next.Review.Read; len(d) == 0 || d[0].Field != "company" && d[0].Field != "amount" {
		t.Errorf("what was read is not kept: %+v", d)
	}
	for name, c := range map[string]doc.Correction{
		"no such column":     {Rows: map[string][]map[string]string{"items": {{"weight": "1"}}}},
		"column of its form": {Rows: map[string][]map[string]string{"items": {{"price": "much"}}}},
		"named twice":        {Fields: map[string]*string{"items": nil}, Rows: map[string][]map[string]string{"items": {}}},
		"table as a value":   {Fields: map[string]*string{"items": pointer("x")}},
	} {
		if _, err := Correct(rec, slipType, pages, c, "anna", time.Now()); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%s: %v", name, err)
		}
	}
	rec.State = doc.StateReading
	if _, err := Correct(rec, slipType, pages, doc.Correction{Approve: true}, "anna", time.Now()); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("a document that is being read: %v", err)
	}
}

var dealType = doc.Type{Name: "deal", Fields: []doc.FieldSpec{
	{Name: "party", Type: doc.Name, Hint: "prose", Labels: []string{"between"}, Repeated: true, Required: true},
	{Name: "start", Type: doc.Date, Hint: "prose", Labels: []string{"as of"}},
}}

// TestCorrect_RepeatedFields: all values of a repeated field are said at once. Those that were read stay as
// they were, others are found on the page or not, and what was not named is gone.
func TestCorrect_RepeatedFields(t *testing.T) {
	t.Parallel()
	_, pages := document("Made as of March 2, 2024 between Oak Works", "Ltd. (the first) and Elm Mill GmbH, of Ulm.", "Witness Ash Field Ltd.")
	rec := doc.Record{Arrival: doc.Arrival{ID: "d"}, State: doc.StateReview, Revision: 1, Result: &doc.Result{Type: "deal", Fields: fields.Pick(pages, dealType)}}
	for i := range rec.Result.Fields {
		rec.Result.Fields[i].Model = "m"
	}
	if got := rec.Result.Values("party"); !slices.Equal(got, []string{"Oak Works Ltd.", "Elm Mill GmbH"}) {
		t.Fatalf("read %q", got)
	}
	approved, err := Correct(rec, dealType, pages, doc.Correction{Approve: true}, "anna", time.Now())
	if decide(t, dealType, &approved); err != nil || approved.State != doc.StateDone || approved.Review.Labels["party"] != "Oak Works Ltd.\nElm Mill GmbH" || len(approved.Result.Values("party")) != 2 {
		t.Fatalf("%v: %+v", err, approved.Review)
	}
	next, err := Correct(rec, dealType, pages, doc.Correction{Values: map[string][]string{"party": {"Elm Mill GmbH", "Ash  Field Ltd.", "Ash Field Ltd.", "Fir Inc."}}}, "anna", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	decide(t, dealType, &next)
	if got := next.Result.Values("party"); !slices.Equal(got, []string{"Elm Mill GmbH", "Ash Field Ltd.", "Fir Inc."}) || next.State != doc.StateReview {
		t.Errorf("%q, %s: the date is open", got, next.State)
	}
	for i, source := range []doc.Source{doc.FromText, doc.FromPerson, doc.FromPerson} {
		if f := next.Result.Fields[i]; f.Source != source || !f.Accepted || f.Confidence != 1 || (f.Box == nil) != (i == 2) {
			t.Errorf("party %d: %+v", i+1, f)
		}
	}
	if len(next.Review.Unfound) != 1 || len(next.Review.Read) != 3 {
		t.Errorf("%+v", next.Review)
	}
	none, err := Correct(next, dealType, pages, doc.Correction{Values: map[string][]string{"party": {}}}, "anna", time.Now())
	if err != nil || len(none.Result.Values("party")) != 0 {
		t.Errorf("%v: %q", err, none.Result.Values("party"))
	}
	one := "Elm Mill GmbH"
	for name, c := range map[string]doc.Correction{
		"one value":      {Fields: map[string]*string{"party": &one}},
		"named twice":    {Fields: map[string]*string{"party": nil}, Values: map[string][]string{"party": {one}}},
		"not repeated":   {Values: map[string][]string{"start": {"2024-03-02"}}},
		"an empty value": {Values: map[string][]string{"party": {one, " "}}},
		"no such field":  {Values: map[string][]string{"witness": {one}}},
	} {
		if _, err := Correct(rec, dealType, pages, c, "anna", time.Now()); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestCorrect_SeveralOfOneName: what was found more than once though its type does not say so, as
// barcodes, stays, in its place, when a person approves or corrects the first.
func TestCorrect_SeveralOfOneName(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "any", OpenKeys: true, Fields: []doc.FieldSpec{{Name: "barcode", Type: doc.Text}}}
	_, pages := document("Codes 111 222", "Key: value")
	read := func(name, value string) doc.Field {
		return doc.Field{Name: name, Value: value, Type: doc.Text, Source: doc.FromBarcode, Confidence: 0.95}
	}
	rec := doc.Record{Arrival: doc.Arrival{ID: "d"}, State: doc.StateReview, Revision: 1, Result: &doc.Result{Type: "any", Fields: []doc.Field{read("key", "value"), read("barcode", "111"), read("barcode", "222"), read("other", "x")}}}
	one, key := "333", "changed"
	for name, c := range map[string]struct {
		doc.Correction
		want []string
	}{
		"approved":  {doc.Correction{Approve: true}, []string{"key=value", "barcode=111", "barcode=222", "other=x"}},
		"corrected": {doc.Correction{Fields: map[string]*string{"barcode": &one, "key": &key}}, []string{"key=changed", "barcode=333", "barcode=222", "other=x"}},
		"none":      {doc.Correction{Fields: map[string]*string{"barcode": nil}}, []string{"key=value", "other=x"}},
	} {
		next, err := Correct(rec, typ, pages, c.Correction, "anna", time.Now())
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, f := range next.Result.Fields {
			got = append(got, f.Name+"="+f.Value)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestCorrect_PartOfADocumentLeavesTheRestOpen(t *testing.T) {
	t.Parallel()
	rec, pages := document("Papier GmbH", "Amount 12.50 EUR")
	next := correct(t, rec, pages, doc.Correction{Fields: map[string]*string{"amount": pointer("12.50")}})
	if next.State != doc.StateReview || next.Result.Field("company").Accepted || !next.Result.Field("amount").Accepted {
		t.Errorf("%s: %+v", next.State, next.Result.Fields)
	}
	next = correct(t, next, pages, doc.Correction{Approve: true})
	if next.State != doc.StateDone || next.Review.Labels["amount"] != "12.50" || next.Review.Labels["note"] != "" || len(next.Review.Read) == 0 {
		t.Errorf("%s: %+v", next.State, next.Review)
	}
}

func TestWarningsReplaceTheFormerWording(t *testing.T) {
	t.Parallel()
	const former = ": what the reviewer gave does not stand on the pages; it is used, and nothing is learned from it"
	r := doc.Result{
		Fields:   []doc.Field{{Name: "total", Checks: []string{checkUnfound}}},
		Warnings: []string{"date" + former, "total" + former, "another warning"},
	}
	migrate.Result(&r)
	r.AddWarnings(doc.Warning{Code: doc.WarnValueNotFound, Text: "any wording"})
	updateNotFoundWarnings(&r)
	if got := r.Warnings; !slices.Equal(got, []string{"another warning", doc.NewWarning(doc.WarnValueNotFound, "total").Text}) {
		t.Errorf("warnings = %q, want the other warning and one about total in the current wording", got)
	}
}

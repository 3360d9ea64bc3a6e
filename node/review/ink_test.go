package review

import (
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	output "github.com/recto-edge/recto/node/result"
)

func TestCorrect_HandwrittenForm(t *testing.T) {
	t.Parallel()
	typ, err := jsonschema.Convert([]byte(`{"properties":{"quantity":{"type":"number"},"remarks":{"type":"string"}}}`), "slip")
	if err != nil {
		t.Fatal(err)
	}
	typ.Needed = []string{"quantity"}
	all, pages := []doc.Type{typ}, fixturetest.Scan("Ordered:|600", "", "Quantity:|?~510", "", "", "", "Remarks:|######")
	read, err := extract.New(extract.Config{}).Answer(extract.WordsFromPages(pages), extract.Question{Type: typ.Name, Types: all})
	if err != nil {
		t.Fatal(err)
	}
	rec := doc.Record{State: doc.StateReview, Result: &read.Result, ReviewReasons: read.Result.ReviewReasons(typ)}
	if got := Questions(rec, typ); !slices.Equal(got, []string{"quantity", "remarks"}) {
		t.Fatalf("the reviewer is asked about %v", got)
	}
	for _, c := range []struct {
		correction  doc.Correction
		data        string
		handwritten []string
	}{
		{doc.Correction{Fields: map[string]*string{"quantity": new("570"), "remarks": new("damp")}}, `{"quantity":570,"remarks":"damp"}`, []string{"/quantity"}},
		{doc.Correction{Fields: map[string]*string{"quantity": new("600")}}, `{"quantity":600}`, nil}, // the new value is in print
		{doc.Correction{Seen: []string{"quantity"}}, `{"quantity":510}`, []string{"/quantity"}},
	} {
		c.correction.Approve = true
		next, err := Correct(rec, typ, pages, c.correction, "anna", time.Now())
		if err != nil {
			t.Fatal(err)
		}
		reprocessed := next
		reprocessed.Result = &read.Result
		keep(&reprocessed, typ, pages, next.Result.Fields)
		for _, r := range []doc.Record{next, reprocessed} {
			got := output.Short(all, r)
			if string(got.Data) != c.data || !slices.Equal(got.DataHandwritten, c.handwritten) || len(got.DataDoubts)+len(got.InDoubt)+len(r.ExtractionReasons(typ)) > 0 {
				t.Errorf("want %s with %v in handwriting, got %s: %+v", c.data, c.handwritten, got.Data, got)
			}
			if f := r.Result.Field("remarks"); f != nil && f.Value == "" {
				t.Errorf("%s: the approved result keeps the empty entry", c.data)
			}
		}
	}
}

func TestCorrect_StruckOutTotalSettlesTheAmountDue(t *testing.T) {
	t.Parallel()
	typ := fixturetest.Type(t, types.Invoice)
	pages := fixturetest.Scan("Thornwick Joinery Ltd", "Invoice", "Invoice number: TJ-20418", "Subtotal|£640.00", "VAT 20%|£128.00", "Total|=£768.00")
	read, err := extract.New(extract.Config{}).Answer(extract.WordsFromPages(pages), extract.Question{Type: typ.Name, Types: types.Shipped()})
	if err != nil || !fixturetest.Field(read.Result.Fields, "due_total").NeedsImage() {
		t.Fatalf("got %+v, %v", read.Result.Fields, err)
	}
	for _, total := range []string{"768.00", "690.00"} {
		c := doc.Correction{Fields: map[string]*string{"gross_total": &total}}
		next, err := Correct(doc.Record{State: doc.StateReview, Result: &read.Result}, typ, pages, c, "anna", time.Now())
		if err != nil {
			t.Fatal(err)
		}
		if due := fixturetest.Field(next.Result.Fields, "due_total"); due.Value != total || due.NeedsImage() {
			t.Errorf("%s: got %+v", total, due)
		}
	}
}

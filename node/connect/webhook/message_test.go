package webhook

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func told(t *testing.T, r doc.Record, sure bool) (out struct {
	Type string
	Data documentEvent
}) {
	t.Helper()
	raw, err := buildMessage(r, sure)
	if err != nil || len(raw) > maxMessageBytes {
		t.Fatalf("%d bytes, %v", len(raw), err)
	}
	if !strings.Contains(string(raw), `"in_doubt":[`) {
		t.Errorf("receivers cannot rely on the field: %s", raw)
	}
	if err := json.Unmarshal(raw, &out); err != nil {
		t.Fatal(err)
	}
	return out
}

// A message carries every value and names those in doubt; who asks for what is sure gets no others.
func TestMessage_NamesWhatIsInDoubt(t *testing.T) {
	t.Parallel()
	r := doc.Record{State: doc.StateReview, Result: &doc.Result{Type: "invoice", Fields: []doc.Field{
		{Name: "seller_name", Value: "Bei Spiel GmbH", Accepted: true}, {Name: "gross_total", Type: doc.Money, Value: "119.00", Currency: "EUR"},
		{Name: "items", Type: doc.Table, Accepted: true, Rows: [][]doc.Field{{{Name: "amount", Value: "100.00", Accepted: true}, {Name: "quantity", Value: "7"}}}},
	}}}
	doubt := []string{"gross_total", "items[0].quantity"}
	all, sure := told(t, r, false).Data, told(t, r, true).Data
	if !slices.Equal(all.InDoubt, doubt) || !slices.Equal(sure.InDoubt, doubt) {
		t.Errorf("in doubt: %q and %q, want %q", all.InDoubt, sure.InDoubt, doubt)
	}
	if all.Fields["gross_total"] != "119.00" || all.Facts.Gross != "119.00" || all.Tables["items"][0]["quantity"] != "7" {
		t.Errorf("a value is missing: %+v", all)
	}
	if _, there := sure.Fields["gross_total"]; there || sure.Facts.Gross != "" || len(sure.Tables["items"][0]) != 1 || sure.Fields["seller_name"] == "" {
		t.Errorf("only what is sure: %+v", sure)
	}
	if erased := told(t, doc.Record{State: doc.StateErased}, false).Data; len(erased.InDoubt) != 0 {
		t.Errorf("nothing is left, and %q is in doubt", erased.InDoubt)
	}
}

// What a long message leaves out it does not name either.
func TestMessage_NamesOnlyWhatItHas(t *testing.T) {
	t.Parallel()
	table := doc.Field{Name: "items", Type: doc.Table, Accepted: true}
	for n := range 2000 {
		table.Rows = append(table.Rows, []doc.Field{{Name: "text", Value: fmt.Sprintf("line %d", n)}})
	}
	m := told(t, doc.Record{State: doc.StateReview, Result: &doc.Result{Fields: []doc.Field{{Name: "total", Value: "1.00"}, table}}}, false).Data
	if m.Complete || m.Fields["total"] != "1.00" || !slices.Equal(m.InDoubt, []string{"total"}) {
		t.Errorf("%+v", m)
	}
}

func TestMessage_KeepsTheReferenceWhenItShrinks(t *testing.T) {
	t.Parallel()
	r := doc.Record{State: doc.StateDone, Result: &doc.Result{Fields: []doc.Field{{Name: "text", Value: strings.Repeat("x", maxMessageBytes)}}}}
	r.Reference, r.Metadata = "PO-1", doc.NewMetadata(map[string]string{"team": "R&D"})
	if got := told(t, r, false).Data; got.Complete || got.Reference != r.Reference || got.Metadata != r.Metadata {
		t.Errorf("got %+v", got)
	}
}

func TestMessage_KeepsTheDoubtsWhenItShrinks(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		values                           int
		hasStatuses, hasData, isComplete bool
	}{{10, true, true, true}, {2000, false, true, true}, {9990, false, false, false}, {20_000, false, false, false}} {
		r := doc.Record{
			Data: []byte("[" + strings.Repeat("1,", c.values-1) + "1]"), DataStatuses: map[string]doc.ValueStatus{},
			DataDoubts: []doc.ExtractionProblem{{Code: string(doc.HoldCancelled)}}, HasSchema: true,
		}
		for i := range c.values {
			r.DataStatuses["/"+strconv.Itoa(i)] = doc.ValuePrinted
		}
		raw, err := buildMessage(r, false)
		var got struct{ Data documentEvent }
		if err != nil || json.Unmarshal(raw, &got) != nil || len(raw) > maxMessageBytes || len(got.Data.DataDoubts) != 1 ||
			(got.Data.DataStatuses != nil) != c.hasStatuses || (got.Data.Data != nil) != c.hasData || got.Data.Complete != c.isComplete {
			t.Errorf("%d values: %v, %.300s", c.values, err, raw)
		}
	}
}

func TestMessage_DataOfFieldsDisplacesNoOtherMember(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for size := 1; size < 2*maxMessageBytes; size += 37 {
		text := strings.Repeat("x", size)
		r := doc.Record{
			Result:  &doc.Result{Fields: []doc.Field{{Name: "text", Value: text}}},
			Payment: &doc.PaymentInstruction{Amount: "5.00"}, DataStatuses: map[string]doc.ValueStatus{"/text": doc.ValuePrinted},
		}
		var before, got struct{ Data documentEvent }
		earlier, errBefore := buildMessage(r, false)
		r.Verdict, r.DataCurrency, r.Data = doc.VerdictAccepted, "EUR", []byte(`{"text":"`+text+`"}`)
		raw, err := buildMessage(r, false)
		if err := errors.Join(errBefore, err, json.Unmarshal(earlier, &before), json.Unmarshal(raw, &got)); err != nil || len(raw) > 20*1024 {
			t.Fatalf("%d bytes, %v", len(raw), err)
		}
		e := got.Data
		if e.Verdict != r.Verdict || e.Payment == nil || e.DataCurrency != "EUR" || e.DataOmitted != (e.Data == nil) {
			t.Fatalf("a text of %d bytes: %.300s", size, raw)
		}
		seen[fmt.Sprint(e.Complete, e.DataOmitted)] = true
		if e.Verdict, e.DataCurrency, e.Data, e.DataOmitted = "", "", nil, false; !reflect.DeepEqual(e, before.Data) {
			t.Fatalf("a text of %d bytes displaces a member: %.300s", size, raw)
		}
	}
	if !seen["true false"] || !seen["true true"] || !seen["false true"] {
		t.Errorf("complete and data_omitted were only %v", seen)
	}
}

func TestMessage_NamesFailedChecks(t *testing.T) {
	t.Parallel()
	r := doc.Record{State: doc.StateDone, Result: &doc.Result{Type: "invoice", Fields: []doc.Field{
		{Name: "line_items", Type: doc.Table, FailedChecks: []string{"sum"}, Rows: [][]doc.Field{{{Name: "line_total", Value: "1.00"}}}},
		{Name: "iban", Value: "DE00", Accepted: true, Source: doc.FromPerson, FailedChecks: []string{"iban"}},
	}}}
	for _, acceptedOnly := range []bool{false, true} {
		if got := told(t, r, acceptedOnly).Data.Failures; len(got) != 1 || !slices.Equal(got["line_items"], []string{"sum"}) {
			t.Errorf("accepted only %t: got %v, want the sum of line_items", acceptedOnly, got)
		}
	}
}

package mcpserver

import (
	"context"
	"maps"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/booking"
)

func TestOnlyFinishedDocumentsAreReportedWithoutProblem(t *testing.T) {
	t.Parallel()
	slip := doc.Type{Name: "slip", Fields: []doc.FieldSpec{{Name: "total", Type: doc.Money}}}
	result := &doc.Result{Type: slip.Name, Fields: []doc.Field{{Name: "total", Value: "5.00", Source: doc.FromPerson}}}
	site := connect.Site{Types: func(context.Context) ([]doc.Type, error) { return []doc.Type{slip}, nil }}
	for _, state := range doc.States {
		r := site.WithData(t.Context(), doc.Record{State: state, Result: result}, false)
		summary := summariseRecord(r)
		if strings.Contains(summary, "no problem") != (state == doc.StateDone) || !strings.HasPrefix(summary, "Verdict: "+string(r.Verdict)+".") {
			t.Errorf("state %s: %s", state, summary)
		}
	}
	finding := []doc.ExtractionProblem{{Code: "any"}}
	for want, r := range map[string]doc.Record{
		"has not finished":  {State: doc.StateQueued},
		"without approving": {State: doc.StateDone, Result: result, Review: &doc.Review{Unapproved: true}},
		"no verdict":        {State: doc.StateDone, Result: result},
		"see problems":      {State: doc.StateDone, Result: result, DataProblems: finding},
		"see doubts":        {State: doc.StateReview, Result: result, DataDoubts: finding},
		"see unchecked":     {State: doc.StateDone, Result: result, DataUnchecked: finding},
	} {
		if summary := summariseRecord(r); !strings.Contains(summary, want) || strings.Contains(summary, "no problem") {
			t.Errorf("got %q, want %q", summary, want)
		}
	}
}

func TestSummariesMentionWarningsAndUnprocessedDocuments(t *testing.T) {
	t.Parallel()
	for want, got := range map[string]string{
		"Read the warnings": summariseExtraction(extraction{assessment: assessment{Warnings: []string{"any"}}}),
		"still queued":      summariseList(doc.List{}, searchInput{Query: "stock"}),
	} {
		if !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestDocumentWithoutValuesShowsACreditNote(t *testing.T) {
	t.Parallel()
	fields := []doc.Field{{Name: "type_code", Value: "381"}, {Name: "gross_total", Value: "5.00"}}
	result := &doc.Result{Type: doc.TypeBooked, Fields: fields, Payment: &doc.PaymentInstruction{Amount: "-5.00", Method: doc.PayByTransfer}}
	for _, state := range []doc.State{doc.StateDone, doc.StateFailed} {
		r := doc.Record{State: state, Result: result}
		r.Payment = booking.PaymentOf(r, false) // as the node derives it
		if d := newDocument(r); !d.CreditNote || (d.Payment == nil) != (state == doc.StateFailed) {
			t.Errorf("state %s: got %+v", state, d)
		}
	}
}

func TestSummaryReportsAnUnansweredSettlement(t *testing.T) {
	t.Parallel()
	result := doc.Result{Type: doc.TypeBooked}
	result.AddWarnings(doc.NewWarning(doc.WarnPaymentUnconfirmed, "5.00"))
	r := doc.Record{State: doc.StateDone, Result: &result, Review: &doc.Review{}, Verdict: doc.VerdictAccepted}
	if got := summariseRecord(r); !strings.Contains(got, "payment_method") || strings.Contains(got, "no problem") {
		t.Errorf("approved without a method: %s", got)
	}
	result.Fields = []doc.Field{{Name: "payment_method", Value: "none", Source: doc.FromPerson}}
	if got := summariseRecord(r); strings.Contains(got, "payment_method") {
		t.Errorf("approved with a method: %s", got)
	}
}

func TestStatusesOfAUniformColumnAreListedOnce(t *testing.T) {
	t.Parallel()
	const sure, guessed = doc.ValueConfirmed, doc.ValueGuessed
	got := collapseColumns(map[string]doc.ValueStatus{"/total": sure, "/rows/0/a": sure, "/rows/1/a": sure, "/rows/0/b": sure, "/rows/1/b": guessed})
	if !maps.Equal(got, map[string]doc.ValueStatus{"/total": sure, "/rows/*/a": sure, "/rows/0/b": sure, "/rows/1/b": guessed}) {
		t.Errorf("got %v", got)
	}
}

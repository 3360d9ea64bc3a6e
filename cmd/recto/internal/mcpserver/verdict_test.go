package mcpserver

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestOnlyFinishedDocumentsAreReportedWithoutProblem(t *testing.T) {
	t.Parallel()
	result, statuses := &doc.Result{}, map[string]doc.ValueStatus{"/total": doc.ValuePrinted}
	for _, state := range doc.States {
		summary := summariseRecord(doc.Record{State: state, Result: result, DataStatuses: statuses})
		if strings.Contains(summary, "no problem") != (state == doc.StateDone) {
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
		"Read the warnings": summariseExtraction(extraction{Warnings: []string{"any"}}),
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
	result := &doc.Result{Type: doc.TypeBooked, Fields: fields, Payment: &doc.PaymentInstruction{Amount: "-5.00"}}
	for _, state := range []doc.State{doc.StateDone, doc.StateFailed} {
		if d := newDocument(doc.Record{State: state, Result: result}); !d.CreditNote || (d.Payment == nil) != (state == doc.StateFailed) {
			t.Errorf("state %s: got %+v", state, d)
		}
	}
}

func TestSummaryReportsAnUnansweredSettlement(t *testing.T) {
	t.Parallel()
	result := doc.Result{Type: doc.TypeBooked}
	result.AddWarnings(doc.NewWarning(doc.WarnPaymentUnconfirmed, "5.00"))
	r := doc.Record{State: doc.StateDone, Result: &result, Review: &doc.Review{}, DataStatuses: map[string]doc.ValueStatus{"/total": doc.ValuePrinted}}
	if got := summariseRecord(r); !strings.Contains(got, "payment_method") || strings.Contains(got, "no problem") {
		t.Errorf("approved without a method: %s", got)
	}
	result.Fields = []doc.Field{{Name: "payment_method", Value: "none", Source: doc.FromPerson}}
	if got := summariseRecord(r); strings.Contains(got, "payment_method") {
		t.Errorf("approved with a method: %s", got)
	}
}

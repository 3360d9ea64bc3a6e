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
		"has not finished": {State: doc.StateQueued},
		"no verdict":       {State: doc.StateDone, Result: result},
		"see problems":     {State: doc.StateDone, Result: result, DataProblems: finding},
		"see doubts":       {State: doc.StateReview, Result: result, DataDoubts: finding},
		"see unchecked":    {State: doc.StateDone, Result: result, DataUnchecked: finding},
	} {
		if summary := summariseRecord(r); !strings.Contains(summary, want) || strings.Contains(summary, "no problem") {
			t.Errorf("got %q, want %q", summary, want)
		}
	}
}

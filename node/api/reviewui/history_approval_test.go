package reviewui

import (
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

func TestHistoryNamesAnApprovalOnlyIfThereWasOne(t *testing.T) {
	t.Parallel()
	earlier := time.Date(2026, 11, 3, 9, 0, 0, 0, time.UTC)
	approval := &doc.Review{Type: "form", At: earlier}
	correction := &doc.Review{Type: "form", At: earlier.Add(time.Hour), Unapproved: true}
	for name, c := range map[string]struct {
		before, after *doc.Review
		looks         []doc.Approval
		want          string
	}{
		"a corrected cell":            {nil, correction, nil, "finished_unapproved"},
		"an answer without a review":  {nil, nil, nil, "finished_unapproved"},
		"an answer after an approval": {approval, approval, nil, "finished"},
		"an approval":                 {nil, approval, nil, "approved"},
		"a second approval":           {approval, approval, []doc.Approval{{By: "user:ben", At: earlier}}, "approved"},
	} {
		previous := doc.Record{State: doc.StateReview, Result: &doc.Result{Type: "form"}, Review: c.before}
		finished := doc.Record{State: doc.StateDone, Result: previous.Result, Review: c.after, Looks: c.looks}
		if events := (historyBuilder{}).userEvents(previous, finished); len(events) != 1 || events[0].Key != c.want {
			t.Errorf("%s: the events are %+v, want %s", name, events, c.want)
		}
	}
}

package lifecycle_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

func TestFacts(t *testing.T) {
	t.Parallel()
	pages, parts := &doc.Result{Pages: 2}, []doc.ID{"part"}
	split := &doc.Result{Pages: 2, Split: &doc.Split{Documents: make([]doc.SplitDocument, 1)}}
	reason := func(code doc.RejectionCode) *doc.Error { return doc.Rejection{Code: code}.Reason("rejected") }
	for name, c := range map[string]struct {
		record   doc.Record
		role     doc.DocumentRole
		progress lifecycle.Progress
		counts   bool
	}{
		"queued":              {doc.Record{State: doc.StateQueued}, doc.AsDocument, lifecycle.Processing, true},
		"locked":              {doc.Record{State: doc.StateHeld}, doc.AsDocument, lifecycle.Review, true},
		"PDF with attachment": {doc.Record{State: doc.StateDone, Result: pages, Children: parts}, doc.AsDocument, lifecycle.Done, true},
		"e-mail":              {doc.Record{State: doc.StateReview, Result: &doc.Result{}, Children: parts}, doc.AsContainer, lifecycle.Review, false},
		"batch":               {doc.Record{State: doc.StateDone, Result: split, Children: parts}, doc.AsContainer, lifecycle.Done, false},
		"unreadable":          {doc.Record{State: doc.StateFailed}, doc.AsDocument, lifecycle.Failed, false},
		"duplicate":           {doc.Record{State: doc.StateFailed, Reason: reason(doc.RejectedDuplicate)}, doc.AsDocument, lifecycle.Rejected, false},
		"joined":              {doc.Record{State: doc.StateFailed, Reason: reason(doc.RejectedJoined), Replaced: true}, doc.AsReplaced, lifecycle.Done, false},
		"rejected and joined": {doc.Record{State: doc.StateFailed, Reason: reason(doc.RejectedUnreadable), Replaced: true}, doc.AsReplaced, lifecycle.Rejected, false},
		"split again":         {doc.Record{State: doc.StateFailed, Replaced: true, Reason: reason(doc.RejectedResplit)}, doc.AsReplaced, lifecycle.Done, false},
		"erased":              {doc.Record{State: doc.StateErased}, "", lifecycle.Done, false},
	} {
		role, progress, counts := lifecycle.RoleOf(c.record), lifecycle.ProgressOf(c.record), lifecycle.CountsInTotals(c.record)
		if role != c.role || progress != c.progress || counts != c.counts || lifecycle.IsErased(c.record) != (name == "erased") {
			t.Errorf("%s: role %q, progress %q, counts %t; want %q, %q, %t", name, role, progress, counts, c.role, c.progress, c.counts)
		}
	}
}

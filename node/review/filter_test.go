package review

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// summaries lists fixed summaries, and searches their names.
type summaries struct {
	*memory
	all []doc.Summary
}

func (s summaries) List(_ context.Context, q doc.Query) (doc.List, error) {
	return doc.List{Documents: slices.DeleteFunc(slices.Clone(s.all), func(x doc.Summary) bool {
		return !strings.Contains(x.Name, q.Text) || x.ReceivedAt.Before(q.Since)
	})}, nil
}

func TestQueueFilter(t *testing.T) {
	t.Parallel()
	desk, records, _ := openDesk(0)
	acme, newAccount := &doc.Facts{Vendor: "Acme"}, []doc.ReviewReason{{Code: doc.ReasonMissingField}, {Code: doc.ReasonNewAccount}}
	desk.Records = summaries{records, []doc.Summary{
		{ID: "a", Name: "rent", Facts: acme, ReviewReasons: newAccount},
		{ID: "b", Name: "rent", Facts: &doc.Facts{Vendor: "Acme Holding"}},
		{ID: "c", Name: "fuel", Facts: acme, Assigned: "Anna"},
		{ID: "d", Name: "rent", Assigned: "ben", ReviewReasons: newAccount},
		{ID: "e", Name: "fuel", Looks: []string{"user:anna"}},
	}}
	for _, c := range []struct {
		filter QueueFilter
		want   string
		others int
	}{
		{QueueFilter{}, "cab", 2},
		{QueueFilter{Text: "rent"}, "ab", 1},
		{QueueFilter{Text: "nothing"}, "", 0},
		{QueueFilter{Supplier: "ACME"}, "ca", 0},
		{QueueFilter{Supplier: "Acme", Text: "rent"}, "a", 0},
		{QueueFilter{Reason: doc.ReasonNewAccount}, "a", 1},
		{QueueFilter{Reason: doc.ReasonApprovalRequired}, "cb", 1},
		{QueueFilter{Assignee: AssigneeMe}, "c", 0},
		{QueueFilter{Assignee: AssigneeNone}, "ab", 1},
		{QueueFilter{Assignee: "Ben"}, "d", 0},
		{QueueFilter{Assignee: AssigneeAny}, "cabd", 1}, // e needs the approval of another reviewer
		{QueueFilter{}, "cab", 2},                       // no filter has changed the cached list
	} {
		queue, err := desk.Queue(t.Context(), Reviewer{Name: "anna", Role: "reviewer", By: "user:anna"}, c.filter)
		got := ""
		for _, s := range queue.Waiting {
			got += string(s.ID)
		}
		if err != nil || got != c.want || queue.Others != c.others {
			t.Errorf("%+v selects %q and leaves %d to others (%v), want %q and %d", c.filter, got, queue.Others, err, c.want, c.others)
		}
	}
}

// Deferred reviews come first among the spot checks, so the first document need not be the oldest.
func TestSearch_FindsSpotChecksOlderThanTheFirst(t *testing.T) {
	t.Parallel()
	desk, records, _ := openDesk(0)
	checks := []doc.Summary{
		{ID: "deferred", Name: "fuel", ReceivedAt: time.Unix(20, 0), ReviewDeferred: true},
		{ID: "sampled", Name: "rent", ReceivedAt: time.Unix(10, 0)},
	}
	desk.Records = summaries{records, checks}
	found, err := desk.search(t.Context(), checks, QueueFilter{Sample: true, Text: "rent"})
	if err != nil || len(found) != 1 || found[0].ID != "sampled" {
		t.Errorf("got %+v, %v; want the sampled document", found, err)
	}
}

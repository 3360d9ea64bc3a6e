package review

import (
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

func TestQueuePage_SkipsNothingWhenListedDocumentsLeave(t *testing.T) {
	t.Parallel()
	early, late, urgent := time.Unix(9, 0), time.Unix(10, 0), doc.Priorities[0]
	for _, q := range []Queue{
		{Mine: 1, Waiting: []doc.Summary{
			{ID: "z", ReceivedAt: late}, {ID: "y", ReceivedAt: late, Priority: urgent}, {ID: "x", ReceivedAt: early},
			{ID: "a", ReceivedAt: late}, {ID: "b", ReceivedAt: late},
		}},
		{isSample: true, Waiting: []doc.Summary{
			{ID: "z", ReceivedAt: late, ReviewDeferred: true}, {ID: "y", ReceivedAt: early}, {ID: "x", ReceivedAt: late, Priority: urgent},
		}},
	} {
		if _, err := q.Page("2", 1); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("a malformed cursor: got %v", err)
		}
		cursor, rest := "", q
		for i, want := range q.Waiting {
			rest.Waiting, rest.Mine = q.Waiting[i:], max(q.Mine-i, 0)
			var next string
			for _, queue := range []Queue{q, rest} {
				list, err := queue.Page(cursor, 1)
				if err != nil || len(list.Documents) != 1 || list.Documents[0].ID != want.ID {
					t.Fatalf("after %q: got %+v, %v; want %s", cursor, list, err, want.ID)
				}
				next = list.Next
			}
			cursor = next
		}
		if cursor != "" {
			t.Errorf("the last page continues at %q", cursor)
		}
	}
}

package ledger_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/ledger"
	"github.com/recto-edge/recto/node/review/ledger/ledgertest"
)

const reviewer = "user:anna"

// revision is the state and the author of a revision.
type revision struct {
	state doc.State
	by    string
}

// laggingNode returns a node that has indexed only the first of the revisions of a document.
func laggingNode(revisions ...revision) (*ledgertest.Node, doc.ID) {
	node := &ledgertest.Node{Cluster: ledgertest.NewCluster(), At: 1}
	r := ledgertest.Invoice(1, "Brise Kontor GmbH", "RE-1", "2026-03-11", "428.40")
	for i, rev := range revisions {
		r.Revision, r.State, r.By = uint64(i+1), rev.state, rev.by
		node.Log = append(node.Log, r)
	}
	return node, r.ID
}

func TestUpdate_RepeatsOnlyAfterAutomaticDecisions(t *testing.T) {
	t.Parallel()
	waiting, answered := revision{doc.StateReview, ledger.SystemActor}, revision{doc.StateReview, doc.ByModels}
	reading := revision{doc.StateReading, ledger.SystemActor}
	for name, c := range map[string]struct {
		revisions []revision
		expected  uint64
		wantCalls int
	}{
		"decided again":              {[]revision{waiting, waiting}, 0, 2},
		"decided again twice":        {[]revision{waiting, waiting, {doc.StateDone, ledger.SystemActor}}, 0, 2},
		"model after a seen version": {[]revision{waiting, answered}, 1, 2},
		"model without a version":    {[]revision{waiting, answered}, 0, 1},
		"another reviewer":           {[]revision{waiting, {doc.StateReview, "user:ben"}, waiting}, 0, 1},
		"processed again":            {[]revision{waiting, {doc.StateQueued, ledger.SystemActor}, reading, waiting}, 0, 1},
		"processed just now":         {[]revision{reading, waiting}, 0, 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			node, id := laggingNode(c.revisions...)
			calls := 0
			_, err := ledger.Update(t.Context(), node, id, c.expected, func() (doc.Record, error) {
				calls++
				r, err := node.Get(t.Context(), id)
				if err != nil {
					return r, err
				}
				r.Revision, r.By = r.Revision+1, reviewer
				_, err = node.Append(t.Context(), r)
				return r, err
			})
			isStored := node.Log[len(node.Log)-1].By == reviewer
			if calls != c.wantCalls || isStored != (calls > 1) || isStored == (doc.CodeOf(err) == doc.Conflict) {
				t.Errorf("%d calls, want %d; stored: %t, error: %v", calls, c.wantCalls, isStored, err)
			}
		})
	}
}

func TestUpdate_NeverRepeatsAStoredChange(t *testing.T) {
	t.Parallel()
	node, id := laggingNode(revision{doc.StateReview, ledger.SystemActor})
	calls := 0
	_, err := ledger.Update(t.Context(), node, id, 0, func() (doc.Record, error) {
		calls++
		r := node.Log[len(node.Log)-1]
		for _, by := range []string{reviewer, ledger.SystemActor} {
			r.Revision, r.By = r.Revision+1, by
			node.Log = append(node.Log, r)
		}
		return r, doc.Errorf(doc.Conflict, "a dependent document has changed")
	})
	if calls != 1 || doc.CodeOf(err) != doc.Conflict {
		t.Errorf("%d calls, error: %v", calls, err)
	}
}

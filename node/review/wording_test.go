package review

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestReleaseIfRead_LeavesAReopenedInvoiceAfterAnAutomaticRevision(t *testing.T) {
	t.Parallel()
	for by, wantsDecision := range map[string]bool{releaseActor: true, "user:anna": false} {
		d, m, ids := openDesk(1)
		r := m.latest(ids[0])
		r.State, r.ReviewReasons = doc.StateReview, []doc.ReviewReason{{Code: doc.ReasonUnreadWording}}
		m.revisions[r.ID] = nil
		for i, author := range []string{releaseActor, by, releaseActor} { // the last one has checked the rules again
			r.Revision, r.By = uint64(i+1), author
			m.revisions[r.ID] = append(m.revisions[r.ID], r)
		}
		err := d.releaseIfRead(t.Context(), r.ID, "")
		if got := m.latest(r.ID); err != nil || (got.Revision > r.Revision) != wantsDecision {
			t.Errorf("after a revision by %s: %s at revision %d, error %v", by, got.State, got.Revision, err)
		}
	}
}

package duplicates

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/ledger/ledgertest"
)

func TestAnswer_WhileTheCopyIsDecidedAgain(t *testing.T) {
	t.Parallel()
	for _, namesRevision := range []bool{false, true} {
		b, m := newService(ledgertest.NewCluster())
		first := settle(t, b, m, invoice(1, "Brise Kontor GmbH", "RE-1", "2026-03-11", "428.40"))
		seen := settle(t, b, m, invoice(2, "Brise Kontor GmbH", "RE-1", "2026-03-11", "428.40"))
		settle(t, b, m, seen)
		m.At-- // the index lacks the new decision
		answer := doc.DuplicateResolution{Answer: doc.TwinSame, Of: first.ID}
		if namesRevision {
			answer.Revision = seen.Revision
		}
		got, err := b.Answer(t.Context(), seen.ID, answer, "user:anna")
		if namesRevision && doc.CodeOf(err) != doc.Conflict {
			t.Errorf("an answer to an outdated revision: %v, want a conflict", err)
		}
		if !namesRevision && (err != nil || got.State != doc.StateFailed || got.Revision != seen.Revision+2) {
			t.Errorf("an answer without a revision: %v, %s at revision %d", err, got.State, got.Revision)
		}
	}
}

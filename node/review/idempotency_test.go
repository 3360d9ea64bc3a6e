package review

import (
	"testing"
	"testing/synctest"

	"github.com/recto-edge/recto/node/doc"
)

func TestReview_RepeatedRequestWaitsForTheFirst(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		d, m, ids := openDesk(1)
		approve := func() {
			got, err := d.Review(t.Context(), ids[0], doc.Correction{Approve: true, Revision: 1, Once: "k1"}, "anna")
			if err != nil || got.Revision != 2 {
				t.Errorf("got revision %d, %v; want 2", got.Revision, err)
			}
		}
		m.before = func() {
			go approve()
			if synctest.Wait(); m.Applied() != 1 {
				t.Error("the repeated request was applied while the first was running")
			}
		}
		approve()
		synctest.Wait()
	})
}

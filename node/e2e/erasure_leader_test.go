package e2e_test

import (
	"context"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
)

func TestErasure_UsesTheStateOfTheLeader(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	ctx, s := t.Context(), nodetest.Start(t, 3)
	ids := submitToAll(t, s, "held-", 6)
	for i, id := range ids[1:] { // the next node may not have received the hold yet
		if err := s.Members[i%3].Hold(ctx, id, "lawsuit"); err != nil {
			t.Fatal(err)
		}
		_, err := s.Members[(i+1)%3].Erase(ctx, id)
		blobtest.WantInText(t, err, "lawsuit")
	}

	s.Members[2].Stop()
	s.Members[1].Stop()
	s.Until("the remaining node has no leader", func(ctx context.Context) bool {
		view, err := s.Members[0].Cluster(ctx)
		return err == nil && view.Leader == ""
	})
	_, err := s.Members[0].Node().EraseExpired(ctx, time.Now())
	blobtest.WantInText(t, err, "cannot reach the cluster's leader")
	if _, err := s.Members[0].Erase(ctx, ids[0]); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("an erasure without a leader returned %v", err)
	}
	s.StartAll(s.Members[1:]...)
	readEverywhere(t, s, ids...)
}

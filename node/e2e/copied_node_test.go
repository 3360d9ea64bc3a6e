package e2e_test

import (
	"errors"
	"os"
	"testing"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
)

func TestSite_CopyOfANodeIsRefused(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	ctx, s := t.Context(), nodetest.Start(t, 3)
	first, original, duplicate := restoreNode{s.Members[0], s, t}, s.Members[2], s.Invite()
	id := first.submit("R-1")
	original.Stop()
	first.must(os.CopyFS(duplicate.Data, os.DirFS(original.Data)))
	original.Start()
	first.must(first.Hold(ctx, id, "lawsuit"))

	err := duplicate.TryStart(ctx)
	if !errors.Is(err, cluster.ErrDuplicate) {
		t.Fatalf("starting a copy of a running node: %v", err)
	}
	blobtest.WantInText(t, err, original.Name, "is already running at")
	first.awaitProblem("duplicate_node", true)
	first.wantOriginal(id, "R-1")

	// Once the original has stopped, the copy is the same node at another address.
	original.Stop()
	duplicate.Start()
	restoreNode{duplicate, s, t}.wantErasureRefused(id, "lawsuit")
}

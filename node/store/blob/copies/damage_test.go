package copies_test

import (
	"errors"
	"testing"

	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
)

func TestReadingReportsDamageWithoutGoodCopy(t *testing.T) {
	t.Parallel()
	node := newFleet(t, 1, nil).of("n0")
	key, _ := blobtest.Ingest(t, node, 1, 20_000)
	node.damage(t, key)
	if err := blob.Verify(t.Context(), node, key); !errors.Is(err, blob.ErrDamaged) {
		t.Fatalf("got %v, want a damaged object", err)
	}
	until(t, "the damage is counted", func() bool { return node.Status().Damaged == 1 })
	blobtest.Ingest(t, node, 1, 20_000)
	until(t, "another upload repairs the damage", func() bool { return node.Status().Damaged == 0 })
}

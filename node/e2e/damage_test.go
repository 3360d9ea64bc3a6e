package e2e_test

import (
	"context"
	"crypto/sha256"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/store/blob"
)

func TestDamagedOriginal_IsReportedUntilRepairedOrErased(t *testing.T) {
	t.Parallel()
	n := startRestoreNode(t)
	id := n.submit("R-1")
	awaitDamaged := func(want int64) {
		n.site.Until("the number of damaged files changes", func(ctx context.Context) bool {
			view, err := n.Cluster(ctx)
			return err == nil && view.Copies.Damaged == want
		})
	}
	damage := func() {
		key := blob.OriginalKey(sha256.Sum256(nodetest.Invoice("R-1")))
		n.must(os.WriteFile(filepath.Join(n.Data, "blobs", key), nodetest.Invoice("R-2"), 0o600))
		if _, _, err := n.Original(t.Context(), id); err == nil || !strings.Contains(err.Error(), "upload the file again") {
			t.Fatalf("downloading the damaged original: %v", err)
		}
		awaitDamaged(1)
	}

	damage()
	body, err := n.Backup(t.Context())
	n.must(err)
	saved, _ := io.ReadAll(body) // the response of an incomplete backup is aborted after its last byte
	n.must(body.Close())
	if !strings.Contains(string(saved), `"incomplete":["files that are damaged`) {
		t.Error("the backup is not marked as incomplete")
	}
	n.submit("R-1")
	awaitDamaged(0)
	n.backUp(nil)

	damage()
	_, err = n.Erase(t.Context(), id)
	n.must(err)
	awaitDamaged(0)
}

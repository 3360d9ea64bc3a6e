package record

import (
	"context"
	"path/filepath"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/index"
)

// Inventory summarises the documents that a stopped node has indexed and stored.
type Inventory struct {
	LogSeq    uint64    // last log sequence number in the index
	LogAt     time.Time // time of the latest revision
	Documents int
	Missing   int // documents whose original is not on this node
}

// TakeInventory inspects the data directory of a stopped node. If bucket is true, the originals are in a shared
// bucket and none counts as missing.
func TakeInventory(ctx context.Context, dir string, bucket bool) (Inventory, error) {
	var out Inventory
	db, err := index.Open(filepath.Join(dir, "cache.db"), cache.Options{})
	if err != nil {
		return out, err
	}
	defer db.Close()
	local, err := blob.OpenFiles(filepath.Join(dir, "blobs"))
	if err != nil {
		return out, err
	}
	out.LogSeq = db.Index().Applied()
	for last := doc.ID(""); ; {
		page, err := db.Index().After(last, 100)
		if err != nil || len(page) == 0 {
			return out, err
		}
		for _, r := range page {
			if ctx.Err() != nil {
				return out, context.Cause(ctx)
			}
			last = r.ID
			out.Documents++
			if r.UpdatedAt.After(out.LogAt) {
				out.LogAt = r.UpdatedAt
			}
			if r.State == doc.StateErased || bucket {
				continue
			}
			key, err := blob.OriginalKeyHex(r.SHA256)
			if err != nil {
				return out, err
			}
			if _, err := local.Stat(ctx, key); err != nil {
				out.Missing++
			}
		}
	}
}

package bucket

import (
	"context"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
)

var _ connect.Destination = connection{}

// Undelivered returns a bucket to which this node has yet to write the result of r, or of a file that contains r. It
// implements connect.Destination.
func (b *Buckets) Undelivered(_ context.Context, r doc.Record, _ record.Position) (string, error) {
	for _, e := range b.settings().List("") {
		if e.Err != nil {
			return e.Key, e.Err
		}
		addr, err := parseAddress(e.Value.BucketSetting)
		if err != nil {
			return e.Key, err
		}
		for id, depth := r.ID, 0; id != "" && depth < maxNestingDepth; id, depth = b.parentOf(r, id), depth+1 {
			if pending, err := b.index.isDocumentPending(id, addr); pending || err != nil {
				return e.Key, err
			}
		}
	}
	return "", nil
}

// isDocumentPending reports whether the result of the document id must still be written for an object below addr.
func (b objectIndex) isDocumentPending(id doc.ID, addr address) (bool, error) {
	keys, err := b.linkedKeys(id, addr)
	if err != nil || len(keys) == 0 {
		return false, err
	}
	for i, key := range keys {
		keys[i] = pendingKey(addr.bucketURL(), key)
	}
	marks, err := b.notes.Get(keys...)
	for _, mark := range marks {
		if mark != nil {
			return true, nil
		}
	}
	return false, err
}

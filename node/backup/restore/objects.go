package restore

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/backup"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/recovery"
	"github.com/recto-edge/recto/node/store/blob"
)

// objectFilter stores the objects of a backup, except those that would revive
// an erased document or erase a document under legal hold.
type objectFilter struct {
	target  Target
	writers *objectWriters
	skipped map[doc.ID]string // the reason, by document
}

// put stores one object of the backup in the node, unless that would revive an erased document or erase a document
// under legal hold. It is a backup.ObjectFunc.
func (f *objectFilter) put(ctx context.Context, key string, size int64, r io.Reader) error {
	id, isRevision := backup.DocumentOf(key)
	if id != "" && f.target.Erased(id) {
		if !isRevision { // a revision may be the tombstone, on which both sides agree
			f.skipped[id] = recovery.Erased
		}
		return nil
	}
	if _, _, held := f.target.State.Get(kindHold, string(id)); held && isRevision {
		body, err := blob.ReadExactly(ctx, key, r, size)
		if err != nil {
			return err
		}
		var revision struct {
			State doc.State `json:"state"`
		}
		if json.Unmarshal(body, &revision) == nil && revision.State == doc.StateErased {
			f.skipped[id] = recovery.Held
			return nil
		}
		r = bytes.NewReader(body)
	}
	return f.writers.put(ctx, key, size, r)
}

// kept returns a report item for each document whose objects in the backup were skipped, sorted by ID.
func (f *objectFilter) kept() []recovery.KeptItem {
	var items []recovery.KeptItem
	for _, id := range slices.Sorted(maps.Keys(f.skipped)) {
		items = append(items, recovery.KeptItem{Kind: recovery.KindDocument, Name: string(id), Reason: f.skipped[id]})
	}
	return items
}

// MissingOriginals returns the sorted IDs of the documents that store has records of, but no original. It examines
// the store rather than a manifest, so that it also covers a chain of backups and backups without a manifest.
func MissingOriginals(ctx context.Context, store blob.Store, erased func(context.Context, doc.ID) bool) ([]string, error) {
	lacking := map[doc.ID]bool{}
	for _, prefix := range []string{"intake/", "records/", blob.Originals} { // an upload stores its original first
		err := blob.WalkKeys(ctx, store, prefix, func(key string) error {
			if id, _ := backup.DocumentOf(key); prefix == blob.Originals {
				delete(lacking, id)
			} else if id.Valid() {
				lacking[id] = true
			}
			return nil
		})
		if err != nil {
			return nil, fmt.Errorf("check the restored originals: %w", err)
		}
	}
	var ids []string
	for _, id := range slices.Sorted(maps.Keys(lacking)) {
		if !erased(ctx, id) {
			ids = append(ids, string(id))
		}
	}
	return ids, nil
}

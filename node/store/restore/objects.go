package restore

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/recovery"
	"github.com/recto-edge/recto/node/store/backup"
	"github.com/recto-edge/recto/node/store/blob"
)

// objectFilter stores the objects of a backup, except those that would revive
// an erased document or erase a document under legal hold.
type objectFilter struct {
	target  Target
	skipped map[doc.ID]string // the reason, by document
}

// put stores one object of the backup in the node, unless that would revive an erased document or erase a document
// under legal hold. It is a backup.ObjectFunc.
func (f *objectFilter) put(ctx context.Context, key string, size int64, r io.Reader) error {
	id, isRevision := documentOf(key)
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
	return backup.StoreObject(ctx, f.target.Store, key, size, r)
}

// kept returns a report item for each document whose objects in the backup were skipped, sorted by ID.
func (f *objectFilter) kept() []recovery.KeptItem {
	var items []recovery.KeptItem
	for _, id := range slices.Sorted(maps.Keys(f.skipped)) {
		items = append(items, recovery.KeptItem{Kind: recovery.KindDocument, Name: string(id), Reason: f.skipped[id]})
	}
	return items
}

// documentOf returns the ID of the document that the object with the given storage key belongs to, or "" if there
// is none. isRevision is true if the object is an archived revision of the document's record.
func documentOf(key string) (id doc.ID, isRevision bool) {
	folder, rest, _ := strings.Cut(key, "/")
	switch folder {
	case "originals":
		if id, err := doc.IDFromHex(path.Base(key)); err == nil {
			return id, false
		}
	case "intake":
		name, _, _ := strings.Cut(path.Base(key), "-")
		return doc.ID(name), false
	case "records", "egress-bodies":
		name, _, _ := strings.Cut(rest, "/")
		return doc.ID(name), folder == "records"
	}
	return "", false
}

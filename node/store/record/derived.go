package record

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

// lateDeleteTimeout limits the check for an erasure that follows a write, and the deletion of the written object.
const lateDeleteTimeout = 30 * time.Second

// DerivedStore returns the blob store for objects that are derived from a document in a slow step, such as the
// response to an LLM request. It discards an object if any node has erased its document meanwhile. documentOf
// returns the document that a key belongs to, or an invalid ID if there is none.
func (l *Log) DerivedStore(documentOf func(key string) doc.ID) blob.Store {
	return derivedStore{Store: l.cfg.Store, log: l, documentOf: documentOf}
}

// derivedStore implements DerivedStore.
type derivedStore struct {
	blob.Store
	log        *Log
	documentOf func(key string) doc.ID
}

// Put implements blob.Store. An erasure appends its tombstone and then deletes objects, while Put writes its object
// and then looks for a tombstone. In any order, one of the two deletes the object.
func (s derivedStore) Put(ctx context.Context, key string, r io.Reader, size int64) error {
	id := s.documentOf(key)
	if !id.Valid() {
		return s.Store.Put(ctx, key, r, size)
	}
	if _, erased := s.log.Tombstone(id); erased {
		return nil
	}
	err := s.Store.Put(ctx, key, r, size) // a failed write may still leave a replica
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), lateDeleteTimeout)
	defer cancel()
	if !s.log.IsErased(ctx, id) {
		return err
	}
	if err := s.Delete(ctx, key); err != nil {
		return fmt.Errorf("delete an object of the erased document %s: %w", id, err)
	}
	return nil
}

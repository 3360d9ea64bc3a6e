package cache

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"time"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/wipe"
)

// closeWipeTimeout bounds the wipe in Close. The next Open completes it.
const closeWipeTimeout = 2 * time.Second

// dropValues deletes the cached OCR output, extraction results and page images of the erased document r. It runs
// in the transaction that stores the document's tombstone. It therefore happens on every node, and no crash can
// come between the two.
func (t *indexTx) dropValues(r doc.Record) error {
	for _, kind := range []Kind{Readings, Results, Renders} {
		if err := t.db.values.forget(t.docs.Tx(), kind, r.SHA256+"/"); err != nil {
			return err
		}
	}
	return nil
}

// keyErasedValues marks a file that holds no cached values of erased documents.
var keyErasedValues = []byte("erased_values")

// dropErasedValues deletes the cached OCR output, results and page images of all erased documents. It runs once
// per cache file, because earlier versions deleted them only on the node that performed the erasure.
func (d *DB) dropErasedValues(tx *bbolt.Tx) error {
	meta, t := tx.Bucket(bucketMeta), newIndexTx(tx, d)
	if meta.Get(keyErasedValues) != nil {
		return nil
	}
	c, prefix := t.byState.Cursor(), []byte{erasedState}
	for k, _ := c.Seek(prefix); bytes.HasPrefix(k, prefix) && len(k) == 1+rowKeySize; k, _ = c.Next() {
		r, _, err := getRecord(t.docs, d, doc.ID(k[1+8:]))
		if err == nil && r.State == doc.StateErased {
			err = t.dropValues(r)
		}
		if err != nil {
			return err
		}
	}
	return meta.Put(keyErasedValues, []byte{1})
}

var erasedState = byte(slices.Index(doc.States, doc.StateErased))

// belongsToErasedDocument reports whether a cache entry belongs to a document that has been erased. key is the
// entry's key, which starts with the digest of the document's file. Such an entry comes from processing that began
// before the erasure.
func (d *DB) belongsToErasedDocument(tx *bbolt.Tx, key string) bool {
	digest, _, _ := strings.Cut(key, "/")
	id, err := doc.IDFromHex(digest)
	if err != nil {
		return false
	}
	r, _, err := getRecord(tx.Bucket(bucketDocs), d, id)
	return err == nil && r.State == doc.StateErased
}

// exclusive calls fn with sole access to the database, and fails if the cache is closed or damaged. It implements
// wipe.Exclusive.
func (d *DB) exclusive(ctx context.Context, fn func(*bbolt.DB) error) error {
	if err := wipe.Lock(ctx, &d.mu); err != nil {
		return err
	}
	defer d.mu.Unlock()
	if d.bolt == nil {
		return errClosed
	}
	if d.damaged.Load() {
		return ErrDamaged
	}
	return guarded(func() error { return fn(d.bolt) })
}

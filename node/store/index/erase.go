package index

import (
	"bytes"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
)

// dropValues deletes the cached OCR output, extraction results and page images of the erased document r. It runs
// in the transaction that stores the document's tombstone. It therefore happens on every node, and no crash can
// come between the two.
func (t *indexTx) dropValues(r doc.Record) error {
	return t.db.DropValues(t.docs.Tx(), r.SHA256)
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

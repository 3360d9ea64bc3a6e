package index

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"github.com/recto-edge/recto/node/doc"
)

// The heads index holds the state and revision of each document in ID order, so that all documents can be compared
// with an external copy without reading their records:
//
//	ID → state (1 byte: index in doc.States), revision (uvarint), details (see digests.go)
//
// As for the state index, the log position up to which it is valid is stored.
var (
	bucketHeads = []byte("heads")
	keyHeads    = []byte("heads")
)

// encodeHead encodes the state and revision number of document r for the heads index.
func encodeHead(r doc.Record) []byte {
	return binary.AppendUvarint([]byte{byte(slices.Index(doc.States, r.State))}, r.Revision)
}

// decodeHead reverses encodeHead. Only the ID, revision and state of the record are set.
func decodeHead(id doc.ID, entry []byte) (r doc.Record, err error) {
	if len(entry) < 2 || int(entry[0]) >= len(doc.States) {
		return r, fmt.Errorf("%w: truncated heads entry", ErrDamaged)
	}
	r.ID, r.State = id, doc.States[entry[0]]
	r.Revision, _ = binary.Uvarint(entry[1:])
	return r, nil
}

// Head is like Get, but much cheaper: only the ID, revision and state of the record are set.
func (x *Index) Head(id doc.ID) (r doc.Record, found bool) {
	err := x.db.View(func(tx *bbolt.Tx) (err error) {
		if entry := tx.Bucket(bucketHeads).Get([]byte(id)); entry != nil {
			r, err = decodeHead(id, entry)
			found = true
		}
		return err
	})
	return r, found && err == nil
}

// prepareHeads rebuilds the heads index, which lists the state and revision of every document, if it is missing or
// out of date.
func prepareHeads(tx *bbolt.Tx, d *DB) error {
	meta := tx.Bucket(bucketMeta)
	if tx.Bucket(bucketHeads) != nil && getUint(meta, keyHeads) == getUint(meta, keyApplied) {
		return nil
	}
	if err := tx.DeleteBucket(bucketHeads); err != nil && !errors.Is(err, bolterrors.ErrBucketNotFound) {
		return err
	}
	heads, err := tx.CreateBucket(bucketHeads)
	if err != nil {
		return err
	}
	heads.FillPercent = 1 // keys are inserted in order
	docs := tx.Bucket(bucketDocs)
	err = docs.ForEach(func(k, _ []byte) error {
		r, _, err := getRecord(docs, d, doc.ID(k))
		if err != nil {
			return err
		}
		return heads.Put(k, d.encodeEntry(r, nil))
	})
	return errors.Join(err, putUint(meta, keyHeads, getUint(meta, keyApplied)))
}

// Heads returns the current revision number and state of up to limit documents, in ID order. Only documents whose
// ID begins with prefix are included. after is a paging cursor: the list starts with the first ID greater than it.
// Only the ID, revision and state of each record are set.
func (x *Index) Heads(prefix string, after doc.ID, limit int) ([]doc.Record, error) {
	var out []doc.Record
	err := x.db.View(func(tx *bbolt.Tx) error {
		c := tx.Bucket(bucketHeads).Cursor()
		k, v := c.Seek([]byte(max(prefix, string(after))))
		if string(k) == string(after) {
			k, v = c.Next()
		}
		for ; k != nil && len(out) < limit && strings.HasPrefix(string(k), prefix); k, v = c.Next() {
			r, err := decodeHead(doc.ID(k), v)
			if err != nil {
				return err
			}
			out = append(out, r)
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("list document revisions: %w", err)
	}
	return out, nil
}

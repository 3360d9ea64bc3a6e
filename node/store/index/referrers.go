package index

import (
	"bytes"
	"fmt"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// bucketKids has a key for each document that a record names as its parent, as a child or as a source of pages:
//
//	ID of the named document, ID of the record → nothing
//
// 0.14.0 and earlier releases write only the keys of parents. keyReferrers is the log position up to which the bucket
// has all keys.
var keyReferrers = []byte("referrers")

// referrerKeys returns the keys of r in bucketKids, sorted.
func referrerKeys(r doc.Record) (keys []string) {
	named := append([]doc.ID{r.Parent}, r.Children...)
	if r.Assembly != nil {
		for _, page := range r.Assembly.Sources {
			named = append(named, page.Document)
		}
	}
	for _, id := range named {
		if id.Valid() {
			keys = append(keys, string(id+r.ID))
		}
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// updateReferrers replaces the keys of the revision old with those of the revision r.
func (t *indexTx) updateReferrers(old, r doc.Record) error {
	for _, k := range referrerKeys(old) {
		if err := t.kids.Delete([]byte(k)); err != nil {
			return err
		}
	}
	for _, k := range referrerKeys(r) {
		if err := t.kids.Put([]byte(k), nil); err != nil {
			return err
		}
	}
	return nil
}

// Referrers returns the documents that name id as their parent, as a child or as a source of pages, in ID order.
func (x *Index) Referrers(id doc.ID) (ids []doc.ID, err error) {
	err = x.db.View(func(tx *bbolt.Tx) error {
		c := tx.Bucket(bucketKids).Cursor()
		for k, _ := c.Seek([]byte(id)); bytes.HasPrefix(k, []byte(id)); k, _ = c.Next() {
			ids = append(ids, doc.ID(k[len(id):]))
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("list referrers: %w", err)
	}
	return ids, nil
}

// prepareReferrers adds the keys that an earlier release did not write. It decodes only containers and parts.
func (d *DB) prepareReferrers(tx *bbolt.Tx) error {
	meta := tx.Bucket(bucketMeta)
	applied := getUint(meta, keyApplied)
	if getUint(meta, keyReferrers) == applied {
		return nil
	}
	var keys []string
	err := tx.Bucket(bucketRows).ForEach(func(key, encoded []byte) error {
		line, err := decodeRow(encoded)
		if err != nil || string(line.channel) != accessscope.BatchChannel && !bytes.Contains(line.summary, []byte(`"parts":`)) {
			return err
		}
		r, _, err := getRecord(tx.Bucket(bucketDocs), d, doc.ID(key[8:]))
		keys = append(keys, referrerKeys(r)...)
		return err
	})
	if err != nil {
		return err
	}
	slices.Sort(keys) // bbolt inserts unsorted keys in quadratic time
	for _, k := range keys {
		if err := tx.Bucket(bucketKids).Put([]byte(k), nil); err != nil {
			return err
		}
	}
	return putUint(meta, keyReferrers, applied)
}

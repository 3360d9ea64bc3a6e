package index

import (
	"bytes"
	"fmt"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
)

// bucketKids has a key for each document that a record names as its parent, as a child or as a source of pages:
//
//	ID of the named document, ID of the record → nothing
var bucketKids = []byte("kids")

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

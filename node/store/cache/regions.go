package cache

import (
	"bytes"

	"go.etcd.io/bbolt"
)

// What was read from an image is found by all documents that show the image, but belongs to the first of them. Like that
// document's other values, it is stored under the document's digest, and so is erased with the document. The next
// document that shows the image then reads it again.

var bucketRegions = []byte("regions") // key of a region → its key in bucketValues

// Region returns the value that PutRegion stored under key, for any document.
func (v *Values) Region(key string) (value []byte, found bool) {
	err := v.db.View(func(tx *bbolt.Tx) (err error) {
		k := tx.Bucket(bucketRegions).Get([]byte(key))
		if k == nil {
			return nil
		}
		if row := tx.Bucket(bucketValues).Get(k); len(row) > 8 {
			found = true
			value, err = v.db.dec.DecodeAll(row[8:], nil)
		}
		return err
	})
	return value, found && err == nil
}

// PutRegion stores what was read from an image in the file whose SHA-256 is digest. key must contain no slash.
func (v *Values) PutRegion(digest, key string, value []byte) error {
	return v.Put(Regions, digest+"/"+key, value)
}

// regionKey returns the key in bucketRegions for a key in bucketValues, or nil if the value is of another kind.
func regionKey(k []byte) []byte {
	if !bytes.HasPrefix(k, []byte(Regions+"/")) {
		return nil
	}
	return k[bytes.LastIndexByte(k, '/')+1:]
}

// indexRegion makes the value under k available to Region, if it is of the kind Regions.
func (t *valueTx) indexRegion(k []byte) error {
	if key := regionKey(k); key != nil {
		return t.values.Tx().Bucket(bucketRegions).Put(key, k)
	}
	return nil
}

// unindexRegion reverses indexRegion, unless another document has stored the same region since.
func (t *valueTx) unindexRegion(k []byte) error {
	regions := t.values.Tx().Bucket(bucketRegions)
	if key := regionKey(k); key != nil && bytes.Equal(regions.Get(key), k) {
		return regions.Delete(key)
	}
	return nil
}

package index

import (
	"bytes"
	"fmt"
	"hash/maphash"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
)

// stampSeed makes stamps meaningless outside this process.
var stampSeed = maphash.MakeSeed()

// Stamps returns a hash of the stored record of each document, or 0 for a missing one, without decoding any. Unlike the
// revision number, a stamp also differs after a restore has replaced a revision. Sorted IDs are read fastest.
func (x *Index) Stamps(ids []doc.ID) ([]uint64, error) {
	stamps := make([]uint64, 0, len(ids))
	for chunk := range slices.Chunk(ids, maxSelectRows) {
		err := x.db.View(func(tx *bbolt.Tx) error {
			docs := newLookupCursor(tx.Bucket(bucketDocs))
			for _, id := range chunk {
				var stamp uint64
				if stored := docs.get([]byte(id)); stored != nil {
					stamp = maphash.Bytes(stampSeed, stored)
				}
				stamps = append(stamps, stamp)
			}
			return nil
		})
		if err != nil {
			return nil, fmt.Errorf("read the stamps of documents: %w", err)
		}
	}
	return stamps, nil
}

// lookupCursor reads values by key, and spares the search if a key directly follows the previous one.
type lookupCursor struct {
	cursor       *bbolt.Cursor
	isPositioned bool
}

func newLookupCursor(b *bbolt.Bucket) *lookupCursor { return &lookupCursor{cursor: b.Cursor()} }

// get returns the value of key, or nil.
func (c *lookupCursor) get(key []byte) []byte {
	var k, v []byte
	if c.isPositioned {
		k, v = c.cursor.Next()
	}
	if !bytes.Equal(k, key) {
		k, v = c.cursor.Seek(key)
	}
	if c.isPositioned = k != nil; !bytes.Equal(k, key) {
		return nil
	}
	return v
}

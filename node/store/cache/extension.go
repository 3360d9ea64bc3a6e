package cache

import (
	"encoding/binary"
	"strings"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
)

// This file holds what the document index needs to share the cache file. It is not part of the supported API.

// Extension stores buckets of its own in the cache file.
type Extension interface {
	// Load creates or rebuilds the buckets and reads what is kept in memory. It is called whenever the file is
	// opened or recreated. An error marks the file as damaged.
	Load(b *bbolt.DB) error
	// IsErased reports whether a document has been erased. Values of such a document are not cached.
	IsErased(tx *bbolt.Tx, id doc.ID) bool
}

// MetaBucket names the bucket of counters and markers, which an Extension may use too.
const MetaBucket = "meta"

// MetaKeys returns the keys of MetaBucket that an Extension must leave alone.
func MetaKeys() [][]byte { return [][]byte{keyFormat, keyBytes, keyCount} }

// View runs fn in a read-only transaction. If the error wraps ErrDamaged, the file is marked as damaged.
func (d *DB) View(fn func(*bbolt.Tx) error) error {
	return d.use(func(b *bbolt.DB) error { return b.View(fn) })
}

// Update runs fn in a read-write transaction. If the error wraps ErrDamaged, the file is marked as damaged.
func (d *DB) Update(fn func(*bbolt.Tx) error) error {
	return d.use(func(b *bbolt.DB) error { return b.Update(fn) })
}

// Compress appends the compressed form of src to dst.
func (d *DB) Compress(src, dst []byte) []byte { return d.enc.EncodeAll(src, dst) }

// Decompress reverses Compress.
func (d *DB) Decompress(src []byte) ([]byte, error) { return d.dec.DecodeAll(src, nil) }

// RequestWipe schedules overwriting the free pages of the file.
func (d *DB) RequestWipe() { d.wiper.Request() }

// RequestWipeForBatch is like RequestWipe, but waits for the other documents of a retention sweep.
func (d *DB) RequestWipeForBatch() { d.wiper.RequestForBatch() }

// DropValues deletes, within tx, all cached values of the document whose file has the given SHA-256 digest.
func (d *DB) DropValues(tx *bbolt.Tx, digest string) error {
	for _, kind := range Kinds() {
		if err := d.values.forget(tx, kind, digest+"/"); err != nil {
			return err
		}
	}
	return nil
}

// belongsToErasedDocument reports whether a cache entry belongs to a document that has been erased. key is the
// entry's key, which starts with the digest of the document's file. Such an entry comes from processing that began
// before the erasure.
func (d *DB) belongsToErasedDocument(tx *bbolt.Tx, key string) bool {
	digest, _, _ := strings.Cut(key, "/")
	id, err := doc.IDFromHex(digest)
	return err == nil && d.extension != nil && d.extension.IsErased(tx, id)
}

// GetUint returns the number that PutUint stored under key, or 0.
func GetUint(b *bbolt.Bucket, key []byte) uint64 {
	v := b.Get(key)
	if len(v) != 8 {
		return 0
	}
	return binary.BigEndian.Uint64(v)
}

// PutUint stores n under key.
func PutUint(b *bbolt.Bucket, key []byte, n uint64) error {
	return b.Put(key, binary.BigEndian.AppendUint64(nil, n))
}

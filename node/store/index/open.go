// Package index implements a node's document index: the newest revision of every document, with the rows, sort keys
// and counters that lists, searches and the duplicate check need.
//
// The index is derived from the document log. It shares a bbolt file with the cached values of package cache, so
// that one transaction stores an erasure and deletes the document's cached values. If the file is damaged, the
// index starts empty and the caller replays the log. If another version has used the file, Open rebuilds the index
// from the records in the file.
package index

import (
	"sync/atomic"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/search/pages"
)

// ErrDamaged is in the chain of every error after the file turned out to be damaged. Index.Reset recreates the file.
var ErrDamaged = cache.ErrDamaged

// DB is a cache file that also holds the document index. It is safe for concurrent use.
type DB struct {
	*cache.DB
	index *Index
	pages *pages.Store // nil if there is no full-text search

	digesters []Digester
	decoded   atomic.Uint64 // records
}

// Open opens or creates the cache file at path, like cache.Open, and loads the index in it. After a damaged file
// was replaced, Index.Applied is 0. The index stores a digest of every document for each of the digesters.
func Open(path string, o cache.Options, digesters ...Digester) (*DB, error) {
	d := &DB{pages: o.Pages, digesters: digesters}
	d.index = newIndex(d)
	_, err := cache.OpenExtended(path, o, func(file *cache.DB) cache.Extension {
		d.DB = file
		return extension{d}
	})
	if err != nil {
		return nil, err
	}
	return d, nil
}

// Index returns the document index.
func (d *DB) Index() *Index { return d.index }

// RecordsDecoded returns the number of full records that have been read from the index since Open.
func (d *DB) RecordsDecoded() uint64 { return d.decoded.Load() }

// extension implements cache.Extension.
type extension struct{ db *DB }

func (e extension) Load(b *bbolt.DB) error {
	if err := e.db.rebuildIfOutdated(b); err != nil {
		return err
	}
	return b.View(e.db.index.load)
}

func (e extension) IsErased(tx *bbolt.Tx, id doc.ID) bool {
	r, err := decodeHead(id, tx.Bucket(bucketHeads).Get([]byte(id)))
	return err == nil && r.State == doc.StateErased
}

func getUint(b *bbolt.Bucket, key []byte) uint64 { return cache.GetUint(b, key) }

func putUint(b *bbolt.Bucket, key []byte, n uint64) error { return cache.PutUint(b, key, n) }

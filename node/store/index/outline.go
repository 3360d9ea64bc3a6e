package index

import (
	"bytes"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/store/migrate"
)

// fieldsMark precedes the fields of a record's result. It cannot occur inside a string, where quotes are escaped.
var fieldsMark = []byte(`,"fields":[`)

// FindOutline is like Find, but may omit Result.Fields and all later members of the result and the record, which for a
// long table take most of the time. The outline suffices to open the original. It must not be used to check an access
// scope or to make a revision.
func (x *Index) FindOutline(id doc.ID) (r doc.Record, found bool, err error) {
	err = x.db.View(func(tx *bbolt.Tx) (err error) {
		r, found, err = readRecord(tx.Bucket(bucketDocs), x.db, id, x.db.decodeOutline)
		return err
	})
	return r, found, err
}

// decodeOutline decodes the JSON of a record up to its fields. A document with parts is decoded whole, because
// Result.Split describes its parts.
func (d *DB) decodeOutline(body []byte) (doc.Record, error) {
	if before, _, ok := bytes.Cut(body, fieldsMark); ok {
		if r, err := migrate.DecodeRevision(slices.Concat(before, []byte("}}"))); err == nil && r.Result != nil && !lifecycle.HasParts(r) {
			return r, nil
		}
	}
	return d.decodeRecord(body)
}

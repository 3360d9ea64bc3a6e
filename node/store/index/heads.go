package index

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
)

// The heads index holds the state and revision of each document in ID order, so that all documents can be compared
// with an external copy without reading their records:
//
//	ID → state (1 byte: index in doc.States), revision (uvarint), details (see digests.go)
var bucketHeads = []byte("heads")

// keyHeads is the log position of bucketHeads. Another version that opens the file keeps the digests only if the
// position is current.
var keyHeads = []byte("heads")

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

package index

import (
	"bytes"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
)

// The state index lists the row keys by document state, so that listing the few documents in review does not scan
// all finished documents:
//
//	state (1 byte: index in doc.States), row key → nothing
var bucketByState = []byte("bystate")

// stateKey returns the key of document r in the index of documents by state. The key is one byte for the
// document's state, followed by rowKey, the document's key in the main index.
func stateKey(r doc.Record, rowKey []byte) []byte {
	return append([]byte{byte(slices.Index(doc.States, r.State))}, rowKey...)
}

// rowIterator iterates over rows of the document index, newest document first. Each call returns the key and value
// of the next row. The key is nil at the end.
type rowIterator func() (k, v []byte)

// newestRows returns an iterator over all rows of the document index, newest document first. after is a paging
// cursor: if it is not empty, the iterator yields only rows that are older than the row with that key.
func newestRows(tx *bbolt.Tx, after []byte) rowIterator {
	c := tx.Bucket(bucketRows).Cursor()
	begun := false
	return func() (k, v []byte) {
		switch {
		case begun:
			return c.Prev()
		case len(after) > 0:
			k, v = before(c, after)
		default:
			k, v = c.Last()
		}
		begun = true
		return k, v
	}
}

// newestRowsInState returns an iterator over the index rows of the documents in one state, newest first. state is
// an index into doc.States. after is a paging cursor: if it is not empty, the iterator yields only rows that are
// older than the row with that key.
func newestRowsInState(tx *bbolt.Tx, state byte, after []byte) rowIterator {
	c, rows := tx.Bucket(bucketByState).Cursor(), tx.Bucket(bucketRows)
	end := []byte{state + 1}
	if len(after) > 0 {
		end = append([]byte{state}, after...)
	}
	k, _ := before(c, end)
	return func() (key, v []byte) {
		if len(k) == 0 || k[0] != state {
			return nil, nil
		}
		key = k[1:]
		k, _ = c.Prev()
		return key, rows.Get(key)
	}
}

// newestRowsInStates returns an iterator over the rows of the documents in any of the states, newest first.
func newestRowsInStates(tx *bbolt.Tx, states []doc.State) rowIterator {
	type head struct {
		k, v []byte
		next rowIterator
	}
	var heads []*head
	for _, state := range states {
		h := &head{next: newestRowsInState(tx, byte(slices.Index(doc.States, state)), nil)}
		h.k, h.v = h.next()
		heads = append(heads, h)
	}
	return func() (k, v []byte) {
		h := slices.MaxFunc(heads, func(a, b *head) int { return bytes.Compare(a.k, b.k) })
		k, v = h.k, h.v
		h.k, h.v = h.next()
		return k, v
	}
}

package index

import (
	"bytes"
	"errors"
	"slices"
	"time"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/doc/sample"
)

var (
	failedState = byte(slices.Index(doc.States, doc.StateFailed))

	// Markers in the JSON summary of a row. They cannot occur inside a string, where quotes are escaped.
	replacedMark  = []byte(`"role":"` + doc.AsReplaced + `"`)
	containerMark = []byte(`"role":"` + doc.AsContainer + `"`)

	// keyReplaced is the key of the counter of replaced documents.
	keyReplaced = append([]byte{countState}, listing.Replaced...)

	// keyRoles is the log position up to which the rows have their roles. 0.15.0 and earlier releases write no roles,
	// and list replaced documents as erased.
	keyRoles = []byte("roles")
	// keyMislisted counts the rows that listed a stored document as erased, and keyMislistedAt is when they were corrected.
	keyMislisted, keyMislistedAt = []byte("mislisted"), []byte("mislisted_at")
)

// isReplaced reports whether the row is that of a replaced document.
func (r row) isReplaced() bool {
	return r.state == failedState && bytes.Contains(r.summary, replacedMark)
}

// role returns the role of the row's document. The rows of plain documents need not state it.
func (r row) role() doc.DocumentRole {
	switch {
	case r.state == erasedState:
		return ""
	case r.isReplaced():
		return doc.AsReplaced
	case bytes.Contains(r.summary, containerMark):
		return doc.AsContainer
	}
	return doc.AsDocument
}

// matchesRole reports whether r has the role that f asks for. A search for failed documents omits replaced ones.
func (f filter) matchesRole(r row) bool {
	if f.role != "" {
		return r.role() == f.role
	}
	return f.state != int(failedState) || !r.isReplaced()
}

// countedState returns the one of listing.CountedStates under which a document is counted.
func countedState(state doc.State, role doc.DocumentRole) doc.State {
	if role == doc.AsReplaced {
		return doc.State(listing.Replaced)
	}
	return state
}

// Mislisted returns how many stored documents an earlier release listed as erased, also in the proof of erasure, and
// when this index was corrected.
func (x *Index) Mislisted() (n int, corrected time.Time, err error) {
	err = x.db.View(func(tx *bbolt.Tx) error {
		meta := tx.Bucket(bucketMeta)
		n, corrected = int(getUint(meta, keyMislisted)), time.Unix(int64(getUint(meta, keyMislistedAt)), 0).UTC()
		return nil
	})
	return n, corrected, err
}

// prepareRoles adds the roles to the rows that an earlier release wrote, and counts the states again. It can be
// interrupted and repeated.
func prepareRoles(b *bbolt.DB, d *DB) error {
	var isCurrent bool
	err := b.View(func(tx *bbolt.Tx) error {
		meta := tx.Bucket(bucketMeta)
		isCurrent = getUint(meta, keyRoles) == getUint(meta, keyApplied)
		return nil
	})
	if err != nil || isCurrent {
		return err
	}
	byState := map[doc.State]uint64{}
	for from := []byte{}; from != nil && err == nil; {
		err = b.Update(func(tx *bbolt.Tx) (err error) {
			from, err = newIndexTx(tx, d).addRoles(from, byState)
			return err
		})
	}
	if err != nil {
		return err
	}
	return b.Update(func(tx *bbolt.Tx) (err error) {
		for _, state := range listing.CountedStates {
			err = errors.Join(err, putUint(tx.Bucket(bucketCounts), append([]byte{countState}, state...), byState[state]))
		}
		meta := tx.Bucket(bucketMeta)
		return errors.Join(err, putUint(meta, keyRoles, getUint(meta, keyApplied)))
	})
}

// addRoles upgrades one batch of rows, beginning at the key from, and counts them in byState. It returns the first key
// of the next batch, or nil at the end.
func (t *indexTx) addRoles(from []byte, byState map[doc.State]uint64) (next []byte, err error) {
	var keys [][]byte
	c := t.rows.Cursor()
	for next, _ = c.Seek(from); next != nil && len(keys) < upgradeBatchRows; next, _ = c.Next() {
		keys = append(keys, bytes.Clone(next))
	}
	next = bytes.Clone(next)
	for _, key := range keys {
		r, err := t.addRole(key)
		if err != nil {
			return nil, err
		}
		if r.state != erasedState || string(r.channel) != sample.Channel { // as in counts.add
			byState[countedState(doc.States[r.state], r.role())]++
		}
	}
	return next, t.counts.flush()
}

// addRole rewrites the row with the given key if its document may be a container or replaced, and returns the row.
func (t *indexTx) addRole(key []byte) (row, error) {
	id, encoded := doc.ID(key[8:]), t.rows.Get(key)
	old, err := decodeRow(encoded)
	if err != nil {
		return old, err
	}
	head, err := decodeHead(id, t.heads.Get([]byte(id)))
	if err != nil || head.State != doc.StateFailed && !bytes.Contains(old.summary, partsMark) {
		return old, err
	}
	if old.state == erasedState {
		meta := t.rows.Tx().Bucket(bucketMeta)
		err = errors.Join(putUint(meta, keyMislisted, getUint(meta, keyMislisted)+1), putUint(meta, keyMislistedAt, uint64(time.Now().Unix())))
	}
	if head.State == doc.StateFailed {
		err = errors.Join(err, t.byState.Delete(append([]byte{erasedState}, key...)), t.byState.Put(stateKey(head, key), nil))
	}
	if err := errors.Join(err, t.counts.addType(encoded, -1), t.refreshRow(id), t.counts.addType(t.rows.Get(key), +1)); err != nil {
		return old, err
	}
	return decodeRow(t.rows.Get(key))
}

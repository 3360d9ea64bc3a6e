package index

import (
	"bytes"
	"errors"
	"slices"
	"time"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
)

var (
	failedState = byte(slices.Index(doc.States, doc.StateFailed))
	erasedState = byte(slices.Index(doc.States, doc.StateErased))

	// Markers in the JSON summary of a row. They cannot occur inside a string, where quotes are escaped.
	replacedMark  = []byte(`"role":"` + doc.AsReplaced + `"`)
	containerMark = []byte(`"role":"` + doc.AsContainer + `"`)

	// keyReplaced is the key of the counter of replaced documents.
	keyReplaced = append([]byte{countState}, listing.Replaced...)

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

// countIfMislisted counts the row of a stored document, which a rebuild is about to replace, if it shows an erasure.
func (t *indexTx) countIfMislisted(key []byte) error {
	if old, err := decodeRow(t.rows.Get(key)); err != nil || old.state != erasedState {
		return nil //nolint:nilerr // an unreadable row has listed nothing
	}
	meta := t.rows.Tx().Bucket(bucketMeta)
	return errors.Join(putUint(meta, keyMislisted, getUint(meta, keyMislisted)+1), putUint(meta, keyMislistedAt, uint64(time.Now().Unix())))
}

// Mislisted returns how many stored documents were listed as erased, also in the proof of erasure, until a rebuild
// corrected their rows, and when that was.
func (x *Index) Mislisted() (n int, corrected time.Time, err error) {
	err = x.db.View(func(tx *bbolt.Tx) error {
		meta := tx.Bucket(bucketMeta)
		n, corrected = int(getUint(meta, keyMislisted)), time.Unix(int64(getUint(meta, keyMislistedAt)), 0).UTC()
		return nil
	})
	return n, corrected, err
}

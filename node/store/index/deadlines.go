package index

import (
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
)

var reviewState = byte(slices.Index(doc.States, doc.StateReview))

// deadlineFromMark precedes Record.DeadlineFrom in the summary of a document that has that time.
var deadlineFromMark = []byte(`"deadline_from":`)

// deadlineBasis returns the facts that decide when the review of the row's document is due, without decoding the row.
func (r row) deadlineBasis(receivedAt time.Time) doc.DeadlineBasis {
	if r.state != reviewState {
		return doc.DeadlineBasis{}
	}
	b := doc.DeadlineBasis{Start: receivedAt, AccessType: r.accessType()}
	b.Sender, _ = jsonStringAfter(r.summary, senderMark)
	if text, ok := jsonStringAfter(r.summary, deadlineFromMark); ok {
		if start, err := time.Parse(time.RFC3339, text); err == nil {
			b.Start = start
		}
	}
	return b
}

// CountWaiting returns, by type, the number of documents in the view that await review and for which match returns true.
// A recent result for the same version may be reused, so version must change with the meaning of match. The caller must
// not change the result.
func (v View) CountWaiting(version uint64, match func(doc.DeadlineBasis) bool) (map[string]int, error) {
	return countCached(v, fmt.Sprint("waiting ", version), func() (map[string]int, error) {
		counts, f := map[string]int{}, filter{sight: v.sight}
		err := v.x.db.View(func(tx *bbolt.Tx) error {
			next := newestRowsInState(tx, reviewState, nil)
			for key, encoded := next(); key != nil; key, encoded = next() {
				r, err := decodeRow(encoded)
				if err != nil {
					return err
				}
				if !match(r.deadlineBasis(time.Unix(0, int64(binary.BigEndian.Uint64(key))))) {
					continue
				}
				if visible, err := f.inScope(tx, v.x.db, key, r); err != nil {
					return err
				} else if visible {
					counts[string(r.kind)]++
				}
			}
			return nil
		})
		return counts, err
	})
}

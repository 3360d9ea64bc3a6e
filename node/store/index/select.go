package index

import (
	"fmt"
	"time"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/store/search/pages"
)

// maxSelectRows is the number of rows that one Select examines. A long read transaction prevents the file from
// reusing its free pages.
const maxSelectRows = 5000

// Select returns one batch of up to limit documents that match q, in ID order. The batch starts after the document
// id, or at the beginning if id is empty. last is the ID to pass as id for the next batch, or "" when no documents
// are left. The Cursor and Limit of q are ignored.
//
// Once there are other documents, Select returns sample documents only if q names their channel.
func (v View) Select(q doc.Query, id doc.ID, limit int) (found []doc.Record, last doc.ID, err error) {
	found, _, last, err = v.SelectExcept(q, id, limit, nil)
	return found, last, err
}

// SelectExcept is like Select, but does not decode the documents for which isKnown is true. It returns the IDs of those
// that match q in known, and does not count them towards limit. isKnown may be nil, and must not use the index.
func (v View) SelectExcept(q doc.Query, id doc.ID, limit int, isKnown func(doc.ID) bool) (found []doc.Record, known []doc.ID, last doc.ID, err error) {
	f := newFilter(q)
	f.sight = v.sight
	last, err = v.selectEntries(q, id, func(tx *bbolt.Tx, id doc.ID, _ []byte, r row) (bool, error) {
		if isKnown != nil && isKnown(id) {
			ok, err := f.matchesDetails(r)
			if ok {
				known = append(known, id)
			}
			return true, err
		}
		rec, _, err := getRecord(tx.Bucket(bucketDocs), v.x.db, id)
		if err == nil && (q.Bucket == "" || q.Bucket == rec.Bucket()) && q.Match(rec.Result.Facts()) {
			rec.Name = v.sight.DisplayName(rec, recordLookup(tx, v.x.db))
			found = append(found, rec)
		}
		return len(found) != limit, err
	})
	if err != nil {
		return nil, nil, "", err
	}
	return found, known, last, nil
}

// SelectDigests is like Index.Digests, but only for the documents of a type that Select would return.
func (v View) SelectDigests(docType, name string, after doc.ID) (found []Digest, last doc.ID, err error) {
	batch := digestBatch{db: v.x.db, name: name}
	last, err = v.selectEntries(doc.Query{Type: docType}, after, func(_ *bbolt.Tx, id doc.ID, entry []byte, _ row) (bool, error) {
		return batch.add(id, entry), nil
	})
	if err == nil {
		found, err = batch.complete()
	}
	return found, last, err
}

// entryVisitor receives a document's entry in the heads index and its row, and reports whether its batch has room for more.
type entryVisitor func(tx *bbolt.Tx, id doc.ID, entry []byte, r row) (hasRoom bool, err error)

// selectEntries calls visit for one batch of the documents whose rows match q, starting after the document after. It
// returns the ID at which to continue, or "" at the end.
func (v View) selectEntries(q doc.Query, after doc.ID, visit entryVisitor) (last doc.ID, err error) {
	x, f := v.x, newFilter(q)
	f.sight = v.sight
	if q.State != "" && f.state < 0 {
		return "", doc.Errorf(doc.Invalid, "unknown state %q", q.State)
	}
	scanRows := func(tx *bbolt.Tx) error {
		records, rows := newLookupCursor(tx.Bucket(bucketDocs)), tx.Bucket(bucketRows)
		skipSamples := q.Channel != sample.Channel && !hasOnlySamples(tx)
		c := tx.Bucket(bucketHeads).Cursor()
		k, v := seekAfter(c, after)
		for examined, hasRoom := 0, true; k != nil; k, v = c.Next() {
			if !hasRoom || examined == maxSelectRows {
				return nil
			}
			examined++
			last = doc.ID(k)
			if f.excludesEntry(v) {
				continue
			}
			key := rowKeyOf(records.get(k), k)
			r, err := decodeRow(rows.Get(key))
			if err != nil {
				return err
			}
			if ok, err := f.matchesInScope(tx, x.db, key, r); err != nil {
				return err
			} else if !ok || skipSamples && string(r.channel) == sample.Channel {
				continue
			}
			if hasRoom, err = visit(tx, last, v, r); err != nil {
				return err
			}
		}
		last = ""
		return nil
	}
	err = x.db.pages.Find(f.query, func(textMatches *pages.Found) error {
		f.pages = textMatches
		return x.db.View(scanRows)
	})
	if err != nil {
		return "", fmt.Errorf("select documents: %w", err)
	}
	return last, nil
}

// inTimeRange reports whether the document with the given row key was received within the filter's time range.
func (f filter) inTimeRange(rowKey []byte) bool {
	return string(rowKey) >= f.since && (f.until == "" || string(rowKey) < f.until)
}

// timeKeyPrefix encodes t in the same way as the arrival time with which the key of each index row begins. The
// result can be compared with row keys to select a time range. It returns "" if t is zero.
func timeKeyPrefix(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	epoch := time.Unix(0, 0)
	t = epoch.Add(max(0, t.Sub(epoch))) // Sub saturates, so t is clamped to the range of keys, 1970 to 2262
	return string(rowKey(doc.Record{Arrival: doc.Arrival{ReceivedAt: t}}))
}

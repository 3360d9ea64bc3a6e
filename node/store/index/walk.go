package index

import (
	"bytes"
	"fmt"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
)

// Walk calls visit for each document that s selects, until visit returns false. It reads in short transactions and
// calls visit between them, so a document that changes during the walk may be missed or seen twice.
func (v View) Walk(s listing.Selection, visit func(listing.Entry) bool) error {
	f := newFilter(doc.Query{State: s.State, Role: s.Role, Type: s.Type, Since: s.Since, Until: s.Until})
	f.sight = v.sight
	position := []byte{}
	if s.DueFrom == "" {
		position = append(position, f.until...)
	}
	for position != nil {
		var batch []listing.Entry
		err := v.x.db.View(func(tx *bbolt.Tx) (err error) {
			batch, position, err = f.walkBatch(tx, v.x.db, s, position)
			return err
		})
		if err != nil {
			return fmt.Errorf("list documents: %w", err)
		}
		for _, e := range batch {
			if !visit(e) {
				return nil
			}
		}
	}
	return nil
}

// walkBatch examines up to maxSelectRows rows after the key position, which is empty at the start. It returns the
// matching documents and the position of the next batch, which is nil at the end.
func (f filter) walkBatch(tx *bbolt.Tx, db *DB, s listing.Selection, position []byte) (batch []listing.Entry, next []byte, err error) {
	step := newestRows(tx, position)
	switch {
	case s.DueFrom != "":
		step = dueIndexRows(tx, s.DueFrom, position)
	case f.state >= 0:
		step = newestRowsInState(tx, byte(f.state), position)
	}
	for range maxSelectRows {
		k, v := step()
		if k == nil || s.DueFrom == "" && string(k) < f.since {
			return batch, nil, nil
		}
		if next = k; s.DueFrom != "" {
			k = complement(k[len(k)-rowKeySize:])
		}
		r, err := decodeRow(v)
		if err != nil {
			return nil, nil, err
		}
		if ok, err := f.matchesInScope(tx, db, k, r); err != nil {
			return nil, nil, err
		} else if !ok {
			continue
		}
		e, err := decodeEntry(r)
		if err != nil {
			return nil, nil, err
		}
		if name, masked := f.maskedName(tx, db, k, r); masked {
			e.Name = name
		}
		batch = append(batch, e)
	}
	return batch, bytes.Clone(next), nil
}

// dueIndexRows returns an iterator over the documents that are due on or after the date from, the earliest first.
// It yields the key in the sort index with the document's row, and starts behind the key after unless that is empty.
func dueIndexRows(tx *bbolt.Tx, from string, after []byte) rowIterator {
	mark := indexFor(listing.ByDue).mark
	start, end := sortKeyPrefix(mark, dayNumber(from)), sortKeyPrefix(mark, sortLast)
	if len(after) > 0 {
		start = append(bytes.Clone(after), 0)
	}
	c, rows := tx.Bucket(bucketSortKeys).Cursor(), tx.Bucket(bucketRows)
	at, _ := c.Seek(start)
	return func() (k, v []byte) {
		if len(at) <= rowKeySize || bytes.Compare(at, end) >= 0 {
			return nil, nil
		}
		k = at
		at, _ = c.Next()
		return k, rows.Get(complement(k[len(k)-rowKeySize:]))
	}
}

package index

import (
	"bytes"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
)

// Each sort order, such as by amount or by supplier, has its own index, so that the cost of a page does not depend
// on the number of documents:
//
//	order (1 byte), sort value, complement of the row key → nothing
//
// The complement puts the newest first among equal values.
var (
	bucketSortKeys = []byte("sortkeys")
	sortIndexes    = []sortIndex{
		{doc.ByAmount, 'a'}, {listing.ByDue, 'd'}, {doc.ByIssued, 'i'}, {listing.ByNumber, 'n'}, {bySignedAmount, 's'}, {doc.LeastSure, 'u'}, {doc.ByVendor, 'v'},
	}
)

// bySignedAmount is like doc.ByAmount, but treats the total of a credit note as negative.
const bySignedAmount doc.Order = "signed_amount"

// sortIndex identifies one of the indexes that list the documents in a sort order, such as by amount.
type sortIndex struct {
	order doc.Order
	// mark is the first byte of every key in this index.
	mark byte
}

const (
	rowKeySize  = 8 + 26 // time, ID
	maxSortText = 200    // bytes of a name that are used for sorting
)

// sortKey returns the key under which a document is entered in the index that sorts documents by order. indexID is
// the byte that identifies that index. key is the document's row key in the main index, and s is its summary.
func sortKey(order doc.Order, indexID byte, key []byte, s doc.Summary) []byte {
	r := newSortEntry(order, s)
	b := append(sortKeyPrefix(indexID, r.number), r.text[:min(len(r.text), maxSortText)]...)
	b = append(b, 0)
	return append(b, complement(key)...)
}

// complement returns a copy of key with all bits inverted, which reverses its sort order.
func complement(key []byte) []byte {
	out := make([]byte, len(key))
	for i, c := range key {
		out[i] = ^c
	}
	return out
}

// sortKeysOfRow returns a document's keys in the sort indexes (by amount, by supplier and so on), one for each
// index. key is the document's row key in the main index.
func (t *indexTx) sortKeysOfRow(key []byte) ([][]byte, error) {
	r, err := decodeRow(t.rows.Get(key))
	if err != nil {
		return nil, err
	}
	s, err := decodeSummary(r)
	if err != nil {
		return nil, err
	}
	out := make([][]byte, len(sortIndexes))
	for i, p := range sortIndexes {
		out[i] = sortKey(p.order, p.mark, key, s)
	}
	return out, nil
}

// updateSortKeys replaces a document's old sort index keys, which are nil for a new document, with its new keys.
func (t *indexTx) updateSortKeys(oldKeys, newKeys [][]byte) error {
	for i, k := range newKeys {
		if oldKeys != nil {
			if bytes.Equal(oldKeys[i], k) {
				continue
			}
			if err := t.places.Delete(oldKeys[i]); err != nil {
				return err
			}
		}
		if err := t.places.Put(k, nil); err != nil {
			return err
		}
	}
	return nil
}

// rowsInOrder returns an iterator over the rows in the given order, which must not be the default of newest first. It
// starts behind the sortPosition after, unless that is empty.
func rowsInOrder(tx *bbolt.Tx, order doc.Order, after []byte) rowIterator {
	rows, mark := tx.Bucket(bucketRows), sortIndexOf(order).mark
	start := []byte{mark}
	if len(after) > 0 {
		start = append(bytes.Clone(after), 0)
	}
	if order == doc.Oldest {
		c := rows.Cursor()
		step := func() ([]byte, []byte) { return c.Seek(start) }
		return func() (k, v []byte) {
			k, v = step()
			step = c.Next
			return k, v
		}
	}
	c := tx.Bucket(bucketSortKeys).Cursor()
	step := func() ([]byte, []byte) { return c.Seek(start) }
	return func() (k, v []byte) {
		at, _ := step()
		step = c.Next
		if len(at) <= rowKeySize || at[0] != mark {
			return nil, nil
		}
		k = complement(at[len(at)-rowKeySize:])
		return k, rows.Get(k)
	}
}

// pageFromSortIndex reads a page of up to limit documents directly from the index for order. The filter may restrict
// only the document state, because the total is taken from the per-state counters. examined is the number of index rows
// that were read.
func (f filter) pageFromSortIndex(tx *bbolt.Tx, order doc.Order, after []byte, limit int) (out doc.List, examined int, err error) {
	out = doc.List{Documents: []doc.Summary{}, Matched: (&scan{}).count(tx.Bucket(bucketCounts), f.state)}
	next := rowsInOrder(tx, order, after)
	var last []byte
	for k, v := next(); k != nil; k, v = next() {
		examined++
		r, err := decodeRow(v)
		if err != nil {
			return out, examined, err
		}
		if !f.matches(k, r) {
			continue
		}
		if len(out.Documents) == limit {
			out.Next = formatSortCursor(order, last)
			break
		}
		s, err := decodeSummary(r)
		if err != nil {
			return out, examined, err
		}
		out.Documents, last = append(out.Documents, s), sortPosition(order, k, s)
	}
	return out, examined, nil
}

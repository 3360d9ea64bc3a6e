package index

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/invoiceno"
)

// The duplicate index has three kinds of keys, by which the same document is found in another file:
//
//	'n', hash of a spelling of the number, complement of the row key → nothing
//	's', hash of date and total, complement of the row key → nothing
//	'v', hash of a single value, complement of the row key → nothing; see values.go
//
// Each hash also covers the document type. The supplier is not part of the keys: OCR may spell its name differently,
// so names are compared rather than looked up.
var bucketDuplicates = []byte("history")

const (
	byNumber, bySum, byValue = 'n', 's', 'v'
	duplicateHashSize        = 8 // bytes
)

// maxSameDateAndTotal limits the documents with one date and total that a lookup examines, newest first, because a
// mass mailing can share both. Documents with the same number have no limit: many suppliers use a number such as
// 2026-001, and their invoices must not hide a duplicate.
const maxSameDateAndTotal = 100

// duplicateKeyPrefixes returns the key prefixes under which the index of duplicates lists the documents of a type that
// resemble f: a hash of each spelling of the number, and a hash of the date and total. A prefix is left
// out if f lacks its values.
func duplicateKeyPrefixes(docType string, f doc.Facts) [][]byte {
	var out [][]byte
	add := func(mark byte, text string) {
		if text != "" {
			out = append(out, duplicateKeyPrefix(mark, docType, text))
		}
	}
	for _, key := range (invoiceno.Number{Text: f.Number}).Keys().Full {
		add(byNumber, key)
	}
	add(bySum, f.DateTotalKey())
	return out
}

func duplicateKeyPrefix(mark byte, docType, text string) []byte {
	sum := sha256.Sum256([]byte(docType + " " + text))
	return append([]byte{mark}, sum[:duplicateHashSize]...)
}

// updateDuplicateKeys replaces a document's old keys in the duplicate index with its new keys.
func (t *indexTx) updateDuplicateKeys(oldKeys, newKeys [][]byte) error {
	if slices.EqualFunc(oldKeys, newKeys, bytes.Equal) {
		return nil
	}
	for _, k := range oldKeys {
		if err := t.history.Delete(k); err != nil {
			return err
		}
	}
	for _, k := range newKeys {
		if err := t.history.Put(k, nil); err != nil {
			return err
		}
	}
	return nil
}

// recordDuplicateKeys returns the duplicate index keys of r, or nil if it has no extraction result.
func recordDuplicateKeys(r doc.Record) [][]byte {
	if r.Result == nil {
		return nil
	}
	keys := slices.Concat(duplicateKeyPrefixes(r.Result.Type, r.Result.Facts()), valueKeyPrefixes(r.Result.Type, identifyingValues(r.Result)))
	for i, prefix := range keys {
		keys[i] = append(prefix, complement(rowKey(r))...)
	}
	return keys
}

// FindDuplicates finds possible duplicates of the document whose key values are f. It returns all documents of the
// type that have the same number, and the most recently received ones that have the same date and total, whatever
// their state. Only the ID, state, type and facts of each summary are set.
func (x *Index) FindDuplicates(docType string, f doc.Facts) ([]doc.Summary, error) {
	var out []doc.Summary
	err := x.db.View(func(tx *bbolt.Tx) error {
		c, rows := tx.Bucket(bucketDuplicates).Cursor(), tx.Bucket(bucketRows)
		seen := map[doc.ID]bool{}
		for _, prefix := range duplicateKeyPrefixes(docType, f) {
			n := 0
			for k, _ := c.Seek(prefix); bytes.HasPrefix(k, prefix) && (prefix[0] == byNumber || n < maxSameDateAndTotal); k, _ = c.Next() {
				n++
				key := complement(k[len(prefix):])
				encodedRow, id := rows.Get(key), doc.ID(key[8:])
				if encodedRow == nil || seen[id] {
					continue // stale key, or already found under the other prefix
				}
				seen[id] = true
				r, err := decodeRow(encodedRow)
				if err != nil {
					return err
				}
				facts, ok := decodeFacts(r.summary)
				if !ok {
					continue // erased since
				}
				out = append(out, doc.Summary{ID: id, State: doc.States[r.state], Type: string(r.kind), Facts: &facts})
			}
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("find duplicate candidates: %w", err)
	}
	return out, nil
}

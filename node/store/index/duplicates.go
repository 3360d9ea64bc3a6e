package index

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/invoiceno"
)

// The duplicate index has two kinds of keys, by which the same document is found in another file:
//
//	'n', hash of a spelling of the number, complement of the row key → nothing
//	's', hash of date and total, complement of the row key → nothing
//
// Each hash also covers the document type. The supplier is not part of the keys: OCR may spell its name differently,
// so names are compared rather than looked up. As for the state index, the log position up to which the index is
// valid is stored.
var (
	bucketDuplicates = []byte("history")
	keyDuplicates    = []byte("duplicates_by_type")
	// legacyDuplicateKeys hold the position of an index that an earlier release wrote: up to 0.9.0 without unpadded
	// numbers, and up to 0.14.0 only of invoices.
	legacyDuplicateKeys = [][]byte{[]byte("history"), []byte("duplicates")}
)

const (
	byNumber, bySum   = 'n', 's'
	duplicateHashSize = 8 // bytes
)

// maxSameDateAndTotal limits the documents with one date and total that a lookup examines, newest first, because a
// mass mailing can share both. Documents with the same number have no limit: many suppliers use a number such as
// 2026-001, and their invoices must not hide a duplicate.
const maxSameDateAndTotal = 100

// duplicateKeys returns the keys under which a document is entered in the duplicate index. They are derived from its
// type and its facts, which may be nil. rowKey is the document's key in the main index.
func duplicateKeys(rowKey []byte, docType string, facts *doc.Facts) [][]byte {
	if facts == nil {
		return nil
	}
	var out [][]byte
	for _, p := range duplicateKeyPrefixes(docType, *facts) {
		out = append(out, append(p, complement(rowKey)...))
	}
	return out
}

// duplicateKeyPrefixes returns the key prefixes under which the index of duplicates lists the documents of a type that
// resemble f: a hash of each spelling of the number, and a hash of the date and total. A prefix is left
// out if f lacks its values.
func duplicateKeyPrefixes(docType string, f doc.Facts) [][]byte {
	var out [][]byte
	add := func(mark byte, text string) {
		if text != "" {
			sum := sha256.Sum256([]byte(docType + " " + text))
			out = append(out, append([]byte{mark}, sum[:duplicateHashSize]...))
		}
	}
	for _, key := range (invoiceno.Number{Text: f.Number}).Keys().Full {
		add(byNumber, key)
	}
	add(bySum, f.DateTotalKey())
	return out
}

// updateDuplicateKeys replaces a document's old keys in the duplicate index with its new keys.
func (t *indexTx) updateDuplicateKeys(oldKeys, newKeys [][]byte) error {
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
	f := r.Result.Facts()
	return duplicateKeys(rowKey(r), r.Result.Type, &f)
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
				if !ok { // erased since, or a legacy row without facts
					s, err := decodeSummary(tx, x.db, r)
					if err != nil {
						return err
					}
					if s.Facts == nil {
						continue
					}
					facts = *s.Facts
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

// prepareDuplicateIndex rebuilds the duplicate index, in batches, if it is missing or out of date.
func prepareDuplicateIndex(b *bbolt.DB, d *DB) error {
	var applied uint64
	current := false
	err := b.View(func(tx *bbolt.Tx) error {
		meta := tx.Bucket(bucketMeta)
		applied = getUint(meta, keyApplied)
		current = tx.Bucket(bucketDuplicates) != nil && getUint(meta, keyDuplicates) == applied &&
			!slices.ContainsFunc(legacyDuplicateKeys, func(k []byte) bool { return meta.Get(k) != nil })
		return nil
	})
	if err != nil || current {
		return err
	}
	err = b.Update(func(tx *bbolt.Tx) error {
		if err := tx.DeleteBucket(bucketDuplicates); err != nil && !errors.Is(err, bolterrors.ErrBucketNotFound) {
			return err
		}
		_, err := tx.CreateBucket(bucketDuplicates)
		for _, k := range legacyDuplicateKeys {
			err = errors.Join(err, tx.Bucket(bucketMeta).Delete(k))
		}
		return errors.Join(err, tx.Bucket(bucketMeta).Delete(keyDuplicates))
	})
	for from := []byte{}; from != nil && err == nil; {
		var keys [][]byte
		if keys, from, err = nextDuplicateKeyBatch(b, d, from); err != nil {
			break
		}
		for batch := range slices.Chunk(keys, rebuildBatchKeys) {
			err = errors.Join(err, b.Update(func(tx *bbolt.Tx) error {
				t := indexTx{history: tx.Bucket(bucketDuplicates)}
				return t.updateDuplicateKeys(nil, batch)
			}))
		}
	}
	if err != nil {
		return err
	}
	return b.Update(func(tx *bbolt.Tx) error { return putUint(tx.Bucket(bucketMeta), keyDuplicates, applied) })
}

// nextDuplicateKeyBatch computes one batch of keys for rebuilding the duplicate index. It
// reads document rows from b, starting at the row key from, and returns their index keys, sorted. next is the row
// key at which the next batch starts, or nil after the last batch.
func nextDuplicateKeyBatch(b *bbolt.DB, d *DB, from []byte) (keys [][]byte, next []byte, err error) {
	err = b.View(func(tx *bbolt.Tx) error {
		c := tx.Bucket(bucketRows).Cursor()
		k, v := c.Seek(from)
		for ; k != nil && len(keys) < 20*rebuildBatchKeys; k, v = c.Next() {
			r, err := decodeRow(v)
			if err != nil {
				return err
			}
			if len(r.kind) == 0 { // erased, or not processed yet
				continue
			}
			var s doc.Summary
			if err := json.Unmarshal(r.summary, &s); err != nil {
				return fmt.Errorf("%w: %w", ErrDamaged, err)
			}
			if s.Facts == nil { // a legacy row without facts
				if s, err = decodeSummary(tx, d, r); err != nil {
					return err
				}
			}
			keys = append(keys, duplicateKeys(k, s.Type, s.Facts)...)
		}
		next = bytes.Clone(k)
		return nil
	})
	slices.SortFunc(keys, bytes.Compare)
	return keys, next, err
}

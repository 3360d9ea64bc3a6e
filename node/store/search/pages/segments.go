package pages

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"sort"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/store/search"
)

var (
	bucketParts = []byte("parts") // segment number → the sorted keys of its documents
	bucketTerms = []byte("terms") // segment number and term → posting lists of that term and the next ones
	bucketStale = []byte("stale") // numbers of segments to rebuild, usually because a document was deleted
)

const (
	maxSegmentDocs  = 4096    // maximum number of documents
	maxSegmentBytes = 4 << 20 // bytes of compressed text that also complete a segment
	keySize         = 8 + 26  // length of a search.Key: time and ID
)

// segment is a group of documents with an inverted index of their terms.
type segment struct {
	// the segment's number, encoded as a database key
	number []byte
	keys   []byte  // concatenated document keys
	found  *docSet // candidates for the current query; nil: not looked up yet
	next   int     // one past the position of the next candidate to return
}

func (p *segment) key(i int) []byte { return p.keys[i*keySize : (i+1)*keySize] }
func (p *segment) size() int        { return len(p.keys) / keySize }
func (p *segment) last() []byte     { return p.key(p.size() - 1) }

// indexOf returns the position of a document in the segment, and whether it is present.
func (p *segment) indexOf(key []byte) (int, bool) {
	if bytes.Compare(key, p.key(0)) < 0 || bytes.Compare(key, p.last()) > 0 {
		return 0, false
	}
	return sort.Find(p.size(), func(i int) int { return bytes.Compare(key, p.key(i)) })
}

// loadSegments returns all segments, the one with the newest document first.
func loadSegments(tx *bbolt.Tx) (out []*segment, err error) {
	err = tx.Bucket(bucketParts).ForEach(func(number, keys []byte) error {
		out = append(out, &segment{number: number, keys: keys})
		return nil
	})
	slices.SortFunc(out, func(a, b *segment) int { return bytes.Compare(b.last(), a.last()) })
	return out, err
}

// maintainSegments does one step of search index maintenance. A segment is a group of documents with its own
// inverted index. If a document was deleted from a segment, that segment is rebuilt. Otherwise a new segment is
// built once enough documents belong to none. worked is true if anything was done, in which case there may be more
// to do.
func (s *Store) maintainSegments() (worked bool, err error) {
	err = s.withDB(func(db *bbolt.DB) error {
		err := db.View(func(tx *bbolt.Tx) error { // check first, to avoid a write
			number, _ := tx.Bucket(bucketStale).Cursor().First()
			worked = number != nil || nextSegmentKeys(tx) != nil
			return nil
		})
		if err != nil || !worked {
			return err
		}
		return db.Update(func(tx *bbolt.Tx) error {
			parts, stale := tx.Bucket(bucketParts), tx.Bucket(bucketStale)
			if number, _ := stale.Cursor().First(); number != nil {
				number = bytes.Clone(number)
				tx.OnCommit(s.wiper.Request) // the old segment has the terms of erased documents
				var keys [][]byte
				for p := (&segment{keys: parts.Get(number)}); len(keys) < p.size(); {
					keys = append(keys, bytes.Clone(p.key(len(keys))))
				}
				return errors.Join(deleteSegment(tx, number), stale.Delete(number), s.buildSegment(tx, keys))
			}
			keys := nextSegmentKeys(tx)
			marks := tx.Bucket(bucketBits)
			for _, key := range keys {
				if err := marks.Delete(key); err != nil {
					return err
				}
			}
			return s.buildSegment(tx, keys)
		})
	})
	if err != nil {
		return false, fmt.Errorf("build search index segment: %w", err)
	}
	return worked, nil
}

// nextSegmentKeys returns the keys of the documents for the next segment, or nil if there are too few.
func nextSegmentKeys(tx *bbolt.Tx) (keys [][]byte) {
	texts, bytesOf := tx.Bucket(bucketTexts), 0
	c := tx.Bucket(bucketBits).Cursor()
	for k, _ := c.First(); k != nil; k, _ = c.Next() {
		keys = append(keys, bytes.Clone(k))
		if bytesOf += len(texts.Get(k)); len(keys) == maxSegmentDocs || bytesOf >= maxSegmentBytes {
			return keys
		}
	}
	return nil
}

// buildSegment creates a segment from the documents in keys that have a text.
func (s *Store) buildSegment(tx *bbolt.Tx, keys [][]byte) error {
	texts, parts := tx.Bucket(bucketTexts), tx.Bucket(bucketParts)
	all := postingLists{}
	var have, text, folded []byte
	for _, key := range keys {
		packed := texts.Get(key)
		if packed == nil {
			continue
		}
		var err error
		if text, err = s.dec.DecodeAll(packed, text[:0]); err != nil {
			return fmt.Errorf("%w: %w", errDamaged, err)
		}
		folded = search.AppendIndexText(folded[:0], text)
		place := len(have) / keySize
		forEachTerm(folded, func(term []byte, _ bool) { all.add(term, place) })
		have = append(have, key...)
	}
	if len(have) == 0 {
		return nil
	}
	n, err := parts.NextSequence()
	if err != nil {
		return err
	}
	number := binary.BigEndian.AppendUint32(nil, uint32(n))
	return errors.Join(parts.Put(number, have), all.writeTo(tx.Bucket(bucketTerms), number))
}

// deleteSegment deletes a segment and its posting lists.
func deleteSegment(tx *bbolt.Tx, number []byte) error {
	b := tx.Bucket(bucketTerms)
	var keys [][]byte
	c := b.Cursor()
	for k, _ := c.Seek(number); bytes.HasPrefix(k, number); k, _ = c.Next() {
		keys = append(keys, bytes.Clone(k))
	}
	for _, k := range keys {
		if err := b.Delete(k); err != nil {
			return err
		}
	}
	return tx.Bucket(bucketParts).Delete(number)
}

// deleteDocuments deletes the texts and bitmaps of documents and marks their segments as stale. Their terms are
// removed when the segments are rebuilt.
func deleteDocuments(tx *bbolt.Tx, keys []string) error {
	if len(keys) == 0 {
		return nil
	}
	parts, err := loadSegments(tx)
	if err != nil {
		return err
	}
	for _, k := range keys {
		key := []byte(k)
		if err := errors.Join(tx.Bucket(bucketTexts).Delete(key), tx.Bucket(bucketBits).Delete(key)); err != nil {
			return err
		}
		for _, p := range parts {
			if _, in := p.indexOf(key); !in {
				continue
			}
			if err := tx.Bucket(bucketStale).Put(p.number, nil); err != nil {
				return err
			}
		}
	}
	return nil
}

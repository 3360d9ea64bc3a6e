package pages

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"sort"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/search"
)

var (
	bucketParts = []byte("parts") // number → the keys of its documents, in their order
	bucketTerms = []byte("terms") // number and a term → which of them have it, and the terms that follow
	bucketStale = []byte("stale") // numbers of parts of which a document was dropped
)

const (
	inPart  = 4096    // documents, at most
	sizePut = 4 << 20 // bytes of their compressed texts with which a part is complete, too
	keySize = 8 + 26  // of search.Key: time, ID
)

// part is documents of which it is known which terms they have.
type part struct {
	number []byte
	keys   []byte // one behind the other
	found  *set   // those that a query may find; nil: not looked up yet
	next   int    // place behind the next one that is given
}

func (p *part) key(i int) []byte { return p.keys[i*keySize : (i+1)*keySize] }
func (p *part) size() int        { return len(p.keys) / keySize }
func (p *part) last() []byte     { return p.key(p.size() - 1) }

// place says where a document stands in the part.
func (p *part) place(key []byte) (int, bool) {
	if bytes.Compare(key, p.key(0)) < 0 || bytes.Compare(key, p.last()) > 0 {
		return 0, false
	}
	return sort.Find(p.size(), func(i int) int { return bytes.Compare(key, p.key(i)) })
}

// partsOf gives all parts, that with the newest document first.
func partsOf(tx *bbolt.Tx) (out []*part, err error) {
	err = tx.Bucket(bucketParts).ForEach(func(number, keys []byte) error {
		out = append(out, &part{number: number, keys: keys})
		return nil
	})
	slices.SortFunc(out, func(a, b *part) int { return bytes.Compare(b.last(), a.last()) })
	return out, err
}

// arrange makes a part of documents that are in none, once there are enough, or makes one anew of which a document
// was dropped. It says whether it did something: there may be more to do.
func (s *Store) arrange() (did bool, err error) {
	err = s.use(func(db *bbolt.DB) error {
		err := db.View(func(tx *bbolt.Tx) error { // which costs no write
			number, _ := tx.Bucket(bucketStale).Cursor().First()
			did = number != nil || complete(tx) != nil
			return nil
		})
		if err != nil || !did {
			return err
		}
		return db.Update(func(tx *bbolt.Tx) error {
			parts, stale := tx.Bucket(bucketParts), tx.Bucket(bucketStale)
			if number, _ := stale.Cursor().First(); number != nil {
				number = bytes.Clone(number)
				tx.OnCommit(s.wiper.Request) // the old part has the terms of erased documents
				var keys [][]byte
				for p := (&part{keys: parts.Get(number)}); len(keys) < p.size(); {
					keys = append(keys, bytes.Clone(p.key(len(keys))))
				}
				return errors.Join(forget(tx, number), stale.Delete(number), s.makePart(tx, keys))
			}
			keys := complete(tx)
			marks := tx.Bucket(bucketBits)
			for _, key := range keys {
				if err := marks.Delete(key); err != nil {
					return err
				}
			}
			return s.makePart(tx, keys)
		})
	})
	if err != nil {
		return false, fmt.Errorf("put the words of pages in order: %w", err)
	}
	return did, nil
}

// complete gives the documents of the next part; nil: they are too few.
func complete(tx *bbolt.Tx) (keys [][]byte) {
	texts, bytesOf := tx.Bucket(bucketTexts), 0
	c := tx.Bucket(bucketBits).Cursor()
	for k, _ := c.First(); k != nil; k, _ = c.Next() {
		keys = append(keys, bytes.Clone(k))
		if bytesOf += len(texts.Get(k)); len(keys) == inPart || bytesOf >= sizePut {
			return keys
		}
	}
	return nil
}

// makePart makes a part of those of some documents that have a text.
func (s *Store) makePart(tx *bbolt.Tx, keys [][]byte) error {
	texts, parts := tx.Bucket(bucketTexts), tx.Bucket(bucketParts)
	all := lists{}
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
		folded = search.AppendFold(folded[:0], text)
		place := len(have) / keySize
		terms(folded, func(term []byte, _ bool) { all.add(term, place) })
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
	return errors.Join(parts.Put(number, have), all.put(tx.Bucket(bucketTerms), number))
}

// forget drops a part.
func forget(tx *bbolt.Tx, number []byte) error {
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

// drop drops documents. Which terms they had is forgotten when their parts are made anew.
func drop(tx *bbolt.Tx, keys []string) error {
	if len(keys) == 0 {
		return nil
	}
	parts, err := partsOf(tx)
	if err != nil {
		return err
	}
	for _, k := range keys {
		key := []byte(k)
		if err := errors.Join(tx.Bucket(bucketTexts).Delete(key), tx.Bucket(bucketBits).Delete(key)); err != nil {
			return err
		}
		for _, p := range parts {
			if _, in := p.place(key); !in {
				continue
			}
			if err := tx.Bucket(bucketStale).Put(p.number, nil); err != nil {
				return err
			}
		}
	}
	return nil
}

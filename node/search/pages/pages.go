// Package pages keeps the words on the pages of all documents, so that they can be searched on every member. It
// guarantees that nothing is found of a document that was erased, or that a password opened, and that a damaged file is
// begun anew. What it holds can be found again: from other members, or by reading.
//
// Documents are kept in parts of some thousands, and of each part it is noted which of them have which word. So a search
// costs a look at each part, and at the texts of the documents that have all of what is asked for.
//
// Documents that came since the last part was made have bits instead, one for each three letters that occur together in
// their text, several of them sharing one. A search looks at the bits of all of them. So did earlier versions with all
// documents there are: their files are put in parts when there is time.
package pages

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math/bits"
	"os"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"github.com/klauspost/compress/zstd"
	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/search"
	"github.com/recto-edge/recto/node/wipe"
)

var (
	bucketTexts = []byte("texts") // search.Key → compressed text
	bucketBits  = []byte("bits")  // search.Key → bits, of documents that are in no part
	bucketMeta  = []byte("meta")
	keyWhole    = []byte("whole") // is there while the file is closed and no document lacked its text
)

// Store is the open file. Its methods may be called from many goroutines; a nil Store has no documents.
type Store struct {
	path string
	log  *slog.Logger
	enc  *zstd.Encoder
	dec  *zstd.Decoder
	work *work

	wiper *wipe.Wiper

	mu   sync.RWMutex // of bolt: a damaged file is replaced
	bolt *bbolt.DB    // nil after Close
}

// Open opens or makes the file path, whose folder must exist.
func Open(path string, log *slog.Logger) (*Store, error) {
	enc, err := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1), zstd.WithLowerEncoderMem(true), zstd.WithEncoderCRC(true))
	if err != nil {
		return nil, fmt.Errorf("open the words of pages: %w", err)
	}
	dec, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(0), zstd.WithDecoderLowmem(true))
	if err != nil {
		return nil, fmt.Errorf("open the words of pages: %w", err)
	}
	s := &Store{path: path, log: log, enc: enc, dec: dec, work: newWork()}
	if err := s.open(); err != nil {
		dec.Close()
		return nil, err
	}
	s.wiper = wipe.Start(s.exclusive, log)
	return s, nil
}

func (s *Store) open() error {
	db, err := openFile(s.path)
	if err != nil && !errors.Is(err, bolterrors.ErrTimeout) {
		s.log.Warn("the words of pages are collected anew", "path", s.path, "error", err)
		if err = os.Remove(s.path); err == nil {
			db, err = openFile(s.path)
		}
	}
	if err != nil {
		return fmt.Errorf("open the words of pages: %w", err)
	}
	s.bolt = db
	return db.Update(func(tx *bbolt.Tx) error {
		meta := tx.Bucket(bucketMeta)
		if meta.Get(keyWhole) == nil {
			s.work.again()
		}
		return meta.Delete(keyWhole)
	})
}

func openFile(path string) (db *bbolt.DB, err error) {
	err = guarded(func() error {
		db, err = bbolt.Open(path, 0o600, &bbolt.Options{Timeout: 2 * time.Second, FreelistType: bbolt.FreelistMapType, NoFreelistSync: true})
		if err != nil {
			return err
		}
		err = db.Update(func(tx *bbolt.Tx) error {
			for _, name := range [][]byte{bucketTexts, bucketBits, bucketParts, bucketTerms, bucketStale, bucketMeta} {
				if _, err := tx.CreateBucketIfNotExists(name); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			err = errors.Join(err, db.Close())
		}
		return err
	})
	return db, err
}

// Close closes the file. Closing again does nothing.
func (s *Store) Close() error {
	ctx, cancel := context.WithTimeout(context.Background(), closeWipeTimeout)
	defer cancel()
	s.wiper.Stop(ctx)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.bolt == nil {
		return nil
	}
	var err error
	if s.work.done() {
		err = s.bolt.Update(func(tx *bbolt.Tx) error { return tx.Bucket(bucketMeta).Put(keyWhole, []byte{1}) })
	}
	err = errors.Join(err, s.bolt.Close())
	s.bolt = nil
	s.dec.Close()
	return err
}

var (
	errClosed  = doc.Errorf(doc.Unavailable, "the words of pages are closed")
	errDamaged = errors.New("the file with the words of pages is damaged")
)

// use runs fn on the file, and begins a new one where that is damaged.
func (s *Store) use(fn func(*bbolt.DB) error) error {
	s.mu.RLock()
	db := s.bolt
	if db == nil {
		s.mu.RUnlock()
		return errClosed
	}
	err := guarded(func() error { return fn(db) })
	s.mu.RUnlock()
	if !errors.Is(err, errDamaged) {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.bolt != db {
		return err // somebody else did
	}
	s.bolt = nil
	s.log.Error("the file with the words of pages is damaged; they are collected anew", "path", s.path, "error", err)
	return errors.Join(err, db.Close(), os.Remove(s.path), s.open())
}

// closeWipeTimeout bounds the wipe in Close. The next Open completes it.
const closeWipeTimeout = 2 * time.Second

// exclusive implements wipe.Exclusive.
func (s *Store) exclusive(ctx context.Context, fn func(*bbolt.DB) error) error {
	if err := wipe.Lock(ctx, &s.mu); err != nil {
		return err
	}
	defer s.mu.Unlock()
	if s.bolt == nil {
		return errClosed
	}
	return guarded(func() error { return fn(s.bolt) })
}

// guarded runs fn and turns a panic of bbolt, or a fault on its memory-mapped file, into errDamaged.
func guarded(fn func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if v := recover(); v != nil {
			err = fmt.Errorf("%w: %v", errDamaged, v)
		}
	}()
	return fn()
}

// full is how much of a page of the file is filled: keys come in their order, and a half of each would stay empty.
const full = 0.95

// put keeps texts by their documents' keys and drops those of others, all or nothing.
func (s *Store) put(texts map[string]string, gone []string) error {
	if len(texts)+len(gone) == 0 {
		return nil
	}
	type entry struct{ key, text, marks []byte }
	entries := make([]entry, 0, len(texts))
	for _, key := range slices.Sorted(maps.Keys(texts)) { // before the file is taken: it is the most of the work
		text := []byte(texts[key])
		entries = append(entries, entry{[]byte(key), s.enc.EncodeAll(text, nil), bitsOf(search.Fold(text))})
	}
	return s.use(func(db *bbolt.DB) error {
		return db.Update(func(tx *bbolt.Tx) error {
			all, marks := tx.Bucket(bucketTexts), tx.Bucket(bucketBits)
			all.FillPercent, marks.FillPercent = full, full
			for _, e := range entries {
				if old := all.Get(e.key); old != nil && bytes.Equal(old, e.text) {
					continue // it was read again
				}
				if err := errors.Join(all.Put(e.key, e.text), marks.Put(e.key, e.marks)); err != nil {
					return err
				}
			}
			if len(gone) > 0 {
				tx.OnCommit(s.wiper.Request)
			}
			return drop(tx, gone)
		})
	})
}

// have says of which keys there is a text.
func (s *Store) have(keys []string) ([]bool, error) {
	out := make([]bool, len(keys))
	err := s.use(func(db *bbolt.DB) error {
		return db.View(func(tx *bbolt.Tx) error {
			for i, key := range keys {
				out[i] = tx.Bucket(bucketTexts).Get([]byte(key)) != nil
			}
			return nil
		})
	})
	return out, err
}

// text gives that of a document.
func (s *Store) text(key string) (text string, found bool) {
	err := s.use(func(db *bbolt.DB) error {
		return db.View(func(tx *bbolt.Tx) error {
			packed := tx.Bucket(bucketTexts).Get([]byte(key))
			if packed == nil {
				return nil
			}
			b, err := s.dec.DecodeAll(packed, nil)
			text, found = string(b), err == nil
			return err
		})
	})
	return text, found && err == nil
}

// letters is how many of them make a bit. Others in the folded text are digits and blanks.
const letters = 3

// leastBits is how many a document has at least, a power of two.
const leastBits = 512

// gram gives the place of three letters among 1<<32 bits.
func gram(three []byte) uint32 {
	return (uint32(three[0])<<16 | uint32(three[1])<<8 | uint32(three[2])) * 2654435761
}

// bitsOf gives the bits of a folded text: as many that every fourth is set, or fewer.
func bitsOf(folded []byte) []byte {
	size := sizeFor(len(folded))
	out, set := mark(folded, size)
	if least := sizeFor(set); least < size { // it says the same again and again
		out, _ = mark(folded, least)
	}
	return out
}

// sizeFor gives how many bits a text of so many different threes has.
func sizeFor(threes int) int {
	size := leastBits
	for size < 4*threes {
		size *= 2
	}
	return size
}

// mark sets the bits of a folded text among size of them, and counts them.
func mark(folded []byte, size int) (out []byte, set int) {
	out = make([]byte, size/8)
	shift := 32 - bits.TrailingZeros(uint(size))
	for at := range max(len(folded)-letters+1, 0) {
		i := gram(folded[at:]) >> shift
		if bit := byte(1) << (i % 8); out[i/8]&bit == 0 {
			out[i/8] |= bit
			set++
		}
	}
	return out, set
}

// may says whether a document with these bits may have a form of each term.
func (f *Found) may(marks []byte) bool {
	if len(marks) == 0 {
		return false
	}
	shift := 32 - bits.TrailingZeros(uint(8*len(marks)))
	for _, a := range f.asked {
		if !slices.ContainsFunc(a.letters, func(form []uint32) bool {
			for _, g := range form {
				if i := g >> shift; marks[i/8]&(1<<(i%8)) == 0 {
					return false
				}
			}
			return true
		}) {
			return false
		}
	}
	return true
}

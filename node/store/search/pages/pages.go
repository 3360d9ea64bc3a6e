// Package pages implements the full-text index of all documents' pages on each node. It guarantees that erased and
// password-protected documents are never found, and that a corrupt file is recreated. Its contents can be rebuilt
// from other nodes or by reading the documents again.
//
// Documents are grouped into segments of a few thousand, each with an inverted index from words to documents. A
// search costs one lookup per segment, plus a check of the texts of the documents that contain all terms.
//
// Documents added since the last segment was built have a trigram bitmap instead, with one hashed bit for each
// trigram of their text. A search scans all these bitmaps.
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
	"github.com/recto-edge/recto/node/store/search"
	"github.com/recto-edge/recto/node/store/wipe"
)

var (
	bucketTexts = []byte("texts") // search.Key → compressed text
	bucketBits  = []byte("bits")  // search.Key → trigram bitmap, for documents in no segment
	bucketMeta  = []byte("meta")
	keyComplete = []byte("whole") // present while the file is closed and no document lacks its text
)

// Store is the full-text index file. It is safe for concurrent use. A nil Store has no documents.
type Store struct {
	path    string
	log     *slog.Logger
	enc     *zstd.Encoder
	dec     *zstd.Decoder
	backlog *backlog

	wiper *wipe.Wiper

	mu   sync.RWMutex // guards bolt, which is replaced if the file is corrupt
	bolt *bbolt.DB    // nil after Close
}

// Open opens or creates the index file at path. Its directory must exist.
func Open(path string, log *slog.Logger) (*Store, error) {
	enc, err := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1), zstd.WithLowerEncoderMem(true), zstd.WithEncoderCRC(true))
	if err != nil {
		return nil, fmt.Errorf("open search index: %w", err)
	}
	dec, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(0), zstd.WithDecoderLowmem(true))
	if err != nil {
		return nil, fmt.Errorf("open search index: %w", err)
	}
	s := &Store{path: path, log: log, enc: enc, dec: dec, backlog: newBacklog()}
	if err := s.openOrRecreate(); err != nil {
		dec.Close()
		return nil, err
	}
	s.wiper = wipe.Start(s.exclusive, log)
	return s, nil
}

// openOrRecreate opens the index file, recreating it if it is unreadable, and requests a full scan unless the file
// was complete when it was closed.
func (s *Store) openOrRecreate() error {
	db, err := s.openFile()
	if err != nil && !errors.Is(err, bolterrors.ErrTimeout) {
		s.log.Warn("search index is unreadable; rebuilding", "path", s.path, "error", err)
		if err = os.Remove(s.path); err == nil {
			db, err = s.openFile()
		}
	}
	if err != nil {
		return fmt.Errorf("open search index: %w", err)
	}
	s.bolt = db
	return db.Update(func(tx *bbolt.Tx) error {
		meta := tx.Bucket(bucketMeta)
		if meta.Get(keyComplete) == nil {
			s.backlog.requestFullScan()
		}
		return meta.Delete(keyComplete)
	})
}

// openFile opens the bbolt database, creates any missing buckets and begins to rebuild an index of another version.
func (s *Store) openFile() (db *bbolt.DB, err error) {
	err = catchCorruption(func() error {
		db, err = bbolt.Open(s.path, 0o600, &bbolt.Options{Timeout: 2 * time.Second, FreelistType: bbolt.FreelistMapType, NoFreelistSync: true})
		if err != nil {
			return err
		}
		err = db.Update(func(tx *bbolt.Tx) error {
			for _, name := range [][]byte{bucketTexts, bucketBits, bucketParts, bucketTerms, bucketStale, bucketMeta} {
				if _, err := tx.CreateBucketIfNotExists(name); err != nil {
					return err
				}
			}
			return catchCorruption(func() error { return s.beginRebuild(tx) })
		})
		if err != nil {
			err = errors.Join(err, db.Close())
		}
		return err
	})
	return db, err
}

// Close closes the file. It is idempotent.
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
	if s.backlog.isEmpty() {
		s.bolt.NoFreelistSync = false // without a stored freelist, the next start reads the whole file
		err = s.bolt.Update(func(tx *bbolt.Tx) error { return tx.Bucket(bucketMeta).Put(keyComplete, []byte{1}) })
	}
	err = errors.Join(err, s.bolt.Close())
	s.bolt = nil
	s.dec.Close()
	return err
}

var (
	errClosed  = doc.Errorf(doc.Unavailable, "the search index is closed")
	errDamaged = errors.New("the search index file is damaged")
)

// withDB runs fn on the database. If the file turns out to be corrupt, withDB recreates it and returns the error.
func (s *Store) withDB(fn func(*bbolt.DB) error) error {
	s.mu.RLock()
	db := s.bolt
	if db == nil {
		s.mu.RUnlock()
		return errClosed
	}
	err := catchCorruption(func() error { return fn(db) })
	s.mu.RUnlock()
	if !errors.Is(err, errDamaged) {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.bolt != db {
		return err // another goroutine has already recreated it
	}
	s.bolt = nil
	s.log.Error("search index is damaged; rebuilding", "path", s.path, "error", err)
	return errors.Join(err, db.Close(), os.Remove(s.path), s.openOrRecreate())
}

// closeWipeTimeout bounds the wipe in Close. The next Open completes it.
const closeWipeTimeout = 2 * time.Second

// exclusive calls fn with the index database while no other reader or writer can use it. It implements
// wipe.Exclusive.
func (s *Store) exclusive(ctx context.Context, fn func(*bbolt.DB) error) error {
	if err := wipe.Lock(ctx, &s.mu); err != nil {
		return err
	}
	defer s.mu.Unlock()
	if s.bolt == nil {
		return errClosed
	}
	return catchCorruption(func() error { return fn(s.bolt) })
}

// catchCorruption runs fn and converts a bbolt panic, or a fault on its memory-mapped file, to errDamaged.
func catchCorruption(fn func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if v := recover(); v != nil {
			err = fmt.Errorf("%w: %v", errDamaged, v)
		}
	}()
	return fn()
}

// fillPercent is the bbolt page fill ratio. Keys arrive in order, so the default would leave half of each page
// empty.
const fillPercent = 0.95

// updateTexts changes the search index in one transaction. texts maps document keys to the page text to store.
// deleted lists the keys of the documents to remove.
func (s *Store) updateTexts(texts map[string]string, deleted []string) error {
	if len(texts)+len(deleted) == 0 {
		return nil
	}
	type entry struct{ key, text, marks []byte }
	entries := make([]entry, 0, len(texts))
	for _, key := range slices.Sorted(maps.Keys(texts)) { // most of the work, so done before locking the file
		text := []byte(texts[key])
		entries = append(entries, entry{[]byte(key), s.enc.EncodeAll(text, nil), trigramBitmap(search.IndexText(text))})
	}
	return s.withDB(func(db *bbolt.DB) error {
		return db.Update(func(tx *bbolt.Tx) error {
			all, marks := tx.Bucket(bucketTexts), tx.Bucket(bucketBits)
			all.FillPercent, marks.FillPercent = fillPercent, fillPercent
			for _, e := range entries {
				if old := all.Get(e.key); old != nil && bytes.Equal(old, e.text) {
					continue // read again with the same result
				}
				if err := errors.Join(all.Put(e.key, e.text), marks.Put(e.key, e.marks)); err != nil {
					return err
				}
			}
			if len(deleted) > 0 {
				tx.OnCommit(s.wiper.Request)
			}
			return deleteDocuments(tx, deleted)
		})
	})
}

// hasTexts reports for each key whether its text is stored.
func (s *Store) hasTexts(keys []string) ([]bool, error) {
	out := make([]bool, len(keys))
	err := s.withDB(func(db *bbolt.DB) error {
		return db.View(func(tx *bbolt.Tx) error {
			for i, key := range keys {
				out[i] = tx.Bucket(bucketTexts).Get([]byte(key)) != nil
			}
			return nil
		})
	})
	return out, err
}

// getText returns the stored text of the document with the given key.
func (s *Store) getText(key string) (text string, found bool) {
	err := s.withDB(func(db *bbolt.DB) error {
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

// gramSize is the number of bytes of folded text, including digits and spaces, that hash to one bit.
const gramSize = 3

// minBitmapBits is the minimum size of a document's bitmap. It is a power of two.
const minBitmapBits = 512

// trigramHash returns a 32-bit hash of the first three bytes of b.
func trigramHash(b []byte) uint32 {
	return (uint32(b[0])<<16 | uint32(b[1])<<8 | uint32(b[2])) * 2654435761
}

// trigramBitmap returns a Bloom-style filter for a text normalised by Fold: each three-byte sequence in the text
// sets one bit. The bitmap is sized so that at most a quarter of its bits are set.
func trigramBitmap(folded []byte) []byte {
	size := bitmapSize(len(folded))
	out, set := fillBitmap(folded, size)
	if least := bitmapSize(set); least < size { // repetitive text needs a smaller bitmap
		out, _ = fillBitmap(folded, least)
	}
	return out
}

// bitmapSize returns the size in bits of the bitmap for the given number of distinct trigrams.
func bitmapSize(trigrams int) int {
	size := minBitmapBits
	for size < 4*trigrams {
		size *= 2
	}
	return size
}

// fillBitmap builds a bitmap of size bits, in which each three-byte sequence of the normalised text folded sets
// one bit. It returns the bitmap and the number of bits that are set.
func fillBitmap(folded []byte, size int) (out []byte, set int) {
	out = make([]byte, size/8)
	shift := 32 - bits.TrailingZeros(uint(size))
	for at := range max(len(folded)-gramSize+1, 0) {
		i := trigramHash(folded[at:]) >> shift
		if bit := byte(1) << (i % 8); out[i/8]&bit == 0 {
			out[i/8] |= bit
			set++
		}
	}
	return out, set
}

// bitmapMayMatch is a quick filter that reports whether a document may match the query. bitmap has one bit set for
// each three-byte sequence in the document's text. False means that some search term is certainly absent.
func (f *Found) bitmapMayMatch(bitmap []byte) bool {
	if len(bitmap) == 0 {
		return false
	}
	shift := 32 - bits.TrailingZeros(uint(8*len(bitmap)))
	for _, a := range f.queryTerms {
		if !slices.ContainsFunc(a.ngrams, func(form []uint32) bool {
			for _, g := range form {
				if i := g >> shift; bitmap[i/8]&(1<<(i%8)) == 0 {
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

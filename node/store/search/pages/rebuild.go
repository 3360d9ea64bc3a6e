package pages

import (
	"bytes"
	"errors"
	"fmt"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/store/search"
)

// keyVersion holds the search.IndexVersion of the bitmaps and of the segments that are not stale.
var keyVersion = []byte("version")

// beginRebuild prepares a file with another search.IndexVersion for rebuilding, and for a scan that adds missing texts.
// The stored texts stay, because only OCR could replace them. Until maintainSegments has rebuilt a segment, the segment
// finds what it found before.
func (s *Store) beginRebuild(tx *bbolt.Tx) error {
	meta, version := tx.Bucket(bucketMeta), []byte{search.IndexVersion}
	if bytes.Equal(meta.Get(keyVersion), version) {
		return nil
	}
	// Segments are built from the oldest documents, so only the newest bitmaps stay in use.
	marks := tx.Bucket(bucketBits)
	var keys [][]byte
	c := marks.Cursor()
	for k, _ := c.Last(); k != nil && len(keys) < maxSegmentDocs; k, _ = c.Prev() {
		keys = append(keys, bytes.Clone(k))
	}
	for _, key := range keys {
		text, err := s.dec.DecodeAll(tx.Bucket(bucketTexts).Get(key), nil)
		if err != nil {
			return fmt.Errorf("%w: %w", errDamaged, err)
		}
		if err := marks.Put(key, trigramBitmap(search.IndexText(text))); err != nil {
			return err
		}
	}
	err := tx.Bucket(bucketParts).ForEach(func(number, _ []byte) error { return tx.Bucket(bucketStale).Put(bytes.Clone(number), nil) })
	return errors.Join(err, meta.Delete(keyComplete), meta.Put(keyVersion, version))
}

package pages

import (
	"errors"
	"fmt"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/store/search"
)

func TestIndexWithoutVersionIsRebuilt(t *testing.T) {
	t.Parallel()
	const text = "Müller Dachrinnenreinigung KB-2026-4400 0004711 Haft- pflicht"
	path := filepath.Join(t.TempDir(), "pages.db")
	s := open(t, path)
	inSegment, withBitmap := []byte(keyOf(record(1))), []byte(keyOf(record(2)))
	if err := s.updateTexts(map[string]string{string(inSegment): text, string(withBitmap): text}, nil); err != nil {
		t.Fatal(err)
	}
	err := s.withDB(func(db *bbolt.DB) error { // index only the folded text, as earlier releases did
		return db.Update(func(tx *bbolt.Tx) error {
			folded, terms, number := search.Fold([]byte(text)), postingLists{}, []byte{0, 0, 0, 1}
			forEachTerm(folded, func(term []byte, _ bool) { terms.add(term, 0) })
			return errors.Join(tx.Bucket(bucketParts).SetSequence(1), tx.Bucket(bucketParts).Put(number, inSegment),
				terms.writeTo(tx.Bucket(bucketTerms), number), tx.Bucket(bucketBits).Delete(inSegment),
				tx.Bucket(bucketBits).Put(withBitmap, trigramBitmap(folded)), tx.Bucket(bucketMeta).Delete(keyVersion))
		})
	})
	if err := errors.Join(err, s.Close()); err != nil {
		t.Fatal(err)
	}
	s = open(t, path)
	if got := fmt.Sprint(find(t, s, "müller dachrinne"), find(t, s, "mueller")); got != "[2 1] [2]" {
		t.Errorf("before the segment is rebuilt: found %s", got)
	}
	arrange(t, s)
	for _, typed := range []string{"müller", "mueller", "reinigung", "KB20264400", "4711", "haftpflicht"} {
		if got := fmt.Sprint(find(t, s, typed)); got != "[2 1]" {
			t.Errorf("%s: found %s, want [2 1]", typed, got)
		}
	}
}

package cache_test

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"path/filepath"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
)

func TestRegionIsErasedWithItsDocument(t *testing.T) {
	t.Parallel()
	d, path := openIndexed(t)
	v, erased, other := d.Values(), record(1), record(2)
	digest := sha256.Sum256([]byte("file"))
	erased.ID, erased.SHA256 = doc.IDFromDigest(digest), fmt.Sprintf("%x", digest)
	put := func(r doc.Record, key, value string) {
		if err := v.PutRegion(r.SHA256, key, []byte(value)); err != nil {
			t.Fatal(err)
		}
	}
	put(erased, "keyOfLogo", "wordsOfLogo")
	put(erased, "keyOfStamp", "wordsOfStamp")
	put(other, "keyOfStamp", "wordsOfStamp") // read at the same time
	if got, _ := v.Region("keyOfLogo"); string(got) != "wordsOfLogo" {
		t.Fatalf("region is %q", got)
	}
	erased.Name, erased.Result, erased.State = "", nil, doc.StateErased
	if err := d.Index().Apply(1, erased); err != nil {
		t.Fatal(err)
	}
	put(erased, "keyOfLogo", "wordsOfLogo") // by a worker that began before the erasure
	if _, found := v.Region("keyOfLogo"); found {
		t.Error("a region of the erased document is found")
	}
	if _, found := v.Region("keyOfStamp"); !found {
		t.Error("the region of another document is gone")
	}
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
	if raw := readFile(t, path); bytes.Contains(raw, []byte("OfLogo")) || !bytes.Contains(raw, []byte("wordsOfStamp")) {
		t.Error("the file must hold the region of the other document, and neither key nor value of the erased one")
	}
}

func TestRegionsAreEvicted(t *testing.T) {
	t.Parallel()
	d, err := cache.Open(filepath.Join(t.TempDir(), "cache.db"), cache.Options{MaxBytes: 2000})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = d.Close() })
	for n := range 50 {
		if err := d.Values().PutRegion(record(n).SHA256, fmt.Sprint(n), []byte(rand.Text())); err != nil {
			t.Fatal(err)
		}
	}
	_, oldest := d.Values().Region("0")
	_, newest := d.Values().Region("49")
	if size := d.Values().Stats().Bytes; oldest || !newest || size > 2000 {
		t.Errorf("oldest found: %v, newest found: %v, %d bytes", oldest, newest, size)
	}
}

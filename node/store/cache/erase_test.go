package cache_test

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/index"
)

// A node that only receives the tombstone drops the cached values too, and a killed process leaves the wipe to the next.
func TestTombstoneRemovesValuesFromTheFile(t *testing.T) {
	t.Parallel()
	d, path := openIndexed(t)
	d.StopWiper(t.Context())
	var tombstones []index.Change
	for n := range 200 {
		r := record(n)
		r.State = doc.StateDone
		r.Result = &doc.Result{Type: "invoice", Fields: []doc.Field{{Name: "seller_name", Type: doc.Name, Value: fmt.Sprintf("supplier%dx", n%2)}}}
		if err := d.Index().Apply(uint64(n+1), r); err != nil {
			t.Fatal(err)
		}
		if err := d.Values().Put(cache.Readings, r.SHA256+"/words", []byte(r.Result.Fields[0].Value)); err != nil {
			t.Fatal(err)
		}
		if n%2 == 1 {
			r.Name, r.Result, r.State, r.Revision = "", nil, doc.StateErased, r.Revision+1
			tombstones = append(tombstones, index.Change{Seq: uint64(1000 + n), Record: r})
		}
	}
	if err := d.Index().ApplyAll(tombstones); err != nil {
		t.Fatal(err)
	}
	if n := d.Values().Stats().Entries; n != 100 {
		t.Errorf("%d cached values, want those of the 100 remaining documents", n)
	}
	killed := filepath.Join(t.TempDir(), "cache.db")
	writeFile(t, killed, readFile(t, path))
	writeFile(t, killed+".state", readFile(t, path+".state"))
	if !bytes.Contains(readFile(t, killed), []byte("supplier1x")) {
		t.Fatal("the erased values are gone before the wipe, so this test shows nothing")
	}
	restarted, err := index.Open(killed, cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if err := restarted.Close(); err != nil {
		t.Fatal(err)
	}
	if raw := readFile(t, killed); bytes.Contains(raw, []byte("supplier1x")) || !bytes.Contains(raw, []byte("supplier0x")) {
		t.Error("the file must hold the values of the remaining documents and no others")
	}
}

func TestValuesOfErasedDocumentsDoNotReturn(t *testing.T) {
	t.Parallel()
	d, path := openIndexed(t)
	r := record(1)
	r.SHA256, r.State = fmt.Sprintf("%x", sha256.Sum256([]byte("file"))), doc.StateErased
	r.ID = doc.IDFromDigest(sha256.Sum256([]byte("file")))
	key := r.SHA256 + "/1/0"
	if err := errors.Join(d.Index().Apply(1, r), d.Values().Put(cache.Renders, key, []byte("page"))); err != nil {
		t.Fatal(err)
	}
	if _, ok := d.Values().Get(cache.Renders, key); ok {
		t.Error("a page that was rendered during the erasure is cached")
	}
	err := d.Update(func(tx *bbolt.Tx) error { // as an earlier version left the file
		value := d.Compress([]byte("page"), make([]byte, 8))
		values, meta := tx.Bucket([]byte("values")), tx.Bucket([]byte(cache.MetaBucket))
		return errors.Join(values.Put([]byte("render/"+key), value), meta.Delete([]byte("version")))
	})
	if err := errors.Join(err, d.Close()); err != nil {
		t.Fatal(err)
	}
	if d, err = index.Open(path, cache.Options{}); err != nil {
		t.Fatal(err)
	}
	_, cached := d.Values().Get(cache.Renders, key)
	if err := d.Close(); cached || err != nil {
		t.Errorf("a page that an earlier version left is still cached (%v)", err)
	}
}

package index

import (
	"errors"
	"path/filepath"
	"slices"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
)

// walkHeads gives what Heads says of all documents whose ID begins with part.
func walkHeads(t *testing.T, x *Index, part string) []doc.Record {
	t.Helper()
	var all []doc.Record
	for last := doc.ID(""); ; {
		page, err := x.Heads(part, last, 7)
		if err != nil {
			t.Fatal(err)
		}
		if len(page) == 0 {
			return all
		}
		all, last = append(all, page...), page[len(page)-1].ID
	}
}

func sameHeads(t *testing.T, x *Index, n int) {
	t.Helper()
	heads := walkHeads(t, x, "")
	if len(heads) != n {
		t.Fatalf("%d heads of %d documents", len(heads), n)
	}
	parts := 0
	for _, letter := range "0123456789abcdefghjkmnpqrstvwxyz" {
		parts += len(walkHeads(t, x, string(letter)))
	}
	if parts != n {
		t.Errorf("%d heads by their first letter, want %d", parts, n)
	}
	for _, h := range heads {
		if r, ok := x.Get(h.ID); !ok || r.Revision != h.Revision || r.State != h.State {
			t.Errorf("head %s: revision %d, %s; the record: %d, %s", h.ID, h.Revision, h.State, r.Revision, r.State)
		}
	}
	if !slices.IsSortedFunc(heads, func(a, b doc.Record) int { return int(a.ID[0]) - int(b.ID[0]) }) {
		t.Error("heads are not in order")
	}
}

func TestHeads(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "cache.db")
	d, err := Open(path, cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	manyDone(t, d.Index(), 50)
	sameHeads(t, d.Index(), 50)
	err = d.Update(func(tx *bbolt.Tx) error { return errors.Join(tx.DeleteBucket(bucketHeads), markForeign(tx)) }) // as an earlier version left it
	if err == nil {
		err = d.Close()
	}
	if err == nil {
		d, err = Open(path, cache.Options{})
	}
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	sameHeads(t, d.Index(), 50)
}

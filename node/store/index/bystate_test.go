package index

import (
	"errors"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
)

// manyDone gives an index of documents that are done, but for the oldest one, which
// waits.
func manyDone(t *testing.T, x *Index, n int) {
	t.Helper()
	changes := []Change{{1, record(0)}}
	for i := 1; i < n; i++ {
		changes = append(changes, Change{uint64(i + 1), done(t, record(i), noon)})
	}
	if err := x.ApplyAll(changes); err != nil {
		t.Fatal(err)
	}
}

// looked gives how many rows a list looks at, and how many documents it finds.
func looked(t *testing.T, x *Index, q doc.Query) (rows, found int) {
	t.Helper()
	s := scan{filter: newFilter(q), limit: 50}
	if err := x.db.View(s.run); err != nil {
		t.Fatal(err)
	}
	if s.out.Matched != len(s.out.Documents) && len(s.out.Documents) < 50 {
		t.Errorf("%+v: %d match, %d are shown", q, s.out.Matched, len(s.out.Documents))
	}
	return s.looked, len(s.out.Documents)
}

func TestList_OfARareStateLooksAtNoOther(t *testing.T) {
	t.Parallel()
	x := openTest(t).Index()
	manyDone(t, x, 2000)
	for _, tc := range []struct {
		q           doc.Query
		rows, found int
	}{
		{doc.Query{State: doc.StateQueued}, 1, 1},
		{doc.Query{State: doc.StateFailed}, 0, 0},
		{doc.Query{State: doc.StateQueued, Channel: "http"}, 1, 1},
		{doc.Query{State: doc.StateDone}, 51, 50},
		{doc.Query{}, 51, 50},
	} {
		if rows, found := looked(t, x, tc.q); rows != tc.rows || found != tc.found {
			t.Errorf("%+v: looked at %d rows and found %d documents, want %d and %d", tc.q, rows, found, tc.rows, tc.found)
		}
	}
}

// A file that an earlier version made, or has written to since, lacks keys by state. They
// are made when it is opened, and what is cached stays.
func TestByState_IsMadeForFilesOfEarlierVersions(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "cache.db")
	earlier := map[string]func(*bbolt.Tx) error{
		"made by it": func(tx *bbolt.Tx) error { return tx.DeleteBucket(bucketByState) },
		"written by it": func(tx *bbolt.Tx) error {
			last := tx.Bucket(bucketByState)
			k, _ := last.Cursor().First()
			return last.Delete(k)
		},
	}
	d, err := Open(path, cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	manyDone(t, d.Index(), 100)
	if err := d.Values().Put(cache.Renders, "page", []byte("picture")); err != nil {
		t.Fatal(err)
	}
	for name, change := range earlier {
		err := d.Update(func(tx *bbolt.Tx) error {
			meta := tx.Bucket(bucketMeta)
			applied := getUint(meta, keyApplied) + 1
			if err := putUint(meta, keyApplied, applied); err != nil {
				return err
			}
			return errors.Join(change(tx), markForeign(tx))
		})
		if err != nil {
			t.Fatal(err)
		}
		if err := d.Close(); err != nil {
			t.Fatal(err)
		}
		if d, err = Open(path, cache.Options{}); err != nil {
			t.Fatal(err)
		}
		if rows, found := looked(t, d.Index(), doc.Query{State: doc.StateQueued}); rows != 1 || found != 1 {
			t.Errorf("%s: looked at %d rows and found %d documents, want 1 and 1", name, rows, found)
		}
		if _, ok := d.Values().Get(cache.Renders, "page"); !ok {
			t.Errorf("%s: the cached picture is gone", name)
		}
	}
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
}

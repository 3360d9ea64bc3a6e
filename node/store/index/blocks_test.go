package index

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
)

// vendors gives an index of documents of many vendors, taken in in the order given: a log
// that is read again may have any.
func vendors(t *testing.T, x *Index, order []int) {
	t.Helper()
	var changes []Change
	for seq, n := range order {
		f := doc.Field{Name: "company", Type: doc.Name, Value: fmt.Sprintf("Bäckerei %d & Söhne", n%500)}
		changes = append(changes, Change{uint64(seq + 1), done(t, record(n), noon, f)})
	}
	if err := x.ApplyAll(changes); err != nil {
		t.Fatal(err)
	}
}

func TestSearch_LooksAtFewOthers(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const n = 4000
	inOrder := make([]int, n)
	for i := range inOrder {
		inOrder[i] = i
	}
	for name, order := range map[string][]int{"in order": inOrder, "in any order": rand.New(rand.NewPCG(1, 1)).Perm(n)} {
		x := openTest(t).Index()
		vendors(t, x, order)
		for _, tc := range []struct {
			text        string
			most, found int
		}{
			{"äckerei 499", 10 * blockRows, 8}, // one in 500, inside words; the filters of two more blocks may match by chance
			{"nowhere", 0, 0},
			{"BÄCKEREI", n, 50},
			{string(docID(7)), 2 * blockRows, 1},
			{"äc", n, 50}, // too short to be noted
		} {
			rows, found := looked(t, x, doc.Query{Text: tc.text})
			if rows > tc.most || found != min(tc.found, 50) {
				t.Errorf("%s: %q: looked at %d rows and found %d documents, want at most %d and %d", name, tc.text, rows, found, tc.most, tc.found)
			}
		}
		if rows, found := looked(t, x, doc.Query{Type: "contract"}); rows > 2*blockRows || found != 0 {
			t.Errorf("%s: a type that there is not: looked at %d rows, found %d", name, rows, found)
		}
	}
}

// What a document says after it changed is found, in files of earlier versions, too.
func TestSearch_AfterChangesAndUpgrades(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	open := func() *DB {
		d, err := Open(filepath.Join(dir, "cache.db"), cache.Options{})
		if err != nil {
			t.Fatal(err)
		}
		return d
	}
	d := open()
	vendors(t, d.Index(), testenv.Rand(t, 1, 2).Perm(300))
	changed := done(t, record(5), noon, doc.Field{Name: "company", Type: doc.Name, Value: "Zweirad Quast"})
	changed.Revision++
	if err := d.Index().Apply(301, changed); err != nil {
		t.Fatal(err)
	}
	find := func(when string) {
		t.Helper()
		if _, found := looked(t, d.Index(), doc.Query{Text: "quast zwei"}); found != 1 {
			t.Errorf("%s: found %d documents, want 1", when, found)
		}
	}
	find("after a change")
	err := d.Update(func(tx *bbolt.Tx) error { return errors.Join(tx.DeleteBucket(bucketBlocks), markForeign(tx)) }) // as an earlier version left it
	if err != nil {
		t.Fatal(err)
	}
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
	d = open()
	defer d.Close()
	find("after an upgrade")
	if rows, found := looked(t, d.Index(), doc.Query{Text: "9999.99"}); rows > 0 || found > 0 {
		t.Errorf("an amount that no document has: looked at %d rows and found %d documents", rows, found)
	}
}

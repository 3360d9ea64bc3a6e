package index

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
)

// priced gives a document with facts of its own, some of which it may lack.
func priced(t *testing.T, n int, r *rand.Rand) doc.Record {
	t.Helper()
	some := func(s string) string {
		if r.IntN(9) == 0 {
			return ""
		}
		return s
	}
	return done(t, record(n), noon.Add(time.Hour),
		doc.Field{Name: "company", Type: doc.Name, Value: some([]string{"Ash", "ash ltd", "Birch", "Cedar"}[r.IntN(4)]), Confidence: float64(1+r.IntN(9)) / 10},
		doc.Field{Name: "total", Type: doc.Money, Value: some(fmt.Sprint(r.IntN(300)-50, ".00")), Confidence: 1},
		doc.Field{Name: "date", Type: doc.Date, Value: some(fmt.Sprintf("2026-%02d-01", 1+r.IntN(12))), Confidence: 1})
}

// inOrder gives the documents of a list, page after page.
func inOrder(t *testing.T, x *Index, q doc.Query) (ids []doc.ID) {
	t.Helper()
	for {
		list, err := x.List(q)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range list.Documents {
			ids = append(ids, d.ID)
		}
		if q.Cursor = list.Next; q.Cursor == "" {
			if len(ids) != list.Matched {
				t.Errorf("%+v: %d match, %d are listed", q, list.Matched, len(ids))
			}
			return ids
		}
	}
}

// Sorted lists read what they show, and are as if all documents were sorted: also after
// documents changed, and in a file that an earlier version made or wrote to.
func TestSortedListsReadWhatTheyShow(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	path := filepath.Join(t.TempDir(), "cache.db")
	d, err := Open(path, cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = d.Close() }()
	r := rand.New(rand.NewPCG(1, 2))
	const documents = 700
	var changes []Change
	add := func(rec doc.Record) { changes = append(changes, Change{uint64(len(changes) + 1), rec}) }
	for n := range documents {
		add(record(n))
		if n%50 > 0 { // the others wait
			add(priced(t, n, r))
		}
		if n%7 == 1 { // corrected
			again := priced(t, n, r)
			again.Revision++
			add(again)
		}
	}
	if err := d.Index().ApplyAll(changes); err != nil {
		t.Fatal(err)
	}
	check := func(when string) {
		t.Helper()
		for _, order := range []doc.Order{doc.Oldest, doc.ByAmount, doc.ByVendor, doc.ByIssued, doc.LeastSure} {
			for _, state := range []doc.State{"", doc.StateDone, doc.StateQueued} {
				q := doc.Query{Order: order, State: state, Limit: 60}
				got := inOrder(t, d.Index(), q)
				q.Since = noon.Add(-time.Hour) // has all sorted that match
				if want := inOrder(t, d.Index(), q); !slices.Equal(got, want) {
					t.Errorf("%s: %s of %q is not in order", when, order, state)
				}
			}
			err := d.View(func(tx *bbolt.Tx) error {
				_, looked, err := newFilter(doc.Query{}).pageFromSortIndex(tx, order, nil, 50)
				if looked != 51 {
					t.Errorf("%s: a page by %s looks at %d rows, want the 50 that it shows and the first of the next page", when, order, looked)
				}
				return err
			})
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	check("new")
	for when, change := range map[string]func(*bbolt.Tx) error{
		"made by an earlier version": func(tx *bbolt.Tx) error { return tx.DeleteBucket(bucketSortKeys) },
		"written by an earlier version": func(tx *bbolt.Tx) error {
			places, meta := tx.Bucket(bucketSortKeys), tx.Bucket(bucketMeta)
			k, _ := places.Cursor().First()
			return errors.Join(places.Delete(k), putUint(meta, keyApplied, getUint(meta, keyApplied)+1))
		},
	} {
		if err := errors.Join(d.Update(change), d.Update(markForeign)); err != nil {
			t.Fatal(err)
		}
		if err := d.Close(); err != nil {
			t.Fatal(err)
		}
		if d, err = Open(path, cache.Options{}); err != nil {
			t.Fatal(err)
		}
		check(when)
	}
}

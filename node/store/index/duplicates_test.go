package index

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
)

// bill is an invoice that was read.
func bill(n int, number, day, sum string) doc.Record {
	r := doc.First(doc.Arrival{ID: doc.ID(fmt.Sprintf("%026d", n)), Name: "a.pdf", ReceivedAt: time.Unix(int64(n), 0).UTC()})
	r.State, r.Result = doc.StateDone, &doc.Result{Type: "invoice", Pages: 1}
	for _, f := range [][2]string{{"seller_name", "Anker KG"}, {"invoice_number", number}, {"invoice_date", day}, {"gross_total", sum}} {
		r.Result.Fields = append(r.Result.Fields, doc.Field{Name: f[0], Value: f[1]})
	}
	return r
}

func alike(t *testing.T, x *Index, number, day, sum string) []doc.ID {
	t.Helper()
	found, err := x.FindDuplicates(doc.TypeBooked, doc.Facts{Number: number, Issued: day, Gross: sum})
	if err != nil {
		t.Fatal(err)
	}
	out := []doc.ID{}
	for _, s := range found {
		out = append(out, s.ID)
	}
	slices.Sort(out)
	return out
}

// TestAlike finds an invoice by its number, and by its day and sum, also after it changed and after a program that
// knows nothing of the history wrote to the file.
func TestAlike(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "cache.db")
	open := func() *DB {
		db, err := Open(path, cache.Options{MaxBytes: 1 << 20})
		if err != nil {
			t.Fatal(err)
		}
		return db
	}
	db := open()
	for i, r := range []doc.Record{bill(1, "RE-001", "2026-03-11", "5.00"), bill(2, "77", "2026-03-11", "5.00"), bill(3, "78", "2026-03-12", "5.00")} {
		if err := db.Index().Apply(uint64(i+1), r); err != nil {
			t.Fatal(err)
		}
	}
	id := func(n ...int) []doc.ID {
		out := []doc.ID{}
		for _, n := range n {
			out = append(out, bill(n, "", "", "").ID)
		}
		return out
	}
	check := func(when string, number, day, sum string, want []doc.ID) {
		t.Helper()
		if got := alike(t, db.Index(), number, day, sum); !slices.Equal(got, want) {
			t.Errorf("%s: %s of %s, %s: %v, want %v", when, number, day, sum, got, want)
		}
	}
	check("by number, as a scan has it", "re OO1", "", "", id(1))
	check("by day and sum", "", "2026-03-11", "5.00", id(1, 2))
	changed := bill(2, "79", "2026-03-12", "5.00")
	changed.Revision = 2
	if err := db.Index().Apply(4, changed); err != nil {
		t.Fatal(err)
	}
	check("changed", "77", "2026-03-11", "5.00", id(1))
	check("changed", "79", "", "", id(2))
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	db = open()
	if err := db.Update(func(tx *bbolt.Tx) error { return errors.Join(tx.DeleteBucket(bucketDuplicates), markForeign(tx)) }); err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	db = open()
	defer func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	}()
	check("made anew", "78", "2026-03-11", "5.00", id(1, 3))
	check("with other padding", "RE-1", "", "", id(1))

	// An earlier release has rebuilt the index with its own keys, and has applied nothing since.
	err := db.Update(func(tx *bbolt.Tx) error {
		r := bill(1, "RE-001", "2026-03-11", "5.00")
		unpadded := recordDuplicateKeys(r)[1]
		return errors.Join(tx.Bucket(bucketDuplicates).Delete(unpadded), putUint(tx.Bucket(bucketMeta), []byte("history"), 4))
	})
	check("with the keys of an earlier release", "RE-1", "", "", id())
	if err := errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}
	db = open()
	check("after the upgrade", "RE-1", "", "", id(1))
}

func TestFindDuplicates_ReturnsEveryInvoiceWithTheNumber(t *testing.T) {
	t.Parallel()
	db, err := Open(filepath.Join(t.TempDir(), "cache.db"), cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	const suppliers = 600
	for n := 1; n <= suppliers; n++ {
		if err := db.Index().Apply(uint64(n), bill(n, "2026-001", "2026-01-05", fmt.Sprintf("%d.00", n))); err != nil {
			t.Fatal(err)
		}
	}
	if got := alike(t, db.Index(), "2026-001", "2026-02-01", "1.00"); len(got) != suppliers {
		t.Errorf("found %d of the %d invoices with the number", len(got), suppliers)
	}
}

// withoutFacts gives a row as the first versions wrote it.
func withoutFacts(t *testing.T, line []byte) []byte {
	t.Helper()
	r, err := decodeRow(line)
	if err != nil {
		t.Fatal(err)
	}
	var s doc.Summary
	if err := json.Unmarshal(r.summary, &s); err != nil {
		t.Fatal(err)
	}
	s.Facts = nil
	shown, err := json.Marshal(s)
	if err != nil {
		t.Fatal(err)
	}
	out := append(make([]byte, sumSize), r.state)
	for _, part := range [][]byte{r.kind, r.channel, shown} {
		out = append(binary.AppendUvarint(out, uint64(len(part))), part...)
	}
	out = append(out, r.text...)
	binary.BigEndian.PutUint32(out, crc32.Checksum(out[sumSize:], castagnoli))
	return out
}

// TestAlikeOfTheFirstVersions: an invoice that was stored before facts stood in rows is found all the same, whether it has pages
// or is a file with data alone, and lists show what it says.
func TestAlikeOfTheFirstVersions(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "cache.db")
	db, err := Open(path, cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	printed, data := bill(1, "RE-001", "2026-03-11", "5.00"), bill(2, "RE-002", "2026-03-12", "6.00")
	data.Result.Pages = 0
	for i, r := range []doc.Record{printed, data} {
		if err := db.Index().Apply(uint64(i+1), r); err != nil {
			t.Fatal(err)
		}
	}
	if err := db.Update(func(tx *bbolt.Tx) error {
		rows, old := tx.Bucket(bucketRows), map[string][]byte{}
		c := rows.Cursor()
		for k, v := c.First(); k != nil; k, v = c.Next() {
			old[string(k)] = withoutFacts(t, v)
		}
		for k, v := range old {
			if err := rows.Put([]byte(k), v); err != nil {
				return err
			}
		}
		return errors.Join(tx.DeleteBucket(bucketDuplicates), markForeign(tx))
	}); err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	if db, err = Open(path, cache.Options{}); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	for _, r := range []doc.Record{printed, data} {
		if got := alike(t, db.Index(), r.Result.Facts().Number, "", ""); !slices.Equal(got, []doc.ID{r.ID}) {
			t.Errorf("%s is found as %v", r.Result.Facts().Number, got)
		}
	}
	list, err := db.Index().List(doc.Query{})
	if err != nil || len(list.Documents) != 2 || list.Documents[0].Facts == nil || list.Documents[0].Facts.Number != "RE-002" {
		t.Errorf("the list: %+v, %v", list.Documents, err)
	}
}

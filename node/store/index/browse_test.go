package index

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/store/cache"
)

// listedInvoice returns document n as a finished invoice. values holds its supplier, number, due date, total,
// currency and type code, separated by commas.
func listedInvoice(t testing.TB, n int, values string) doc.Record {
	t.Helper()
	var fields []doc.Field
	for i, value := range strings.Split(values, ",") {
		fields = append(fields, doc.Field{Name: []string{"seller_name", "invoice_number", "due_date", "gross_total", "currency", "type_code"}[i], Value: value})
	}
	r := done(t, record(n), noon, fields...)
	r.Result.Type = doc.TypeBooked
	return r
}

// applyRecords adds records to an empty index.
func applyRecords(t testing.TB, x *Index, records []doc.Record) {
	t.Helper()
	changes := make([]Change, len(records))
	for i, r := range records {
		changes[i] = Change{uint64(i + 1), r}
	}
	for batch := range slices.Chunk(changes, 500) {
		if err := x.ApplyAll(batch); err != nil {
			t.Fatal(err)
		}
	}
}

// mixedDocuments returns invoices 0 to 3, a duplicate, a rejected invoice, a failed file, an email and a tombstone.
func mixedDocuments(t *testing.T) []doc.Record {
	all := []doc.Record{
		listedInvoice(t, 0, "Birch,R-10,2026-12-05,100.00,EUR"), listedInvoice(t, 1, "ash,R-9,2026-12-01,20.50,EUR"),
		listedInvoice(t, 2, "Cedar,G-1,,30.00,EUR,381"), listedInvoice(t, 3, "Dune,,2026-12-03,7.00,USD"),
		listedInvoice(t, 4, "Birch,R-10,,100.00,EUR"), listedInvoice(t, 5, "Elm,X,,999.00,EUR"), record(6), record(7), record(8),
	}
	all[4].State, all[4].Reason = doc.StateFailed, doc.Rejection{Code: doc.RejectedDuplicate}.Reason("it was delivered before")
	all[5].State, all[5].Reason = doc.StateFailed, &doc.Error{Detail: doc.DetailRejected, Message: "it is not meant for us"}
	all[6].State, all[7].State, all[7].Children, all[8].State = doc.StateFailed, doc.StateDone, []doc.ID{docID(0)}, doc.StateErased
	return all
}

// describePage returns the numbers of the documents on a page, and its totals.
func describePage(page listing.Page) string {
	var numbers []int64
	for _, e := range page.Entries {
		numbers = append(numbers, e.Size)
	}
	return fmt.Sprint(numbers, page.Totals)
}

func checkMixedLists(t *testing.T, x *Index) {
	t.Helper()
	const all = "[{EUR 90.50 3} {USD 7.00 1}]"
	finished := func(order doc.Order, reversed bool) listing.Query {
		return listing.Query{Status: "done", Sort: listing.Sort{Order: order, Reversed: reversed}}
	}
	for _, c := range []struct {
		query listing.Query
		want  string
	}{
		{listing.Query{}, "[6 5 4 3 2 1 0] " + all},
		{listing.Query{Offset: 2, Limit: 2}, "[4 3] " + all},
		{listing.Query{Status: listing.Duplicate}, "[4] []"},
		{listing.Query{Status: listing.Rejected}, "[5] []"},
		{listing.Query{Status: "failed"}, "[6] []"},
		{listing.Query{Status: listing.Container}, "[7] []"},
		{listing.Query{Status: "erased"}, "[8] []"},
		{listing.Query{Filter: doc.Query{Text: `"scan 7"`}}, "[7] []"},
		{listing.Query{Filter: doc.Query{ByFacts: doc.ByFacts{Vendor: "birch"}}}, "[4 0] [{EUR 100.00 1}]"},
		{listing.Query{IDs: []doc.ID{docID(1), docID(99), docID(3)}}, "[1 3] [{EUR 20.50 1} {USD 7.00 1}]"},
		{listing.Query{IDs: []doc.ID{}}, "[] []"},
		{finished(doc.Newest, true), "[0 1 2 3] " + all},
		{finished(doc.ByVendor, false), "[1 0 2 3] " + all},
		{finished(doc.ByAmount, false), "[0 1 3 2] " + all},
		{finished(listing.ByNumber, false), "[2 1 0 3] " + all},
		{finished(listing.ByNumber, true), "[0 1 2 3] " + all},
		{finished(listing.ByDue, false), "[1 3 0 2] " + all},
		{finished(listing.ByDue, true), "[0 3 1 2] " + all},
	} {
		page, err := x.WithScope(accessscope.Scope{}).Browse(c.query)
		if got := describePage(page); err != nil || got != c.want {
			t.Errorf("%+v: got %s, %v; want %s", c.query, got, err, c.want)
		}
	}
	err := x.db.View(func(tx *bbolt.Tx) error {
		b := browser{tx: tx, filter: newFilter(doc.Query{})}
		if n, known := b.countFromCounters(); n != 7 || !known {
			t.Errorf("the counters yield %d documents, %v; want 7", n, known)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestBrowse(t *testing.T) {
	t.Parallel()
	x := openTest(t).Index()
	applyRecords(t, x, mixedDocuments(t))
	checkMixedLists(t, x)
	page, err := x.WithScope(accessscope.Scope{Types: []string{"contract"}}).Browse(listing.Query{})
	if got := describePage(page); err != nil || got != "[] []" {
		t.Errorf("a scope without invoices yields %s, %v", got, err)
	}
	page, err = x.WithScope(accessscope.Scope{}).Browse(listing.Query{Filter: doc.Query{Text: "ced"}})
	if err != nil || len(page.Entries) != 1 || page.Entries[0].Found == nil || *page.Entries[0].Found != (doc.Excerpt{Text: "Cedar"}) {
		t.Errorf("a search in values yields %+v, %v; want the matching value", page.Entries, err)
	}
}

// downgradeRows makes the file look like one that an earlier version wrote.
func downgradeRows(tx *bbolt.Tx, records []doc.Record) error {
	rows := tx.Bucket(bucketRows)
	for _, rec := range records {
		r, err := decodeRow(rows.Get(rowKey(rec)))
		if err != nil {
			return err
		}
		if r.summary, err = json.Marshal(summarize(rec)); err != nil {
			return err
		}
		if err := rows.Put(rowKey(rec), r.encode()); err != nil {
			return err
		}
	}
	_, err := tx.CreateBucket([]byte("places"))
	return errors.Join(err, tx.DeleteBucket(bucketSortKeys), tx.Bucket(bucketCounts).Delete(keyContainers), markForeign(tx))
}

func TestBrowseAfterUpgrade(t *testing.T) {
	t.Parallel()
	path, records := filepath.Join(t.TempDir(), "cache.db"), mixedDocuments(t)
	d, err := Open(path, cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	applyRecords(t, d.Index(), records)
	if err := errors.Join(d.Update(func(tx *bbolt.Tx) error { return downgradeRows(tx, records) }), d.Close()); err != nil {
		t.Fatal(err)
	}
	if d, err = Open(path, cache.Options{}); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = d.Close() }()
	checkMixedLists(t, d.Index())
}

// randomInvoice returns document n with random values, any of which may be missing.
func randomInvoice(t testing.TB, n int, random *rand.Rand) doc.Record {
	values := []string{
		fmt.Sprint("Supplier ", random.IntN(40)), fmt.Sprint("R-", random.IntN(5000)), fmt.Sprintf("2026-%02d-01", 1+random.IntN(12)),
		fmt.Sprint(random.IntN(900), ".00"), "EUR", []string{"380", "380", "381"}[random.IntN(3)],
	}
	if missing := random.IntN(20); missing < len(values) {
		values[missing] = ""
	}
	return listedInvoice(t, n, strings.Join(values, ","))
}

// A list that is too long to add up is read from the sort indexes, in the same order as if it were sorted in memory.
func TestBrowseBeyondTheLimit(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	x, random := openTest(t).Index(), testenv.Rand(t, 1, 2)
	const documents = listing.MaxTotalled + 5
	records, ids := make([]doc.Record, documents), make([]doc.ID, documents)
	for n := range records {
		records[n], ids[n] = randomInvoice(t, n, random), docID(n)
	}
	applyRecords(t, x, records)
	checkWalks(t, x, records)
	browse := func(q listing.Query) listing.Page {
		t.Helper()
		page, err := x.WithScope(accessscope.Scope{}).Browse(q)
		if err != nil {
			t.Fatal(err)
		}
		return page
	}
	for _, text := range []string{"newest", "oldest", "-vendor", "amount", "-number", "due", "-due"} {
		sort, err := listing.ParseSort(text)
		if err != nil {
			t.Fatal(err)
		}
		q := listing.Query{Sort: sort, Offset: documents - 800, Limit: 500} // spans the first documents that lack the value
		counted := browse(q)
		q.Filter.Type = doc.TypeBooked
		filtered := browse(q)
		q.IDs = ids
		if want := describePage(browse(q)); describePage(counted) != want || describePage(filtered) != want {
			t.Errorf("order %s differs between the index and memory", text)
		}
		if counted.Matched != documents || counted.More || !counted.PageTotals || !counted.HasNext || counted.Totals[0].Documents > 500 {
			t.Errorf("order %s: counted %d, more %v, totals %v of the page %v", text, counted.Matched, counted.More, counted.Totals, counted.PageTotals)
		}
		if filtered.Matched != listing.MaxTotalled || !filtered.More || !filtered.PageTotals {
			t.Errorf("order %s with a filter: counted %d, more %v, totals of the page %v", text, filtered.Matched, filtered.More, filtered.PageTotals)
		}
	}
}

// checkWalks checks that walks over several batches visit each selected record once.
func checkWalks(t *testing.T, x *Index, records []doc.Record) {
	t.Helper()
	for _, s := range []listing.Selection{{Since: records[10].ReceivedAt}, {State: doc.StateDone}, {DueFrom: "2026-03-01"}, {State: doc.StateReview}} {
		visits := map[doc.ID]int{}
		if err := x.WithScope(accessscope.Scope{}).Walk(s, func(e listing.Entry) bool { visits[e.ID]++; return true }); err != nil {
			t.Fatal(err)
		}
		for _, r := range records {
			selected := !r.ReceivedAt.Before(s.Since) && (s.State == "" || s.State == r.State) && r.Result.Facts().Due >= s.DueFrom
			if n := visits[r.ID]; n > 1 || selected != (n == 1) {
				t.Fatalf("%+v visits %s %d times; selected: %v", s, r.Name, n, selected)
			}
		}
	}
}

func BenchmarkBrowse(b *testing.B) {
	x, random := openTest(b).Index(), rand.New(rand.NewPCG(1, 2))
	records := make([]doc.Record, many)
	for n := range records {
		records[n] = randomInvoice(b, n, random)
	}
	applyRecords(b, x, records)
	b.Run("walk", func(b *testing.B) {
		for b.Loop() {
			if err := x.WithScope(accessscope.Scope{}).Walk(listing.Selection{}, func(listing.Entry) bool { return true }); err != nil {
				b.Fatal(err)
			}
		}
	})
	byDue, invoices := listing.Sort{Order: listing.ByDue, Reversed: true}, doc.Query{Type: doc.TypeBooked}
	recent := doc.Query{Since: records[many-listing.MaxTotalled].ReceivedAt}
	for name, q := range map[string]listing.Query{
		"all": {}, "all sorted": {Sort: byDue}, "filtered": {Filter: invoices}, "filtered sorted": {Filter: invoices, Sort: byDue},
		"most totalled": {Filter: recent}, "most totalled sorted": {Filter: recent, Sort: byDue},
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if _, err := x.WithScope(accessscope.Scope{}).Browse(q); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

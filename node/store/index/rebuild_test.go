package index

import (
	"bytes"
	"cmp"
	"errors"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
)

// markForeign leaves a key in the file, as every version without keyVersion does when it opens the file.
func markForeign(tx *bbolt.Tx) error {
	return tx.Bucket(bucketMeta).Put([]byte("erased_values"), []byte{1})
}

// rebuildBatches runs n transactions of a rebuild that has begun.
func rebuildBatches(d *DB, n int) (err error) {
	for range n {
		err = errors.Join(err, d.Update(func(tx *bbolt.Tx) error {
			_, err := d.rebuildBatch(tx)
			return err
		}))
	}
	return err
}

// reopen closes d, unless it is nil, and opens the file at path.
func reopen(t *testing.T, d *DB, path string, digesters ...Digester) *DB {
	t.Helper()
	if d != nil {
		if err := d.Close(); err != nil {
			t.Fatal(err)
		}
	}
	d, err := Open(path, cache.Options{}, digesters...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = d.Close() })
	return d
}

// dump returns the values of all buckets but the Bloom filters, whose bounds depend on the order of arrival.
func dump(t *testing.T, d *DB) map[string]string {
	t.Helper()
	all := map[string]string{}
	err := d.View(func(tx *bbolt.Tx) error {
		return tx.ForEach(func(name []byte, b *bbolt.Bucket) error {
			all[string(name)] = ""
			return b.ForEach(func(k, v []byte) error {
				if !bytes.Equal(name, bucketBlocks) {
					all[string(name)+"/"+string(k)] = string(v)
				}
				return nil
			})
		})
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestRebuild_LosesNothingAndContinuesAfterAKill(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "cache.db")
	firstName := Digester{Name: "first", Digest: func(r doc.Record, previous []byte) []byte { return []byte(cmp.Or(string(previous), r.Name)) }}
	d := reopen(t, nil, path, firstName)
	const rest = 100
	manyDone(t, d.Index(), rebuildBatchRows+rest)
	amended, _ := d.Index().Get(docID(5))
	amended.Revision, amended.Name, amended.Children = amended.Revision+1, "in no log", []doc.ID{docID(6)}
	request := doc.EgressLogRecord{Member: "attic", Number: 1, At: noon, Sent: &doc.SentRequest{}}
	err := errors.Join(d.Index().Amend(amended), d.Index().SetSwept("2026-01-01"), d.Values().Put(cache.Renders, "page", []byte("image")),
		d.Index().ApplyRequestLog([]doc.EgressLogRecord{request}, doc.LLMSettings{}),
		d.Update(func(tx *bbolt.Tx) error {
			_, err := tx.CreateBucket([]byte("notes intake"))
			return err
		}))
	if err != nil {
		t.Fatal(err)
	}
	want := dump(t, d)
	for _, c := range []struct {
		when    string
		change  func() error
		decoded uint64
	}{
		{"after a restart", func() error { return nil }, 0},
		{"after a kill", func() error { return errors.Join(d.Update(beginRebuild), rebuildBatches(d, 1)) }, rest},
		{"after a kill and a rollback", func() error {
			return errors.Join(d.Update(beginRebuild), rebuildBatches(d, 1), d.Update(markForeign), d.Update(func(tx *bbolt.Tx) error {
				_, err := tx.CreateBucket([]byte("places"))
				return err
			}))
		}, rebuildBatchRows + rest},
	} {
		if err := c.change(); err != nil {
			t.Fatal(err)
		}
		if o, err := d.Index().Overview(noon); err != nil || o.Total != rebuildBatchRows+rest {
			t.Errorf("%s: another version would count %d documents: %v", c.when, o.Total, err)
		}
		d = reopen(t, d, path)
		if got := d.RecordsDecoded(); got != c.decoded {
			t.Errorf("%s: decoded %d records, want %d", c.when, got, c.decoded)
		}
		got := dump(t, d)
		for key, value := range want {
			if have, ok := got[key]; !ok || have != value {
				t.Fatalf("%s: %q is %q, want %q", c.when, key, have, value)
			}
		}
		if _, found := looked(t, d.Index(), doc.Query{Text: amended.Name}); len(got) != len(want) || found != 1 {
			t.Errorf("%s: %d keys instead of %d, and a search finds %d documents", c.when, len(got), len(want), found)
		}
	}
}

func TestRebuild_DeletesCachedValuesOfErasedDocuments(t *testing.T) {
	t.Parallel()
	path, erased := filepath.Join(t.TempDir(), "cache.db"), record(1)
	d, key := reopen(t, nil, path), "0123/page"
	erased.State = doc.StateErased
	applyRecords(t, d.Index(), []doc.Record{erased})
	erased.SHA256 = "0123" // no digest of an ID, so that the cache accepts the value
	if err := errors.Join(d.Index().Amend(erased), d.Values().Put(cache.Renders, key, []byte("image")), d.Update(markForeign)); err != nil {
		t.Fatal(err)
	}
	if _, ok := d.Values().Get(cache.Renders, key); !ok {
		t.Fatal("the value was not cached")
	}
	if _, ok := reopen(t, d, path).Values().Get(cache.Renders, key); ok {
		t.Error("the value is still cached")
	}
}

// Release 0.10.0 indexed a delivery note without its number and date.
func TestUpgrade_AddsFactsOfOtherTypes(t *testing.T) {
	t.Parallel()
	note := done(t, record(1), noon, doc.Field{Name: "delivery_note_number", Value: "70412"}, doc.Field{Name: "delivery_date", Value: "2026-04-14"})
	note.Result.Type = "delivery_note"
	path := filepath.Join(t.TempDir(), "cache.db")
	d, err := Open(path, cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	applyRecords(t, d.Index(), []doc.Record{note})
	err = d.Update(func(tx *bbolt.Tx) error {
		rows, meta := tx.Bucket(bucketRows), tx.Bucket(bucketMeta)
		r, err := decodeRow(rows.Get(rowKey(note)))
		r.summary = bytes.Replace(r.summary, []byte(`{"number":"70412","issued_on":"2026-04-14"}`), []byte(`{}`), 1)
		if f, _ := decodeFacts(r.summary); f != (doc.Facts{}) {
			t.Errorf("the downgraded row has the facts %+v", f)
		}
		err = errors.Join(err, (&indexTx{history: tx.Bucket(bucketDuplicates)}).updateDuplicateKeys(recordDuplicateKeys(note), nil),
			putUint(meta, []byte("duplicates"), 1)) // 0.14.0 indexed only invoices
		return errors.Join(err, rows.Put(rowKey(note), r.encode()), putUint(meta, []byte("sortkeys"), 1))
	})
	if err := errors.Join(err, d.Close()); err != nil {
		t.Fatal(err)
	}
	if d, err = Open(path, cache.Options{}); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = d.Close() }()
	list, err := d.Index().List(doc.Query{ByFacts: doc.ByFacts{IssuedFrom: "2026-01-01"}})
	if err != nil || len(list.Documents) != 1 || list.Documents[0].Facts.Number != "70412" {
		t.Errorf("the filter by date yields %+v, %v; want the delivery note", list.Documents, err)
	}
	if found, err := d.Index().FindDuplicates(doc.TypeBooked, note.Result.Facts()); err != nil || len(found) > 0 {
		t.Errorf("an invoice with the same number has the duplicates %+v, %v", found, err)
	}
	if found, err := d.Index().FindDuplicates(note.Result.Type, note.Result.Facts()); err != nil || len(found) != 1 {
		t.Errorf("a copy of the delivery note has the duplicates %+v, %v; want the delivery note", found, err)
	}
}

// Release 0.14.0 indexed an amount in the currency with which it was read.
func TestUpgrade_AppliesACorrectedCurrency(t *testing.T) {
	t.Parallel()
	invoice := done(t, record(1), noon, doc.Field{Name: "currency", Type: doc.Currency, Value: "CAD", Source: doc.FromPerson},
		doc.Field{Name: "gross_total", Type: doc.Money, Value: "108.00", Currency: "USD", Raw: "$108.00"})
	invoice.Result.Type = doc.TypeBooked
	path := filepath.Join(t.TempDir(), "cache.db")
	d, err := Open(path, cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	applyRecords(t, d.Index(), []doc.Record{invoice})
	err = d.Update(func(tx *bbolt.Tx) error {
		rows, meta := tx.Bucket(bucketRows), tx.Bucket(bucketMeta)
		r, err := decodeRow(rows.Get(rowKey(invoice)))
		if !bytes.Contains(r.summary, []byte("108.00 CAD")) {
			t.Errorf("a new row is %s", r.summary)
		}
		r.summary = bytes.Replace(r.summary, []byte("108.00 CAD"), []byte("108.00 USD"), 1)
		return errors.Join(err, rows.Put(rowKey(invoice), r.encode()), putUint(meta, []byte("sortkeys-2"), 1))
	})
	if err := errors.Join(err, d.Close()); err != nil {
		t.Fatal(err)
	}
	if d, err = Open(path, cache.Options{}); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = d.Close() }()
	if list, err := d.Index().List(doc.Query{}); err != nil || len(list.Documents) != 1 || list.Documents[0].Headline != "108.00 CAD" {
		t.Errorf("the list is %+v, %v", list.Documents, err)
	}
}

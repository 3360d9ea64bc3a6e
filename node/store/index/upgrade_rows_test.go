package index

import (
	"bytes"
	"errors"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
)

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
		return errors.Join(err, rows.Put(rowKey(note), r.encode()), meta.Delete(keySortKeys), putUint(meta, []byte("sortkeys"), 1))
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
		return errors.Join(err, rows.Put(rowKey(invoice), r.encode()), meta.Delete(keySortKeys), putUint(meta, []byte("sortkeys-2"), 1))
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

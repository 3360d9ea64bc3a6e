package batches

import (
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
)

func TestBatchesAfterARestoreNeedAConfirmation(t *testing.T) {
	t.Parallel()
	backupAt := time.Date(2026, 12, 1, 2, 0, 0, 0, time.UTC)
	f := newFixture(t, invoice("a", "10.00"))
	f.create(newCSV)
	add := func(id doc.ID, received time.Duration) {
		r := invoice(id, "20.00")
		r.ReceivedAt = backupAt.Add(received)
		f.docs.put(r)
	}
	confirm := func(what string, req accounting.BatchRequest) {
		t.Helper()
		p, err := f.Preview(t.Context(), doc.Query{}, req)
		if err != nil || !p.RestoredFrom.Equal(backupAt) {
			t.Errorf("%s: the preview has %v: %v", what, p.RestoredFrom, err)
		}
		if _, err := f.otherNode().Create(t.Context(), doc.Query{}, req, "key:cron"); doc.DetailOf(err) != accounting.DetailAfterRestore {
			t.Fatalf("%s: got %v, want a refusal", what, err)
		}
		req.AfterRestore = true
		f.create(req)
	}
	if err := f.NoteRestore(t.Context(), backupAt); err != nil {
		t.Fatal(err)
	}
	add("b", time.Hour)
	confirm("the first batch, with a document that was sent again", newCSV)
	add("c", 2*time.Hour)
	if b := f.create(newCSV); b.Number != 3 || b.Documents != 1 {
		t.Errorf("the next batch is %+v", b.Batch)
	}
	add("d", -time.Hour)
	confirm("a document from the backup that finishes later", newCSV)
	confirm("another destination", accounting.BatchRequest{Format: doc.ExportXLSX})
}

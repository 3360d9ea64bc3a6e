package batches

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/accounting"
)

// ticket returns a done document of a user-defined type without amounts.
func ticket(id doc.ID, unit string) doc.Record {
	result := &doc.Result{Type: "ticket", Fields: []doc.Field{{Name: "load", Value: "12", Unit: unit}}}
	return doc.Record{Arrival: doc.Arrival{ID: id}, Revision: 2, State: doc.StateDone, Result: result}
}

func TestBatchesOfAnotherType(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "1.00"), ticket("b", "t"), ticket("c", "t"), inState(ticket("d", "t"), doc.StateReview))
	tickets := doc.Query{Type: "ticket"}
	b, err := f.Create(t.Context(), tickets, newCSV, "user:anna")
	if err != nil || summarise(b.Invoices, b.Omitted, nil) != "b c d:waiting" || b.Type != "ticket" || b.FileName != "ticket-0001.csv" ||
		b.Totals[0] != (accounting.Total{Documents: 2}) {
		t.Fatalf("the batch is %+v: %v", b, err)
	}
	f.docs.put(ticket("b", "kg"), inState(ticket("c", "t"), doc.StateErased), ticket("d", "t"))
	p, err := f.otherNode().Preview(t.Context(), tickets, newCSV)
	if got := summarise(p.Invoices, p.Omitted, p.Changes); err != nil || got != "d b!changed c!erased" {
		t.Errorf("the next batch is %q: %v", got, err)
	}
	if file, err := f.file(t.Context(), 1); err != nil || !strings.Contains(file, "\nb,") || strings.Contains(file, "\nc,") {
		t.Errorf("after an erasure, the file is %q: %v", file, err)
	}
	f.expectPreview("a") // a batch of invoices reports no change of a ticket
	if b := f.create(newCSV); b.Type != "" || b.FileName != "invoices-0002.csv" {
		t.Errorf("the batch of invoices is %+v", b)
	}
	_, err = f.Preview(t.Context(), tickets, accounting.BatchRequest{Format: accounting.FormatDatev})
	if doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), "only invoices") {
		t.Errorf("a DATEV batch of tickets: %v", err)
	}
}

func TestScopeMustCoverTheTypeOfABatch(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "1.00"), ticket("b", "t"))
	f.create(newCSV)
	ctx := accessscope.NewContext(t.Context(), accessscope.Scope{Types: []string{"ticket"}})
	if _, err := f.Create(ctx, doc.Query{Type: "ticket"}, newCSV, "user:anna"); err != nil {
		t.Fatal(err)
	}
	if all, err := f.List(ctx); err != nil || len(all) != 1 || all[0].Number != 2 {
		t.Errorf("the list is %+v: %v", all, err)
	}
	_, previewErr := f.Preview(ctx, doc.Query{}, newCSV)
	_, getErr := f.Get(ctx, 1)
	_, fileErr := f.file(ctx, 1)
	for _, err := range []error{previewErr, getErr, fileErr} {
		if doc.CodeOf(err) != doc.Forbidden {
			t.Errorf("a batch of invoices: %v", err)
		}
	}
}

func TestTotalsMatchTheFile(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "119.12", "due_total=119.00"))
	settings := doc.Datev{Consultant: 1001, Client: 1, Year: "2026-01-01", Expense: "4930", Vendors: []doc.DatevVendor{{Name: "Kranich", Account: "70001"}}}
	for want, req := range map[string]accounting.BatchRequest{"119.12": newCSV, "119.00": {Format: accounting.FormatDatev, Datev: &settings}} {
		b, err := f.otherNode().Get(t.Context(), f.create(req).Number)
		if err != nil || b.Totals[0].Amount != want || b.Invoices[0].Amount != want {
			t.Errorf("%s: got %+v, want the amount %s: %v", req.Format, b, want, err)
		}
	}
}

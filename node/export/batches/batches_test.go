package batches

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/store/setting"
)

func TestOnlyNewInvoices(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "100.10"), invoice("b", "30.00", "type_code=381"), invoice("c", "1.005", "currency=KWD"),
		inState(invoice("d", "5.00"), doc.StateReview), inState(invoice("e", "6.00"), doc.StateFailed), invoice("f", "100.10", "invoice_number=No-a"))
	f.expectPreview("a b c d:waiting e:failed f:duplicate")
	first := f.create(newCSV)
	if want := []accounting.Total{{Currency: "EUR", Amount: "70.10", Documents: 2}, {Currency: "KWD", Amount: "1.005", Documents: 1}}; !slices.Equal(first.Totals, want) {
		t.Errorf("the totals are %v, want %v", first.Totals, want)
	}
	if _, err := f.Create(t.Context(), doc.Query{}, newCSV, ""); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("a batch without new invoices: %v", err)
	}
	f = f.otherNode()
	f.docs.put(invoice("d", "5.00"))
	f.expectPreview("d e:failed f:original_exported")
	second, all, other := f.create(newCSV), f.create(accounting.BatchRequest{Format: doc.ExportCSV, All: true}), f.create(accounting.BatchRequest{Format: doc.ExportLines})
	if second.Number != 2 || second.Documents != 1 || all.Documents != 4 || other.Number != 4 || other.Documents != 4 {
		t.Errorf("the later batches are %+v, %+v and %+v", second.Batch, all.Batch, other.Batch)
	}
	if file, err := f.file(t.Context(), 2); err != nil || strings.Count(file, "No-") != 1 || !strings.Contains(file, "No-d") {
		t.Errorf("the second file is %q: %v", file, err)
	}
	for id, want := range map[doc.ID]int{"a": 3, "e": 0} {
		if marks, err := f.Marks(t.Context(), id); err != nil || len(marks) != want {
			t.Errorf("%s has the marks %v, want %d: %v", id, marks, want, err)
		}
	}
}

func TestCorrectionsAcrossBatches(t *testing.T) {
	t.Parallel()
	correction := invoice("b", "20.00", "type_code=384", "preceding_invoice=No-a")
	f := newFixture(t, invoice("a", "10.00"), correction, invoice("c", "30.00", "type_code=386", "invoice_date=2026-10-01"), invoice("d", "5.00", "invoice_date=2026-10-02"))
	f.create(newCSV)
	f.docs.put(inState(correction, doc.StateErased), invoice("e", "30.00", "prepaid_total=30.00"), invoice("f", "6.00", "type_code=384", "preceding_invoice=No-d"))
	p, err := f.Preview(t.Context(), doc.Query{ByFacts: doc.ByFacts{IssuedFrom: "2026-11-01"}}, newCSV)
	if got, want := summarise(p.Invoices, p.Omitted, p.Changes), "a:replaced e:deposit f:original_exported b!erased"; err != nil || got != want {
		t.Errorf("the preview is %q, want %q: %v", got, want, err)
	}
}

func TestChangesAfterExport(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "1.00"), invoice("b", "2.00"), invoice("c", "3.00"))
	created := f.create(newCSV)
	approved := invoice("c", "3.00")
	approved.Revision, approved.Tags, approved.Result.Fields[0].Accepted = 9, []string{"paid"}, true
	slices.Reverse(approved.Result.Fields)
	f.docs.put(invoice("a", "1.50"), inState(invoice("b", "2.00"), doc.StateFailed), approved, invoice("d", "4.00"))
	f.expectPreview("d a!changed b!rejected")
	if file, err := f.file(t.Context(), 1); err != nil || hexDigest([]byte(file)) != created.SHA256 {
		t.Errorf("the file has changed: %v", err)
	}
	if second := f.create(newCSV); len(second.EarlierChanges) != 2 {
		t.Errorf("the second batch reports %v", second.EarlierChanges)
	}
	f.expectPreview("")
	if b, err := f.Get(t.Context(), 1); err != nil || summarise(nil, nil, b.Changes) != "a!changed b!rejected" {
		t.Errorf("the first batch has the warnings %v: %v", b.Changes, err)
	}
	if marks, err := f.Marks(t.Context(), "a"); err != nil || len(marks) != 1 || marks[0].Change != accounting.Changed {
		t.Errorf("the marks are %v: %v", marks, err)
	}
	f.docs.put(invoice("a", "1.75"), invoice("b", "2.00"))
	f.expectPreview("a!changed b!restored")
}

func TestOutdatedPreview(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "1.00"))
	req := accounting.BatchRequest{Format: doc.ExportCSV, Expect: f.preview().Digest}
	f.docs.put(invoice("a", "2.00"))
	if _, err := f.Create(t.Context(), doc.Query{}, req, ""); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("a batch that differs from its preview: %v", err)
	}
	req.Expect = f.preview().Digest
	f.create(req)
}

// interruptedState runs a function just before the first write of a batch.
type interruptedState struct {
	setting.Store
	before func()
}

func (s *interruptedState) Put(ctx context.Context, kind, key string, value []byte, expect uint64) error {
	if before := s.before; before != nil && kind == stateKind {
		s.before = nil
		before()
	}
	return s.Store.Put(ctx, kind, key, value, expect)
}

// beforeCommit returns another node that calls fn between planning its first batch and committing it.
func (f fixture) beforeCommit(fn func()) fixture {
	cfg := f.cfg
	cfg.State = &interruptedState{cfg.State, fn}
	f.Service = New(cfg)
	return f
}

func TestConcurrentNodes(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "1.00"))
	loser := f.beforeCommit(func() {
		f.create(newCSV)
		f.docs.put(invoice("b", "2.00"))
	})
	if b := loser.create(newCSV); b.Number != 2 || summarise(b.Invoices, nil, nil) != "b" {
		t.Errorf("the node that lost the race created %+v", b)
	}
	if files := f.objects("No-a"); len(files) != 1 {
		t.Errorf("the first invoice is in the files %v", files)
	}
}

func TestErasure(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "1.00"), invoice("b", "2.00"))
	f.create(newCSV)
	f.docs.put(invoice("c", "3.00"))
	f.create(newCSV)
	f.docs.put(inState(invoice("a", "1.00"), doc.StateErased))
	if err := f.otherNode().Purge(t.Context(), "a"); err != nil || f.objects("No-a") != nil {
		t.Errorf("the erased invoice remains in %v: %v", f.objects("No-a"), err)
	}
	if file, err := f.file(t.Context(), 1); err != nil || !strings.Contains(file, "No-b") {
		t.Errorf("download after the erasure: %q, %v", file, err)
	}
	if _, err := f.file(t.Context(), 2); err != nil {
		t.Errorf("download of another batch: %v", err)
	}
	f.expectPreview("a!erased")

	f.docs.put(invoice("d", "4.00"))
	f.beforeCommit(func() { f.docs.put(inState(invoice("d", "4.00"), doc.StateErased)) }).create(newCSV)
	if files := f.objects("No-d"); files != nil {
		t.Errorf("an invoice that was erased during the commit remains in %v", files)
	}
}

func TestFailedCommit(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "1.00"))
	if _, err := f.newIdentifier(t.Context(), true); err != nil {
		t.Fatal(err)
	}
	f.state.FailWrites(doc.Errorf(doc.Unavailable, "no quorum"))
	if _, err := f.Create(t.Context(), doc.Query{}, newCSV, ""); doc.CodeOf(err) != doc.Unavailable {
		t.Fatalf("a batch without a quorum: %v", err)
	}
	f.expectPreview("a")
	f.docs.put(inState(invoice("a", "1.00"), doc.StateErased))
	if err := f.Sweep(t.Context()); err != nil || f.objects("No-a") != nil {
		t.Errorf("the uncommitted file %v remains: %v", f.objects("No-a"), err)
	}
}

func TestLostManifest(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "1.00"))
	f.create(newCSV)
	if err := f.cfg.Store.Delete(t.Context(), f.objects("fingerprint")[0]); err != nil {
		t.Fatal(err)
	}
	f = f.otherNode()
	if _, err := f.Create(t.Context(), doc.Query{}, newCSV, ""); err == nil || !strings.Contains(err.Error(), "batch 1 is missing") {
		t.Errorf("a batch of new invoices although it is unknown which are new: %v", err)
	}
	f.create(accounting.BatchRequest{Format: doc.ExportCSV, All: true})
}

func TestDocumentLeavesScope(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "1.00"))
	f.create(newCSV)
	contract := invoice("a", "1.00")
	contract.Result.Type = "contract"
	f.docs.put(contract)
	ctx := accessscope.NewContext(t.Context(), accessscope.Scope{Types: []string{doc.TypeBooked}})
	if _, err := f.file(ctx, 1); doc.CodeOf(err) != doc.Forbidden {
		t.Errorf("download: %v", err)
	}
	if b, err := f.Get(ctx, 1); err != nil || b.Invoices[0] != (accounting.Invoice{}) || summarise(nil, nil, b.Changes) != "!changed" {
		t.Errorf("the batch is %+v: %v", b, err)
	}
	if _, err := f.Marks(ctx, "a"); doc.CodeOf(err) != doc.NotFound {
		t.Errorf("marks: %v", err)
	}
}

// BenchmarkBatch creates a batch of n invoices, downloads it, and previews the next one.
func BenchmarkBatch(b *testing.B) {
	settings := doc.Datev{Consultant: 1, Client: 1, Year: "2026-01-01", Expense: "4930", Vendors: []doc.DatevVendor{{Name: "Kranich", Account: "70001"}}}
	for _, req := range []accounting.BatchRequest{newCSV, {Format: accounting.FormatDatev, Datev: &settings}} {
		for _, n := range []int{10_000, 99_999} {
			b.Run(fmt.Sprint(req.Format, "/", n), func(b *testing.B) {
				var records []doc.Record
				for i := range n {
					records = append(records, invoice(doc.ID(fmt.Sprintf("%026d", i)), "119.00", "net_total=100.00", "tax_total=19.00"))
				}
				b.ReportAllocs()
				for b.Loop() {
					f := newFixture(b, records...)
					f.create(req)
					if _, err := f.file(b.Context(), 1); err != nil {
						b.Fatal(err)
					}
					if p, err := f.Preview(b.Context(), doc.Query{}, req); err != nil || p.AlreadyExported != n {
						b.Fatal(p.AlreadyExported, err)
					}
				}
			})
		}
	}
}

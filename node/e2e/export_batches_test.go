package e2e_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// submitDoneInvoice uploads an invoice to m, approves it if necessary, and returns its ID.
func submitDoneInvoice(t *testing.T, m *nodetest.Member, number string) doc.ID {
	t.Helper()
	body := nodetest.Invoice(number)
	receipt, err := m.Submit(t.Context(), "invoice.xml", bytes.NewReader(body), int64(len(body)), client.SubmitOptions{})
	if err != nil {
		t.Fatal(err)
	}
	r, err := m.Wait(t.Context(), receipt.ID, nil)
	if err == nil && r.State != doc.StateDone {
		r, err = m.Review(t.Context(), r.ID, doc.Correction{Approve: true})
	}
	if err != nil || r.State != doc.StateDone {
		t.Fatalf("invoice %s is %s: %v", number, r.State, err)
	}
	return r.ID
}

// readDownload returns the whole content of a download.
func readDownload(body io.ReadCloser, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	content, err := io.ReadAll(body)
	return content, errors.Join(err, body.Close())
}

// A batch is created once by three competing nodes, survives the loss of its node and a restore, and loses its file
// when its document is erased. A user-defined type and its export template work on every node and after the restore.
func TestExportBatches(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site, ctx, req := nodetest.Start(t, 3), t.Context(), accounting.BatchRequest{Format: doc.ExportCSV}
	id := submitDoneInvoice(t, site.Members[0], "BATCH-CANARY")
	errs := make([]error, len(site.Members))
	var requests sync.WaitGroup
	for i, m := range site.Members {
		requests.Go(func() { _, errs[i] = m.CreateBatch(ctx, doc.Query{}, req) })
	}
	requests.Wait()
	winner := slices.Index(errs, nil)
	if winner < 0 || slices.Contains(errs[winner+1:], nil) {
		t.Fatalf("want exactly one of the concurrent requests to succeed: %v", errs)
	}
	file, err := readDownload(site.Members[winner].BatchFile(ctx, 1))
	if err != nil || !bytes.Contains(file, []byte("BATCH-CANARY")) {
		t.Fatalf("the file is %q: %v", file, err)
	}
	ticket := addTicketWithTemplate(t, site.Members[winner])
	for _, m := range site.Members {
		checkTicketTemplate(t, site, m)
	}
	backup, err := readDownload(site.Members[winner].Backup(ctx))
	if err != nil {
		t.Fatal(err)
	}

	site.Members[winner].Stop()
	restoredSite := nodetest.Start(t, 1)
	restored := restoredSite.Members[0]
	if _, err := restored.Restore(ctx, bytes.NewReader(backup), int64(len(backup))); err != nil {
		t.Fatal(err)
	}
	for _, m := range []*nodetest.Member{site.Running()[0], restored} {
		site.Until("the batch is available and nothing is new", func(ctx context.Context) bool {
			again, fileErr := readDownload(m.BatchFile(ctx, 1))
			p, err := m.PreviewBatch(ctx, doc.Query{}, req)
			return fileErr == nil && bytes.Equal(again, file) && err == nil && len(p.Invoices) == 0 && p.AlreadyExported == 1
		})
	}
	restoredSite.Until("creation and download are audited", func(ctx context.Context) bool {
		events, _, err := restored.AuditEvents(ctx, url.Values{"action": {"export"}})
		has := func(action string) bool {
			return slices.ContainsFunc(events, func(e doc.AuditEvent) bool { return e.Action == action && e.About == "1" })
		}
		return err == nil && has("export.create") && has("export.download")
	})

	checkTicketTemplate(t, restoredSite, restored)

	for _, erased := range []doc.ID{id, ticket} {
		if _, err := restored.EraseWithChoice(ctx, erased, doc.KeepRelated); err != nil {
			t.Fatal(err)
		}
	}
	for _, state := range []doc.State{"", doc.StateErased} {
		req := doc.Export{Query: doc.Query{State: state}, Unreviewed: true}
		if file, err := readDownload(restored.ExportWithTemplate(ctx, req, ticketTemplate, false)); err != nil || string(file) != "Ticket no\n" {
			t.Errorf("after the erasure, the file of state %q is %q: %v", state, file, err)
		}
	}
	if _, err := restored.BatchFile(ctx, 1); doc.CodeOf(err) != doc.NotFound || !strings.Contains(err.Error(), "erased") {
		t.Errorf("download after the erasure: %v", err)
	}
	if marks, err := restored.ExportMarks(ctx, id); err != nil || len(marks) != 1 || marks[0].Change != accounting.Erased {
		t.Errorf("the erased document has the marks %v: %v", marks, err)
	}
	restoredSite.Until("no stored object contains the erased invoice", func(ctx context.Context) bool {
		after, err := readDownload(restored.Backup(ctx))
		return err == nil && !bytes.Contains(after, []byte("BATCH-CANARY"))
	})
}

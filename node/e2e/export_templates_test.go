package e2e_test

import (
	"bytes"
	"context"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// Every built-in template works with the shipped types. A stored template serves downloads and batches, and survives a restore.
func TestExportTemplates(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site, ctx := nodetest.StartWithDefaults(t, 1), t.Context()
	m := site.Members[0]
	submitDoneInvoice(t, m, "TPL-1")
	all, err := m.ExportTemplates(ctx)
	if err != nil || len(all) < 3 {
		t.Fatalf("got %d templates: %v", len(all), err)
	}
	for _, template := range all {
		file, err := readDownload(m.ExportWithTemplate(ctx, doc.Export{}, template.ID, false))
		if err != nil || template.Format == doc.ExportCSV && !bytes.Contains(file, []byte("TPL-1")) {
			t.Errorf("%s: got %q: %v", template.ID, file, err)
		}
	}
	_, err = m.SaveExportTemplate(ctx, accounting.ExportTemplate{
		Name: "Ledger 1/2", Type: doc.TypeBooked, Format: doc.ExportCSV, Separator: ";",
		Columns: []accounting.TemplateColumn{{Source: "field.invoice_number"}, {Heading: "Book", Value: "ER"}},
	})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := m.CreateBatch(ctx, doc.Query{}, accounting.BatchRequest{Template: "Ledger 1/2", Language: "de"}); err != nil {
		t.Fatal(err)
	}
	if file, err := readDownload(m.BatchFile(ctx, 1)); err != nil || string(file) != "Rechnungsnummer;Book\nTPL-1;ER\n" {
		t.Errorf("the batch is %q: %v", file, err)
	}
	site.Until("saving the template is audited", func(ctx context.Context) bool {
		events, _, err := m.AuditEvents(ctx, url.Values{"action": {"export"}})
		return err == nil && slices.ContainsFunc(events, func(e doc.AuditEvent) bool { return e.Action == "export.template_save" && e.About == "Ledger 1/2" })
	})
	backup, err := readDownload(m.Backup(ctx))
	if err != nil {
		t.Fatal(err)
	}

	restoredSite := nodetest.Start(t, 1)
	restored := restoredSite.Members[0]
	if _, err := restored.Restore(ctx, bytes.NewReader(backup), int64(len(backup))); err != nil {
		t.Fatal(err)
	}
	restoredSite.Until("the template exports the restored invoice", func(ctx context.Context) bool {
		file, err := readDownload(restored.ExportWithTemplate(ctx, doc.Export{}, "ledger 1/2", false))
		return err == nil && strings.HasSuffix(string(file), ";Book\nTPL-1;ER\n")
	})
	template, err := restored.ExportTemplate(ctx, "Ledger 1/2")
	if err == nil {
		err = restored.DeleteExportTemplate(ctx, template.ID)
	}
	if b, batchErr := restored.Batch(ctx, 1); err != nil || batchErr != nil || b.TemplateDefinition == nil || b.TemplateName != "Ledger 1/2" {
		t.Errorf("after deleting the template, the batch is %+v: %v, %v", b, err, batchErr)
	}
}

const ticketTemplate = "Yard list"

// addTicketWithTemplate adds a user-defined type, a template for it, and a document of that type which waits for review.
func addTicketWithTemplate(t *testing.T, m *nodetest.Member) doc.ID {
	t.Helper()
	ctx := t.Context()
	typ := doc.Type{Name: "ticket", Title: "Weighbridge ticket", Fields: []doc.FieldSpec{{Name: "number", Title: "Ticket no", Type: doc.Identifier}}}
	if err := m.PutType(ctx, typ); err != nil {
		t.Fatal(err)
	}
	template := accounting.ExportTemplate{Name: ticketTemplate, Type: typ.Name, Format: doc.ExportCSV, Columns: []accounting.TemplateColumn{{Source: "field.number"}}}
	if _, err := m.SaveExportTemplate(ctx, template); err != nil {
		t.Fatal(err)
	}
	body, err := os.ReadFile("../../packaging/samples/tutorial/ticket-1.pdf")
	if err != nil {
		t.Fatal(err)
	}
	receipt, err := m.Submit(ctx, "ticket.pdf", bytes.NewReader(body), int64(len(body)), client.SubmitOptions{})
	if err != nil {
		t.Fatal(err)
	}
	if r, err := m.Wait(ctx, receipt.ID, nil); err != nil || r.State != doc.StateReview {
		t.Fatalf("the ticket is %s: %v", r.State, err)
	}
	return receipt.ID
}

// checkTicketTemplate downloads the file of addTicketWithTemplate from m, with API keys of different access scopes.
func checkTicketTemplate(t *testing.T, site *nodetest.Site, m *nodetest.Member) {
	t.Helper()
	access, err := node.LocalAccess(m.Data)
	if err != nil {
		t.Fatal(err)
	}
	clientFor := func(docType string) *client.Client {
		key, err := m.NewKey(t.Context(), client.KeyRequest{Name: m.Name + " " + docType + " " + access.URL, Role: "reader", Sees: accessscope.Scope{Types: []string{docType}}})
		if err != nil {
			t.Fatal(err)
		}
		c, err := client.New(access.URL, key.Secret, client.TLS{})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { c.Close() })
		return c
	}
	unreviewed := doc.Export{Unreviewed: true}
	site.Until("the template exports the ticket on "+m.Name, func(ctx context.Context) bool {
		file, err := readDownload(m.ExportWithTemplate(ctx, unreviewed, ticketTemplate, false))
		return err == nil && string(file) == "Ticket no\nWT-7711\n"
	})
	yard := clientFor("ticket")
	for want, req := range map[string]doc.Export{"Ticket no\nWT-7711\n": unreviewed, "Ticket no\n": {}} {
		if file, err := readDownload(yard.ExportWithTemplate(t.Context(), req, ticketTemplate, false)); err != nil || string(file) != want {
			t.Errorf("%s: got %q, want %q: %v", m.Name, file, want, err)
		}
	}
	// The scope of a key includes its own uploads of any type, so the key can use the template.
	file, err := readDownload(clientFor("invoice").ExportWithTemplate(t.Context(), unreviewed, ticketTemplate, false))
	if err != nil || string(file) != "Ticket no\n" {
		t.Errorf("%s: a key for invoices gets %q: %v", m.Name, file, err)
	}
}

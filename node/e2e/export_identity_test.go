package e2e_test

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// An invoice that one node booked and another erased is recognised by the third, and after a restore into an empty
// node.
func TestErasedInvoiceStaysBooked(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site, ctx, req := nodetest.Start(t, 3), t.Context(), accounting.BatchRequest{Format: doc.ExportCSV}
	id := submitDoneInvoice(t, site.Members[0], "CANARY-2026-0077")
	if _, err := site.Members[0].CreateBatch(ctx, doc.Query{}, req); err != nil {
		t.Fatal(err)
	}
	site.Until("another node has erased the invoice", func(ctx context.Context) bool {
		_, err := site.Members[1].EraseWithChoice(ctx, id, doc.KeepRelated)
		return err == nil
	})
	var backup []byte
	site.Until("the backup lacks the invoice number", func(ctx context.Context) bool {
		var err error
		backup, err = readDownload(site.Members[0].Backup(ctx))
		return err == nil && !bytes.Contains(backup, []byte("CANARY"))
	})
	restored := nodetest.Start(t, 1).Members[0]
	if _, err := restored.Restore(ctx, bytes.NewReader(backup), int64(len(backup))); err != nil {
		t.Fatal(err)
	}
	for _, m := range []*nodetest.Member{site.Members[2], restored} {
		submitDoneInvoice(t, m, "CANARY-2026-77")
		p, err := m.PreviewBatch(ctx, doc.Query{}, req)
		if err != nil || len(p.Invoices) != 0 || len(p.Omitted) != 1 || p.Omitted[0].Reason != "original_exported" || p.Omitted[0].Original != id {
			t.Errorf("the preview has %+v and leaves out %+v: %v", p.Invoices, p.Omitted, err)
		}
	}
}

// No duplicate question is asked about an erased invoice, so the page of the next batch offers the answer.
func TestReviewerReleasesRepeatedInvoice(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s, req := newSiteWithoutPayments(t), accounting.BatchRequest{Format: doc.ExportCSV}
	anna := s.person(s.key("admin", ""), "anna", "reviewer", "")
	first := s.finish(testInvoice{number: "KW-4711"})
	_, err := s.admin.CreateBatch(t.Context(), doc.Query{}, req)
	s.check(err)
	_, err = s.admin.EraseWithChoice(t.Context(), first.ID, doc.KeepRelated)
	s.check(err)
	second := s.finish(testInvoice{number: "KW-4711", net: 200})
	action, answer := "/review/"+string(second.ID)+"/before", "another "+string(first.ID)
	if page := s.must(anna, "GET", "/exports", ""); !strings.Contains(page, action) || !strings.Contains(page, answer) {
		t.Fatalf("the page does not offer to release the invoice: %s", page)
	}
	s.must(anna, "POST", action, "stay=1&answer=another+"+string(first.ID))
	if b, err := s.admin.CreateBatch(t.Context(), doc.Query{}, req); err != nil || b.Documents != 1 || b.Invoices[0].ID != second.ID {
		t.Errorf("the next batch has %+v: %v", b.Invoices, err)
	}
}

func TestSplitFileWithErasedPartIsReprocessed(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newSiteWithoutPayments(t)
	admin := s.key("admin", "")
	file := s.upload("two.pdf", pdfOfPages(testInvoice{number: "KW-4711"}.page(), termsPage))
	path := "/api/v1/documents/" + string(file.ID)
	s.must(admin, "POST", path+"/split", `{"documents":[{"pages":[1]},{"pages":[2]}]}`)
	parts := s.processed(file.ID).Children
	_, err := s.admin.EraseWithChoice(t.Context(), s.processed(parts[1]).ID, doc.KeepRelated)
	s.check(err)
	s.must(admin, "POST", path+"/retry", `{}`)
	if r := s.processed(file.ID); r.State != doc.StateDone || !slices.Equal(r.Children, parts) || s.processed(parts[1]).State != doc.StateErased {
		t.Errorf("the file is %s (%v) with the parts %v, want done with %v", r.State, r.Reason, r.Children, parts)
	}
}

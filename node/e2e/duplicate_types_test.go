package e2e_test

import (
	"bytes"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// tillReceipt returns the page of a receipt of 27.84 on a day in November. number may be empty.
func tillReceipt(day int, clock, number string) string {
	if number != "" {
		number = "Receipt No: " + number
	}
	return typed("WRENFOLD STORES", "22 Mill Street", "Ludlow SY8 1BG", "RECEIPT", number, fmt.Sprintf("Date: %d/11/2026 %s", day, clock),
		"Cashier: Imogen", "BIN LINERS      19.85", "HAND SOAP      7.99", "TOTAL GBP      27.84", "CASH      30.00", "CHANGE      2.16",
		"Net amount      23.20", "VAT 20%      4.64", "Thank you")
}

// numberedNote returns the page of a delivery note or a purchase order.
func numberedNote(title, numberLine, dateLabel string) string {
	return typed("Pellwick Fixings Ltd", "14 Cinder Road, Dudley DY2 8RT", "", title, numberLine, dateLabel+": 23 November 2026", "",
		"Deliver to:", "Harrowmede Joinery Ltd", "8 Tanpit Lane", "Ludlow SY8 1QX")
}

// photographOf returns the first page of a document as a JPEG image.
func (s *controlledSite) photographOf(id doc.ID) []byte {
	s.t.Helper()
	image, err := s.admin.PageImage(s.t.Context(), id, 1, 0)
	s.check(err)
	return image
}

// approved uploads a file and approves it, which finishes it unless it has a duplicate question.
func (s *controlledSite) approved(name string, content []byte) doc.Record {
	s.t.Helper()
	r, err := s.admin.Review(s.t.Context(), s.upload(name, content).ID, doc.Correction{Approve: true})
	s.check(err)
	return r
}

func TestSecondCopyGetsTheDuplicateQuestion(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newSiteWithoutPayments(t)
	admin := s.key("admin", "")
	for _, c := range []struct{ docType, page, answer string }{
		{"invoice", testInvoice{number: "KW-4711"}.page(), "Different invoice"},
		{"receipt", tillReceipt(21, "12:24", "41704"), "Different document"},
		{"receipt", tillReceipt(22, "12:24", ""), "Different document"},
		{"delivery_note", numberedNote("DELIVERY NOTE", "Delivery note no.: DN-41225", "Delivery date"), "Different document"},
		{"purchase_order", numberedNote("PURCHASE ORDER", "Order number: PO-41226", "Order date"), "Different document"},
	} {
		first := s.approved("scan.pdf", pdfOfPages(c.page))
		second := s.upload("photo.jpg", s.photographOf(first.ID))
		if first.State != doc.StateDone || first.Kind() != c.docType || !second.HasReason(doc.ReasonDuplicate) {
			t.Fatalf("the first %s is a %s and %s; its photograph is a %s with %v", c.docType, first.Kind(), first.State, second.Kind(), second.ReviewReasons)
		}
		if page := s.must(admin, "GET", "/review/"+string(second.ID), ""); !strings.Contains(page, c.answer) {
			t.Errorf("the question about a %s lacks the answer %q", c.docType, c.answer)
		}
	}
	for i, later := range []string{tillReceipt(21, "12:47", "41727"), tillReceipt(22, "12:47", "")} {
		if r := s.approved("later.pdf", pdfOfPages(later)); r.State != doc.StateDone {
			t.Errorf("the same purchase later (%d) is %s with %v", i, r.State, r.ReviewReasons)
		}
	}
	preview, err := s.admin.PreviewBatch(t.Context(), doc.Query{Type: "receipt"}, accounting.BatchRequest{Format: doc.ExportCSV})
	if err != nil || len(preview.Invoices) != 4 || len(preview.Omitted) != 2 {
		t.Errorf("the batch has %d receipts and leaves out %+v, error %v; want 4 and the 2 photographs", len(preview.Invoices), preview.Omitted, err)
	}

	file := pdfOfPages(tillReceipt(22, "12:24", "") + "% another scan\n")
	receipt, err := s.admin.Submit(t.Context(), "mistyped.pdf", bytes.NewReader(file), int64(len(file)), client.SubmitOptions{Type: "generic"})
	s.check(err)
	r, err := s.admin.Review(t.Context(), s.processed(receipt.ID).ID, doc.Correction{Type: "receipt"})
	if err != nil || !r.HasReason(doc.ReasonDuplicate) {
		t.Errorf("after a change of type, the copy is %s with %v, error %v", r.State, r.ReviewReasons, err)
	}
}

func TestConcurrentCopiesOfAReceiptFinishOnce(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := nodetest.Start(t, 3)
	for day, number := range map[int]string{21: "41704", 22: "", 23: ""} {
		ids := make([]doc.ID, len(s.Members))
		onEveryNode := func(do func(i int, m *nodetest.Member) error) {
			var wg sync.WaitGroup
			for i, m := range s.Members {
				wg.Go(func() {
					if err := do(i, m); err != nil {
						t.Error(err)
					}
				})
			}
			wg.Wait()
			readEverywhere(t, s, ids...)
		}
		onEveryNode(func(i int, m *nodetest.Member) error {
			file := bytes.NewReader(pdfOfPages(tillReceipt(day, "12:24", number) + fmt.Sprintf("%% scan %d\n", i)))
			receipt, err := m.Submit(t.Context(), "receipt.pdf", file, file.Size(), client.SubmitOptions{})
			ids[i] = receipt.ID
			return err
		})
		outcomes := make([]doc.Record, len(ids))
		onEveryNode(func(i int, m *nodetest.Member) (err error) {
			outcomes[i], err = m.Review(t.Context(), ids[i], doc.Correction{Approve: true})
			return err
		})
		done := 0
		for _, r := range outcomes {
			if r.State == doc.StateDone {
				done++
			} else if !r.HasReason(doc.ReasonDuplicate) {
				t.Errorf("a copy is %s with %v", r.State, r.ReviewReasons)
			}
		}
		if done != 1 {
			t.Errorf("%d copies of the receipt with the number %q are done, want 1", done, number)
		}
	}
}

package e2e_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

func TestImportedInvoice_WaitsForAPayment(t *testing.T) {
	t.Parallel()
	s := newControlledSite(t)
	admin := s.key("admin", "")
	s.must(admin, "PUT", "/api/v1/types/bill/schema", `{"title":"Invoice","type":"object","properties":{"total":{"type":"number"}}}`)
	anna := s.person(admin, "anna", "reviewer", "")
	for ending, want := range map[string]string{
		"": "",
		printCells(522, "Amount paid", "120.00") + printCells(506, "Balance due", "0.00"): "Less than the total may be due",
		printCells(490, "The total will be collected by direct debit."):                   "may be paid by direct debit",
	} {
		content := "BT /F 22 Tf 50 740 Td (Invoice) Tj ET\n" + printCells(800, "Orvenna Marine Ltd") +
			printCells(680, "Invoice number:", "OM-4100") + printCells(664, "Invoice date:", "12 March 2026") +
			printCells(620, "Description", "Amount") + printCells(604, "Crane hire", "100.00") +
			printCells(570, "Subtotal", "100.00") + printCells(554, "VAT 20%", "20.00") + printCells(538, "Total GBP", "120.00") + ending
		r, err := s.site.Members[0].Process(t.Context(), "bill.pdf", batchPDF(content), client.SubmitOptions{Type: "bill"})
		s.check(err)
		isHeld := r.State == doc.StateReview && r.HasReason(doc.ReasonWarning)
		if isHeld != (want != "") || !strings.Contains(s.must(anna, "GET", "/review/"+string(r.ID), ""), want) {
			t.Errorf("the document is %s for %v, want its page to show %q", r.State, r.ReviewReasons, want)
		}
	}
}

package e2e_test

import (
	"bytes"
	"fmt"
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
)

// undoForm returns the encoded form with which the result page of a bulk action undoes that action.
func undoForm(page string) string {
	form := url.Values{}
	for _, m := range regexp.MustCompile(`name="(id|undoes|revision\.\w+)" value="(\w+)"`).FindAllStringSubmatch(page, -1) {
		form.Add(m[1], m[2])
	}
	return form.Encode()
}

// Neither a bulk approval nor a change of type releases a held invoice, and a bulk action can be undone.
func TestBulkActions_KeepHolds(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newControlledSite(t)
	anna := s.person(s.key("admin", ""), "anna", "reviewer", "")
	s.finish(testInvoice{number: "R-1001"})
	note := func(invoice testInvoice, text string) []byte {
		return pdfOfPages(invoice.page() + "BT /F 11 Tf 72 300 Td (" + text + ") Tj ET\n")
	}
	stranger := testInvoice{number: "G-77", seller: "Gartenbau Lind GmbH", vatID: "DE999900016", iban: germanIBAN(3)}
	two := pdfOfPages(testInvoice{number: "R-1004"}.page(), testInvoice{number: "R-1005"}.page())
	second := "BT /F 18 Tf 72 760 Td (Rechnung) Tj ET BT /F 10 Tf 72 730 Td (Rechnungsnummer: ZZ-9917) Tj ET BT /F 10 Tf 72 700 Td (Zange) Tj ET\n"
	for _, c := range []struct {
		name    string
		content []byte
		refusal string
	}{
		{"copy", testInvoice{number: "R-1002", stamp: "KOPIE"}.pdf(), "calls itself a copy"},
		{"second invoice", pdfOfPages(testInvoice{number: "R-1003"}.page(), second), "may begin on page 2"},
		{"truncated", two[:bytes.Index(two, []byte("6 0 obj"))], "damaged"},
		{"do not pay", note(testInvoice{number: "R-1006"}, "Do not pay."), doc.HoldChangedAmounts.Sentence()},
		{"do not pay, new supplier", note(stranger, "Do not pay."), "Skipped documents"},
		{"cancelled", testInvoice{number: "R-1007", stamp: "STORNIERT"}.pdf(), doc.HoldCancelled.Sentence()},
		{"duplicate", testInvoice{number: "R-1001", heading: "Rechnung "}.pdf(), doc.HoldDuplicate.Sentence()},
		{"account", testInvoice{number: "R-1008", iban: germanIBAN(77)}.pdf(), doc.HoldUnconfirmedAccount.Sentence()},
	} {
		r := s.upload(c.name+".pdf", c.content)
		id, path := "id="+string(r.ID), "/api/v1/documents/"+string(r.ID)
		for i, step := range [][2]string{
			{}, {"/many/read", id + "&type=receipt"}, {"/many/read", id}, {path + "/review", `{"type":"invoice"}`},
			{path + "/review", `{"type":"receipt"}`}, {"/many/read", id}, {"/many/read", id + "&type=invoice"},
		} {
			if step[0] != "" {
				s.must(anna, "POST", step[0], step[1])
			}
			r = s.processed(r.ID)
			page := html.UnescapeString(s.must(anna, "POST", "/many/approve", id))
			if after := s.processed(r.ID); after.State != doc.StateReview || after.Revision != r.Revision || !strings.Contains(page, c.refusal) {
				t.Errorf("%s, step %d: %s as %s with the reasons %v; want the refusal %q", c.name, i, after.State, after.Kind(), after.ReviewReasons, c.refusal)
				break
			}
		}
	}

	// Large invoices wait only for their approvals. Of three, one is changed after the approval, and one is exported.
	ben := s.person(s.key("admin", ""), "ben", "reviewer", "")
	var large []doc.Record
	ids := ""
	for i := range 3 {
		large = append(large, s.upload("large.pdf", testInvoice{number: fmt.Sprintf("R-101%d", i), net: 10000 + 100*i}.pdf()))
		s.must(ben, "POST", "/api/v1/documents/"+string(large[i].ID)+"/review", `{"approve":true}`)
		ids += "&id=" + string(large[i].ID)
	}
	undo := undoForm(s.must(anna, "POST", "/many/approve", ids[1:]))
	s.must(ben, "POST", "/many/tag", "tag=paid&id="+string(large[1].ID))
	_, err := s.admin.CreateBatch(t.Context(), doc.Query{Text: "R-1012"}, accounting.BatchRequest{Format: doc.ExportCSV})
	s.check(err)
	page := s.must(anna, "POST", "/many/undo", undo)
	for _, want := range []string{"Approval undone for 1 document", "changed by ben", "exported in batch 1"} {
		if !strings.Contains(page, want) {
			t.Errorf("the result of the undo lacks %q:\n%s", want, page)
		}
	}
	for i, want := range []doc.State{doc.StateReview, doc.StateDone, doc.StateDone} {
		if r := s.processed(large[i].ID); r.State != want || want == doc.StateReview && (len(r.Looks) != 1 || !r.ApprovedBy("user:ben")) {
			t.Errorf("invoice %d is %s with the approvals %v; want %s", i, r.State, r.Looks, want)
		}
	}

	undo = undoForm(s.must(anna, "POST", "/many/read", "type=receipt&id="+string(large[1].ID)))
	s.processed(large[1].ID)
	s.must(anna, "POST", "/many/undo", undo)
	if r := s.processed(large[1].ID); r.Kind() != "invoice" || r.State != doc.StateDone || len(r.Tags) != 1 {
		t.Errorf("after undoing the change of type, the document is a %s in the state %s, with the reasons %v", r.Kind(), r.State, r.ReviewReasons)
	}
}

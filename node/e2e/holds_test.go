package e2e_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// wantHold fails the test unless r waits for review with an open hold of the given code, which it returns.
func wantHold(t *testing.T, step string, r doc.Record, code doc.HoldCode) doc.ReviewHold {
	t.Helper()
	open := r.OpenHolds()
	i := slices.IndexFunc(open, func(h doc.ReviewHold) bool { return h.Code == code })
	if i < 0 || r.State != doc.StateReview || !r.HasReason(code.Reason()) {
		t.Fatalf("%s: the document is %s with the reasons %v and the open holds %+v; want the hold %s", step, r.State, r.ReviewReasons, open, code)
	}
	return open[i]
}

func TestHolds_TruncatedFileWaits(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newSiteWithoutPayments(t)
	if r := s.upload("intact.pdf", testInvoice{number: "T-5101"}.pdf()); r.State != doc.StateDone {
		t.Fatalf("the intact invoice is %s with the reasons %v", r.State, r.ReviewReasons)
	}
	linearised, err := os.ReadFile("testdata/two-invoices-linearised.pdf") // qpdf --linearize --object-streams=generate
	s.check(err)
	plain := pdfOfPages(testInvoice{number: "T-5102", net: 200}.page(), testInvoice{number: "T-5103", net: 300}.page())
	for name, content := range map[string][]byte{
		"before the second page":   plain[:strings.Index(string(plain), "6 0 obj")],
		"within the second page":   plain[:len(plain)*65/100],
		"within the trailer":       plain[:len(plain)*97/100],
		"linearised, at 76 %":      linearised[:len(linearised)*76/100],
		"linearised, at 84 %":      linearised[:len(linearised)*84/100],
		"linearised, near the end": linearised[:len(linearised)*96/100],
	} {
		wantHold(t, name, s.upload("cut.pdf", content), doc.HoldIncomplete)
	}
}

func TestHolds_LastUntilApproval(t *testing.T) {
	t.Parallel()
	s := newControlledSite(t)
	admin := s.key("admin", "")
	second := "BT /F 17 Tf 60 760 Td (Rechnung) Tj ET\nBT /F 11 Tf 60 730 Td (Rechnungsnummer: T-5199) Tj ET\n" +
		"BT /F 11 Tf 60 700 Td (Wartung der Presse) Tj ET\n"
	copyMark := "BT /F 16 Tf 300 610 Td (KOPIE) Tj ET\n"
	for code, content := range map[doc.HoldCode][]byte{
		doc.HoldPossibleSplit: pdfOfPages(testInvoice{number: "T-5104", net: 400}.page(), second),
		doc.HoldNotPayable:    pdfOfPages(testInvoice{number: "T-5105", net: 500}.page() + copyMark),
	} {
		r := s.upload("held.pdf", content)
		post := func(action, body string) doc.Record {
			s.must(admin, "POST", fmt.Sprintf("/api/v1/documents/%s/%s", r.ID, action), body)
			return s.processed(r.ID)
		}
		if h := wantHold(t, "at first", r, code); code == doc.HoldNotPayable && (h.Quote != "KOPIE" || h.Page != 1 || h.Box == nil) {
			t.Errorf("the hold does not locate the mark: %+v", h)
		}
		wantHold(t, "after an unrelated correction", post("review", `{"fields":{"buyer_city":"Kassel"}}`), code)
		wantHold(t, "after reprocessing", post("retry", `{}`), code)
		approved := post("review", `{"approve":true}`)
		if approved.State != doc.StateDone || approved.Result.Holds[0].ClearedBy != doc.ClearedByApproval {
			t.Fatalf("%s: the approved document is %s with %v and %+v", code, approved.State, approved.ReviewReasons, approved.Result.Holds)
		}
		wantHold(t, "after undoing the approval", post("undo", `{}`), code)
		wantHold(t, "after another correction", post("review", `{"fields":{"buyer_city":"Kiel"}}`), code)
		post("review", `{"approve":true}`)
		if again := post("retry", `{}`); again.State != doc.StateDone {
			t.Errorf("%s: reprocessing reopens the approved document: %v", code, again.ReviewReasons)
		}
	}
}

package e2e_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

const otherBuyer = "Tischlerei Beispiel GmbH"

func TestRememberedBuyer(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newControlledSite(t)
	admin := s.key("admin", "")
	anna := s.person(admin, "anna", "admin", "")
	upload := func(number string, net int, waits bool) doc.Record {
		t.Helper()
		r := s.upload(number+".pdf", testInvoice{number: number, buyer: otherBuyer, net: net}.pdf())
		if r.HasReason(doc.ReasonOtherCompany) != waits {
			t.Fatalf("invoice %s is %s with the reasons %v", number, r.State, r.ReviewReasons)
		}
		return r
	}
	wantText := func(path, text string) {
		t.Helper()
		if page := s.must(anna, "GET", path, ""); !strings.Contains(page, text) {
			t.Errorf("%s lacks %q:\n%s", path, text, page)
		}
	}
	acknowledge := func(r doc.Record, more string) {
		t.Helper()
		s.must(admin, "POST", "/api/v1/documents/"+string(r.ID)+"/review", `{"approve":true,"acknowledge":["other_company"]`+more+`}`)
	}
	first := upload("T-101", 100, true)
	wantText("/review/"+string(first.ID), "also in DATEV exports")
	acknowledge(first, `,"this_document_only":true`)
	second := upload("T-102", 200, true)
	acknowledge(second, "")
	third := upload("T-103", 300, false)
	datev := fmt.Sprintf(`{"consultant":1001,"client":1,"year":"%s-01-01","expense":"4930","vendors":[{"name":%q,"account":"70001"}]}`,
		third.Result.Facts().Issued[:4], third.Result.Facts().Vendor)
	var preview accounting.BatchPreview
	body := s.must(admin, "POST", "/api/v1/export/batches/preview", `{"format":"datev","datev":`+datev+`}`)
	if err := json.Unmarshal([]byte(body), &preview); err != nil || len(preview.Invoices) != 2 || len(preview.Omitted) != 1 ||
		preview.Omitted[0].ID != first.ID {
		t.Errorf("the DATEV batch must omit only the invoice whose buyer is not remembered: %v\n%s", err, body)
	}
	wantText("/api/v1/suppliers/buyers", string(second.ID))
	wantText("/settings/company", otherBuyer)
	for _, path := range []string{"/api/v1/reports", "/reports", "/reports.csv?by=supplier_reason"} {
		wantText(path, "The invoice was addressed to none of your companies.")
	}

	s.must(admin, "DELETE", "/api/v1/suppliers/buyers/"+string(second.ID), "")
	fourth := upload("T-104", 400, true)
	acknowledge(fourth, "")
	s.must(anna, "POST", "/settings/company/forget-buyer", "buyer="+string(fourth.ID))
	fifth := upload("T-105", 500, true)
	acknowledge(fifth, "")
	s.must(anna, "POST", "/api/v1/documents/"+string(fifth.ID)+"/undo", `{}`)
	sixth := upload("T-106", 600, true)

	key, err := s.admin.NewKey(t.Context(), client.KeyRequest{Name: "branch", Role: "reviewer", Sees: accessscope.Scope{Sources: []string{sixth.Sender}}})
	s.check(err)
	branch := newActor("branch", "reviewer", "")
	branch.key = key.Secret
	s.must(branch, "POST", "/api/v1/documents/"+string(sixth.ID)+"/review", `{"approve":true,"acknowledge":["other_company"]}`)
	if r := s.processed(sixth.ID); r.State != doc.StateDone || r.Safeguards.Acknowledged[0].Remember {
		t.Errorf("after an answer with access to one source, the invoice is %s with %+v", r.State, r.Safeguards)
	}
}

func TestRememberedBuyerInTheBrowser(t *testing.T) {
	t.Parallel()
	b := openTab(t, patience)
	s := newControlledSite(t)
	s.person(s.key("admin", ""), "anna", "admin", "")
	b.do("sign in", chromedp.EmulateViewport(1440, 900), browser.Navigate(s.url+"/login"),
		chromedp.SendKeys(chromedp.CSS(`[name=name]`), "anna"), chromedp.SendKeys(chromedp.CSS(`[name=password]`), testPassword+"\r"),
		chromedp.WaitReady(chromedp.CSS(`body[data-events]`)))
	for i, thisDocumentOnly := range []bool{true, false} {
		r := s.upload("stranger.pdf", testInvoice{number: []string{"T-101", "T-102"}[i], buyer: otherBuyer, net: 100 * (i + 1)}.pdf())
		b.do("open the review screen", browser.Navigate(s.url+"/review/"+string(r.ID)), chromedp.WaitReady(chromedp.CSS(`[data-finding]`)))
		b.until(s, "the finding has the focus", `'finding' in document.activeElement.dataset`)
		b.do("acknowledge", chromedp.Click(chromedp.CSS(`[name=acknowledge]`)))
		if thisDocumentOnly {
			b.do("decline to remember", chromedp.Click(chromedp.CSS(`[type=checkbox][name=remember_buyer]`)))
		}
		b.shot("remember-buyer")
		b.until(s, "the approval is sent", `(() => {
			const desk = document.querySelector('[data-desk]');
			desk?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', ctrlKey: true, bubbles: true }));
			return !desk || 'decidedNow' in desk.dataset;
		})()`)
		// After the last approval, the screen opens the empty queue by itself. That would cancel a navigation of the test.
		b.do("arrive at the empty queue", chromedp.WaitReady(chromedp.CSS(`body[data-events]:not(:has([data-desk]))`)))
		s.site.Until("the invoice is finished", func(context.Context) bool { return s.processed(r.ID).State == doc.StateDone })
		if got := s.processed(r.ID).Safeguards.Acknowledged[0]; got.Remember == thisDocumentOnly {
			t.Errorf("the acknowledgement is %+v, want Remember %t", got, !thisDocumentOnly)
		}
	}
	b.do("open the companies", browser.Navigate(s.url+"/settings/company"), chromedp.WaitVisible(chromedp.CSS(`[data-buyers]`)))
	b.shot("remembered-buyers")
	b.do("open the reports", browser.Navigate(s.url+"/reports"), chromedp.WaitVisible(chromedp.CSS(`.supplier-reasons li`)))
	b.shot("supplier-reasons")
}

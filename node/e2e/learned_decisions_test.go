package e2e_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

func TestUndoRaisesADismissedHold(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	for note, approvals := range map[string]int{"This is not a VAT invoice": 1, "COPY": 2} {
		t.Run(note, func(t *testing.T) {
			s := newSiteWithoutPayments(t)
			upload := func(n int) doc.Record {
				return s.upload(fmt.Sprint(n, ".pdf"), harbourInvoice(n, "Invoice number:", "|||"+note))
			}
			var approved []doc.Record
			for n := range approvals {
				approved = append(approved, upload(n+1))
				_, err := s.admin.Review(t.Context(), approved[n].ID, doc.Correction{Approve: true})
				s.check(err)
			}
			later := upload(3)
			if later.State != doc.StateDone || len(later.Result.DismissedHolds) != 1 {
				t.Fatalf("the later invoice is %s with the dismissed holds %v", later.State, later.Result.DismissedHolds)
			}
			s.must(s.key("admin", ""), "POST", "/api/v1/documents/"+string(approved[0].ID)+"/undo", `{}`)
			later = s.processed(later.ID)
			if later.State != doc.StateReview || describeHolds(later) != describeHolds(approved[0]) {
				t.Errorf("after the undo it is %s with %s, want %s", later.State, describeHolds(later), describeHolds(approved[0]))
			}
		})
	}
}

// The test runs alone, because the screen shows the next document as it was loaded if the node takes over two seconds.
func TestReview_PreloadedDocumentsAreEvaluatedAgain(t *testing.T) {
	b := openTab(t, patience)
	s := newSiteWithoutPayments(t)
	s.person(s.key("admin", ""), "anna", "reviewer", "")
	var ids []doc.ID
	for n := 1; n <= 4; n++ {
		ids = append(ids, s.upload(fmt.Sprint(n, ".pdf"), harbourInvoice(n, "Our mark:")).ID)
	}
	b.do("sign in", browser.Navigate(s.url+"/login"), chromedp.SendKeys(chromedp.CSS(`[name=name]`), "anna"),
		chromedp.SendKeys(chromedp.CSS(`[name=password]`), testPassword+"\r"), chromedp.WaitReady(chromedp.CSS(`body[data-events]`)))
	b.do("open the first", browser.Navigate(s.url+"/review/"+string(ids[0])), chromedp.WaitReady(chromedp.CSS(`[data-approve]`)))
	b.until(s, "two documents are preloaded",
		`performance.getEntriesByType('resource').filter((r) => /\/review\/\w{26}/.test(r.name)).length >= 2`)
	b.until(s, "the approval is sent", `(() => {
		const desk = document.querySelector('[data-desk]');
		const entry = desk.querySelector('[data-item=invoice_number] [data-entry]');
		entry.value = 'RE-1001';
		entry.dispatchEvent(new Event('input', { bubbles: true }));
		desk.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', ctrlKey: true, bubbles: true }));
		return 'decidedNow' in desk.dataset;
	})()`)
	b.do("the review ends without another question", chromedp.WaitVisible(chromedp.CSS(`[data-queue]`)))
	for i, id := range ids {
		s.site.Until("the invoice finishes", func(context.Context) bool { return s.processed(id).State == doc.StateDone })
		if r := s.processed(id); r.Result.Facts().Number != fmt.Sprint("RE-100", i+1) || (r.Review != nil) != (i == 0) {
			t.Errorf("invoice %d has the number %s and the review %v", i+1, r.Result.Facts().Number, r.Review)
		}
	}
}

package e2e_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

func TestSafeguards_Approvals(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newControlledSite(t)
	admin := s.key("admin", "")
	anna, ben := s.person(admin, "anna", "reviewer", ""), s.person(admin, "ben", "reviewer", "")
	wantState := func(r doc.Record, state doc.State, reason doc.ReasonCode) doc.Record {
		t.Helper()
		r = s.processed(r.ID)
		if r.State != state || reason != "" && !r.HasReason(reason) {
			t.Fatalf("%s is %s with reasons %v; want %s %s", r.Name, r.State, r.ReviewReasons, state, reason)
		}
		return r
	}
	path := func(r doc.Record) string { return "/api/v1/documents/" + string(r.ID) }

	// A bulk approval is the first of two and is reported as that. A refused one changes nothing.
	large := s.upload("large.pdf", testInvoice{number: "L-1001", net: 10000}.pdf())
	s.must(admin, "POST", path(large)+"/review", `{"approve":true}`)
	if page := s.must(anna, "POST", "/many/approve", "id="+string(large.ID)); !strings.Contains(page, "1 of them now waits for a second approval") || strings.Contains(page, "Not possible") {
		t.Errorf("the first bulk approval is reported as:\n%s", page)
	}
	large = wantState(large, doc.StateReview, doc.ReasonSecondApproval)
	for _, a := range []*actor{anna, admin} {
		if page := s.must(a, "POST", "/many/approve", "id="+string(large.ID)); !strings.Contains(page, "needs two approvals") || s.processed(large.ID).Revision != large.Revision {
			t.Errorf("the bulk approval by %s was not refused, or changed the document:\n%s", a.name, page)
		}
	}
	list, err := s.admin.List(t.Context(), doc.Query{State: doc.StateReview})
	if err != nil || len(list.Documents) != 1 || len(list.Documents[0].ReviewReasons) != 1 {
		t.Errorf("the list of waiting documents is %+v, error %v; want one document with one reason", list.Documents, err)
	}

	// Replacing the invoice by a correction and undoing that does not finish it.
	other := s.finish(testInvoice{number: "S-2002"})
	s.must(anna, "POST", path(other)+"/duplicates", fmt.Sprintf(`{"answer":"correction","of":%q}`, large.ID))
	wantState(large, doc.StateFailed, "")
	s.must(anna, "POST", path(other)+"/undo", `{}`)
	wantState(large, doc.StateReview, doc.ReasonSecondApproval)
	s.must(ben, "POST", "/many/approve", "id="+string(large.ID))
	wantState(large, doc.StateDone, "")

	// Undoing the rejection of an invoice does not finish it if its duplicate was finished in the meantime.
	first := s.finish(testInvoice{number: "D-3003", net: 300})
	s.must(anna, "POST", path(first)+"/reject", `{"reason":"other"}`)
	s.finish(testInvoice{number: "D-3003", net: 300, heading: "Rechnung "})
	s.must(anna, "POST", path(first)+"/undo", `{}`)
	wantState(first, doc.StateReview, doc.ReasonDuplicate)
}

// A clerk who keeps pressing the key that approves does not approve an invoice to another company.
func TestSafeguards_FindingInTheBrowser(t *testing.T) {
	t.Parallel()
	b := openTab(t, patience)
	s := newControlledSite(t)
	s.person(s.key("admin", ""), "anna", "reviewer", "")
	r := s.upload("stranger.pdf", testInvoice{number: "T-1", buyer: "Tischlerei Beispiel GmbH", net: 10000}.pdf())
	b.do("sign in", chromedp.EmulateViewport(1440, 900), browser.Navigate(s.url+"/login"), chromedp.SendKeys(chromedp.CSS(`[name=name]`), "anna"),
		chromedp.SendKeys(chromedp.CSS(`[name=password]`), testPassword+"\r"), chromedp.WaitReady(chromedp.CSS(`body[data-events]`)))
	b.do("open the document", browser.Navigate(s.url+"/documents/"+string(r.ID)), chromedp.WaitReady(chromedp.CSS(`[data-finding]`)))
	b.shot("finding-document")
	b.do("open the review screen", browser.Navigate(s.url+"/review/"+string(r.ID)), chromedp.WaitReady(chromedp.CSS(`[data-finding]`)))
	b.until(s, "the finding has the focus", `'finding' in document.activeElement.dataset`)
	const pressApprove = `document.querySelector('[data-desk]').dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', ctrlKey: true, bubbles: true }));`
	b.until(s, "the screen asks for the acknowledgement", pressApprove+`document.activeElement.name === 'acknowledge'`)
	if eval[bool](b, strings.Repeat(pressApprove, 3)+`'decidedNow' in document.querySelector('[data-desk]').dataset`) {
		t.Fatal("the document was approved without an acknowledgement")
	}
	b.shot("finding-review")
	b.do("acknowledge", chromedp.Click(chromedp.CSS(`[name=acknowledge]`)))
	b.until(s, "the approval is sent", `(() => { const desk = document.querySelector('[data-desk]'); if (desk) { `+pressApprove+` } return !desk || 'decidedNow' in desk.dataset; })()`)
	s.site.Until("the approval is stored", func(context.Context) bool { return len(s.processed(r.ID).Looks) == 1 })
	if r = s.processed(r.ID); r.HasReason(doc.ReasonOtherCompany) || r.Safeguards.Acknowledged[0].By != "user:anna" ||
		!r.Safeguards.Acknowledged[0].Remember {
		t.Errorf("reasons are %v, safeguards %+v; want the finding acknowledged by anna", r.ReviewReasons, r.Safeguards)
	}
}

// A held answer key does not settle a suspected duplicate; a new press does.
func TestSafeguards_HeldKeyAnswersNothing(t *testing.T) {
	t.Parallel()
	b := openTab(t, patience)
	s := newControlledSite(t)
	s.person(s.key("admin", ""), "anna", "reviewer", "")
	s.finish(testInvoice{number: "D-1", net: 300})
	r := s.upload("again.pdf", testInvoice{number: "D-1", net: 300, heading: "Rechnung "}.pdf())
	b.do("sign in", browser.Navigate(s.url+"/login"), chromedp.SendKeys(chromedp.CSS(`[name=name]`), "anna"),
		chromedp.SendKeys(chromedp.CSS(`[name=password]`), testPassword+"\r"), chromedp.WaitReady(chromedp.CSS(`body[data-events]`)))
	b.do("open the review screen", browser.Navigate(s.url+"/review/"+string(r.ID)), chromedp.WaitReady(chromedp.CSS(`html[data-started] [data-before]`)))
	b.until(s, "the page takes keys", `performance.now() > (window.from ??= performance.now()) + 320`)
	const decides = `(repeat) => {
		document.querySelector('[data-before]').dispatchEvent(new KeyboardEvent('keydown', { key: '1', repeat, bubbles: true }));
		return 'decidedNow' in document.querySelector('[data-desk]').dataset;
	}`
	if got := eval[string](b, `[true, false].map(`+decides+`).join()`); got != "false,true" {
		t.Errorf("whether a held key and a new press decide: got %s, want false,true", got)
	}
}

// until evaluates a script until it returns true.
func (b *tab) until(s *controlledSite, what, script string) {
	b.t.Helper()
	s.site.Until(what, func(context.Context) bool { return eval[bool](b, script) })
}

package e2e_test

import (
	"context"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

func TestRulesInTheBrowser(t *testing.T) {
	t.Parallel()
	b := openTab(t, patience)
	s := newControlledSite(t)
	admin := s.key("admin", "")
	anna := s.person(admin, "anna", "admin", "")
	invoice := s.must(admin, "GET", "/api/v1/types/invoice", "")
	const rules = `"rules":[{"check":"gross_total < 100","message":"The total exceeds the <i>limit</i>."},` +
		`{"check":"present(gross_total)","message":"The total is missing."}]`
	s.must(admin, "PUT", "/api/v1/types/invoice", strings.Replace(invoice, `"rules":[]`, rules, 1))
	r := s.upload("large.pdf", testInvoice{number: "T-101", net: 500}.pdf())
	b.do("sign in", chromedp.EmulateViewport(1440, 900), browser.Navigate(s.url+"/login"),
		chromedp.SendKeys(chromedp.CSS(`[name=name]`), "anna"), chromedp.SendKeys(chromedp.CSS(`[name=password]`), testPassword+"\r"),
		chromedp.WaitReady(chromedp.CSS(`body[data-events]`)))
	b.do("open the review screen", browser.Navigate(s.url+"/review/"+string(r.ID)), chromedp.WaitReady(chromedp.CSS(`[data-rule]`)))
	b.until(s, "the failure has the focus", `'rule' in document.activeElement.dataset`)
	b.until(s, "the message is shown as text at the field",
		`document.querySelector('[data-item=gross_total]').textContent.includes('exceeds the <i>limit</i>.')`)
	const approve = `document.querySelector('[data-desk]')?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', ctrlKey: true, bubbles: true }))`
	b.until(s, "an approval asks for a reason", approve+`, 'overrule' in document.activeElement.dataset`)
	b.do("enter a reason", chromedp.SendKeys(chromedp.CSS(`[data-overrule]`), "Agreed with the director"))
	b.shot("rule-failed")
	b.until(s, "the approval is sent", approve+`, !document.querySelector('[data-desk]:not([data-decided-now])')`)
	// After the last approval, the page opens the inbox by itself, which would cancel a navigation of the test.
	b.do("the review ends", chromedp.WaitVisible(chromedp.CSS(`[data-queue]`)))
	s.site.Until("the invoice is finished", func(context.Context) bool { return s.processed(r.ID).State == doc.StateDone })
	if page := s.must(anna, "GET", "/documents/"+string(r.ID), ""); !strings.Contains(page, "overruled the rule") ||
		!strings.Contains(page, "Agreed with the director") {
		t.Errorf("the history lacks the overruling:\n%s", page)
	}

	const undefined = `"rules":[{"check":"gross_total / (net_total - net_total) < 2","message":"The tax is too high."}]`
	s.must(admin, "PUT", "/api/v1/types/invoice", strings.Replace(invoice, `"rules":[]`, undefined, 1))
	r = s.upload("other.pdf", testInvoice{number: "T-102", net: 700}.pdf())
	b.do("open the other invoice", browser.Navigate(s.url+"/review/"+string(r.ID)), chromedp.WaitReady(chromedp.CSS(`[data-rule]`)))
	b.until(s, "the cause is the heading", `document.querySelector('[data-rule] h2').textContent === 'The calculation divides by zero.'`)
	b.shot("rule-not-evaluated")
}

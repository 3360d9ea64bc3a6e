package ui_test

import (
	"testing"

	"github.com/chromedp/chromedp"
)

// An admin reaches two-person approval from the menu and sets a threshold, which the type editor then leaves alone.
func TestTwoPersonApprovalSetting(t *testing.T) {
	t.Parallel()
	s := openSite(t, true)
	b := openTab(t, s)
	b.enter()
	b.size(1440, 900)
	b.open("/settings")
	b.do("open the limits", chromedp.Click(chromedp.CSS(`.gallery [href="/settings/approval"]`)))
	b.until("the form is ready", `document.querySelector('[data-limits]') && 'started' in document.documentElement.dataset`)
	b.do("enter two currencies", chromedp.Focus(chromedp.CSS(`[name="currency.invoice"]`)), chromedp.KeyEvent("eur\t5000"),
		chromedp.Click(chromedp.CSS(`#limits-invoice [data-add-limit]`)), chromedp.KeyEvent("CZK\t120000"))
	b.do("set one limit for receipts", chromedp.Click(chromedp.CSS(`#limits-receipt summary`)),
		chromedp.SendKeys(chromedp.CSS(`#threshold-receipt`), "5000\r"), chromedp.WaitReady(chromedp.CSS(`.notice.good`)))
	b.shot("approval-limits")
	if got, err := s.types.Get(t.Context(), "invoice"); err != nil || got.ApprovalLimits() != "120000 CZK, 5000 EUR" {
		t.Errorf("invoices have the limits %q (%v), want both currencies", got.ApprovalLimits(), err)
	}
	b.open("/types/receipt/edit")
	e := typeEditor{b}
	e.waitForDocument()
	e.setValue("#title", "Receipts")
	if got := e.save(s, "receipt"); got.TwoFrom != "5000" || got.Title != "Receipts" {
		t.Errorf("type %q has the threshold %q, want a new title and 5000", got.Title, got.TwoFrom)
	}
}

package ui_test

import (
	"testing"

	"github.com/chromedp/chromedp"
)

// An admin reaches two-person approval from the menu and sets a threshold, which the type editor then leaves alone.
func TestTwoPersonApprovalSetting(t *testing.T) {
	t.Parallel()
	s := openSite(t, true)
	b := openTab(t, openBrowser(t), s)
	b.enter()
	b.size(1440, 900)
	b.open("/settings")
	b.do("set the threshold", chromedp.Click(chromedp.CSS(`.gallery [href="/settings/approval"]`)),
		chromedp.SendKeys(chromedp.CSS(`#threshold-receipt`), "5000\r"), chromedp.WaitReady(chromedp.CSS(`.notice.good`)))
	b.open("/types/receipt/edit")
	b.do("rename the type", chromedp.SendKeys(chromedp.CSS(`.type-form [name=title]`), "s"), chromedp.Click(chromedp.CSS(`.form-foot [value=try]`)),
		chromedp.Click(chromedp.CSS(`.form-foot [value=save]`)), chromedp.WaitReady(chromedp.CSS(`.specs`)))
	got, err := s.types.Get(t.Context(), "receipt")
	if err != nil || got.TwoFrom != "5000" || got.Title == "Receipt" {
		t.Errorf("type %q has the threshold %q (%v), want a new title and 5000", got.Title, got.TwoFrom, err)
	}
}

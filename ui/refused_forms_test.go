package ui_test

import (
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

// The handler of this form only returns its error, so the server has to show the list again.
func TestRefusedFormReturnsToItsPage(t *testing.T) {
	t.Parallel()
	_, a := openAdmin(t)
	a.open("/documents?state=done")
	a.do("save a view without a name", chromedp.Click(chromedp.CSS(`.kept summary`)), chromedp.SendKeys(chromedp.CSS(`.kept [name=name]`), " \r"),
		chromedp.WaitVisible(chromedp.CSS(`html[data-started] .kept [role=alert]`)))
	a.shot("view-refused")
	a.expect("400")
	if got := eval[string](a.tab, `document.querySelector('.kept [name=name]').value + location.pathname + location.search`); got != " /documents?state=done" {
		t.Errorf("the input and the address are %q", got)
	}
}

func TestAuditDatesAreThoseOfTheBrowser(t *testing.T) {
	t.Parallel()
	s, a := openAdmin(t)
	s.mu.Lock()
	s.deeds = append(s.deeds, doc.AuditEvent{At: time.Date(2026, 5, 11, 23, 0, 0, 0, time.UTC), Name: "emil", Action: "type.put", Status: 200})
	s.mu.Unlock()
	if _, err := chromedp.Call(a.ctx, emulation.SetTimezoneOverride, emulation.SetTimezoneOverrideParams{TimezoneID: "Europe/Berlin"}); err != nil {
		t.Fatal(err)
	}
	a.open("/audit")
	a.do("choose 12 May", chromedp.SetValue(chromedp.CSS(`[name=from]`), "2026-05-12"), chromedp.SetValue(chromedp.CSS(`[name=to]`), "2026-05-12"),
		chromedp.Submit(chromedp.CSS(`[name=to]`)))
	a.until("only the event of that night is listed", `location.search.includes('from=2026') &&
		document.querySelectorAll('.audit-events tbody tr').length === 1 && document.querySelector('.audit-events [href*=emil]')`)
}

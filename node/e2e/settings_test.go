package e2e_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// An admin follows the checklist to the backups, adds a schedule, edits it, and opens the manual's section.
func TestChecklistLeadsToAnEditableBackup(t *testing.T) {
	t.Parallel()
	b := openTab(t, patience)
	p := newProcess(t)
	p.start()
	p.ready()
	b.signUp(p, "http://"+p.addr)
	folder := t.TempDir()
	b.do("add a schedule", chromedp.Click(chromedp.CSS(`.checklist [href="/settings/outputs?kind=backups"]`)), chromedp.Click(chromedp.CSS(`[data-add]`)),
		chromedp.SendKeys(chromedp.CSS(`#add [name=name]`), "Nightly Copy"), chromedp.Click(chromedp.CSS(`#add [name=unencrypted]`)),
		chromedp.SendKeys(chromedp.CSS(`#add [name=address]`), folder+"\r"), chromedp.WaitReady(chromedp.CSS(`.notice.good`)))
	// The page replaces the row once the schedule has started. That keeps the focus, but can lose a click.
	b.do("edit it", chromedp.Focus(chromedp.CSS(`[href$="&edit=nightly-copy#add"]`)), chromedp.KeyEvent("\r"), chromedp.WaitReady(chromedp.CSS(`[name=editing]`)),
		chromedp.SendKeys(chromedp.CSS(`#add [name=keep]`), "30\r"), chromedp.WaitReady(chromedp.CSS(`.notice.good`)))
	b.do("add another with the same name", chromedp.Click(chromedp.CSS(`[data-add]`)), chromedp.SendKeys(chromedp.CSS(`#add [name=name]`), "nightly copy"),
		chromedp.Click(chromedp.CSS(`#add [name=unencrypted]`)),
		chromedp.SendKeys(chromedp.CSS(`#add [name=address]`), t.TempDir()+"\r"), chromedp.WaitVisible(chromedp.CSS(`#add .notice.bad`)))
	var saved []struct{ Setting map[string]any }
	p.ask(http.MethodGet, "/api/v1/backups", "", http.StatusOK, &saved)
	if len(saved) != 1 || fmt.Sprint(saved[0].Setting) != fmt.Sprint(map[string]any{"address": folder, "keep": "30", "unencrypted": true}) {
		t.Errorf("the schedules are %v", saved)
	}
	help := eval[string](b, `document.querySelector('[data-panel-help]').href`)
	b.do("open the manual", browser.Navigate(help), chromedp.WaitReady(chromedp.CSS(`#schedule-backups:target`)))
}

package ui_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// An admin connects a bucket that is away at first, pauses it and takes it away again.
func TestABucketIsConnected(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	b := openTab(t, s)
	b.signIn()
	b.open("/settings/inputs")
	b.do("choose the kind", chromedp.Click(chromedp.CSS(`[href="#kinds"]`)), chromedp.Click(chromedp.CSS(`#kinds [href*="kind=bucket"]`)),
		chromedp.WaitReady(chromedp.CSS(`#add[open]`)))
	s.buckets.mu.Lock()
	s.buckets.away = "minio.example is unreachable: check that it is running"
	s.buckets.mu.Unlock()
	b.do("add a bucket", chromedp.SendKeys(chromedp.CSS(`#add [name=name]`), "Scans"), chromedp.SendKeys(chromedp.CSS(`#add [name=key]`), "recto"), chromedp.SendKeys(chromedp.CSS(`#add [name=secret]`), "tea for two"),
		chromedp.SendKeys(chromedp.CSS(`#add [name=url]`), "minio.example:9000/inbox/scans/\r"), chromedp.WaitReady(chromedp.CSS(`.notice.bad`)))
	if text := eval[string](b, `document.querySelector('.notice.bad').textContent`); !strings.Contains(text, "is unreachable") {
		t.Errorf("it says %q", text)
	}
	if url := eval[string](b, `document.querySelector('#add [name=url]').value`); url != "minio.example:9000/inbox/scans/" {
		t.Errorf("what was typed became %q", url)
	}
	if secret := eval[string](b, `document.querySelector('#add [name=secret]').value`); secret != "" {
		t.Error("the secret is sent back")
	}
	b.do("keep it all the same", chromedp.Click(chromedp.CSS(`#add [name=anyway]`)), chromedp.Click(chromedp.CSS(`#add .primary`)), chromedp.WaitReady(chromedp.CSS(`.notice.good .abilities`)))
	b.shot("buckets-added")
	b.do("pause it", chromedp.Click(chromedp.CSS(`.folk summary`)), chromedp.Click(chromedp.CSS(`[action="/destinations/buckets/scans/pause"] button`)), chromedp.WaitReady(chromedp.CSS(`[action="/destinations/buckets/scans/resume"]`)))
	s.buckets.mu.Lock()
	s.buckets.away = ""
	s.buckets.mu.Unlock()
	b.open("/destinations/buckets?edit=scans")
	b.do("change it: it stays paused", chromedp.Click(chromedp.CSS(`#add .primary`)), chromedp.WaitReady(chromedp.CSS(`.abilities`)), chromedp.WaitReady(chromedp.CSS(`[action="/destinations/buckets/scans/resume"]`)))
	b.do("remove it", chromedp.Click(chromedp.CSS(`.folk summary`)))
	b.confirmRemoval(`[action="/destinations/buckets/scans/remove"]`)
	b.do("see the empty panel", chromedp.WaitReady(chromedp.CSS(`.kind-panel:not(:has(.systems)) > #add`)))
}

// A receiver is added, its secret shown once, and a message sent again.
func TestAReceiverIsTold(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	var got atomic.Int64
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		got.Add(1)
		w.WriteHeader(http.StatusNoContent)
	}))
	t.Cleanup(receiver.Close)
	s.hooks.Start()
	t.Cleanup(s.hooks.Stop)
	b := openTab(t, s)
	b.signIn()
	b.open("/destinations/webhooks#add")
	b.do("add one inside the site without naming its address", chromedp.SendKeys(chromedp.CSS(`#add [name=name]`), "ERP"), chromedp.SendKeys(chromedp.CSS(`#add [name=url]`), receiver.URL+"\r"), chromedp.WaitReady(chromedp.CSS(`.notice.bad`)))
	b.expect("400")
	b.do("name it", chromedp.SendKeys(chromedp.CSS(`#add [name=private]`), "127.0.0.1\r"), chromedp.WaitReady(chromedp.CSS(`.once input`)))
	b.shot("webhooks-added")
	secret := eval[string](b, `document.querySelector('.once input').value`)
	if !strings.HasPrefix(secret, "whsec_") || eval[string](b, `document.querySelector('.notice.good').textContent`) == "" || got.Load() != 1 {
		t.Errorf("secret %q after %d messages", secret, got.Load())
	}
	b.open("/destinations/webhooks")
	if eval[bool](b, `document.body.innerHTML.includes('whsec_')`) {
		t.Error("the secret is shown again")
	}
	b.open("/destinations/webhooks?edit=erp")
	const withdraws = `document.querySelector('#add [name=withdrawals]').checked`
	if !eval[bool](b, withdraws) {
		t.Error("a new webhook sends no withdrawals")
	}
	b.do("edit it", chromedp.Click(chromedp.CSS(`#add [name=only_sure]`)), chromedp.Click(chromedp.CSS(`#add [name=withdrawals]`)),
		chromedp.Click(chromedp.CSS(`#add .primary`)), chromedp.WaitReady(chromedp.CSS(`.notice.good`)))
	if list, err := s.hooks.List(t.Context()); err != nil || len(list) != 1 || !list[0].OnlySure || list[0].URL != receiver.URL || len(list[0].Private) != 1 {
		t.Errorf("after editing, the webhooks are %+v (%v)", list, err)
	}
	if b.open("/destinations/webhooks?edit=erp"); eval[bool](b, withdraws) {
		t.Error("the form has not disabled withdrawals")
	}
	b.open("/destinations/webhooks")
	yesterday := time.Now().UTC().AddDate(0, 0, -1).Format(time.DateOnly) // just after midnight, nothing has changed today
	b.do("send again what changed since yesterday", chromedp.Click(chromedp.CSS(`.folk summary`)), chromedp.SetValue(chromedp.CSS(`[name=since]`), yesterday),
		chromedp.Click(chromedp.CSS(`[action="/destinations/webhooks/erp/replay"] button`)))
	for end := time.Now().Add(patience); !eval[bool](b, `!!document.querySelector('html[data-started] [action*="/documents/"]')`); b.open("/destinations/webhooks") {
		if time.Now().After(end) {
			t.Fatal("what was sent is not listed")
		}
	}
	b.do("send one again", chromedp.Click(chromedp.CSS(`[action*="/documents/"] button`)), chromedp.WaitReady(chromedp.CSS(`.notice.good`)))
	b.look("webhooks", "/destinations/webhooks")
	s.buckets.mu.Lock()
	s.buckets.list = dayOfBuckets()
	s.buckets.mu.Unlock()
	b.look("connections", "/settings/inputs")
	b.look("buckets", "/destinations/buckets")
	if err := s.auth.SetLanguage(t.Context(), "anna", "de"); err != nil { // has longer words
		t.Fatal(err)
	}
	b.look("connections-german", "/settings/inputs")
	b.look("webhooks-german", "/destinations/webhooks")
}

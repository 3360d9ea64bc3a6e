package e2e_test

import (
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// TestFirstDay does what a new user does, with the built binary and a real
// browser: follow the link the console shows, make an account, add a file, look
// at its fields on the page. RECTO_SCREENSHOTS keeps a picture.
func TestFirstDay(t *testing.T) {
	t.Parallel()
	b := openTab(t, deadline.Journey)
	sample, err := filepath.Abs("../../packaging/samples/e-invoice.pdf")
	if err != nil {
		t.Fatal(err)
	}
	p := newProcess(t)
	p.keepsPaymentSetting = true
	p.start()
	p.ready()
	b.signUp(p, "http://"+p.addr)
	b.do("add a file", chromedp.SetUploadFiles(chromedp.CSS(`input[type=file]`), []string{sample}))
	p.settled(1)
	doc := p.all()[0]
	b.do("open the document", browser.Navigate("http://"+p.addr+"/documents/"+string(doc.ID)), chromedp.WaitReady(chromedp.CSS(`html[data-started]`)))
	for _, want := range []string{
		`document.body.innerText.includes("RE-2025/0417")`, // a value of the e-invoice
		`document.querySelectorAll("svg [data-box], svg rect").length > 5`,
		`[...document.images].some(i => i.naturalWidth > 500)`, // the page itself
	} {
		if _, err := chromedp.Run(b.ctx, chromedp.Poll[chromedp.Void](want, chromedp.WithPollingTimeout(patience))); err != nil {
			t.Errorf("%s: %v", want, err)
		}
	}
	b.shot("first-day")
}

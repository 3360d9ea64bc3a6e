package e2e_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// A reviewer corrects a total from 840 to 480 while a real node's model is still reading. The model's answer appears
// beside the entry, and the exports pay what was approved.
func TestCorrectionInTheBrowserIsPaid(t *testing.T) {
	t.Parallel()
	b, p, totals := openTab(t, deadline.Journey), newProcess(t), make(chan string, 1)
	p.keepsPaymentSetting = true
	p.start()
	p.ready()
	origin := "http://" + p.addr
	b.signUp(p, origin)
	provider := fmt.Sprintf(`{"name":"cpu","kind":"compatible","url":%q,"model":"small","lan":true,"on":true,"abilities":{"schema":true}}`, slowModel(t, totals))
	p.ask(http.MethodPut, "/api/v1/llm", `{"providers":[`+provider+`]}`, http.StatusOK, nil)
	// The total is wrong, and its label does not also name the amount due, which is therefore derived.
	misprint := strings.NewReplacer("19 %", "20 %", "76,00", "80,00", "476,00", "840,00", "Gesamtbetrag", "Bruttobetrag")
	page := misprint.Replace(testInvoice{number: "R-100", net: 400}.page())
	id := p.deliver("a.pdf", "invoice", pdfOfPages(page)).ID

	const total = `[data-item=gross_total] [data-entry]`
	b.do("type over the total", browser.Navigate(origin+"/documents/"+string(id)), chromedp.WaitReady(chromedp.CSS(`html[data-started] [data-model-reading]`)),
		chromedp.Click(chromedp.CSS(total+`[value="840.00"]`)), chromedp.KeyEvent("48"))
	totals <- "840,00"
	b.do("finish the entry after the model's answer", chromedp.WaitVisible(chromedp.CSS(`[data-late-notice]`)), chromedp.KeyEvent("0"))
	if got := eval[string](b, `document.querySelector('`+total+`').value`); got != "480" {
		t.Fatalf("the total on the screen is %q, want 480", got)
	}
	p.until("the invoice is approved", func() bool { // the screen may ask first
		b.do("approve", chromedp.KeyEvent("\r", chromedp.KeyModifiers(chromedp.ModifierCtrl)))
		return p.record(id).State == doc.StateDone
	})
	for path, want := range map[string]string{
		"/api/v1/documents/" + string(id) + "/ubl": ">480.00</cbc:PayableAmount>",
		"/api/v1/export?format=csv&type=invoice":   "480.00",
	} {
		code, body, err := p.call(http.MethodGet, path, nil)
		if err != nil || code != http.StatusOK || !strings.Contains(string(body), want) || strings.Contains(string(body), "840.00") {
			t.Errorf("%s: %d, %v; want %s and no 840.00 in\n%s", path, code, err, want, body)
		}
	}
}

package e2e_test

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

func TestStation_ShowsWhatAStackBecame(t *testing.T) {
	t.Parallel()
	browser.Find(t) // skips before the node starts
	s := startScopedSite(t)
	key, err := s.member.NewKey(t.Context(), client.KeyRequest{Name: "Post room", Role: "station"})
	s.must(nil, err)
	file := filepath.Join(t.TempDir(), "morning post.pdf")
	s.must(nil, os.WriteFile(file, batchPDF(glazierInvoice(1), glazierInvoice(2), secrecyAgreement()), 0o600))
	tab := browser.NewTab(t, deadline.Event)
	s.must(nil, browser.Do(tab, chromedp.EmulateViewport(1024, 768), browser.Navigate(s.url+"/station"), chromedp.WaitReady(chromedp.CSS(`input[name=password]`)),
		chromedp.SendKeys(chromedp.CSS(`input[name=name]`), key.Login), chromedp.SendKeys(chromedp.CSS(`input[name=password]`), key.Password),
		chromedp.Click(chromedp.CSS(`.door .primary`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] [data-drop-files]`)),
		chromedp.SetUploadFiles(chromedp.CSS(`[data-drop-files]`), []string{file})))
	await := func(selector string, want ...string) (text string) {
		t.Helper()
		s.site.Until(selector+" shows "+strings.Join(want, " and "), func(context.Context) bool {
			text, _ = chromedp.Run(tab, chromedp.Evaluate[string](`document.querySelector('`+selector+`')?.innerText.replace(/\s+/g, ' ') ?? ''`))
			for _, part := range want {
				if !strings.Contains(text, part) {
					return false
				}
			}
			return true
		})
		return text
	}
	for _, selector := range []string{".tray-note", ".board-papers"} {
		await(selector, "2 documents · 2 × Invoice", "for review · 1 may have to be split further")
	}
	if dir := os.Getenv("RECTO_SCREENSHOTS"); dir != "" {
		png, err := chromedp.Run(tab, chromedp.FullScreenshot(100))
		s.must(nil, err)
		s.must(nil, os.WriteFile(filepath.Join(dir, "station-stack.png"), png, 0o600))
	}

	list, err := s.member.List(t.Context(), doc.Query{Role: doc.AsContainer})
	s.must(nil, err)
	part := s.settled(list.Documents[0].ID).Children[1]
	s.send(s.admin, "POST", documentPath(part)+"/split", `{"documents":[{"pages":[1]},{"pages":[2]}]}`, http.StatusOK)
	text := await(".board-papers", "3 documents · 2 × Invoice, 1 × Contract")
	if strings.Count(text, "morning post") != 1 || strings.Contains(text, "split further") {
		t.Errorf("after the split, the page shows %q", text)
	}
	s.lacks(s.key("reviewer", "invoice"), "Contract", "/station")
	s.lacks(s.key("reviewer", "invoice"), "morning post", "/station")
}

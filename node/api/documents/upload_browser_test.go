//go:build !core

package documents_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// A clerk joins fronts and backs on the overview, and a device's user does so at the station.
func TestJoinedUpload_InTheBrowser(t *testing.T) {
	browser.Find(t)
	defer browser.Close()
	s := startJoinSite(t)
	_, deviceKey, err := s.CreateKey(t.Context(), "Copier", "station", time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ name, path, key, fronts, backs, want, shown string }{
		{"overview", "/", s.key, "Alpha Bravo", "Yankee Xray", "Alpha Xray Bravo Yankee", `.tray-item[data-settled] a[href]`},
		{"station", "/station", deviceKey, "Echo Golf", "Hotel Foxtrot", "Echo Foxtrot Golf Hotel", `[data-paper]:not([data-paper=arrived])`},
	} {
		ctx, dir := browser.NewTab(t, deadline.Event), t.TempDir()
		files := []string{filepath.Join(dir, c.name+" fronts.pdf"), filepath.Join(dir, c.name+" backs.pdf")}
		os.WriteFile(files[0], textPDF(c.fronts), 0o600)
		os.WriteFile(files[1], textPDF(c.backs), 0o600)
		do := func(what string, steps ...chromedp.Action[chromedp.Void]) {
			t.Helper()
			err := browser.Do(ctx, steps...)
			if dir := os.Getenv("RECTO_SCREENSHOTS"); dir != "" {
				png, _ := chromedp.Run(ctx, chromedp.CaptureScreenshot())
				os.WriteFile(filepath.Join(dir, "join-"+c.name+"-"+what+".png"), png, 0o600)
			}
			if err != nil {
				t.Fatalf("%s, %s: %v", c.name, what, err)
			}
		}
		do("size", chromedp.EmulateViewport(1280, 900))
		if _, err := chromedp.Call(ctx, network.Enable, network.EnableParams{}); err != nil {
			t.Fatal(err)
		}
		if _, err := chromedp.Call(ctx, network.SetExtraHTTPHeaders, network.SetExtraHTTPHeadersParams{Headers: network.Headers{"Authorization": "Bearer " + c.key}}); err != nil {
			t.Fatal(err)
		}
		do("open", browser.Navigate(s.url+c.path), chromedp.WaitReady(chromedp.CSS(`.scripted [data-join]`)))
		// Sorted by name, the backs come first, so the user moves the fronts up.
		do("choose", chromedp.Click(chromedp.CSS(`[data-join]`)), chromedp.WaitVisible(chromedp.CSS(`[data-join-order]`)),
			chromedp.SetUploadFiles(chromedp.CSS(`[data-drop-files]`), files), chromedp.Click(chromedp.CSS(`[data-join-action=up]`)),
			chromedp.SendKeys(chromedp.CSS(`[data-join-order]`), "F"))
		do("upload", chromedp.Click(chromedp.CSS(`[data-join-action=send]`)), chromedp.WaitReady(chromedp.CSS(`[data-join]:not(:checked)`)),
			chromedp.WaitReady(chromedp.CSS(`.tray-item[data-settled]`)), chromedp.WaitReady(chromedp.CSS(c.shown)))
		list, err := s.List(t.Context(), doc.Query{Channel: "archive", Limit: 1})
		if err != nil || len(list.Documents) != 1 {
			t.Fatalf("%s: %+v, %v", c.name, list, err)
		}
		rec, err := s.Get(t.Context(), list.Documents[0].ID)
		if pages := s.pages(t, rec); err != nil || pages != c.want || !strings.HasPrefix(rec.Name, c.name) {
			t.Errorf("%s: %s has the pages %s, want %s: %v", c.name, rec.Name, pages, c.want, err)
		}
		do("result", chromedp.WaitReady(chromedp.CSS(`.tray-item[data-state=`+string(rec.State)+`]`)))
	}
}

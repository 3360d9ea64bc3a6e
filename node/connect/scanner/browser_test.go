//go:build !core

package scanner_test

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/connect/scanner"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// A person scans a stack, then its back sides, takes a page out, and all of it is one document.
func TestScan_InTheBrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("starts a node and a browser")
	}
	browser.Find(t) // skips before the node starts
	s := nodetest.New(t, nil)
	m := s.Add()
	address, more := scanner.NewCopier(t, 3)
	if err := m.Call(t.Context(), http.MethodPut, "/api/v1/scanner/copier", scanner.Scanner{Address: address}, nil); err != nil {
		t.Fatal(err)
	}
	access, err := node.LocalAccess(m.Data)
	if err != nil {
		t.Fatal(err)
	}
	ctx := browser.NewTab(t, deadline.Event)
	shot := func(name string) {
		dir := os.Getenv("RECTO_SCREENSHOTS")
		if dir == "" {
			return
		}
		png, err := chromedp.Run(ctx, chromedp.CaptureScreenshot())
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, "scan-"+name+".png"), png, 0o600)
		}
		if err != nil {
			t.Log(err)
		}
	}
	do := func(what string, steps ...chromedp.Action[chromedp.Void]) {
		t.Helper()
		if err := browser.Do(ctx, steps...); err != nil {
			shot("failed")
			t.Fatalf("%s: %v", what, err)
		}
	}
	do("open a tab", chromedp.EmulateViewport(1280, 900))
	if _, err := chromedp.Call(ctx, network.Enable, network.EnableParams{}); err != nil {
		t.Fatal(err)
	}
	if _, err := chromedp.Call(ctx, network.SetExtraHTTPHeaders, network.SetExtraHTTPHeadersParams{Headers: network.Headers{"Authorization": "Bearer " + access.Key}}); err != nil {
		t.Fatal(err)
	}
	do("scan", browser.Navigate(access.URL+"/scan"), chromedp.WaitReady(chromedp.CSS(`#scan .primary`)))
	shot("empty")
	do("scan", chromedp.Click(chromedp.CSS(`#scan .primary`)), chromedp.WaitReady(chromedp.CSS(`.scan-sheets li:nth-child(3) img`)), chromedp.WaitReady(chromedp.CSS(`[value=backs]`)))
	shot("fronts")
	more(3)
	do("scan the back sides", chromedp.Click(chromedp.CSS(`[value=backs]`)), chromedp.WaitReady(chromedp.CSS(`.scan-sheets li:nth-child(6) img`)), chromedp.WaitReady(chromedp.CSS(`[form=scan-send]:not([disabled])`)))
	do("open the menu of a page", chromedp.Click(chromedp.CSS(`.scan-sheets li:nth-child(6) summary`)), chromedp.WaitVisible(chromedp.CSS(`.scan-sheets li:nth-child(6) .tone-bad`)))
	shot("menu")
	do("take it out", chromedp.Click(chromedp.CSS(`.scan-sheets li:nth-child(6) .tone-bad`)), chromedp.WaitReady(chromedp.CSS(`.scan-sheets:not(:has(li:nth-child(6)))`)))
	do("send", chromedp.Click(chromedp.CSS(`[form=scan-send]`)), chromedp.WaitReady(chromedp.CSS(`[data-doc]`)))
	shot("document")
	s.Until("it is one document of five pages", func(ctx context.Context) bool {
		list, err := m.List(ctx, doc.Query{})
		return err == nil && len(list.Documents) == 1 && list.Documents[0].State.Settled() && list.Documents[0].Pages == 5
	})
}

func TestMain(m *testing.M) {
	defer browser.Close()
	m.Run()
}

//go:build !core

package station_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/jpeg"
	_ "image/png"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

const samples = "../../../packaging/samples/"

// The tests begin at noon, so that no day ends between a scan and a look at today's.
// The process restarts in that time zone, because assigning time.Local would race with a timer of the NATS server.
func TestMain(m *testing.M) {
	zone := fmt.Sprintf("Etc/GMT%+d", time.Now().UTC().Hour()-12) // Etc/GMT+2 is two hours behind UTC
	if os.Getenv("TZ") != zone {
		self, err := os.Executable()
		if err := errors.Join(err, os.Setenv("TZ", zone)); err != nil {
			panic(err)
		}
		panic(syscall.Exec(self, os.Args, os.Environ()))
	}
	defer browser.Close()
	m.Run()
}

// tool runs a program that makes files for the test.
func tool(t *testing.T, name string, args ...string) {
	t.Helper()
	path := testenv.Tool(t, name)
	if out, err := exec.CommandContext(t.Context(), path, args...).CombinedOutput(); err != nil {
		t.Fatalf("%s: %v %s", name, err, out)
	}
}

// scans are pictures of one paper as people scan it.
func scans(t *testing.T) map[string][]byte {
	t.Helper()
	dir := t.TempDir()
	tool(t, "pdftoppm", "-r", "150", "-png", "-singlefile", samples+"e-invoice.pdf", dir+"/page")
	f, err := os.Open(dir + "/page.png")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	page, _, err := image.Decode(f)
	if err != nil {
		t.Fatal(err)
	}
	picture := func(from int, grey func(uint8) uint8) []byte {
		b := page.Bounds()
		out := image.NewGray(image.Rect(0, 0, b.Dx()-from, b.Dy()))
		for y := range b.Dy() {
			for x := range b.Dx() - from {
				out.SetGray(x, y, color.Gray{Y: grey(color.GrayModel.Convert(page.At(b.Min.X+from+x, b.Min.Y+y)).(color.Gray).Y)})
			}
		}
		var raw bytes.Buffer
		if err := jpeg.Encode(&raw, out, &jpeg.Options{Quality: 85}); err != nil {
			t.Fatal(err)
		}
		return raw.Bytes()
	}
	tool(t, "qpdf", "--encrypt", "secret", "owner", "256", "--", samples+"receipt-cafe.pdf", dir+"/locked.pdf")
	locked, err := os.ReadFile(dir + "/locked.pdf")
	if err != nil {
		t.Fatal(err)
	}
	return map[string][]byte{
		"fine.jpg": picture(0, func(v uint8) uint8 { return v }), "dark.jpg": picture(0, func(v uint8) uint8 { return v / 40 }),
		"cut.jpg": picture(page.Bounds().Dx()/8, func(v uint8) uint8 { return v }), "empty.jpg": picture(0, func(uint8) uint8 { return 250 }), "locked.pdf": locked,
	}
}

// The tablet beside a copier signs in as the copier, says which papers to scan again and why, and opens a file with its password.
func TestTablet_InTheBrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("starts a node and a browser")
	}
	browser.Find(t) // skips before the node starts
	s := nodetest.New(t, nil)
	m := s.Add()
	key, err := m.NewKey(t.Context(), client.KeyRequest{Name: "Copier, 2nd floor", Role: "station"})
	if err != nil {
		t.Fatal(err)
	}
	access, err := node.LocalAccess(m.Data)
	if err != nil {
		t.Fatal(err)
	}
	for name, raw := range scans(t) {
		q, err := http.NewRequestWithContext(t.Context(), http.MethodPut, access.URL+"/api/v1/documents/"+name, bytes.NewReader(raw))
		if err != nil {
			t.Fatal(err)
		}
		q.SetBasicAuth(key.Login, key.Password)
		answer, err := http.DefaultClient.Do(q)
		if err != nil {
			t.Fatal(err)
		}
		answer.Body.Close()
		if answer.StatusCode != http.StatusAccepted {
			t.Fatalf("%s: %s", name, answer.Status)
		}
	}
	s.Until("all are read", func(ctx context.Context) bool {
		list, err := m.List(ctx, doc.Query{})
		if err != nil {
			return false
		}
		settled := len(list.Documents) == 5
		for _, d := range list.Documents {
			settled = settled && d.State.Settled()
		}
		return settled
	})

	ctx := browser.NewTab(t, deadline.Event)
	shot := func(name string) {
		dir := os.Getenv("RECTO_SCREENSHOTS")
		if dir == "" {
			return
		}
		png, err := chromedp.Run(ctx, chromedp.FullScreenshot(100))
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, "tablet-"+name+".png"), png, 0o600)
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
	speak := func(language string) {
		t.Helper()
		if _, err := chromedp.Call(ctx, network.SetExtraHTTPHeaders, network.SetExtraHTTPHeadersParams{Headers: network.Headers{"Accept-Language": language}}); err != nil {
			t.Fatal(err)
		}
	}
	do("open a tab", chromedp.EmulateViewport(1024, 768))
	if _, err := chromedp.Call(ctx, network.Enable, network.EnableParams{}); err != nil {
		t.Fatal(err)
	}
	do("sign in as the copier", browser.Navigate(access.URL+"/station"), chromedp.WaitReady(chromedp.CSS(`input[name=password]`)),
		chromedp.SendKeys(chromedp.CSS(`input[name=name]`), key.Login), chromedp.SendKeys(chromedp.CSS(`input[name=password]`), key.Password), chromedp.Click(chromedp.CSS(`.door .primary`)),
		chromedp.WaitReady(chromedp.CSS(`[data-paper=password] input[type=password]`)))
	for _, language := range []string{"en", "de", "fr"} {
		speak(language)
		for size, width := range map[string]int64{"390": 390, "1024": 1024} {
			do("look at it", chromedp.EmulateViewport(width, 800), browser.Navigate(access.URL+"/station"), chromedp.WaitReady(chromedp.CSS(`[data-paper=password]`)))
			shot(language + "-" + size)
		}
	}
	speak("en")
	do("reload", browser.Navigate(access.URL+"/station"), chromedp.WaitReady(chromedp.CSS(`[data-paper=password]`)))
	text, err := chromedp.Run(ctx, chromedp.Text(chromedp.CSS(`.board`)))
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"too dark to read", "cut off at the left edge", "The scan is empty", "Needs a password", "Processed"} {
		if !strings.Contains(text, want) {
			t.Errorf("the page does not say %q:\n%s", want, text)
		}
	}
	do("enter a wrong password", chromedp.SendKeys(chromedp.CSS(`[data-paper] input[type=password]`), "wrong\r"))
	s.Until("the page says that the password is wrong", func(context.Context) bool {
		text, err := chromedp.Run(ctx, chromedp.Evaluate[string](`document.querySelector('.board')?.textContent ?? ''`))
		return err == nil && strings.Contains(text, "The password is wrong")
	})
	do("open the file", chromedp.SendKeys(chromedp.CSS(`[data-paper] input[type=password]`), "secret"), chromedp.Click(chromedp.CSS(`[data-paper=password] .primary`)),
		chromedp.WaitReady(chromedp.CSS(`.board:not(:has([data-paper=password])):not(:has([data-paper=arrived]))`)))
	shot("opened")
	do("sign out", chromedp.Click(chromedp.CSS(`[action="/logout"] button`)), chromedp.WaitReady(chromedp.CSS(`[data-station-hint]`)))
	do("stay signed out", browser.Navigate(access.URL+"/station"), chromedp.WaitReady(chromedp.CSS(`[data-station-hint]`)))
}

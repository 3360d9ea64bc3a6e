package e2e_test

import (
	"io"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/emersion/go-smtp"

	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// letters is a mail server that keeps what it is given.
type letters chan string

func (l letters) NewSession(*smtp.Conn) (smtp.Session, error) { return l, nil }
func (letters) Mail(string, *smtp.MailOptions) error          { return nil }
func (letters) Rcpt(string, *smtp.RcptOptions) error          { return nil }
func (letters) Reset()                                        {}
func (letters) Logout() error                                 { return nil }
func (l letters) Data(r io.Reader) error {
	text, err := io.ReadAll(r)
	l <- string(text)
	return err
}

// TestTold_WhatWaits: somebody who reads German sets up the morning's mail in the browser. What is wrong with the setting is
// said, and nothing has to be typed again.
func TestTold_WhatWaits(t *testing.T) {
	t.Parallel()
	got := make(letters, 9)
	server := smtp.NewServer(got)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = server.Serve(l) }() // until it is closed
	t.Cleanup(func() { _ = server.Close() })

	b := openTab(t, deadline.Journey)
	p := newProcess(t)
	p.start()
	p.ready()
	if _, ok := p.upload("letter.pdf", page([3]any{60, 700, "Dear colleagues"})); !ok {
		t.Fatal("the letter is not acknowledged")
	}
	p.settled(1)
	p.command("", "backup", "schedule", "decline") // or an alert may arrive too
	site := "http://" + p.addr
	b.signUp(p, site)
	b.reads("de", site)
	b.do("alarms", browser.Navigate(site+"/destinations/alarm#add"), chromedp.WaitReady(chromedp.CSS(`html[data-started]`)))
	for _, typed := range [][2]string{{"name", "office"}, {"address", "smtp://" + l.Addr().String()}, {"to", "anna@site.example"}, {"from", "recto@site.example"}} {
		b.do("type "+typed[0], chromedp.SendKeys(chromedp.CSS(`#add [name=`+typed[0]+`]`), typed[1]))
	}
	eval[string](b, `document.querySelector('#add [name=daily]').value = '00:00'`)
	b.do("save what cannot work", chromedp.Click(chromedp.CSS(`#add form button`)), chromedp.WaitReady(chromedp.CSS(`.notice.bad`)))
	b.shot("told-wrong")
	b.do("mend it", chromedp.SendKeys(chromedp.CSS(`#add [name=private]`), "127.0.0.1"), chromedp.Click(chromedp.CSS(`#add form button`)), chromedp.WaitReady(chromedp.CSS(`.notice.good`)))
	// The request sends the test message and a background task sends the summary, so either can arrive first.
	missing := []string{"Dies ist ein Test.", "1 Dokument zu pr=C3=BCfen. Das =C3=A4lteste wartet seit"}
	for len(missing) > 0 {
		select {
		case mail := <-got:
			i := slices.IndexFunc(missing, func(want string) bool { return strings.Contains(mail, want) })
			if i < 0 {
				t.Fatalf("the mail contains none of %q:\n%s", missing, mail)
			}
			missing = slices.Delete(missing, i, i+1)
		case <-time.After(patience):
			t.Fatalf("no mail says %q", missing)
		}
	}
}

package ui_test

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// An admin adds a colleague, who chooses a password nobody else knows, and both see
// what their roles allow.
func TestAColleagueJoins(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	anna := openTab(t, s)
	anna.signIn()
	anna.open("/people#add")
	anna.do("add carla", chromedp.SendKeys(chromedp.CSS(`.plain-form [name=name]`), "carla\r"), chromedp.WaitReady(chromedp.CSS(`.once input`)))
	link := eval[string](anna, `document.querySelector('.once input').value`)
	if !strings.HasPrefix(link, s.url+"/welcome?") {
		t.Fatalf("the link is %q", link)
	}
	anna.shot("people-link")
	anna.open("/people")
	if eval[bool](anna, `!!document.querySelector('.once')`) {
		t.Error("the link is shown again")
	}

	carla := openTab(t, s)
	carla.open(strings.TrimPrefix(link, s.url))
	carla.shot("welcome")
	carla.do("choose a password", chromedp.SendKeys(chromedp.CSS(`[name=password]`), "tea for two and two"), chromedp.SendKeys(chromedp.CSS(`[name=again]`), "tea for two and two\r"),
		chromedp.WaitReady(chromedp.CSS(`body[data-events]`)))
	if eval[bool](carla, `!!document.querySelector('[href="/people"]')`) {
		t.Error("a reviewer is offered the people")
	}
	carla.open(strings.TrimPrefix(link, s.url))
	if eval[bool](carla, `!!document.querySelector('[name=password]')`) {
		t.Error("the link works twice")
	}

	carla.open("/account")
	carla.do("choose German", chromedp.SetValue(chromedp.CSS(`[name=language]`), "de"), chromedp.Submit(chromedp.CSS(`[name=language]`)), chromedp.WaitReady(chromedp.CSS(`html[lang=de][data-started]`)))
	carla.until("the event stream is open", `!document.querySelector('[data-link]').hidden`)
	carla.do("sign out everywhere", chromedp.Click(chromedp.CSS(`[action="/account/leave"] button`)), chromedp.WaitReady(chromedp.CSS(`[action="/login"]`)))

	anna.open("/people")
	anna.do("remove carla", chromedp.Click(chromedp.CSS(`tr:nth-child(2) summary`)), chromedp.WaitVisible(chromedp.CSS(`[action="/people/carla/remove"]`)))
	anna.shot("people-change")
	anna.confirmRemoval(`[action="/people/carla/remove"]`)
	anna.until("carla is gone", `document.readyState === 'complete' && !document.querySelector('[action="/people/carla/remove"]')`)
	if users, err := s.auth.ListUsers(); err != nil || len(users) != 1 {
		t.Errorf("users %+v, %v", users, err)
	}
	anna.do("remove oneself, the only admin", chromedp.Click(chromedp.CSS(`.folk summary`)))
	anna.confirmRemoval(`[action="/people/anna/remove"]`)
	anna.do("see the refusal", chromedp.WaitReady(chromedp.CSS(`.notice.bad`)))
	anna.expect("409")
}

// confirmRemoval clicks a form's button for removing something, and then the confirmation, which that click reveals.
func (b *tab) confirmRemoval(form string) {
	b.t.Helper()
	b.do("ask to remove", chromedp.Click(chromedp.CSS(form+" summary")))
	b.do("confirm", chromedp.Click(chromedp.CSS(form+" details[open] button")))
}

// A new key is shown once, with lines that work as they stand.
func TestAKeyIsReadyToUse(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	b := openTab(t, s)
	b.signIn()
	b.open("/keys#add")
	b.do("make a key", chromedp.SetValue(chromedp.CSS(`[name=role]`), "reader"), chromedp.SendKeys(chromedp.CSS(`.plain-form [name=name]`), "bookkeeping\r"), chromedp.WaitReady(chromedp.CSS(`pre.line`)))
	b.shot("keys-new")
	line := eval[string](b, `document.querySelector('pre.line').textContent`)
	secret := eval[string](b, `document.querySelector('.once input').value`)
	address := strings.Trim(line[strings.LastIndex(line, " ")+1:], `"`)
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+secret)
	if text, status := get(t, req); status != http.StatusOK || !strings.Contains(text, "documents") {
		t.Errorf("%s answers %d, %s", line, status, text)
	}
	b.until("the page has started", `'started' in document.documentElement.dataset`)
	b.do("reload", chromedp.Reload(), chromedp.WaitReady(chromedp.CSS(`html[data-started] main:not(:has(.notice))`)))
	if text := eval[string](b, `document.querySelector('.folk').textContent`); !strings.Contains(text, "bookkeeping") || strings.Contains(text, secret) || strings.Count(text, "Never") > 1 {
		t.Errorf("the list says %q", text)
	}
	if _, _, err := s.auth.CreateKey(t.Context(), "user:anna", "copier", auth.Station, time.Now().Add(time.Hour)); err != nil {
		t.Fatal(err)
	}
	b.open("/keys")
	b.do("remove a key", chromedp.Click(chromedp.CSS(`.folk summary`)))
	b.confirmRemoval(`.folk [action$="/remove"]`)
	b.until("one key is left", `document.readyState === 'complete' && document.querySelectorAll('.folk tbody tr').length === 1`)
}

// get sends a request and gives the text and status of its answer.
func get(t *testing.T, req *http.Request) (text string, status int) {
	t.Helper()
	res, err := (&http.Client{Timeout: patience}).Do(req)
	if err != nil {
		t.Fatalf("%s: %v", req.URL, err)
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(body), res.StatusCode
}

package ui_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// What people type is understood in their own notation: the cases of testdata/typed.json.
func TestReview_TypedValues(t *testing.T) {
	t.Parallel()
	c := openTab(t, openSite(t, false))
	c.open("/login") // has the scripts, too
	raw, err := os.ReadFile(filepath.Join("testdata", "typed.json"))
	if err != nil {
		t.Fatal(err)
	}
	var cases []struct {
		Kind, Language, Typed string
		Value                 *string
	}
	if err := json.Unmarshal(raw, &cases); err != nil {
		t.Fatal(err)
	}
	c.do("load the module", chromedp.Evaluate[chromedp.Void](`void import(document.querySelector('script[type=module]').src.replace('app.js', 'review/values.js')).then((m) => { window.values = m; })`))
	c.until("it is there", `window.values !== undefined`)
	got := eval[[]*string](c, fmt.Sprintf(`(%s).map((x) => values.read(x.kind, x.typed, { ...values.notation(x.language), decimals: x.decimals }))`, raw))
	for i, x := range cases {
		if (got[i] == nil) != (x.Value == nil) || x.Value != nil && *got[i] != *x.Value {
			t.Errorf("%s %q in %s is %v", x.Kind, x.Typed, x.Language, text(got[i]))
		}
		if x.Kind != string(doc.Date) || len(x.Typed) == len("031126") { // six digits are a typing shortcut only
			continue
		}
		if stored, ok := value.Canonical(doc.Date, x.Typed, value.Hints{MonthFirst: x.Language == "en-US"}); ok != (x.Value != nil) || ok && stored != *x.Value {
			t.Errorf("the server parses %q in %s as %q", x.Typed, x.Language, stored)
		}
	}
	if back := eval[string](c, `['en-GB', 'de', 'fr', 'en-US'].filter((l) => { const how = values.notation(l); return values.read('date', values.show('date', '2026-03-04', how), how) !== '2026-03-04' || values.read('money', values.show('money', '-1234567.50', how), how) !== '-1234567.50'; }).join()`); back != "" {
		t.Errorf("what the page writes it does not read again, in %s", back)
	}
}

func text(s *string) string {
	if s == nil {
		return "nothing"
	}
	return *s
}

// A table is corrected by keys alone, and its sum follows.
func TestReview_TableByKeys(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	first := c.current()
	c.do("to the table", chromedp.Focus(chromedp.CSS(`[data-table=line_items]`)))
	c.key("open it", kb.F4)
	c.until("its first cell has the focus", `document.activeElement.closest('[data-cell]')?.dataset.cell === document.querySelector('[data-dock=line_items] [data-cell]').dataset.cell`)
	c.shot("table")
	c.key("row down", kb.ArrowDown)
	c.key("remove it", kb.Delete, chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.until("a row is left, and the sum follows", `document.querySelectorAll('[data-dock=line_items] tbody tr').length === 1 && [...document.querySelectorAll('[data-dock=line_items] [data-sum]')].some((f) => /^90[.,]00/.test(f.textContent))`)
	c.key("a new row", kb.ArrowDown)
	c.key("its number", "7")
	c.key("close the table", kb.F4)
	c.until("the panel says what was done", `document.querySelector('[data-table=line_items]').matches('.changed') && document.activeElement.matches('[data-table]')`)
	c.approve(first)
	c.until("it is saved", saved)
	rec, err := records{documents{s}}.Get(t.Context(), first)
	if err != nil || rec.State != doc.StateDone {
		t.Fatalf("%v: %s", err, rec.State)
	}
	if rows := rec.Result.Field("line_items").Rows; len(rows) != 2 || len(rows[1]) != 1 || rows[1][0].Value != "7" {
		t.Errorf("rows %+v", rows)
	}
}

// The session ends while somebody works: the password is asked for over the page, and what was
// decided is sent then.
func TestReview_SignedOutMeanwhile(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	first := c.current()
	c.untilPrefetched(2)
	if err := s.auth.SignOutEverywhere(t.Context(), "anna"); err != nil {
		t.Fatal(err)
	}
	c.approve(first)
	c.until("the password is asked for", `document.querySelector('[data-sign-in]').open`)
	c.shot("signed-out")
	c.do("sign in", chromedp.SendKeys(chromedp.CSS(`[data-sign-in] [name=password]`), password+"\r"))
	c.until("it is saved", `!document.querySelector('[data-sign-in]').open && `+saved)
	c.expect("401")
	if rec, err := (records{documents{s}}).Get(t.Context(), first); err != nil || rec.State != doc.StateDone {
		t.Errorf("%v: %s", err, rec.State)
	}
}

// Two people decide on one document: the slower one sees both answers and chooses by keyboard.
func TestReview_TwoPeopleOneDocument(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	first := c.current()
	theirs := "100"
	if _, err := s.desk().Review(t.Context(), first, doc.Correction{Fields: map[string]*string{"due_total": &theirs}, Approve: true}, "user:ben"); err != nil {
		t.Fatal(err)
	}
	c.until("the amount has the focus", typed("143.52"))
	c.key("type", "7")
	c.key("right", "\r")
	c.key("approve all", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.until("both answers are there", `document.querySelector('[data-both]').open && ['100.00', '7.00'].every((v) => document.querySelector('[data-both]').textContent.replaceAll(',', '.').includes(v))`)
	c.shot("both")
	c.expect("409")
	c.keys = 0
	c.key("an Enter that was meant for the next document", "\r")
	c.key("to mine", "\t\t")
	c.key("take mine", "\r")
	c.until("it is saved", `!document.querySelector('[data-both]').open && `+saved)
	rec, err := records{documents{s}}.Get(t.Context(), first)
	if err != nil || rec.Result.Field("due_total").Value != "7.00" || rec.State != doc.StateDone {
		t.Errorf("%v: %s %+v", err, rec.State, rec.Result.Field("due_total"))
	}
}

// Everything goes with plain forms too.
func TestReview_WithoutScripts(t *testing.T) {
	t.Parallel()
	s := openSite(t, true)
	p := openPlain(t, s)
	p.post("/login", url.Values{"name": {"anna"}, "password": {password}})
	res, page := p.post("/review", url.Values{})
	id, ok := strings.CutPrefix(res.Request.URL.Path, "/review/")
	if !ok || !strings.Contains(page, "143.52") {
		t.Fatalf("start leads to %s", res.Request.URL)
	}
	rec, err := records{documents{s}}.Get(t.Context(), doc.ID(id))
	if err != nil {
		t.Fatal(err)
	}
	form := url.Values{"do": {"approve"}, "revision": {fmt.Sprint(rec.Revision)}, "v.due_total": {"153.51"}, "v.iban": {rec.Result.Field("iban").Value}, "v.buyer_vat_id": {""}}
	res, _ = p.post("/review/"+id, form)
	if next := res.Request.URL.Path; !strings.HasPrefix(next, "/review/") || next == "/review/"+id {
		t.Errorf("after approving: %s", next)
	}
	if rec, err = (records{documents{s}}).Get(t.Context(), doc.ID(id)); err != nil || rec.State != doc.StateDone || rec.Result.Field("due_total").Value != "153.51" || rec.Result.Field("buyer_vat_id") != nil {
		t.Errorf("%v: %s %+v", err, rec.State, rec.Result.Field("due_total"))
	}
	if res, _ := p.post("/review/"+id, form); res.StatusCode != 409 {
		t.Errorf("an old revision: %d", res.StatusCode)
	}
	id = string(s.ids[receiptName])
	if res, _ := p.post("/review/"+id, url.Values{"do": {"reject"}, "reason": {"duplicate"}, "note": {"see May"}}); res.StatusCode != 200 {
		t.Errorf("reject: %d", res.StatusCode)
	}
	if _, page := p.get("/documents/" + id); !strings.Contains(page, "uplicate: see May") {
		t.Error("the reason is not on the document's page")
	}
	if res, page := p.post("/review/"+id, url.Values{"do": {"reopen"}}); res.Request.URL.Path != "/review/"+id || !strings.Contains(page, "Trittwerk") {
		t.Errorf("opened again: %s", res.Request.URL)
	}
}

// The next document is painted at once, document after document.
func TestReview_NextIsThereAtOnce(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	var slowest time.Duration
	for range 4 {
		id := c.current()
		c.until("the next is ready", `performance.getEntriesByType('resource').filter((r) => /\/review\/\w{26}/.test(r.name)).length > (window.before ?? 0)`)
		c.do("listen", chromedp.Evaluate[chromedp.Void](`void (() => {
			window.before = performance.getEntriesByType('resource').filter((r) => /\/review\/\w{26}/.test(r.name)).length;
			document.addEventListener('keydown', () => { const at = performance.now(); document.addEventListener('recto:swapped', () => requestAnimationFrame(() => setTimeout(() => { window.took = performance.now() - at; })), { once: true }); }, { once: true, capture: true });
		})()`))
		c.key("approve", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
		if eval[bool](c.tab, fmt.Sprintf(`document.querySelector('[data-desk]').dataset.doc === %q`, id)) {
			c.key("all the same", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
		}
		c.nextAfter(id)
		c.settle()
		c.until("the next document is painted", `window.took !== undefined`)
		slowest = max(slowest, time.Duration(eval[float64](c.tab, `window.took`)*float64(time.Millisecond)))
	}
	t.Logf("from the key to the next document painted: %v at most", slowest)
}

// The workplace and the first pages at every look.
func TestReview_Looks(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	b := openTab(t, s)
	b.signIn()
	b.look("queue", "/review")
	b.look("review-invoice", "/review/"+string(s.ids[invoiceName]))
	b.look("review-receipt", "/review/"+string(s.ids[receiptName]))
	b.look("overview-admin", "/")
	if err := s.auth.SetLanguage(t.Context(), "anna", "de"); err != nil { // has longer words
		t.Fatal(err)
	}
	b.look("review-invoice-de", "/review/"+string(s.ids[invoiceName]))
	b.look("invoice-de", "/documents/"+string(s.ids[invoiceName]))
	if _, err := s.auth.CreateUser(t.Context(), "copier", password, auth.Station); err != nil {
		t.Fatal(err)
	}
	station := openTab(t, s)
	station.open("/login")
	station.do("sign in", chromedp.SendKeys(chromedp.CSS(`[name=name]`), "copier"), chromedp.SendKeys(chromedp.CSS(`[name=password]`), password+"\r"), chromedp.WaitReady(chromedp.CSS(`.deliver`)))
	station.look("station", "/")
}

// Who is about to press a button can do so, though the page shows meanwhile what else came.
func TestFocusStaysWhenMoreComes(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	c.open("/review")
	c.focused()
	before := eval[string](c.tab, `document.querySelector('.start strong').textContent`)
	s.mu.Lock()
	s.send(doc.Event{ID: s.wait(9)[0], State: doc.StateReview})
	s.mu.Unlock()
	c.until("more is counted", fmt.Sprintf(`document.querySelector('.start strong').textContent !== %q`, before))
	c.until("the focus stays", `document.activeElement.matches('.start button.primary')`)
}

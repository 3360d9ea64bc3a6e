package ui_test

import (
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

func write(t *testing.T, name, content string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
	return path
}

func signedIn(t *testing.T) (*site, *tab) {
	t.Helper()
	s := openSite(t, true)
	b := openTab(t, s)
	b.size(1440, 900)
	b.signIn()
	return s, b
}

// arrival waits for the next new document.
func (s *site) arrival(b *tab) doc.ID {
	s.t.Helper()
	select {
	case id := <-s.arrived:
		return id
	case <-time.After(patience / 2):
		b.shot("failed")
		s.t.Fatal("no document arrived")
		return ""
	}
}

func TestUploadShowsProgressAndAnswer(t *testing.T) {
	t.Parallel()
	s, b := signedIn(t)
	b.until("the feed is open", `!document.querySelector('[data-link]').hidden`)
	b.do("choose files", chromedp.SetUploadFiles(chromedp.CSS(`[data-drop-files]`), []string{write(t, "quittung märz.pdf", "%PDF-1.7 one"), write(t, "empty.pdf", "")}))
	id := s.arrival(b)
	item := `[...document.querySelectorAll('.tray-item')].find(i => i.querySelector('.tray-name').textContent === 'quittung märz.pdf')`
	b.until("the file is in line", item+`?.dataset.state === 'queued'`)
	b.until("the refused file says why", `[...document.querySelectorAll('.tray-item')].find(i => i.textContent.includes('empty.pdf')).querySelector('.tray-note').textContent.includes('empty')`)
	b.expect("400")
	s.move(id, doc.StateReading, nil)
	b.until("it is being read", item+`.dataset.state === 'reading'`)
	// A late response to a state request clears the note, so polling could miss it.
	progress := item + `.querySelector('.tray-note').textContent.includes('page 3 of 4') && ` + item + `.querySelector('progress').value === 50`
	b.do("observe the tray", chromedp.Evaluate[chromedp.Void](`new MutationObserver(() => { window.progressShown ||= `+progress+`; }).observe(`+item+`, { subtree: true, childList: true })`))
	s.progress(id, "ocr", 2, 4)
	b.until("progress is shown", `window.progressShown`)
	b.shot("upload-progress")
	b.open("/documents")
	b.until("the tray is there on the next page", item+`?.dataset.state === 'reading'`)
	b.until("the feed is open there", `!document.querySelector('[data-link]').hidden`)
	res := load(t, "receipt").Result
	s.move(id, doc.StateDone, &res)
	b.until("it is done", item+`.dataset.state === 'done'`)
	b.until("the list shows it", fmt.Sprintf(`document.querySelector('[data-key=%q] .badge')?.dataset.state === 'done'`, id))
	b.until("the link leads to it", fmt.Sprintf(`%s.querySelector('a').getAttribute('href') === '/documents/%s'`, item, id))

	b.open("/documents")
	b.until("what was read is in the list, and in nobody's way", fmt.Sprintf(`document.querySelector('[data-key=%q]') && document.querySelector('.tray').hidden`, id))

	// The same bytes dropped on another page: known already.
	b.do("drop", chromedp.Evaluate[chromedp.Void](`void (() => {
		const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File(['%PDF-1.7 one'], 'again.pdf'));
		for (const type of ['dragenter', 'dragover']) document.body.dispatchEvent(new DragEvent(type, { bubbles: true, cancelable: true, dataTransfer }));
		window.veiled = document.querySelector('[data-veil]').checkVisibility();
		document.body.dispatchEvent(new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer }));
	})()`))
	s.arrival(b)
	b.until("the veil came and went", `window.veiled && !document.querySelector('[data-veil]').checkVisibility()`)
	b.until("a known file says so", `document.querySelector('.tray-note').textContent.includes('Already uploaded')`)
}

// The first document takes the place of the welcome, while one looks on.
func TestFirstDocumentEndsTheWelcome(t *testing.T) {
	t.Parallel()
	s := openSite(t, false)
	if _, err := s.auth.CreateUser(t.Context(), "anna", password, auth.Admin); err != nil {
		t.Fatal(err)
	}
	b := openTab(t, s)
	b.size(1440, 900)
	b.signIn()
	b.until("the welcome", `document.querySelector('.welcome') && !document.querySelector('[data-link]').hidden`)
	b.do("choose a file", chromedp.SetUploadFiles(chromedp.CSS(`[data-drop-files]`), []string{write(t, "first.pdf", "%PDF-1.7 first")}))
	s.arrival(b)
	b.until("the document is in the list", `!document.querySelector('.welcome') && document.querySelector('.rows')?.textContent.includes('first.pdf')`)
}

// Who may deliver but not read hears no events, and still sees how far each file
// is, on the next page too, and what is wrong with it.
func TestAStationSeesHowItsFilesStand(t *testing.T) {
	t.Parallel()
	s := openSite(t, true)
	if _, err := s.auth.CreateUser(t.Context(), "stan", password, auth.Station); err != nil {
		t.Fatal(err)
	}
	b := openTab(t, s)
	b.size(1440, 900)
	b.open("/login")
	b.do("sign in", chromedp.SendKeys(chromedp.CSS(`[name=name]`), "stan"), chromedp.SendKeys(chromedp.CSS(`[name=password]`), password+"\r"),
		chromedp.WaitReady(chromedp.CSS(`html[data-started] body[data-submit]`)))
	known := s.ids["broken-scan.pdf"]
	long := strings.Repeat("a very long name of a scan ", 8) + ".pdf"
	b.do("choose files", chromedp.SetUploadFiles(chromedp.CSS(`[data-drop-files]`), []string{write(t, long, "%PDF-1.7 two"), write(t, "broken.pdf", "broken-scan.pdf")}))
	id := s.arrival(b)
	if other := s.arrival(b); id == known {
		id = other
	}
	item := func(name string) string {
		return fmt.Sprintf(`[...document.querySelectorAll('.tray-item')].find(i => i.querySelector('.tray-name').textContent === %q)`, name)
	}
	sum := `document.querySelector('[data-tray-sum]').textContent`
	b.until("the known file says what is wrong with it", item("broken.pdf")+`?.querySelector('.tray-note').textContent.includes('cut off')`)
	b.until("and does not count as ready", sum+` === '0 of 2 ready · 1 failed'`)
	s.move(id, doc.StateReading, nil)
	b.until("it is being read", item(long)+`.dataset.state === 'reading'`)
	if out := eval[bool](b, fmt.Sprintf(`(() => { const t = document.querySelector('.tray').getBoundingClientRect(), m = %s.querySelector('.badge').getBoundingClientRect(); return m.right > t.right || m.width < 10; })()`, item(long))); out {
		t.Error("a long name pushes the state out of the list")
	}
	res := load(t, "receipt").Result
	s.move(id, doc.StateReview, &res)
	b.until("it was read", item(long)+`.dataset.state === 'review' && `+sum+` === '1 of 2 ready · 1 failed'`)
	b.shot("station")

	b.open("/")
	b.until("the next page knows", item(long)+`?.querySelector('.badge').textContent === 'To review' && !`+item(long)+`.querySelector('progress').checkVisibility()`)
}

func TestSearchFilterAndPaging(t *testing.T) {
	t.Parallel()
	s, b := signedIn(t)
	b.open("/documents")
	rows := `document.querySelectorAll('.rows tbody tr').length`
	b.until("a full page", rows+` === 50`)
	b.do("go to the search", chromedp.KeyEvent("/"))
	b.until("the search has the focus", `document.activeElement.name === 'q'`)
	// The protocol sends the character apart from its key, so that it arrives here.
	b.do("search", chromedp.Evaluate[chromedp.Void](`void (document.activeElement.value = '')`), chromedp.KeyEvent("trittwerk"))
	b.until("one row is left", rows+` === 1 && document.querySelector('.rows tbody').textContent.includes('Trittwerk KG')`)
	b.until("the address says what is shown", `location.search === '?q=trittwerk' && document.activeElement.name === 'q'`)
	b.do("clear", chromedp.Click(chromedp.CSS(`[data-live=clear] a`)))
	b.until("all again", rows+` === 50 && 'started' in document.documentElement.dataset`)
	b.do("filter by state", chromedp.SetValue(chromedp.CSS(`[name=state]`), "failed"), chromedp.Evaluate[chromedp.Void](`void document.querySelector('[name=state]').dispatchEvent(new Event('input', {bubbles: true}))`))
	b.until("the failed one", rows+` === 1 && document.querySelector('.rows tbody').textContent.includes('broken-scan.pdf')`)
	b.open("/documents?channel=folder")
	b.until("those of a folder", `document.querySelector('[data-live=matched]').textContent === '70 documents'`)
	b.do("older", chromedp.Click(chromedp.CSS(`[rel=next]`)))
	b.until("the rest", rows+` === 20 && location.search.includes('channel=folder')`)

	b.open(`/documents?q=` + url.QueryEscape(`"loose in SACKS"`))
	b.until("the place is shown", rows+` === 1 && document.querySelector('.excerpt').textContent.startsWith('Page 2: ') && document.querySelector('.excerpt mark').textContent === 'loose in sacks'`)
	b.shot("found-in-text")
	b.do("open it", chromedp.Click(chromedp.CSS(`.rows tbody a`)), chromedp.WaitReady(chromedp.CSS(`html[data-started] .found`)))
	b.until("the words are marked, and in view", `document.querySelectorAll('#page-2 .found').length === 3 && `+inView(`.found`))
	b.shot("found-on-page")

	b.open("/documents")
	b.until("the feed is open", `!document.querySelector('[data-link]').hidden`)
	b.do("mark this page", chromedp.Evaluate[chromedp.Void](`void (window.same = true)`))
	res := load(t, "receipt").Result
	s.move(s.ids["lieferschein.pdf"], doc.StateDone, &res)
	b.until("the row changes by itself", fmt.Sprintf(`window.same && document.querySelector('[data-key=%q] .badge').dataset.state === 'done'`, s.ids["lieferschein.pdf"]))
	b.do("row by row", chromedp.KeyEvent("j"), chromedp.KeyEvent("j"), chromedp.KeyEvent("k"), chromedp.KeyEvent("\r"))
	b.until("Enter opens the row", fmt.Sprintf(`location.pathname === '/documents/%s'`, s.ids["lieferschein.pdf"]))
}

func TestThemeIsKept(t *testing.T) {
	t.Parallel()
	_, b := signedIn(t)
	b.scheme("light")
	ground := `getComputedStyle(document.documentElement).backgroundColor`
	light := eval[string](b, ground)
	b.do("switch", chromedp.Click(chromedp.CSS(`[data-theme-toggle]`)))
	dark := eval[string](b, ground)
	if dark == light {
		t.Errorf("the ground stays %s", light)
	}
	b.open("/types")
	if got := eval[string](b, ground); got != dark {
		t.Errorf("the ground of the next page is %s, want %s", got, dark)
	}
	b.do("switch back", chromedp.Click(chromedp.CSS(`[data-theme-toggle]`)))
	if got := eval[string](b, ground); got != light {
		t.Errorf("the ground is %s again, want %s", got, light)
	}
}

// Signing out ends it; who is not signed in is asked to, and goes on where they
// wanted to go.
func TestSignOutAndIn(t *testing.T) {
	t.Parallel()
	s, b := signedIn(t)
	b.do("sign out", chromedp.Click(chromedp.CSS(`form[action="/logout"] button`)))
	b.until("the sign-in page", `location.pathname === '/login'`)
	b.open("/documents/" + string(s.ids[receiptName]))
	b.until("asked to sign in", `location.pathname === '/login'`)
	b.do("wrong password", chromedp.SendKeys(chromedp.CSS(`[name=name]`), "anna"), chromedp.SendKeys(chromedp.CSS(`[name=password]`), "not this one at all\r"))
	b.until("refused", `document.querySelector('[role=alert]')?.textContent.length > 5 && document.querySelector('[name=name]').value === 'anna'`)
	b.expect("401")
	b.do("right password", chromedp.SendKeys(chromedp.CSS(`[name=password]`), password+"\r"))
	b.until("where they wanted to go", fmt.Sprintf(`location.pathname === '/documents/%s'`, s.ids[receiptName]))
}

// Everything that can be used can be reached with Tab alone, and shows that it
// has the focus.
func TestKeyboardReachesEverything(t *testing.T) {
	t.Parallel()
	s, b := signedIn(t)
	s.change(func(v *doc.ClusterView) { *v = troubled(3) })
	for _, path := range []string{"/", "/documents?q=trittwerk", "/documents/" + string(s.ids[invoiceName]), "/status", "/cluster/members/n2/remove"} {
		b.open(path)
		total := eval[int](b, `(() => {
			window.wanted = new Set([...document.querySelectorAll('a[href], button, input, select, summary, [tabindex="0"]')].filter(e => e.checkVisibility() && !e.matches('[type=hidden], [tabindex="-1"]')));
			window.invisible = [];
			document.addEventListener('focusin', (e) => {
				window.wanted.delete(e.target);
				const style = getComputedStyle(e.target), after = getComputedStyle(e.target, '::after'), parent = getComputedStyle(e.target.parentElement);
				const shown = style.outlineStyle !== 'none' || after.outlineStyle !== 'none' || parent.outlineStyle !== 'none' || parseFloat(style.strokeWidth) >= 3;
				if (!shown) window.invisible.push(e.target.outerHTML.slice(0, 120));
			});
			return window.wanted.size;
		})()`)
		for range total + 8 {
			b.do("tab", chromedp.KeyEvent("\t"))
		}
		if left := eval[[]string](b, `[...window.wanted].map(e => e.outerHTML.slice(0, 120))`); len(left) > 0 {
			t.Errorf("%s: %d of %d cannot be reached with the keyboard: %q", path, len(left), total, left)
		}
		if hidden := eval[[]string](b, `window.invisible`); len(hidden) > 0 {
			t.Errorf("%s: focus does not show on %q", path, hidden)
		}
	}
	b.open("/")
	b.do("help", chromedp.KeyEvent("?"))
	b.until("the list of keys is open", `document.querySelector('dialog').open`)
	b.shot("shortcuts")
}

// A browser keeps six connections to a site for all of its tabs: one that nobody looks at
// keeps none, and what it missed is there when somebody does.
func TestHiddenTabsKeepNoConnection(t *testing.T) {
	t.Parallel()
	s, b := signedIn(t)
	b.open("/documents")
	listening := func(want int) {
		t.Helper()
		var told time.Time
		for end := time.Now().Add(patience); ; <-time.After(20 * time.Millisecond) {
			s.mu.Lock()
			n := len(s.subs)
			if n > want && time.Since(told) > time.Second/5 { // the server sees that a browser is gone when it writes
				told = time.Now()
				s.send(doc.Event{ID: s.ids[invoiceName], State: doc.StateDone})
			}
			s.mu.Unlock()
			if n == want {
				return
			}
			if time.Now().After(end) {
				t.Fatalf("%d connections, want %d", n, want)
			}
		}
	}
	look := func(hidden bool) {
		t.Helper()
		eval[bool](b, fmt.Sprintf(`Object.defineProperty(document, 'hidden', { value: %v, configurable: true }) && document.dispatchEvent(new Event('visibilitychange'))`, hidden))
	}
	listening(1)
	look(true)
	listening(0)
	s.mu.Lock()
	id := s.put("fresh.pdf", doc.StateQueued, nil, nil, time.Now().UTC())
	s.mu.Unlock()
	look(false)
	listening(1)
	b.until("what came meanwhile", fmt.Sprintf(`document.querySelector('[data-key="%s"]') !== null`, id))
}

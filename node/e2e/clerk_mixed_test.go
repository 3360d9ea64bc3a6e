package e2e_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// shown is what a clerk has before her: all words of the panel, and what asks for something.
const shown = `(() => {
	const of = (row) => ({
		name: row.querySelector('label, h2, p')?.innerText.trim() ?? '', value: row.querySelector('[data-entry]')?.value ?? '',
		why: [...row.querySelectorAll('.why')].map((p) => p.innerText.trim()).join(' '),
	});
	const all = (list) => [...document.querySelectorAll(list)].map(of);
	return JSON.stringify({
		id: document.querySelector('[data-desk]').dataset.doc, title: document.querySelector('[data-desk]').dataset.title, file: document.querySelector('.desk-name').innerText,
		type: document.querySelector('#desk-type')?.selectedOptions[0]?.text ?? '',
		notices: [...document.querySelectorAll('.notice, .sum, .before, .account')].filter((e) => e.checkVisibility()).map((e) => e.innerText.replace(/\s+/g, ' ').trim()),
		check: all('[data-check]'), doubt: all('.sure-row[data-unverified]'), sure: all('section .sure-row:not([data-unverified])'),
	});
})()`

type shownRow struct{ Name, Value, Why string }

type shownPage struct {
	ID, Title, File, Type string
	Notices               []string
	Check, Doubt, Sure    []shownRow
}

func (s shownPage) String() string {
	var out strings.Builder
	fmt.Fprintf(&out, "%s\n  %s, %s\n", s.Title, s.File, s.Type)
	for _, n := range s.Notices {
		fmt.Fprintln(&out, "  !", n)
	}
	for mark, rows := range map[string][]shownRow{"?": s.Check, "~": s.Doubt, " ": s.Sure} {
		for _, r := range rows {
			fmt.Fprintf(&out, "  %s %s: %s  %s\n", mark, r.Name, r.Value, r.Why)
		}
	}
	return out.String()
}

// anything is typed where a value that must be there was not found: the document goes on, whatever stands on it.
var anything = map[string]string{"date": "3.11.2026", "money": "100", "number": "1", "percent": "19", "currency": "EUR", "country": "DE", "iban": "DE89370400440532013000"}

// TestClerk_MixedPapers has somebody check all that waits of a folder of papers, by Enter alone where that does, and counts
// keys and seconds. RECTO_PAPERS is the folder, or the data folder of a node that has read them; pictures of
// each page go to RECTO_SCREENSHOTS. The clerk reads RECTO_LANGUAGE, such as de.
func TestClerk_MixedPapers(t *testing.T) {
	from := os.Getenv("RECTO_PAPERS")
	if from == "" {
		t.Skip("soak test: make soak NAME=mixed PAPERS=FOLDER")
	}
	b := openTab(t, 2*deadline.Bulk)
	p := newProcess(t)
	files, err := os.ReadDir(from)
	if err != nil {
		t.Fatal(err)
	}
	read := slices.ContainsFunc(files, func(f os.DirEntry) bool { return f.Name() == "local.json" })
	if read {
		if out, err := exec.Command("cp", "-a", from, p.data).CombinedOutput(); err != nil { // with the modes of its keys
			t.Fatalf("%v: %s", err, out)
		}
	}
	p.start()
	p.ready()
	if !read {
		for _, f := range files {
			if content, err := os.ReadFile(filepath.Join(from, f.Name())); err == nil {
				p.upload(f.Name(), content)
			}
		}
	}
	p.within(deadline.Bulk, "all papers are read", func() bool {
		all := p.all()
		return len(all) > 0 && !slices.ContainsFunc(all, func(s doc.Summary) bool { return !s.State.Settled() })
	})
	c := &clerk{b, p, "http://" + p.addr}
	c.signUp(p, c.site)
	if language := os.Getenv("RECTO_LANGUAGE"); language != "" {
		c.reads(language, c.site)
	}
	c.start()
	day := mixedDay{clerk: c, seen: map[doc.ID]bool{}}
	for day.check() {
	}
	slices.Sort(day.waited)
	for _, line := range strings.Split(p.log.String(), "\n") { // how long the node took to save, and what it refused
		if strings.Contains(line, "route=/api/v1/documents/:id/review ") {
			saved := regexp.MustCompile(`status=(\d+) ms=(\d+)`).FindStringSubmatch(line)
			t.Logf("saved: %q", saved[1:])
		}
	}
	t.Logf("%d papers, %d questions, %d keys; %d papers without typing at %.1f keys each; from the last key to the next document: median %v, 95 in 100 within %v; put off: %q",
		day.papers, day.questions, day.keys, day.untyped, float64(day.keysUntyped)/float64(max(1, day.untyped)), day.waited[len(day.waited)/2], day.waited[(len(day.waited)-1)*95/100], day.putOff)
}

// mixedDay counts what a clerk does with one document after the other.
type mixedDay struct {
	*clerk
	seen                    map[doc.ID]bool
	papers, questions, keys int
	untyped, keysUntyped    int // papers in which nothing had to be typed
	again                   int // papers that came a second time
	waited                  []time.Duration
	putOff                  []string // could not be approved
}

// check does with the document in view what a clerk in a hurry does; false: it was the last one.
func (c *mixedDay) check() bool {
	c.t.Helper()
	id := c.current()
	if c.seen[id] { // it was refused, or only what was put off is left
		c.again++
		c.shot(fmt.Sprintf("again-%d", c.again))
		c.t.Logf("%s comes again: %s", id, eval[string](c.tab, `document.querySelector('[data-ask]')?.innerText ?? ''`))
		c.do("later", chromedp.Click(chromedp.CSS(`[data-skip]`)))
		return c.again < 5
	}
	c.seen[id] = true
	c.until("the picture is there", `[...document.querySelectorAll('.sheet img[src]')].every((i) => i.complete)`)
	var page shownPage
	if err := json.Unmarshal([]byte(eval[string](c.tab, shown)), &page); err != nil {
		c.t.Fatal(err)
	}
	c.shot(fmt.Sprintf("%03d", c.papers))
	c.t.Logf("%03d %s", c.papers, page)
	pressed := 0
	for ; eval[bool](c.tab, `document.querySelector('[data-before]') !== null`); pressed++ { // another invoice
		c.do("say that it is no duplicate", chromedp.Focus(chromedp.CSS(`.before`)), chromedp.Evaluate[chromedp.Void](`void (window.asked = true)`), chromedp.KeyEvent("3"))
		c.until("the answer is taken", fmt.Sprintf(`document.documentElement.dataset.started !== undefined && (document.querySelector('[data-queue]') || (document.querySelector('[data-desk]') && (!window.asked || document.querySelector('[data-desk]').dataset.doc !== %q)))`, id))
		if eval[bool](c.tab, fmt.Sprintf(`document.querySelector('[data-desk]')?.dataset.doc !== %q`, id)) { // that settled it
			c.papers, c.questions, c.keys, c.untyped, c.keysUntyped = c.papers+1, c.questions+1, c.keys+1, c.untyped+1, c.keysUntyped+1
			return !eval[bool](c.tab, `document.querySelector('[data-queue]') !== null`)
		}
		c.current()
	}
	more, typed := c.answer()
	pressed += more
	if len(page.Check) > 4 { // more than fit
		c.shot(fmt.Sprintf("%03d-end", c.papers))
	}
	open := fmt.Sprintf(`document.querySelector('[data-desk]:not(.waits)')?.dataset.doc === %q`, id)
	began, stays := time.Now(), true
	for try := 0; stays && try < 4; try++ { // what is open or wrong is asked about once each
		pressed++
		began = time.Now()
		c.do("approve", chromedp.KeyEvent("\r", chromedp.KeyModifiers(chromedp.ModifierCtrl)))
		if stays = eval[bool](c.tab, open); stays {
			c.shot(fmt.Sprintf("%03d-asks-%d", c.papers, try))
			c.t.Logf("%03d asks: %s", c.papers, eval[string](c.tab, `document.querySelector('[data-ask]')?.innerText ?? ''`))
		}
	}
	if stays {
		c.putOff = append(c.putOff, page.Title)
		c.do("later", chromedp.Click(chromedp.CSS(`[data-skip]`)))
	}
	c.until("the next document is there, or none", fmt.Sprintf(`document.querySelector('[data-queue]') || (document.querySelector('[data-desk]:not(.waits)')?.dataset.doc ?? %q) !== %q`, id, id))
	c.waited = append(c.waited, time.Since(began))
	c.papers, c.questions, c.keys = c.papers+1, c.questions+len(page.Check), c.keys+pressed
	if !typed {
		c.untyped, c.keysUntyped = c.untyped+1, c.keysUntyped+pressed
	}
	return !eval[bool](c.tab, `document.querySelector('[data-queue]') !== null`)
}

// answer presses Enter for each question, and types where a value that must be there is missing.
func (c *mixedDay) answer() (pressed int, typed bool) {
	c.t.Helper()
	wrote := map[string]bool{}
	for ; pressed < 80 && !eval[bool](c.tab, `document.activeElement.matches('[data-approve]')`); pressed++ {
		missing := eval[[]string](c.tab, `(() => { const row = document.activeElement.closest('[data-item][data-required]'); return row && !document.activeElement.value ? [row.dataset.item, row.dataset.kind] : []; })()`)
		if len(missing) == 2 && !wrote[missing[0]] {
			text := anything[missing[1]]
			if text == "" {
				text = "X-1"
			}
			wrote[missing[0]] = true
			pressed += len(text)
			c.do("type what is missing", chromedp.KeyEvent(text))
		}
		key := "\r"
		if eval[bool](c.tab, `document.activeElement.matches('[data-loose]')`) {
			key = "1" // the amount is for information
		}
		c.do("right", chromedp.KeyEvent(key))
	}
	return pressed, len(wrote) > 0
}

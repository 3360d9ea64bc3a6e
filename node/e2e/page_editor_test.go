package e2e_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// editorSession is a signed-in browser tab on a node of its own.
type editorSession struct {
	*tab
	p      *process
	origin string
	clicks int
}

func newEditorSession(t *testing.T) *editorSession {
	t.Helper()
	b := openTab(t, deadline.Journey)
	p := newProcess(t)
	p.start()
	p.ready()
	s := &editorSession{tab: b, p: p, origin: "http://" + p.addr}
	s.signUp(p, s.origin)
	return s
}

// reportPage returns a page about a topic, with a footer unless that is empty.
func reportPage(topic, footer string) string {
	lines := []string{"Inspection report, section " + topic, ""}
	for i := range 8 {
		lines = append(lines, fmt.Sprintf("The inspector examined item %d of the %s, and found it in good working order.", i+1, topic))
	}
	return typed(lines...) + "BT /F 60 Tf 70 400 Td (" + topic + ") Tj ET\nBT /F 10 Tf 260 40 Td (" + footer + ") Tj ET\n"
}

// add uploads a file as one document, and waits until it has been processed.
func (s *editorSession) add(name string, pages ...string) doc.ID {
	s.t.Helper()
	receipt, ok := s.p.upload(name+"?split=never", batchPDF(pages...))
	if !ok {
		s.t.Fatalf("%s was not accepted", name)
	}
	s.p.until(name+" is processed", func() bool {
		return slices.ContainsFunc(s.p.all(), func(d doc.Summary) bool { return d.ID == receipt.ID && d.State.Settled() })
	})
	return receipt.ID
}

func (s *editorSession) open(path string) {
	s.t.Helper()
	s.do("open "+path, browser.Navigate(s.origin+path), chromedp.WaitReady(chromedp.CSS(`html[data-started]`)))
}

// waitFor waits until a script is true. A script that fails, as during a navigation, is false.
func (s *editorSession) waitFor(script string) {
	s.t.Helper()
	s.p.until(script, func() bool {
		ok, err := chromedp.Run(s.ctx, chromedp.Evaluate[bool](`'started' in document.documentElement.dataset && !!(`+script+`)`))
		return err == nil && ok
	})
}

// pointIn scrolls to an element, and returns the point at a fraction of its width.
func (s *editorSession) pointIn(selector string, fraction float64) (x, y float64) {
	s.t.Helper()
	s.waitFor(fmt.Sprintf(`document.querySelector(%q)?.checkVisibility()`, selector))
	at := eval[[]float64](s.tab, fmt.Sprintf(`(() => {
		const element = document.querySelector(%q);
		element.scrollIntoView({ block: 'nearest', behavior: 'instant' });
		const r = element.getBoundingClientRect();
		return [r.x + r.width * %f, r.y + r.height / 2];
	})()`, selector, fraction))
	return at[0], at[1]
}

func (s *editorSession) click(selector string) {
	s.t.Helper()
	s.clicks++
	s.do("click "+selector, chromedp.MouseClickXY(s.pointIn(selector, 0.5)))
}

func (s *editorSession) press(keys string, modifiers ...chromedp.Modifier) {
	s.t.Helper()
	s.do("press "+strconv.Quote(keys), chromedp.KeyEvent(keys, chromedp.KeyModifiers(modifiers...)))
}

// expectPages waits for the editor's pending request, and compares its pages with a list such as "A1 (A2) | B1", in which
// A2 is dropped and B1 begins a document.
func (s *editorSession) expectPages(want string) {
	s.t.Helper()
	s.waitFor(`document.querySelector('[data-page-editor] > form:not([aria-busy])')`)
	got := eval[string](s.tab, `[...document.querySelectorAll('[data-page]')].map((page) => {
		const name = page.querySelector('.source-letter').textContent;
		return (page.querySelector('[name=begin]').checked ? '| ' : '') + (page.querySelector('[name=drop]').checked ? '(' + name + ')' : name);
	}).join(' ')`)
	if got != want {
		s.shot("failed")
		s.t.Fatalf("the editor shows %q, want %q", got, want)
	}
}

// savedDocument waits for the page that follows saving, and returns its document once that has been processed. Saving
// leads to the file instead if the node is slow, and the file's first document is opened then.
func (s *editorSession) savedDocument() doc.Record {
	s.t.Helper()
	s.waitFor(`document.querySelector('[data-doc]')`)
	rec := s.p.record(doc.ID(eval[string](s.tab, `document.querySelector('[data-doc]').dataset.doc`)))
	s.p.until("the document is processed", func() bool { rec = s.p.record(rec.ID); return rec.State.Settled() })
	if len(rec.Children) == 1 {
		s.t.Log("saving led to the file, because its document was not ready in time")
		s.open("/documents/" + string(rec.Children[0]))
		return s.savedDocument()
	}
	return rec
}

// inspect runs axe-core on the current page, and checks that it fits a narrow screen.
func (s *editorSession) inspect(name string) {
	s.t.Helper()
	source, err := os.ReadFile(axeScript)
	testenv.Require(s.t, "axe-core", err)
	eval[bool](s.tab, string(source)+";true")
	for _, size := range [][2]int64{{390, 800}, {1440, 900}} {
		s.do("resize", chromedp.EmulateViewport(size[0], size[1]))
		s.waitFor(`[...document.images].every((image) => image.complete || !image.checkVisibility() || image.getBoundingClientRect().top > innerHeight)`)
		s.shot(fmt.Sprintf("pages-%s-%d", name, size[0]))
		if eval[bool](s.tab, `document.documentElement.scrollWidth > innerWidth`) {
			s.t.Errorf("%s is wider than %d pixels", name, size[0])
		}
	}
	for _, violation := range await[[]string](s.tab, axeRun) {
		s.t.Errorf("%s: %s", name, violation)
	}
	eval[bool](s.tab, `delete document.documentElement.dataset.theme`)
}

func expectSources(t *testing.T, rec doc.Record, want ...doc.PageRef) {
	t.Helper()
	if rec.Assembly == nil || !slices.Equal(rec.Assembly.Sources, want) || rec.Result.Pages != len(want) {
		t.Fatalf("%s was made from %+v, want %v", rec.Name, rec.Assembly, want)
	}
}

func pageOf(id doc.ID, page int) doc.PageRef { return doc.PageRef{Document: id, Page: page} }

func thumbnail(page int) string { return fmt.Sprintf(`[data-page="%d"] [data-thumb]`, page) }

func TestPageEditor_JoinsFrontsAndBacksInFiveClicks(t *testing.T) {
	t.Parallel()
	t.Run("numbered", func(t *testing.T) { testJoinInBrowser(t, true) })
	t.Run("plain", func(t *testing.T) { testJoinInBrowser(t, false) })
}

// testJoinInBrowser joins fronts with reversed backs, and undoes that. Only numbered pages show their order.
func testJoinInBrowser(t *testing.T, numbered bool) {
	s := newEditorSession(t)
	page := func(topic string, n int) string {
		if numbered {
			return reportPage(topic, fmt.Sprintf("Page %d of 4", n))
		}
		return reportPage(topic, "")
	}
	fronts, backs := s.add("fronts.pdf", page("roof", 1), page("doors", 3)), s.add("backs.pdf", page("cellar", 4), page("walls", 2))
	s.open("/documents")
	s.clicks = 0
	s.click(`[data-tick][value="` + string(backs) + `"]`) // the wrong one first
	s.click(`[data-tick][value="` + string(fronts) + `"]`)
	s.click(`[data-join]`)
	if !numbered {
		s.expectPages("A1 A2 B1 B2")
		s.click(`[name=order][value="interleave_reversed.` + string(fronts) + `"]`)
	}
	s.expectPages("B1 A2 B2 A1")
	s.inspect(fmt.Sprint("join-", numbered))
	s.click(`[data-save]`)
	joined := s.savedDocument()
	expectSources(t, joined, pageOf(fronts, 1), pageOf(backs, 2), pageOf(fronts, 2), pageOf(backs, 1))
	if s.clicks > 5 || joined.Parent != fronts {
		t.Errorf("the join took %d clicks, and its anchor is %s; want at most 5, and %s", s.clicks, joined.Parent, fronts)
	}
	s.waitFor(`document.querySelectorAll('[data-page-sources] a').length === 2 && document.querySelector('[data-page-edit]').textContent.includes('anna')`)
	s.inspect("joined")
	s.open("/review/" + string(joined.ID) + "/pages")
	s.expectPages("A1 B2 A2 B1")

	s.open("/documents/" + string(backs))
	s.waitFor(`document.querySelector('[data-replaced] a').pathname === '/documents/` + string(joined.ID) + `'`)
	s.inspect("replaced")
	s.click(`[data-undo-pages]`)
	s.p.until("undo restores the sources", func() bool {
		file := s.p.record(fronts)
		return file.State.Settled() && len(file.Children) == 0 && !s.p.record(backs).Replaced && s.p.record(joined.ID).Replaced
	})
	s.waitFor(`document.querySelector('[data-doc="` + string(backs) + `"]') && !document.querySelector('[data-replaced]')`)
}

func TestPageEditor_Mouse(t *testing.T) {
	t.Parallel()
	s := newEditorSession(t)
	id := s.add("report.pdf", reportPage("roof", ""), reportPage("garden", ""), reportPage("doors", ""), reportPage("walls", ""), reportPage("cellar", ""))
	s.reads("de", s.origin)
	s.open("/documents/" + string(id))
	s.click(`[data-edit-pages]`)
	s.expectPages("A1 A2 A3 A4 A5")

	x0, y0 := s.pointIn(thumbnail(4), 0.5)
	x1, y1 := s.pointIn(thumbnail(3), 0.2)
	s.do("drag a page", chromedp.MouseEvent(input.DispatchMouseEventTypeMousePressed, x0, y0, chromedp.ButtonLeft, chromedp.ClickCount(1)),
		chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, x1, y1, chromedp.ButtonLeft),
		chromedp.MouseEvent(input.DispatchMouseEventTypeMouseReleased, x1, y1, chromedp.ButtonLeft, chromedp.ClickCount(1)))
	s.expectPages("A1 A2 A4 A3 A5")
	s.click(`[data-page="2"] [name=drop]`)
	s.click(`[data-page="5"] [name=begin]`)
	s.click(thumbnail(3))
	s.click(`[data-act=later]`)
	s.expectPages("A1 (A2) A4 | A3 A5")
	s.inspect("split")
	s.click(`[data-act=undo]`)
	s.click(`[data-act=undo]`)
	s.expectPages("A1 (A2) A4 A3 A5")
	s.click(`[data-page="5"] [data-enlarge]`)
	s.waitFor(`document.querySelector('[data-page-zoom][open] img')?.naturalWidth > 400`)
	s.inspect("zoom")
	s.click(`[data-page-zoom] [data-close-dialog]`)

	rescan := filepath.Join(t.TempDir(), "rescan.pdf")
	if err := os.WriteFile(rescan, batchPDF(reportPage("new doors", "")), 0o600); err != nil {
		t.Fatal(err)
	}
	s.click(thumbnail(3))
	s.click(`[data-act=replace]`)
	s.do("upload the page", chromedp.SetUploadFiles(chromedp.CSS(`[data-upload-page]`), []string{rescan}))
	s.waitFor(`document.querySelectorAll('[name=source]').length === 2`)
	const arranged = "A1 (A2) A4 (A3) B1 A5"
	s.expectPages(arranged)
	rescanID := doc.ID(eval[string](s.tab, `document.querySelectorAll('[name=source]')[1].value`))

	hold := documentPath(rescanID) + "/hold"
	s.p.ask(http.MethodPut, hold, `{"reason":"lawsuit"}`, http.StatusNoContent, nil)
	s.click(`[data-save]`)
	s.waitFor(`document.querySelector('[data-problems] .bad')?.textContent.includes('rescan.pdf')`)
	s.expectPages(arranged)
	s.inspect("refused")
	s.p.ask(http.MethodDelete, hold, "", http.StatusNoContent, nil)

	s.click(`[data-save]`)
	expectSources(t, s.savedDocument(), pageOf(id, 1), pageOf(id, 4), pageOf(rescanID, 1), pageOf(id, 5))
	s.waitFor(`document.querySelector('[data-hold=pages_dropped]')`)
	if got := eval[string](s.tab, `[...document.querySelectorAll('.dropped-pages a')].map((a) => a.pathname).join()`); got != documentPath(id)+"/pages/2.jpg,"+documentPath(id)+"/pages/3.jpg" {
		t.Errorf("the dropped pages are %q, want pages 2 and 3", got)
	}
	s.inspect("dropped")
}

func TestPageEditor_KeyboardOnly(t *testing.T) {
	t.Parallel()
	s := newEditorSession(t)
	missing := s.add("forgotten.pdf", reportPage("walls", "Page 2 of 3"))
	id := s.add("report.pdf", reportPage("doors", "Page 3 of 3"), reportPage("roof", "Page 1 of 3"), reportPage("roof", "Page 1 of 3"))
	s.add("other.pdf", reportPage("garden", ""))
	s.reads("fr", s.origin)
	s.open("/review/" + string(missing) + "/pages")
	s.expectPages("A1")
	s.open("/review/" + string(id) + "/pages")
	s.press(kb.ArrowRight, chromedp.ModifierCtrl)
	s.expectPages("A2 A1 A3")
	s.press(kb.End + "s")
	s.expectPages("A2 A1 | A3")
	s.press("z", chromedp.ModifierCtrl)
	s.press(kb.Delete)
	s.expectPages("A2 A1 (A3)")
	s.press(kb.Enter)
	s.waitFor(`document.querySelector('[data-page-zoom]').open`)
	s.press(kb.ArrowLeft + kb.Escape)
	s.waitFor(`document.activeElement.matches('` + thumbnail(1) + `')`)

	s.press("a")
	s.inspect("add")
	s.press("forgotten" + kb.Enter)
	s.waitFor(`document.querySelectorAll('[name=add]').length === 1`)
	s.press(kb.Tab + kb.Tab + kb.Enter)
	s.expectPages("A2 A1 (A3) B1")
	s.press(kb.ArrowLeft+kb.ArrowLeft, chromedp.ModifierCtrl)
	s.expectPages("A2 B1 A1 (A3)")
	s.press(kb.Enter, chromedp.ModifierCtrl)
	expectSources(t, s.savedDocument(), pageOf(id, 2), pageOf(missing, 1), pageOf(id, 1))
}

func TestPageEditor_300Pages(t *testing.T) {
	t.Parallel()
	s := newEditorSession(t)
	var pages, want []string
	for n := 1; n <= 300; n++ {
		pages, want = append(pages, reportPage(fmt.Sprint("room ", n), "")), append(want, fmt.Sprint("A", n))
	}
	id := s.add("archive.pdf", pages...)
	s.open("/review/" + string(id) + "/pages")
	s.expectPages(strings.Join(want, " "))
	s.waitFor(`document.querySelector('` + thumbnail(1) + ` img').naturalWidth`)
	s.press(kb.End)
	s.waitFor(`document.querySelector('` + thumbnail(300) + ` img').naturalWidth`)
	s.press("m2" + kb.Enter)
	s.press(kb.End + "s")
	s.expectPages("A1 A300 " + strings.Join(want[1:298], " ") + " | A299")
	s.shot("pages-300")
	if loaded := eval[int](s.tab, `[...document.querySelectorAll('[data-thumb] img')].filter((image) => image.naturalWidth).length`); loaded > 150 {
		t.Errorf("%d of 300 thumbnails were loaded, although most were never near the screen", loaded)
	}
	s.press(kb.Enter, chromedp.ModifierCtrl)
	file := s.savedDocument()
	if file.ID != id || len(file.Children) != 2 || len(file.Cut.Documents[0].Pages) != 299 || file.Cut.Documents[0].Pages[1] != 300 {
		t.Errorf("saving led to %s with the documents %v and the edit %+v", file.Name, file.Children, file.Cut)
	}
}

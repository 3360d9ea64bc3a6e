package ui_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/api/doctypes/editortest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// reader extracts the stored documents with unsaved types.
func (s *site) reader() editortest.Reader {
	return editortest.Reader{PageImage: content{s}.PageImage, Pages: func(id doc.ID) []doc.Page {
		s.mu.Lock()
		defer s.mu.Unlock()
		return s.pages[id]
	}}
}

// putUntyped stores a document of unknown type.
func (s *site) putUntyped(name string, page doc.Page) doc.ID {
	s.mu.Lock()
	defer s.mu.Unlock()
	id := s.put(name, doc.StateReview, nil, &doc.Result{Type: "generic", Pages: 1}, time.Now().UTC().Add(time.Minute))
	s.pages[id] = []doc.Page{page}
	return id
}

// typeEditor operates the page that creates and edits a type.
type typeEditor struct{ *tab }

// openTypeEditor opens the editor from a document that has the given page.
func openTypeEditor(t *testing.T, page doc.Page) (*site, typeEditor, doc.ID) {
	t.Helper()
	browser.Find(t)
	s := openSite(t, true)
	id, e := s.putUntyped("example.pdf", page), typeEditor{openTab(t, s)}
	e.signIn()
	e.size(1440, 900)
	e.open("/documents/" + string(id))
	e.activate(`[data-type-choice] [data-new-type]`)
	e.waitForDocument()
	return s, e, id
}

func (e typeEditor) waitUntilIdle() {
	e.t.Helper()
	e.until("the editor is idle", `!!document.querySelector('[data-started] [data-type-editor]:not([data-busy])')`)
}

func (e typeEditor) waitForDocument() {
	e.t.Helper()
	e.until("the document is shown", `!!document.querySelector('[data-has-document]:not([data-busy])')`)
}

// activate presses Enter on a control, and waits for the response.
func (e typeEditor) activate(selector string) {
	e.t.Helper()
	control := chromedp.CSS(selector)
	e.do("activate "+selector, chromedp.WaitVisible(control), chromedp.Focus(control), chromedp.KeyEvent("\r"))
	e.waitUntilIdle()
}

// setValue replaces the value of a control, as a user's input does.
func (e typeEditor) setValue(selector, value string) {
	e.t.Helper()
	e.do("set "+selector, chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`{
		const control = Object.assign(document.querySelector(%q), { value: %q });
		for (const name of ['input', 'change']) control.dispatchEvent(new Event(name, { bubbles: true }));
	}`, selector, value)))
	e.waitUntilIdle()
}

func (e typeEditor) addFields(names string) {
	e.t.Helper()
	e.setValue("#add-fields", names)
	e.activate("#add-fields")
}

// save saves the type, and returns what is stored under name.
func (e typeEditor) save(s *site, name string) doc.Type {
	e.t.Helper()
	e.activate("#save")
	e.until("the editor responds", `!!document.querySelector('[data-part=saved] .notice, [data-part=error] > *')`)
	if refusal := eval[string](e.tab, `document.querySelector('[data-part=error]').textContent.trim()`); refusal != "" {
		e.t.Fatalf("the type was not saved: %s", refusal)
	}
	saved, err := s.types.Get(e.t.Context(), name)
	if err != nil {
		e.t.Fatal(err)
	}
	return saved
}

// What expectRows compares besides the name of a row.
const (
	rowFormat = `':' + row.dataset.kind`
	rowValue  = `'=' + (row.querySelector('bdi')?.textContent ?? '')`
)

func (e typeEditor) expectRows(detail, want string) {
	e.t.Helper()
	script := `[...document.querySelectorAll('.def-row')].map((row) => row.querySelector('input').value + ` + detail + `).join('|')`
	if got := eval[string](e.tab, script); got != want {
		e.t.Errorf("the rows are %q, want %q", got, want)
	}
}
